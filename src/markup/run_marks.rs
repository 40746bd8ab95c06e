//! The marks that say which run a text describes, while the figure beside it shows another.
//!
//! Marks and live values have their room from the start, so that nothing moves when they appear.

use super::{Html, div, handle, prompts, tag};
use explainer::{Player, Readout};
use teaching::Step;
use teaching::fact::{Evidence, evidence};
use teaching::lesson::alternatives::CellName;
use teaching::prose::{Piece, pieces};

/// The run that a text describes.
#[derive(Clone, Copy, PartialEq)]
pub enum Described {
    /// The step's own run.
    Start,
    /// That run with the solution of the step's task.
    Solution,
    /// The step's own run, and the variation of it that the reader is asked to guess.
    Guess,
}

impl Described {
    pub const ALL: [Described; 3] = [Described::Start, Described::Solution, Described::Guess];

    /// The run of a step's explanation and of its placeholders.
    pub fn by_explanation(step: &Step) -> Described {
        if step.task.is_some() { Described::Solution } else { Described::Start }
    }

    /// The value of [`handle::DESCRIBES`].
    pub fn word(self) -> &'static str {
        match self {
            Described::Start => "start",
            Described::Solution => "solution",
            Described::Guess => "guess",
        }
    }

    pub fn label(self) -> &'static str {
        match self {
            Described::Start => "At the starting settings",
            Described::Solution => "With the suggested solution",
            Described::Guess => "From the starting settings",
        }
    }

    /// Declares that all within an element describes this run.
    pub fn by(self, element: Html) -> Html {
        element.data(handle::DESCRIBES, self.word())
    }

    pub fn mark(self) -> Html {
        mark(self.label())
    }
}

pub fn mark(label: &str) -> Html {
    handle::RUN_MARK.div().child(tag("span").text(label))
}

/// The mark of the step's own run, with the way back to it.
pub fn mark_with_reset() -> Html {
    Described::Start.mark().child(prompts::reset_button())
}

/// A place under the picture for each readout that the step's text quotes, except the one that is
/// shown there anyway. `quoted` has the values in the text.
pub fn live_values(step: &Step, run: &dyn Player, quoted: &[Readout]) -> Option<Html> {
    let shown_anyway = match evidence(run, step, quoted) {
        Some(Evidence::Readout(readout)) => readout.key,
        Some(Evidence::Check(_)) | None => "",
    };
    let mut keys = Vec::new();
    for piece in [step.lead, step.prompt(), step.text].into_iter().flat_map(pieces) {
        let Piece::Readout(key, _) = piece else { continue };
        // A table has the live values of its own cells.
        let is_readout =
            quoted.iter().any(|readout| readout.key == key) && CellName::read(key).is_none();
        if is_readout && key != shown_anyway && !keys.contains(&key) {
            keys.push(key);
        }
    }
    if keys.is_empty() {
        return None;
    }
    let parts = [handle::QUOTED_VALUE, handle::LIVE_VALUE, handle::READOUT_LABEL];
    let place = |key| tag("p").data(handle::READOUT, key).children(parts.map(handle::Tag::html));
    Some(
        Described::by_explanation(step)
            .by(div("live-values"))
            .children(keys.into_iter().map(place)),
    )
}
