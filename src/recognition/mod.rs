//! Finds the explainers that read a paste or a file.
//!
//! Every importer of every topic rates how well the text *fits* its format, from `Fit::No` to
//! `Fit::Certain`. Those that fit well enough become *offers*, from which the user chooses.

mod shape;

use crate::explainers::{READING, Reading, imports};
use explainer::own_data::{Fit, Import, InputMode};
use parsers::encoding::data_text;
use parsers::paste::{self, HEAD};
use shape::Shape;
use std::cmp::Reverse;

/// How an explainer takes the data.
#[derive(Clone, Debug, PartialEq)]
pub enum Way {
    /// By the import with this index.
    Import(usize),
    /// As its editable text.
    Typed(String),
}

/// An explainer that could read the input.
#[derive(Clone)]
pub struct Offer {
    pub topic: &'static Reading,
    /// The name of the kind of data in `native read`, and for the reader.
    pub kind: &'static str,
    pub title: &'static str,
    pub way: Way,
    pub fit: Fit,
    /// Whether the importer has parsed the input without an error.
    is_understood: bool,
}

impl Offer {
    /// How much evidence this offer needs for a text of this shape.
    fn required_fit(&self, shape: Shape) -> Fit {
        let input_mode = match self.way {
            Way::Import(index) => Some(self.topic.imports[index].input_mode),
            Way::Typed(_) => None,
        };
        match (shape, input_mode) {
            // A calculator's text has names and values, as a configuration does.
            (Shape::Other, _) | (Shape::Configuration, None) => Fit::Possible,
            (Shape::Messages, _) | (_, Some(InputMode::Whole | InputMode::File)) => Fit::Likely,
            (Shape::Failure | Shape::Configuration, _) => Fit::Certain,
        }
    }
}

/// Each explainer that reads an input, the best first. Only the first `HEAD` bytes are examined.
pub fn of(bytes: &[u8]) -> Vec<Offer> {
    let head = &bytes[..bytes.len().min(HEAD)];
    let text = paste::bare_text(head);
    if text.trim().is_empty() || text.contains('\0') {
        return Vec::new();
    }
    let rank = |offer: &Offer| Reverse((offer.fit, offer.is_understood));
    let shape = Shape::of(&text);
    let best_of_topic = |topic| {
        let mut all: Vec<_> =
            import_offers(topic, head, &text).chain(offer_as_typed_text(topic, head)).collect();
        all.retain(|offer| offer.fit >= offer.required_fit(shape));
        all.sort_by_key(rank);
        // A plain list may be keys or servers, and only the user knows which.
        let undecided = all.iter().take_while(|offer| offer.fit == Fit::Possible).count();
        all.truncate(undecided.max(1));
        all
    };
    let mut offers: Vec<_> = READING.iter().flat_map(best_of_topic).collect();
    offers.retain(|offer| offer.is_understood || offer.fit > Fit::Possible);
    // A calculator fits few texts, whereas a table of numbers fits many importers.
    let is_likely_sheet =
        |offer: &Offer| offer.fit == Fit::Likely && matches!(offer.way, Way::Typed(_));
    offers.sort_by_key(|offer| (rank(offer), !is_likely_sheet(offer)));
    // A certain offer displaces all lesser ones. A tool's output is a list of lines, too, but
    // nobody means it as that.
    if let Some(first) = offers.first().filter(|first| first.fit == Fit::Certain).map(rank) {
        offers.retain(|offer| rank(offer) == first);
    }
    offers
}

fn import_offers(topic: &'static Reading, head: &[u8], text: &str) -> impl Iterator<Item = Offer> {
    topic.imports.iter().enumerate().filter_map(move |(index, import)| {
        let fit = (import.fit)(text);
        if fit == Fit::No {
            return None;
        }
        let Import { kind, title, .. } = *import;
        let is_understood = paste::read(import, head).result.is_ok();
        Some(Offer { topic, kind, title, way: Way::Import(index), fit, is_understood })
    })
}

fn offer_as_typed_text(topic: &'static Reading, head: &[u8]) -> Option<Offer> {
    let typed = topic.typed?;
    let may_be_cut_off = head.len() >= HEAD;
    if may_be_cut_off {
        return None;
    }
    let text = data_text(head);
    let fit = (typed.fit)(&text);
    if fit == Fit::No {
        return None;
    }
    Some(Offer {
        topic,
        kind: topic.slug,
        title: typed.title,
        way: Way::Typed(text),
        fit,
        is_understood: true,
    })
}

/// Whether the input is unmistakably meant for another explainer than `slug`.
pub fn is_misplaced(offers: &[Offer], slug: &str) -> bool {
    let takes_any_file = imports(slug).iter().any(|import| import.input_mode == InputMode::File);
    !takes_any_file
        && !offers.is_empty()
        && offers.iter().all(|offer| offer.fit == Fit::Certain && offer.topic.slug != slug)
}

/// The sentence above the offers.
pub fn heading(offers: &[Offer]) -> &'static str {
    match offers {
        [] => {
            "We do not know this format or message. If it is compressed or a spreadsheet, save it \
             as text or CSV first."
        }
        [first, ..] if first.fit == Fit::Possible => {
            "We cannot tell what this is. If it is listed here, choose it:"
        }
        [_] => "This topic reads it:",
        _ => "These topics read it:",
    }
}

pub const MISPLACED: &str = "This is another kind of data than was expected here.";
pub const CREDENTIAL: &str =
    "This holds a token, which is as good as a password. Here it could end up in a link.";

/// Whether the input is unmistakably a token. Only its own explainer, which keeps nothing, may read
/// it.
pub fn is_credential(offers: &[Offer]) -> bool {
    offers.iter().any(|offer| offer.kind == "jwt" && offer.fit == Fit::Certain)
}
