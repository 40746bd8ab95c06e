//! A band with the times that the sources give for one latency number. Each row has a time, a bar
//! of that length, and the names of the sources.

use super::Frame;
use crate::model::show::time;
use crate::subjects::number_of;
use crate::trips::Trip;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, HAIRLINE};
use sketch::{Area, Em, Place, Size, Sketch, Style, Text, Track, faded};

/// A heading, and the most different times that a number has.
pub const LINES: usize = 5;
const TIME_WIDTH: Em = Em(4.2);

pub fn draw(sketch: &mut Sketch, area: Area, frame: Frame) {
    let number_index = frame.view.focus.and_then(number_of).unwrap_or(frame.number());
    if !frame.world.is_revealed(number_index) {
        return;
    }
    let Some(number) = frame.world.number(number_index) else { return };
    let trip = Trip::of(number_index);
    let rule = area.moved(0.0, -sketch.space.small);
    sketch.line(rule.top_left(), rule.top_right(), Style::line(Token::Line, HAIRLINE));
    let head = Text::name(number.name).or(trip.name).then(Text::soft("by source"));
    sketch.label(head, Place::left_in(area.row(0, LINES)));

    let bar = Track::share(if sketch.size == Size::Phone { 0.15 } else { 0.3 });
    let values = frame.world.number_set().values(number_index);
    let longest = values.iter().fold(0.0, |longest, (ns, ..)| ns.max(longest));
    let mut line = 1;
    let mut spare_lines = (LINES - 1).saturating_sub(values.len());
    for (ns, is_derived, names) in values {
        let tracks = [Track::fixed(TIME_WIDTH * sketch.em), bar, Track::rest()];
        let [value, bar, names_column] = area.row(line, LINES).columns(sketch.space.medium, tracks);
        sketch.label(Text::name(&time(ns)).small(), Place::right_in(value));
        let bar =
            bar.left_part((bar.w * (ns / longest) as f32).max(HAIRLINE)).flattened_to(bar.h / 2.0);
        let ink =
            if ns == number.ns { trip.site.colour().into() } else { faded(trip.site.colour()) };
        sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(ink));

        let listed = |names: &[&str], end: &str| Text::soft(&(names.join(", ") + end));
        let end = if is_derived { ", from a rate" } else { "" };
        let mut unwritten = names.as_slice();
        let mut room = names_column;
        // Many names go on in the lines that the other times leave free.
        while spare_lines > 0
            && unwritten.len() > 1
            && sketch.width_of(&listed(unwritten, end)) > names_column.w
        {
            let fit = (1..unwritten.len()).rfind(|count| {
                sketch.width_of(&listed(&unwritten[..*count], ",")) <= names_column.w
            });
            let (these, later) = unwritten.split_at(fit.unwrap_or(1));
            sketch.label(sketch.clipped(listed(these, ","), names_column.w), Place::left_in(room));
            unwritten = later;
            room = room.moved(0.0, names_column.h);
            line += 1;
            spare_lines -= 1;
        }
        sketch.label(sketch.clipped(listed(unwritten, end), names_column.w), Place::left_in(room));
        line += 1;
    }
}
