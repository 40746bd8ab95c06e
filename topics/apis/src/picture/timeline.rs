//! The life of the tokens and every call, over twenty minutes. The reader can drag the marked
//! moments.

use super::tokens::bands;
use crate::cases::tokens::{MINUTES, OUTAGE_MINUTE, Outcome, ROTATION_MINUTE, Tokens, clock};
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

struct Marker {
    minute: u32,
    word: &'static str,
    /// The setting that dragging changes.
    setting: Option<Setting>,
}

/// The marked moments, the most important first.
fn markers(case: &Tokens, settings: &Settings) -> Vec<Marker> {
    let event = |happened: Option<u32>, planned: u32, word, setting| {
        let minute = happened.or((planned >= case.minute.max(1)).then_some(planned))?;
        Some(Marker {
            minute,
            word,
            setting: (planned > 0 && minute == planned).then_some(setting),
        })
    };

    let fixed = |minute, word| Marker { minute, word, setting: None };
    let all = [
        event(case.revoked, settings.revoked, "revoked", Setting::Revoked),
        (settings.proof != Proof::Session).then_some(Marker {
            minute: settings.lifetime,
            word: if case.earlier.is_empty() { "expires" } else { "refresh" },
            setting: Some(Setting::Lifetime),
        }),
        event(
            case.stolen.as_ref().map(|(minute, _)| *minute),
            settings.stolen,
            "stolen",
            Setting::Stolen,
        ),
        case.revoked
            .filter(|_| case.is_listed)
            .map(|minute| fixed(minute.next_multiple_of(settings.sync), "list")),
        settings.outage.then(|| fixed(OUTAGE_MINUTE, "login down")),
        (case.newest_key > 1).then(|| fixed(ROTATION_MINUTE, "new key")),
        case.stolen.is_none().then(|| fixed(0, "login")),
        (case.minute == MINUTES && case.stolen.is_none()).then(|| fixed(MINUTES, "end")),
    ];
    all.into_iter().flatten().collect()
}

/// The part of the band that the minutes span.
#[derive(Clone, Copy)]
struct Plot(Area);

impl Plot {
    fn of(sketch: &Sketch, band: Area) -> Plot {
        let names = if sketch.size == Size::Phone { SHORT_NAMES_WIDTH } else { NAMES_WIDTH };
        Plot(band.split_left(names * sketch.em).1.split_right(ICON * sketch.em).0)
    }

    fn span(self, from: u32, until: u32, row: Area) -> Area {
        let share = |minute: u32| minute.min(MINUTES) as f32 / MINUTES as f32;
        Area::between(self.0.point(share(from), 0.0), self.0.point(share(until), 1.0)).in_row(row)
    }

    fn minute_at(self, x: f32) -> f32 {
        (x - self.0.x) / self.0.w.max(1.0) * MINUTES as f32
    }

    /// The setting that a drag holds, and the value that it gives it.
    fn dragged(self, markers: &[Marker], Drag { from, to }: Drag) -> Option<(Setting, u32)> {
        let distance = |marker: &Marker| (marker.minute as f32 - self.minute_at(from.0)).abs();
        let near = markers
            .iter()
            .filter(|it| it.setting.is_some() && distance(it) <= 1.0 && from.1 >= self.0.y);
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

    let late: Vec<_> = case.late_calls().collect();
    let (harmed, words) = match late.len() {
        0 => {
            let refused = case.ada.iter().filter(|call| call.outcome != Outcome::Accepted);
            (refused.collect(), format!("{} refused", count(case.refused_to_ada(), "call")))
        }
        calls => (late, format!("{} got in after revocation", count(calls, "call"))),
    };
    if let (Some(first), Some(last)) = (harmed.first(), harmed.last()) {
        let shaded = plot.span(first.minute, last.minute + 1, lanes);
        sketch.rect(shaded, 0.0, Style::filled(FAULT_SHADE));
        sketch
            .label(Text::name(&words).ink(Token::Red), Place::at(shaded.in_row(headline).middle()));
    }

    let name = |sketch: &mut Sketch, row: Area, text: Text| {
        sketch.label(text.small(), Place::starting_at(row.left_middle()).within(plot.0.x - band.x));
    };
    if !life.is_empty() {
        name(sketch, life, Text::soft("token’s life").or("token"));
        for &(signed, expires, key) in
            case.earlier.iter().chain([&(case.held.signed, case.held.expires, case.held.key)])
        {
            let bar = plot
                .span(signed, expires, life)
                .padded(HAIRLINE, sketch.space.tiny)
                .flattened_to(ICON * sketch.em);
            sketch.card(bar, CELL_CORNER * sketch.em, Look::Tinted(Token::Blue));
            super::signs::seal(
                sketch,
                bar.left_part(bar.h).middle(),
                0.38 * bar.shorter_side(),
                super::signs::key_colour(key),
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
            calls.iter().for_each(|call| {
                super::signs::call(
                    sketch,
                    plot.span(call.minute, call.minute + 1, row),
                    call.outcome == Outcome::Accepted,
                    colour,
                )
            });
        }
    }

    let axis = plot.0.in_row(axis.row(1, 3));
    sketch.line(axis.top_left(), axis.top_right(), Style::line(Token::Soft, HAIRLINE));
    let markers = markers(case, settings);
    let held = drag.and_then(|drag| plot.dragged(&markers, drag));
    for Marker { minute, word, setting } in markers {
        let minute = held
            .filter(|(dragged, _)| Some(*dragged) == setting)
            .map_or(minute, |(_, minute)| minute);
        let tick = plot.span(minute, minute, axis);
        sketch.line(tick.top_left(), tick.bottom_left(), Style::line(Token::Soft, THIN));
        if setting.is_some() {
            sketch.circle(
                tick.top_left(),
                MARK_ARM * sketch.em,
                Style::filled(Token::Card).outlined(Token::Ink, MEDIUM),
            );
        }

        let middle = Point::new(tick.x, times.middle().y);
        // These names make way for the revoking, and for the picture’s edge.
        let place = if word == "stolen" || minute == MINUTES {
            Place::ending_at(middle.right(sketch.space.medium))
        } else {
            Place::at(middle)
        }
        .or(Place::ending_at(middle.right(sketch.em)))
        .or(Place::starting_at(middle.left(sketch.em)));

        let is_edge = sketch.size == Size::Phone && matches!(word, "login" | "end");
        let name = if is_edge { Text::soft(&clock(minute)) } else { Text::name(word).small() };
        let is_crowded = sketch.size == Size::Phone || (sketch.size == Size::Post && has_thief);
        sketch.label(
            if is_crowded { name } else { name.then(Text::soft(&clock(minute))) }.optional(),
            place,
        );
    }
}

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
