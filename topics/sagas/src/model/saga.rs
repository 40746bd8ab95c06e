//! A saga: an order that takes a local transaction in each of payment, stock and shipping. If one
//! service refuses, the earlier steps are compensated (undone) in reverse order.
//!
//! In an orchestration, the order service sends each command, and waits for its report with a
//! timeout. In a choreography, each report is an event that a broker delivers to the next service.
//! Time passes in beats, in each of which a message makes one hop.

use super::books::{Book, Line, Outcome, PRICE, Repeat, Service};
use super::{Arrivals, Breach, Downtime};
use crate::readouts::Invariant;

/// The beats after which the orchestrator stops waiting, or the broker delivers again.
pub const TIMEOUT: u8 = 4;
/// The beats for which a delayed message is held: longer than a timeout and the hop after it.
const DELAY: u8 = TIMEOUT + 2;
pub const STEPS: u8 = 3;
const MAX_TRAIL_LENGTH: usize = 64;

explainer::choice! {
    pub enum Lead {
        Orchestration = ("orchestration", "Orchestration"),
        Choreography = ("choreography", "Choreography"),
    }
}

explainer::choice! {
    pub enum Sequence {
        ShipLast = ("ship-last", "Pay, reserve, ship"),
        PayLast = ("pay-last", "Reserve, ship, pay"),
    }
}

explainer::choice! {
    pub enum Flaw {
        None = ("none", "Nothing wrong"),
        Address = ("address", "A bad address"),
        Card = ("card", "A bad card"),
    }
}

explainer::choice! {
    pub enum OnTimeout {
        Retry = ("retry", "Retry the command"),
        GiveUp = ("give-up", "Count it as failed"),
        Compensate = ("compensate", "Compensate that step too"),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub lead: Lead,
    pub sequence: Sequence,
    pub on_timeout: OnTimeout,
    /// Whether the services recognise a repeated request by its idempotency key.
    pub has_keys: bool,
    /// Whether the orchestrator keeps the state of each order on disk, where it survives a crash.
    pub has_log: bool,
    /// Whether a service refuses a command whose compensation it has already handled.
    pub refuses_late: bool,
    pub stock: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// The order service, which is also the orchestrator.
    Orders,
    /// The service of a step, counted from 0.
    Step(u8),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Content {
    Do,
    Undo,
    /// An answer to the orchestrator, or an event.
    Report(Outcome),
}

impl Content {
    /// Whether the message moves its order towards completion, and not towards being undone.
    pub fn is_forward(self) -> bool {
        matches!(self, Content::Do | Content::Report(Outcome::Done))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    pub order: u32,
    pub from: Node,
    pub to: Node,
    pub content: Content,
    /// The beats that it waits before it travels.
    pub held: u8,
}

/// A message that has arrived or was lost, which is kept for the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Trace {
    pub message: Message,
    pub is_lost: bool,
}

/// What the network does to a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fault {
    Loss,
    /// A copy follows one beat later.
    Duplicate,
    Delay,
}

/// What the order service knows of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    /// The orchestrator waits for the result of this step.
    Doing(u8),
    /// The orchestrator waits for the compensation of this step.
    Undoing(u8),
    /// In a choreography, the order service only hears of the end.
    Pending,
    Complete,
    Undone,
    /// The compensation of this step failed.
    Stuck(u8),
    /// An orchestrator without a log crashed while the order was open.
    Forgotten,
}

impl Status {
    pub fn is_open(self) -> bool {
        matches!(self, Status::Doing(_) | Status::Undoing(_) | Status::Pending)
    }

