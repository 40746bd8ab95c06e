//! The facts about a cluster: its members' answers, and what other commands of etcdctl add.

use super::member::{self, Member};
use explainer::own_data::{Line, Span, Text};
use parsers::named_rows::{self, Cell, Row, Table};
use std::collections::BTreeSet;

pub const NO_ANSWER: &str = "Failed to get the status of endpoint ";
const MOST_ENDPOINTS: usize = 100;
/// Words that only some other output of etcdctl has, in lower case, and the name of that output.
const OTHER_OUTPUTS: [(&[&str], &str); 3] = [
    (&["peer addrs", ", started, ", "peerurls"], "member list"),
    (&[" is healthy", " is unhealthy", "| health |", "\"health\":"], "endpoint health"),
    (&["\"memberid\" : "], "endpoint status -w fields"),
];
/// What clients are told while an alarm is raised.
const ALARM_MESSAGES: [(&str, &str); 2] =
    [("database space exceeded", "NOSPACE"), ("corrupt cluster", "CORRUPT")];

#[derive(Default)]
pub struct Status {
    /// Those of the last run.
    pub members: Vec<Member>,
    /// Those of the run before, if there is one.
    pub earlier: Vec<Member>,
    /// Further endpoints of members that have answered already.
    pub aliases: Vec<Member>,
    /// The endpoints that did not answer.
    pub silent: Vec<Cell>,
    /// The members' errors, and the lines of `etcdctl alarm list`.
    pub errors: Vec<Cell>,
    /// The ids in the last `etcdctl member list`.
    pub listed: BTreeSet<String>,
    pub failed_checks: Vec<Span>,
}

impl Status {
    pub fn read(text: &Text) -> Result<Status, String> {
        let mut status = Status::default();
        for table in named_rows::tables(text, member::implied_header) {
            status.add_table(&table)?;
        }
        text.lines().for_each(|line| status.add_message(line));
        status
            .errors
            .extend(status.members.iter().flat_map(|member| member.row.all("ERRORS").cloned()));
        status.tell_members_apart();
        if status.members.is_empty() {
            return Err(status.why_empty(text));
        }
        if status.members.iter().all(|member| member.id == Some(0) && member.term.value == 0) {
            return Err("This endpoint has no id and no term, so it runs no Raft. It may be \
                        kine, which imitates etcd."
                .into());
        }
        Ok(status)
    }

    /// To leave out a single row would give a wrong majority, so a damaged one refuses the paste.
    fn add_table(&mut self, table: &Table) -> Result<(), String> {
        let damaged = |line| {
            format!(
                "Line {line}: this output is cut off or damaged; copy it again, without wrapped \
                 lines."
            )
        };
        if let Some(gap) = table.gaps.first() {
            return Err(damaged(gap.line));
        }
        if table.has("PEER ADDRS") {
            self.listed =
                table.rows.iter().flat_map(|row| row.all("ID")).map(|id| id.text.clone()).collect();
        }
        self.failed_checks.extend(
            table
                .rows
                .iter()
                .filter(|row| row.is("HEALTH", "false"))
                .map(|row| row.cell("HEALTH").at),
        );
        let rows = table.rows.iter().filter(|row| row.has("RAFT INDEX") || row.has("DB SIZE"));
        let members: Vec<_> = rows
            .map(|row| Member::read(row).ok_or_else(|| damaged(row.line())))
            .collect::<Result<_, _>>()?;
        if members.iter().any(|member| self.has_answered(member)) {
            self.earlier = std::mem::take(&mut self.members);
        }
        for member in members {
            if member.id.is_some() && self.has_answered(&member) {
                self.earlier = std::mem::take(&mut self.members);
            } else if self.members.len() == MOST_ENDPOINTS {
                return Err(format!(
                    "There are more than {MOST_ENDPOINTS} endpoints; paste those of one cluster."
                ));
            }
            self.members.push(member);
        }
        Ok(())
    }

    fn has_answered(&self, member: &Member) -> bool {
        self.members.iter().any(|known| known.is_same_endpoint(member))
    }

    fn add_message(&mut self, line: Line) {
        let is_current = self.earlier.last().is_none_or(|member| member.row.line() < line.number);
        let cell = |field, value| {
            Row::marked(line, &[field], &[value]).cells.into_iter().filter(|_| is_current)
        };
        if let Some((_, rest)) = line.text.split_once(NO_ANSWER) {
            line.mark(line.text, "Failed to get the status");
            let endpoint = rest.split(' ').next().unwrap_or(rest);
            let is_masked = endpoint.to_ascii_lowercase().contains("x.x")
                || self.members.iter().filter(|it| it.row.is("ENDPOINT", endpoint)).count() > 1;
            self.members.retain(|it| {
                is_masked || !it.row.is("ENDPOINT", endpoint) || it.row.line() > line.number
            });
            let mut known =
                self.members.iter().map(|member| member.row.cell("ENDPOINT")).chain(&self.silent);
            if self.silent.len() < MOST_ENDPOINTS
                && (is_masked || known.all(|it| it.text != endpoint))
            {
                self.silent.extend(cell("ENDPOINT", endpoint));
            }
        } else if line.text.trim().starts_with("memberID:") {
            self.errors.extend(cell("ERRORS", line.text));
        } else if let Some((_, alarm)) =
            ALARM_MESSAGES.iter().find(|(words, _)| line.text.contains(words))
        {
            self.errors.extend(
                cell("ERRORS", line.text).map(|cell| Cell { text: alarm.to_string(), ..cell }),
            );
        } else if line.text.contains(" is unhealthy") || line.text.contains("unhealthy cluster") {
            self.failed_checks.extend(cell("HEALTH", line.text).map(|cell| cell.at));
        } else if line.text.contains(" is healthy") {
            line.mark(line.text, "HEALTH");
        }
    }

