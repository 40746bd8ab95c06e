//! Draws the *ledger*, the effects of the messages. Each message charges a customer, which is one
//! line on a receipt, or in a close-up a banknote under the worker. A repeated charge is red.

use super::Moment;
use super::envelopes;
use super::layout::{Arrangement, HIGH_LABEL, Layout};
use crate::records::{Ending, Entry};
use draw::scene::Token;
use explainer::words::count;
use sim::{MS, Micros};
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Charge, Em, Look, Path, Place, Point, Sketch, Style, Text};

/// How long the arrow from a worker to its new line stays in a busy run.
const ARROW_STAYS: Micros = 700 * MS;

/// The lines that have room, the oldest first. The two lines of the message in the note stay, even
/// if they are old.
fn shown(moment: Moment, room: usize) -> Vec<Entry> {
    let records = &moment.broker.records;
    let noted = records
        .incident
        .filter(|incident| incident.is_fresh(moment.now))
        .map(|incident| incident.request.id);
    let is_pinned = |entry: &&Entry| Some(entry.request.id) == noted;
    let mut free = room.saturating_sub(records.ledger.iter().filter(is_pinned).count());

    let mut entries = Vec::new();
    for entry in records.ledger.iter().rev() {
        if is_pinned(&entry) {
            entries.push(*entry);
        } else if free > 0 {
            free -= 1;
            entries.push(*entry);
        }
    }
    entries.truncate(room);
    entries.reverse();
    entries
}

/// Draws the receipt. Returns the right end of the line that the picture's note is about, if there
/// is one.
pub fn draw(sketch: &mut Sketch, moment: Moment, layout: &Layout, area: Area) -> Option<Point> {
    const MAX_HEIGHT: Em = Em(19.0);
    /// From this height on, the lines have air between them.
    const HIGH: Em = Em(9.0);
    const AIRY_LINE: Em = Em(1.85);
    let area = area.flattened_to(MAX_HEIGHT * sketch.em);
    let line = if area.h < HIGH * sketch.em { LINE_HEIGHT } else { AIRY_LINE } * sketch.em;
    let wanted = ((area.h / line) as usize).saturating_sub(1);
    let title = if moment.broker.queues.len() > 1 { "Ledger of queue 1" } else { "Ledger" };
    let lines = sketch.ledger(area, title, &count(moment.broker.records.charges, "charge"), wanted);
    let entries = shown(moment, lines.len());

    let incident = moment.broker.records.incident;
    let mut noted = None;
    for (nth, (line, entry)) in lines.into_iter().zip(&entries).enumerate() {
        let is_repeated_later =
            entries[nth + 1..].iter().any(|later| later.request.id == entry.request.id);
        draw_line(sketch, moment, line, entry, is_repeated_later);
        let is_noted = incident.is_some_and(|incident| {
            incident.request.id == entry.request.id && incident.is_fresh(moment.now)
        });
        if is_noted {
            noted = Some(line.right_middle());
        }
        let is_new =
            nth + 1 == entries.len() && (moment.now < entry.at + ARROW_STAYS || entries.len() == 1);
        if is_noted || is_new {
            draw_arrow(sketch, layout, line, entry, is_repeated_later);
        }
    }
    noted
}

/// Under each worker, a banknote for each of its latest charges. Returns the lower edge of the one
/// that the note is about.
pub fn draw_banknotes(
    sketch: &mut Sketch,
    moment: Moment,
    layout: &Layout,
    area: Area,
) -> Option<Point> {
    const MOST_NOTES: usize = 2;
    const ASPECT: f32 = 1.9;
    const ARROW: Em = Em(1.3);
    let records = &moment.broker.records;
    let row = area.split_top(ARROW * sketch.em).1;
    let mut noted = None;
    for places in &layout.queues.first()?.worker_places {
        let is_own = |entry: &&Entry| entry.request.tag as usize == places.worker;
        let count = records.ledger.iter().filter(is_own).count().min(MOST_NOTES);
        let width = (ASPECT * row.h * count.max(1) as f32).min(places.link.w - sketch.space.large);
        // The notes are centred under the gear, and may reach a little beyond the worker's column.
        let overhang = if count > 1 { sketch.space.medium } else { ARROW * sketch.em };
        let column = places.link.padded(-overhang, 0.0).in_row(row);
        let room = Area::around(places.gear.in_row(row).middle(), width, row.h)
            .moved_into(column)
            .moved_into(sketch.stage());
        let place = |nth| room.column(nth, count.max(1)).padded(THICK, 0.0).fitted(ASPECT);
        let is_down = moment
            .system
            .stations
            .get(places.worker)
            .is_some_and(|station| station.health == flow::Health::Down);
        if count == 0 && !is_down {
            continue;
        }

        let from =
            if places.has_label_beside() { places.gear } else { places.label }.bottom_middle();
        sketch.arrow(
            from.down(THICK),
            Point { y: place(0).y - THICK, ..from },
            Style::line(Token::Soft, THIN),
        );
        if count == 0 {
            draw_banknote(sketch, place(0), Look::Ghost(Token::Red), "no charge");
        }
        if records.incident.is_none_or(|incident| incident.request.tag as usize == places.worker) {
            noted = Some(place(0).bottom_middle());
        }
        for (nth, entry) in records.ledger.iter().rev().filter(is_own).take(count).enumerate() {
            let price = envelopes::price(&entry.request);
            match entry.ending {
                Ending::Skipped => {
                    draw_banknote(sketch, place(nth), Look::Ghost(Token::Green), "no charge")
                }
                Ending::ChargedAgain => {
                    draw_banknote(sketch, place(nth), Look::Solid(Token::Red), &price)
                }
                _ => draw_banknote(sketch, place(nth), Look::Tinted(Token::Green), &price),
            }
        }
    }
    noted
}

