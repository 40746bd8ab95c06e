//! The timeline under the picture of tokens. It spans twenty minutes, and has a row for the
//! lifetimes of Ada's tokens, one for her calls and one for the thief's. Events are marked on the
//! axis below, and the reader can drag some of them to change their settings.

use super::tokens::bands;
use crate::cases::tokens::{
    MINUTES, OUTAGE_MINUTE, Outcome, ROTATION_MINUTE, Tokens, Validity, clock,
};
use crate::cases::{Case, Demo};
use crate::settings::{Action, Proof, Setting, Settings, Show};
use draw::scene::Token;
use explainer::words::count;
use explainer::{Drag, Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::sizes::{CELL_CORNER, HAIRLINE, ICON, MARK_ARM, MEDIUM, THIN};
use sketch::{Area, Em, FAULT_SHADE, Look, Place, Point, Size, Sketch, Style, Text, Track};
use steps::World;

pub const LEAST_HEIGHT: Em = Em(6.0);
const NAMES_WIDTH: Em = Em(6.5);
const SHORT_NAMES_WIDTH: Em = Em(3.4);

/// An event on the time axis.
struct Marker {
    minute: u32,
    word: &'static str,
    /// The setting that dragging changes.
    setting: Option<Setting>,
}

/// The marked moments, the most important first.
fn markers(case: &Tokens, settings: &Settings) -> Vec<Marker> {
    // An event is marked where it happened, or else where the settings plan it (0 means never). It
    // can be dragged unless the reader caused it at another time.
    let event = |happened: Option<u32>, planned: u32, word, setting| {
        let is_upcoming = planned >= case.minute.max(1);
        let minute = happened.or(is_upcoming.then_some(planned))?;
        let is_draggable = planned > 0 && minute == planned;
        Some(Marker { minute, word, setting: is_draggable.then_some(setting) })
    };
    let fixed = |minute, word| Marker { minute, word, setting: None };

    let mut markers = Vec::new();
    markers.extend(event(case.revoked, settings.revoked, "revoked", Setting::Revoked));
    if settings.proof != Proof::Session {
        let word = if case.earlier.is_empty() { "expires" } else { "refresh" };
        markers.push(Marker { minute: settings.lifetime, word, setting: Some(Setting::Lifetime) });
    }
    let stolen = case.stolen.as_ref().map(|(minute, _)| *minute);
    markers.extend(event(stolen, settings.stolen, "stolen", Setting::Stolen));

    if let Some(revoked) = case.revoked
        && case.is_listed
    {
        markers.push(fixed(revoked.next_multiple_of(settings.sync), "list"));
    }
    if settings.outage {
        markers.push(fixed(OUTAGE_MINUTE, "login down"));
    }
    if case.newest_key > 1 {
        markers.push(fixed(ROTATION_MINUTE, "new key"));
    }
    if stolen.is_none() {
        markers.push(fixed(0, "login"));
        if case.minute == MINUTES {
            markers.push(fixed(MINUTES, "end"));
        }
    }
    markers
}

/// The part of the band that the minutes span.
#[derive(Clone, Copy)]
struct Plot {
    area: Area,
}

impl Plot {
    fn of(sketch: &Sketch, band: Area) -> Plot {
        let names = if sketch.size == Size::Phone { SHORT_NAMES_WIDTH } else { NAMES_WIDTH };
        let (_, beside_names) = band.split_left(names * sketch.em);
        let (area, _) = beside_names.split_right(ICON * sketch.em);
        Plot { area }
    }

    /// The part of `row` between two minutes.
    fn span(self, from: u32, until: u32, row: Area) -> Area {
        let share = |minute: u32| minute.min(MINUTES) as f32 / MINUTES as f32;
        Area::between(self.area.point(share(from), 0.0), self.area.point(share(until), 1.0))
            .in_row(row)
    }

    fn minute_at(self, x: f32) -> f32 {
        (x - self.area.x) / self.area.w.max(1.0) * MINUTES as f32
    }

    /// The setting of the marker within a minute of the drag's start, and the minute at its end.
    fn dragged(self, markers: &[Marker], Drag { from, to }: Drag) -> Option<(Setting, u32)> {
        let distance = |marker: &Marker| (marker.minute as f32 - self.minute_at(from.0)).abs();
        let near = markers.iter().filter(|marker| {
            marker.setting.is_some() && distance(marker) <= 1.0 && from.1 >= self.area.y
        });
        let setting = near.min_by(|a, b| distance(a).total_cmp(&distance(b)))?.setting?;
        let last = if setting == Setting::Lifetime { MINUTES } else { MINUTES - 1 };
        Some((setting, (self.minute_at(to.0).round() as u32).clamp(1, last)))
    }
}

pub fn draw(
    sketch: &mut Sketch,
    band: Area,
    case: &Tokens,
    settings: &Settings,
    drag: Option<Drag>,
) {
    let plot = Plot::of(sketch, band);
    let has_thief = settings.stolen > 0 || case.stolen.is_some();
    let has_ada = !has_thief || sketch.size != Size::Phone;
    let lane = Track::rest();
    let tracks = [
        sketch.lines(1),
        lane.only_if(settings.proof != Proof::Session),
        lane.only_if(has_ada),
        lane.only_if(has_thief),
        Track::fixed(sketch.em),
        sketch.lines(1),
    ];
    let [headline, life, ada, thief, axis, times] = band.rows(0.0, tracks);
    let lanes = Area::between(headline.bottom_left(), axis.top_right());

    draw_harm(sketch, plot, lanes, headline, case);

    let name = |sketch: &mut Sketch, row: Area, text: Text| {
        sketch.label(
            text.small(),
            Place::starting_at(row.left_middle()).within(plot.area.x - band.x),
        );
    };
    if !life.is_empty() {
        name(sketch, life, Text::soft("token’s life").or("token"));
        for &Validity { signed, expires, key } in case.earlier.iter().chain([&case.held.validity()])
        {
            let bar = plot
                .span(signed, expires, life)
                .padded(HAIRLINE, sketch.space.tiny)
                .flattened_to(ICON * sketch.em);
            sketch.card(bar, CELL_CORNER * sketch.em, Look::Tinted(Token::Blue));
            super::icons::seal(
                sketch,
                bar.left_part(bar.h).middle(),
                0.38 * bar.shorter_side(),
                super::icons::key_colour(key),
            );
        }
    }

    for (row, who, calls, colour) in
        [(ada, "Ada", &case.ada, Token::Blue), (thief, "thief", &case.thief, Token::Red)]
    {
        if !row.is_empty() {
            name(
                sketch,
                row,
                Text::new(&format!("{who}’s calls"))
                    .or(if has_thief { who } else { "calls" })
                    .ink(colour),
            );
            for call in calls {
                let cell = plot.span(call.minute, call.minute + 1, row);
                super::icons::call(sketch, cell, call.outcome == Outcome::Accepted, colour);
            }
        }
    }

    let axis = plot.area.in_row(axis.row(1, 3));
    sketch.line(axis.top_left(), axis.top_right(), Style::line(Token::Soft, HAIRLINE));
    let markers = markers(case, settings);
    let held = drag.and_then(|drag| plot.dragged(&markers, drag));
    let is_crowded = sketch.size == Size::Phone || (sketch.size == Size::Post && has_thief);
    for mut marker in markers {
        if let Some((setting, minute)) = held
            && marker.setting == Some(setting)
        {
            marker.minute = minute;
        }
        let tick = plot.span(marker.minute, marker.minute, axis);
        draw_marker(sketch, &marker, tick, times, is_crowded);
    }
}

/// Shades the minutes in which the thief got in after the revocation or, if there are none, those
/// in which Ada was refused.
fn draw_harm(sketch: &mut Sketch, plot: Plot, lanes: Area, headline: Area, case: &Tokens) {
    let late: Vec<_> = case.late_calls().collect();
    let (harmed, words) = match late.len() {
        0 => {
            let refused = case.ada.iter().filter(|call| call.outcome != Outcome::Accepted);
            (refused.collect(), format!("{} refused", count(case.refused_to_ada(), "call")))
        }
        calls => (late, format!("{} got in after revocation", count(calls, "call"))),
    };
    let (Some(first), Some(last)) = (harmed.first(), harmed.last()) else { return };

    let shaded = plot.span(first.minute, last.minute + 1, lanes);
    sketch.rect(shaded, 0.0, Style::filled(FAULT_SHADE));
    sketch.label(Text::name(&words).ink(Token::Red), Place::at(shaded.in_row(headline).middle()));
}

/// Draws a tick on the axis, a ring if it can be dragged, and a label in the row `times`.
fn draw_marker(sketch: &mut Sketch, marker: &Marker, tick: Area, times: Area, is_crowded: bool) {
    let &Marker { minute, word, setting } = marker;
    sketch.line(tick.top_left(), tick.bottom_left(), Style::line(Token::Soft, THIN));
    if setting.is_some() {
        let ring = Style::filled(Token::Card).outlined(Token::Ink, MEDIUM);
        sketch.circle(tick.top_left(), MARK_ARM * sketch.em, ring);
    }

    // Two labels move left, to keep clear of "revoked" and of the picture's edge.
    let middle = Point::new(tick.x, times.middle().y);
    let preferred = if word == "stolen" || minute == MINUTES {
        Place::ending_at(middle.right(sketch.space.medium))
    } else {
        Place::at(middle)
    };
    let place = preferred
        .or(Place::ending_at(middle.right(sketch.em)))
        .or(Place::starting_at(middle.left(sketch.em)));

    let shows_only_time = sketch.size == Size::Phone && matches!(word, "login" | "end");
    let name = if shows_only_time { Text::soft(&clock(minute)) } else { Text::name(word).small() };
    let label = if is_crowded { name } else { name.then(Text::soft(&clock(minute))) };
    sketch.label(label.optional(), place);
}

/// Turns the drag of a marker into a change of its setting.
pub struct Markers;

impl Strokes<World<Demo>> for Markers {
    fn gesture(
        &self,
        world: &World<Demo>,
        at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        self.stroke(world, at, view, point, point).ok().map(|_| Gesture::Drag)
    }

    fn stroke(
        &self,
        world: &World<Demo>,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let Demo { case: Case::Tokens(case), settings, .. } = world.shown() else { return Err("") };
        let sketch = Sketch::new(view);
        let [.., band] = bands(&sketch);
        let (setting, minute) = Plot::of(&sketch, band)
            .dragged(&markers(case, settings), Drag { from, to })
            .ok_or("")?;
        Ok(Drawn::Set(vec![setting.to(minute)]))
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        if settings.show == Show::Tokens { "Drag a ring along the time axis" } else { "" }
    }
}
