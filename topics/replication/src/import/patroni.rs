//! The facts in `patronictl list` and `patronictl topology`, and their rules.

use super::rules::{self, MEGABYTE, size};
use super::standby::{Role, Standby};
use super::view::NOT_THE_VIEW;
use explainer::own_data::{Finding, Rule, Span, Text};
use parsers::named_rows::{Row, Table, some_of};
use std::cmp::Reverse;
use std::collections::BTreeSet;

pub const RULES: &[Rule<Cluster>] = &[
    leader,
    not_following,
    lag,
    lacks_rows,
    no_failover,
    pending,
    level,
    commits,
    last_list,
    no_view,
];

const MAINTENANCE: &str = "Maintenance mode: on";
const SWITCHOVER: &str = "Switchover scheduled";

pub fn is_list(text: &str) -> bool {
    let names = ["Member", "Host", "Role"];
    let is_header = |line: &str| {
        names
            .iter()
            .all(|name| line.split(['|', '\t']).any(|it| it.trim().eq_ignore_ascii_case(name)))
    };
    names.iter().all(|name| text.contains(&format!("\"{name}\"")))
        || text.contains("+ Cluster: ")
        || text.lines().any(is_header)
}

pub struct Cluster {
    /// The rows of the last list.
    leaders: Vec<Row>,
    replicas: Vec<Row>,
    gaps: Vec<Span>,
    /// The leaders in the list before, if there is one.
    earlier_leaders: Option<Vec<Row>>,
    maintenance: Option<Span>,
    switchover: Option<Span>,
    /// `None` if the paste also has a readable `pg_stat_replication`.
    pub why_no_view: Option<String>,
}

impl Cluster {
    pub fn read(text: &Text, mut lists: Vec<Table>) -> Result<Option<Cluster>, &'static str> {
        let Some(Table { rows, gaps, .. }) =
            lists.pop().filter(|list| !list.rows.is_empty() && list.has("Role"))
        else {
            let why = "No member of this Patroni cluster was found. Paste the whole list with its \
                       header. If it is empty, check that Patroni runs.";
            return if is_list(text.as_str()) { Err(why) } else { Ok(None) };
        };
        if rows
            .iter()
            .map(|row| (&row.cell("Cluster").text, &row.cell("Group").text))
            .collect::<BTreeSet<_>>()
            .len()
            > 1
        {
            return Err("This list has several clusters or Citus groups; paste the list of one.");
        }
        let below = text.lines().skip(rows.first().map_or(0, Row::line) as usize);
        let [maintenance, switchover] = [MAINTENANCE, SWITCHOVER].map(|words| {
            below
                .clone()
                .find(|line| line.text.contains(words))
                .map(|line| line.mark(line.text, words))
        });
        let leads = |row: &Row| {
            ["leader", "standby leader", "primary", "master", "promoted"]
                .iter()
                .any(|it| row.is("Role", it))
        };
        let (leaders, replicas) = rows.into_iter().partition(leads);
        let earlier_leaders = lists.pop().map(|list| list.rows.into_iter().filter(leads).collect());
        Ok(Some(Cluster {
            leaders,
            replicas,
            gaps,
            earlier_leaders,
            maintenance,
            switchover,
            why_no_view: None,
        }))
    }

    fn is_standby_cluster(&self) -> bool {
        self.leaders.iter().any(|leader| leader.is("Role", "standby leader"))
    }

    pub fn standbys(&self) -> Vec<Standby> {
        let standby = |replica: &Row| {
            let role = match &*replica.cell("Role").text.to_lowercase() {
                _ if self.is_standby_cluster() => Role::Async,
                "sync standby" => Role::Sync,
                "quorum standby" => Role::Quorum,
                _ => Role::Async,
            };
            Standby { name: name(replica), role: Some(role), ..Standby::default() }
        };
        self.replicas.iter().map(standby).collect()
    }

    /// The replicas that do not follow the leader, each with what shows it.
    fn strays(&self) -> impl Iterator<Item = (&Row, String)> {
        let timeline = self.leaders.first().and_then(|leader| leader.get("TL"));
        // Older versions of Patroni say “running” of a replica that streams, too.
        let is_new =
            self.replicas.iter().any(|it| it.is("state", "streaming") || it.has("replay_lsn"));
        self.replicas.iter().filter_map(move |replica| {
            let streams = replica.is("state", if is_new { "streaming" } else { "running" });
            let state = (!streams)
                .then(|| format!("is not streaming (state “{}”)", replica.cell("state").brief()));
            let timelines =
                replica.get("TL").zip(timeline).filter(|(own, leaders)| own.text != leaders.text);
            let timelines = timelines.map(|(own, leaders)| {
                format!("is on timeline {} while the leader is on {}", own.brief(), leaders.brief())
            });
            Some((replica, some_of(state.into_iter().chain(timelines))?))
        })
    }
}

