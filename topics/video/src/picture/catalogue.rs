//! Draws a bar for each video, by its views. The CDN keeps those left of a line that can be
//! dragged, and the origin serves the rest. Two funnels lead up to each one's share of all views.
//! Below is a chart of the month's bill for every position of that line.

use super::{Extra, title};
use crate::model::bill::{Bill, FILMS, popularity};
use crate::readouts::dollars;
use crate::subjects::{CDN, ORIGIN};
use crate::world::{MONTH, World};
use draw::motion::{between, lerp};
use draw::scene::{Ink, Token};
use explainer::View;
use explainer::words::{count, whole_percent};
use sketch::sizes::{BADGE_RADIUS, CELL_CORNER, DOT_RADIUS, MEDIUM};
use sketch::{Area, Key, Look, Path, Place, Point, Sketch, Style, Text, Track, faded, tint};

/// The bill's curve leaves room for its label.
const MAX_BILL_SHARE: f32 = 0.75;
/// Smaller bills share one scale, so that a saving can be seen.
const LEAST_SCALE_DOLLARS: u32 = 5_000;
const EDGE_SERVERS: usize = 3;

pub struct Rooms {
    sources: Area,
    shares: Area,
    head: Area,
    pub films: Area,
    pub bill: Area,
    legend: Area,
}

impl Rooms {
    pub fn new(sketch: &Sketch, view: &View) -> Rooms {
        let has_bill = view.parts.has(Extra::Bill);
        let line = sketch.lines(1);
        let rest = Track::rest();
        let tracks = [
            sketch.lines(2),
            line,
            Track::share(0.5),
            rest,
            line,
            rest.only_if(has_bill),
            line.only_if(has_bill),
        ];
        let stage = sketch.stage().padded(sketch.space.medium, 0.0);
        let [sources, shares, _funnels, films, head, bill, legend] =
            stage.rows(sketch.space.medium, tracks);
        Rooms { sources, shares, head, films, bill, legend }
    }

    pub fn line_x(&self, kept: u32) -> f32 {
        self.films.x + self.films.w * kept as f32 / FILMS as f32
    }
}

pub fn draw(sketch: &mut Sketch, world: &World, view: &View) {
    let rooms = Rooms::new(sketch, view);
    let kept = world.settings.kept;
    let films = rooms.films;
    draw_sources(sketch, world, &rooms);
    let name = count(FILMS, "video");
    title(
        sketch,
        rooms.head,
        &name,
        "from the most to the least watched; a bar shows the views",
        "from most to least watched",
    );

    let (hits, tail) = films.split_left(rooms.line_x(kept) - films.x);
    let served = rooms.shares.w * world.bill().hit_ratio as f32;
    let (near, far) = rooms.shares.split_left(lerp(hits.w, served, between(world.now, 0, MONTH)));
    for (views, films, colour) in [(near, hits, Token::Blue), (far, tail, Token::Orange)] {
        let funnel = Path::at(views.bottom_left())
            .sweep_upright_to(films.top_left())
            .line_to(films.bottom_left());
        let funnel = funnel.line_to(films.bottom_right()).line_to(films.top_right());
        sketch.path(
            &funnel.sweep_upright_to(views.bottom_right()).close(),
            Style::filled(tint(colour)),
        );
    }

    for film in 0..FILMS {
        let slot = films.column(film as usize, FILMS as usize);
        let bar = slot.bottom_part(slot.h * popularity(film, world.settings.skew_percent) as f32);
        let colour = if film < kept { Token::Blue } else { Token::Orange };
        sketch.rect(bar.padded(slot.w / 10.0, 0.0), 0.0, Style::filled(colour));
    }

    if world.is_over() && rooms.bill.is_empty() && (1..FILMS / 2).contains(&kept) {
        let words =
            format!("These few videos get {} of all views.", whole_percent(world.bill().hit_ratio));
        let room = tail.row(0, 2).padded(tail.w / 5.0, 0.0);
        sketch.label(Text::note(&words).optional(), Place::left_in(room));
        sketch.note_line(
            room.left_middle().left(sketch.space.medium),
            films.in_row(room).column(0, FILMS as usize).right_middle(),
        );
    }

    let above_bars =
        tail.top_part(tail.h * (1.0 - popularity(kept, world.settings.skew_percent) as f32));
    let above_bars = above_bars.inset(sketch.space.medium);
    sketch.label(
        Text::name("the long tail")
            .over(Text::soft("many videos, each rarely watched").optional())
            .optional(),
        Place::aligned_in(above_bars, 0.5, 1.0),
    );
    sketch.line(hits.right_middle(), hits.bottom_right(), Style::line(Token::Ink, MEDIUM));
    let grip = hits.right_middle();
    let radius = BADGE_RADIUS * sketch.em;
    sketch.circle(grip, radius, Style::filled(Token::Card).outlined(Token::Ink, MEDIUM));
    sketch.chevron(grip.left(radius / 2.5), radius / 3.5, 0.75, Token::Ink);
    sketch.chevron(grip.right(radius / 2.5), radius / 3.5, 0.25, Token::Ink);
    if !rooms.bill.is_empty() {
        draw_bill(sketch, world, &rooms);
    }
}

