//! Replays what `recorder/record.py` did to NATS JetStream against the log, and compares every
//! answer. A recorded step either sends a message, or reads a page of `[number, message]` rows.

use super::runs;
use chat::model::{Cursor, Log};
use testkit::Json;

#[test]
fn the_log_answers_as_the_recorded_jetstream() {
    let mut answers = 0;
    for (number, case) in runs::vectors("jetstream").iter().enumerate() {
        assert_eq!(case["window_s"], 120, "a lesson says that ids are kept for two minutes");
        let mut log = Log::new(case.bool("ids"));
        for (stamp, step) in (0..).zip(case.list("steps")) {
            if let Some(message) = step["send"].as_u64() {
                let appended = log.append(message as u32, stamp);
                assert_eq!(
                    appended.entry.number.map(u64::from),
                    step["number"].as_u64(),
                    "case {number}: {step}"
                );
                assert_eq!(
                    Some(appended.is_duplicate),
                    step["duplicate"].as_bool(),
                    "case {number}: {step}"
                );
            } else {
                let page = log.after(Cursor::Number(step.u32("after")));
                let ours = page
                    .iter()
                    .map(|entry| (entry.number.map(u64::from), Some(u64::from(entry.message))));
                let theirs = step.list("page").iter().map(|row| (row[0].as_u64(), row[1].as_u64()));
                assert!(ours.eq(theirs), "case {number}: {step} against {page:?}");
            }
            answers += 1;
        }
    }

    runs::agrees(
        "writes and reads of the log: NATS JetStream, on a message’s number, whether it is a \
         duplicate, and what follows a cursor; expiry of ids, phones, servers, channels and \
         presence are left out",
        answers,
    );
}
