//! Draws the servers. The origin is a card with a rack, next to its current file, its shield or a
//! pile of the requests that it works on. An edge is a map pin that holds its latest copies. With
//! steady traffic (`Framing::Shelves`), an edge is a card with a cell for each copy instead.

use super::{
    Framing, Node, Stage, colour, crowd_size, draw_file, latest_answer, region_colour, time_left,
};
use crate::model::{Cache, Entry};
use crate::site::{self, Content, REGIONS};
use crate::world::{Source, Visit};
use draw::scene::Token;
use sim::Micros;
use sketch::sizes::{CARD_CORNER, DOT_RADIUS, HAIRLINE, MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Look, Path, Place, Point, Sketch, Style, Text, Track, faded};

/// The dots of a pile are as large as this many can be.
const FULL_PILE: usize = 12;
/// A cell's width, as a multiple of its height.
const CELL_ASPECT: f32 = 1.3;
const FEWEST_CELLS: u32 = 12;
/// The radius of the window in a pin's head, as a share of the head's.
const WINDOW: f32 = 0.84;
const SHIELD: [(f32, f32); 7] =
    [(0.5, 0.0), (1.0, 0.15), (0.97, 0.6), (0.8, 0.83), (0.5, 1.0), (0.2, 0.83), (0.03, 0.6)];

pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    draw_origin(sketch, stage);
    for region in (0..REGIONS.len() as u32).filter(|region| stage.layout.shows(Node::Edge(*region)))
    {
        draw_city(sketch, stage, region);
    }
}

fn is_fresh(entry: &Entry, at: Micros) -> bool {
    let (share_left, _) = time_left(entry, at);
    share_left > 0.0
}

fn draw_origin(sketch: &mut Sketch, Stage { world, layout, .. }: &Stage) {
    let frame = Style::filled(Token::Card).outlined(Token::Ink, THIN);
    let is_close = layout.framing == Framing::CloseUp;
    sketch.hit_area(layout.origin, Node::Origin.subject(), &Node::Origin.name());
    sketch.rect(layout.origin, CARD_CORNER * sketch.em, frame);
    sketch.keep_clear(layout.origin);

    let gap = sketch.space.small + THIN;
    let [body, mut title] = layout.origin.inset(gap).rows(0.0, [Track::rest(), sketch.lines(1)]);
    let halves =
        if is_close { body.inset(gap).grid(1, 2, 2.0 * gap) } else { body.grid(2, 1, gap) };
    let beside = halves.cell(0);
    let rack = halves.cell(1).fitted(1.1);
    if !is_close {
        // On the map, the card is a speech bubble that points at Frankfurt.
        let root = Area::around(
            Point { y: layout.origin.bottom() - HAIRLINE, ..layout.frankfurt },
            sketch.em,
            0.0,
        );
        sketch.path(&Path::through([root.top_left(), layout.frankfurt, root.top_right()]), frame);
        sketch.circle(layout.frankfurt, DOT_RADIUS * sketch.em, Style::filled(Token::Ink));
    }
    sketch.server(rack, if world.is_origin_down { Look::Down } else { Look::Plain });

    if world.settings.is_shielded() {
        let shield = beside.fitted(0.9);
        let outline = Path::in_area(shield, &SHIELD).line_to(shield.point(0.0, 0.15)).close();
        let dots = world.shield.waiting().max(world.shield.entries().len());
        sketch.hit_area(shield, Node::Shield.subject(), &Node::Shield.name());
        sketch.path(&outline, frame);
        sketch.pile(shield.scaled(0.5), dots, REGIONS.len(), DOT_RADIUS * sketch.em, Token::Blue);
        sketch.arrow(shield.right_middle(), rack.left_middle(), Style::line(Token::Ink, THIN));
        sketch.label(Text::name("Shield").small(), Place::inside(title.column(0, 2)));
        title = title.column(1, 2);
    } else if (crowd_size(world) > 0 || world.crowd_unanswered > 0) && world.building > 0 {
        sketch.pile(beside, world.building as usize, FULL_PILE, DOT_RADIUS * sketch.em, Token::Ink);
    } else {
        let last_answered = world.trips.iter().rfind(|trip| trip.outcome.is_some());
        let audience = last_answered.map_or(0, |trip| trip.visit.wanted.audience);
        let content = Content { file: 1, version: world.version, audience };
        let is_fresh = true;
        draw_file(sketch, beside, &world.settings, content, is_fresh);
    }
    sketch.label(
        Text::name("Origin").small().then(Text::soft("Frankfurt").optional()),
        Place::inside(title.padded(if is_close { gap } else { 0.0 }, 0.0)),
    );
}

