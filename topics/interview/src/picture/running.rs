//! The picture of a running design. In a trial, a band above it names the fault, and a meter shows
//! how many requests have failed. In a decision, the band names the approach and gives its verdict.

use super::report::harm_place;
use super::{Extra, dives, mishaps};
use crate::model::decisions::{Mishap, Pick, Verdict};
use crate::model::facts::Facts;
use crate::model::record::Record;
use crate::model::trial::{FAULT_AT, Harm, Trial};
use crate::run::Run;
use designer::model::Unit;
use designer::workbench::{self, Shown};
use draw::scene::Token;
use explainer::View;
use sim::Micros;
use sketch::sizes::CELL_CORNER;
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, Track};

const POINTER_WIDTH: Em = Em(0.9);
const POINTER_HEIGHT: Em = Em(0.6);
/// A lower design needs the room of the main figures.
const MIN_HEIGHT_FOR_FIGURES: Em = Em(17.0);
/// In a lower area, a deep dive shows the parts of its design.
const MIN_HEIGHT_FOR_CLOSE_UP: Em = Em(18.0);
/// The share of the height that the dots of a mishap get.
const MISHAPS_SHARE: f32 = 0.19;

/// What the picture shows while the reader builds. A lesson begins with less.
pub fn shown(record: &Record) -> Shown {
    Shown { figures: !record.is_demonstration, chart: !record.is_demonstration, ..Shown::USUAL }
}

pub fn draw(
    sketch: &mut Sketch,
    record: &Record,
    facts: &Facts,
    run: &Run,
    at: Micros,
    view: &View,
) {
    let stage = sketch.stage();
    if record.shown_pick().is_some() {
        return draw_decision(sketch, record, facts, run, at, view);
    }
    let trial = match run.trial {
        Some(trial) if run.objections.is_empty() && !record.is_demonstration => trial,
        _ => return workbench::draw(sketch, stage, &run.live, at, view, shown(record)),
    };
    let tracks = [
        sketch.lines(1),
        sketch.lines(1),
        Track::fixed(POINTER_HEIGHT * sketch.em + sketch.space.small),
        Track::rest(),
    ];
    let [title, meter, _, design] = stage.rows(sketch.space.tiny, tracks);
    let failed = (record.has_fault(trial) && at >= FAULT_AT).then(|| run.failed());
    draw_title(sketch, title, facts, trial, failed);
    draw_meter(sketch, meter, record.prediction(trial).map(|prediction| prediction.harm), failed);
    let figures = design.h >= MIN_HEIGHT_FOR_FIGURES * sketch.em;
    workbench::draw(sketch, design, &run.live, at, view, Shown { figures, ..shown(record) });
}

/// From the top: the approach, its verdict, its illustration or design, and perhaps a strip of its
/// mishaps.
fn draw_decision(
    sketch: &mut Sketch,
    record: &Record,
    facts: &Facts,
    run: &Run,
    at: Micros,
    view: &View,
) {
    let Some(pick) = record.shown_pick() else { return };
    let stage = sketch.stage();
    let engine = run.live.engine();
    // A followed request needs the room for its waterfall, so there is no illustration or strip
    // then.
    let has_room = run.live.trace(view.follow).is_none();
    let least = MIN_HEIGHT_FOR_CLOSE_UP * sketch.em;
    let close_up = if has_room && stage.h >= least {
        dives::picture(facts.problem, record.decision_kind, pick)
    } else {
        None
    };
    let mishap = if has_room && close_up.is_none() {
        Mishap::of(facts.problem, run.live.design())
    } else {
        None
    };
    let (line, design) = match close_up {
        Some(_) => (
            sketch.lines(1).optional().only_if(record.choice(record.decision_kind).is_some()),
            Track::rest().at_least(least),
        ),
        None => (sketch.lines(1), Track::rest()),
    };
    let strip = Track::fixed(MISHAPS_SHARE * stage.h).only_if(mishap.is_some());
    let [choice, result, design, strip] =
        stage.rows(sketch.space.small, [line, line, design, strip]);
    if let Some(mishap) = mishap {
        mishaps::draw(sketch, strip, engine, mishap);
    }
    // The verdict gets the row if there is only one.
    let [choice, result] = if result.is_empty() { [result, choice] } else { [choice, result] };
    if !choice.is_empty() {
        draw_choice(sketch, choice, record, facts, pick);
    }
    if !result.is_empty() {
        draw_verdict(sketch, result, run.verdict(facts));
    }
    if let Some(draw_close_up) = close_up {
        let shows_locking = view.parts.has(Extra::NoteGuard);
        let case = facts.cases[record.decision_kind as usize];
        draw_close_up(sketch, design, dives::Dive { engine, at, pick, case, shows_locking });
    } else {
        let shown = Shown { figures: false, chart: false, ..Shown::USUAL };
        workbench::draw(sketch, design, &run.live, at, view, shown);
    }
}

