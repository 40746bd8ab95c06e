//! The picture of the report. It has four panels, each with a score: questions and estimates above,
//! goals and predictions below. Between them is a row for the decisions, and at the bottom a bar of
//! the time that each step took.

use super::{scales, whiteboard};
use crate::model::estimates::GOOD_FACTOR;
use crate::model::problem::Problem;
use crate::model::question::Question;
use crate::model::record::{LENGTH_S, Record};
use crate::model::report::{Report, time_taken};
use crate::model::trial::Harm;
use crate::model::versions::InterviewRules;
use designer::model::{Metric, Standing, Unit, WHOLE};
use draw::scene::Token;
use sketch::sizes::{
    BADGE_RADIUS, CARD_CORNER, CELL_CORNER, DOT_RADIUS, HAIRLINE, ICON, LINE_HEIGHT, MARK_ARM,
    THICK, THIN,
};
use sketch::{Area, Em, Key, Look, Place, Sketch, Style, Text, Track, WIRE, tint};

/// A lower picture leaves the decisions to the written report.
const MIN_HEIGHT_FOR_DECISIONS: Em = Em(24.0);
const HIGHEST_TIME: Em = Em(4.0);
/// The width of the predictions with the whole names of their trials, and the most that they take
/// of the picture.
const PREDICTIONS_WIDTH: Em = Em(16.0);
const PREDICTIONS_SHARE: f32 = 0.6;
/// In a higher panel than this, the score grows.
const ROOMY_PANEL: Em = Em(10.0);
const LARGEST_SCORE: f32 = 1.3;
const NARROWEST_QUESTION: Em = Em(6.3);
const LOWEST_GOAL: Em = Em(1.15);
const HIGHEST_TRACK: Em = Em(1.7);

pub fn draw(sketch: &mut Sketch, record: &Record, report: &Report, problem: Problem) {
    let em = sketch.em;
    let gap = sketch.space.small;
    let time = Track::rest().at_least(ICON * em).at_most(HIGHEST_TIME * em);
    let has_room = sketch.stage().h >= MIN_HEIGHT_FOR_DECISIONS * em;
    let decisions = sketch.lines(1).only_if(has_room && !report.decisions.is_empty());
    let [upper, decisions, lower, time] =
        sketch.stage().rows(gap, [Track::share(4.4), decisions, Track::share(4.0), time]);
    if !decisions.is_empty() {
        draw_decisions(sketch, decisions, report);
    }
    let [questions, estimates] = upper.columns(gap, [Track::rest(); 2]);
    let wider = Track::rest().at_least((PREDICTIONS_WIDTH * em).min(PREDICTIONS_SHARE * lower.w));
    let [goals, predictions] = lower.columns(gap, [Track::rest(), wider]);

    let [asked, estimated, met, predicted] = report.scores();
    let questions =
        draw_panel(sketch, questions, Text::name("Useful questions asked").or("Asked"), &asked);
    draw_questions(sketch, questions, report, record.rules);
    let estimates =
        draw_panel(sketch, estimates, Text::name("Good estimates").or("Estimates"), &estimated);
    draw_estimates(sketch, estimates, report);
    let goals = draw_panel(sketch, goals, Text::name("Goals met").or("Goals"), &met);
    draw_goals(sketch, goals, report);
    let predictions = draw_panel(
        sketch,
        predictions,
        Text::name("Right predictions").or("Predictions"),
        &predicted,
    );
    draw_predictions(sketch, predictions, report, problem);
    draw_time(sketch, time, record);
}

