//! The searches by first letter, the ribbons on which they flow to their shards, and the load of
//! each shard.
//!
//! At the top is a bar chart with a bar for each first letter (an `Initial`), coloured by shard.
//! Ribbons lead down to a row of shards. Under each shard's name is its "tank": a box that lists
//! its queries or, after a replay of all searches, fills up with its share of the keystrokes.

use super::{SUGGESTED, short_quote};
use crate::model::{Contents, Trie};
use crate::service::{Detail, Initial, Service, Sharding};
use crate::subjects;
use draw::scene::{Ink, Token};
use explainer::words::{count, percent_number};
use sketch::sizes::{CARD_CORNER, CELL_CORNER, HAIRLINE, LINE_HEIGHT, MARK_ARM, MEDIUM};
use sketch::{Area, Em, Grid, Look, Path, Place, Sketch, Style, Text, Track, hue, tint};
use std::ops::Range;
use steps::Moment;

const MAX_BAR_WIDTH: Em = Em(4.0);
const MIN_SHARD_HEIGHT: Em = Em(6.2);
const MOST_INITIALS: usize = 30;
/// What a tank holds at least, in even shares. A common scale lets the reader compare splits.
const TANK: f64 = 2.0;

fn total(initial: &Initial) -> u64 {
    initial.searches_by_shard.iter().sum()
}

/// The most frequent first letters, in their order.
fn largest(initials: &[Initial]) -> Vec<&Initial> {
    let totals = sim::order::sorted_by_key(initials.iter().map(total), |total| *total);
    let least = totals.iter().rev().nth(MOST_INITIALS - 1).copied().unwrap_or(0);
    initials.iter().filter(|initial| total(initial) >= least).take(MOST_INITIALS).collect()
}

pub fn shows_loads(service: &Service, sharding: &Sharding) -> bool {
    sharding.is_replayed && service.text.is_empty()
}

/// Draws the bars, ribbons and shards, and returns the sentence that explains them.
pub fn draw(
    sketch: &mut Sketch,
    area: Area,
    moment: &Moment<Service>,
    sharding: &Sharding,
) -> Text {
    let service = moment.after;
    let line = sketch.lines(1);
    let servers = Track::share(9.0).at_least(MIN_SHARD_HEIGHT * sketch.em);
    let [title, bars, letters, ribbons, servers] =
        area.rows(0.0, [line, Track::share(7.0), line, Track::share(3.5), servers]);
    let servers = servers.grid(sharding.loads.len(), 1, sketch.space.medium);
    let initials = largest(&sharding.initials);
    let highest = initials.iter().map(|initial| total(initial)).fold(1, u64::max);
    let prefix = service.prefix();
    let asked = if moment.cost().visited > 0 { sharding.shards.asked(&prefix) } else { 0..0 };

    let whose = if service.is_made_up { "Made-up" } else { "Your" };
    let which = if initials.len() < sharding.initials.len() { ", the most frequent" } else { "" };
    let what = if sharding.shards.is_by_prefix() { "keystrokes" } else { "searches" };
    sketch.label(
        Text::soft(&format!("{whose} {what} by first letter{which}")),
        Place::left_in(title),
    );
    for (initial, column) in initials.iter().zip(bars.grid(initials.len(), 1, 0.0).cells()) {
        let flow =
            Flow { outlet: column.in_row(ribbons).split_bottom(sketch.space.small).0, servers };
        let is_typed = prefix.starts_with(initial.letter);
        let letter = initial.letter.to_string();
        let text = if is_typed { Text::name(&letter) } else { Text::soft(&letter).optional() };
        sketch.label(text, Place::at(column.in_row(letters).middle()));
        draw_searches(sketch, column, &flow, initial, highest);
        if is_typed {
            draw_requests(sketch, &flow, asked.clone(), moment);
        }
    }

    for (shard, area) in servers.cells().enumerate() {
        draw_shard(sketch, area, moment, sharding, shard, asked.contains(&shard));
    }
    note(service, sharding, asked.len())
}

/// The curves from one letter to the shards.
struct Flow {
    /// The room under the letter.
    outlet: Area,
    servers: Grid,
}