/// A cache's own order changes with every hit, so its copies are drawn in the order of popularity
/// and version, which is the order of their bodies.
fn sorted_entries(cache: &Cache<Visit>) -> Vec<&Entry> {
    sim::order::sorted_by_key(cache.entries(), |entry| entry.response.body)
}

/// A region's edge, or only a dot with the city's name if there is no CDN.
fn draw_city(sketch: &mut Sketch, stage: &Stage, region: u32) {
    let node = Node::Edge(region);
    let area = stage.layout.region(region).edge;
    let ground = stage.layout.region(region).ground;
    let city = site::region(region).name;
    let colour = region_colour(region);
    if !stage.world.settings.has_edges() {
        sketch.circle(area.bottom_middle(), DOT_RADIUS * sketch.em, Style::filled(colour));
        let place = Place::left_of(ground).or(Place::below(ground));
        return sketch.label(Text::name(city).small().ink(colour).optional_if(region > 0), place);
    }

    let Some(cache) = stage.world.cache(node) else { return };
    let entries = sorted_entries(cache);
    let name = Text::name(&format!("{city} edge")).or(city).small().ink(colour);
    sketch.hit_area(area, node.subject(), &node.name());
    if stage.layout.framing == Framing::Shelves {
        let [title, shelf] =
            area.inset(sketch.space.small).rows(0.0, [sketch.lines(1), Track::rest()]);
        sketch.rect(
            area,
            CARD_CORNER * sketch.em,
            Style::filled(Token::Card).outlined(colour, MEDIUM),
        );
        sketch.label(name, Place::inside(title));
        return draw_cells(sketch, stage, shelf, &entries);
    }

    // A pin has room for two copies.
    let latest = entries.get(entries.len().saturating_sub(2)..).unwrap_or_default();
    draw_pin(sketch, stage, area, colour, latest);
    sketch.keep_clear(area);
    let has_served_old = latest_answer(stage.world)
        .is_some_and(|(_, outcome)| outcome.is_wrong && outcome.source == Source::Fresh(node));
    let is_tokyo_in_east = region == 1 && matches!(stage.layout.framing, Framing::East { .. });
    if has_served_old
        && is_tokyo_in_east
        && let Some(entry) = latest.last()
    {
        draw_stopwatch(sketch, stage, entry, region);
    }

    if stage.layout.framing != Framing::CloseUp {
        let short = Text::name(city).small().ink(colour);
        let (name, first) = match stage.layout.framing {
            Framing::East { regions: 1 } => (name, Place::above(area)),
            Framing::East { .. } if region > 0 => (short, Place::right_of(area.top_part(area.w))),
            _ => (short.optional_if(region > 1), Place::above(area)),
        };
        return sketch.label(
            name,
            first.or(Place::left_of(area)).or(Place::below(ground)).or(Place::left_of(ground)),
        );
    }
    describe_copies(sketch, stage, area, name, latest);
}

/// A region's copy, enlarged in a stopwatch that shows its time left.
fn draw_stopwatch(sketch: &mut Sketch, stage: &Stage, entry: &Entry, region: u32) {
    const MARKS: u8 = 12;
    let sea = stage.layout.sea;
    let ink = region_colour(region);
    let centre = sea.point(0.22, 0.66);
    let radius = (0.2 * sea.h).min(0.14 * sea.w);
    let dial = Area::of_disc(centre, radius);
    let (left, words) = time_left(entry, stage.at);
    sketch.rect(
        Area::around(dial.top_middle(), radius / 3.0, radius / 3.0),
        MEDIUM,
        Style::filled(ink),
    );
    sketch.circle(centre, radius, Style::filled(Token::Card).outlined(ink, 2.0 * MEDIUM));
    sketch.sector(centre, 0.72 * radius..0.9 * radius, 0.0..left, faded(ink));
    for mark in 0..MARKS {
        sketch.line(
            centre,
            centre.on_circle(0.92 * radius, f32::from(mark) / f32::from(MARKS)),
            Style::line(Token::Card, MEDIUM),
        );
    }
    sketch.arrow(centre, centre.on_circle(0.9 * radius, left), Style::line(Token::Ink, MEDIUM));
    draw_file(
        sketch,
        dial.scaled(0.46),
        &stage.world.settings,
        Content::of(&entry.response),
        left > 0.0,
    );
    let owner = Text::soft(&format!("for {}’s copy", site::region(region).name)).optional();
    sketch.label(
        Text::name(&words).scaled(1.3).ink(ink).over(owner),
        Place::below(dial.grown(MEDIUM)),
    );
}

