//! The reader's searches in the shop: their buttons, and the steps in which they are animated.

use super::catalogue::{FAR_CORNER, OTHER_WORDS, Position, position_of, product_named};
use super::{Lookup, Origin, Progress};
use crate::engine::{Engine, Focus};
use crate::settings::{Action, Show};
use explainer::ActionButton;
use sim::{MS, Micros};
use steps::{Step, Story, Touch};

const STEP_TIME: Micros = 800 * MS;
/// All probes share this time, so that a search ends at the same moment with any number of them.
const PROBING_TIME: Micros = 1_600 * MS;
/// How far the button moves the query. It wraps around at the edges.
const STRIDE: Position = [37, 23];

/// The point on the map that an action searches around, and where it comes from.
fn query_of(action: &Action, show: Show) -> Result<(Origin, Position), String> {
    let [softest, largest] = FAR_CORNER;
    match action {
        Action::Find(text) => {
            let word = text.trim().to_lowercase();
            let position = position_of(&word).ok_or_else(|| {
                let known =
                    OTHER_WORDS.iter().map(|(word, _)| *word).collect::<Vec<_>>().join(", ");
                format!(
                    "this made-up shop knows few words; type a product’s name, or one of: {known}"
                )
            })?;
            Ok((Origin::Word(word), position))
        }
        Action::Like(_) | Action::Near(..) if show == Show::Names => {
            Err("names have no distances; search the products by meaning".into())
        }
        Action::Like(text) => {
            let word = text.trim().to_lowercase();
            let query = product_named(&word).map(Origin::Product).zip(position_of(&word));
            query.ok_or("the shop has no such product; try pillow, desk or mug".into())
        }
        Action::Near(softness, size) if *softness <= softest && *size <= largest => {
            Ok((Origin::Map, [*softness, *size]))
        }
        Action::Near(..) => {
            Err(format!("the point is off the map; stay within near({softest},{largest})"))
        }
        _ => Err("this picture has no documents; choose “Documents, by words”".into()),
    }
}

impl Engine {
    pub fn search_shop(
        &mut self,
        action: &Action,
        story: &mut Story<Engine>,
    ) -> Result<(), String> {
        let (origin, position) = query_of(action, self.settings.show)?;
        let lookup = Lookup::new(&self.settings, origin, position);
        let stages = match (&lookup.origin, self.settings.show) {
            // The reader has seen the results while dragging.
            (Origin::Map, _) => Vec::new(),
            (_, Show::Cells) => {
                let probes = (1..=lookup.found.cells.len()).map(Progress::Products);
                [Progress::Placed, Progress::Centres].into_iter().chain(probes).collect()
            }
            (_, Show::Points) => vec![Progress::Placed, Progress::Products(0)],
            _ => vec![Progress::Placed],
        };
        for progress in stages.into_iter().chain([Progress::Done]) {
            let shown = Lookup { progress, ..lookup.clone() };
            let step = Step::new(Touch::Compared, ())
                .saying(format!("Search: {}", shown.title()), shown.outcome());
            self.focus = Focus::Shop(Some(shown));
            let duration = match progress {
                Progress::Products(1..) => PROBING_TIME / lookup.found.cells.len() as Micros,
                _ => STEP_TIME,
            };
            story.record(self, step.lasting(duration));
        }
        Ok(())
    }
}

pub fn action_buttons(show: Show, lookup: Option<&Lookup>) -> Vec<ActionButton<Action>> {
    let mut buttons = vec![
        ActionButton::new("Search for “couch”", Action::Find("couch".into()), 'o'),
        ActionButton::new("Search for “bedspread”", Action::Find("bedspread".into()), 'e'),
    ];
    if show != Show::Names {
        let from = lookup.map_or(STRIDE, |lookup| lookup.position);
        let [softness, size] = [0, 1].map(|axis| (from[axis] + STRIDE[axis]) % FAR_CORNER[axis]);
        buttons.push(ActionButton::new("Move the query", Action::Near(softness, size), 'm'));
        buttons.push(ActionButton::new("More like the chair", Action::Like("chair".into()), 'a'));
    }
    buttons
}
