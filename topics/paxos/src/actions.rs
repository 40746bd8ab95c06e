//! What the reader does, and the playing of a run that the search has found.

use crate::model::search::{BALLOTS, Step, shortest_conflict};
use crate::model::{Group, Phase, Rule, SLOTS, Value};
use crate::names;
use crate::settings::{Action, Network};
use crate::world::World;
use explainer::words::{count, no_such};
use explainer::{ActionButton, Actions, Tone};
use sim::{MS, Micros};

const MOST_BALLOTS: usize = 60;
const MOST_MESSAGES: usize = 60;
/// The time for a step of a found run: enough for a request and its answer.
const EXCHANGE_TIME: Micros = 2_000 * MS;
const STEP_TIME: Micros = 1_000 * MS;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let config = self.config();
        let [asker, voter] =
            if self.is_plain() { ["buyer", "server"] } else { ["proposer", "acceptor"] };
        let proposer = |number| index(asker, number, config.proposers);
        let acceptor = |number| index(voter, number, config.acceptors);
        match *action {
            Action::Search | Action::Write(_) | Action::Stop(_) | Action::Wipe(_)
                if self.is_plain() =>
            {
                Err("a plain vote does not have this action; set “Way to agree” to “Paxos”".into())
            }
            Action::Search => return self.search(at),
            Action::Propose(number) => self.propose(at, proposer(number)?),
            Action::Write(number) => self.write(at, proposer(number)?),
            Action::Deliver(id) => self.deliver(at, id),
            Action::Drop(id) => self.drop_message(at, id),
            Action::DeliverAll => self.deliver_all(at),
            Action::Only(ballot, digits) => {
                let mut group = Group::default();
                for digit in digits.to_string().bytes() {
                    group.add(acceptor((digit - b'0').into())?);
                }
                self.deliver_only(at, ballot, group)
            }
            Action::Stop(number) => self.stop(at, proposer(number)?),
            Action::Crash(number) => self.set_crashed(at, acceptor(number)?, true),
            Action::Restart(number) => self.set_crashed(at, acceptor(number)?, false),
            Action::Wipe(number) => self.wipe(at, acceptor(number)?),
        }?;
        self.has_just_searched = false;
        // The reader has taken over from a found run.
        self.script.clear();
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let config = self.config();
        let about = |subject, label: String, act: Action| ActionButton {
            label,
            act,
            subject: Some(subject),
            key: None,
        };
        let mut offers = Vec::new();
        for (index, key) in (0..config.proposers).zip(['q', 'w', 'e']) {
            let name = names::proposer(index);
            let number = u32::from(index) + 1;
            let subject = names::proposer_subject(index);
            if self.is_plain() {
                offers.push(ActionButton::new(
                    &format!("Let {} ask", names::buyer(index)),
                    Action::Propose(number),
                    key,
                ));
                continue;
            }
            if config.is_log {
                if self.can_write() {
                    offers.push(ActionButton::new(
                        &format!("Write to {name}"),
                        Action::Write(number),
                        key,
                    ));
                }
                offers.push(about(
                    subject,
                    format!("Let {name} take over"),
                    Action::Propose(number),
                ));
            } else {
                offers.push(ActionButton::new(
                    &format!("Let {name} propose"),
                    Action::Propose(number),
                    key,
                ));
            }
            if !self.hosts[usize::from(index)].is_down {
                offers.push(about(subject, format!("Crash {name}"), Action::Stop(number)));
            }
        }
        if !config.is_log && !self.is_plain() {
            offers.push(ActionButton::new("Search for two values", Action::Search, 'v'));
        } else if let Some(leader) = self.leader() {
            offers.push(ActionButton::new(
                "Crash the leader",
                Action::Stop(u32::from(leader) + 1),
                'c',
            ));
        }
        if self.settings.network == Network::Hand && self.waiting().next().is_some() {
            offers.push(ActionButton::new("Deliver all", Action::DeliverAll, 'a'));
        }
        for index in (0..config.acceptors).filter(|index| !self.system.retired.has(*index)) {
            let name = names::acceptor(index);
            let number = u32::from(index) + 1;
            let subject = names::acceptor_subject(index);
            let (label, act) = if self.is_silent(index) {
                ("Restart", Action::Restart(number))
            } else {
                ("Crash", Action::Crash(number))
            };
            offers.push(about(subject, format!("{label} {name}"), act));
            if !self.is_plain() {
                offers.push(about(
                    subject,
                    format!("Wipe the disk of {name}"),
                    Action::Wipe(number),
                ));
            }
        }
        for flight in self.flights.iter().filter(|flight| flight.lost.is_none()) {
            let id = flight.id;
            let subject = names::message_subject(flight.id);
            let message = flight.message;
            if flight.is_waiting() {
                offers.push(ActionButton {
                    key: Some('d'),
                    ..about(subject, "Deliver it".into(), Action::Deliver(id))
                });
            }
            offers.push(ActionButton {
                key: Some('x'),
                ..about(subject, "Drop it".into(), Action::Drop(id))
            });
            let latest = self
                .waiting()
                .filter(|it| it.message.is_request() && it.message.ballot == message.ballot)
                .last();
            if flight.is_waiting()
                && latest.is_some_and(|latest| latest.message.body == message.body)
            {
                let act = Action::Only(message.ballot.into(), u32::from(message.acceptor) + 1);
                offers.push(about(
                    subject,
                    format!("Let only {} get it", names::acceptor(message.acceptor)),
                    act,
                ));
            }
        }
        offers
    }
}

