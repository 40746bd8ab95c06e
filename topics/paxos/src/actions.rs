//! The user's actions and their buttons: proposing values, delivering or dropping messages, and
//! crashing servers. An action that is not possible returns a message that says why.

use crate::model::{AcceptorId, AcceptorSet, Message, Phase, ProposerId, SLOTS, Value};
use crate::names;
use crate::settings::{Action, Network};
use crate::subjects::{SubjectKind, acceptor_subject, proposer_subject};
use crate::world::{Flight, World};
use draw::scene::Subject;
use explainer::words::no_such;
use explainer::{ActionButton, Actions, Tone};
use sim::Micros;

const MAX_BALLOTS: usize = 60;
const MAX_MESSAGES_IN_FLIGHT: usize = 60;
/// The keyboard shortcut of each proposer's main button.
const PROPOSER_KEYS: [char; 3] = ['q', 'w', 'e'];

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let needs_paxos =
            matches!(action, Action::Search | Action::Write(_) | Action::Stop(_) | Action::Wipe(_));
        if needs_paxos && self.is_plain_vote() {
            return Err(
                "a plain vote does not have this action; set “Way to agree” to “Paxos”".into()
            );
        }

        match *action {
            Action::Search => return self.search(at),
            Action::Propose(number) => self.propose(at, self.proposer_id(number)?)?,
            Action::Write(number) => self.write(at, self.proposer_id(number)?)?,
            Action::Deliver(id) => self.deliver(at, id)?,
            Action::Drop(id) => self.drop_message(at, id)?,
            Action::DeliverAll => self.deliver_all(at)?,
            Action::Only(ballot, digits) => {
                self.deliver_only(at, ballot, self.acceptors_in_digits(digits)?)?;
            }
            Action::Stop(number) => self.crash_proposer(at, self.proposer_id(number)?)?,
            Action::Crash(number) => self.crash_acceptor(at, self.acceptor_id(number)?)?,
            Action::Restart(number) => self.restart_acceptor(at, self.acceptor_id(number)?)?,
            Action::Wipe(number) => {
                let acceptor = self.acceptor_id(number)?;
                self.refuse_if_retired(acceptor)?;
                self.lose_disk(at, acceptor);
            }
        }

        // Any action but a search ends the display or the replay of the search's result.
        self.has_just_searched = false;
        self.replay.clear();
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let config = self.config();
        let mut buttons = Vec::new();
        for (proposer, key) in (0..config.proposers).zip(PROPOSER_KEYS) {
            self.add_proposer_buttons(&mut buttons, proposer, key);
        }

        if !config.is_log && !self.is_plain_vote() {
            buttons.push(ActionButton::new("Search for two values", Action::Search, 'v'));
        } else if let Some(leader) = self.leader() {
            let crash = Action::Stop(number_of(leader));
            buttons.push(ActionButton::new("Crash the leader", crash, 'c'));
        }
        if self.settings.network == Network::Hand && self.has_waiting_flights() {
            buttons.push(ActionButton::new("Deliver all", Action::DeliverAll, 'a'));
        }

        for acceptor in (0..config.acceptors).filter(|id| !self.system.retired.contains(*id)) {
            self.add_acceptor_buttons(&mut buttons, acceptor);
        }
        for flight in self.flights.iter().filter(|flight| flight.lost_at.is_none()) {
            self.add_message_buttons(&mut buttons, flight);
        }
        buttons
    }
}

/// A button without a keyboard shortcut, which appears while the user follows `subject`.
fn button_about(subject: Subject, label: String, act: Action) -> ActionButton<Action> {
    ActionButton { label, act, subject: Some(subject), key: None }
}

/// Actions count proposers and acceptors from 1, and the model from 0.
fn number_of(id: u8) -> u32 {
    u32::from(id) + 1
}

/// The inverse of `number_of`, if there are `count` servers. `noun` names them in the error.
fn id_of(number: u32, count: u8, noun: &str) -> Result<u8, String> {
    if !(1..=u32::from(count)).contains(&number) {
        return Err(no_such(noun, number, count.into()));
    }
    Ok((number - 1) as u8)
}

// The buttons.
impl World {
    fn add_proposer_buttons(
        &self,
        buttons: &mut Vec<ActionButton<Action>>,
        proposer: ProposerId,
        key: char,
    ) {
        let number = number_of(proposer);
        let propose = Action::Propose(number);
        if self.is_plain_vote() {
            let label = format!("Let {} ask", names::buyer(proposer));
            buttons.push(ActionButton::new(&label, propose, key));
            return;
        }

        let name = names::proposer(proposer);
        let subject = proposer_subject(proposer);
        if self.config().is_log {
            if self.has_room_for_command() {
                let label = format!("Write to {name}");
                buttons.push(ActionButton::new(&label, Action::Write(number), key));
            }
            buttons.push(button_about(subject, format!("Let {name} take over"), propose));
        } else {
            buttons.push(ActionButton::new(&format!("Let {name} propose"), propose, key));
        }
        if !self.is_proposer_down(proposer) {
            buttons.push(button_about(subject, format!("Crash {name}"), Action::Stop(number)));
        }
    }

