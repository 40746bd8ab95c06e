//! Two pictures with the same layout: URLs on cards on the left, each joined by a wire to a sheet
//! on the right. In `draw_rules`, the sheet is a `robots.txt`, and the wire ends at the deciding
//! rule. In `draw_spellings`, it is the seen set (the URLs that the crawler already knows).

use super::heading;
use crate::model::address::Address;
use crate::model::robots::{Field, Match};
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
const MAX_TEXT_LENGTH: usize = 60;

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

/// Draws a text, cut off where it does not fit, with a remark below it if there is one.
fn draw_text(sketch: &mut Sketch, area: Area, words: &str, ink: Token, remark: &str) {
    let area = area.padded(sketch.space.medium, 0.0);
    let text = Text::new(&shortened(words, MAX_TEXT_LENGTH)).ink(ink);
    let text = if sketch.size == Size::Phone { text.small() } else { text.scaled(1.15) };
    let text = sketch.clipped(text, area.w);
    let text = if remark.is_empty() { text } else { text.over(Text::soft(remark).optional()) };
    sketch.label(text, Place::left_in(area));
}

/// Draws a dot that travels from one point to the other, and an arrow once it has arrived.
fn draw_wire(sketch: &mut Sketch, from: Point, to: Point, progress: f32, style: Style) {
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
        let first = trials.first_with_same_key(index);
        let progress = trials.progress_of(index, progress);
        let card = card_area(sketch, links, trials, index);
        let entry = card_area(sketch, set, trials, first);
        let (remark, style) = if progress < 1.0 {
            ("", Style::line(WIRE, THIN))
        } else if first == index {
            ("new: fetched", Style::line(Token::Orange, THICK))
        } else {
            ("seen before", Style::line(WIRE, THIN).dashed())
        };
        sketch.rect(card, corner, style);
        draw_text(sketch, card, trial.typed.trim_start_matches("https://"), Token::Ink, remark);
        draw_wire(sketch, card.right_middle(), entry.left_middle(), progress, style);
        if first == index && progress >= 1.0 {
            sketch.rect(
                entry,
                corner,
                Style::filled(tint(Token::Orange)).outlined(Token::Orange, THIN),
            );
            draw_text(sketch, entry, trial.key.trim_start_matches("https://"), Token::Ink, "");
        }
    }
}

/// The sorted indices of the lines of `robots.txt` that are shown. If there is no room for all,
/// deciding rules are preferred, then the groups that the crawler obeys.
fn chosen_lines(trials: &Trials, shows_others: bool) -> Vec<usize> {
    let lines = &trials.robots.lines;
    let winners = trials.shown.iter().filter_map(|trial| Some(trial.ruling.winner()?.line));
    let rules_and_agents = (0..lines.len())
        .filter(|line| lines[*line].field.is_rule() || lines[*line].field == Field::Agent);
    let is_obeyed = |line: &usize| trials.groups.binary_search(&lines[*line].group).is_ok();
    let shows_all = shows_others || trials.groups.is_empty();
    let obeyed = rules_and_agents.clone().filter(is_obeyed);
    let others = rules_and_agents.filter(|line| shows_all && !is_obeyed(line));

    let mut chosen = Vec::new();
    for line in winners.chain(obeyed).chain(others) {
        if let Err(place) = chosen.binary_search(&line) {
            chosen.insert(place, line);
        }
        if chosen.len() == MOST_LINES {
            break;
        }
    }
    chosen
}

/// Draws one line of `robots.txt`. It is dimmed if the crawler does not obey its group, and green
/// or red if it is among the `matches`.
fn draw_robots_line(
    sketch: &mut Sketch,
    row: Area,
    trials: &Trials,
    index: usize,
    matches: &[Match],
) {
    let line = &trials.robots.lines[index];
    let is_obeyed = trials.groups.binary_search(&line.group).is_ok();
    if is_obeyed {
        sketch.rect(row, 0.0, Style::filled(Token::Card));
        if line.field == Field::Agent {
            sketch.rect(row, 0.0, Style::filled(tint(Token::Blue)));
        }
    }

    let mut remark = String::new();
    if let Some(rule) = matches.iter().find(|rule| rule.line == index) {
        let highlight = Style::filled(tint(verdict_colour(rule.allows)));
        sketch.rect(row.inset(THIN), CELL_CORNER * sketch.em, highlight);
        // The length matters only where several rules compete.
        if matches.len() > 1 {
            remark = format!("matches, length {}", rule.length);
        }
    }

    let ink = if is_obeyed { Token::Ink } else { Token::Soft };
    draw_text(sketch, row, &line.text(), ink, &remark);
}

fn verdict_colour(allows: bool) -> Token {
    if allows { Token::Green } else { Token::Red }
}

/// `shows_others` adds the groups that are meant for other crawlers.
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

    // The rules that match the latest path are highlighted, once it has been judged.
    let matches: &[Match] = match trials.shown.last() {
        Some(latest) if progress >= 1.0 => &latest.ruling.matches,
        _ => &[],
    };
    for &index in &chosen {
        if let Some(row) = row_of(index) {
            draw_robots_line(sketch, row, trials, index, matches);
        }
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
        draw_text(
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
            draw_wire(sketch, card.right_middle(), row.left_middle(), progress, style);
        }
    }
}
