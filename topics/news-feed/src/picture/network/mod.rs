//! The picture of graph queries. People are discs and friendships are lines, over which a search
//! spreads hop by hop from person A (and, for a path, perhaps from B). Below them is what it costs.

mod costs;
mod people;
mod shards;

use crate::communities::{PEOPLE, home};
use crate::model::{Ends, Side, User};
use crate::settings::{Query, Settings, Store};
use crate::world::{Network, SHOWN_FOR};
use draw::motion::{between, ease};
use draw::scene::Token;
use explainer::words::{count, whole_percent};
use sim::Micros;
use sketch::sizes::{ICON, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Key, Place, Point, Sketch, Style, Text, Track, faded, tint};

/// The radius of a person, as a share of the root of the area that all people have.
const PERSON_RADIUS: f32 = 0.027;
const KEY_PERSON: Em = Em(1.05);
const MIN_COSTS_HEIGHT: Em = Em(2.6);
/// The height of the people's area, as a multiple of the height of the costs.
const MAP_WEIGHT: f32 = 6.0;
const SHARDS_WEIGHT: f32 = 3.6;

struct NetworkPicture<'a> {
    sketch: &'a mut Sketch,
    settings: &'a Settings,
    network: &'a Network,
    /// How much of the hop under way is done, from 0 to 1.
    progress: f32,
    /// How far the people have moved from the map to their shards, from 0 to 1.
    moved: f32,
    /// Where each person is drawn.
    places: Vec<Point>,
    radius: f32,
}

fn colour_of(side: Side) -> Token {
    match side {
        Side::Start => Token::Blue,
        Side::Target => Token::Orange,
    }
}

pub fn draw(sketch: &mut Sketch, settings: &Settings, network: &Network, at: Micros) {
    let people = Track::share(if settings.has_shards() { SHARDS_WEIGHT } else { MAP_WEIGHT });
    let tracks = [
        sketch.note_row(1),
        people,
        Track::rest().at_least(MIN_COSTS_HEIGHT * sketch.em),
        sketch.lines(1),
    ];
    let [note, people, costs, legend] = sketch.stage().rows(sketch.space.small, tracks);
    sketch.label(Text::note(&summary(settings, network)), Place::aligned_in(note, 0.0, 0.0));

    let hops = network.levels().len();
    let progress = between(at, network.time_after(hops), network.time_after(hops + 1));
    let moved = if settings.has_shards() { ease(between(at, 0, SHOWN_FOR)) } else { 0.0 };
    let radius = PERSON_RADIUS * (people.w * people.h).max(0.0).sqrt();
    let map = people.padded(radius, radius / 2.0);
    let places = (0..PEOPLE).map(home).map(|(x, y)| map.point(x, y)).collect();
    let mut picture = NetworkPicture { sketch, settings, network, progress, moved, places, radius };
    if settings.has_shards() {
        picture.draw_shards(people, costs);
    }

    picture.draw_people();
    match settings.store {
        Store::Memory => picture.draw_lists(costs),
        Store::Table | Store::Graph => picture.draw_index(costs),
        Store::Hash | Store::Community => {}
    }
    picture.draw_ends();
    picture.add_handles();
    picture.draw_legend(legend);
}

/// The state of the search, in a sentence or two.
pub fn summary(settings: &Settings, network: &Network) -> String {
    if network.target == Some(network.start) {
        return "A is also B. Press somebody else.".into();
    }

    let hops = network.levels().len();
    let is_running = network.level_under_way().is_some();
    match (is_running, hops) {
        (false, 0) if settings.has_shards() => "Each colour is a community of friends.".into(),
        (false, 0) => format!("{PEOPLE} people and their friendships."),
        (true, 0) => question(settings.query).into(),
        (true, _) => {
            format!("After {}: {} read.", count(hops, "hop"), count(network.lists(), "list"))
        }
        (false, _) => result(settings, network),
    }
}

fn question(query: Query) -> &'static str {
    match query {
        Query::Path => "How is A connected to B?",
        Query::Suggest => "Whom might A know?",
        Query::Circle => "Who is within three hops of A?",
    }
}

/// What a finished search has cost in its store or, in the app's memory, what it has found.
fn result(settings: &Settings, network: &Network) -> String {
    if settings.query == Query::Path && network.path().is_empty() {
        return "No path leads from A to B.".into();
    }

    let hops = count(network.levels().len(), "hop");
    let lists = count(network.lists(), "list");
    if settings.has_shards() {
        let requests = count(network.requests(settings.batching).len(), "request");
        let shards = count(network.shards_asked(), "shard");
        return format!("{hops}: {lists}, in {requests} to {shards}.");
    }
    if settings.store != Store::Memory {
        let store = if settings.store == Store::Table { "Table" } else { "Graph database" };
        let lookups = count(network.index_lookups(settings.store).len(), "index lookup");
        return format!("{store}: {lists}, {lookups}.");
    }

    match settings.query {
        Query::Path if settings.ends == Ends::Both => {
            format!("The searches meet: B is {hops} from A.")
        }
        Query::Path => format!("B is {hops} from A."),
        Query::Suggest => {
            network.best_suggestion().map_or("A has no friends of friends.".into(), |best| {
                format!("The best suggestion has {}.", count(best.mentions, "mutual friend"))
            })
        }
        Query::Circle => {
            let found: usize = network.levels().iter().map(|level| level.found.len()).sum();
            format!("Within three hops of A: {}.", count(found, "user"))
        }
    }
}

impl NetworkPicture<'_> {
    fn place(&self, person: User) -> Point {
        self.places[person as usize]
    }

    fn draw_legend(&mut self, area: Area) {
        let colour = if self.settings.has_shards() { Token::Soft } else { Token::Blue };
        let mut keys = vec![Key::drawn(
            Text::soft("friend list read").or("list read"),
            KEY_PERSON,
            move |sketch, icon| {
                let radius = icon.w / 2.0;
                sketch.circle(icon.middle(), radius, Style::filled(colour));
                sketch.person(icon.middle(), radius, Token::Card);
            },
        )];

        let found =
            |words| Key::dot(Text::soft(words), Style::filled(tint(colour)).outlined(colour, THIN));
        let answer = |words| Key::line(Text::soft(words), Style::line(Token::Ink, THICK));
        match (self.settings.store, self.settings.query) {
            (Store::Hash | Store::Community, _) => {
                // The share is hidden until the first hop, because a lesson asks the reader to
                // guess it.
                let words = match self.network.levels() {
                    [] if self.moved == 0.0 => "friendship".into(),
                    [] => "friendship across shards".into(),
                    _ => format!(
                        "{} of friendships cross shards",
                        whole_percent(self.network.crossing_share())
                    ),
                };
                keys.push(Key::line(
                    Text::name(&words).small(),
                    Style::line(faded(Token::Soft), THIN),
                ));
            }
            (Store::Table | Store::Graph, _) => {
                keys.push(Key::line(
                    Text::soft("index lookup"),
                    Style::line(costs::INDEX_COLOUR, THIN),
                ));
                if self.settings.store == Store::Graph {
                    keys.push(Key::drawn(Text::soft("pointer"), ICON, move |sketch, icon| {
                        sketch.arrow(
                            icon.left_middle(),
                            icon.right_middle(),
                            Style::line(colour, MEDIUM),
                        );
                    }));
                }
            }
            (_, Query::Suggest) => keys.push(found("found, with number of mutual friends")),
            (_, Query::Circle) => keys.push(found("found")),
            (_, Query::Path) => keys.extend([found("found"), answer("shortest path")]),
        }
        self.sketch.legend(area, keys);
    }
}
