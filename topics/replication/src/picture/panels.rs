//! The optional slim panels below the servers' rows. One is a chart of the lag over time. The
//! others are horizontal bars of time, divided into phases (*legs*): the trip of a write, a time
//! without a leader, and a leader's freeze beside the failure timeout.

use super::Stage;
use super::layout::{Arrangement, Panels};
use super::markers::Marker;
use crate::World;
use crate::clients::Write;
use crate::history::{KEPT_FOR, Sample, Trouble};
use crate::model::Commit;
use crate::record::{Freeze, Outage, slowest_follower};
use draw::scene::Token;
use explainer::words::milliseconds;
use sim::{MS, Micros};
use sketch::sizes::{CELL_CORNER, MEDIUM};
use sketch::{
    Area, Band, Em, Look, Place, Series, Sketch, Style, Text, TimeChart, TimeScale, Track,
};

pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    let Panels { outage, trip, lag, freeze } = stage.layout.panels;
    if !outage.is_empty() {
        draw_outage(sketch, stage.world, outage);
    }
    if !trip.is_empty() {
        draw_trip(sketch, stage, trip);
    }
    if !freeze.is_empty() {
        draw_freeze(sketch, stage.world, freeze);
    }
    if !lag.is_empty() {
        draw_lag_chart(sketch, stage.world, lag);
    }
}

fn draw_lag_chart(sketch: &mut Sketch, world: &World, area: Area) {
    const MIN_SPAN: Micros = 750 * MS;
    const STEP: Micros = 10 * MS;
    let now = world.now;
    let history = &world.record.history;
    let from = now.saturating_sub(KEPT_FOR);
    let to = now.max(MIN_SPAN);
    let moments = (from.div_ceil(STEP)..=now / STEP).map(|index| index * STEP).chain([now]);
    let samples: Vec<_> = moments.map(|at| (at, history.at(at))).collect();
    let values: Vec<_> = samples.iter().map(|(at, sample)| (*at, f64::from(sample.lag))).collect();

    // Consecutive samples with the same trouble form one shaded band.
    let mut bands: Vec<Band> = Vec::new();
    for ((from, sample), (to, _)) in samples.iter().zip(samples.iter().skip(1)) {
        let label = match sample.trouble {
            Some(Trouble::NoLeader) => "no leader",
            Some(Trouble::Cut) => "partition",
            Some(Trouble::Overload) => "overload",
            None => continue,
        };
        match bands.last_mut().filter(|band| band.label == label && band.until == *from) {
            Some(band) => band.until = *to,
            None => bands.push(Band { from: *from, until: *to, label }),
        }
    }

    let label = slowest_follower(world)
        .map(|(_, lag)| format!("{lag} behind"))
        .unwrap_or("no follower".into());
    let series =
        [Series { label: &label, colour: Token::Orange, is_filled: true, values: &values }];
    let title = "slowest follower’s lag, in writes";
    // A lag of one or two writes looks small.
    let least_top = 10.0;
    sketch.time_chart(
        area,
        &TimeChart { title, from, to, series: &series, least_top, limit: None, bands: &bands },
    );
}

/// A stretch of time in a bar. It begins where the leg before it ends.
struct Leg {
    name: &'static str,
    until: Micros,
    look: Look,
}

/// A bar of legs under a title. The first leg starts at `began`, and `scale` is the time that fills
/// the whole width.
fn draw_bar(
    sketch: &mut Sketch,
    area: Area,
    title: &str,
    began: Micros,
    legs: &[Leg],
    scale: Micros,
) {
    const MAX_BAR_HEIGHT: Em = Em(1.9);
    let bar = Track::rest().at_most(MAX_BAR_HEIGHT * sketch.em);
    let [heading, bar] = area.split_bottom(sketch.space.small).0.rows(0.0, [sketch.lines(1), bar]);
    sketch.label(Text::name(title).small(), Place::starting_at(heading.left_middle()));
    sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(Token::Wash));
    let scale = TimeScale { plot: bar, from: began, to: began + scale.max(1) };
    let mut from = began;
    for leg in legs {
        let piece = scale.during(from, leg.until, bar).split_right(MEDIUM).0;
        if !piece.is_empty() {
            sketch.labelled_bar(piece, leg.look, Text::new(leg.name).small().optional());
        }
        from = leg.until;
    }
}

/// Where the time of the latest write went. With automatic writes, it shows the latest that has its
/// ack.
fn draw_trip(sketch: &mut Sketch, stage: &Stage, area: Area) {
    const SEARCHED: usize = 300;
    let world = stage.world;
    let writes = &stage.world.record.writes;
    let newest_first = (1..writes.len() as u32 + 1).rev().zip(writes.iter().rev()).take(SEARCHED);
    let mut shown = newest_first
        .filter(|(_, write)| stage.has_no_automatic_writes() || write.acknowledged.is_some());
    let Some((value, write)) = shown.next() else {
        return draw_bar(sketch, area, "No write has been sent yet", 0, &[], 1);
    };
    let took = write.acknowledged.unwrap_or(world.now) - write.sent;

    // The bar has room for a synchronous write: four messages and two flushes.
    let usual = 4 * world.settings.mean_delay.micros() + 2 * world.settings.flush_time.micros();
    let title = match write.acknowledged {
        Some(_) => format!("Write v{value} took {}", milliseconds(took)),
        None => format!("Write v{value} has no ack after {}", milliseconds(took)),
    };
    draw_bar(sketch, area, &title, write.sent, &legs(stage, value, write), usual.max(took));
}