/// The index of the thing with this number, which is counted from 1.
fn index(what: &str, number: u32, of: u8) -> Result<u8, String> {
    let index = number.checked_sub(1).filter(|index| *index < of.into());
    index.map(|index| index as u8).ok_or_else(|| no_such(what, number, of.into()))
}

impl World {
    /// Prepares a proposer for new work, unless the run is at a limit.
    fn wake(&mut self, proposer: u8) -> Result<(), String> {
        if self.rounds.len() >= MOST_BALLOTS {
            return Err(format!(
                "a run has at most {MOST_BALLOTS} ballots; go back in time, or start again"
            ));
        }
        if self.flights.len() >= MOST_MESSAGES {
            return Err(format!(
                "{MOST_MESSAGES} or more messages are under way; let some arrive first"
            ));
        }
        self.script.clear();
        self.hosts[usize::from(proposer)].is_down = false;
        Ok(())
    }

    fn propose(&mut self, at: Micros, proposer: u8) -> Result<(), String> {
        self.wake(proposer)?;
        self.begin(at, proposer);
        Ok(())
    }

    pub fn can_write(&self) -> bool {
        self.config().is_log
            && self.hosts.iter().map(|host| usize::from(host.commands)).sum::<usize>() < SLOTS
    }

    fn write(&mut self, at: Micros, proposer: u8) -> Result<(), String> {
        if !self.config().is_log {
            return Err("commands need a log; set “What is chosen” to “A log”".into());
        }
        if !self.can_write() {
            return Err(format!(
                "this log takes {SLOTS} commands; go back in time, or start again"
            ));
        }
        self.wake(proposer)?;
        let host = &mut self.hosts[usize::from(proposer)];
        host.commands += 1;
        let command = Value::Wish { proposer, number: host.commands };
        let phase = self.proposer(proposer).phase;
        let requests = self.system.submit(proposer, command);
        let text = match phase {
            Phase::Leading if requests.is_empty() => "The log has no free slot for it.",
            Phase::Leading => "Its promises cover every slot, so it sends “accept” at once.",
            _ => "The command waits until the proposer has enough promises.",
        };
        let head =
            format!("{} gets the command {}", names::proposer(proposer), names::value(command));
        self.report(at, Tone::Plain, head, text.into(), Some(names::proposer_subject(proposer)));
        if phase == Phase::Idle {
            self.open_round(at, proposer);
        }
        self.broadcast(at, proposer, requests);
        Ok(())
    }

    fn deliver(&mut self, at: Micros, id: u32) -> Result<(), String> {
        let flight = self.flights.iter_mut().find(|flight| flight.id == id && flight.is_waiting());
        flight
            .ok_or_else(|| format!("message {id} is not waiting; choose one that is"))?
            .release(at);
        Ok(())
    }

    fn drop_message(&mut self, at: Micros, id: u32) -> Result<(), String> {
        let flight =
            self.flights.iter_mut().find(|it| it.id == id && it.lost.is_none_or(|lost| lost > at));
        let flight =
            flight.ok_or_else(|| format!("message {id} is not under way; choose one that is"))?;
        flight.lost = Some(at);
        let message = flight.message;
        let head = format!("The message {} is lost", names::addressed(&message, self.is_plain()));
        self.report(
            at,
            Tone::Bad,
            head,
            "Its sender cannot tell a lost message from a slow one.".into(),
            None,
        );
        Ok(())
    }

    fn deliver_all(&mut self, at: Micros) -> Result<(), String> {
        self.waiting().next().ok_or("no message is waiting; let a proposer begin a ballot")?;
        self.flights
            .iter_mut()
            .filter(|flight| flight.is_waiting())
            .for_each(|flight| flight.release(at));
        Ok(())
    }

    fn deliver_only(&mut self, at: Micros, ballot: u32, group: Group) -> Result<(), String> {
        let requests = self.waiting().map(|flight| flight.message).filter(|it| it.is_request());
        let latest = requests.filter(|it| u32::from(it.ballot) == ballot).last();
        let latest = latest.ok_or_else(|| {
            format!("no request of ballot {ballot} is waiting; choose a ballot that has one")
        })?;
        for flight in &mut self.flights {
            if !flight.is_waiting()
                || (flight.message.ballot, flight.message.body) != (latest.ballot, latest.body)
            {
                continue;
            }
            if group.has(flight.message.acceptor) {
                flight.release(at);
                flight.is_answered_at_once = true;
            } else {
                flight.lost = Some(at);
            }
        }
        Ok(())
    }

