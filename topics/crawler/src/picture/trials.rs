//! Addresses on the left, each joined to its rule of `robots.txt` or to its entry in the seen set.

use super::heading;
use crate::model::address::Address;
use crate::model::robots::Field;
use crate::notes::verdict;
use crate::settings::Agent;
use crate::world::trials::Trials;
use draw::scene::Token;
use explainer::words::shortened;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, DOT_RADIUS, ICON, MARK_ARM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Size, Sketch, Style, Text, Track, WIRE, tint};

const MOST_LINES: usize = 8;
const FEWEST_ROWS: usize = 4;
const CARD_HEIGHT: Em = Em(3.6);
/// No column has room for more characters.
const LONGEST_TEXT: usize = 60;

/// Draws both titles and the sheet on the right. Returns the left column and the inside of the
/// sheet.
fn draw_columns(
    sketch: &mut Sketch,
    stage: Area,
    titles: [Text; 2],
    sheet_share: f32,
) -> (Area, Area) {
    let [head, body] = stage.rows(sketch.space.small, [sketch.lines(1), Track::rest()]);
    let wires = Track::share(if sketch.size == Size::Phone { 0.22 } else { 0.6 });
    let [left, _, sheet] = body.columns(0.0, [Track::rest(), wires, Track::share(sheet_share)]);
    for (title, column) in titles.into_iter().zip([left, sheet]) {
        sketch.label(title, Place::left_in(column.in_row(head)));
    }
    sketch.rect(sheet, CARD_CORNER * sketch.em, Style::filled(Token::Wash).outlined(WIRE, THIN));
    (left, sheet.inset(sketch.space.medium))
}

fn card_area(sketch: &Sketch, column: Area, trials: &Trials, index: usize) -> Area {
    let row = column.row(index, trials.shown.len().max(FEWEST_ROWS)).padded(0.0, sketch.space.tiny);
    row.flattened_to(row.h.min(CARD_HEIGHT * sketch.em))
}

/// Words of any length, over a remark if there is one.
fn write(sketch: &mut Sketch, area: Area, words: &str, ink: Token, remark: &str) {
    let area = area.padded(sketch.space.medium, 0.0);
    let text = Text::new(&shortened(words, LONGEST_TEXT)).ink(ink);
    let text = sketch
        .clipped(if sketch.size == Size::Phone { text.small() } else { text.scaled(1.15) }, area.w);
    sketch.label(
        if remark.is_empty() { text } else { text.over(Text::soft(remark).optional()) },
        Place::left_in(area),
    );
}

/// A wire that ends in an arrow once the address has travelled it.
fn draw_way(sketch: &mut Sketch, from: Point, to: Point, progress: f32, style: Style) {
    let route = Path::at(from).sweep_to(to);
    if progress >= 1.0 {
        sketch.arrow_along(&route, style);
    } else if progress > 0.0 {
        sketch.circle(route.point_at(progress), DOT_RADIUS * sketch.em, Style::filled(Token::Ink));
    }
}

pub fn draw_spellings(
    sketch: &mut Sketch,
    stage: Area,
    trials: &Trials,
    normalises: bool,
    progress: f32,
) {
    let titles = [
        heading("Links", "as written"),
        heading("Seen set", if normalises { "normalised" } else { "as written" }),
    ];
    let (links, set) = draw_columns(sketch, stage, titles, 1.05);
    let corner = CARD_CORNER * sketch.em;
    for (index, trial) in trials.shown.iter().enumerate() {
        let first = trials.first_like(index);
        let progress = trials.progress_of(index, progress);
        let card = card_area(sketch, links, trials, index);
        let entry = card_area(sketch, set, trials, first);
        let (remark, style) = match first == index {
            _ if progress < 1.0 => ("", Style::line(WIRE, THIN)),
            true => ("new: fetched", Style::line(Token::Orange, THICK)),
            false => ("seen before", Style::line(WIRE, THIN).dashed()),
        };
        sketch.rect(card, corner, style);
        write(sketch, card, trial.typed.trim_start_matches("https://"), Token::Ink, remark);
        draw_way(sketch, card.right_middle(), entry.left_middle(), progress, style);
        if first == index && progress >= 1.0 {
            sketch.rect(
                entry,
                corner,
                Style::filled(tint(Token::Orange)).outlined(Token::Orange, THIN),
            );
            write(sketch, entry, trial.key.trim_start_matches("https://"), Token::Ink, "");
        }
    }
}

