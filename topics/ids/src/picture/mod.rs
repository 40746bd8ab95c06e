//! Draws the scene. The upper half shows the bits of one id (`bits`), or a number line for ids that
//! are counted (`counted`). In the lower half, each machine has a lane (`lanes`), from which
//! threads lead to its ids in one sorted row of cards (`cards`). Threads cross where ids are out of
//! order.
//!
//! The other modules draw details, and the pictures that replace a half in some lessons.

mod birthday;
mod bits;
mod borders;
mod cards;
mod counted;
mod incidents;
mod lanes;
mod layout;
mod machines;
mod recipe;
mod rounding;
mod table;

pub use borders::Borders;

use crate::settings::{Scheme, Settings};
use crate::subjects::SubjectKind;
use crate::world::World;
use crate::world::ledger::Answer;
use draw::scene::{Scene, Subject};
use explainer::{Drawing, Part, View};
use layout::{Bands, Panel, is_chosen};
use sim::Micros;
use sketch::{Sketch, Text};

/// How long a new id takes to reach its place on the sorted line.
pub const GLIDE: Micros = 120;

struct Picture<'a> {
    sketch: Sketch,
    world: &'a World,
    /// The settings as they will be when the reader lets go of a border.
    settings: Settings,
    is_dragging: bool,
    at: Micros,
    /// The object that the reader points at or follows.
    lit: Option<Subject>,
    bands: Bands,
}

impl<'a> Picture<'a> {
    /// The index of the highlighted object, if it is of this kind.
    fn lit_index(&self, kind: SubjectKind) -> Option<usize> {
        let lit = self.lit.filter(|lit| kind.includes(*lit))?;
        (lit.id as usize).checked_sub(1)
    }

    /// The id at which the reader points, or the latest of the machine pointed at, or the latest of
    /// all.
    fn shown_id(&self) -> Option<&'a Answer> {
        let answers = &self.world.ledger.answers;
        let is_id = |answer: &&Answer| answer.result.is_ok();
        let latest_of = |machine| {
            answers.iter().filter(is_id).rfind(|answer| usize::from(answer.machine) == machine)
        };
        let pointed =
            self.lit_index(SubjectKind::Id).and_then(|index| answers.get(index)).filter(is_id);
        pointed
            .or_else(|| latest_of(self.lit_index(SubjectKind::Machine)?))
            .or_else(|| self.world.ledger.latest_id())
    }
}

explainer::parts! {
    pub enum Extra {
        Limits = Part::button("limits", "What the bits can hold").shown_first(),
        Recipe = Part::button("recipe", "The rule before the start"),
        Sorted = Part::button("sorted", "Random ids in a ring"),
        Time = Part::button("time", "Only the time on cards"),
        Rounding = Part::button("rounding", "Ids that round together"),
        Top = Part::for_steps("top"),
        Lanes = Part::for_steps("lanes"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let sketch = Sketch::new(view);
        let dragged = view.drag.and_then(|drag| borders::settings_after_drag(self, view, drag));
        let mut bands = Bands::new(&sketch, self, view);
        let is_empty = self.ledger.answers.is_empty();
        let has_recipe =
            at == 0 && is_empty && self.pasted.is_none() && is_chosen(view, Extra::Recipe);
        if has_recipe {
            bands.lanes = bands.lanes.union(bands.cards);
        }

        let is_dragging = dragged.is_some();
        let settings = dragged.unwrap_or_else(|| self.settings.clone());
        let mut picture =
            Picture { sketch, world: self, settings, is_dragging, at, lit: view.lit(), bands };

        let scheme = self.settings.scheme;
        let has_ring = !has_recipe
            && self.settings.only_random_bits().is_some()
            && is_chosen(view, Extra::Sorted);
        if let Some(pasted) = &self.pasted {
            picture.draw_pasted(pasted);
        } else if has_ring {
            picture.draw_ring();
        } else if bands.panel == Panel::Top {
            match scheme {
                Scheme::Increment => picture.draw_series(),
                _ => picture.draw_made_id(),
            }
        } else {
            // The upper half.
            if !bands.top.is_empty() {
                match scheme {
                    Scheme::Increment | Scheme::Ticket => picture.draw_counted(),
                    _ => picture.draw_made_id(),
                }
            }

            // The lower half.
            if has_recipe {
                picture.draw_recipe();
            } else if !is_empty && self.settings.is_rounded() && is_chosen(view, Extra::Rounding) {
                picture.draw_stretches();
            } else {
                picture.draw_stream();
            }
        }
        picture.sketch.finish()
    }

    fn still_until(&self, at: Micros) -> Micros {
        let is_gliding = self.ledger.answers.last().is_some_and(|answer| at < answer.at + GLIDE);
        if at == 0 || is_gliding || (self.waiting() > 0 && self.next_moment().is_some()) {
            at
        } else {
            self.next_moment().unwrap_or(sim::time::MAX).max(at)
        }
    }
}

/// A small text that uses the first of these wordings that fits.
fn first_that_fits(wordings: &[String]) -> Text {
    let Some((first, shorter)) = wordings.split_first() else { return Text::new("") };
    shorter.iter().fold(Text::new(first).small(), |text, words| text.or(words))
}