    fn stop(&mut self, at: Micros, proposer: u8) -> Result<(), String> {
        let host = &mut self.hosts[usize::from(proposer)];
        let name = names::proposer(proposer);
        if host.is_down {
            return Err(format!("{name} has already crashed; choose a proposer that is running"));
        }
        host.is_down = true;
        host.timer = None;
        host.trips = 0;
        let state = &mut self.system.proposers[usize::from(proposer)];
        state.phase = Phase::Idle;
        if self.system.config.is_log {
            state.wishes.clear();
        }
        let text =
            "Its messages may still arrive. Any other proposer can go on with a higher ballot.";
        self.report(
            at,
            Tone::Bad,
            format!("{name} crashes"),
            text.into(),
            Some(names::proposer_subject(proposer)),
        );
        Ok(())
    }

    fn refuse_if_retired(&self, acceptor: u8) -> Result<(), String> {
        match self.system.retired.has(acceptor) {
            true => Err(format!(
                "{} has lost its disk and stays out; choose another acceptor",
                names::acceptor(acceptor)
            )),
            false => Ok(()),
        }
    }

    fn set_crashed(&mut self, at: Micros, acceptor: u8, is_crashed: bool) -> Result<(), String> {
        self.refuse_if_retired(acceptor)?;
        let name = names::acceptor(acceptor);
        if self.crashed[usize::from(acceptor)] == is_crashed {
            let state = if is_crashed { "has already crashed" } else { "is running" };
            let role = if self.is_plain() { "server" } else { "acceptor" };
            return Err(format!("{name} {state}; choose another {role}"));
        }
        self.crashed[usize::from(acceptor)] = is_crashed;
        let (tone, verb, text) = match is_crashed {
            true => {
                (Tone::Bad, "crashes", "It answers nothing. What it has stored stays on its disk.")
            }
            false => (Tone::Plain, "restarts", "It reads from its disk what it had stored."),
        };
        self.report(
            at,
            tone,
            format!("{name} {verb}"),
            text.into(),
            Some(names::acceptor_subject(acceptor)),
        );
        Ok(())
    }

    fn wipe(&mut self, at: Micros, acceptor: u8) -> Result<(), String> {
        self.refuse_if_retired(acceptor)?;
        self.lose_disk(at, acceptor);
        Ok(())
    }

    fn lose_disk(&mut self, at: Micros, acceptor: u8) {
        self.system.lose_disk(acceptor);
        self.crashed[usize::from(acceptor)] = false;
        for place in 0..self.rounds.len() {
            if self.has_taken_part(acceptor, &self.rounds[place]) {
                self.rounds[place].forgotten.add(acceptor);
            }
            if self
                .system
                .poll(0, self.rounds[place].ballot)
                .is_some_and(|poll| poll.voters.has(acceptor))
            {
                self.rounds[place].lost_votes.add(acceptor);
            }
        }
        let text = match self.config().obeys(Rule::Disk) {
            true => "It no longer knows what it has promised, so it stays out.",
            false => "It returns with an empty disk, and answers as if it were new.",
        };
        let head = format!("{} loses its disk", names::acceptor(acceptor));
        self.report(at, Tone::Bad, head, text.into(), Some(names::acceptor_subject(acceptor)));
    }

    fn search(&mut self, at: Micros) -> Result<(), String> {
        if self.config().is_log {
            return Err("the search is for one value; set “What is chosen” to “One value”".into());
        }
        let finding = self.finding.take().unwrap_or_else(|| shortest_conflict(self.config()));
        let states = count(finding.states as usize, "state");
        if let Some(run) = &finding.run {
            let events = std::mem::take(&mut self.events);
            let violations = std::mem::take(&mut self.violations);
            let empty = World::empty(&self.settings, self.random.clone());
            *self = World { events, violations, last_message: self.last_message, ..empty };
            let mut due = at + STEP_TIME;
            for step in run {
                self.script.push_back((due, *step));
                due += if matches!(step, Step::Exchange(_)) { EXCHANGE_TIME } else { STEP_TIME };
            }
            let text = format!(
                "It has looked at {states}. The shortest such run now plays from the start."
            );
            self.report(
                at,
                Tone::Plain,
                "The search finds a way to choose two values".into(),
                text,
                None,
            );
        } else {
            let text = format!(
                "The search has looked at all {states} that ballots 1 to {BALLOTS} can reach from \
                 the start."
            );
            self.report(at, Tone::Plain, "No run chooses two values".into(), text, None);
        }
        self.finding = Some(finding);
        self.has_just_searched = true;
        Ok(())
    }

    pub fn play_step(&mut self, at: Micros) {
        match self.script.front().map(|(_, step)| *step) {
            Some(Step::Begin(proposer)) => self.begin(at, proposer),
            Some(Step::LoseDisk(acceptor)) => self.lose_disk(at, acceptor),
            Some(Step::Exchange(request)) => {
                if let Some(flight) =
                    self.flights.iter_mut().find(|flight| flight.message == request)
                {
                    flight.release(at);
                    flight.is_answered_at_once = true;
                }
            }
            None => {}
        }
        self.script.pop_front();
    }
}