    /// The status after `step` has failed or was undone: the step before it is compensated next.
    fn back_from(step: u8) -> Status {
        step.checked_sub(1).map_or(Status::Undone, Status::Undoing)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Order {
    pub number: u32,
    pub flaw: Flaw,
    pub status: Status,
    /// The beats until the orchestrator's timeout.
    pub timer: u8,
    /// The step at which the orchestrator turned back.
    pub failed_step: Option<u8>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Happening {
    Placed(u32),
    Committed(Service, Line),
    /// The order with this number has a new status.
    Moved(u32, Status),
    TimedOut(u32),
    /// The message was lost, or its receiver was down.
    Missed(Message),
    Duplicated(Message),
    Delayed(Message),
    Restarted(Node),
    Crashed(Node),
}

/// The effect of the reader's last action, which the picture mentions for a few beats.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct News {
    pub happening: Happening,
    pub beats_left: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Saga {
    pub rules: Rules,
    pub orders: Vec<Order>,
    pub messages: Vec<Message>,
    /// The latest messages that have arrived or were lost. No decision depends on them.
    pub trail: Vec<Trace>,
    /// The service that has committed last.
    pub latest: Option<Service>,
    /// How many messages have been sent.
    pub sent: u32,
    /// The fault that waits for the next message.
    pub next_fault: Option<Fault>,
    pub news: Option<News>,
    books: [Book; 3],
    order_service: Downtime,
    services: [Downtime; 3],
    arrivals: Arrivals,
    first_flaw: Flaw,
}

impl Saga {
    pub fn new(rules: Rules, orders: u32, first_flaw: Flaw) -> Saga {
        Saga {
            rules,
            orders: Vec::new(),
            messages: Vec::new(),
            trail: Vec::new(),
            latest: None,
            sent: 0,
            next_fault: None,
            news: None,
            books: Default::default(),
            order_service: Downtime::default(),
            services: Default::default(),
            arrivals: Arrivals::new(orders),
            first_flaw,
        }
    }

    pub fn service(&self, step: u8) -> Service {
        match (self.rules.sequence, step) {
            (Sequence::ShipLast, 0) | (Sequence::PayLast, 2..) => Service::Payment,
            (Sequence::ShipLast, 1) | (Sequence::PayLast, 0) => Service::Stock,
            (Sequence::ShipLast, 2..) | (Sequence::PayLast, 1) => Service::Shipping,
        }
    }

    pub fn step_of(&self, service: Service) -> u8 {
        (0..STEPS).find(|step| self.service(*step) == service).unwrap_or(0)
    }

    pub fn book(&self, service: Service) -> &Book {
        &self.books[service as usize]
    }

    /// How many items are left in stock.
    pub fn on_shelf(&self) -> i32 {
        self.rules.stock as i32 - self.book(Service::Stock).total()
    }

    pub fn downtime(&self, node: Node) -> Downtime {
        match node {
            Node::Orders => self.order_service,
            Node::Step(step) => self.services[self.service(step) as usize],
        }
    }

    pub fn is_down(&self, node: Node) -> bool {
        self.downtime(node).is_down()
    }

    pub fn is_orchestrated(&self) -> bool {
        self.rules.lead == Lead::Orchestration
    }

    /// Whether nothing more will happen without an action.
    pub fn is_quiet(&self) -> bool {
        let is_running =
            !self.order_service.is_down() && !self.services.iter().any(|service| service.is_down());
        let has_open_order = self.orders.iter().any(|order| order.status.is_open());
        is_running && !has_open_order && self.messages.is_empty() && self.arrivals.left == 0
    }

    /// Returns the order's number.
    pub fn place(&mut self, flaw: Flaw) -> Result<u32, String> {
        self.arrivals.admit(self.orders.len(), self.order_service)?;
        Ok(self.begin(flaw))
    }

    pub fn crash_service(&mut self, service: Service) -> Result<(), String> {
        self.services[service as usize].crash()
    }

    pub fn crash_order_service(&mut self) -> Result<(), String> {
        self.order_service.crash()?;
        if self.is_orchestrated() && !self.rules.has_log {
            for order in self.orders.iter_mut().filter(|order| order.status.is_open()) {
                order.status = Status::Forgotten;
            }
        }
        Ok(())
    }

    /// Lets a fault strike the nth of the messages that travel, counted from 0. `None` if there are
    /// fewer.
    pub fn strike(&mut self, nth: usize, fault: Fault) -> Option<Message> {
        let (index, &message) =
            self.messages.iter().enumerate().filter(|(_, message)| message.held == 0).nth(nth)?;
        match fault {
            Fault::Loss => {
                self.messages.remove(index);
                self.miss(message);
            }
            Fault::Delay => self.messages[index].held = DELAY,
            Fault::Duplicate => self.messages.push(Message { held: 1, ..message }),
        }
        Some(message)
    }

    pub fn beat(&mut self) -> Vec<Happening> {
        let mut happenings = Vec::new();
        self.news = match self.news {
            Some(news) if news.beats_left > 0 => {
                Some(News { beats_left: news.beats_left - 1, ..news })
            }
            _ => None,
        };

        for step in 0..STEPS {
            if self.services[self.service(step) as usize].beat() {
                happenings.push(Happening::Restarted(Node::Step(step)));
            }
        }

        let restarts = self.order_service.beat();
        if !self.order_service.is_down() {
            for order in &mut self.orders {
                order.timer = order.timer.saturating_sub(1);
            }
        }

        for message in std::mem::take(&mut self.messages) {
            happenings.extend(self.deliver(message));
        }

        if !self.order_service.is_down() {
            if restarts {
                happenings.push(Happening::Restarted(Node::Orders));
            }
            self.handle_unanswered(restarts, &mut happenings);
            if self.arrivals.beat() {
                let flaw = std::mem::replace(&mut self.first_flaw, Flaw::None);
                happenings.push(Happening::Placed(self.begin(flaw)));
            }
        }
        happenings.extend(self.strike_next());
        happenings
    }

    /// Hands a message to its receiver, unless it is still held back or the receiver is down.
    fn deliver(&mut self, message: Message) -> Option<Happening> {
        if message.held > 0 {
            self.messages.push(Message { held: message.held - 1, ..message });
            return None;
        }
        if self.is_down(message.to) {
            self.miss(message);
            return Some(Happening::Missed(message));
        }

        self.trace(Trace { message, is_lost: false });
        match message.to {
            Node::Orders => self.handle_report(message),
            Node::Step(step) => Some(self.serve(step, message)),
        }
    }

    /// Lets the waiting fault strike, if a message travels.
    pub fn strike_next(&mut self) -> Option<Happening> {
        let fault = self.next_fault?;
        let message = self.strike(0, fault)?;
        self.next_fault = None;
        Some(match fault {
            Fault::Loss => Happening::Missed(message),
            Fault::Duplicate => Happening::Duplicated(message),
            Fault::Delay => Happening::Delayed(message),
        })
    }

    fn begin(&mut self, flaw: Flaw) -> u32 {
        let number = self.orders.len() as u32 + 1;
        let status = if self.is_orchestrated() { Status::Doing(0) } else { Status::Pending };
        self.orders.push(Order { number, flaw, status, timer: TIMEOUT, failed_step: None });
        self.send(number, Node::Orders, Node::Step(0), Content::Do);
        number
    }

    fn send(&mut self, order: u32, from: Node, to: Node, content: Content) {
        self.sent += 1;
        self.messages.push(Message { order, from, to, content, held: 0 });
    }

    /// Handles a message that does not arrive. In an orchestration it is gone. In a choreography it
    /// stays in the broker, which delivers it again.
    fn miss(&mut self, message: Message) {
        match self.rules.lead {
            Lead::Orchestration => self.trace(Trace { message, is_lost: true }),
            Lead::Choreography => self.messages.push(Message { held: TIMEOUT - 1, ..message }),
        }
    }

    fn trace(&mut self, trace: Trace) {
        if self.trail.len() == MAX_TRAIL_LENGTH {
            self.trail.remove(0);
        }
        self.trail.push(trace);
    }

    pub fn order(&self, number: u32) -> Option<Order> {
        self.orders.iter().find(|order| order.number == number).copied()
    }

    /// What a service makes of a request, before it looks at its ledger for earlier ones.
    fn outcome_of(&self, service: Service, Message { order, content, .. }: Message) -> Outcome {
        if !content.is_forward() {
            return if service == Service::Shipping {
                Outcome::Irreversible
            } else {
                Outcome::Undone
            };
        }
        let flaw = self.order(order).map(|order| order.flaw);
        let refuses = match service {
            Service::Payment => flaw == Some(Flaw::Card),
            Service::Stock => self.on_shelf() <= 0,
            Service::Shipping => flaw == Some(Flaw::Address),
        };
        if refuses { Outcome::Refused } else { Outcome::Done }
    }

    /// Who receives the report of a step's outcome.
    fn listener(&self, step: u8, outcome: Outcome) -> Node {
        if self.is_orchestrated() {
            return Node::Orders;
        }
        match outcome {
            Outcome::Done if step + 1 < STEPS => Node::Step(step + 1),
            Outcome::Refused | Outcome::Undone if step > 0 => Node::Step(step - 1),
            _ => Node::Orders,
        }
    }

    /// The service of a step handles a request: it commits a local transaction, and reports it.
    fn serve(&mut self, step: u8, message: Message) -> Happening {
        let order = message.order;
        let service = self.service(step);
        let outcome = self.outcome_of(service, message);
        let line = self.books[service as usize].commit(order, outcome, self.rules);
        self.latest = Some(service);
        let listener = self.listener(step, line.outcome);

        // An event was committed with the first request, so only an orchestrator needs the answer
        // again.
        if self.is_orchestrated() || line.repeat != Repeat::Recognised {
            self.send(order, Node::Step(step), listener, Content::Report(line.outcome));
        }
        Happening::Committed(service, line)
    }

    /// The order service handles a report. It ignores one for which it is not waiting.
    fn handle_report(&mut self, message: Message) -> Option<Happening> {
        let (Node::Step(step), Content::Report(outcome)) = (message.from, message.content) else {
            return None;
        };
        let awaited =
            if outcome.answers_undo() { Status::Undoing(step) } else { Status::Doing(step) };
        let status = self.order(message.order)?.status;
        if status != awaited && status != Status::Pending {
            return None;
        }

        let next = match outcome {
            Outcome::Done if step + 1 < STEPS => Status::Doing(step + 1),
            Outcome::Done => Status::Complete,
            Outcome::Refused | Outcome::Undone => Status::back_from(step),
            Outcome::Irreversible => Status::Stuck(step),
        };
        Some(self.enter(message.order, next))
    }

    /// Records the status, and then sends the command that belongs to it.
    fn enter(&mut self, number: u32, status: Status) -> Happening {
        if let Some(order) = self.orders.iter_mut().find(|order| order.number == number) {
            let turns_back = matches!(status, Status::Undoing(_) | Status::Undone);
            if turns_back && let Status::Doing(step) = order.status {
                order.failed_step = Some(step);
            }
            order.status = status;
            order.timer = TIMEOUT;
        }

        match status {
            Status::Doing(step) => self.send(number, Node::Orders, Node::Step(step), Content::Do),
            Status::Undoing(step) => {
                self.send(number, Node::Orders, Node::Step(step), Content::Undo)
            }
            _ => {}
        }
        Happening::Moved(number, status)
    }

    /// Deals with commands that have no answer after a timeout or a restart.
    fn handle_unanswered(&mut self, restarts: bool, happenings: &mut Vec<Happening>) {
        for Order { number, status, timer, .. } in self.orders.clone() {
            let after_timeout = match (status, self.rules.on_timeout) {
                (Status::Doing(step), OnTimeout::GiveUp) => Status::back_from(step),
                (Status::Undoing(step), OnTimeout::GiveUp) => Status::Stuck(step),
                (Status::Doing(step), OnTimeout::Compensate) => Status::Undoing(step),
                (Status::Doing(_) | Status::Undoing(_), _) => status,
                _ => continue,
            };

            // A full timer means that the command has only just been sent, in this beat.
            if restarts && timer < TIMEOUT {
                self.enter(number, status);
            } else if timer == 0 {
                self.enter(number, after_timeout);
                happenings.push(Happening::TimedOut(number));
            }
        }
    }

    /// Whether the three books agree on an order, and with its status.
    pub fn adds_up(&self, number: u32, status: Status) -> bool {
        let totals = self.books.each_ref().map(|book| book.total_of(number));
        let expected = match status {
            // One charge, one reservation and one parcel.
            Status::Complete => 1,
            Status::Undone => 0,
            _ => totals[0],
        };
        totals == [expected; 3]
    }

    /// The invariants that are violated, each with the reason.
    pub fn breaches(&self) -> Vec<Breach> {
        let mut breaches = Vec::new();
        let mut lines = self.books.iter().flat_map(|book| &book.lines);
        if let Some(line) = lines.find(|line| line.repeat == Repeat::Twice) {
            breaches.push((
                Invariant::Books,
                format!("A request for order {} came twice, and took effect twice.", line.order),
            ));
        }

        if let Some((refused, holder)) = self.book(Service::Stock).needless_refusal() {
            let why =
                format!("Order {refused} was refused for an item that order {holder} gave back.");
            breaches.push((Invariant::Isolated, why));
        }

        // The ledgers may disagree about an open order, so they are compared only at rest.
        if !self.is_quiet() {
            return breaches;
        }
        for &Order { number, status, .. } in &self.orders {
            if !matches!(status, Status::Complete | Status::Undone) {
                breaches.push((
                    Invariant::Ends,
                    format!("Order {number} is unfinished, and nothing works on it."),
                ));
            }

            let [paid, taken, shipped] = self.books.each_ref().map(|book| book.total_of(number));
            if !self.adds_up(number, status) {
                let paid = paid * PRICE;
                let parcels = explainer::words::count(shipped.max(0) as usize, "parcel");
                let why = format!(
                    "Order {number} has paid ${paid} for {parcels}, with {taken} taken from stock."
                );
                breaches.push((Invariant::Books, why));
            }
        }
        breaches
    }
}
