//! The rules that judge a pasted `pg_stat_replication`. People paste it because a replica lags,
//! commits hang, or no replica becomes synchronous.
//!
//! The primary's log passes four stages at each *standby* (replica): it is sent, written, flushed
//! to disk and replayed. The view gives a position in bytes for each stage, and a lag in time for
//! the last three.
//!
//! Each rule returns at most one `Finding`: a headline, a reason (`because`), what to look at next
//! (`check`), and its evidence in the paste (`on`, `on_field`). `some_of` joins items into a
//! phrase, and returns `None` if there are none.

use super::interval;
use super::setup::{BEHIND, MOST_APPLY_DELAY, MOST_FOLLOWERS, having, straggler};
use super::standby::{Role, Standby, amount};
use super::view::View;
use explainer::own_data::{Finding, Rank, Rule};
use explainer::words::{count, measured_time, quantity};
use parsers::named_rows::{Cell, some_of};
use sim::Micros;
use std::cmp::Reverse;
use std::collections::BTreeMap;

pub const RULES: &[Rule<View>] = &[
    not_streaming,
    replays_nothing,
    backlog,
    lag,
    silent,
    between_results,
    computed_lag,
    keeps_up,
    |view| commits(&view.standbys),
    backups,
    primary_unknown,
    about_run,
];

pub const MEGABYTE: u64 = 1 << 20;
/// A busy primary can write one file of its log in a moment.
const BURST_BYTES: u64 = 16 * MEGABYTE;
/// The default of `wal_sender_timeout`.
const LONG_SILENCE_MS: u64 = 60_000;
const CHECK_REPLAY: &str = "On the replica, `SELECT wait_event FROM pg_stat_activity WHERE \
                            backend_type = 'startup'` (from PostgreSQL 13) shows what replay \
                            waits for: a query, a pause, a configured delay or the disk.";
const CHECK_SENDER: &str = "On the primary, `ss -tn` shows the connection’s Send-Q. A long one \
                            points to the network or the replica, and an empty one to the sender.";
const CHECK_DISK: &str = "On the replica, `iostat -x 1 5` shows whether the disk is busy. If not, \
                          the network is the likely cause.";
const CHECK_PROGRESS: &str = "Two runs of `SELECT * FROM pg_stat_replication` on the primary show \
                              whether its positions move on. If not, the replica’s log says why.";

/// A size in PostgreSQL's units, which are powers of 1,024.
pub fn size(bytes: u64) -> String {
    match bytes as f64 / MEGABYTE as f64 {
        ..1.0 => count(bytes, "byte"),
        megabytes @ ..1_024.0 => quantity(megabytes) + " MB",
        megabytes => quantity(megabytes / 1_024.0) + " GB",
    }
}

fn time(length: Micros) -> String {
    measured_time(length as f64)
}

fn names<'a>(standbys: impl IntoIterator<Item = &'a Standby>) -> Option<String> {
    some_of(standbys.into_iter().map(|standby| standby.name.clone()))
}

/// The standby that is furthest behind by some measure.
struct Worst<'a> {
    standby: &'a Standby,
    value: u64,
    /// A sentence on the other standbys that are behind, or an empty text.
    others: String,
}

/// Ranks the standbys whose `measure` is at least `least`. `in_words` formats a measure.
fn worst(
    view: &View,
    least: u64,
    measure: fn(&Standby) -> Option<u64>,
    in_words: fn(u64) -> String,
) -> Option<Worst<'_>> {
    let measured = view.standbys.iter().filter_map(|standby| Some((standby, measure(standby)?)));
    let mut behind: Vec<_> = measured.filter(|(_, value)| *value >= least).collect();
    behind.sort_by_key(|(_, value)| Reverse(*value));
    let (&(standby, value), others) = behind.split_first()?;

    let others =
        others.iter().map(|(other, value)| format!("{} ({})", other.name, in_words(*value)));
    let others = some_of(others).map(|list| format!(" Also behind: {list}.")).unwrap_or_default();
    Some(Worst { standby, value, others })
}

