//! A sequence diagram of the requests for a custom alias. Time runs downwards. User A (0) is on the
//! left, B (1) on the right, and a column between them shows who holds the alias's database row.

use super::Context;
use crate::model::Verdict;
use crate::site::{Naming, USERS};
use crate::subjects::user;
use draw::scene::Token;
use sketch::sizes::{HAIRLINE, ICON, MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text, Track, WIRE, hue};

/// A stage of this height has a row of large icons above the names.
const HEIGHT_WITH_SIGNS: Em = Em(20.0);
const SIGN_HEIGHT: Em = Em(3.2);
/// A sign's width, as a share of its height.
const SIGN_ASPECT: f32 = 0.8;
/// The width of the strip in whose middle a user's line runs.
const USER_WIDTH: Em = Em(6.4);
const ROW_WIDTH: Em = Em(3.2);

/// The rows of the diagram.
struct Chart {
    signs: Area,
    names: Area,
    body: Area,
    /// The name's row through time.
    column: Area,
}

impl Chart {
    /// The strip of a user's line.
    fn lane(&self, user: usize, em: f32) -> Area {
        if user == 0 {
            self.body.left_part(USER_WIDTH * em)
        } else {
            self.body.right_part(USER_WIDTH * em)
        }
    }
}

pub fn draw(sketch: &mut Sketch, context: &Context, naming: &Naming) {
    let em = sketch.em;
    let motion = context.moment.motion();
    let signs = Track::fixed(SIGN_HEIGHT * em).only_if(context.stage.h >= HEIGHT_WITH_SIGNS * em);
    let tracks = [signs, Track::fixed(ICON * em), Track::rest(), Track::fixed(PILL_HEIGHT * em)];
    let [signs, names, body, outcomes] = context.stage.rows(sketch.space.small, tracks);

    // The column is midway between two users, or on the far side from a single one.
    let across = match (naming.users.start, naming.users.len()) {
        (0, 1) => 0.8,
        (_, 1) => 0.2,
        _ => 0.5,
    };
    let column = Area::around(body.point(across, 0.5), ROW_WIDTH * em, body.h);
    let chart = Chart { signs, names, body, column };

    let title = format!("row “{}”", naming.name.text());
    sketch.label(Text::name(&title).or("row"), Place::at(column.in_row(names).middle()));
    if !signs.is_empty() {
        sketch.database(column.in_row(signs).fitted(SIGN_ASPECT), Look::Plain, "");
    }

    let owner = draw_exchanges(sketch, &chart, naming, motion);
    for asker in naming.users.clone() {
        draw_user(sketch, &chart, asker);

        // The outcome appears once the user's last answer has arrived.
        let last_answer = naming
            .exchanges
            .iter()
            .rposition(|exchange| exchange.user == asker && exchange.verdict.is_some());
        let has_arrived = |index: usize| index + 1 < naming.exchanges.len() || motion >= 1.0;
        if last_answer.is_some_and(has_arrived) {
            let (words, colour) = match (naming.is_granted(asker), owner == Some(asker)) {
                (true, true) => ("has it", hue(asker)),
                (true, false) => ("has lost it", Token::Red),
                (false, _) => ("refused", Token::Red),
            };
            sketch.label(
                Text::tag(words, Look::Tinted(colour)),
                Place::inside(chart.lane(asker, em).in_row(outcomes)),
            );
        }
    }

    // The note waits until the request has reached the database, halfway through the step.
    let has_reached_database = motion > 0.5;
    let Some(latest) = naming.exchanges.last() else { return };
    if !has_reached_database {
        return;
    }
    let words = match latest.verdict {
        None => "A lookup does not reserve the alias.",
        Some(Verdict::Taken) => "The alias is taken, and stays so.",
        Some(Verdict::Overwrote) => "The later write replaces the earlier one.",
        Some(Verdict::Stored | Verdict::Known) => "The alias is now a key in the database.",
    };
    context.note(sketch, words, Some(column.in_row(context.stage).top_middle()));
}