    fn add_acceptor_buttons(&self, buttons: &mut Vec<ActionButton<Action>>, acceptor: AcceptorId) {
        let name = names::acceptor(acceptor);
        let number = number_of(acceptor);
        let subject = acceptor_subject(acceptor);
        if self.is_acceptor_down(acceptor) {
            buttons.push(button_about(subject, format!("Restart {name}"), Action::Restart(number)));
        } else {
            buttons.push(button_about(subject, format!("Crash {name}"), Action::Crash(number)));
        }
        if !self.is_plain_vote() {
            let label = format!("Wipe the disk of {name}");
            buttons.push(button_about(subject, label, Action::Wipe(number)));
        }
    }

    fn add_message_buttons(&self, buttons: &mut Vec<ActionButton<Action>>, flight: &Flight) {
        let Flight { id, message, .. } = *flight;
        let subject = SubjectKind::Message.subject(id);
        if flight.is_waiting() {
            buttons.push(ActionButton::new("Deliver it", Action::Deliver(id), 'd').about(subject));
        }
        buttons.push(ActionButton::new("Drop it", Action::Drop(id), 'x').about(subject));

        // `Action::Only` always means the latest request of a ballot.
        let ballot = message.ballot.into();
        let latest = self.latest_waiting_request(ballot);
        if flight.is_waiting() && latest.is_some_and(|latest| latest.body == message.body) {
            let label = format!("Let only {} get it", names::acceptor(message.acceptor));
            let only = Action::Only(ballot, number_of(message.acceptor));
            buttons.push(button_about(subject, label, only));
        }
    }
}

// Actions on proposers.
impl World {
    fn proposer_id(&self, number: u32) -> Result<ProposerId, String> {
        let noun = if self.is_plain_vote() { "buyer" } else { "proposer" };
        id_of(number, self.config().proposers, noun)
    }

    /// Restarts a proposer if it has crashed, and ends any replay. Fails if the run is too large
    /// for more work.
    fn prepare_for_work(&mut self, proposer: ProposerId) -> Result<(), String> {
        if self.ballots.len() >= MAX_BALLOTS {
            return Err(format!(
                "a run has at most {MAX_BALLOTS} ballots; go back in time, or start again"
            ));
        }
        if self.flights.len() >= MAX_MESSAGES_IN_FLIGHT {
            return Err(format!(
                "{MAX_MESSAGES_IN_FLIGHT} or more messages are under way; let some arrive first"
            ));
        }
        self.replay.clear();
        self.hosts[usize::from(proposer)].is_down = false;
        Ok(())
    }

    fn propose(&mut self, at: Micros, proposer: ProposerId) -> Result<(), String> {
        self.prepare_for_work(proposer)?;
        self.begin_attempt(at, proposer);
        Ok(())
    }

    fn has_room_for_command(&self) -> bool {
        let commands: usize = self.hosts.iter().map(|host| usize::from(host.commands)).sum();
        commands < SLOTS
    }

    /// Gives a proposer a new command for the log.
    fn write(&mut self, at: Micros, proposer: ProposerId) -> Result<(), String> {
        if !self.config().is_log {
            return Err("commands need a log; set “What is chosen” to “A log”".into());
        }
        if !self.has_room_for_command() {
            return Err(format!(
                "this log takes {SLOTS} commands; go back in time, or start again"
            ));
        }
        self.prepare_for_work(proposer)?;

        let host = &mut self.hosts[usize::from(proposer)];
        host.commands += 1;
        let command = Value::Input { proposer, number: host.commands };
        let phase_before = self.proposer(proposer).phase;
        let requests = self.system.submit(proposer, command);

        let head =
            format!("{} gets the command {}", names::proposer(proposer), names::value(command));
        let text = match phase_before {
            Phase::Leading if requests.is_empty() => "The log has no free slot for it.",
            Phase::Leading => "Its promises cover every slot, so it sends “accept” at once.",
            Phase::Idle | Phase::Preparing => {
                "The command waits until the proposer has enough promises."
            }
        };
        self.log_event(at, Tone::Plain, head, text.into(), Some(proposer_subject(proposer)));

        // An idle proposer has begun a ballot for the command.
        if phase_before == Phase::Idle {
            self.record_new_ballot(at, proposer);
        }
        self.broadcast(at, proposer, requests);
        Ok(())
    }

    fn crash_proposer(&mut self, at: Micros, id: ProposerId) -> Result<(), String> {
        let name = names::proposer(id);
        let host = &mut self.hosts[usize::from(id)];
        if host.is_down {
            return Err(format!("{name} has already crashed; choose a proposer that is running"));
        }
        host.is_down = true;
        host.timer = None;
        host.round_trips = 0;

        let proposer = &mut self.system.proposers[usize::from(id)];
        proposer.phase = Phase::Idle;
        if self.system.config.is_log {
            proposer.inputs.clear();
        }

        let head = format!("{name} crashes");
        let text =
            "Its messages may still arrive. Any other proposer can go on with a higher ballot.";
        self.log_event(at, Tone::Bad, head, text.into(), Some(proposer_subject(id)));
        Ok(())
    }
}

