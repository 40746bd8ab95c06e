//! Judges the output of `etcdctl endpoint status` that a user pastes, and sets up a simulated
//! cluster of the same size.
//!
//! `member` reads one row of the output, `status` collects the rows and other messages into facts
//! about the cluster, and `rules` turns the facts into findings. `fields.tsv` explains each column
//! to the user.

mod member;
mod rules;
mod status;

use crate::settings::Setting;
use cluster::MOST_LETTERED;
use explainer::own_data::{Fit, Import, Imported, InputMode, Reading, Text, judge};
use explainer::words::count;
use status::{NO_ANSWER, Status};

pub const IMPORTS: &[Import] = &[Import {
    key: "etcd",
    kind: "etcd",
    title: "etcdctl endpoint status",
    hint: "The output of “etcdctl endpoint status --cluster”: as it is, as a table (-w table) or \
           as JSON (-w json), for up to 100 endpoints. Without a leader, use --endpoints in place \
           of --cluster. Include the lines about endpoints that did not answer. Only JSON has the \
           revisions, which show whether the members’ data differs.",
    example: "10.0.0.1:2379, 5d1c27a90be3f461, 3.5.17, 25 MB, false, false, 7, 90412, 90412,\n\
              10.0.0.2:2379, 9a40c6e1d7258b3f, 3.5.17, 25 MB, true, false, 7, 90412, 90412,\n\
              10.0.0.3:2379, e87b3f52c4096ad1, 3.5.17, 24 MB, false, false, 7, 88150, 88150,",
    fit,
    fields: include_str!("fields.tsv"),
    input_mode: InputMode::Whole,
    most_bytes: 256 * 1024,
    read,
}];

/// How sure it is that a paste is meant for this importer, and not for another topic's importer.
fn fit(text: &str) -> Fit {
    let contains_any = |markers: [&str; 4]| markers.iter().any(|marker| text.contains(marker));
    let is_status = contains_any(["RAFT TERM", NO_ANSWER, "\"raftTerm\"", "\"RaftTerm\" :"])
        || text.lines().any(is_status_line);
    // For `member list` and `endpoint health`, the importer can at least say what to paste instead.
    let is_other_command =
        contains_any(["PEER ADDRS", "\"peerURLs\"", "committed proposal", "commit proposal"]);
    Fit::Certain.only_if(is_status).max(Fit::Likely.only_if(is_other_command))
}

/// Whether a line is the header of a status table, or the status of a member.
fn is_status_line(line: &str) -> bool {
    let is_header = line.contains("ENDPOINT") && line.contains("DB SIZE");
    let cells: Vec<_> = line.trim().trim_matches('|').split([',', '|']).map(str::trim).collect();
    is_header || member::status_header(&cells).is_some()
}

fn read(text: &Text) -> Result<Reading, String> {
    let status = Status::read(text)?;
    let voters = status.voters();

    let findings = judge(&status, rules::RULES);
    let mut imported = Imported::new("Your etcd cluster", count(voters, "server"), findings)
        .checked_for(["a missing leader", "errors and alarms, if the paste shows them"]);
    if voters > 1 {
        imported = imported.checked_for(["members that lag or do not answer", "separate clusters"]);
    }

    // The simulation can copy the cluster only if its size is known.
    if !status.lacks_members() {
        let settings = vec![
            (Setting::Servers.key(), voters.min(MOST_LETTERED).to_string()),
            (Setting::CheckQuorum.key(), "on".into()),
        ];
        imported = imported.playing((), settings);
    }
    Ok(Reading::Done(imported))
}
