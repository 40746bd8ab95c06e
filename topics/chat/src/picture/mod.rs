//! The main picture: a one-sentence note above a conversation, a channel or a user's presence,
//! whichever is being simulated. [`plan`] is the second picture, an overview of the whole design.

mod channel;
mod phone;
pub mod plan;
mod presence;
mod talk;

use crate::world::{Stage, World};
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::sizes::{CARD_CORNER, THIN};
use sketch::{Area, Size, Sketch, Style, Track};

explainer::parts! {
    pub enum Extra {
        Ring = Part::button("ring", "Hash ring"),
        Ids = Part::button("ids", "Message ids"),
        Requirements = blueprint::REQUIREMENTS,
        Estimate = blueprint::ESTIMATE,
        Map = blueprint::MAP,
        NoCursors = Part::for_steps("no-cursors"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let note = sketch.note_row(if sketch.size == Size::Phone { 2 } else { 1 });
        let [note, stage] = sketch.stage().rows(sketch.space.large, [note, Track::rest()]);
        match &self.stage {
            Stage::Talk(talk) => talk::draw(&mut sketch, talk, at, note, stage, view),
            Stage::Channel(channel) => channel::draw(&mut sketch, channel, at, note, stage),
            Stage::Presence(presence) => presence::draw(&mut sketch, presence, at, note, stage),
        }
        sketch.finish()
    }
}

/// The frame of the log or the inboxes.
fn draw_store_frame(sketch: &mut Sketch, area: Area) {
    sketch.rect(
        area,
        CARD_CORNER * sketch.em,
        Style::filled(Token::Card).outlined(Token::Soft, THIN),
    );
}
