//! Adds to a key's lanes (`lanes.rs`) how long its cache entry was stale, and what ended that: the
//! time to live, a delete, or the change log. The stale time is shaded, and a bracket shows the
//! time to live.

use super::lanes::Lanes;
use super::pieces::WRITE;
use crate::settings::WriteStrategy;
use crate::types::{EntryState, KeyId};
use crate::wording::rounded_time;
use crate::world::World;
use draw::scene::Token;
use sim::Micros;
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT, THIN};
use sketch::{Area, FAULT_SHADE, Look, Path, Place, Sketch, Style, Text, TimeScale};

/// The limit on the changes to the entry that are drawn, and on the commits.
const MOST_SHOWN: usize = 24;

/// Draws behind the lanes, and so has to be called before them.
pub fn draw(sketch: &mut Sketch, lanes: &Lanes) {
    let Lanes { world, key, at, scale, cache, database, .. } = *lanes;
    let settings = world.settings();
    let line = LINE_HEIGHT * sketch.em;
    let mut until = at;

    // The changes come from the newest to the oldest, so an expiry comes before its store.
    let mut has_expired = false;
    for change in world.entry_changes_of(key).take(MOST_SHOWN) {
        match change.state {
            EntryState::Stale(_) => {
                let readers = lanes.clients.last().map_or(cache, |row| row.union(cache));
                sketch.rect(
                    scale.during(change.at, until, readers),
                    0.0,
                    Style::filled(FAULT_SHADE),
                );
            }
            EntryState::Stored(..)
                if has_expired || (change.previous == 0 && !settings.write.deletes()) =>
            {
                let row =
                    Area { y: cache.bottom() + sketch.space.tiny, h: sketch.space.small, ..cache };
                draw_bracket(sketch, scale, row, change.at, settings.ttl.micros());
            }
            other => has_expired = other == EntryState::Expired,
        }
        until = change.at;
    }

    if settings.write != WriteStrategy::ChangeLog {
        return;
    }
    for commit in world.commits_of(key).take(MOST_SHOWN) {
        let row = Area { y: database.y - line, h: line, ..database };
        let lag =
            scale.during(commit.at, at.min(commit.at + settings.change_log_lag.micros()), row);
        sketch.card(lag, CELL_CORNER * sketch.em, Look::Tinted(WRITE));
        sketch.label(
            Text::name("in the change log").or("change log").or("log").small().optional(),
            Place::inside(lag),
        );
    }
}

/// Draws a bracket over an entry's time to live, with an arrow if it ends beyond the axis.
fn draw_bracket(sketch: &mut Sketch, scale: TimeScale, row: Area, stored: Micros, ttl: Micros) {
    let life = scale.during(stored, stored + ttl, row);
    if life.is_empty() {
        return;
    }
    let style = Style::line(Token::Ink, THIN);
    let open = Path::at(life.top_left()).line_to(life.bottom_left()).line_to(life.bottom_right());
    if scale.shows(stored + ttl) {
        sketch.path(&open.line_to(life.top_right()), style);
    } else {
        sketch.arrow_along(&open, style);
    }
    let words = format!("TTL {}", rounded_time(ttl as f64));
    sketch.label(
        Text::name(&words).or("TTL").small().on_patch().optional(),
        Place::below(life).within(life.w),
    );
}

pub fn note(world: &World, key: KeyId) -> Option<String> {
    stale_stretch(world, key).or_else(|| refusal(world, key))
}

/// Whose price the cache has refused, because a write had cancelled the lease.
fn refusal(world: &World, key: KeyId) -> Option<String> {
    if world.stats().refused_sets == 0 {
        return None;
    }
    let mut latest = world.requests.iter().rev().take(MOST_SHOWN);
    let read = latest
        .find(|request| request.key == key && request.is_lease_revoked && !request.is_open())?;
    Some(format!(
        "{}’s lease was cancelled, so the cache refused the old {}.",
        world.naming.client(read.client),
        world.naming.value(key, read.version)
    ))
}

/// How long the latest stale stretch lasted, and what ended it. `None` until it has ended.
fn stale_stretch(world: &World, key: KeyId) -> Option<String> {
    // The changes come newest first, so the one just before a stale state is what ended it.
    let mut end = None;
    for change in world.entry_changes_of(key).take(MOST_SHOWN) {
        if !matches!(change.state, EntryState::Stale(_)) {
            end = Some(change);
            continue;
        }
        let cause = match end?.state {
            EntryState::Expired => "it expired",
            EntryState::Deleted if world.settings().write == WriteStrategy::ChangeLog => {
                "the log’s delete came"
            }
            EntryState::Deleted => "the writer deleted it",
            _ => return None,
        };
        return Some(format!(
            "The entry was stale for {}, until {cause}.",
            rounded_time((end?.at - change.at) as f64)
        ));
    }
    None
}
