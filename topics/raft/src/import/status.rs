//! Collects the facts about an etcd cluster from a paste: its members' answers to `etcdctl endpoint
//! status`, and what other output of etcdctl adds. Beside tables, it understands lines like these:
//!
//! ```text
//! Failed to get the status of endpoint 10.0.0.3:2379 (context deadline exceeded)
//! memberID:11114102254 alarm:NOSPACE
//! 10.0.0.3:2379 is unhealthy: failed to commit proposal: context deadline exceeded
//! ```
//!
//! A paste may hold several *runs* of the command. The last one counts, and the one before shows
//! what has changed. Text that is understood is *marked*, so that the page can explain it.

use super::member::{self, Member};
use explainer::own_data::{Line, Span, Text};
use parsers::named_rows::{self, Cell, Row, Table};
use std::collections::BTreeSet;

pub const NO_ANSWER: &str = "Failed to get the status of endpoint ";
const MAX_ENDPOINTS: usize = 100;
/// Phrases that only some other output of etcdctl has, in lower case, and the name of that output.
const OTHER_OUTPUTS: [(&[&str], &str); 3] = [
    (&["peer addrs", ", started, ", "peerurls"], "member list"),
    (&[" is healthy", " is unhealthy", "| health |", "\"health\":"], "endpoint health"),
    (&["\"memberid\" : "], "endpoint status -w fields"),
];
/// The error that clients get while an alarm is raised, and the name of that alarm.
const ALARM_MESSAGES: [(&str, &str); 2] =
    [("database space exceeded", "NOSPACE"), ("corrupt cluster", "CORRUPT")];

#[derive(Default)]
pub struct Status {
    /// The members that have answered in the last run.
    pub members: Vec<Member>,
    /// The members in the run before, if there is one.
    pub previous_run: Vec<Member>,
    /// Further endpoints of members that have answered already.
    pub aliases: Vec<Member>,
    /// The endpoints that did not answer.
    pub silent: Vec<Cell>,
    /// The members' errors, and the lines of `etcdctl alarm list`.
    pub errors: Vec<Cell>,
    /// The ids in the last `etcdctl member list`.
    pub listed: BTreeSet<String>,
    /// Where the paste says that `etcdctl endpoint health` has failed.
    pub failed_checks: Vec<Span>,
}

/// Two members whose revisions differ by more than their logs explain.
pub struct RevisionGap<'a> {
    /// The part of the difference that is not explained.
    pub size: u64,
    pub lower: &'a Member,
    pub higher: &'a Member,
}

// Reading the paste.
impl Status {
    pub fn read(text: &Text) -> Result<Status, String> {
        let mut status = Status::default();
        for table in named_rows::tables(text, member::implied_header) {
            status.add_table(&table)?;
        }
        for line in text.lines() {
            status.add_message(line);
        }
        for member in &status.members {
            status.errors.extend(member.row.all("ERRORS").cloned());
        }
        status.separate_aliases();
        status.make_names_unique();

        if status.members.is_empty() {
            return Err(status.why_empty(text));
        }
        if status.members.iter().all(|member| member.id == Some(0) && member.term.value == 0) {
            let why = "This endpoint has no id and no term, so it runs no Raft. It may be kine, \
                       which imitates etcd.";
            return Err(why.into());
        }
        Ok(status)
    }

    /// Adds a table of `endpoint status`, `member list` or `endpoint health`. A damaged row is an
    /// error, because leaving it out would give a wrong majority.
    fn add_table(&mut self, table: &Table) -> Result<(), String> {
        if let Some(gap) = table.gaps.first() {
            return Err(damaged_line_message(gap.line));
        }

        if table.has("PEER ADDRS") {
            let ids = table.rows.iter().flat_map(|row| row.all("ID"));
            self.listed = ids.map(|id| id.text.clone()).collect();
        }

        let mut members = Vec::new();
        for row in &table.rows {
            if row.is("HEALTH", "false") {
                self.failed_checks.push(row.cell("HEALTH").at);
            }
            if row.has("RAFT INDEX") || row.has("DB SIZE") {
                members.push(Member::read(row).ok_or_else(|| damaged_line_message(row.line()))?);
            }
        }
        self.add_members(members)
    }

