//! Where the reader has put the parts of a design, and their notes. None of it changes a run.

pub const MAX_NOTES: usize = 12;
pub const LONGEST_NOTE: usize = 120;

/// A place on the board, in per cent: along the flow of requests, and across it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Spot {
    pub along: u8,
    pub across: u8,
}

/// A short remark that the reader has put on the board.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StickyNote {
    pub spot: Spot,
    pub words: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Arrangement {
    /// Parts with the spots of their middles. Without any, the layout is automatic.
    pub spots: Vec<(usize, Spot)>,
    pub notes: Vec<StickyNote>,
}

impl Arrangement {
    pub fn spot_of(&self, part: usize) -> Option<Spot> {
        self.spots.iter().find(|(placed, _)| *placed == part).map(|(_, spot)| *spot)
    }
}

impl Spot {
    /// The line of a design's text that puts the part `name` here.
    pub(super) fn line(self, name: &str) -> String {
        format!("place {name} at {}% {}%", self.along, self.across)
    }
}

impl StickyNote {
    pub fn new(spot: Spot, words: &str) -> Result<StickyNote, String> {
        let words = words.split_whitespace().collect::<Vec<_>>().join(" ");
        match words.chars().count() {
            0 => Err("A note needs some words. Write them, or remove it.".into()),
            1..=LONGEST_NOTE => Ok(StickyNote { spot, words }),
            _ => Err(format!("Shorten the note to {LONGEST_NOTE} letters.")),
        }
    }

    /// The note's line in a design's text.
    pub(super) fn line(&self) -> String {
        format!("note at {}% {}%: {}", self.spot.along, self.spot.across, self.words)
    }
}

pub(super) fn too_many_notes() -> String {
    format!("A design has at most {MAX_NOTES} notes. Remove one.")
}
