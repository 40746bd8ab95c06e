//! Close-ups of two estimates, which show what it would mean to build for them.
//!
//! - Peak reads: a bar chart of a spike in traffic. The estimate is a line, and the users above it
//!   are red.
//! - Storage: a disk for each month that data is kept. The estimate fills them from the first.
//!
//! `shown` is how far the true value has been revealed, from 0 to 1.

use crate::model::estimates::Estimate;
use crate::model::facts::Facts;
use crate::world::quantity_subject;
use draw::motion::lerp;
use draw::scene::Token;
use sketch::sizes::{MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Look, Path, Place, Sketch, Style, Text, Track, tint};

/// The heights of the bars of a typical spike: 0 is the average load, and 100 the peak.
const SPIKE: [u8; 20] = [0, 0, 12, 55, 100, 90, 78, 66, 54, 44, 35, 27, 21, 15, 11, 8, 5, 3, 1, 0];
const PEAK_BAR: usize = 4;
const MONTHS: usize = 12;
/// An estimate of at least this share of the true value covers it.
const ENOUGH: f32 = 0.95;
const VALUE_SCALE: f32 = 1.25;

/// The estimate as a share of the true value.
fn covered(estimate: &Estimate) -> f32 {
    (estimate.value().unwrap_or(0.0) / estimate.truth) as f32
}

/// Writes the true value after its name, at the right of a row. It is “?” until it is revealed.
fn write_truth(sketch: &mut Sketch, row: Area, name: &str, estimate: &Estimate, shown: f32) {
    let value = if shown > 0.0 { estimate.quantity.shown(estimate.truth) } else { "?".into() };
    let text = Text::new(name).then(Text::name(&value).scaled(VALUE_SCALE));
    let place = row
        .padded(sketch.space.large, 0.0)
        .right_part(sketch.width_of(&text) + sketch.space.medium)
        .flattened_to(PILL_HEIGHT * sketch.em);
    sketch.hit_area(place, quantity_subject(estimate.quantity), estimate.quantity.label());
    sketch.label(text, Place::at(place.middle()));
}

/// A bar full of people. It is blue up to the `level` of the estimate, and red above.
fn draw_bar(sketch: &mut Sketch, bar: Area, height: f32, level: f32) {
    sketch.rect(bar.bottom_part(height * bar.h), THIN, Style::filled(tint(Token::Red)));
    sketch.rect(bar.bottom_part(height.min(level) * bar.h), THIN, Style::filled(Token::Blue));

    let people = (height * bar.h / bar.w.max(1.0) - 0.3) as usize;
    for person in 0..people {
        let above = (person as f32 + 0.85) * bar.w;
        let colour = if above < level * bar.h { Token::Card } else { Token::Red };
        sketch.person(bar.bottom_middle().up(above), 0.7 * bar.w, colour);
    }
}

