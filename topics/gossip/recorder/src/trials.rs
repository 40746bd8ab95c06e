//! What is measured in one run. All times are in protocol periods.

use crate::cluster::{Cluster, Fault, PERIOD, VICTIM};
use foca::State;
use std::collections::BTreeSet;

#[derive(Clone, Copy)]
pub enum Sample {
    /// A time or a count. `None` if the thing did not happen.
    Number(Option<f64>),
    Happened(bool),
}

pub type Samples = Vec<(&'static str, Sample)>;

fn is_listed(state: Option<State>) -> bool {
    matches!(state, Some(State::Alive | State::Suspect))
}

pub fn crash(mut cluster: Cluster) -> Samples {
    cluster.fault = Fault::Crash;
    let began = cluster.now;
    let mut suspected = None;
    let mut declared = None;
    let mut knowing = BTreeSet::new();
    let known_by_all = cluster.watch(40 * PERIOD, |cluster, holder| {
        let now = (cluster.now - began).div_duration_f64(PERIOD);
        match cluster.state(holder, VICTIM) {
            Some(State::Suspect) => _ = suspected.get_or_insert(now),
            Some(State::Down) => {
                declared.get_or_insert(now);
                knowing.insert(holder);
            }
            _ => {}
        }
        knowing.len() == cluster.settings.members - 1
    });
    vec![
        ("first_suspected", Sample::Number(suspected)),
        ("declared_down", Sample::Number(declared)),
        ("known_by_all", Sample::Number(known_by_all)),
        (
            "from_declared_to_all",
            Sample::Number(known_by_all.zip(declared).map(|(all, one)| all - one)),
        ),
    ]
}

pub fn join(mut cluster: Cluster) -> Samples {
    let new = cluster.join();
    let known_by_all = cluster.watch(40 * PERIOD, |cluster, _| {
        (0..new).all(|holder| is_listed(cluster.state(holder, new)))
    });
    vec![("known_by_all", Sample::Number(known_by_all))]
}

/// Watches for 50 periods, or until the bad member is declared down. Its own verdicts count only
/// once a healthy member has heard them.
pub fn bad_member(mut cluster: Cluster, fault: Fault) -> Samples {
    cluster.fault = fault;
    // A suspicion counts once for each member and incarnation.
    let mut suspicions = BTreeSet::new();
    let mut down = BTreeSet::new();
    let after = cluster.watch(50 * PERIOD, |cluster, holder| {
        for member in cluster.list(holder).filter(|member| member.state() != State::Alive) {
            suspicions.insert((member.id().place, member.incarnation()));
            if member.state() == State::Down && holder != VICTIM {
                down.insert(member.id().place);
            }
        }
        down.contains(&VICTIM)
    });
    let of_it = suspicions.iter().filter(|(of, _)| *of == VICTIM).count();
    vec![
        ("suspicions_of_it", Sample::Number(Some(of_it as f64))),
        ("it_is_declared_down", Sample::Happened(after.is_some())),
        ("after_periods", Sample::Number(after)),
        ("suspicions_of_healthy", Sample::Number(Some((suspicions.len() - of_it) as f64))),
        ("a_healthy_one_is_declared_down", Sample::Happened(down.iter().any(|id| *id != VICTIM))),
    ]
}

pub fn cut(mut cluster: Cluster, side: usize, periods: u32) -> Samples {
    let members = cluster.settings.members;
    let across: Vec<_> =
        (0..side).flat_map(|a| (side..members).flat_map(move |b| [(a, b), (b, a)])).collect();
    let share_down = |cluster: &Cluster| {
        let down =
            across.iter().filter(|(holder, of)| cluster.state(*holder, *of) == Some(State::Down));
        Sample::Number(Some(down.count() as f64 / across.len() as f64))
    };
    cluster.fault = Fault::Cut(side);
    cluster.wait(periods * PERIOD);
    let at_heal = share_down(&cluster);
    cluster.fault = Fault::None;
    cluster.wait(60 * PERIOD);
    let is_whole =
        (0..members).all(|holder| cluster.list(holder).all(|member| member.state() != State::Down));
    vec![
        ("pairs_down_at_heal", at_heal),
        ("pairs_down_60_periods_later", share_down(&cluster)),
        ("whole_again", Sample::Happened(is_whole)),
    ]
}
