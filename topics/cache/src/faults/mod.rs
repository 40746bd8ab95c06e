//! The guarantees, the workload and the faults for “Try to break it”. All requests are for one key,
//! so that they race.

mod products;

pub use products::ORIGIN;

use crate::actions::MAX_PAUSE_MS;
use crate::naming::default_client;
use crate::observer::Invariant;
use crate::picture::Extra;
use crate::settings::{
    Action, CapacityUnit, Loads, Placement, Product, Setting, Settings, WriteStrategy,
};
use crate::subjects::SubjectKind;
use crate::subjects::{DB, client, node};
use crate::types::{ClientId, NodeId};
use explainer::faults::{
    Episode, FaultKind, Guarantee, Move, Plan, Remedy, logged_sentence, settings_of,
};
use explainer::words::listed;
use explainer::{Assignment, Event, OptionalPart, Player, SettingRules, SettingsSchema};
use sim::{MS, Micros};

const KEY: u32 = 1;
/// Two are enough for a race.
const MOST_CLIENTS: usize = 2;
// With more of these, the picture has no room for prices.
const MOST_ENTRIES: u64 = 8;
const MOST_KEYS: u32 = 24;
const START: Micros = 10 * MS;
/// The time in which episodes begin, and the length of a short pause, in multiples of the time of a
/// miss.
const WINDOW_MISSES: Micros = 8;
const PAUSE_MISSES: Micros = 3;
const SLOWDOWN: u32 = 5;

pub fn plan(run: &dyn Player) -> Result<Plan, String> {
    let settings: Settings = settings_of(run);
    if settings.is_local() && settings.write == WriteStrategy::Back {
        return Err("Local caches have no write-back here. Choose another write strategy.".into());
    }
    let miss = settings.miss_time();
    let mut workload = Vec::new();
    for one in clients(&settings) {
        workload.push(vec![read(one)]);
        for other in clients(&settings) {
            workload.push(vec![write(one), read(other).after(0..3 * miss)]);
        }
        // A late read meets what a race, a delayed store or a lagging copy has left behind.
        let delay = settings.store_delay.max(settings.replica_lag).micros();
        workload.push(vec![read(one), read(one).after(delay..delay + WINDOW_MISSES * miss)]);
    }
    Ok(Plan {
        setup: setup(&settings),
        workload_settings: workload_settings(&settings),
        guarantees: guarantees(&settings),
        workload,
        operations: 2,
        faults: faults(&settings),
        most_faults: 3,
        window: START..START + WINDOW_MISSES * miss,
        sentence,
    })
}

fn clients(settings: &Settings) -> std::ops::Range<ClientId> {
    0..settings.clients.min(MOST_CLIENTS) as ClientId
}

fn label(id: ClientId, verb: &str) -> String {
    format!("{} {verb}", default_client(id.into(), false))
}

fn read(id: ClientId) -> Move {
    Move::ordinary(Action::Read(u32::from(id) + 1, KEY), label(id, "reads")).about(client(id))
}

fn write(id: ClientId) -> Move {
    Move::ordinary(Action::Write(u32::from(id) + 1, KEY), label(id, "writes")).about(client(id))
}

fn setup(settings: &Settings) -> String {
    let mut words = Vec::new();
    for setting in [
        Setting::Product,
        Setting::Read,
        Setting::Write,
        Setting::Placement,
        Setting::Loads,
        Setting::Ttl,
        Setting::ReplicaLag,
        Setting::StalenessBound,
    ] {
        let spec = &Settings::SCHEMA[setting as usize];
        let value = settings.get(setting as usize);
        let is_main = matches!(setting, Setting::Read | Setting::Write | Setting::StalenessBound);
        if settings.matters(setting) && (is_main || value != spec.default) {
            let is_choice = matches!(spec.kind, explainer::Kind::Choice(_));
            words.push(if is_choice {
                spec.show(value)
            } else {
                format!("{} {}", spec.label, spec.show(value))
            });
        }
    }
    words.join(" · ")
}

fn workload_settings(settings: &Settings) -> Vec<Assignment> {
    let mut all = vec![
        Setting::Rate.to(0),
        Setting::BurstInterval.to(0),
        Setting::WarmUpRequests.to(0),
        Setting::CrashAt.to(0),
        Setting::IsSteady.to(false),
        Setting::ChecksFreshness.to(true),
        Setting::ComparesWrites.to(false),
        Setting::Clients.to(settings.clients.min(MOST_CLIENTS)),
        Setting::Keys.to(settings.keys.min(MOST_KEYS)),
    ];
    if settings.capacity_unit == CapacityUnit::Entries {
        all.push(Setting::Capacity.to(settings.capacity.min(MOST_ENTRIES)));
    }
    all
}

/// Each order of two overlapping requests with a write among them, and then a read by either
/// client.
fn races(settings: &Settings) -> Vec<[Move; 3]> {
    let other = clients(settings).end - 1;
    let pairs = [[read(0), write(other)], [write(0), read(other)], [write(0), write(other)]];
    pairs
        .iter()
        .flat_map(|[first, second]| {
            clients(settings).map(|id| [first.clone(), second.clone(), read(id)])
        })
        .collect()
}

/// The first client stops in the middle of a request, for a short time or beyond the staleness
/// bound.
fn pauses(settings: &Settings) -> Vec<Episode> {
    let miss = settings.miss_time();
    let mut all = Vec::new();
    for length in [PAUSE_MISSES * miss, settings.staleness_bound.micros() + 2 * miss] {
        let ms = (length / MS).next_multiple_of(10).min(MAX_PAUSE_MS.into());
        let pause = Move::fault(Action::Pause(1, ms as u32), label(0, "pauses"))
            .about(client(0))
            .after(0..miss);
        for [first, second, last] in races(settings) {
            all.push(vec![
                first,
                pause.clone(),
                second.after(0..miss),
                last.after(ms * MS..ms * MS + miss),
            ]);
        }
    }
    all
}

