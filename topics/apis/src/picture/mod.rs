//! The pictures: one for each mechanism, with a note.

mod encryption;
mod forgery;
mod keys;
mod retry;
mod screen;
mod sequence;
mod signs;
mod timeline;
mod tokens;
mod versions;

pub use timeline::Markers;

use crate::cases::{Case, Demo};
use crate::settings::Action;
use draw::scene::Scene;
use explainer::{ActionButton, Part, View};
use sketch::{Area, Place, Sketch, Text, Track};
use steps::{Actions, Drawing, Moment};

/// What every picture needs besides the state of its case.
struct Frame<'a> {
    settings: &'a crate::settings::Settings,
    /// How far the newest thing has moved, from 0 to 1.
    motion: f32,
    /// The state without the effect of what is still on its way.
    arrived: &'a Case,
    offers: Vec<ActionButton<Action>>,
}

impl Frame<'_> {
    /// Makes an area a handle, if its action is possible.
    fn handle(&self, sketch: &mut Sketch, area: Area, action: &Action) {
        if let Some(offer) = self.offers.iter().find(|offer| offer.act == *action) {
            sketch.handle(area, &offer.label, action);
        }
    }
}

explainer::parts! {
    pub enum Extra {
        Styles = Part::button("styles", "Compare the styles"),
    }
}

impl Drawing for Demo {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(moment: &Moment<Self>, view: &View, _view_cache: &mut ()) -> Scene {
        let demo = moment.after;
        let motion = moment.motion();
        let arrived = if motion < 1.0 { &moment.before.case } else { &demo.case };
        let frame =
            Frame { settings: &demo.settings, motion, arrived, offers: demo.action_buttons() };
        let mut sketch = Sketch::new(view);
        let has_line = matches!(demo.case, Case::Jwt(_) | Case::Screen(_) | Case::Retry(_));
        let gap = if has_line { sketch.em + sketch.space.small } else { sketch.space.small };
        let [room, band] = sketch.stage().rows(gap, [Track::rest(), sketch.note_row(2)]);
        let note = Text::note(&demo.note);
        let mut lit = None;
        match &demo.case {
            Case::Tokens(case) => {
                tokens::draw(&mut sketch, case, &frame, note, view.drag);
                return sketch.finish();
            }
            Case::Jwt(case) => {
                lit = Some(forgery::draw(&mut sketch, room, case, &frame))
                    .filter(|_| case.computed.is_some())
            }
            Case::Screen(case) => {
                lit = screen::draw(&mut sketch, room, case, &frame, view.parts.has(Extra::Styles))
            }
            Case::Retry(case) => lit = retry::draw(&mut sketch, room, case, &frame),
            Case::Etag(case) => sequence::draw_writers(&mut sketch, room, case, &frame),
            Case::Oauth(case) => sequence::draw_oauth(&mut sketch, room, case, &frame),
            Case::Versions(case) => versions::draw(&mut sketch, room, case, &frame),
            Case::Keys(case) => keys::draw(&mut sketch, room, case, &frame),
            Case::Encryption(case) => encryption::draw(&mut sketch, room, case, &frame),
        }

        match lit {
            Some(target) => sketch.note(band, note, target),
            None => sketch.label(note, Place::inside(band)),
        }
        sketch.finish()
    }
}
