//! Draws where the users' sessions are: on a *shelf* beside each server, which stands for its
//! memory, or in one shared store.

use super::lane::Lane;
use super::layout::Form;
use super::wires::QUIET;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, DOT_RADIUS, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, faded, hue};

pub fn draw(sketch: &mut Sketch, lane: &Lane) {
    if lane.pool.settings.has_local_sessions() {
        for server in 0..lane.plan.server_places.len() {
            draw_memory(sketch, lane, server);
        }
    } else if lane.shown.sessions {
        draw_store(sketch, lane);
    }
}

/// The sessions that a server holds, and those that it has lost and whose users have not come back
/// yet.
fn draw_memory(sketch: &mut Sketch, lane: &Lane, server: usize) {
    let pool = lane.pool;
    let shelf = lane.plan.server_places[server].shelf;
    sketch.rect(shelf, (CARD_CORNER * sketch.em).min(shelf.h / 4.0), Style::filled(Token::Wash));

    let mut sessions = Vec::new();
    for (user, state) in pool.users.iter().enumerate() {
        if let Some(process) = state.session
            && process.server == server
        {
            let is_kept = pool.is_running(&process);
            let look = if is_kept { Look::Solid(hue(server)) } else { Look::Ghost(Token::Red) };
            sessions.push((user, look));
        }
    }
    let capacity = pool.settings.users / pool.servers.len() + 1;
    draw_sessions(sketch, shelf.inset(sketch.space.tiny), &sessions, capacity, hue(server));
}

fn draw_store(sketch: &mut Sketch, lane: &Lane) {
    let store = lane.plan.store;
    if lane.plan.form == Form::Rows {
        for (server, places) in lane.plan.server_places.iter().enumerate() {
            let style = if lane.is_chosen(server) {
                Style::line(hue(server), THICK)
            } else {
                Style::line(QUIET, THIN)
            };
            sketch
                .path(&Path::at(places.count.right_middle()).sweep_to(store.left_middle()), style);
        }
    }
    sketch.database(store, Look::Plain, "");
    sketch.label(
        Text::name("Shared store").or("Store").small(),
        Place::above(store).within(store.w + sketch.em),
    );

    let logged_in =
        lane.pool.users.iter().enumerate().filter(|(_, state)| state.connection.is_some());
    let sessions: Vec<_> = logged_in.map(|(user, _)| (user, Look::Solid(Token::Soft))).collect();
    let lid = (store.w / 3.0).min(store.h / 3.0);
    let (_, below_lid) = store.split_top(lid);
    let (body, _) = below_lid.split_bottom(lid / 3.0);
    let inside = body.inset(sketch.space.small);
    draw_sessions(sketch, inside, &sessions, lane.pool.settings.users, Token::Soft);
}

/// A card with its user's number for each session, or a pile of dots if cards would be too small.
/// The store has no server's colour, and shows the users themselves.
fn draw_sessions(
    sketch: &mut Sketch,
    area: Area,
    sessions: &[(usize, Look)],
    capacity: usize,
    colour: Token,
) {
    const MIN_CARD_SIZE: Em = Em(1.1);
    const MAX_CARD_SIZE: Em = Em(2.0);
    /// With more sessions, no grid is even tried.
    const MOST_CARDS: usize = 60;
    let em = sketch.em;
    let capacity = capacity.max(sessions.len());
    let grid = area.packed(capacity.min(MOST_CARDS), 1.0, 0.0);
    let step = grid.cell(0).shorter_side().min(MAX_CARD_SIZE * em);
    if step < MIN_CARD_SIZE * em || capacity > MOST_CARDS {
        let kept = sessions.iter().filter(|(_, look)| matches!(look, Look::Solid(_))).count();
        return sketch.pile(area, kept, capacity, DOT_RADIUS * em, colour);
    }

    let cards = Area::around(area.middle(), step * grid.columns as f32, step * grid.rows as f32);
    for ((user, look), cell) in
        sessions.iter().zip(cards.grid(grid.columns, grid.rows, 0.0).cells())
    {
        let is_shared_store = colour == Token::Soft;
        if is_shared_store {
            sketch.person(cell.middle(), cell.inset(sketch.space.tiny).h, Token::Green);
            continue;
        }
        let number = (user + 1).to_string();
        let text = Text::new(&number).small().ink(look.text()).optional();
        // Two digits need the whole of a small card.
        let is_full = sketch.width_of(&text) + 2.0 * sketch.space.tiny > step;
        let card = if is_full { cell } else { cell.inset(sketch.space.tiny) };
        sketch.rect(card, step / 5.0, look.style());
        if matches!(look, Look::Ghost(_)) {
            sketch.line(card.bottom_left(), card.top_right(), Style::line(faded(Token::Red), THIN));
        }
        sketch.label(if is_full { text } else { text.bold() }, Place::inside(cell));
    }
}
