//! The reader's actions and their buttons.

use crate::settings::{Action, Show};
use crate::town::{MAP_PARTS, Town};
use explainer::ActionButton;
use steps::{Actions, Story};

/// How far a button moves the reader, in `MAP_PARTS` east and north.
const STEP: (u32, u32) = (60, 120);

impl Actions for Town {
    fn perform(&mut self, action: &Action, story: &mut Story<Town>) -> Result<(), String> {
        self.aim(action)?;
        match (action, self.settings.show) {
            (Action::Drive(reports), _) => self.tell_drive(*reports, story),
            (_, Show::Zone) => self.tell_ray(story),
            (_, Show::Search) => self.tell_search(story),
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
        let mut all = vec![go("Go east", east + STEP.0, north, 'd')];
        if self.settings.show == Show::Search {
            all.push(radius("Widen the circle", self.radius + self.radius.div_ceil(2), 'b'));
            all.push(ActionButton::new("Make them drivers", Action::Drive(5), 'v'));
            all.push(radius("Shrink the circle", self.radius * 2 / 3, 'n'));
        }

        all.push(go("Go west", east.saturating_sub(STEP.0), north, 'a'));
        all.push(go("Go north", east, north + STEP.1, 'w'));
        all.push(go("Go south", east, north.saturating_sub(STEP.1), 'x'));
        all
    }
}