    /// A member may have several endpoints, and several members the same local or masked one.
    fn tell_members_apart(&mut self) {
        for member in std::mem::take(&mut self.members) {
            let is_alias = self.members.iter().any(|known| known.is_same_member(&member));
            let list = if is_alias { &mut self.aliases } else { &mut self.members };
            list.push(member);
        }
        if self.members.iter().map(|member| &member.name).collect::<BTreeSet<_>>().len()
            < self.members.len()
        {
            for (member, number) in self.members.iter_mut().zip(1..) {
                member.name = format!("member {:x}", member.id.unwrap_or(number));
            }
        }
    }

    fn why_empty(&self, text: &Text) -> String {
        let lower = text.as_str().to_ascii_lowercase();
        let paste_this = "paste the output of “etcdctl endpoint status --cluster”";
        match OTHER_OUTPUTS.iter().find(|(words, _)| words.iter().any(|word| lower.contains(word)))
        {
            _ if !self.silent.is_empty() => {
                "No endpoint has answered etcdctl; check its endpoints and certificates.".into()
            }
            Some((_, name)) => format!("This is output of “etcdctl {name}”; {paste_this} instead."),
            None => format!("No status of an etcd member was found; {paste_this}."),
        }
    }

    /// The leader, or else the member that is furthest ahead.
    pub fn newest(&self) -> Option<&Member> {
        self.members
            .iter()
            .max_by_key(|member| (member.is_leader, member.term.value, member.committed.value))
    }

    pub fn leader(&self) -> Option<&Member> {
        self.newest().filter(|member| member.is_leader)
    }

    pub fn voters(&self) -> usize {
        self.members.iter().filter(|member| !member.is_learner).count() + self.silent.len()
    }

    /// Whether the leader, or every voter, is among endpoints that were not asked.
    pub fn lacks_members(&self) -> bool {
        self.voters() == 0
            || (self.silent.is_empty()
                && !self.members.iter().any(|it| it.is_leader || it.knows_no_leader))
    }

    pub fn is_cut_off(&self, member: &Member) -> bool {
        let Some(leader) = self.leader() else { return false };
        // Without pre-vote, a member that hears no leader raises its term again and again.
        let campaigns_alone = member.term.value > leader.term.value
            && member.committed.value < leader.committed.value;
        let follows_another = leader
            .row
            .get("leader")
            .zip(member.row.get("leader"))
            .is_some_and(|(a, b)| a.text != b.text);
        member.knows_no_leader
            || member.term.value < leader.term.value
            || campaigns_alone
            || follows_another
    }

    pub fn pairs(&self) -> impl Iterator<Item = (&Member, &Member)> {
        let all =
            self.members.iter().flat_map(|one| self.members.iter().map(move |other| (one, other)));
        all.filter(|(one, other)| !std::ptr::eq(*one, *other))
    }

    /// Two members that cannot belong to one cluster.
    pub fn strangers(&self) -> Option<(&Member, &Member)> {
        self.pairs().find(|(one, other)| {
            let ids = one.row.get("cluster_id").zip(other.row.get("cluster_id"));
            ids.is_some_and(|(a, b)| a.text != b.text)
                || (one.id.is_some() && one.id == other.id)
                || (one.is_leader
                    && other.is_leader
                    && (one.term.value == other.term.value
                        || self.lead_separate_groups(one, other)))
        })
    }

    /// With check quorum, a leader that is cut off steps down long before its rival can get far
    /// ahead.
    fn lead_separate_groups(&self, one: &Member, other: &Member) -> bool {
        let is_followed = |leader: &Member| {
            self.members.iter().any(|it| {
                !it.is_leader && !it.knows_no_leader && it.term.value == leader.term.value
            })
        };
        one.is_far_ahead_of(other.committed.value) && is_followed(one) && is_followed(other)
    }

    /// The two members whose revisions differ most beyond what their places in the log explain, at
    /// one for each entry.
    pub fn revision_gap(&self) -> Option<(u64, &Member, &Member)> {
        let gaps = self.pairs().filter_map(|(lower, higher)| {
            let lag = higher.applied.value.saturating_sub(lower.applied.value);
            Some((
                higher.revision()?.value.checked_sub(lower.revision()?.value)?.checked_sub(lag)?,
                lower,
                higher,
            ))
        });
        gaps.filter(|(gap, ..)| *gap > 0).max_by_key(|(gap, ..)| *gap)
    }

    /// Whether anything but the count of members speaks against the cluster's health.
    pub fn is_in_doubt(&self) -> bool {
        let is_partial =
            self.lacks_members() || self.listed.len() > self.members.len() + self.silent.len();
        let has_errors = !self.errors.is_empty() || !self.failed_checks.is_empty();
        let has_lag = self
            .pairs()
            .any(|(one, other)| !other.is_learner && one.is_far_ahead_of(other.applied.value));
        is_partial
            || has_lag
            || has_errors
            || self.leader().is_none()
            || self.revision_gap().is_some()
    }
}
