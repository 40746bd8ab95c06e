//! The trie, from its root at the left to its queries at the right. The nodes that the lookup has
//! visited so far are lit.
//!
//! Only a few queries get a row (see `trie_layout`). Beside a node, a stack of lines is its top-k
//! list, and a small triangle (a "fan") represents the queries below it that have no row. In a very
//! small trie, each list hangs under its node on a "card".

use super::search_box::label_ends;
use super::trie_layout::{Placed, chosen_queries, place};
use super::{LIST, Note, SEARCHED, SUGGESTED, TREND, WALKED, Zoom, short_quote};
use crate::model::ROOT;
use crate::service::{Service, Stage};
use crate::subjects;
use draw::scene::{Ink, Token};
use explainer::words::{count, number};
use sketch::sizes::{CELL_CORNER, THICK, THIN};
use sketch::{
    Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE, faded, hue, tint,
};
use steps::Moment;

const MIN_ROW_HEIGHT: Em = Em(1.4);
const MOST_ROWS: usize = 14;
const CLOSE_UP_ROWS: usize = 5;
const MAX_QUERY_HEIGHT: Em = Em(2.4);
const MAX_RADIUS: Em = Em(2.0);
/// The most that the queries and the words about them get of the width.
const QUERIES_SHARE: f32 = 0.4;

/// The nodes that have been visited so far.
pub struct Visits<'a> {
    pub walked: &'a [u32],
    pub searched: &'a [u32],
}

impl<'a> Visits<'a> {
    pub fn of(moment: &Moment<'a, Service>) -> Visits<'a> {
        let lookup = &moment.after.lookup;
        let visited = moment.cost().visited as usize;
        let first = |nodes: &'a [u32], count: usize| nodes.get(..count).unwrap_or(nodes);
        let walked = first(&lookup.walked, visited);
        Visits { walked, searched: first(&lookup.searched, visited - walked.len()) }
    }

    pub fn colour(&self, node: u32) -> Option<Token> {
        let is_in = |nodes: &[u32]| nodes.binary_search(&node).is_ok();
        if is_in(self.walked) {
            Some(WALKED)
        } else if is_in(self.searched) {
            Some(SEARCHED)
        } else {
            None
        }
    }
}

/// The places of the nodes: a column for each letter, and a row for each query.
struct Lattice {
    /// The place of the first column in the first row.
    origin: Point,
    column_width: f32,
    row_height: f32,
    radius: f32,
    /// How many leading columns are folded into the root, so that the end of the typed text fits.
    skipped: usize,
    /// The last column that fits.
    last: usize,
    /// Whether the lists hang under their nodes, on cards.
    has_cards: bool,
}

impl Lattice {
    fn new(area: Area, em: f32, service: &Service, placed: &[Placed], rows: usize) -> Lattice {
        /// The least width of a column, and a node's radius as a share of it.
        const PLAIN: (Em, f32) = (Em(1.9), 0.37);
        const WITH_LISTS: (Em, f32) = (Em(2.1), 0.31);
        const RADIUS_IN_ROW: f32 = 0.46;
        const RADIUS_OVER_CARD: f32 = 0.26;
        let has_lists = service.trie.design.has_lists;
        let has_cards = has_lists && service.trie.queries().len() < CLOSE_UP_ROWS;
        let (narrowest, radius_share) = if has_lists { WITH_LISTS } else { PLAIN };

        let deepest = placed.iter().map(|node| node.last_column).max().unwrap_or(0);
        let fitting_after_root = ((area.w / (narrowest * em)) as usize).saturating_sub(1);
        let columns = deepest.min(fitting_after_root).max(1);
        let next_letter_column = (service.prefix().chars().count() + 1).min(deepest);
        let skipped = next_letter_column.saturating_sub(columns);

        let cell = area.column(0, columns + 1).row(0, rows);
        let share_of_row = if has_cards { RADIUS_OVER_CARD } else { RADIUS_IN_ROW };
        let radius = (share_of_row * cell.h).min(radius_share * cell.w).min(MAX_RADIUS * em);
        let origin = cell.left_middle().right(radius);
        Lattice {
            origin,
            column_width: cell.w,
            row_height: cell.h,
            radius,
            skipped,
            last: skipped + columns,
            has_cards,
        }
    }

    fn at(&self, column: usize, row: f32) -> Point {
        let column = column.min(self.last).saturating_sub(self.skipped);
        self.origin.moved(self.column_width * column as f32, self.row_height * row)
    }

    /// The place of a node's last letter.
    fn end(&self, node: &Placed) -> Point {
        self.at(node.last_column, node.row)
    }

