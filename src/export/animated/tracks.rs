//! Follows the elements of a picture from frame to frame.
//!
//! Shapes have no identity, but a picture draws mostly the same ones in the same order each time.
//! So two frames are compared like two versions of a text. A wrong match costs only bytes, because
//! each frame is still shown exactly.

use super::element::Element;
use similar::{Algorithm, DiffOp, capture_diff_slices};
use std::ops::Range;

/// The life of one element of the file.
pub struct Track {
    pub frames: Range<usize>,
    /// Each frame in which it appears or changes, and what it is from then on.
    pub changes: Vec<(usize, Element)>,
    /// The track that is painted next.
    above: Option<usize>,
}

#[derive(Default)]
pub struct Tracks {
    all: Vec<Track>,
    lowest: Option<usize>,
    /// The tracks of the latest frame, the lowest first, each with its element's keys.
    alive: Vec<(usize, Keys)>,
}

/// Elements match if they are equal, or else if they look the same, or else if they are of one kind.
type Keys = [u64; 3];

impl Tracks {
    pub fn add(&mut self, frame: usize, elements: Vec<Element>) {
        let keys_of = |element: &Element| {
            let look = element.look();
            [sim::digest(&(look, element.at)), look, element.kind()]
        };
        let keys: Vec<Keys> = elements.iter().map(keys_of).collect();
        let earlier = std::mem::take(&mut self.alive);
        let mut matched = vec![None; keys.len()];
        find_matches(&earlier, &keys, &mut matched, 0);

        for ((element, keys), matched) in elements.into_iter().zip(keys).zip(matched) {
            let index = matched.unwrap_or_else(|| self.begin_track(frame));
            let track = &mut self.all[index];
            track.frames.end = frame + 1;
            if track.changes.last().is_none_or(|(_, latest)| *latest != element) {
                track.changes.push((frame, element));
            }
            self.alive.push((index, keys));
        }
    }

    /// Adds a track just above the frame's elements so far, and returns its index.
    fn begin_track(&mut self, frame: usize) -> usize {
        let index = self.all.len();
        let link = match self.alive.last() {
            Some((below, _)) => &mut self.all[*below].above,
            None => &mut self.lowest,
        };
        let above = link.replace(index);
        self.all.push(Track { frames: frame..frame, changes: Vec::new(), above });
        index
    }

    /// The lowest first.
    pub fn iter(&self) -> impl Iterator<Item = &Track> {
        let indices = std::iter::successors(self.lowest, |index| self.all[*index].above);
        indices.map(|index| &self.all[index])
    }
}

/// Writes into `matched` which track each new element continues. It compares the key with the index
/// `key`, and tries the next key on what remains between the matches.
fn find_matches(old: &[(usize, Keys)], new: &[Keys], matched: &mut [Option<usize>], key: usize) {
    let old_keys: Vec<_> = old.iter().filter_map(|(_, keys)| keys.get(key).copied()).collect();
    let new_keys: Vec<_> = new.iter().filter_map(|keys| keys.get(key).copied()).collect();
    for operation in capture_diff_slices(Algorithm::Myers, &old_keys, &new_keys) {
        let (old, range) = (&old[operation.old_range()], operation.new_range());
        match operation {
            DiffOp::Equal { .. } => {
                for (found, (track, _)) in matched[range].iter_mut().zip(old) {
                    *found = Some(*track);
                }
            }
            DiffOp::Replace { .. } => {
                find_matches(old, &new[range.clone()], &mut matched[range], key + 1)
            }
            DiffOp::Delete { .. } | DiffOp::Insert { .. } => {}
        }
    }
}