fn name(member: &Row) -> String {
    member.cell("Member").brief().trim_start_matches(['+', ' ']).into()
}

/// The largest of a member's lags. `None` if one is unknown.
fn lag_bytes(member: &Row) -> Option<u64> {
    let lags = member.all("Lag").chain(member.all("replay_lag"));
    let bytes = lags.map(|cell| Some((sim::decimal::parse(&cell.text)? * MEGABYTE as f64) as u64));
    bytes.max_by_key(|bytes| bytes.unwrap_or(u64::MAX))?
}

fn is_barred(member: &Row) -> bool {
    let pairs = member.cells.iter().map(|cell| format!("{}:{};", cell.column, cell.text));
    let tags = pairs.into_iter().collect::<String>().to_lowercase().replace([' ', '"', '\''], "");
    tags.contains("nofailover:true") || tags.contains("failover_priority:0")
}

fn leader(cluster: &Cluster) -> Option<Finding> {
    let finding = match &cluster.leaders[..] {
        [] => Finding::fault("No member leads, but an old primary may still accept writes.")
            .because("A forced failover can lose commits, or leave two primaries.")
            .check(
                "Patroni’s log on each member says why it is not promoted: often lag, a tag, or \
                 no access to etcd or Consul.",
            ),
        [leader] if leader.is("Role", "standby leader") => Finding::note(format!(
            "{} leads a standby cluster, which accepts no writes.",
            name(leader)
        ))
        .because(format!(
            "Its state is “{}”, and its own lag is not shown.",
            leader.cell("state").brief()
        )),
        [leader] if leader.is("state", "running") && !leader.is("Role", "promoted") => return None,
        [leader] => Finding::fault(format!(
            "The leader {} is not running as a primary, so writes fail.",
            name(leader)
        ))
        .check("Its PostgreSQL log shows whether it is still recovering, or why it has stopped."),
        _ => Finding::fault(
            "Several members lead: if they belong to one cluster, their data diverges.",
        )
        .check("`SELECT pg_is_in_recovery()` is false on each one that accepts writes.")
        .lesson("replication/split-brain.1"),
    };
    Some(finding.on_field("Role").on_field("state"))
}

fn not_following(cluster: &Cluster) -> Option<Finding> {
    let finding = Finding::fault(
        "A replica does not follow the leader, so do not count on it for a failover.",
    )
    .because(
        some_of(cluster.strays().map(|(replica, facts)| format!("{} {facts}", name(replica))))?
            + ".",
    )
    .check(
        "Its PostgreSQL log tells a start or a failed connection from WAL that is gone, or a \
         timeline that has forked.",
    )
    .decision(
        "Whether to reinitialise the replica, if it cannot catch up.",
        "That deletes its data directory, with any commits that only it has. It needs a healthy \
         leader or backup to copy.",
        "https://patroni.readthedocs.io/en/latest/patronictl.html#patronictl-reinit",
    );
    Some(finding.on(
        cluster.strays().flat_map(|(replica, _)| [replica.cell("state").at, replica.cell("TL").at]),
    ))
}

fn lag(cluster: &Cluster) -> Option<Finding> {
    let mut behind: Vec<_> =
        cluster.replicas.iter().filter(|replica| lag_bytes(replica) != Some(0)).collect();
    behind.sort_by_key(|replica| Reverse(lag_bytes(replica)));
    let lags = some_of(behind.iter().map(|replica| match lag_bytes(replica) {
        Some(bytes) => format!("{} is {} behind", name(replica), size(bytes)),
        None => format!("{} has an unknown lag", name(replica)),
    }))?;
    let cells = behind
        .iter()
        .flat_map(|it| ["Lag", "replay_lag", "Member"].map(|column| it.cell(column).at));
    let check = "A second `patronictl list` shows whether the lag shrinks. If not, the replica’s \
                 log says why.";
    Some(Finding::risk(lags + ".").because("Reads there may be stale.").check(check).on(cells))
}

