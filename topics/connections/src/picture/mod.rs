//! Chooses the picture for the scene, and lays out the one for loading a page or making a call.
//!
//! That picture has, from top to bottom: a time axis, a row of labels, the "ladder" (a sequence
//! diagram of the messages between a server and a phone), a strip that usually shows the segments
//! in the phone, a row of counts, and a note.

mod ladder;
mod notes;
mod pool;
mod signs;
mod stranger;
mod strip;
mod windows;

use crate::settings::{Action, MAX_TRIP_MS, Setting, Settings, Show};
use crate::transfer::Segment;
use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::{Drawing, Drawn, Gesture, Part, Strokes, View};
use sim::{MS, Micros};
use sketch::sizes::{DOT_RADIUS, THICK};
use sketch::{Area, Em, Point, Sketch, Style, TimeScale, Track};

const NAMES_WIDTH: Em = Em(3.7);
const PLOT_MARGIN: Em = Em(0.7);
const MIN_ROW_HEIGHT: Em = Em(1.4);
const KNOB_REACH: Em = Em(1.3);
/// The name and the colour of each file of the page.
const FILES: [(&str, Token); 3] =
    [("data", Token::Blue), ("style", Token::Pink), ("photo", Token::Sky)];

explainer::parts! {
    pub enum Extra {
        Windows = Part::button("windows", "Windows over time"),
        CountTrips = Part::for_steps("count-trips"),
        FitTime = Part::for_steps("fit-time"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        match self.settings.show {
            Show::Pool => pool::draw(&mut sketch, self, view),
            Show::Stranger => stranger::draw(&mut sketch, self),
            Show::Page | Show::Call => {
                let picture = Picture::new(&sketch, self, view);
                match picture.lower {
                    Lower::Trips => picture.draw_trips(&mut sketch),
                    Lower::Segments => picture.draw_strip(&mut sketch),
                    Lower::Windows => picture.draw_windows(&mut sketch),
                }

                picture.draw_ladder(&mut sketch);
                picture.draw_note(&mut sketch);
                if let Some(drag) = view.drag {
                    let (x, _) = drag.to;
                    picture.draw_dragged_knob(&mut sketch, x);
                }
            }
        }
        sketch.finish()
    }
}

fn file_colour(segment: &Segment) -> Token {
    let (_, colour) = FILES[segment.file as usize];
    colour
}

/// What the strip under the ladder shows.
#[derive(Clone, Copy, PartialEq)]
enum Lower {
    /// A numbered bar for each round trip.
    Trips,
    /// The segments as the phone has them.
    Segments,
    /// A chart of the congestion and receive windows.
    Windows,
}

struct Picture<'a> {
    world: &'a World,
    now: Micros,
    /// Half the round-trip time.
    one_way: Micros,
    lower: Lower,
    /// Its plot reaches from the server's line down to the phone's.
    scale: TimeScale,
    /// The column at the left, with the server and the phone.
    names: Area,
    axis: Area,
    /// The row of labels above the server's line.
    heads: Area,
    strip: Area,
    counts: Area,
    note: Area,
}

impl<'a> Picture<'a> {
    fn new(sketch: &Sketch, world: &'a World, view: &View) -> Picture<'a> {
        let settings = &world.settings;
        let (lower, strip_share) = if view.parts.has(Extra::Windows) && !settings.is_call() {
            (Lower::Windows, 7.0)
        } else if world.transfer.segments.len() == 1 || view.parts.has(Extra::CountTrips) {
            (Lower::Trips, 0.0)
        } else {
            (Lower::Segments, settings.file_count() as f32)
        };

        // Funnels lead from the phone's line to the segments of a single file.
        let has_funnels = lower == Lower::Segments && settings.file_count() == 1;
        let row = MIN_ROW_HEIGHT * sketch.em;
        let has_lower = lower != Lower::Trips;
        let tracks = [
            sketch.lines(1),
            sketch.lines(1),
            Track::share(5.0),
            Track::share(if has_funnels { 1.6 } else { 0.1 }).at_least(row + sketch.space.medium),
            Track::share(strip_share)
                .at_least(row * settings.file_count() as f32)
                .only_if(has_lower),
            sketch.lines(1).only_if(has_lower),
            Track::fixed(if has_lower { sketch.space.medium } else { sketch.em }),
            sketch.note_row(2),
        ];

        let [axis, heads, ladder, funnels, strip, counts, _rule, note] =
            sketch.stage().rows(sketch.space.small, tracks);
        let (names, plot) = ladder.split_left(NAMES_WIDTH * sketch.em);
        let scale = time_scale(world, view, plot.padded(PLOT_MARGIN * sketch.em, 0.0));
        let one_way = settings.rtt.micros() / 2;
        let strip = if has_lower { strip } else { funnels.bottom_part(row) };
        Picture {
            world,
            now: world.elapsed,
            one_way,
            lower,
            scale,
            names,
            axis,
            heads,
            strip,
            counts,
            note,
        }
    }

    fn server(&self, at: Micros) -> Point {
        Point::new(self.scale.x(at), self.scale.plot.y)
    }

    fn phone(&self, at: Micros) -> Point {
        self.server(at).down(self.scale.plot.h)
    }

    /// Previews the round trip that the user is dragging the knob to.
    fn draw_dragged_knob(&self, sketch: &mut Sketch, x: f32) {
        let knob = self.phone(self.rtt_ms_at(x) as Micros * MS);
        sketch.begin_overlay();
        sketch.line(self.phone(0), knob, Style::line(Token::Blue, THICK));
        sketch.circle(knob, DOT_RADIUS * sketch.em, Style::filled(Token::Blue));
    }

    /// The round-trip time that would put the knob at `x`.
    fn rtt_ms_at(&self, x: f32) -> i64 {
        let share = (x - self.scale.plot.x) / self.scale.plot.w;
        ((share * (self.scale.to / MS) as f32) as i64).clamp(1, MAX_TRIP_MS)
    }
}

fn time_scale(world: &World, view: &View, plot: Area) -> TimeScale {
    let shortest = if view.parts.has(Extra::FitTime) { 1 } else { world.settings.span.micros() };
    TimeScale { plot, from: 0, to: shortest.max(world.length() + world.length() / 30) }
}

/// Lets the user change the round-trip time, by dragging the knob at the first round trip's end.
pub struct Distance;

impl Strokes<World> for Distance {
    fn gesture(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        (x, y): (f32, f32),
    ) -> Option<Gesture> {
        let sketch = Sketch::new(view);
        let knob = Picture::new(&sketch, world, view).phone(world.settings.rtt.micros());
        let is_near = knob.distance_to(Point::new(x, y)) <= KNOB_REACH * sketch.em;
        (is_near && world.settings.show == Show::Page).then_some(Gesture::Drag)
    }

    fn stroke(
        &self,
        world: &World,
        _: Micros,
        view: &View,
        _: (f32, f32),
        (x, _): (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let rtt_ms = Picture::new(&Sketch::new(view), world, view).rtt_ms_at(x);
        Ok(Drawn::Set(vec![Setting::Rtt.to(rtt_ms)]))
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        if settings.show == Show::Page { "Drag the knob to change the round trip." } else { "" }
    }
}
