//! Detects that the workload (the random requests) ends before the effect of a setting or a fault
//! can show, and draws a warning about that with a button that changes the settings.

use super::Picture;
use crate::settings::{Setting, Settings, WriteStrategy};
use crate::types::EntryState;
use crate::wording::rounded_time;
use crate::world::World;
use draw::scene::Token;
use explainer::Assignment;
use sim::{MS, Micros, SECOND};
use sketch::sizes::{CELL_CORNER, PILL_HEIGHT};
use sketch::{Em, Place, Size, Sketch, Style, Text, Track, tint};

/// From this width on, the warning needs only one line.
const WIDE: Em = Em(52.0);
/// The workload must last at least this many times as long as a miss. The button makes it last
/// `AMPLE_MISSES` times as long.
const LEAST_MISSES: Micros = 3;
const AMPLE_MISSES: Micros = 20;

/// What the workload is too short for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Shortfall {
    /// A node or the database has gone down, come back or been emptied at this moment, after the
    /// last request.
    Fault(Micros),
    /// A single miss takes a large part of the workload's time.
    Misses,
    /// The replica or the change log is this far behind.
    Lag(Micros),
    /// No entry expires before the end.
    Expiry,
}

impl Shortfall {
    pub fn of(world: &World) -> Option<Shortfall> {
        let settings = world.settings();
        let length = settings.workload_length();
        let can_grow = settings.rate > 0 && length == settings.duration.micros();

        // The time of the latest fault.
        let emptied = world
            .entry_changes()
            .last()
            .filter(|change| change.state == EntryState::Emptied)
            .map(|change| change.at);
        let fault = world
            .nodes
            .iter()
            .map(|node| node.since)
            .chain(emptied)
            .fold(world.db.since, Micros::max);

        let log_lag = if settings.write_strategy() == WriteStrategy::ChangeLog {
            settings.change_log_lag.micros()
        } else {
            0
        };
        let lag = log_lag.max(settings.replica_lag.micros());

        if can_grow && fault >= length {
            Some(Shortfall::Fault(fault))
        } else if can_grow && length < LEAST_MISSES * settings.miss_time() {
            Some(Shortfall::Misses)
        } else if can_grow && length <= lag {
            Some(Shortfall::Lag(lag))
        } else if settings.ends_before_expiry() {
            Some(Shortfall::Expiry)
        } else {
            None
        }
    }

    /// The change of a setting that the warning's button makes.
    pub fn remedy(self, settings: &Settings) -> Assignment {
        let from = match self {
            Shortfall::Expiry => return Setting::IsSteady.to(true),
            Shortfall::Fault(at) => at,
            Shortfall::Lag(lag) => 2 * lag,
            Shortfall::Misses => settings.ttl.micros(),
        };
        let length = (from + AMPLE_MISSES * settings.miss_time()).next_multiple_of(SECOND);
        Setting::Duration.to(length.min(sim::time::MAX) / MS)
    }

    fn warning(self, settings: &Settings) -> Text {
        let run = rounded_time(settings.workload_length() as f64);
        let (name, short_name, time) = match self {
            Shortfall::Fault(_) => {
                return Text::new(&format!("The workload had already ended, at {run}."));
            }
            Shortfall::Misses => ("cache miss", "miss", settings.miss_time()),
            Shortfall::Lag(lag) => ("lag", "lag", lag),
            Shortfall::Expiry => ("time to live", "TTL", settings.ttl.micros()),
        };
        let time = rounded_time(time as f64);
        Text::new(&format!("A workload of {run} is too short for a {name} of {time}."))
            .or(&format!("{run} is too short for a {short_name} of {time}."))
    }
}

pub fn track(sketch: &Sketch) -> Track {
    let lines = if sketch.stage().w < WIDE * sketch.em { 1.8 } else { 1.3 };
    Track::fixed(lines * (PILL_HEIGHT * sketch.em))
}

pub fn draw(sketch: &mut Sketch, Picture { world, layout, .. }: &Picture) {
    let Some(shortfall) = Shortfall::of(world) else { return };
    if layout.short_run.is_empty() {
        return;
    }
    sketch.rect(layout.short_run, CELL_CORNER * sketch.em, Style::filled(tint(Token::Orange)));
    let name = match shortfall {
        Shortfall::Expiry if sketch.size == Size::Phone => "Steady state",
        Shortfall::Expiry => "Show the steady state",
        Shortfall::Fault(_) | Shortfall::Misses | Shortfall::Lag(_) => "Run longer",
    };
    let name = Text::name(name).small().ink(Token::Blue.text_on());
    let tracks = [Track::rest(), Track::fixed(sketch.width_of(&name) + sketch.em)];
    let [words, button] =
        layout.short_run.padded(sketch.space.small, 0.0).columns(sketch.space.small, tracks);
    let button = button.flattened_to(PILL_HEIGHT * sketch.em);
    sketch.rect(button, button.h, Style::filled(Token::Blue));
    sketch.label(name, Place::inside(button));
    sketch.label(shortfall.warning(world.settings()).small().wrapping(), Place::left_in(words));
}
