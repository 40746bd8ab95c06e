//! The pictures, and the layout of the main one, in which a viewer watches a video on a train ride.
//!
//! The video's segments are at the top. A pipe carries them down into a tank, which is the player's
//! buffer. The bandwidth over the ride is left of the tank, and the player's screen is right of it.

mod bandwidth;
mod catalogue;
pub mod drags;
mod film;
mod note;
pub mod plan;
mod screen;
mod tank;
mod upload;

use crate::settings::{Rule, Show};
use crate::subjects::span;
use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, Parts, View};
use sim::Micros;
use sim::decimal::fixed;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Em, Path, Place, Point, Size, Sketch, Style, Text, Track};

const MIN_LADDER_HEIGHT: Em = Em(5.8);
const PIPE_WIDTH: Em = Em(0.9);
const MIN_TANK_WIDTH: Em = Em(5.6);
/// A lower picture has its note in one line at the top.
const ROOMY_HEIGHT: Em = Em(25.0);
const SCREEN_ASPECT: f32 = 1.6;
const MIN_SCREEN_ASPECT: f32 = 1.3;
const CLOSE_UP_GAP: Em = Em(1.3);

/// What is drawn above the buffer and the screen.
#[derive(Clone, Copy, PartialEq)]
enum Focus {
    /// The whole film, with the bandwidth beside the buffer.
    All,
    /// A few segments, each with its picture.
    Segments,
    Bandwidth,
}

/// The area of each part of the ride's picture.
struct Rooms {
    focus: Focus,
    /// Whether the note fits beside the tank. Otherwise it has a line at the top.
    is_roomy: bool,
    /// Without the tank, the pipe leads to a larger screen.
    has_tank: bool,
    note: Area,
    film: Area,
    pipe: Area,
    bandwidth_title: Area,
    plot: Area,
    tank: Area,
    screen: Area,
    /// The row under the plot, the tank and the screen.
    names: Area,
    /// A second such row, in a roomy picture.
    room_name: Area,
    score: Area,
}

fn has_ladder(world: &World, view: &View) -> bool {
    world.settings.rule != Rule::Best || view.parts.has(Extra::Ladder)
}

impl Rooms {
    fn new(sketch: &Sketch, world: &World, view: &View) -> Rooms {
        let em = sketch.em;
        let space = sketch.space;
        let has = |part| view.parts != Parts::ALL && view.parts.has(part);
        let has_tank = !has(Extra::Simple);
        let is_roomy =
            has_tank && sketch.size != Size::Phone && sketch.frame().h >= ROOMY_HEIGHT * em;
        if has(Extra::Segments) {
            return Rooms::close_up(
                sketch,
                Focus::Segments,
                has_tank,
                if has_ladder(world, view) { 1.4 } else { 0.6 },
            );
        }

        if has(Extra::Ride) && !(is_roomy && has_ladder(world, view)) {
            return Rooms::close_up(sketch, Focus::Bandwidth, has_tank, 1.1);
        }
        let live_row = if world.settings.is_live() { LINE_HEIGHT * em } else { 0.0 };
        let film = if has_ladder(world, view) {
            Track::share(0.8).at_least(MIN_LADDER_HEIGHT * em + live_row)
        } else {
            Track::share(if world.settings.is_live() { 0.7 } else { 0.5 })
        };
        let note = sketch.note_row(1).only_if(!is_roomy);
        let pipe = Track::fixed(space.huge);
        let line = sketch.lines(1);
        let [note, film, pipe, lower, names, room_name, score] = sketch.stage().rows(
            space.tiny,
            [
                note,
                film,
                pipe,
                Track::rest(),
                line,
                line.only_if(is_roomy),
                line.only_if(!has(Extra::Ride)),
            ],
        );

        let tank = Track::rest().at_least(MIN_TANK_WIDTH * em);
        let [chart, tank, right] =
            lower.columns(space.large, [Track::share(2.9), tank, Track::share(1.7)]);
        let (bandwidth_title, chart) = chart.split_top(LINE_HEIGHT * em);
        let (_, plot) = chart.split_left(sketch.width_of(&Text::soft("30")) + space.medium);
        let (_, right) = right.split_left(space.large);
        let (above, screen) = right.split_bottom((right.w / SCREEN_ASPECT).min(right.h * 0.55));
        let screen = if has_tank { screen } else { tank.union(right) };
        let note = if is_roomy { above } else { note };
        let focus = Focus::All;
        Rooms {
            focus,
            is_roomy,
            has_tank,
            note,
            film,
            pipe,
            bandwidth_title,
            plot,
            tank,
            screen,
            names,
            room_name,
            score,
        }
    }