impl Flow {
    fn to(&self, shard: usize) -> Path {
        Path::at(self.outlet.top_middle())
            .sweep_upright_to(self.servers.cell(shard).in_row(self.outlet).bottom_middle())
    }
}

/// A letter's bar, with a part and a ribbon for each shard. `highest` searches fill the column.
fn draw_searches(sketch: &mut Sketch, column: Area, flow: &Flow, initial: &Initial, highest: u64) {
    const BAR_SHARE: f32 = 0.75;
    /// The widest ribbon, as a share of a bar.
    const RIBBON_SHARE: f32 = 0.6;
    let mut free = column.narrowed_to((BAR_SHARE * column.w).min(MAX_BAR_WIDTH * sketch.em));
    for (shard, searches) in
        initial.searches_by_shard.iter().enumerate().filter(|(_, searches)| **searches > 0)
    {
        let share = *searches as f32 / highest as f32;
        let (above, part) = free.split_bottom(share * column.h);
        let ribbon = Style::line(
            Ink::with_alpha(hue(shard), 100),
            (RIBBON_SHARE * part.w * share).max(HAIRLINE),
        );
        sketch.rect(part, sketch.space.tiny, Style::filled(hue(shard)));
        sketch.path(&flow.to(shard), ribbon);
        free = above;
    }
}

/// A line and a moving dot from the typed letter to each shard that is asked.
fn draw_requests(sketch: &mut Sketch, flow: &Flow, asked: Range<usize>, moment: &Moment<Service>) {
    let is_asking = moment.step().is_some_and(|step| step.detail == Detail::Ask);
    for way in asked.map(|shard| flow.to(shard)) {
        let at = way.point_at(if is_asking { moment.motion() } else { 1.0 });
        sketch.path(&way, Style::line(Token::Ink, MEDIUM));
        sketch.circle(at, MARK_ARM * sketch.em, Style::filled(Token::Ink));
    }
}

fn range_in_words(sharding: &Sharding, shard: usize) -> String {
    let Some(bounds) = &sharding.shards.bounds else { return "by hash".into() };
    if shard == 0 {
        return bounds.first().map_or("all".into(), |next| format!("before {next}"));
    }
    match bounds.get(shard - 1) {
        Some(bound) => format!("from {bound}"),
        None => "empty".into(),
    }
}

/// A shard's name and range, over a tank with its load or its queries.
fn draw_shard(
    sketch: &mut Sketch,
    area: Area,
    moment: &Moment<Service>,
    sharding: &Sharding,
    shard: usize,
    is_asked: bool,
) {
    let name = format!("Shard {}", shard + 1);
    let look = if is_asked { Look::Solid(hue(shard)) } else { Look::Tinted(hue(shard)) };
    let [head, tank] = area.rows(sketch.space.tiny, [sketch.lines(2), Track::rest()]);
    let range = sketch.clipped(Text::new(&range_in_words(sharding, shard)).small(), head.w);
    sketch.hit_area(area, subjects::shard(shard), &name);
    sketch.rect(head, CARD_CORNER * sketch.em, look.style());
    sketch.label(
        Text::name(&name).or(&(shard + 1).to_string()).small().over(range).ink(look.text()),
        Place::inside(head),
    );
    sketch.rect(tank, CELL_CORNER * sketch.em, Style::filled(Token::Wash));
    if shows_loads(moment.after, sharding) {
        return draw_load(sketch, tank, moment, sharding, shard);
    }

    match &sharding.shards.contents {
        Contents::Tries(tries) => draw_queries(sketch, tank, &tries[shard], moment.after),
        Contents::Lists { whole, nodes_by_shard } => {
            let typed = moment.after.prefix();
            let is_found =
                is_asked && moment.after.suggestions.as_ref().is_some_and(|list| !list.is_empty());
            let found: Vec<_> = if is_found { vec![typed.as_str()] } else { Vec::new() };
            let others = nodes_by_shard[shard].iter().map(|node| whole.prefix(*node));
            draw_rows(sketch, tank, &found, others, "…");
        }
    }
}

