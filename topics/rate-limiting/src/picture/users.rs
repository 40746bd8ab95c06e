//! The layout with a row for each user: the user, a counter that may be shared, and the requests
//! over time (the user's *track*). A *counter* is the limiter's state for one client.

use super::counter::CounterView;
use super::marks::{self, user_colour};
use super::notes::{self, Target};
use super::rows::{MAX_TRACK_HEIGHT, draw_titled_track};
use super::{Lane, World, history, mechanism};
use crate::settings::Scope;
use crate::trail::TRACKED_USERS;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, MEDIUM, THIN};
use sketch::{Area, Em, Grid, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

/// A counter keeps this height, even if its heading has to go.
const MIN_COUNTER_HEIGHT: Em = Em(3.5);

/// How many users get a row, where all after `TRACKED_USERS` share one. Imported requests bring
/// their own users.
pub fn count(world: &World) -> usize {
    const LOOKED_AHEAD: usize = 100;
    let topic = &world.first().topic;
    if !world.has_imported_arrivals() {
        return topic.settings.users.min(TRACKED_USERS + 1);
    }
    let last_seen = topic.trail.by_user.iter().rposition(|track| !track.is_empty());
    let last_to_come = world
        .upcoming(sim::time::MAX, LOOKED_AHEAD)
        .iter()
        .map(|request| usize::from(request.user))
        .max();
    last_seen.max(last_to_come).map_or(1, |last| last.min(TRACKED_USERS) + 1)
}

/// What users share if they share a counter.
fn group_name(scope: Scope) -> Option<&'static str> {
    match scope {
        Scope::User => None,
        Scope::ApiKey => Some("API key"),
        Scope::Address => Some("IP address"),
        Scope::Network => Some("network"),
        Scope::Site => Some("site"),
    }
}

/// The three columns of the layout, and its rows.
struct Users<'a> {
    lane: &'a Lane,
    people: Area,
    counters: Area,
    tracks: Area,
    rows: Grid,
}

pub fn draw(sketch: &mut Sketch, area: Area, lane: &Lane, count: usize) {
    let space = sketch.space;
    let [band, body] = area.rows(space.medium, [notes::row(sketch, area), Track::rest()]);
    let (above_axis, _) = body.split_bottom(LINE_HEIGHT * sketch.em);
    let (body, _) = above_axis.split_right(space.medium);
    let [people, counters, tracks] = body.columns(space.huge, [1.0, 6.3, 8.0].map(Track::share));
    let users = Users { lane, people, counters, tracks, rows: body.grid(1, count, space.medium) };
    let scale = history::scale(lane, tracks);
    let by_user: Vec<_> = lane.topic.trail.by_user.iter().take(count).collect();
    let tallest = history::tallest(sketch, scale, &by_user);
    let note = notes::about_users(lane, group_name(lane.topic.settings.scope));

    sketch.hit_area(counters, flow::Place::Gate(0).subject(), "Limiter");
    let mut target = users.draw_counters(sketch);
    for (user, (track, row)) in by_user.into_iter().zip(users.rows.cells()).enumerate() {
        let name = if user < TRACKED_USERS {
            Text::name(&marks::user_name(user))
        } else {
            Text::name("All others").or("Others")
        };
        let title = name.small().ink(user_colour(user));
        let room = tracks.in_row(row).flattened_to(MAX_TRACK_HEIGHT * sketch.em);
        let plot = draw_titled_track(sketch, room, lane, track, title, tallest);
        if let Target::Refusal(refused, at) = note.target
            && refused.min(TRACKED_USERS) == user
        {
            target = scale.point(at, plot).up(space.small);
        }
        draw_person(sketch, people.in_row(row).fitted(1.0), user);
    }
    history::draw_axis(sketch, lane, tracks);
    sketch.note(band, Text::note(&note.words), target);
}

/// One user, or three small figures for all the others.
fn draw_person(sketch: &mut Sketch, square: Area, user: usize) {
    if user < TRACKED_USERS {
        return marks::user(sketch, square.middle(), square.w, user);
    }
    for middle in [square.point(0.25, 0.35), square.point(0.75, 0.35), square.point(0.5, 0.7)] {
        sketch.person(middle, square.w / 2.0, WIRE);
    }
}

impl Users<'_> {
    /// A counter beside each group of rows that shares it. Returns a point on top of the first.
    fn draw_counters(&self, sketch: &mut Sketch) -> Point {
        const MOST_HEIGHT_PER_WIDTH: f32 = 1.1;
        let count = self.rows.rows;
        let client = |user: usize| self.lane.topic.settings.client_of(user as u16);
        let mut first_top = self.counters.top_middle();
        let begins_group = |user: &usize| *user == 0 || client(*user) != client(user - 1);
        for first in (0..count).filter(begins_group) {
            let last = (first..count)
                .take_while(|user| client(*user) == client(first))
                .last()
                .unwrap_or(first);
            let rows = self.rows.cell(first).union(self.rows.cell(last));
            let card =
                self.counters.in_row(rows).flattened_to(MOST_HEIGHT_PER_WIDTH * self.counters.w);
            for user in first..=last {
                self.draw_wires(sketch, user, card);
            }
            let top = self.draw_counter(sketch, card, first);
            if first == 0 {
                first_top = top;
            }
        }
        first_top
    }

    /// Returns a point on top of it.
    fn draw_counter(&self, sketch: &mut Sketch, card: Area, first_user: usize) -> Point {
        let settings = &self.lane.topic.settings;
        sketch.rect(card, CARD_CORNER * sketch.em, Style::line(Token::Line, THIN));
        if first_user == TRACKED_USERS {
            sketch
                .label(Text::soft("counters of their own").or("own counters"), Place::inside(card));
            return card.top_middle();
        }

        let group = group_name(settings.scope);
        let heading = sketch.lines(1).optional().only_if(group.is_some());
        let counter = Track::rest().at_least(MIN_COUNTER_HEIGHT * sketch.em);
        let [heading, counter] = card.inset(sketch.space.small).rows(0.0, [heading, counter]);
        let top = mechanism::draw(sketch, counter, &CounterView::new(self.lane, first_user, 0)).top;
        let Some(group) = group else { return top };
        if heading.is_empty() {
            return top;
        }
        let text =
            Text::name(&format!("One {group}, one {}", notes::counter_name(settings.limiter)));
        sketch.label(text.or(&format!("One {group}")).small(), Place::inside(heading));
        card.top_middle()
    }

    /// From a user to a counter's card, and on to the user's track.
    fn draw_wires(&self, sketch: &mut Sketch, user: usize, card: Area) {
        let row = self.rows.cell(user);
        let gap = sketch.space.small;
        let to_counter = Path::at(self.people.in_row(row).right_middle().right(gap))
            .sweep_to(card.left_middle());
        let wires = to_counter
            .jump_to(card.right_middle())
            .sweep_to(self.tracks.in_row(row).left_middle().left(gap));
        sketch.path(&wires, Style::line(user_colour(user), MEDIUM));
    }
}
