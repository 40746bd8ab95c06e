//! Compares the model with PostgreSQL's recorded answers, and with published numbers of states.

use super::runs;
use explainer::SettingsSchema;
use testkit::Json;
use two_phase_commit::model::{
    BALANCE, COORDINATOR, Effect, Entry, Input, Machine, Message, Outcome, State, search,
};
use two_phase_commit::settings::Settings;

const DATABASE: u16 = 2;

#[test]
fn a_participant_answers_as_recorded_from_postgresql() {
    let setup = Settings::new().setup();
    let cases = runs::vectors("postgresql");
    for case in &cases {
        let mut machine = Machine::new(&setup, DATABASE, &[]);
        let mut log: Vec<Entry> = Vec::new();
        let mut durable = 0;
        for step in case.list("steps") {
            let word = step.text("do");
            let input = match word {
                "prepare" => Some(Input::Message(COORDINATOR, Message::Prepare)),
                "commit" => Some(Input::Message(COORDINATOR, Message::Decision(Outcome::Commit))),
                "abort" | "rollback" => {
                    Some(Input::Message(COORDINATOR, Message::Decision(Outcome::Abort)))
                }
                // An error makes a database give up, as its timeout does.
                "error" => Some(Input::Timeout),
                "crash" => {
                    log.truncate(durable);
                    machine = Machine::new(&setup, DATABASE, &log);
                    Some(Input::Restart)
                }
                "probe" => None,
                other => panic!("no step is called {other}"),
            };

            let effects = input.map_or(Vec::new(), |input| machine.step(&setup, input));
            let was_durable = durable;
            for effect in &effects {
                if let Effect::Force(entry) | Effect::Append(entry) = effect {
                    log.push(*entry);
                    durable = if matches!(effect, Effect::Force(_)) { log.len() } else { durable };
                }
            }

            let answer = match word {
                "prepare" if effects.contains(&Effect::Send(COORDINATOR, Message::Yes)) => {
                    Some("PREPARE TRANSACTION")
                }
                "prepare" | "rollback" => Some("ROLLBACK"),
                "commit" | "abort" => {
                    Some(if durable > was_durable { "done" } else { "does not exist" })
                }
                _ => None,
            };

            let state = State::of(&log);
            let balance = if state == State::Ended(Outcome::Commit) {
                setup.new_balance(DATABASE)
            } else {
                BALANCE
            };
            assert_eq!(step["answer"].as_str(), answer, "{step} in {case}");
            assert_eq!(step["locked"], setup.holds_lock(state), "{step} in {case}");
            assert_eq!(step["listed"], state.is_in_doubt(), "{step} in {case}");
            assert_eq!(step["balance"], balance, "{step} in {case}");
        }
    }

    runs::agrees(
        "transactions in one database: PostgreSQL 15, on the answer, the lock, the balance and \
         the prepared transactions after each random step, error or crash; no coordinator takes \
         part",
        cases.len(),
    );
}

/// The numbers are those of the specification TwoPhase.
#[test]
fn two_phase_commit_has_the_published_states_and_all_are_atomic() {
    let counts = [(3, 288), (5, 8_832), (6, 50_816)];
    for (participants, published) in counts {
        let situations = search::reachable(participants);
        assert_eq!(situations.len(), published);
        for situation in situations {
            let has = |outcome| situation.participants.contains(&State::Ended(outcome));
            assert!(!(has(Outcome::Commit) && has(Outcome::Abort)));
        }
    }
    runs::agrees(
        "exhaustive searches: the published model checks of the specification TwoPhase, on the \
         number of states with 3, 5 and 6 databases; timers and restarts are left out",
        counts.len(),
    );
}