    fn close_up(sketch: &Sketch, focus: Focus, has_tank: bool, upper_share: f32) -> Rooms {
        let rest = Track::rest();
        let gap = CLOSE_UP_GAP * sketch.em;
        let [film, pipe, lower, names] = sketch.stage().rows(
            sketch.space.tiny,
            [Track::share(upper_share), Track::fixed(2.0 * gap), rest, sketch.lines(1)],
        );
        let [note, tank, right] = lower.columns(
            gap,
            [
                Track::share(1.4),
                rest.only_if(has_tank),
                Track::share(if has_tank { 2.2 } else { 3.2 }),
            ],
        );

        let screen = right.bottom_part(right.h.min(right.w / MIN_SCREEN_ASPECT));
        let (bandwidth_title, chart) = film.split_top(LINE_HEIGHT * sketch.em);
        let (_, plot) = chart.split_left(sketch.width_of(&Text::soft("30")) + sketch.space.medium);
        let none = names.top_part(0.0);
        Rooms {
            focus,
            is_roomy: true,
            has_tank,
            note,
            film,
            pipe,
            bandwidth_title,
            plot,
            tank,
            screen,
            names,
            room_name: none,
            score: none,
        }
    }
}

explainer::parts! {
    pub enum Extra {
        Ladder = Part::button("ladder", "Unused renditions").shown_first(),
        Score = Part::button("score", "Switches and mean bitrate").shown_first(),
        Simple = Part::button("simple", "Hide the buffer"),
        Bill = Part::button("bill", "Bill").shown_first(),
        Requirements = blueprint::REQUIREMENTS,
        Estimate = blueprint::ESTIMATE,
        Map = blueprint::MAP,
        Segments = Part::for_steps("segments"),
        Ride = Part::for_steps("ride"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let preview = drags::preview(self, view);
        let world = preview.as_ref().unwrap_or(self);
        match self.settings.show {
            Show::Film | Show::Live => draw_ride(&mut sketch, world, view),
            Show::Upload => upload::draw(&mut sketch, world),
            Show::Catalogue => catalogue::draw(&mut sketch, world, view),
        }
        sketch.finish()
    }
}

fn draw_ride(sketch: &mut Sketch, world: &World, view: &View) {
    let rooms = Rooms::new(sketch, world, view);
    // The pipe begins at the next segment, or at the train if the segments are not shown.
    let source = match rooms.focus {
        Focus::Segments => film::draw(sketch, world, &rooms, has_ladder(world, view)),
        Focus::Bandwidth => bandwidth::draw(sketch, world, &rooms),
        Focus::All => {
            let segment = film::draw(sketch, world, &rooms, has_ladder(world, view));
            bandwidth::draw(sketch, world, &rooms);
            segment
        }
    };
    let surface = rooms.has_tank.then(|| tank::draw(sketch, world, &rooms));
    draw_pipe(sketch, world, &rooms, source);
    screen::draw(sketch, world, &rooms);
    note::draw(sketch, world, &rooms, surface);
    draw_score(sketch, world, &rooms, view.parts.has(Extra::Score));
}

/// The pipe from the next segment to the tank, with the download in it.
fn draw_pipe(sketch: &mut Sketch, world: &World, rooms: &Rooms, source_x: f32) {
    let target = if rooms.has_tank { tank::walls(world, rooms) } else { rooms.screen };
    let band = rooms.pipe;
    let spout = target.top_middle();
    let level = band.middle().y;
    let corners = [
        Point::new(source_x, band.y),
        Point::new(source_x, level),
        Point::new(spout.x, level),
        spout,
    ];

    let route = Path::rounded(&corners, band.h / 2.0);
    let width = (PIPE_WIDTH * sketch.em).min(band.h / 2.0);
    sketch.pipe(&route, width);
    if world.bandwidth_kbps() > 0
        && let Some(download) = world.playback.download
    {
        let at = route.point_at(download.received as f32 / download.bits as f32);
        sketch.circle(at, width / 2.0, Style::filled(world.colour(download.rung)));
    }
}

fn draw_score(sketch: &mut Sketch, world: &World, rooms: &Rooms, is_full: bool) {
    let playback = &world.playback;
    let Some(started) = playback.started else { return };
    if rooms.score.is_empty() {
        return;
    }
    let figure = |long: &str, short: &str, value: &str, ink: Token| {
        let text = Text::new(&format!("{long} {value}")).or(&format!("{short} {value}")).small();
        text.ink(ink).boxed(Style::filled(Token::Wash))
    };
    let stalls = match playback.stalled() {
        0 => figure("No", "no", "stall", Token::Ink),
        time => figure("Stalled for", "stall", &span(time), Token::Red),
    };
    let mut figures = vec![figure("Started after", "start", &span(started), Token::Ink)];
    if rooms.has_tank || playback.stalled() > 0 {
        figures.push(stalls);
    }
    if is_full {
        figures.push(figure("Switches:", "switches", &playback.switches().to_string(), Token::Ink));
        figures.push(figure(
            "Mean bitrate",
            "mean",
            &fixed(playback.mean_mbps().unwrap_or(0.0), 1),
            Token::Ink,
        ));
    }

    let mut tracks: Vec<_> = figures.chunks(1).map(|figure| sketch.column_for(figure)).collect();
    tracks.push(Track::rest());
    for (figure, column) in
        figures.into_iter().zip(rooms.score.columns_of(sketch.space.medium, tracks))
    {
        sketch.label(figure, Place::starting_at(column.left_middle()).within(column.w + 1.0));
    }
}

/// A heading in a row: a name, and what is said about it in a long or a short way.
fn title(sketch: &mut Sketch, row: Area, name: &str, long: &str, short: &str) {
    sketch.label(Text::name(name).then(Text::soft(long).or(short).optional()), Place::left_in(row));
}
