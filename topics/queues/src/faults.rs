//! The plan for the failure search, which tries many random runs to find one that breaks a
//! guarantee, such as "no accepted message is lost".
//!
//! The plan lists the guarantees, the producer's bursts and the faults to inject. An `Episode` is a
//! short sequence of related moves, such as a crash and a restart. A `Remedy` is a change of
//! settings that may restore a guarantee.

use crate::picture::Extra;
use crate::readouts::Invariant;
use crate::settings::{Ack, Action, Overflow, Setting, Settings};
use explainer::Player;
use explainer::faults::{
    Episode, FaultKind, Guarantee, Move, Plan, Remedy, logged_sentence, settings_of,
};
use explainer::settings::Choice;
use explainer::words::{count, listed};
use flow::{MAX_BURST_SIZE, MAX_SLOWDOWN, Pattern, Place};
use sim::{MS, Micros, SECOND};

/// A higher rate would cut the run short, even without regular traffic.
const MAX_RATE: u64 = 100;
/// How many messages of a large burst go to each consumer that has no prefetch limit.
const HELD_WITHOUT_LIMIT: usize = 5;
const MIN_RUN_DURATION: Micros = 5 * SECOND;
/// How long after a violation the picture of a finding is taken.
const SHOWN_AFTER: Micros = 600 * MS;

pub fn plan(run: &dyn Player) -> Result<Plan, String> {
    let settings: Settings = settings_of(run);
    let work = settings.service_time.micros() + settings.batch_overhead.micros();
    // A real consumer always needs some time for its ack, and can crash within it.
    let ack_delay = settings.ack_delay.micros().max(work / 4).max(2 * MS);
    let linger = if settings.batch_size > 1 { settings.linger.micros() } else { 0 };

    // About how long one message takes from its publication to its ack.
    let delivery = linger + work + ack_delay;
    let timeout = if settings.is_sqs() { settings.visibility_timeout.micros() } else { 0 };
    let run_length = MIN_RUN_DURATION + 2 * timeout + 3 * delivery;

    // A burst that is large enough to fill all consumers and then overflow the queue.
    let prefetch = if settings.prefetch == 0 { HELD_WITHOUT_LIMIT } else { settings.prefetch };
    let held = settings.workers * prefetch.max(settings.batch_size);
    let overflowing = ((held + settings.queue_limit + 2) as u32).min(MAX_BURST_SIZE);
    let send = |size: u32| {
        vec![
            Move::ordinary(Action::Burst(size), count(size as usize, "message"))
                .about(Place::Clients.subject()),
        ]
    };
    // The factor at which the work takes one and a half visibility timeouts.
    let slowdown = (3 * timeout / 2).div_ceil(work) as u32;

    Ok(Plan {
        setup: setup(&settings),
        workload_settings: vec![
            Setting::Pattern.to(Pattern::Manual),
            Setting::Rate.to(settings.rate.min(MAX_RATE)),
            Setting::AckDelay.to(ack_delay / MS),
            Setting::RunLength.to(run_length / SECOND),
        ],
        guarantees: guarantees(&settings),
        workload: vec![send(1), send(1), send(overflowing)],
        operations: 2,
        faults: faults(&settings, delivery, slowdown),
        most_faults: 5,
        window: SECOND..SECOND + 3 * delivery,
        sentence: logged_sentence,
    })
}

/// The settings in one line, for the search's report.
fn setup(settings: &Settings) -> String {
    let ack = if settings.ack == Ack::AfterWork { "ack after the work" } else { "ack on delivery" };
    let storage = if settings.is_sqs() || settings.survives_restart() {
        ""
    } else {
        ", messages not on disk"
    };
    let duplicates = if settings.skips_duplicates { ", duplicates skipped" } else { "" };
    format!(
        "{}, {}, {ack}{storage}{duplicates}",
        settings.broker.label(),
        count(settings.workers, "consumer")
    )
}