/// The lines that there is room for, in order. Deciding rules have the first claim, then the
/// crawler's groups.
fn chosen_lines(trials: &Trials, shows_others: bool) -> Vec<usize> {
    let lines = &trials.robots.lines;
    let winners = trials.shown.iter().filter_map(|trial| Some(trial.ruling.winner()?.line));
    let all = (0..lines.len())
        .filter(|line| lines[*line].field.is_rule() || lines[*line].field == Field::Agent);
    let obeyed =
        all.clone().filter(|line| trials.groups.binary_search(&lines[*line].group).is_ok());
    let mut chosen = Vec::new();
    for line in
        winners.chain(obeyed).chain(all.filter(|_| shows_others || trials.groups.is_empty()))
    {
        if let Err(place) = chosen.binary_search(&line) {
            chosen.insert(place, line);
        }
        if chosen.len() == MOST_LINES {
            break;
        }
    }
    chosen
}

fn verdict_colour(allows: bool) -> Token {
    if allows { Token::Green } else { Token::Red }
}

pub fn draw_rules(
    sketch: &mut Sketch,
    stage: Area,
    trials: &Trials,
    agent: Agent,
    shows_others: bool,
    progress: f32,
) {
    let chosen = chosen_lines(trials, shows_others);
    let extent = if chosen.len() == MOST_LINES { "an excerpt" } else { "the host’s rules" };
    let titles =
        [heading("Paths", &format!("for {}", agent.product_name())), heading("robots.txt", extent)];
    let (paths, file) = draw_columns(sketch, stage, titles, 1.45);
    let row_of = |line: usize| {
        Some(file.row(chosen.binary_search(&line).ok()?, chosen.len().max(FEWEST_ROWS)))
    };
    let latest =
        trials.shown.last().filter(|_| progress >= 1.0).map_or(&[][..], |trial| &trial.ruling.0);

    for (index, row) in chosen.iter().filter_map(|index| Some((*index, row_of(*index)?))) {
        let line = &trials.robots.lines[index];
        let is_obeyed = trials.groups.binary_search(&line.group).is_ok();
        if is_obeyed {
            sketch.rect(row, 0.0, Style::filled(Token::Card));
            if line.field == Field::Agent {
                sketch.rect(row, 0.0, Style::filled(tint(Token::Blue)));
            }
        }

        let fitting = latest.iter().find(|rule| rule.line == index);
        if let Some(rule) = fitting {
            sketch.rect(
                row.inset(THIN),
                CELL_CORNER * sketch.em,
                Style::filled(tint(verdict_colour(rule.allows))),
            );
        }

        let length = fitting
            .filter(|_| latest.len() > 1)
            .map(|rule| format!("matches, length {}", rule.length));
        write(
            sketch,
            row,
            &line.text(),
            if is_obeyed { Token::Ink } else { Token::Soft },
            &length.unwrap_or_default(),
        );
    }

    for (index, trial) in trials.shown.iter().enumerate() {
        let card = card_area(sketch, paths, trials, index);
        let progress = trials.progress_of(index, progress);
        let allows = trial.ruling.allows();
        let is_judged = progress >= 1.0;
        let is_latest = index + 1 == trials.shown.len();
        let style = Style::line(verdict_colour(allows), if is_latest { THICK } else { THIN });
        sketch.rect(
            card,
            CARD_CORNER * sketch.em,
            if is_judged { style } else { Style::line(WIRE, THIN) },
        );
        let (words, mark) = card.split_right(ICON * sketch.em);
        let path = Address::parse(&trial.typed).map_or(&trial.typed[..], |address| address.target);
        write(
            sketch,
            words,
            if path.is_empty() { "/" } else { path },
            Token::Ink,
            if is_judged { verdict(allows) } else { "" },
        );
        if is_judged {
            let draw_mark = if allows { Sketch::tick } else { Sketch::cross };
            draw_mark(sketch, mark.point(0.3, 0.5), MARK_ARM * sketch.em);
        }

        if let Some(row) = trial.ruling.winner().and_then(|rule| row_of(rule.line)) {
            draw_way(sketch, card.right_middle(), row.left_middle(), progress, style);
        }
    }
}
