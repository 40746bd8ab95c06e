//! Compares the model with an independent implementation of Paxos, message by message.
//!
//! `recorder/record.py` has run random schedules through the Python library composable-paxos, and
//! stored them in `truth/schedules.json`. A step is `[kind, ballot, acceptor, answer]`. Its kind is
//! "begin" for a new ballot, or else the kind of message that is delivered.

use super::runs;
use paxos::model::{Body, Config, Message, System};
use paxos::names;
use testkit::Json;

/// A message as the recorder writes it in a step's `answer`.
fn recorded_form(message: &Message) -> String {
    match &message.body {
        Body::Prepare => String::new(),
        Body::Promise([None, ..]) => "promise 0 -".into(),
        Body::Promise([Some(vote), ..]) => {
            format!("promise {} {}", vote.ballot, names::value(vote.value))
        }
        Body::Accept(values) => format!("accept {}", names::values(values)),
        Body::Accepted(values) => format!("accepted {}", names::values(values)),
        Body::Refused(promised) => format!("refused {promised}"),
    }
}

/// The kind of the step that delivers this message, or `None` if schedules never deliver it.
fn step_kind(message: &Message) -> Option<&'static str> {
    match message.body {
        Body::Prepare => Some("prepare"),
        Body::Promise(_) => Some("promise"),
        Body::Accept(_) => Some("accept"),
        Body::Accepted(_) | Body::Refused(_) => None,
    }
}

#[test]
fn every_answer_is_the_recorded_one() {
    let cases = runs::vectors("schedules");
    for case in &cases {
        let acceptors = case.u8("acceptors");
        let proposers = case.u8("proposers");
        let config =
            Config { acceptors, proposers, is_log: false, without: None, is_flexible: false };
        let mut system = System::new(config);
        // A delivered message stays in this list, because a schedule may deliver it again.
        let mut sent = Vec::<Message>::new();

        for step in case.list("steps") {
            let kind = &step[0];
            let ballot = step.u8(1).into();
            let acceptor = step.u8(2);
            let recorded_answer = &step[3];

            let answers = if *kind == "begin" {
                system.begin_ballot(config.owner(ballot))
            } else {
                let message = sent.iter().find(|message| {
                    step_kind(message).is_some_and(|its_kind| *kind == its_kind)
                        && message.ballot == ballot
                        && message.acceptor == acceptor
                });
                system.deliver(message.expect("a message that the model has sent"))
            };

            let answer = answers.first().map(recorded_form).unwrap_or_default();
            assert_eq!(*recorded_answer, answer, "{step} in {case}");
            sent.extend(answers);
        }
        assert_eq!(system.conflict(), None);
    }
    runs::agrees(
        "random schedules of messages: the Python library composable-paxos 1.0, on every answer \
         when messages are reordered, repeated and lost; a repeated “prepare”, flexible quorums \
         and Multi-Paxos are left out",
        cases.len(),
    );
}