/// The CDN and the origin, above a bar that the month's views fill from both ends.
fn draw_sources(sketch: &mut Sketch, world: &World, rooms: &Rooms) {
    let hit_ratio = world.bill().hit_ratio;
    let kept = world.settings.kept;
    let words = |name: &str, films: &str, share: f64, colour: Token| {
        let share = if world.is_over() { whole_percent(share) } else { "?".into() };
        let views = Text::new(&format!("{share} of views"));
        Text::name(name).ink(colour).then(Text::soft(films)).over(views)
    };
    let [cdn, origin] = rooms.sources.columns(sketch.space.small, [Track::rest(), Track::rest()]);
    sketch.hit_area(cdn, CDN, "The CDN");
    let [edges, name] =
        cdn.columns(sketch.space.medium, [Track::fixed(cdn.h * 1.8), Track::rest()]);
    for edge in edges.grid(EDGE_SERVERS, 1, sketch.space.small).cells() {
        sketch.server(edge, Look::Tinted(Token::Blue));
    }

    sketch.label(words("CDN", &count(kept, "video"), hit_ratio, Token::Blue), Place::left_in(name));
    sketch.hit_area(origin, ORIGIN, "The origin");
    let [name, store] =
        origin.columns(sketch.space.medium, [Track::rest(), Track::fixed(origin.h)]);
    sketch.database(store, Look::Tinted(Token::Orange), "");
    sketch
        .label(words("Origin", "the rest", 1.0 - hit_ratio, Token::Orange), Place::right_in(name));

    let bar = rooms.shares;
    let corner = CELL_CORNER * sketch.em;
    let filled = bar.w * between(world.now, 0, MONTH);
    sketch.rect(bar, corner, Style::filled(Token::Wash));
    sketch.rect(bar.left_part(filled * hit_ratio as f32), corner, Style::filled(Token::Blue));
    sketch.rect(
        bar.right_part(filled * (1.0 - hit_ratio) as f32),
        corner,
        Style::filled(Token::Orange),
    );
}

fn draw_bill(sketch: &mut Sketch, world: &World, rooms: &Rooms) {
    let bills = world.bills();
    let bill = world.bill();
    let plot = rooms.bill;
    let highest = bills.iter().map(Bill::total).fold(LEAST_SCALE_DOLLARS, u32::max);
    let per_dollar = plot.h * MAX_BILL_SHARE * between(world.now, 0, MONTH) / highest as f32;
    let point = |kept: u32, amount: u32| {
        Point::new(rooms.line_x(kept), plot.bottom() - amount as f32 * per_dollar)
    };

    // The three costs are stacked. `edge` is the top of the lowest few of them.
    let amounts = |bill: &Bill| [bill.delivery, bill.storage, bill.origin];
    let layers: [(&str, Ink); 3] = [
        ("delivery", faded(Token::Soft)),
        ("storage", Token::Blue.into()),
        ("origin", Token::Orange.into()),
    ];
    let edge = |layers: usize| {
        (0..FILMS + 1)
            .zip(&bills)
            .map(move |(kept, bill)| point(kept, amounts(bill).iter().take(layers).sum()))
    };
    let written = |amount| if world.is_over() { dollars(amount) } else { "?".into() };
    let mut keys = Vec::new();
    for (layer, ((name, ink), amount)) in layers.into_iter().zip(amounts(&bill)).enumerate() {
        sketch.path(
            &Path::through(edge(layer + 1).chain(edge(layer).rev())).close(),
            Style::filled(ink),
        );
        keys.push(Key::square(
            Text::soft(&format!("{name} {}", written(amount))).or(name),
            Style::filled(ink),
        ));
    }

    sketch.legend(rooms.legend, keys);
    let top = point(world.settings.kept, bill.total());
    sketch.line(
        Point::new(top.x, plot.y),
        point(world.settings.kept, 0),
        Style::line(Token::Ink, MEDIUM),
    );
    sketch.circle(top, DOT_RADIUS * sketch.em, Style::filled(Token::Ink));
    let beside = Point::new(top.x, plot.y + plot.h * (1.0 - MAX_BILL_SHARE) / 2.0);
    let place =
        if top.x < plot.middle().x { Place::right_of(beside) } else { Place::left_of(beside) };
    sketch.label(Text::name(&format!("The month’s bill: {}", written(bill.total()))), place);
}
