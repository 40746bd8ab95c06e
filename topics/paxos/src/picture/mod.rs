//! The picture: proposers with their ballot papers, and the acceptors inside the majorities that
//! they form. The slots of a log, the history of ballots and the states of a search stand in a
//! table beside the acceptors.

mod acceptors;
mod ballots;
mod layout;
mod network;
mod notes;
mod proposers;
mod slots;
mod states;

use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, View};
use layout::{Flow, Layout};
use network::Waiting;
use sim::Micros;
use sketch::sizes::CARD_CORNER;
use sketch::{Area, Place, Point, Sketch, Style, Text};

/// The one sentence, and the point that it is about.
type Note = (String, Point);

fn draw_ground(sketch: &mut Sketch, cell: Area) {
    sketch.rect(cell.inset(sketch.space.tiny), CARD_CORNER * sketch.em, Style::filled(Token::Wash));
}

explainer::parts! {
    pub enum Extra {
        Handles = Part::button("handles", "Deliver and drop").shown_first(),
        Ballots = Part::button("ballots", "Table of ballots"),
        HideWaiting = Part::for_steps("hide-waiting"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let has = |part| view.parts.has(part);
        let config = self.config();
        let finding = self.fresh_safe_finding();
        let has_table =
            !self.is_plain() && (config.is_log || finding.is_some() || has(Extra::Ballots));
        let layout = Layout::new(&sketch, config, has_table);
        let waiting = match has(Extra::Handles) && self.script.is_empty() {
            true => Waiting::Handles,
            false if has(Extra::HideWaiting) => Waiting::Hidden,
            false => Waiting::Shown,
        };
        acceptors::draw(&mut sketch, self, &layout);
        proposers::draw(&mut sketch, self, at, &layout);
        let note = match finding {
            _ if !has_table => None,
            Some(finding) => Some(states::draw(&mut sketch, finding, &layout)),
            None if config.is_log => slots::draw(&mut sketch, self, &layout),
            None => ballots::draw(&mut sketch, self, &layout),
        };
        network::draw(&mut sketch, self, at, &layout, waiting);
        if let Some((words, target)) = note {
            sketch.note(layout.note, Text::note(&words), target);
        } else if !has_table {
            draw_note(&mut sketch, self, &layout, waiting);
        }
        sketch.finish()
    }
}

fn draw_note(sketch: &mut Sketch, world: &World, layout: &Layout, waiting: Waiting) {
    let has_hint = waiting == Waiting::Handles && world.waiting().next().is_some();
    let hint = has_hint.then(|| ("Press a message to deliver it, or × to drop it.".into(), None));
    let Some((words, acceptor)) = notes::about(world).or(hint) else { return };
    let text = Text::note(&words);
    match acceptor.and_then(|it| layout.note_target(it)) {
        Some(target) if layout.flow == Flow::Down => sketch.note(layout.note, text, target),
        Some(target) => sketch.label_then(
            text,
            Place::aligned_in(layout.note, 1.0, 0.0),
            move |sketch, words| {
                if let Some(words) = words {
                    let words = words.grown(sketch.space.medium);
                    let start = if target.y < words.bottom() + sketch.em {
                        words.left_middle()
                    } else {
                        words.point(0.3, 1.0)
                    };
                    sketch.note_line(start, target);
                }
            },
        ),
        None => sketch.label(text, Place::inside(layout.note)),
    }
}
