//! The slips of paper with the results of merging, and the note about the latest change.

use super::entries::{entries, focus};
use super::tiles::{Surface, TileGroup};
use crate::model::Author;
use crate::replica::Replica;
use crate::words::{clip_text, letter, reading};
use crate::world::World;
use draw::scene::Token;
use sketch::sizes::{LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Path, Place, Size, Sketch, Style, Text, Track};

/// The height of the zigzag along a slip's torn lower edge.
const TOOTH: Em = Em(0.4);
const MAX_PAPER_WIDTH: Em = Em(38.0);
const MAX_HEAD_HEIGHT: Em = Em(2.4);

/// Draws a slip for each site, or a single one if all hold the same, and returns their tiles.
pub fn draw(sketch: &mut Sketch, world: &World, row: Area, note: Area) -> Vec<TileGroup> {
    let mut sites = world.sites();
    let preview = preview(world);
    let first = entries(world, world.replica(Author::A));
    let are_same = world.network.is_quiet()
        && sites.iter().all(|site| entries(world, world.replica(*site)) == first);
    let is_shared = are_same || preview.is_some();
    if is_shared {
        sites = vec![world.note.as_ref().map_or(Author::A, |(site, _)| *site)];
    }

    let mut groups = Vec::new();
    for (site, column) in
        sites.iter().copied().zip(row.grid(sites.len(), 1, sketch.space.large).cells())
    {
        let paper = column.narrowed_to(MAX_PAPER_WIDTH * sketch.em);
        let replica = preview.as_ref().unwrap_or(world.replica(site));
        let title = match preview {
            Some(_) => Text::name("Merged").then(Text::soft("once online")),
            None => title(world, site, is_shared),
        };
        let body = draw_paper(sketch, paper, title);
        let held = entries(world, replica);
        let words = world.note.as_ref().filter(|(noted, _)| *noted == site).map(|(_, words)| words);
        let highlighted = words.and_then(|words| focus(world, site, &held, words));
        let surface = if is_shared { Surface::SharedSlip } else { Surface::Slip(site) };
        let group = TileGroup::new(sketch, surface, paper, body, held, highlighted);
        group.draw(sketch, world);
        if let Some(words) = words {
            let tile = if group.is_one_row() { group.highlighted.unwrap_or(paper) } else { paper };
            let text = Text::note(words);
            let is_short = sketch.width_of(&text) + sketch.em < note.w;
            let band = if is_short && sketch.size == Size::Phone { note.row(0, 2) } else { note };
            sketch.note(band, text, tile.bottom_middle());
        } else {
            draw_opening_note(sketch, world, note);
        }
        groups.push(group);
    }
    groups
}

pub fn draw_opening_note(sketch: &mut Sketch, world: &World, note: Area) {
    if world.events.len() == 1 {
        sketch.label(
            Text::note("Nobody has edited yet, so the replicas agree."),
            Place::inside(note),
        );
    }
}

/// What sets will merge into, while all their messages wait for a replica to come online.
fn preview(world: &World) -> Option<Replica> {
    let first = world.replica(Author::A);
    let is_held = !world.network.held.is_empty() && world.network.travelling.is_empty();
    if !is_held || !matches!(first, Replica::Set(_)) {
        return None;
    }

    let mut merged = first.clone();
    for site in world.replicas() {
        merged.merge(world.replica(*site));
    }
    Some(merged)
}

/// Whether the replicas have diverged, counted below zero, or agreed on a wrong value.
pub fn is_wrong(world: &World) -> bool {
    let differs = world.network.is_quiet() && world.different_values() > 1;
    differs || world.replica(Author::A).size() < 0 || world.expected_if_wrong().is_some()
}

/// A heading such as “A reads: the cat”. It is red if the value is wrong.
pub fn title(world: &World, site: Author, is_shared: bool) -> Text {
    let replica = world.replica(site);
    let who = if !is_shared {
        format!("{} reads: ", letter(site))
    } else if world.sites().len() == 2 {
        "Both read: ".into()
    } else {
        "All read: ".into()
    };
    let value = if replica.value().is_empty() { "nothing".into() } else { replica.value() };
    let text = Text::name(&(who + &clip_text(&value, 60)));
    // Ever shorter fallbacks, for when the full title does not fit.
    let text =
        [28, 18, 12, 8, 4].iter().fold(text, |text, most| text.or(&clip_text(&value, *most)));

    let fault = match world.expected_if_wrong().filter(|meant| meant.value() != replica.value()) {
        Some(Replica::Register(_)) => "but a write is lost".into(),
        Some(meant) => format!("instead of {}", reading(meant).trim_matches(['“', '”'])),
        None if is_wrong(world) && world.expected_if_wrong().is_none() => {
            return text.ink(Token::Red);
        }
        None => return text,
    };
    text.ink(Token::Red).then(Text::soft(&fault).optional())
}

/// Draws a slip with a zigzag lower edge and its title. Returns the room under the title.
fn draw_paper(sketch: &mut Sketch, paper: Area, title: Text) -> Area {
    let tooth = TOOTH * sketch.em;
    let corners = 2 * ((paper.w / tooth / 3.0) as usize).max(1);
    let edge = (0..=corners)
        .map(|nth| paper.point(nth as f32 / corners as f32, 1.0).up(tooth * (nth % 2) as f32));
    let outline =
        edge.fold(Path::at(paper.top_left()), Path::line_to).line_to(paper.top_right()).close();
    sketch.path(&outline, Style::filled(Token::Card).outlined(Token::Ink, MEDIUM));
    let head = Track::rest().at_least(LINE_HEIGHT * sketch.em).at_most(MAX_HEAD_HEIGHT * sketch.em);
    let [head, body, _] = paper
        .inset(sketch.space.small)
        .rows(sketch.space.tiny, [head, Track::share(4.0), Track::fixed(tooth + MEDIUM)]);
    sketch.label(title.shrinking(), Place::inside(head));
    body.padded(sketch.space.small, 0.0)
}