/// Beside a pin: its name, its latest copies, and the time left to the last one.
fn describe_copies(sketch: &mut Sketch, stage: &Stage, area: Area, name: Text, latest: &[&Entry]) {
    let text = match latest.last() {
        None => name.over(Text::soft("has no copy")),
        Some(entry) => {
            let file = if stage.is_page {
                "the page".into()
            } else {
                Content::of(&entry.response).file_name(&stage.world.settings)
            };
            let settings = &stage.world.settings;
            let name = match latest {
                [older, _] if settings.is_versioned => {
                    name.over(Text::soft(&Content::of(&older.response).file_name(settings)))
                }
                _ => name,
            };
            let (_, left) = time_left(entry, stage.at);
            name.over(Text::new(&file)).over(Text::soft(&left))
        }
    };
    sketch.label(text, Place::right_of(area.top_part(area.w).grown(sketch.space.small)));
}

/// A pin with its copies, or with a rack if it has none. In the close-up, a ring shows the time
/// left to the last copy.
fn draw_pin(sketch: &mut Sketch, stage: &Stage, area: Area, ink: Token, entries: &[&Entry]) {
    let settings = &stage.world.settings;
    let head = area.top_part(area.w);
    let radius = WINDOW * head.w / 2.0;
    let is_close = stage.layout.framing == Framing::CloseUp;
    sketch.path(
        &Path::default().arc(head, -0.365, 0.365).line_to(area.bottom_middle()).close(),
        Style::filled(ink),
    );
    sketch.circle(
        head.middle(),
        if is_close { head.w / 2.0 - 2.0 * MEDIUM } else { radius },
        Style::filled(Token::Card),
    );
    match entries.last() {
        None => sketch.server(head.scaled(0.56), Look::Tinted(ink)),
        Some(entry) if is_close => {
            let (left, _) = time_left(entry, stage.at);
            sketch.sector(head.middle(), 0.9 * radius..radius, 0.0..1.0, Token::Wash.into());
            sketch.sector(
                head.middle(),
                0.9 * radius..radius,
                0.0..left,
                faded(colour(settings, Content::of(&entry.response))),
            );
        }
        Some(_) => {}
    }

    let shelf = head.scaled(if is_close && entries.len() == 1 { 0.52 } else { 0.62 });
    for (room, entry) in shelf.grid(entries.len().max(1), 1, MEDIUM).cells().zip(entries) {
        draw_file(sketch, room, settings, Content::of(&entry.response), is_fresh(entry, stage.at));
    }
}

/// A cell for each copy, with the file's rank in popularity if there is room. A stale copy is pale.
fn draw_cells(sketch: &mut Sketch, stage: &Stage, area: Area, entries: &[&Entry]) {
    let settings = &stage.world.settings;
    let seats = if settings.is_pushed() {
        settings.files
    } else {
        settings.capacity.min(settings.files.max(FEWEST_CELLS))
    };
    let grid = area.packed((seats as usize).max(entries.len()), CELL_ASPECT, 0.0);
    for (seat, entry) in grid.cells().zip(entries) {
        let content = Content::of(&entry.response);
        let colour = colour(settings, content);
        let look =
            if is_fresh(entry, stage.at) { Look::Solid(colour) } else { Look::Tinted(colour) };
        sketch.card(seat.scaled(0.8), HAIRLINE, look);
        if seat.h > PILL_HEIGHT * sketch.em {
            let words =
                if settings.files == 1 { content.tag(settings) } else { content.file.to_string() };
            sketch.label(
                Text::new(&words).small().ink(look.text()).optional(),
                Place::inside(seat.scaled(0.8)),
            );
        }
    }
}