fn not_streaming(view: &View) -> Option<Finding> {
    let all = view
        .standbys
        .iter()
        .filter(|standby| standby.row.has("state") && !standby.row.is("state", "streaming"));
    let states = some_of(all.clone().map(|standby| {
        let name = &standby.name;
        if standby.row.is("state", "catchup") {
            format!("{name} is still catching up after connecting")
        } else {
            format!("{name} is in the state “{}”", standby.row.cell("state").brief())
        }
    }))?;
    let finding = Finding::risk("Not every replica is streaming.").because(states + ".");
    Some(finding.check(CHECK_PROGRESS).on(all.map(|standby| standby.row.cell("state").at)))
}

fn replays_nothing(view: &View) -> Option<Finding> {
    let all = view.standbys.iter().filter(|standby| standby.reports_no_replay);
    let finding =
        Finding::risk(format!("No replayed position comes from {}.", names(all.clone())?))
            .because("Such a receiver is starting or only stores the log, and cannot take over.");
    Some(finding.on(all.flat_map(|standby| standby.row.cells.first()).map(|cell| cell.at)))
}

/// Reports the standby that is most bytes behind, and the stage at which most of them are stuck.
fn backlog(view: &View) -> Option<Finding> {
    let Worst { standby, value: bytes, others } =
        worst(view, MEGABYTE, |standby| standby.backlog_bytes, size)?;

    // Whether more than half of the backlog lies between two positions.
    let is_most = |from: Option<u64>, to: Option<u64>| {
        from.zip(to).is_some_and(|(from, to)| to.saturating_sub(from) > bytes / 2)
    };
    let (cause, check) =
        if bytes < BURST_BYTES && standby.replay_lag.is_some_and(|lag| lag < BEHIND) {
            ("Its replay lag is small, so this may be a burst of writes.", CHECK_PROGRESS)
        } else if bytes < BURST_BYTES && standby.reports_no_replay {
            ("That is normal for pg_receivewal, which flushes only whole files.", CHECK_PROGRESS)
        } else if standby.unsent_bytes > Some(bytes / 2) {
            ("That log has not been sent yet, so a failover to it loses commits.", CHECK_SENDER)
        } else if is_most(standby.flushed, standby.sent) {
            ("That log is not yet on its disk, so a failover to it loses commits.", CHECK_DISK)
        } else if is_most(standby.replayed, standby.flushed) {
            ("It has that log but has not replayed it, so its reads are stale.", CHECK_REPLAY)
        } else {
            ("Its reads are stale.", CHECK_PROGRESS)
        };

    let rank = if bytes < BURST_BYTES { Rank::Risk } else { Rank::Fault };
    let finding = Finding::new(rank, format!("{} is {} of log behind.", standby.name, size(bytes)));
    let cells = ["sent_lsn", "write_lsn", "flush_lsn", "replay_lsn"]
        .map(|column| standby.row.cell(column).at);
    Some(finding.because(format!("{cause}{others}")).check(check).on(cells))
}

/// Names the stage that takes more than half of the lag, as far as the columns show it.
fn lag(view: &View) -> Option<Finding> {
    let Worst { standby, value: lag, others } = worst(
        view,
        BEHIND,
        |standby| standby.replay_lag.max(standby.flush_lag).max(standby.write_lag),
        time,
    )?;
    let (cause, check) = match (standby.write_lag, standby.flush_lag) {
        (Some(write), _) if write > lag / 2 => ("The log reaches it late.", CHECK_SENDER),
        (Some(write), Some(flush)) if flush.saturating_sub(write) > lag / 2 => {
            ("It flushes the log slowly.", CHECK_DISK)
        }
        (_, Some(flush)) if flush < lag / 2 => {
            ("It has the log, but applies it late.", CHECK_REPLAY)
        }
        (_, Some(_)) => ("It stores the log late.", CHECK_DISK),
        _ => ("Its reads are stale.", "The columns write_lag and flush_lag would show why."),
    };
    let finding = Finding::risk(format!("{} lags by {}.", standby.name, time(lag)));
    let cells = ["write_lag", "flush_lag", "replay_lag"].map(|column| standby.row.cell(column).at);
    Some(finding.because(format!("{cause}{others}")).check(check).on(cells))
}