/// A frame with a title and a score. Returns the room below them.
fn draw_panel(sketch: &mut Sketch, panel: Area, title: Text, score: &str) -> Area {
    sketch.rect(
        panel,
        CARD_CORNER * sketch.em,
        Style::filled(Token::Card).outlined(Token::Line, THIN),
    );
    let inside = panel.padded(sketch.space.medium, sketch.space.small);
    let scale = (panel.h / (ROOMY_PANEL * sketch.em)).clamp(1.0, LARGEST_SCORE);
    let head = Track::fixed(LINE_HEIGHT * (scale * sketch.em));
    let [head, body] = inside.rows(sketch.space.tiny, [head, Track::rest()]);
    let score = Text::name(score).scaled(scale);
    let (left, right) = head.split_right(sketch.width_of(&score) + sketch.space.small);
    sketch.label(title, Place::left_in(left));
    sketch.label(score, Place::right_in(right));
    body
}

fn draw_decisions(sketch: &mut Sketch, row: Area, report: &Report) {
    for (result, cell) in
        report.decisions.iter().zip(row.grid(report.decisions.len(), 1, sketch.space.small).cells())
    {
        let (look, words) = match result.works() {
            Some(true) => (Look::Tinted(Token::Green), "works"),
            Some(false) => (Look::Tinted(Token::Red), "fails"),
            None => (Look::Ghost(Token::Soft), "open"),
        };
        sketch.labelled_bar(
            cell,
            look,
            Text::new(&format!("{}: {words}", result.decision_kind.title())).or(words).small(),
        );
    }
}

/// A cell for each useful question, which is hollow and red if it was missed.
fn draw_questions(sketch: &mut Sketch, area: Area, report: &Report, rules: InterviewRules) {
    let count = Question::useful(rules).count();
    let is_narrow = area.w < 3.0 * (NARROWEST_QUESTION * sketch.em);
    let columns = if is_narrow && count.is_multiple_of(2) { 2 } else { 3 };
    let grid = area.grid(columns, count / columns, sketch.space.small);
    for (index, question) in Question::useful(rules).enumerate() {
        let place = grid.at(index / grid.rows, index % grid.rows);
        let look = if report.missed.contains(&question) {
            Look::Ghost(Token::Red)
        } else {
            Look::Tinted(question.theme().map_or(Token::Soft, whiteboard::colour))
        };
        sketch.rect(place, CELL_CORNER * sketch.em, look.style());
        let short = question.key().chars().take(3).collect::<String>() + ".";
        sketch.label(
            Text::new(question.key()).or(&short).small().ink(look.text()),
            Place::inside(place),
        );
    }
}

/// Rows with a name and a scale each, and a line below them.
struct Table {
    scales: Vec<Area>,
    under_names: Area,
    under_scales: Area,
}

/// Writes the names of a table.
fn draw_table(sketch: &mut Sketch, area: Area, names: Vec<Text>) -> Table {
    let [body, foot] = area.rows(0.0, [Track::rest(), sketch.lines(1)]);
    let [left, right] =
        body.columns(sketch.space.medium, [sketch.column_for(&names), Track::rest()]);
    let count = names.len();
    for (row, name) in names.into_iter().enumerate() {
        sketch.label(name, Place::left_in(left.row(row, count)));
    }
    let scale = |row| {
        right.row(row, count).padded(0.0, sketch.space.tiny).flattened_to(HIGHEST_TRACK * sketch.em)
    };
    Table {
        scales: (0..count).map(scale).collect(),
        under_names: left.in_row(foot),
        under_scales: right.in_row(foot),
    }
}

