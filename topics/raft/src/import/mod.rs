//! Reads what `etcdctl endpoint status` prints, and sets up a cluster of that size.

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
    most_bytes: 256 << 10,
    read,
}];

fn fit(text: &str) -> Fit {
    let is_own = |line: &str| {
        let cells: Vec<_> =
            line.trim().trim_matches('|').split([',', '|']).map(str::trim).collect();
        (line.contains("ENDPOINT") && line.contains("DB SIZE"))
            || member::status_header(&cells).is_some()
    };
    let has_any = |words: [&str; 4]| words.iter().any(|word| text.contains(word));
    let is_status = has_any(["RAFT TERM", NO_ANSWER, "\"raftTerm\"", "\"RaftTerm\" :"])
        || text.lines().any(is_own);
    let is_other_command =
        has_any(["PEER ADDRS", "\"peerURLs\"", "committed proposal", "commit proposal"]);
    Fit::Certain.only_if(is_status).max(Fit::Likely.only_if(is_other_command))
}

fn read(text: &Text) -> Result<Reading, String> {
    let status = Status::read(text)?;
    let imported = Imported::new(
        "Your etcd cluster",
        count(status.voters(), "server"),
        judge(&status, rules::RULES),
    )
    .checked_for(["a missing leader", "errors and alarms, if the paste shows them"])
    .checked_for(
        ["members that lag or do not answer", "separate clusters"]
            .into_iter()
            .filter(|_| status.voters() > 1),
    );
    let settings = vec![
        (Setting::Servers.key(), status.voters().min(MOST_LETTERED).to_string()),
        (Setting::CheckQuorum.key(), "on".into()),
    ];
    Ok(Reading::Done(if status.lacks_members() {
        imported
    } else {
        imported.playing((), settings)
    }))
}
