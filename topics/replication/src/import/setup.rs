//! Derives the settings of a simulated run that resembles the standbys in a pasted
//! `pg_stat_replication`.

use super::standby::{Role, Standby};
use crate::model::MOST_SERVERS;
use crate::settings::{MOST_APPLY_DELAY_MS, Setting};
use sim::{MS, Micros, SECOND};

pub const MOST_FOLLOWERS: usize = MOST_SERVERS - 1;
/// A standby with at least this replay lag is behind.
pub const BEHIND: Micros = 100 * MS;
pub const MOST_APPLY_DELAY: Micros = MOST_APPLY_DELAY_MS as Micros * MS;
const WRITES_PER_SECOND: u64 = 20;
/// With a longer time for each write, the run's followers would fall ever further behind, which the
/// view does not say.
const MOST_REPLAY_TIME: Micros = SECOND / WRITES_PER_SECOND - 10 * MS;

pub fn having(standbys: &[Standby], role: Role) -> Vec<&Standby> {
    standbys.iter().filter(|standby| standby.role == Some(role)).collect()
}

/// The standby that is furthest behind, if one is, and its replay lag.
pub fn straggler(standbys: &[Standby]) -> Option<(&Standby, Micros)> {
    let lags = standbys.iter().filter_map(|standby| Some((standby, standby.replay_lag?)));
    lags.max_by_key(|(_, lag)| *lag).filter(|(_, lag)| *lag >= BEHIND)
}

/// The settings as (key, value) pairs, as in a link.
pub fn settings(standbys: &[Standby]) -> Vec<(&'static str, String)> {
    let sync = having(standbys, Role::Sync);

    // The view does not show a quorum's size, so the run waits for one of its members.
    let confirmations = sync.len().max(having(standbys, Role::Quorum).len().min(1));
    let in_ms = |time: Micros| (time.saturating_add(MS / 2) / MS).to_string();
    let mut all = vec![
        (Setting::Leaders.key(), "one".into()),
        (Setting::FailoverDecider.key(), "manual".into()),
        (Setting::CommitMode.key(), "on".into()),
        (Setting::Confirmations.key(), confirmations.min(MOST_FOLLOWERS).to_string()),
        (Setting::Servers.key(), (standbys.len().min(MOST_FOLLOWERS) + 1).to_string()),
        (Setting::WritesPerSecond.key(), WRITES_PER_SECOND.to_string()),
        (
            Setting::ApplyDelay.key(),
            in_ms(straggler(standbys).map_or(0, |(_, lag)| lag.min(MOST_APPLY_DELAY))),
        ),
    ];

    // The run has one speed for all followers: the speed of the standby that decides how long a
    // commit takes.
    let slowest_sync = sync
        .into_iter()
        .filter(|standby| standby.flush_lag.is_some())
        .max_by_key(|standby| standby.flush_lag);
    let fastest = || {
        standbys
            .iter()
            .min_by_key(|standby| standby.flush_lag.or(standby.write_lag).unwrap_or(Micros::MAX))
    };
    if let Some(Standby { write_lag, flush_lag, replay_lag, .. }) = slowest_sync.or_else(fastest) {
        // Each lag includes the stages before it, so a stage's own time is a difference.
        if let Some(round_trip) = write_lag {
            all.push((Setting::MeanDelay.key(), in_ms(round_trip / 2)));
        }
        if let (Some(write), Some(flush)) = (write_lag, flush_lag) {
            all.push((Setting::FlushTime.key(), in_ms(flush.saturating_sub(*write))));
        }
        if let (Some(flush), Some(replay)) = (flush_lag, replay_lag) {
            let replay_time = replay.saturating_sub(*flush).min(MOST_REPLAY_TIME);
            all.push((Setting::ReplayTime.key(), in_ms(replay_time)));
        }
    }
    all
}