/// A logarithmic scale for each estimate, with the true value in the middle and a dot for the
/// estimate.
fn draw_estimates(sketch: &mut Sketch, area: Area, report: &Report) {
    /// The scale reaches this many powers of ten to each side of the truth.
    const REACH: f64 = 2.0;
    let names = report.estimates.iter().map(|estimate| Text::new(estimate.quantity.key()).small());
    let table = draw_table(sketch, area, names.collect());
    for (estimate, row) in report.estimates.iter().zip(table.scales) {
        let ink = scales::colour(estimate.grade());
        let Some(value) = estimate.value() else {
            sketch.label(Text::soft(&estimate.verdict()).ink(ink), Place::inside(row));
            continue;
        };
        let radius = (row.h / 2.0 - THIN).min(BADGE_RADIUS * sketch.em);
        let track = row.padded(radius, 0.0);
        let place = |factor: f64| {
            track.point((0.5 + libm::log10(factor) / REACH / 2.0).clamp(0.0, 1.0) as f32, 0.5)
        };
        let good = Area::between(place(1.0 / GOOD_FACTOR), place(GOOD_FACTOR)).in_row(track);
        sketch.rect(good, CELL_CORNER * sketch.em, Style::filled(tint(Token::Green)));
        sketch.line(track.left_middle(), track.right_middle(), Style::line(WIRE, HAIRLINE));
        sketch.line(track.top_middle(), track.bottom_middle(), Style::line(Token::Ink, THIN));
        sketch.line(track.middle(), place(value / estimate.truth), Style::line(ink, THICK));
        sketch.circle(place(value / estimate.truth), radius, Style::filled(ink));
    }
    let tracks = [Track::rest(), sketch.column_for(&[Text::soft("true")]), Track::rest()];
    let [low, middle, high] = table.under_scales.columns(sketch.space.small, tracks);
    sketch.label(Text::soft("100 × low").or("low"), Place::left_in(low));
    sketch.label(Text::soft("true"), Place::inside(middle));
    sketch.label(Text::soft("100 × high").or("high"), Place::right_in(high));
}

/// A tick or a cross for each goal, with its name and what was measured.
fn draw_goals(sketch: &mut Sketch, area: Area, report: &Report) {
    let count = report.findings.len();
    let arm = MARK_ARM * sketch.em;
    let columns = if area.h / count as f32 >= LOWEST_GOAL * sketch.em { 1 } else { 2 };
    let grid = area.grid(columns, count.div_ceil(columns), 0.0);
    for (index, finding) in report.findings.iter().enumerate() {
        let cell = grid.at(index / grid.rows, index % grid.rows);
        let [sign, words] =
            cell.columns(sketch.space.small, [Track::fixed(sketch.em), Track::rest()]);
        match finding.standing {
            Some(Standing::Meets) => sketch.tick(sign.middle(), arm),
            Some(Standing::TooClose) => {
                sketch.circle(sign.middle(), arm, Look::Solid(Token::Orange).style())
            }
            Some(Standing::Misses) => sketch.cross(sign.middle(), arm),
            None => sketch.circle(sign.middle(), arm, Look::Ghost(Token::Soft).style()),
        }
        let [name, short] = finding.goal.names();
        let (_, rest) = words.split_left(sketch.width_of(&Text::new(name)) + sketch.space.medium);
        sketch.label(Text::new(name).or(short).shrinking(), Place::left_in(words));
        // Only goals that the reader could ask about show their figure, without any remark in
        // brackets.
        let has_figure = finding.goal.question().is_some();
        let measured =
            if has_figure { finding.measured.split(" (").next().unwrap_or("") } else { "" };
        let remark = if report.is_unasked(finding.goal) {
            Text::soft(&format!("{measured}, not asked")).or("not asked")
        } else {
            Text::soft(measured)
        };
        sketch.label(remark.optional(), Place::right_in(rest));
    }
}

/// Where a share of failed requests lies on a scale with equal room for each `Harm`, from 0 to 1.
pub fn harm_place(failed: u64) -> f32 {
    /// The share of a zone that is used, so that no mark lies on a border.
    const USED: f32 = 0.76;
    let borders = [0, Harm::BORDERS[0], Harm::BORDERS[1], WHOLE];
    let zone = Harm::BORDERS.iter().filter(|border| failed >= **border).count();
    let within =
        (failed.min(WHOLE) - borders[zone]) as f32 / (borders[zone + 1] - borders[zone]) as f32;
    (zone as f32 + 0.5 + USED * (within - 0.5)) / Harm::ALL.len() as f32
}

