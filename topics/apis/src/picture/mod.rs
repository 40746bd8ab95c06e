//! Draws the scene. Each mechanism has a module with its picture. Below the picture is a note of
//! one sentence, which may have a line to the thing that it is about.

mod encryption;
mod forgery;
mod icons;
mod keys;
mod retry;
mod screen;
mod sequence;
mod timeline;
mod tokens;
mod versions;

pub use timeline::Markers;

use crate::World;
use crate::cases::Case;
use crate::settings::{Action, Settings};
use draw::scene::Scene;
use explainer::{ActionButton, Drawing, Part, View};
use sim::Micros;
use sketch::{Area, Place, Sketch, Text, Track};

/// What every picture needs besides the state of its case.
struct Frame<'a> {
    settings: &'a crate::settings::Settings,
    /// How far the animation of the current step has come, from 0 to 1.
    motion: f32,
    /// The state before the current step while that is animated, and the state after it from then
    /// on.
    arrived: &'a Case,
    /// The actions that are possible now.
    buttons: Vec<ActionButton<Action>>,
}

impl Frame<'_> {
    /// Lets a click on the area perform the action, if the action is possible now.
    fn make_clickable(&self, sketch: &mut Sketch, area: Area, action: &Action) {
        if let Some(button) = self.buttons.iter().find(|button| button.act == *action) {
            sketch.action_button(area, &button.label, action);
        }
    }
}

explainer::parts! {
    pub enum Extra {
        Styles = Part::button("styles", "Compare the styles"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let moment = &self.moment();
        let demo = moment.after;
        let motion = moment.motion();
        let arrived = if motion < 1.0 { &moment.before.case } else { &demo.case };
        let frame = Frame { settings: &demo.settings, motion, arrived, buttons: demo.buttons() };

        let mut sketch = Sketch::new(view);
        let note_has_line = matches!(demo.case, Case::Jwt(_) | Case::Screen(_) | Case::Retry(_));
        let gap = if note_has_line { sketch.em + sketch.space.small } else { sketch.space.small };
        let [room, band] = sketch.stage().rows(gap, [Track::rest(), sketch.note_row(2)]);

        let note = Text::note(&demo.note);
        let mut note_target = None;
        match &demo.case {
            Case::Tokens(case) => {
                tokens::draw(&mut sketch, case, &frame, note, view.drag);
                return sketch.finish();
            }
            Case::Jwt(case) => {
                let signature = forgery::draw(&mut sketch, room, case, &frame);
                if case.computed.is_some() {
                    note_target = Some(signature);
                }
            }
            Case::Screen(case) => {
                note_target =
                    screen::draw(&mut sketch, room, case, &frame, view.parts.has(Extra::Styles))
            }
            Case::Retry(case) => note_target = retry::draw(&mut sketch, room, case, &frame),
            Case::Etag(case) => sequence::draw_writers(&mut sketch, room, case, &frame),
            Case::Oauth(case) => sequence::draw_oauth(&mut sketch, room, case, &frame),
            Case::Versions(case) => versions::draw(&mut sketch, room, case, &frame),
            Case::Keys(case) => keys::draw(&mut sketch, room, case, &frame),
            Case::Encryption(case) => encryption::draw(&mut sketch, room, case, &frame),
        }

        match note_target {
            Some(target) => sketch.note(band, note, target),
            None => sketch.label(note, Place::inside(band)),
        }
        sketch.finish()
    }
}