/// The kinds of fault. Those without episodes are not simulated. `slowdown` makes a consumer slower
/// than the visibility timeout.
fn faults(settings: &Settings, delivery: Micros, slowdown: u32) -> Vec<FaultKind> {
    let mut crashes = Vec::new();
    let mut slowdowns = Vec::new();
    for (number, index) in (1..).zip(0..settings.workers * settings.subscribers) {
        let label = |verb| format!("{} {verb}", Place::letter(index));
        let consumer = Place::Station(index).subject();
        crashes.push(vec![
            Move::fault(Action::Crash(number), label("crashes")).about(consumer),
            Move::ordinary(Action::Restart(number), label("restarts"))
                .about(consumer)
                .after(delivery..2 * delivery),
        ]);
        let slow = Action::Slow(number, slowdown.clamp(2, MAX_SLOWDOWN));
        slowdowns.push(vec![Move::fault(slow, label("slows down")).about(consumer)]);
    }

    let restart =
        Move::fault(Action::RestartBroker, "Broker restart").about(Place::Gate(0).subject());
    let kind = |name, episodes: Vec<Episode>| FaultKind { name, is_default: true, episodes };
    vec![
        kind("consumer crashes", crashes),
        kind("slow consumers", slowdowns),
        kind("broker restarts", if settings.is_sqs() { Vec::new() } else { vec![vec![restart]] }),
        kind("lost disks", Vec::new()),
        kind("duplicates from the producer or broker", Vec::new()),
    ]
}

fn guarantees(settings: &Settings) -> Vec<Guarantee> {
    let key_of = |part: Extra| Extra::PARTS[part as usize].key;
    let parts = vec![key_of(Extra::Acks), key_of(Extra::Ledger)];
    let guarantee = |invariant: Invariant, title, remedies| Guarantee {
        check: invariant.key(),
        title,
        parts: parts.clone(),
        shown_after: SHOWN_AFTER,
        remedies,
        ..Guarantee::default()
    };
    let skipping = Remedy::new("duplicates skipped", vec![Setting::SkipsDuplicates.to(true)]);
    let mut guarantees = vec![
        guarantee(Invariant::Processed, "No accepted message is lost", remedies_for_loss(settings)),
        guarantee(Invariant::Charged, "No customer is charged twice", vec![skipping]),
    ];
    // With other settings, this check cannot fail.
    if settings.promises_order() {
        guarantees.push(guarantee(Invariant::Order, "A user’s messages stay in order", Vec::new()));
    }
    guarantees
}

/// Each missing safeguard alone, and then all of them together.
fn remedies_for_loss(settings: &Settings) -> Vec<Remedy> {
    let mut remedies = Vec::new();
    if settings.ack == Ack::OnDelivery {
        remedies.push(Remedy::new("an ack after the work", vec![Setting::Ack.to(Ack::AfterWork)]));
    }
    if !settings.is_sqs() && !settings.survives_restart() {
        remedies.push(Remedy::new(
            "messages on disk",
            vec![Setting::DurableQueue.to(true), Setting::PersistentMessages.to(true)],
        ));
    }
    if settings.has_limit() && settings.overflow == Overflow::DropHead {
        remedies.push(Remedy::new("back-pressure", vec![Setting::Overflow.to(Overflow::Block)]));
    }
    if !settings.has_dead_letter_queue()
        && let Some(limit) = settings.delivery_limit()
    {
        remedies
            .push(Remedy::new("a dead-letter queue", vec![Setting::MaxDeliveries.to(limit - 1)]));
    }
    if remedies.len() > 1 {
        let name = listed(&remedies.iter().map(|remedy| remedy.name.as_str()).collect::<Vec<_>>());
        remedies.push(Remedy::new(
            &name,
            remedies.iter().flat_map(|remedy| remedy.settings.clone()).collect(),
        ));
    }
    remedies
}
