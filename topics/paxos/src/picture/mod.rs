//! Draws Paxos.
//!
//! The acceptors are disks in the middle (`acceptors`). The proposers are people with ballot papers
//! on either side (`proposers`), and messages travel on the wires in between (`network`). One
//! sentence, the *note*, says what is happening (`notes`).
//!
//! Sometimes a table takes the right side, with a row for each acceptor. It shows the slots of a
//! log (`slots`) or the history of ballots (`ballots`). The states of a search use the same room
//! (`search`).

mod acceptors;
mod attempt;
mod ballots;
mod layout;
mod network;
mod notes;
mod proposers;
mod search;
mod shapes;
mod slots;

use crate::world::World;
use draw::scene::Scene;
use explainer::{Drawing, Part, View};
use layout::{Arrangement, Layout};
use network::WaitingMessages;
use notes::Remark;
use sim::Micros;
use sketch::{Place, Point, Sketch, Text};

explainer::parts! {
    /// The optional parts of the picture.
    pub enum Extra {
        Handles = Part::button("handles", "Deliver and drop").shown_first(),
        Ballots = Part::button("ballots", "Table of ballots"),
        HideWaiting = Part::for_steps("hide-waiting"),
    }
}

/// The note above a table, and the point to which its line leads.
struct TableNote {
    text: String,
    target: Point,
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let config = self.config();
        let search_result = self.fresh_safe_search_result();
        let wants_table =
            config.is_log || search_result.is_some() || view.parts.has(Extra::Ballots);
        let has_table = wants_table && !self.is_plain_vote();
        let layout = Layout::new(&sketch, config, has_table);
        let has_handles = view.parts.has(Extra::Handles) && sketch.has_buttons;
        let waiting = if has_handles && self.replay.is_empty() {
            WaitingMessages::Clickable
        } else if view.parts.has(Extra::HideWaiting) {
            WaitingMessages::Hidden
        } else {
            WaitingMessages::Shown
        };

        acceptors::draw(&mut sketch, self, &layout);
        proposers::draw(&mut sketch, self, at, &layout);
        let table_note = if !has_table {
            None
        } else if let Some(result) = search_result {
            Some(search::draw(&mut sketch, result, &layout))
        } else if config.is_log {
            slots::draw(&mut sketch, self, &layout)
        } else {
            ballots::draw(&mut sketch, self, &layout)
        };
        network::draw(&mut sketch, self, at, &layout, waiting);

        if let Some(note) = table_note {
            sketch.note(layout.note, Text::note(&note.text), note.target);
        } else if !has_table && let Some(remark) = remark_or_hint(self, waiting) {
            draw_remark(&mut sketch, &remark, &layout);
        }
        sketch.finish()
    }
}

/// What is happening, or else a hint on what the user can do.
fn remark_or_hint(world: &World, waiting: WaitingMessages) -> Option<Remark> {
    let remark = notes::remark(world);
    if remark.is_none() && waiting == WaitingMessages::Clickable && world.has_waiting_flights() {
        let text = "Press a message to deliver it, or × to drop it.".into();
        return Some(Remark { text, acceptor: None });
    }
    remark
}

/// Writes the note of a picture without a table, with a line to the acceptor that it is about.
fn draw_remark(sketch: &mut Sketch, remark: &Remark, layout: &Layout) {
    let text = Text::note(&remark.text);
    let Some(target) = remark.acceptor.and_then(|acceptor| layout.note_target(acceptor)) else {
        sketch.label(text, Place::inside(layout.note));
        return;
    };
    if layout.arrangement == Arrangement::Vertical {
        sketch.note(layout.note, text, target);
        return;
    }

    // The line leaves the text on its left if the target is about level with it, and else below.
    let top_right = Place::aligned_in(layout.note, 1.0, 0.0);
    sketch.label_then(text, top_right, move |sketch, text_area| {
        let Some(text_area) = text_area else { return };
        let padded = text_area.grown(sketch.space.medium);
        let is_level = target.y < padded.bottom() + sketch.em;
        let start = if is_level { padded.left_middle() } else { padded.point(0.3, 1.0) };
        sketch.note_line(start, target);
    });
}