/// The approach that runs, and the interviewer's answer under which it does.
fn draw_choice(sketch: &mut Sketch, row: Area, record: &Record, facts: &Facts, pick: Pick) {
    let name = Text::name(record.decision_kind.approach(facts.problem, pick).name);
    let (_, rest) = row.split_left(sketch.width_of(&name) + sketch.space.large);
    let (value, label) = record.decision_kind.question().note(facts);
    sketch.label(name, Place::left_in(row));
    sketch
        .label(Text::new(&format!("{value} {label}")).or(&value).optional(), Place::right_in(rest));
}

fn draw_verdict(sketch: &mut Sketch, row: Area, verdict: Option<Verdict>) {
    let (style, text) = match verdict {
        None => (Style::filled(Token::Wash), Text::soft("The verdict comes at the end of the run")),
        Some(verdict) => {
            let look = Look::Tinted(if verdict.works() { Token::Green } else { Token::Red });
            (look.style(), Text::name(&verdict.headline()))
        }
    };
    sketch.rect(row, CELL_CORNER * sketch.em, style);
    sketch.label(text.shrinking(), Place::inside(row));
}

/// Names the trial, with the share of failed requests in millionths. `failed` is `None` before the
/// fault.
fn draw_title(sketch: &mut Sketch, row: Area, facts: &Facts, trial: Trial, failed: Option<u64>) {
    let (name, _) = trial.words(facts.problem);
    let Some(failed) = failed.map(|failed| Unit::Share.show(failed)) else {
        return sketch.label(
            Text::name(&format!("Coming: {}", name.to_ascii_lowercase())),
            Place::left_in(row),
        );
    };
    let (_, rest) = row.split_left(sketch.width_of(&Text::name(name)) + sketch.space.large);
    sketch.label(Text::name(name), Place::left_in(row));
    let share = Text::name(&format!("{failed} of all requests so far have failed"));
    sketch.label(share.or(&format!("{failed} have failed")), Place::right_in(rest));
}

/// The three outcomes side by side, with a pointer at the share of requests that have failed.
fn draw_meter(sketch: &mut Sketch, area: Area, predicted: Option<Harm>, failed: Option<u64>) {
    for (harm, zone) in
        Harm::ALL.into_iter().zip(area.grid(Harm::ALL.len(), 1, sketch.space.tiny).cells())
    {
        let (style, lead) = if predicted == Some(harm) {
            (Look::Tinted(Token::Blue).style(), "you predicted ")
        } else {
            (Style::filled(Token::Wash), "")
        };
        sketch.rect(zone, CELL_CORNER * sketch.em, style);
        sketch.label(
            Text::new(&format!("{lead}{}", harm.range())).or(harm.range()).small(),
            Place::inside(zone),
        );
    }
    if let Some(failed) = failed {
        let height = POINTER_HEIGHT * sketch.em;
        let middle = area.point(harm_place(failed), 1.0).down(height / 2.0 - sketch.space.tiny);
        let pointer = Area::around(middle, POINTER_WIDTH * sketch.em, height);
        let corners = [pointer.top_middle(), pointer.bottom_right(), pointer.bottom_left()];
        sketch.path(&Path::through(corners).close(), Style::filled(Token::Ink));
    }
}
