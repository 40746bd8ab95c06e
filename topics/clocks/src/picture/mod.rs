//! The space-time diagram: a line for each machine, on which true time runs to the right.

mod commit_wait;
mod cones;
mod editing;
mod events;
mod lanes;
mod layout;
mod messages;
mod note;
mod ntp;
mod strips;

pub use editing::Editing;

use crate::model::{Event, Machine, Ms, Run};
use crate::subjects::SubjectKind;
use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, View};
use layout::{Detail, Layout};
use note::Note;
use sim::Micros;
use sketch::sizes::THIN;
use sketch::{Sketch, Style};

explainer::parts! {
    pub enum Extra {
        Cones = Part::button("cones", "Past and future").shown_first(),
        Sorted = Part::button("sorted", "Sorted by timestamp"),
        Errors = Part::button("errors", "Clock errors"),
        OnlyOrder = Part::for_steps("only-order"),
        OnlyStamps = Part::for_steps("only-stamps"),
        OnlyWrites = Part::for_steps("only-writes"),
        OnlyClocks = Part::for_steps("only-clocks"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let layout = Layout::new(self, view);
        // During a drag, the picture shows the diagram as it will be when the reader lets go.
        let edited = view.drag.and_then(|drag| editing::preview(self, at, &layout, drag));
        let shown = edited.as_ref().unwrap_or(self);
        let micros = shown.true_micros(at);
        let now = micros / 1_000;

        let chosen = view
            .lit()
            .filter(|lit| SubjectKind::Event.includes(*lit))
            .and_then(|lit| shown.run.event(lit.id));
        let chosen = chosen.filter(|event| event.at <= now);
        let spotlight =
            if view.parts.has(Extra::Cones) { chosen.or(shown.spotlight_event()) } else { None };
        let mut picture = Picture {
            sketch: Sketch::new(view),
            world: shown,
            run: &shown.run,
            layout,
            now,
            exact_now: micros as f32 / 1_000.0,
            spotlight,
            note: None,
        };

        if layout.detail == Detail::Clocks {
            picture.draw_clocks_alone();
            return picture.sketch.finish();
        }
        picture.choose_note(chosen);
        picture.draw_cones();
        picture.draw_lanes();
        picture.draw_messages();
        picture.draw_exchanges();
        picture.draw_waits();
        picture.draw_events();
        picture.draw_jumps();

        // A label that is placed earlier gets the better of its possible places.
        picture.label_events();
        picture.label_exchanges();
        picture.label_messages();
        picture.label_cones();
        picture.draw_strips();

        // A drag that would change nothing is shown as a dashed line.
        if let Some(drag) = view.drag
            && edited.is_none()
        {
            let [from, to] =
                [drag.from, drag.to].map(|end| picture.sketch.disc_inside(end.into(), THIN));
            picture.sketch.begin_overlay();
            picture.sketch.line(from, to, Style::line(Token::Soft, THIN).dashed());
        }
        picture.sketch.finish()
    }
}

/// The colour of a machine. Sky and orange are reserved for the past and the future.
pub fn colour(machine: Machine) -> Token {
    *[Token::Blue, Token::Green, Token::Pink].get(usize::from(machine)).unwrap_or(&Token::Gold)
}

struct Picture<'a> {
    sketch: Sketch,
    world: &'a World,
    run: &'a Run,
    layout: Layout,
    /// The true time in whole milliseconds, and exactly.
    now: Ms,
    exact_now: f32,
    /// The event whose past and future are shaded.
    spotlight: Option<&'a Event>,
    /// The note that is still to be drawn. It points at a mark, so it waits until that mark's label
    /// has been placed.
    note: Option<Note>,
}