fn lacks_rows(cluster: &Cluster) -> Option<Finding> {
    (!cluster.gaps.is_empty()).then(|| {
        Finding::risk("A row is damaged, so a member may be missing.").on(cluster.gaps.clone())
    })
}

fn no_failover(cluster: &Cluster) -> Option<Finding> {
    let reasons = [
        cluster.replicas.is_empty().then(|| "no replica can take over".into()),
        cluster.maintenance.map(|_| "maintenance mode stops automatic failover".into()),
        some_of(cluster.replicas.iter().filter(|it| is_barred(it)).map(name))
            .map(|it| format!("a tag forbids a failover to {it}")),
    ];
    let reason = format!("If the leader fails, {}.", some_of(reasons.into_iter().flatten())?);
    let finding = Finding::risk("Failover is restricted.").because(reason);
    Some(finding.on(cluster.maintenance).on_field("Tags").on_field("Role"))
}

fn pending(cluster: &Cluster) -> Option<Finding> {
    let members = cluster
        .leaders
        .iter()
        .chain(&cluster.replicas)
        .filter(|it| it.get("Pending restart").is_some());
    let restart = some_of(members.map(name))
        .map(|names| format!("a restart of {names} for changed settings"));
    let all = some_of(
        restart.into_iter().chain(cluster.switchover.map(|_| "a scheduled switchover".into())),
    )?;
    Some(
        Finding::note(format!("The cluster waits for {all}."))
            .on(cluster.switchover)
            .on_field("Pending restart"),
    )
}

fn level(cluster: &Cluster) -> Option<Finding> {
    let leader = name(cluster.leaders.first()?);
    let replica = cluster.replicas.first()?;
    let is_level = cluster.replicas.iter().all(|it| lag_bytes(it) == Some(0))
        && cluster.strays().next().is_none();
    let doubt = "“running” does not show that a replica is connected: newer versions of Patroni \
                 then say “streaming”.";
    let finding =
        Finding::note(format!("Every replica of {leader} shows a lag of 0 MB.")).on_field("Lag");
    (is_level && cluster.gaps.is_empty())
        .then(|| finding.because(if replica.is("state", "running") { doubt } else { "" }))
}

/// Patroni chooses the synchronous replicas itself, so only the view's verdict applies, and not its
/// advice.
fn commits(cluster: &Cluster) -> Option<Finding> {
    if cluster.is_standby_cluster() {
        let head = "The replicas are asynchronous whatever their role says, because they follow a \
                    standby.";
        return cluster.replicas.first().map(|_| Finding::note(head).on_field("Role"));
    }
    let verdict = rules::commits(&cluster.standbys()).filter(|_| cluster.why_no_view.is_some())?;
    let unnamed = some_of(cluster.replicas.iter().filter(|it| it.is("Role", "")).map(name));
    let reason =
        unnamed.map(|names| format!("An empty role means an asynchronous replica: {names}."));
    Some(Finding::note(verdict.head).because(reason.unwrap_or_default()).on_field("Role"))
}

fn last_list(cluster: &Cluster) -> Option<Finding> {
    let finding =
        match cluster
            .earlier_leaders
            .as_ref()?
            .first()
            .map(name)
            .zip(cluster.leaders.first().map(name))
        {
            Some((before, now)) if before != now => Finding::risk(format!(
                "One list has {before} as the leader, and the last has {now}."
            ))
            .because("Either the leader has changed in between, or these are separate clusters."),
            _ => Finding::note("The paste has several lists, and the last one is judged."),
        };
    Some(finding.on_field("Role"))
}

fn no_view(cluster: &Cluster) -> Option<Finding> {
    Some(match cluster.why_no_view.as_deref()? {
        NOT_THE_VIEW => Finding::limit("The list has no times, so the run does not show your lag."),
        why => Finding::risk("pg_stat_replication does not confirm this list.")
            .because(why)
            .on_field("Member"),
    })
}