/// The legs of a write's trip, as far as it has come.
fn legs(stage: &Stage, value: u32, write: &Write) -> Vec<Leg> {
    let world = stage.world;
    let leader = write.leader;
    let end = write.acknowledged.unwrap_or(world.now);
    // How long a log must be to hold the write. No log reaches that if the leader lacks the write.
    let index = stage.server(leader).and_then(|server| server.index_of(value));
    let position = index.map_or(u32::MAX, |index| index as u32 + 1);

    // The first moment during the write at which a condition held.
    let first_time = |has_happened: &dyn Fn(&Sample) -> bool| {
        let mut samples = world.record.history.since(write.sent).take_while(|(at, _)| *at <= end);
        samples.find(|(_, sample)| has_happened(sample)).map(|(at, _)| *at)
    };

    // When enough followers had got as far as `marker` with the write.
    let at_followers = |marker: Marker| {
        let others = || (0..world.settings.servers()).filter(|id| *id != leader);
        let have = |sample: &Sample| {
            others().filter(|id| marker.position()(sample.of(*id)) >= position).count()
        };
        first_time(&|sample| have(sample) >= world.settings.confirmations)
    };

    // Each stage has a name, a look, and its end if it has ended.
    let message = Look::Plain;
    let disk = Look::Tinted(Token::Blue);
    let mut stages =
        vec![("request", message, first_time(&|sample| sample.of(leader).received >= position))];
    if write.commit != Commit::Off {
        stages.push(("disk", disk, first_time(&|sample| sample.of(leader).on_disk >= position)));
    }
    let released = first_time(&|sample| sample.of(leader).acknowledged >= position);
    if let Some(marker) = Marker::of(write.commit) {
        let wait = Look::Tinted(Token::Orange);
        let received = at_followers(Marker::Received)
            .filter(|at| released.is_none_or(|released| *at <= released));
        if stage.layout.arrangement == Arrangement::Wide && received.is_some() {
            stages.push(("copy", wait, received));
            if marker != Marker::Received {
                stages.push(("disk", wait, at_followers(Marker::OnDisk)));
            }
            if marker == Marker::Applied {
                stages.push(("apply", wait, at_followers(Marker::Applied)));
            }
            stages.push(("confirm", wait, released));
        } else {
            stages.push(("waiting for a follower", wait, released));
        }
    }

    // No stage lasts beyond the moment at which the ack left the leader.
    let held_until = released.unwrap_or(end);
    let until = |at: Option<Micros>| at.unwrap_or(held_until).min(held_until);
    let mut legs: Vec<_> =
        stages.into_iter().map(|(name, look, at)| Leg { name, until: until(at), look }).collect();
    legs.push(Leg { name: "ack", until: end, look: Look::Tinted(Token::Green) });
    legs
}

fn draw_outage(sketch: &mut Sketch, world: &World, area: Area) {
    let Some(Outage { began, noticed, ended }) = world.record.last_outage else {
        return draw_bar(sketch, area, "0\u{a0}ms without a leader", 0, &[], 1);
    };
    let end = ended.unwrap_or(world.now);
    let is_manual = world.settings.failover_voters().is_empty();
    let legs = [
        Leg {
            name: if is_manual { "waiting for you" } else { "timeout" },
            until: noticed.unwrap_or(end),
            look: Look::Tinted(Token::Red),
        },
        Leg { name: "choosing", until: end, look: Look::Tinted(Token::Orange) },
    ];
    let usual = world.settings.failure_timeout.micros() + 5 * world.settings.mean_delay.micros();
    let title = format!("{} without a leader", milliseconds(end - began));
    draw_bar(sketch, area, &title, began, &legs, usual.max(end - began));
}

/// The silence of a frozen leader, above the timeout that has to outlast it.
fn draw_freeze(sketch: &mut Sketch, world: &World, area: Area) {
    let timeout = world.settings.failure_timeout.micros();
    let scale = world
        .record
        .last_freeze
        .map_or(0, |freeze| freeze.until - freeze.silent_since)
        .max(timeout);
    if let Some(Freeze { leader, silent_since, began, until }) = world.record.last_freeze {
        let legs = [
            Leg { name: "", until: began, look: Look::Plain },
            Leg { name: "frozen", until: until.min(world.now), look: Look::Tinted(Token::Red) },
        ];
        let title = format!("No heartbeat from {}", world.name(leader));
        draw_bar(sketch, area.row(0, 2), &title, silent_since, &legs, scale);
    } else {
        draw_bar(sketch, area.row(0, 2), "No leader has frozen yet", 0, &[], scale);
    }
    let wait = Leg { name: "timeout", until: timeout, look: Look::Tinted(Token::Orange) };
    draw_bar(
        sketch,
        area.row(1, 2),
        &format!("The manager waits {}", milliseconds(timeout)),
        0,
        &[wait],
        scale,
    );
}