fn faults(settings: &Settings) -> Vec<FaultKind> {
    let miss = settings.miss_time();
    // The fault comes alone, or it hits only the first request of a race.
    let outage = |fault: Move, end: Move, subject| {
        let [fault, end] = [fault, end].map(|it| it.about(subject));
        let soon = |it: Move| it.after(MS..miss / 2);
        let mut all = vec![vec![fault.clone(), end.clone().after(MS..2 * miss)]];
        for [first, second, last] in races(settings) {
            all.push(vec![
                fault.clone(),
                soon(first),
                soon(end.clone()),
                soon(second),
                last.after(miss..WINDOW_MISSES * miss),
            ]);
        }
        all
    };
    let shards = if settings.cached() && !settings.is_local() { settings.nodes } else { 0 };
    let crashes = (1..=shards).flat_map(|number| {
        outage(
            Move::fault(Action::Crash(number), "cache crashes"),
            Move::ordinary(Action::Restart(number), "cache is back"),
            node(number as NodeId - 1),
        )
    });
    let slow = outage(
        Move::fault(Action::Slowdb(SLOWDOWN), "slow database"),
        Move::ordinary(Action::Slowdb(1), "fast again"),
        DB,
    );
    let down = outage(
        Move::fault(Action::Dbdown, "database down"),
        Move::ordinary(Action::Dbup, "database back"),
        DB,
    );
    let lost = if settings.sends_deletes() {
        vec![vec![Move::fault(Action::LoseDelete, "lost delete")]]
    } else {
        Vec::new()
    };
    let kind = |name, episodes: Vec<Episode>| FaultKind { name, is_default: true, episodes };
    vec![
        kind("paused servers", pauses(settings)),
        kind("cache crashes", crashes.collect()),
        kind("slow queries", slow),
        kind("database outages", down),
        FaultKind { is_default: settings.lost_deletes > 0, ..kind("lost deletes", lost) },
        kind("server crashes", Vec::new()),
        kind("network partitions", Vec::new()),
    ]
}

fn guarantees(settings: &Settings) -> Vec<Guarantee> {
    // By then, the cache has stored what a stale read has loaded.
    let shown_after = settings.within_limits().to_cache();
    let guarantee = |check: Invariant, title, remedies| {
        let parts = vec![Extra::WriteSteps.key()];
        let mut guarantee = Guarantee {
            check: check.key(),
            title,
            parts,
            shown_after,
            remedies,
            ..Guarantee::default()
        };
        if settings.product != Product::None {
            products::adapt(&mut guarantee, check, settings);
        }
        guarantee
    };
    let through = Remedy::new("write-through", vec![Setting::Write.to(WriteStrategy::Through)]);
    let expiry =
        Remedy::new("a TTL within the bound", vec![Setting::Ttl.to(ttl_within_bound(settings))]);
    vec![
        guarantee(
            Invariant::Fresh,
            "A read sees the latest write",
            remedies_for_stale_reads(settings),
        ),
        guarantee(
            Invariant::ReadYourWrites,
            "You see your own writes",
            remedies_for_stale_reads(settings),
        ),
        guarantee(Invariant::Durable, "No acknowledged write is lost", vec![through]),
        guarantee(Invariant::Bounded, "A stale entry leaves in time", vec![expiry]),
    ]
}

/// In ms, with room for its jitter.
fn ttl_within_bound(settings: &Settings) -> u64 {
    (settings.staleness_bound.0 * 100 / (100 + settings.ttl_jitter.0)).max(1)
}

/// Each step towards the design of the Memcache paper, and then all of them together.
fn remedies_for_stale_reads(settings: &Settings) -> Vec<Remedy> {
    let changes = [
        (settings.is_local(), "a shared cache", Setting::Placement.to(Placement::Shared)),
        (
            settings.cached() && settings.write != WriteStrategy::Delete,
            "delete-after-write",
            Setting::Write.to(WriteStrategy::Delete),
        ),
        (
            settings.cached() && settings.loads != Loads::Lease,
            "leases",
            Setting::Loads.to(Loads::Lease),
        ),
        (!settings.replica_lag.is_zero(), "reads from the primary", Setting::ReplicaLag.to(0)),
    ];
    let (names, all): (Vec<_>, Vec<_>) = changes
        .into_iter()
        .filter(|(is_needed, ..)| *is_needed)
        .map(|(_, name, change)| (name, change))
        .unzip();
    let mut remedies: Vec<_> = names
        .iter()
        .zip(&all)
        .map(|(name, change)| Remedy::new(name.to_string(), vec![*change]))
        .collect();
    if all.len() > 1 {
        remedies.push(Remedy::new(listed(&names), all));
    }
    remedies
}

/// A write is told by its strategy and its end, and a read by its last two events, such as a miss
/// and its value.
fn sentence(step: &Move, events: &[Event]) -> String {
    let request = events
        .first()
        .and_then(|event| event.subject)
        .filter(|subject| SubjectKind::Request.includes(*subject));
    match events
        .iter()
        .filter(|event| request.is_some() && event.subject == request)
        .collect::<Vec<_>>()[..]
    {
        [begun, .., result]
            if (0..MOST_CLIENTS as ClientId).any(|id| write(id).action == step.action) =>
        {
            format!("{} {}.", begun.text, result.head)
        }
        [.., cause, result] => format!("{}. {}.", cause.head, result.head),
        _ => logged_sentence(step, events),
    }
}