    /// Adds the members of one table. An endpoint that answers again shows that a new run has
    /// begun.
    fn add_members(&mut self, members: Vec<Member>) -> Result<(), String> {
        if members.iter().any(|member| self.has_answered(member)) {
            self.begin_run();
        }
        for member in members {
            // Without headers, several runs look like one table. Rows with masked ids may look
            // alike even within a run.
            if member.id.is_some() && self.has_answered(&member) {
                self.begin_run();
            } else if self.members.len() == MAX_ENDPOINTS {
                return Err(format!(
                    "There are more than {MAX_ENDPOINTS} endpoints; paste those of one cluster."
                ));
            }
            self.members.push(member);
        }
        Ok(())
    }

    fn has_answered(&self, member: &Member) -> bool {
        self.members.iter().any(|known| known.is_same_endpoint(member))
    }

    fn begin_run(&mut self) {
        self.previous_run = std::mem::take(&mut self.members);
    }

    /// Adds a line that is not a row of a table, if it is an error, an alarm or a health check.
    fn add_message(&mut self, line: Line) {
        let text = line.text;
        let alarm = ALARM_MESSAGES.iter().find(|(message, _)| text.contains(message));
        if let Some((_, rest)) = text.split_once(NO_ANSWER) {
            line.mark(text, "Failed to get the status");
            self.add_silent_endpoint(line, rest.split(' ').next().unwrap_or(rest));
        } else if text.trim().starts_with("memberID:") {
            self.errors.extend(self.current_cell(line, "ERRORS", text));
        } else if let Some((_, alarm)) = alarm {
            let cell = self.current_cell(line, "ERRORS", text);
            self.errors.extend(cell.map(|cell| Cell { text: alarm.to_string(), ..cell }));
        } else if text.contains(" is unhealthy") || text.contains("unhealthy cluster") {
            let cell = self.current_cell(line, "HEALTH", text);
            self.failed_checks.extend(cell.map(|cell| cell.at));
        } else if text.contains(" is healthy") {
            line.mark(text, "HEALTH");
        }
    }

    /// Marks a part of a line as a field. Returns it as a cell, unless it belongs to an earlier
    /// run.
    fn current_cell(&self, line: Line, field: &str, value: &str) -> Option<Cell> {
        let cell = Row::marked(line, &[field], &[value]).cells.pop();
        let is_current = self.previous_run.last().is_none_or(|last| last.row.line() < line.number);
        if is_current { cell } else { None }
    }

    /// `line` says that `endpoint` did not answer.
    fn add_silent_endpoint(&mut self, line: Line, endpoint: &str) {
        let is_at_endpoint = |member: &Member| member.row.is("ENDPOINT", endpoint);

        // An address such as 10.x.x.x, or one that several members have, identifies no member.
        let is_masked = endpoint.to_ascii_lowercase().contains("x.x")
            || self.members.iter().filter(|member| is_at_endpoint(member)).count() > 1;
        if !is_masked {
            // An answer from before this failure is out of date.
            self.members
                .retain(|member| !is_at_endpoint(member) || member.row.line() > line.number);
        }

        let answered = self.members.iter().map(|member| member.row.cell("ENDPOINT"));
        let is_known = answered.chain(&self.silent).any(|known| known.text == endpoint);
        if self.silent.len() < MAX_ENDPOINTS && (is_masked || !is_known) {
            self.silent.extend(self.current_cell(line, "ENDPOINT", endpoint));
        }
    }

    /// A member may have answered at several endpoints. Only its first answer stays in `members`.
    fn separate_aliases(&mut self) {
        for member in std::mem::take(&mut self.members) {
            if self.members.iter().any(|known| known.is_same_member(&member)) {
                self.aliases.push(member);
            } else {
                self.members.push(member);
            }
        }
    }

    /// Several members may have the same local or masked endpoint. Then all are named by their ids.
    fn make_names_unique(&mut self) {
        let names: BTreeSet<_> = self.members.iter().map(|member| &member.name).collect();
        if names.len() < self.members.len() {
            for (member, position) in self.members.iter_mut().zip(1..) {
                member.name = format!("member {:x}", member.id.unwrap_or(position));
            }
        }
    }

    /// The error for a paste without the status of any member.
    fn why_empty(&self, text: &Text) -> String {
        if !self.silent.is_empty() {
            return "No endpoint has answered etcdctl; check its endpoints and certificates."
                .into();
        }
        let lower_case = text.as_str().to_ascii_lowercase();
        let other_output = OTHER_OUTPUTS
            .iter()
            .find(|(phrases, _)| phrases.iter().any(|phrase| lower_case.contains(phrase)));
        let advice = "paste the output of “etcdctl endpoint status --cluster”";
        match other_output {
            Some((_, name)) => format!("This is output of “etcdctl {name}”; {advice} instead."),
            None => format!("No status of an etcd member was found; {advice}."),
        }
    }
}