/// A user with the server that asks for them.
fn draw_user(sketch: &mut Sketch, chart: &Chart, asker: usize) {
    let Some(name) = USERS.get(asker) else { return };
    let lane = chart.lane(asker, sketch.em);
    let head = lane.in_row(if chart.signs.is_empty() { chart.names } else { chart.signs });
    let server = head.fitted(SIGN_ASPECT);
    let icon = ICON * sketch.em;
    let outwards = (server.w + icon) / 2.0 + sketch.space.tiny;
    let person =
        server.bottom_part(icon).middle().right(if asker == 0 { -outwards } else { outwards });
    sketch.hit_area(head, user(asker), name);
    sketch.server(server, Look::Tinted(hue(asker)));
    sketch.person(person, icon, hue(asker));
    if chart.signs.is_empty() {
        sketch.label(
            Text::name(name),
            if asker == 0 { Place::right_of(server) } else { Place::left_of(server) },
        );
    } else {
        sketch.label(
            Text::name(&format!("{name}’s server")),
            Place::inside(lane.in_row(chart.names)),
        );
    }
    sketch.line(lane.top_middle(), lane.bottom_middle(), Style::line(WIRE, HAIRLINE));
}

/// Draws the requests, and who holds the row meanwhile. Returns who holds it now.
fn draw_exchanges(
    sketch: &mut Sketch,
    chart: &Chart,
    naming: &Naming,
    motion: f32,
) -> Option<usize> {
    /// The share of its way at which a message stays.
    const STOP: f32 = 0.72;
    /// The share of a row's height between one exchange and the next.
    const PAUSE: f32 = 0.2;
    let mut owner = naming.first_owner;
    let mut rest = chart.column;
    for (index, exchange) in naming.exchanges.iter().enumerate() {
        // Up to 1 the request travels, and then the answer.
        let progress = if index + 1 == naming.exchanges.len() { 2.0 * motion } else { 2.0 };
        let row = chart.body.row(index, naming.most_exchanges);
        let colour = hue(exchange.user);
        let home = chart.lane(exchange.user, sketch.em).in_row(row).scaled(1.0 - PAUSE);
        let cell = chart.column.in_row(row);
        let turn = if exchange.user == 0 { cell.left_middle() } else { cell.right_middle() };
        let start = home.top_middle();
        sketch.arrow(start, start.along(turn, progress.min(1.0)), Style::line(colour, MEDIUM));
        let words = if exchange.is_write { "write" } else { "free?" };
        sketch.message(start.along(turn, progress.min(STOP)), words, Look::Solid(colour));
        if progress <= 1.0 {
            continue;
        }

        let end = home.bottom_middle();
        sketch.arrow(turn, turn.along(end, progress - 1.0), Style::line(colour, THIN));
        let (words, colour) = match exchange.verdict {
            None => ("free", colour),
            Some(Verdict::Taken) => ("taken", Token::Red),
            Some(_) => ("ok", colour),
        };
        sketch.message(turn.along(end, (progress - 1.0).min(STOP)), words, Look::Tinted(colour));
        if matches!(exchange.verdict, Some(Verdict::Stored | Verdict::Overwrote)) {
            rest = draw_holder(sketch, rest, turn, owner);
            owner = Some(exchange.user);
        }
    }
    draw_holder(sketch, rest, rest.bottom_middle(), owner);
    owner
}

/// Fills the column down to `until` with a bar that names the row's owner. Returns the rest.
fn draw_holder(sketch: &mut Sketch, column: Area, until: Point, owner: Option<usize>) -> Area {
    let (look, words) = match owner.map(|owner| (owner, USERS.get(owner))) {
        None => (Look::Ghost(Token::Soft), "free"),
        Some((owner, Some(name))) => (Look::Solid(hue(owner)), *name),
        Some((_, None)) => (Look::Plain, "taken"),
    };
    let (held, rest) = column.split_top(until.y - column.y);
    sketch.labelled_bar(held, look, Text::new(words));
    rest
}