/// Reports a standby whose last reply is much older than another's.
fn silent(view: &View) -> Option<Finding> {
    let replies = view.standbys.iter().filter_map(|standby| Some((standby.reply_ms?, standby)));
    let (oldest_ms, standby) = replies.clone().min_by_key(|(ms, _)| *ms)?;
    let silence_ms =
        replies.map(|(ms, _)| ms - oldest_ms).max().filter(|ms| *ms > LONG_SILENCE_MS)?;
    let finding = Finding::risk(format!("{} is silent, or its clock is wrong.", standby.name))
        .because(format!(
            "Its last reply is {} older than another’s.",
            measured_time(silence_ms as f64 * 1e3)
        ));
    Some(finding.on([standby.row.cell("reply_time").at]))
}

/// Compares the last two results, if the query was run several times.
fn between_results(view: &View) -> Option<Finding> {
    if view.earlier.is_empty() {
        return None;
    }
    let mut earlier = BTreeMap::<_, Vec<_>>::new();
    for standby in &view.earlier {
        earlier.entry(standby.identity()).or_default().push(standby);
    }

    let changes = some_of(view.standbys.iter().filter_map(|now| {
        // A standby is compared only if exactly one earlier row can be the same standby.
        let [before] = earlier.get(&now.identity())?[..] else { return None };
        worsening(before, now)
    }));
    let finding = match changes {
        Some(changes) => Finding::risk("Replay does not keep up.")
            .because(format!("Between the last two results, {changes}.")),
        None if view.earlier.len() > view.standbys.len() => {
            Finding::risk("The last result has fewer replicas than the one before.")
        }
        None => Finding::note("The paste has several results, and the last one is judged."),
    };
    Some(finding.on_field("replay_lsn").on_field("state"))
}

/// Says how a standby has fallen behind between two results, if it has.
fn worsening(before: &Standby, now: &Standby) -> Option<String> {
    let name = &now.name;
    let (from, to) = before.backlog_bytes.zip(now.backlog_bytes)?;
    let has_stood_still = now.replayed.is_some() && before.replayed == now.replayed;
    let had_log_to_replay = before.sent > before.replayed;
    if has_stood_still && had_log_to_replay {
        Some(format!("{name} has replayed nothing"))
    } else if to.saturating_sub(from) >= MEGABYTE {
        Some(format!("the backlog of {name} grew from {} to {}", size(from), size(to)))
    } else {
        None
    }
}

/// Reports the largest value in the columns that the user's query has added.
fn computed_lag(view: &View) -> Option<Finding> {
    let magnitude = |cell: &Cell| {
        amount(&cell.text).map(|amount| amount as u64).or_else(|| interval::read(&cell.text))
    };
    let cells = view
        .standbys
        .iter()
        .flat_map(|standby| standby.computed.iter().map(move |cell| (standby, cell)));
    let (standby, cell) = cells
        .filter(|(_, cell)| magnitude(cell) > Some(0))
        .max_by_key(|(_, cell)| magnitude(cell))?;
    let finding = Finding::note(format!(
        "Your column “{}” reaches {} for {}.",
        cell.column,
        cell.brief(),
        standby.name
    ));
    Some(
        finding
            .because("It may be a lag, but only your query says what it measures.")
            .on([cell.at]),
    )
}