/// Fills a shard's tank to its share of the keystrokes. A dashed line marks an even share.
fn draw_load(
    sketch: &mut Sketch,
    tank: Area,
    moment: &Moment<Service>,
    sharding: &Sharding,
    shard: usize,
) {
    let is_filling = moment.step().is_some_and(|step| step.detail == Detail::Replay);
    let load = sharding.loads.get(shard).unwrap_or(&0.0)
        * f64::from(if is_filling { moment.progress } else { 1.0 });
    let even = 1.0 / sharding.loads.len() as f64;
    let full = (TANK * even).max(sharding.busiest().1).min(1.0);
    let filled_to = |share: f64| tank.bottom_part(tank.h * (share / full) as f32);
    let first_line =
        |area: Area| Place::inside(area.top_part(LINE_HEIGHT * sketch.em + sketch.space.tiny));
    let mark = filled_to(even);
    let at_top = first_line(tank);
    let under_mark = first_line(mark);

    sketch.rect(
        filled_to(load),
        CELL_CORNER * sketch.em,
        Style::filled(Ink::with_alpha(hue(shard), 130)),
    );
    sketch.line(mark.top_left(), mark.top_right(), Style::line(Token::Ink, HAIRLINE).dashed());
    sketch.label(Text::name(&(percent_number(load) + "%")), at_top);
    if shard + 1 == sharding.loads.len() {
        let over_mark = Place::above(mark).within(mark.w);
        sketch.label(Text::new("even share").or("even").small(), under_mark.or(over_mark));
    }
}

/// A shard's suggestions, and then its most popular queries.
fn draw_queries(sketch: &mut Sketch, area: Area, trie: &Trie, service: &Service) {
    let suggested = service.suggestions.iter().flatten().map(|suggestion| suggestion.text.as_str());
    let is_here = |text: &&str| {
        trie.queries().binary_search_by(|query| query.text.as_str().cmp(text)).is_ok()
    };
    let others = trie.ranking().iter().map(|query| trie.text(*query));
    draw_rows(sketch, area, &suggested.filter(is_here).collect::<Vec<_>>(), others, "");
}

/// Lists the texts of an answer, and then as many others as fit, each with an ending.
fn draw_rows<'a>(
    sketch: &mut Sketch,
    area: Area,
    suggested: &[&'a str],
    others: impl Iterator<Item = &'a str>,
    ending: &str,
) {
    let row_count = (area.h / (LINE_HEIGHT * sketch.em + sketch.space.small)) as usize;
    let rows = area.grid(1, row_count, sketch.space.tiny);
    let others = others.filter(|text| !suggested.contains(text));
    for (text, row) in suggested.iter().copied().chain(others).zip(rows.cells()) {
        let is_suggested = suggested.contains(&text);
        let words = format!("{text}{ending}");
        if is_suggested {
            sketch.rect(row, CELL_CORNER * sketch.em, Style::filled(tint(SUGGESTED)));
        }
        let text = if is_suggested { Text::name(&words).small() } else { Text::soft(&words) };
        sketch.label(sketch.clipped(text, row.w), Place::inside(row));
    }
}

fn note(service: &Service, sharding: &Sharding, asked: usize) -> Text {
    let is_by_prefix = sharding.shards.is_by_prefix();
    if asked > 0 {
        let prefix = short_quote(&service.prefix());
        if is_by_prefix {
            return Text::note(&format!("One shard answers for {prefix}."));
        }
        let shards = count(asked, "shard");
        return Text::note(&format!("Queries that begin with {prefix} can be on {shards}."))
            .or(&format!("The prefix {prefix} can be on {shards}."));
    }

    if shows_loads(service, sharding) {
        let sum = (100.0 * sharding.loads.iter().sum::<f64>()).round() as u32;
        if sum > 100 {
            return Text::note(&format!(
                "The shares add up to {sum}%: a keystroke counts on every shard that may hold its \
                 prefix."
            ));
        }
        return Text::note("Each tank fills with its shard’s share of all keystrokes.");
    }

    if is_by_prefix {
        return Text::note("Each shard holds the lists of some prefixes.");
    }
    Text::note("Each shard holds a trie of its own queries. The most popular ones are listed.")
        .or("Each shard holds a trie of its own queries.")
}
