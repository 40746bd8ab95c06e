//! The rules that diagnose a paste of `pg_prepared_xacts`. People paste it because something waits
//! for a lock that no session holds: the lock of an *orphan*, a prepared transaction that nobody
//! ends.

use super::view::View;
use explainer::own_data::{Finding, Rule};
use explainer::words::count;

pub const RULES: &[Rule<View>] = &[holds_locks, lacks_rows, is_gone_later, is_empty];

const MINUTE_MS: u64 = 60_000;
/// A working coordinator ends a prepared transaction well within this time.
const ORPHAN_MS: u64 = 10 * MINUTE_MS;

fn holds_locks(view: &View) -> Option<Finding> {
    let oldest = view.transactions.first()?;
    let newest = view.transactions.last()?;
    // The paste does not say what time it is, so ages are measured against the newest transaction.
    let transactions = view.transactions.iter();
    let orphans: Vec<_> =
        transactions.filter(|older| newest.time_ms - older.time_ms >= ORPHAN_MS).collect();
    let finding = if orphans.is_empty() {
        Finding::risk(format!(
            "“{}” has held its locks since {}.",
            oldest.gid.brief(),
            oldest.prepared.brief()
        ))
        .because(
            "If that is minutes ago or more, it is probably an orphan, which not even a restart \
             ends.",
        )
    } else {
        let age = age(newest.time_ms - oldest.time_ms);
        Finding::fault(format!(
            "The coordinator has probably abandoned {}.",
            count(orphans.len(), "transaction")
        ))
        .because(format!(
            "The oldest, “{}”, was prepared {age} before the newest. It keeps its locks, and \
             holds back VACUUM.",
            oldest.gid.brief()
        ))
    };

    let finding = finding
        .check(
            "`SELECT gid, database, now() - prepared FROM pg_prepared_xacts` shows each one’s \
             age. Only the coordinator’s log says whether a gid was committed.",
        )
        .decision(
            "Whether to end it by hand in its database, with COMMIT PREPARED or ROLLBACK \
             PREPARED, if the coordinator never will.",
            "Neither can be undone. If the coordinator has decided otherwise, or still does, the \
             transaction takes effect in only some of its databases.",
            "https://www.postgresql.org/docs/current/sql-rollback-prepared.html",
        );
    Some(
        finding
            .lesson("two-phase-commit/orphan.6")
            .on(orphans.into_iter().chain([oldest]).map(|transaction| transaction.prepared.at)),
    )
}

fn lacks_rows(view: &View) -> Option<Finding> {
    let finding = Finding::risk("Rows are missing or unreadable.")
        .because("An older transaction may be among them.");
    (!view.gaps.is_empty()).then(|| finding.remedy("Paste the whole output.").on(view.gaps.clone()))
}

fn is_gone_later(view: &View) -> Option<Finding> {
    let gid = &view.transactions.first()?.gid;
    let last = view.results.last()?;
    let finding = Finding::note(format!("The last result does not list “{}”.", gid.brief()))
        .because("If it is the same query on the same server, that transaction has ended.");
    last.rows.iter().all(|row| row.cell("gid").text != gid.text).then(|| finding.on([gid.at]))
}

fn is_empty(view: &View) -> Option<Finding> {
    let finding = Finding::note("No transaction is prepared on this server, so it has no orphan.")
        .check(
            "If `SELECT pg_is_in_recovery()` is true, this is a standby, where the view is always \
             empty.",
        );
    view.transactions.is_empty().then(|| finding.on_field("row count"))
}

fn age(ms: u64) -> String {
    let minutes = ms / MINUTE_MS;
    match minutes / 60 {
        0..2 => count(minutes, "minute"),
        hours @ 2..48 => count(hours, "hour"),
        hours => count(hours / 24, "day"),
    }
}