/// Draws the estimate of peak reads against a spike.
pub fn draw_spike(sketch: &mut Sketch, area: Area, estimate: &Estimate, facts: &Facts, shown: f32) {
    let [note, plot, foot] =
        area.rows(sketch.space.medium, [sketch.note_row(2), Track::rest(), sketch.lines(1)]);
    let (_, plot) = plot.split_top(sketch.space.medium);

    // Heights are shares of the plot, whose top is the higher of the estimate and the true peak.
    let covered = covered(estimate);
    let peak = 1.0 / covered.max(1.0);
    let average = 1.0 / facts.peak_factor as f32;
    // Line and bars start in the middle, where their height gives nothing away.
    let level = lerp(0.5, covered * peak, shown);
    let height_of =
        |spike: u8| lerp(0.5, peak * lerp(average, 1.0, f32::from(spike) / 100.0), shown);
    let bars = plot.grid(SPIKE.len(), 1, sketch.space.tiny);
    for (bar, spike) in bars.cells().zip(SPIKE) {
        draw_bar(sketch, bar, height_of(spike), level);
    }
    sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(Token::Soft, THIN));
    sketch.line(
        plot.point(0.0, 1.0 - level),
        plot.point(1.0, 1.0 - level),
        Style::line(Token::Blue, MEDIUM),
    );
    let is_the_average = shown > 0.0 && (covered / average - 1.0).abs() < 1.0 - ENOUGH;
    let lead = if is_the_average { "Your estimate, the average" } else { "Your estimate" };
    let yours = Text::name(&format!("{lead}: {}", estimate.result())).ink(Token::Blue);
    sketch.label(yours, Place::left_in(foot));
    sketch.label(Text::soft("time →").optional(), Place::right_in(foot));
    if shown >= 1.0 {
        sketch.line(
            bars.cell(PEAK_BAR).point(0.0, 1.0 - peak),
            plot.point(1.0, 1.0 - peak),
            Style::line(Token::Soft, THIN).dashed(),
        );
    }
    write_truth(
        sketch,
        plot.top_part(2.0 * (PILL_HEIGHT * sketch.em)),
        "the peak:",
        estimate,
        shown,
    );
    if shown >= 1.0 {
        let words = if covered >= ENOUGH {
            "Built for your estimate, the design carries the whole spike."
        } else {
            "Built for your estimate, the design turns these users away."
        };
        sketch.note(
            note,
            Text::note(words),
            bars.cell(PEAK_BAR - 1).point(0.5, 1.0 - height_of(SPIKE[PEAK_BAR - 1])),
        );
    }
}

/// A disk for each month, and a row of them for each year. The estimate fills them from the first.
pub fn draw_years(sketch: &mut Sketch, area: Area, estimate: &Estimate, facts: &Facts, shown: f32) {
    let [note, shelves, foot] =
        area.rows(sketch.space.medium, [sketch.note_row(2), Track::rest(), sketch.lines(2)]);
    let [names, shelves] = shelves
        .columns(sketch.space.small, [sketch.column_for(&[Text::soft("year 10")]), Track::rest()]);
    let years = facts.years_kept as usize;
    let (_, shelves) = shelves.split_top(sketch.space.small);
    let disks = shelves.grid(MONTHS, years, sketch.space.small);
    let disk = |month: usize| disks.cell(month).flattened_to(1.6 * disks.cell(month).w);
    // How many months of data the estimate has room for.
    let months_covered = shown * covered(estimate) * (MONTHS * years) as f32;
    for month in 0..MONTHS * years {
        let share = months_covered - month as f32;
        sketch.database(
            disk(month),
            if share >= ENOUGH { Look::Solid(Token::Blue) } else { Look::Tinted(Token::Pink) },
            "",
        );
        if share > 0.0 && share < ENOUGH {
            fill_disk(sketch, disk(month), share);
        }
    }
    for year in 0..years {
        sketch.label(
            Text::soft(&format!("year {}", year + 1)).optional(),
            Place::left_in(names.in_row(disks.at(0, year))),
        );
    }
    sketch.label(Text::soft("each disk: a month"), Place::left_in(foot));
    write_truth(sketch, foot, "in all:", estimate, shown);
    if shown >= 1.0 {
        let reach = if covered(estimate) >= ENOUGH {
            "all of the years."
        } else if months_covered < ENOUGH {
            "only the blue part of the first month."
        } else {
            "only the blue months."
        };
        let words = format!("Your estimate of {} holds {reach}", estimate.result());
        sketch.note(note, Text::note(&words), disk(0).top_middle());
    }
}

/// Fills a share of a disk, from its round bottom up.
fn fill_disk(sketch: &mut Sketch, disk: Area, share: f32) {
    let floor = disk.bottom_part((0.32 * disk.w).min(0.4 * disk.h));
    let depth = (share * (disk.h - floor.h)).max(2.0 * MEDIUM);
    let surface = Area { y: floor.y - depth, ..floor };
    let filling = Path::default().arc(floor, 0.25, 0.75).arc(surface, 0.75, 0.25).close();
    sketch.path(&filling, Style::filled(Token::Blue));
}