/// The good news, if no standby is behind.
fn keeps_up(view: &View) -> Option<Finding> {
    let is_behind = |standby: &Standby| {
        standby.replay_lag.max(standby.flush_lag) >= Some(BEHIND)
            || standby.backlog_bytes >= Some(MEGABYTE)
    };
    let has_problem = |standby: &Standby| {
        is_behind(standby) || standby.reports_no_replay || standby.row.is("state", "catchup")
    };
    if view.standbys.iter().any(has_problem) {
        return None;
    }

    let furthest = view.standbys.iter().max_by_key(|standby| standby.backlog_bytes)?;
    let longest_lag = view.standbys.iter().filter_map(|standby| standby.replay_lag).max();
    let has_positions =
        view.standbys.iter().all(|standby| standby.sent.and(standby.replayed).is_some());
    let finding = if let Some(lag) = longest_lag {
        Finding::note(format!("The longest replay lag shown is {}.", time(lag)))
    } else if let Some(bytes @ 1..) = furthest.backlog_bytes {
        Finding::note(format!("{} is furthest behind, by {} of log.", furthest.name, size(bytes)))
    } else if has_positions {
        Finding::note("All of the log that was sent has been replayed.")
            .because("The lags are empty while nothing is written.")
    } else {
        Finding::note("The paste has no time for replay_lag, so the lag is not judged.")
    };
    Some(finding.on_field("replay_lag").on_field("replay_lsn"))
}

/// What commits wait for at the default level of `synchronous_commit`, which the view does not
/// show.
pub fn commits(standbys: &[Standby]) -> Option<Finding> {
    let waits =
        |whom| Finding::note(format!("With synchronous_commit = on, a commit waits for {whom}."));
    let names_with = |role| names(having(standbys, role));
    let spares = names_with(Role::Potential);

    let finding = if let Some(sync) = names_with(Role::Sync) {
        let reason = match spares {
            Some(spares) => format!("{spares} can take over that role."),
            None => "No other replica is listed for that role. If more are required, commits hang."
                .into(),
        };
        waits(sync).because(reason)
    } else if let Some(quorum) = names_with(Role::Quorum) {
        waits(format!("a quorum of {quorum}"))
            .because("Commits hang if it needs more than these. The run waits for one.")
    } else if spares.is_some() {
        Finding::fault("Commits hang until a synchronous replica streams.")
            .because("With synchronous_commit = on, they wait for one, but none is listed.")
            .check(CHECK_PROGRESS)
    } else if standbys.first()?.role.is_none() {
        Finding::limit("The column sync_state is missing, so the run waits for no replica.")
    } else {
        let check = "`SHOW synchronous_standby_names` shows whether one should be. If it names \
                     only absent replicas, commits hang.";
        Finding::note("No replica is synchronous, so a failover can lose acknowledged commits.")
            .check(check)
    };
    Some(finding.on_field("sync_state"))
}

fn backups(view: &View) -> Option<Finding> {
    view.has_backups.then(|| {
        Finding::note("Base backups are no replicas, and were left out.").on_field("state")
    })
}

/// Warns that without the primary's own position, log that has not been sent is invisible.
fn primary_unknown(view: &View) -> Option<Finding> {
    let may_lag = |standby: &Standby| standby.replay_lag.is_none_or(|lag| lag >= BEHIND);
    let is_unknown = view
        .standbys
        .iter()
        .all(|standby| may_lag(standby) && standby.primary.is_none() && standby.sent.is_some());
    is_unknown.then(|| {
        Finding::limit("The primary may be further ahead: add pg_current_wal_lsn() to the query.")
    })
}

/// Says where the simulated run departs from the paste.
fn about_run(view: &View) -> Option<Finding> {
    let shown = view.standbys.len().min(MOST_FOLLOWERS);
    let delay = straggler(&view.standbys).map(|(standby, lag)| {
        let letter = cluster::letter(shown as cluster::NodeId);
        let lag = time(lag.min(MOST_APPLY_DELAY));
        format!("Follower {letter} stands for {}, and applies each write {lag} late.", standby.name)
    });
    let finding = Finding::limit(format!("The run shows {}.", count(shown, "replica")));
    let differs_from_paste = delay.is_some() || shown < view.standbys.len();
    differs_from_paste.then(|| finding.because(delay.unwrap_or_default()))
}
