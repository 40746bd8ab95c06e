//! Draws the days after a delete along a line. A bar above the line is the tombstone's grace
//! period, and dots on it are the scheduled repairs. If no repair succeeds before the grace period
//! ends, the deleted value can come back.

use super::looks::REPAIR;
use super::shown::Shown;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{DOT_RADIUS, LINE_HEIGHT, MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text, Track};

const DAY_WIDTH: Em = Em(5.0);
/// In a narrower area, today's number is drawn below the line instead of beside it.
const SIDE_BY_SIDE_FROM: Em = Em(13.0);
/// The line shows at most this many of the latest days.
const MOST_DAYS: u32 = 60;

pub fn draw(sketch: &mut Sketch, shown: &Shown, area: Area) {
    let Some(deleted_on) = shown.day_of_delete() else { return };
    if area.is_empty() {
        return;
    }
    let calendar = &shown.world.calendar;
    let settings = &shown.world.setup.settings;
    let (name, plot) = if area.w < SIDE_BY_SIDE_FROM * sketch.em {
        let (plot, name) = area.split_bottom(LINE_HEIGHT * sketch.em);
        (name, plot)
    } else {
        area.split_left(DAY_WIDTH * sketch.em)
    };
    sketch.label(Text::name(&format!("Day {}", calendar.today)).shrinking(), Place::left_in(name));

    let purged_on = deleted_on + settings.grace_days;
    let repair_interval = settings.repair_interval_days;
    let first_repair = settings.next_repair_day(deleted_on);
    let last_day = calendar.today.max(purged_on).max(first_repair.unwrap_or(0)) + 1;
    let first_day = deleted_on.max(last_day.saturating_sub(MOST_DAYS));

    let x_of_day = |day: u32| {
        plot.point(day.saturating_sub(first_day) as f32 / (last_day - first_day) as f32, 0.0).x
    };
    let line = Track::fixed(2.0 * (DOT_RADIUS * sketch.em));
    let [upper, days, lower] =
        plot.rows(0.0, [Track::rest().at_least(sketch.em), line, sketch.lines(1).optional()]);

    let grace = count(settings.grace_days, "day");
    let text = Text::name(&format!("grace period: {grace}")).or(&grace).small().optional();
    let look = if calendar.today < purged_on { Look::Tinted(Token::Orange) } else { Look::Plain };
    sketch.labelled_bar(upper.left_part(x_of_day(purged_on) - plot.x), look, text);

    let on_line = |day: u32| Point::new(x_of_day(day), days.middle().y);
    sketch.line(days.left_middle(), days.right_middle(), Style::line(Token::Line, THIN));
    sketch.line(days.left_middle(), on_line(calendar.today), Style::line(Token::Ink, THICK));
    for day in (first_day + 1..last_day)
        .filter(|day| repair_interval > 0 && day.is_multiple_of(repair_interval))
    {
        if shown.world.failed_repairs().contains(&day) {
            sketch.cross(on_line(day), MARK_ARM * sketch.em);
        } else {
            let fill = if day <= calendar.today { REPAIR } else { Token::Card };
            sketch.circle(
                on_line(day),
                DOT_RADIUS * sketch.em,
                Style::filled(fill).outlined(REPAIR, MEDIUM),
            );
        }
    }

    // The label under the first repair.
    if lower.is_empty() {
        return;
    }

    let (text, share) = match first_repair {
        Some(day) => (
            Text::name(&format!("repair on day {day}")).or("repair").ink(REPAIR),
            (x_of_day(day) - plot.x) / plot.w,
        ),
        None => (Text::name("no repair").ink(Token::Red), 0.0),
    };
    sketch.label(text.small().optional(), Place::aligned_in(lower, share, 0.5));
}
