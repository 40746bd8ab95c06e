//! The model against an independent implementation, message by message.

use super::runs;
use paxos::model::{Body, Config, Message, System};
use paxos::names;
use testkit::Json;

/// A message as the recorder writes it.
fn words(message: &Message) -> String {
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

#[test]
fn every_answer_is_the_recorded_one() {
    let cases = runs::vectors("schedules");
    for case in &cases {
        let acceptors = case.u8("acceptors");
        let proposers = case.u8("proposers");
        let config =
            Config { acceptors, proposers, is_log: false, without: None, is_flexible: false };
        let mut system = System::new(config);
        let mut sent = Vec::<Message>::new();
        for step in case.list("steps") {
            let ballot = step.u8(1).into();
            let acceptor = step.u8(2);
            let is_meant = |message: &&Message| {
                let kind = match message.body {
                    Body::Prepare => "prepare",
                    Body::Promise(_) => "promise",
                    Body::Accept(_) => "accept",
                    Body::Accepted(_) | Body::Refused(_) => return false,
                };
                step[0] == kind && (message.ballot, message.acceptor) == (ballot, acceptor)
            };
            let answers = match step[0] == "begin" {
                true => system.begin(config.owner(ballot)),
                false => system.deliver(
                    sent.iter().find(is_meant).expect("a message that the model has sent"),
                ),
            };
            assert_eq!(step[3], answers.first().map(words).unwrap_or_default(), "{step} in {case}");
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