fn damaged_line_message(line_number: u32) -> String {
    format!(
        "Line {line_number}: this output is cut off or damaged; copy it again, without wrapped lines."
    )
}

// What the rules ask about the cluster.
impl Status {
    /// The leader with the highest term, or else the member that is furthest ahead.
    pub fn most_advanced(&self) -> Option<&Member> {
        self.members
            .iter()
            .max_by_key(|member| (member.is_leader, member.term.value, member.committed.value))
    }

    pub fn leader(&self) -> Option<&Member> {
        self.most_advanced().filter(|member| member.is_leader)
    }

    /// How many members have a vote. A silent one is assumed to have.
    pub fn voters(&self) -> usize {
        self.members.iter().filter(|member| !member.is_learner).count() + self.silent.len()
    }

    /// How many members were asked, whether they answered or not.
    pub fn asked(&self) -> usize {
        self.members.len() + self.silent.len()
    }

    /// Whether the leader, or every voter, is among endpoints that were not asked.
    pub fn lacks_members(&self) -> bool {
        let all_follow_another =
            self.members.iter().all(|member| !member.is_leader && !member.knows_no_leader);
        self.voters() == 0 || (self.silent.is_empty() && all_follow_another)
    }

    /// Whether there is a leader, and this member does not follow it.
    pub fn is_cut_off(&self, member: &Member) -> bool {
        let Some(leader) = self.leader() else { return false };
        let is_in_old_term = member.term.value < leader.term.value;
        // Without pre-vote, a member that hears no leader raises its term again and again.
        let campaigns_alone = member.term.value > leader.term.value
            && member.committed.value < leader.committed.value;
        let follows_another = member.disagrees_on(leader, "leader");
        member.knows_no_leader || is_in_old_term || campaigns_alone || follows_another
    }

    /// All pairs of two different members, in both orders.
    fn pairs(&self) -> impl Iterator<Item = (&Member, &Member)> {
        let members = &self.members;
        members
            .iter()
            .flat_map(move |first| members.iter().map(move |second| (first, second)))
            .filter(|(first, second)| !std::ptr::eq(*first, *second))
    }

    /// Two members that cannot belong to one cluster.
    pub fn members_of_different_clusters(&self) -> Option<(&Member, &Member)> {
        self.pairs().find(|(first, second)| {
            // Rows with one id and the same state are aliases, and are no longer in `members`.
            first.disagrees_on(second, "cluster_id")
                || first.shares_id_with(second)
                || self.lead_different_clusters(first, second)
        })
    }

    /// Whether the members can be compared with each other at all.
    pub fn is_one_cluster(&self) -> bool {
        self.members_of_different_clusters().is_none()
    }

    fn lead_different_clusters(&self, first: &Member, second: &Member) -> bool {
        if !first.is_leader || !second.is_leader {
            return false;
        }
        // A term of one cluster has at most one leader.
        if first.term.value == second.term.value {
            return true;
        }
        // With check quorum, a leader that is cut off steps down long before its successor can get
        // far ahead.
        first.is_far_ahead_of(second.committed.value)
            && self.has_follower(first)
            && self.has_follower(second)
    }

    fn has_follower(&self, leader: &Member) -> bool {
        self.members.iter().any(|member| {
            !member.is_leader && !member.knows_no_leader && member.term.value == leader.term.value
        })
    }

    /// The largest unexplained difference between the revisions of two members. Each entry that
    /// only one of them has applied explains a difference of one.
    pub fn revision_gap(&self) -> Option<RevisionGap<'_>> {
        let gaps = self.pairs().filter_map(|(lower, higher)| {
            let difference = higher.revision()?.value.checked_sub(lower.revision()?.value)?;
            let explained = higher.applied.value.saturating_sub(lower.applied.value);
            Some(RevisionGap { size: difference.checked_sub(explained)?, lower, higher })
        });
        gaps.filter(|gap| gap.size > 0).max_by_key(|gap| gap.size)
    }

    /// Whether anything but the count of members speaks against the cluster's health.
    pub fn is_in_doubt(&self) -> bool {
        let is_partial = self.lacks_members() || self.listed.len() > self.asked();
        let has_errors = !self.errors.is_empty() || !self.failed_checks.is_empty();
        let has_lagging_voter = self.pairs().any(|(ahead, behind)| {
            !behind.is_learner && ahead.is_far_ahead_of(behind.applied.value)
        });
        is_partial
            || has_lagging_voter
            || has_errors
            || self.leader().is_none()
            || self.revision_gap().is_some()
    }
}
