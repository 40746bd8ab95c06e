//! Graph queries: people, their friendships, and a search that spreads over them. Below them is
//! what it costs.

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
const LOWEST_COSTS: Em = Em(2.6);
/// The height of the people's area, as a multiple of that of the costs.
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
    /// Where each person stands.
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
        Track::rest().at_least(LOWEST_COSTS * sketch.em),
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

/// What the search has come to, in a sentence or two.
pub fn summary(settings: &Settings, network: &Network) -> String {
    let hops = network.levels().len();
    let lists = count(network.lists(), "list");
    let is_running = network.level_under_way().is_some();
    let is_waiting = !is_running && hops == 0;
    match settings.query {
        _ if network.target == Some(network.start) => "A is also B. Press somebody else.".into(),
        _ if is_waiting && settings.has_shards() => "Each colour is a community of friends.".into(),
        _ if is_waiting => format!("{PEOPLE} people and their friendships."),
        Query::Path if hops == 0 => "How is A connected to B?".into(),
        Query::Suggest if hops == 0 => "Whom might A know?".into(),
        Query::Circle if hops == 0 => "Who is within three hops of A?".into(),
        _ if is_running => format!("After {}: {lists} read.", count(hops, "hop")),
        Query::Path if network.path().is_empty() => "No path leads from A to B.".into(),
        _ if settings.has_shards() => {
            let requests = count(network.requests(settings.batching).len(), "request");
            format!(
                "{}: {lists}, in {requests} to {}.",
                count(hops, "hop"),
                count(network.shards_asked(), "shard")
            )
        }
        _ if settings.store != Store::Memory => {
            let store = if settings.store == Store::Table { "Table" } else { "Graph database" };
            let lookups = count(network.index_lookups(settings.store).len(), "index lookup");
            format!("{store}: {lists}, {lookups}.")
        }
        Query::Path if settings.ends == Ends::Both => {
            format!("The searches meet: B is {} from A.", count(hops, "hop"))
        }
        Query::Path => format!("B is {} from A.", count(hops, "hop")),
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
            move |sketch, sign| {
                let radius = sign.w / 2.0;
                sketch.circle(sign.middle(), radius, Style::filled(colour));
                sketch.person(sign.middle(), radius, Token::Card);
            },
        )];

        let found =
            |words| Key::dot(Text::soft(words), Style::filled(tint(colour)).outlined(colour, THIN));
        let answer = |words| Key::line(Text::soft(words), Style::line(Token::Ink, THICK));
        match (self.settings.store, self.settings.query) {
            (Store::Hash | Store::Community, _) => {
                // The share is the answer to a question, so it waits for the first hop.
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
                    keys.push(Key::drawn(Text::soft("pointer"), ICON, move |sketch, sign| {
                        sketch.arrow(
                            sign.left_middle(),
                            sign.right_middle(),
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
