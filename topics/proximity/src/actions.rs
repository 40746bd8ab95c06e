//! The reader's actions and their buttons.

use crate::World;
use crate::settings::{Action, Settings, Show};
use crate::town::{MAP_PARTS, Town};
use explainer::{ActionButton, Actions};
use sim::Micros;
use steps::Story;

/// How far a button moves the reader, in thousandths of the map.
const STEP_EAST: u32 = 60;
const STEP_NORTH: u32 = 120;

impl Actions<Settings> for World {
    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let town = self.latest();
        let (east, north) = town.spot;
        let go = |label, east: u32, north: u32, key| {
            ActionButton::new(label, Action::Near(east.min(MAP_PARTS), north.min(MAP_PARTS)), key)
        };
        let radius = |label, metres: u32, key| {
            ActionButton::new(label, Action::Radius(metres.min(town.largest_radius()).max(1)), key)
        };
        let mut buttons = vec![go("Go east", east + STEP_EAST, north, 'd')];
        if town.settings.show == Show::Search {
            buttons.push(radius("Widen the circle", town.radius + town.radius.div_ceil(2), 'b'));
            buttons.push(ActionButton::new("Make them drivers", Action::Drive(5), 'v'));
            buttons.push(radius("Shrink the circle", town.radius * 2 / 3, 'n'));
        }

        buttons.push(go("Go west", east.saturating_sub(STEP_EAST), north, 'a'));
        buttons.push(go("Go north", east, north + STEP_NORTH, 'w'));
        buttons.push(go("Go south", east, north.saturating_sub(STEP_NORTH), 'x'));
        buttons
    }
}

fn perform(town: &mut Town, action: &Action, story: &mut Story<Town>) -> Result<(), String> {
    town.aim(action)?;
    match (action, town.settings.show) {
        (Action::Drive(reports), _) => town.animate_drive(*reports, story),
        (_, Show::Zone) => town.animate_ray(story),
        (_, Show::Search) => town.animate_search(story),
    }
    Ok(())
}