fn draw_banknote(sketch: &mut Sketch, area: Area, look: Look, amount: &str) {
    let ink =
        if let Look::Tinted(colour) | Look::Ghost(colour) = look { colour } else { look.text() };
    sketch.card(area, THICK, look);
    if matches!(look, Look::Ghost(_)) {
        return sketch
            .label(Text::new(amount).or("$0").small().ink(ink).optional(), Place::inside(area));
    }
    sketch.rect(area.inset(area.h / 10.0), area.h / 5.0, Style::line(ink, THIN));
    sketch.dots(vec![area.point(0.14, 0.5), area.point(0.86, 0.5)], area.h / 20.0, ink);
    sketch.label(
        Text::name(amount).ink(ink).scaled(area.h / 2.5 / sketch.em).optional(),
        Place::inside(area),
    );
}

fn draw_line(
    sketch: &mut Sketch,
    moment: Moment,
    line: Area,
    entry: &Entry,
    is_repeated_later: bool,
) {
    let skips = moment.settings.skips_duplicates;
    let look = match entry.ending {
        Ending::ChargedAgain => Charge::TWICE,
        Ending::Skipped => Look::Ghost(Token::Green),
        Ending::Charged if is_repeated_later => {
            Look::Tinted(if skips { Token::Green } else { Token::Red })
        }
        _ => Look::Plain,
    };
    let customer = envelopes::customer(&entry.request);
    let text = match entry.ending {
        Ending::Skipped => Text::new("id found: skipped").or("skipped"),
        Ending::ChargedAgain => {
            Text::new(&format!("charge {customer} again")).or(&(customer + " again"))
        }
        Ending::Charged if skips => Text::new(&format!("{customer}, id stored")).or(&customer),
        _ => Text::new(&format!("charge {customer}")).or(&customer),
    };

    let amount = if entry.ending == Ending::Skipped {
        "$0".into()
    } else {
        envelopes::price(&entry.request)
    };
    let longest_id =
        sketch.width_of(&Text::name(&moment.system.stats.total.sent.to_string()).small());
    let charge =
        Charge { text, amount: &amount, look, indent: longest_id.max(sketch.em) + sketch.em / 2.0 };
    let ink = if look == Look::Plain { Token::Blue } else { charge.ink() };
    let indent = sketch.charge(line, charge);
    sketch
        .label(Text::name(&entry.request.id.to_string()).small().ink(ink), Place::left_in(indent));
}

/// An arrow from a worker to the line that it has written, if the ledger is beside the workers.
/// `is_earlier` says that a later line repeats this one.
fn draw_arrow(sketch: &mut Sketch, layout: &Layout, line: Area, entry: &Entry, is_earlier: bool) {
    let queue = &layout.queues[0];
    let Some(places) = queue.place_of(entry.request.tag as usize) else { return };
    let Sketch { em, space, .. } = *sketch;
    if queue.arrangement != Arrangement::Rows || line.x < places.label.right() {
        return;
    }
    let style = match entry.ending {
        Ending::ChargedAgain => Style::line(Token::Red, THICK),
        Ending::Skipped => Style::line(Token::Green, MEDIUM).dashed(),
        Ending::Charged if is_earlier => Style::line(Token::Soft, THIN).dashed(),
        _ => Style::line(Token::Blue, MEDIUM),
    };

    let level = places.gear.middle().y;
    let mut tip = line.left_middle().left(space.small);
    if (tip.y - level).abs() < line.h / 3.0 {
        tip.y = level;
    }
    let last_bend = tip.left(if is_earlier { em + space.medium } else { em + space.tiny });
    let first_bend = Point { y: level, ..last_bend };
    // The arrow runs between the two lines of the worker's label, if they leave a gap.
    let has_gap = places.label.h >= HIGH_LABEL * em;
    let start = if has_gap {
        places.gear.right_middle().right(space.small)
    } else {
        first_bend.left(space.medium)
    };
    sketch.arrow_along(
        &Path::rounded(&[start, first_bend, last_bend, tip], CARD_CORNER * em / 2.0),
        style,
    );
}