    fn shows(&self, node: &Placed) -> bool {
        node.id == ROOT || (node.last_column > self.skipped && node.first_column <= self.last)
    }

    fn area(&self, node: &Placed) -> Area {
        let first = if node.id == ROOT { 0 } else { node.first_column.max(self.skipped + 1) };
        Area::between(self.at(first, node.row), self.end(node)).grown(self.radius)
    }
}

pub(super) fn draw(sketch: &mut Sketch, body: Area, moment: &Moment<Service>, zoom: Zoom) -> Note {
    let is_close = zoom == Zoom::CloseUp;
    let service = moment.after;
    let visits = Visits::of(moment);
    let most_rows = if is_close { CLOSE_UP_ROWS } else { MOST_ROWS };
    let fitting_rows = (body.h / (MIN_ROW_HEIGHT * sketch.em)) as usize;
    let queries = chosen_queries(service, fitting_rows.min(most_rows).max(1));
    let placed = place(&service.trie, &queries);
    let (tree, names) =
        body.split_right(width_of_queries(sketch, service, &queries).min(QUERIES_SHARE * body.w));
    let lattice = Lattice::new(tree, sketch.em, service, &placed, queries.len());

    for node in &placed {
        draw_query(sketch, &lattice, names, node, service);
        draw_edge(sketch, &lattice, &placed, node, &visits);
    }
    for node in placed.iter().filter(|node| lattice.shows(node)) {
        if lattice.has_cards {
            draw_card(sketch, &lattice, node, service);
        } else if !(is_close && service.trie.design.is_compressed) {
            draw_list_and_fan(sketch, &lattice, node, service, &visits);
        } else if node.hidden > 0 && drawn_children(&placed, node) == 1 {
            // Hint at the hidden branch, or the node would seem to have escaped compression.
            let branch = Path::at(lattice.end(node))
                .sweep_to(lattice.at(node.last_column + 1, node.row + 0.5));
            sketch.path(&branch, Style::line(WIRE, THIN).dashed());
        }
        draw_node(sketch, &lattice, node, service, &visits);
    }

    pointing_note(service, &lattice, &placed, &visits)
}

fn drawn_children(placed: &[Placed], parent: &Placed) -> usize {
    placed.iter().filter(|node| node.parent == parent.id).count()
}

/// The sentence above the trie. It points at a fork while nothing is typed, and at the matching
/// node once a lookup has ended there.
fn pointing_note(service: &Service, lattice: &Lattice, placed: &[Placed], visits: &Visits) -> Note {
    let mut shown = placed.iter().filter(|node| lattice.shows(node));
    if service.prefix().is_empty() {
        let is_fork =
            |node: &&Placed| node.id != ROOT && service.trie.children(node.id).count() > 1;
        if let Some(fork) = shown.clone().find(is_fork) {
            return Note::pointing_at(
                lattice.area(fork).top_middle(),
                note_on_fork(service, fork.id),
            );
        }
    }

    let only_match = match service.lookup.matches[..] {
        [(id, _)] if service.suggestions.is_some() => shown.find(|node| node.id == id),
        _ => None,
    };
    let Some(node) = only_match else { return Note::plain(note(service, visits)) };
    let label = service.trie.label(node.id);
    let text = if label.chars().count() > 1 {
        Text::note(&format!("One node holds all of {}.", short_quote(label)))
    } else {
        note(service, visits)
    };
    Note::pointing_at(lattice.end(node).up(lattice.radius), text)
}

fn note_on_fork(service: &Service, node: u32) -> Text {
    let trie = &service.trie;
    let prefix = short_quote(trie.prefix(node));
    if !trie.design.has_lists {
        return Text::note(&format!(
            "{} queries share the path {prefix}.",
            trie.node(node).queries.len()
        ));
    }
    let texts: Vec<_> = trie.list(node).iter().map(|query| trie.text(*query)).collect();
    let list = texts.join(", ");
    Text::note(&format!("{prefix} keeps a list: {list}.")).or(&format!("{prefix} keeps a list."))
}

/// Only in the log’s picture does a query’s score matter.
fn score(service: &Service, query: u32) -> String {
    if matches!(service.stage, Stage::Log(_)) {
        number(service.trie.count(query))
    } else {
        String::new()
    }
}

fn width_of_queries(sketch: &Sketch, service: &Service, queries: &[u32]) -> f32 {
    let words = |query: &u32| format!("{} {}", service.trie.text(*query), score(service, *query));
    let widest =
        queries.iter().map(|query| sketch.width_of(&Text::name(&words(query)))).fold(0.0, f32::max);
    widest + sketch.space.large + sketch.space.small
}

/// The line from a node's parent, or from the root if the parent is folded into it.
fn draw_edge(
    sketch: &mut Sketch,
    lattice: &Lattice,
    placed: &[Placed],
    node: &Placed,
    visits: &Visits,
) {
    if node.id == ROOT || !lattice.shows(node) {
        return;
    }
    let root = placed.last();
    let parent = placed.iter().find(|parent| parent.id == node.parent && lattice.shows(parent));
    if let Some(parent) = parent.or(root) {
        let style = visits
            .colour(node.id)
            .map_or(Style::line(WIRE, THIN), |colour| Style::line(colour, THICK));
        sketch.path(
            &Path::at(lattice.end(parent)).sweep_to(lattice.at(node.first_column, node.row)),
            style,
        );
    }
}

/// The query that ends at a node.
fn draw_query(
    sketch: &mut Sketch,
    lattice: &Lattice,
    names: Area,
    node: &Placed,
    service: &Service,
) {
    let Some(query) = node.query else { return };
    let words = service.trie.text(query);
    let idle_colour = query_colour(service, query);
    let is_lit = idle_colour.is_some()
        || service.suggestions.iter().flatten().any(|suggestion| suggestion.text == words);
    let is_trend = matches!(&service.stage, Stage::Log(log) if log.trend == words);
    let colour = if is_trend { TREND } else { idle_colour.unwrap_or(SUGGESTED) };
    let height = (lattice.row_height - sketch.space.tiny).min(MAX_QUERY_HEIGHT * sketch.em);
    let cell = names.in_row(Area::around(lattice.end(node), 0.0, height));

    let leader = Style::line(if is_lit { colour } else { Token::Line }, THIN).dashed();
    if is_lit || height < MAX_QUERY_HEIGHT * sketch.em {
        sketch.line(lattice.end(node), cell.left_middle(), leader);
    }
    if is_lit {
        sketch.rect(
            cell,
            CELL_CORNER * sketch.em,
            Style::filled(tint(colour)).outlined(colour, THIN),
        );
    } else if is_trend {
        sketch.rect(cell, CELL_CORNER * sketch.em, Style::line(colour, THIN).dashed());
    }

    let text = if is_lit { Text::name(words) } else { Text::new(words) };
    match score(service, query).as_str() {
        "" => sketch.label(sketch.clipped(text, cell.w), Place::at(cell.middle())),
        score => label_ends(sketch, cell, text, score),
    }
}

fn draw_node(
    sketch: &mut Sketch,
    lattice: &Lattice,
    node: &Placed,
    service: &Service,
    visits: &Visits,
) {
    const MAX_LETTER_SCALE: f32 = 1.3;
    let area = lattice.area(node);
    let is_root = node.id == ROOT;
    let name = if is_root {
        "The root".into()
    } else {
        format!("Node “{}”", service.trie.prefix(node.id))
    };
    let idle =
        node.query.and_then(|query| query_colour(service, query)).map_or(Look::Plain, Look::Solid);
    let look = if is_root {
        Look::Solid(Token::Soft)
    } else {
        visits.colour(node.id).map_or(idle, Look::Solid)
    };
    sketch.hit_area(area, subjects::node(node.id), &name);
    sketch.rect(area, lattice.radius, look.style());
    if is_root && matches!(service.stage, Stage::Trie) {
        label_root(sketch, area, look);
    }

    let letters = (node.first_column..=lattice.last).zip(service.trie.label(node.id).chars());
    for (column, letter) in letters.filter(|(column, _)| *column > lattice.skipped) {
        let letter = if letter == ' ' { '_' } else { letter }.to_string();
        let text = Text::name(&letter)
            .scaled((lattice.radius / sketch.em).min(MAX_LETTER_SCALE))
            .ink(look.text());
        sketch.label(text, Place::at(lattice.at(column, node.row)));
    }
}

/// A small root has its name beside it, where no edge is in the way.
fn label_root(sketch: &mut Sketch, root: Area, look: Look) {
    let text = Text::soft("root");
    if sketch.width_of(&text) + sketch.space.tiny <= root.w {
        sketch.label(text.ink(look.text()), Place::inside(root));
    } else {
        let left = root.moved(-sketch.space.medium, 0.0);
        sketch.label(text.optional(), Place::above(left).or(Place::below(left)));
    }
}

/// A card behind a node, with a coloured line below the node for each entry of its list.
fn draw_card(sketch: &mut Sketch, lattice: &Lattice, node: &Placed, service: &Service) {
    let list = service.trie.list(node.id);
    let pitch = lattice.radius / 2.0;
    let disc = Area::of_disc(lattice.end(node), lattice.radius);
    let entries = Area { y: disc.bottom() + THICK, h: pitch * list.len() as f32, ..disc };
    sketch.rect(
        disc.union(entries).grown(THICK),
        pitch,
        Style::filled(Token::Card).outlined(WIRE, THIN),
    );
    for (entry, query) in list.iter().enumerate() {
        let colour = query_colour(service, *query).unwrap_or(LIST);
        sketch.rect(
            entries.row(entry, list.len()).padded(THICK, THIN),
            THIN,
            Style::filled(colour),
        );
    }
}

/// The list and the fan share the gap before the next column, and stay within their row.
fn draw_list_and_fan(
    sketch: &mut Sketch,
    lattice: &Lattice,
    node: &Placed,
    service: &Service,
    visits: &Visits,
) {
    let radius = lattice.radius;
    let disc = Area::of_disc(lattice.end(node), radius);
    let gap = Area { x: disc.right(), w: lattice.column_width - disc.w, ..disc }.padded(1.0, 0.0);
    let entries = service.trie.list(node.id).len();
    let list = Track::rest().at_most(radius).only_if(entries > 0);
    let [list, fan, _] =
        gap.columns(1.0, [list, Track::rest().at_most(radius), Track::share(0.01)]);
    let is_match = service.lookup.matches.iter().any(|(matched, _)| *matched == node.id);

    let colour = if is_match && service.suggestions.is_some() { SUGGESTED } else { LIST };
    draw_list(sketch, list, entries, colour);
    if node.hidden > 0 {
        let end = service.trie.node(node.id).subtree_end;
        let has_searched_below =
            visits.searched.iter().find(|id| **id > node.id).is_some_and(|id| *id < end);
        let is_searched =
            has_searched_below && (is_match || visits.colour(node.id) == Some(SEARCHED));
        draw_fan(
            sketch,
            fan.bottom_part(radius),
            faded(if is_searched { SEARCHED } else { Token::Soft }),
        );
    }
}

/// A triangle that represents queries that are not drawn.
fn draw_fan(sketch: &mut Sketch, area: Area, ink: Ink) {
    sketch.path(
        &Path::in_area(area, &[(-0.2, 0.1), (1.0, 0.4), (0.6, 1.1)]).close(),
        Style::filled(ink),
    );
}

/// A node's list: a stack with a line for each entry.
pub fn draw_list(sketch: &mut Sketch, area: Area, entries: usize, colour: Token) {
    /// This many entries fill the area, and more get thinner.
    const FULL: usize = 4;
    const LINE_SHARE: f32 = 0.65;
    let pitch = area.h / entries.max(FULL) as f32;
    let stack = area.flattened_to(pitch * entries as f32);
    for entry in 0..entries {
        sketch.rect(
            stack.row(entry, entries).flattened_to(LINE_SHARE * pitch),
            THIN,
            Style::filled(colour),
        );
    }
}

/// Until something is typed, each of a few queries has its own colour.
fn query_colour(service: &Service, query: u32) -> Option<Token> {
    let is_few = service.trie.queries().len() <= CLOSE_UP_ROWS;
    let is_idle = service.text.is_empty() && matches!(service.stage, Stage::Trie);
    if is_few && is_idle { Some(hue(query as usize)) } else { None }
}

fn note(service: &Service, visits: &Visits) -> Text {
    let prefix = short_quote(&service.prefix());
    if service.prefix().is_empty() {
        return Text::note("Queries that begin alike share a path from the root.")
            .or("Queries that begin alike share a path.");
    }

    let is_under_way = service.suggestions.is_none();
    if is_under_way {
        if visits.searched.is_empty() {
            return Text::note(&format!("The lookup follows {prefix} from the root."));
        }
        return Text::note("The best query may be anywhere below, so the search goes on.")
            .or("The best query may be anywhere below.");
    }

    match service.lookup.matches.as_slice() {
        [] => Text::note(&format!("No path spells {prefix}.")),
        [(_, 0)] if service.trie.design.has_lists => {
            let answer = format!("The list at {prefix} is the answer.");
            Text::note(&format!("{answer} Nothing below is read.")).or(&answer)
        }
        [(_, 0)] => {
            Text::note(&format!("Every query that begins with {prefix} was read and ranked."))
                .or(&format!("All that follows {prefix} is a match."))
        }
        [(_, typos)] => {
            Text::note(&format!("One path is {} away from {prefix}.", count(*typos, "typo")))
        }
        matches => {
            Text::note(&format!("{} match {prefix} closely enough.", count(matches.len(), "path")))
        }
    }
}