/// A row for each trial with three zones of harm. The predicted zone is coloured, and a dot shows
/// the run's result.
fn draw_predictions(sketch: &mut Sketch, area: Area, report: &Report, problem: Problem) {
    let names = report.trials.iter().map(|result| Text::new(result.trial.words(problem).0).small());
    let table = draw_table(sketch, area, names.collect());
    let gap = sketch.space.tiny;
    let zone = |row: Area, harm: Harm| row.grid(Harm::ALL.len(), 1, gap).cell(harm as usize);
    for (result, row) in report.trials.iter().zip(table.scales) {
        let ink = result
            .was_right()
            .map_or(Token::Soft, |is_right| if is_right { Token::Green } else { Token::Red });
        for harm in Harm::ALL {
            let is_predicted =
                result.prediction.as_ref().is_some_and(|prediction| prediction.harm == harm);
            let style =
                if is_predicted { Look::Tinted(ink).style() } else { Style::filled(Token::Wash) };
            sketch.rect(zone(row, harm), CELL_CORNER * sketch.em, style);
        }
        if let Some(figures) = result.watched.as_ref().map(|outcome| &outcome.figures) {
            let failed = figures.get(Metric::Errors);
            let dot = Area::of_disc(
                row.point(harm_place(failed), 0.5),
                (row.h / 4.0).max(DOT_RADIUS * sketch.em),
            );
            sketch.circle(dot.middle(), dot.w / 2.0, Style::filled(Token::Ink));
            let room = zone(row, Harm::of(figures)).padded(sketch.space.small, 0.0);
            let left = Place::left_of(dot).within(dot.x - room.x);
            let place = Place::right_of(dot).within(room.right() - dot.right()).or(left);
            sketch.label(Text::new(&Unit::Share.show(failed)).small().optional(), place);
        }
    }
    // Name the zones. The middle one is left out if it does not fit.
    let width = table.under_scales.w / Harm::ALL.len() as f32 - sketch.space.small;
    let verb = if sketch.width_of(&Text::soft("some fail")) <= width { " fail" } else { "" };
    for harm in Harm::ALL {
        let text = Text::soft(&format!("{}{verb}", harm.key()));
        let place = Place::at(zone(table.under_scales, harm).middle());
        if harm == Harm::Some {
            sketch.label(text.optional(), place.within(width));
        } else {
            sketch.label(text, place);
        }
    }
    let keys = vec![
        Key::square(Text::soft("you"), Look::Tinted(Token::Soft).style()),
        Key::dot(Text::soft("run"), Style::filled(Token::Ink)),
    ];
    sketch.legend(table.under_names, keys);
}

/// A bar of the time that each step took. Its caption goes above it if there is room, and else to
/// its left.
fn draw_time(sketch: &mut Sketch, area: Area, record: &Record) {
    let total = record.total_s();
    let words = if total == 0 {
        "No time was recorded".into()
    } else {
        format!("{} of 45 min", time_taken(total))
    };
    let text = Text::name(&words);
    let bar = Track::rest().at_least(ICON * sketch.em);
    let [caption, track] = match area.rows(sketch.space.tiny, [sketch.lines(1).optional(), bar]) {
        [above, _] if above.is_empty() => {
            area.columns(sketch.space.medium, [Track::fixed(sketch.width_of(&text)), bar])
        }
        rows => rows,
    };
    sketch.label(text, Place::left_in(caption));
    let width = |seconds: u64| track.w * seconds as f32 / total.max(LENGTH_S) as f32;
    let allowed = track.left_part(width(LENGTH_S));
    sketch.rect(allowed, CELL_CORNER * sketch.em, Style::line(Token::Soft, HAIRLINE).dashed());
    let mut rest = track;
    for (step, spent) in record.times().filter(|(_, spent)| *spent > 0) {
        let part;
        (part, rest) = rest.split_left(width(spent.into()));
        let text =
            Text::new(&format!("{}, {}", step.title(), time_taken(spent.into()))).or(step.title());
        sketch.labelled_bar(part, Look::Tinted(Token::Blue), text.optional());
    }
    if total > LENGTH_S {
        sketch.line(allowed.top_right(), allowed.bottom_right(), Style::line(Token::Red, THICK));
    }
}
