//! The reader's actions and their buttons.

use crate::settings::{Action, Show};
use crate::town::{MAP_PARTS, Town};
use explainer::ActionButton;
use steps::{Actions, Story};

/// How far a button moves the reader, in thousandths of the map.
const STEP_EAST: u32 = 60;
const STEP_NORTH: u32 = 120;

impl Actions for Town {
    fn perform(&mut self, action: &Action, story: &mut Story<Town>) -> Result<(), String> {
        self.aim(action)?;
        match (action, self.settings.show) {
            (Action::Drive(reports), _) => self.animate_drive(*reports, story),
            (_, Show::Zone) => self.animate_ray(story),
            (_, Show::Search) => self.animate_search(story),
        }
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let (east, north) = self.spot;
        let go = |label, east: u32, north: u32, key| {
            ActionButton::new(label, Action::Near(east.min(MAP_PARTS), north.min(MAP_PARTS)), key)
        };
        let radius = |label, metres: u32, key| {
            ActionButton::new(label, Action::Radius(metres.min(self.largest_radius()).max(1)), key)
        };
        let mut buttons = vec![go("Go east", east + STEP_EAST, north, 'd')];
        if self.settings.show == Show::Search {
            buttons.push(radius("Widen the circle", self.radius + self.radius.div_ceil(2), 'b'));
            buttons.push(ActionButton::new("Make them drivers", Action::Drive(5), 'v'));
            buttons.push(radius("Shrink the circle", self.radius * 2 / 3, 'n'));
        }

        buttons.push(go("Go west", east.saturating_sub(STEP_EAST), north, 'a'));
        buttons.push(go("Go north", east, north + STEP_NORTH, 'w'));
        buttons.push(go("Go south", east, north.saturating_sub(STEP_NORTH), 'x'));
        buttons
    }
}