// Actions on messages.
impl World {
    fn deliver(&mut self, at: Micros, id: u32) -> Result<(), String> {
        let waiting = self.flights.iter_mut().find(|flight| flight.id == id && flight.is_waiting());
        let Some(flight) = waiting else {
            return Err(format!("message {id} is not waiting; choose one that is"));
        };
        flight.release(at);
        Ok(())
    }

    fn drop_message(&mut self, at: Micros, id: u32) -> Result<(), String> {
        let under_way =
            self.flights.iter_mut().find(|flight| flight.id == id && !flight.is_lost_by(at));
        let Some(flight) = under_way else {
            return Err(format!("message {id} is not under way; choose one that is"));
        };
        flight.lost_at = Some(at);

        let message = flight.message;
        let head = format!("The message {} is lost", names::message_with_acceptor(self, &message));
        let text = "Its sender cannot tell a lost message from a slow one.";
        self.log_event(at, Tone::Bad, head, text.into(), None);
        Ok(())
    }

    fn deliver_all(&mut self, at: Micros) -> Result<(), String> {
        if !self.has_waiting_flights() {
            return Err("no message is waiting; let a proposer begin a ballot".into());
        }
        for flight in self.flights.iter_mut().filter(|flight| flight.is_waiting()) {
            flight.release(at);
        }
        Ok(())
    }

    fn latest_waiting_request(&self, ballot: u32) -> Option<Message> {
        self.waiting_flights()
            .map(|flight| flight.message)
            .filter(|message| message.is_request() && u32::from(message.ballot) == ballot)
            .last()
    }

    /// Delivers a ballot's latest waiting request to `receivers`, and drops its other copies.
    fn deliver_only(
        &mut self,
        at: Micros,
        ballot: u32,
        receivers: AcceptorSet,
    ) -> Result<(), String> {
        let Some(request) = self.latest_waiting_request(ballot) else {
            return Err(format!(
                "no request of ballot {ballot} is waiting; choose a ballot that has one"
            ));
        };
        for flight in self.flights.iter_mut().filter(|flight| flight.is_waiting()) {
            let message = flight.message;
            let is_copy = message.ballot == request.ballot && message.body == request.body;
            if !is_copy {
                continue;
            }
            if receivers.contains(message.acceptor) {
                flight.release_with_answer(at);
            } else {
                flight.lost_at = Some(at);
            }
        }
        Ok(())
    }
}

// Actions on acceptors.
impl World {
    fn acceptor_noun(&self) -> &'static str {
        if self.is_plain_vote() { "server" } else { "acceptor" }
    }

    fn acceptor_id(&self, number: u32) -> Result<AcceptorId, String> {
        id_of(number, self.config().acceptors, self.acceptor_noun())
    }

    /// Reads each decimal digit as the number of an acceptor: 13 means A and C.
    fn acceptors_in_digits(&self, digits: u32) -> Result<AcceptorSet, String> {
        let mut acceptors = AcceptorSet::default();
        for digit in digits.to_string().bytes() {
            acceptors.insert(self.acceptor_id((digit - b'0').into())?);
        }
        Ok(acceptors)
    }

    fn refuse_if_retired(&self, acceptor: AcceptorId) -> Result<(), String> {
        if self.system.retired.contains(acceptor) {
            let name = names::acceptor(acceptor);
            return Err(format!("{name} has lost its disk and stays out; choose another acceptor"));
        }
        Ok(())
    }

    fn crash_acceptor(&mut self, at: Micros, acceptor: AcceptorId) -> Result<(), String> {
        self.refuse_if_retired(acceptor)?;
        let name = names::acceptor(acceptor);
        if self.is_acceptor_crashed[usize::from(acceptor)] {
            let noun = self.acceptor_noun();
            return Err(format!("{name} has already crashed; choose another {noun}"));
        }
        self.is_acceptor_crashed[usize::from(acceptor)] = true;

        let head = format!("{name} crashes");
        let text = "It answers nothing. What it has stored stays on its disk.";
        self.log_event(at, Tone::Bad, head, text.into(), Some(acceptor_subject(acceptor)));
        Ok(())
    }

    fn restart_acceptor(&mut self, at: Micros, acceptor: AcceptorId) -> Result<(), String> {
        self.refuse_if_retired(acceptor)?;
        let name = names::acceptor(acceptor);
        if !self.is_acceptor_crashed[usize::from(acceptor)] {
            let noun = self.acceptor_noun();
            return Err(format!("{name} is running; choose another {noun}"));
        }
        self.is_acceptor_crashed[usize::from(acceptor)] = false;

        let head = format!("{name} restarts");
        let text = "It reads from its disk what it had stored.";
        self.log_event(at, Tone::Plain, head, text.into(), Some(acceptor_subject(acceptor)));
        Ok(())
    }

    /// Empties an acceptor's disk. If it had crashed, this also ends the crash.
    pub fn lose_disk(&mut self, at: Micros, acceptor: AcceptorId) {
        self.system.lose_disk(acceptor);
        self.is_acceptor_crashed[usize::from(acceptor)] = false;
        self.record_disk_loss(at, acceptor);
    }
}
