//! A saga of three local transactions, led by an orchestrator or passed on by events.

use super::books::{Book, Line, Outcome, PRICE, Repeat, Service};
use super::{Arrivals, Breach, Downtime};
use crate::readouts::Invariant;

/// The beats after which the orchestrator stops waiting, or the broker delivers again.
pub const TIMEOUT: u8 = 4;
/// The beats for which a delayed message is held: longer than a timeout and the hop after it.
const DELAY: u8 = TIMEOUT + 2;
pub const STEPS: u8 = 3;
const LONGEST_TRAIL: usize = 64;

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
    pub has_keys: bool,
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

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    pub order: u32,
    pub from: Node,
    pub to: Node,
    pub content: Content,
    /// The beats that it waits before it travels.
    pub held: u8,
}

/// A message whose way has ended.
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
    Doing(u8),
    Undoing(u8),
    /// In a choreography, the order service only hears of the end.
    Pending,
    Complete,
    Undone,
    /// The compensation of this step failed.
    Stuck(u8),
    Forgotten,
}

impl Status {
    pub fn is_open(self) -> bool {
        matches!(self, Status::Doing(_) | Status::Undoing(_) | Status::Pending)
    }

    /// The way back from a step that has no effect, or none any more.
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
    Moved(u32, Status),
    TimedOut(u32),
    Missed(Message),
    Duplicated(Message),
    Delayed(Message),
    Restarted(Node),
    Crashed(Node),
}

/// What an action has done, for as long as the picture tells it.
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
    /// The latest messages whose way has ended. No decision depends on them.
    pub trail: Vec<Trace>,
    /// The service that has committed last.
    pub latest: Option<Service>,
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

    pub fn is_quiet(&self) -> bool {
        let is_running =
            !self.order_service.is_down() && !self.services.iter().any(|it| it.is_down());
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
            let open = self.orders.iter_mut().filter(|order| order.status.is_open());
            open.for_each(|order| order.status = Status::Forgotten);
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
        self.news = self
            .news
            .and_then(|news| Some(News { beats_left: news.beats_left.checked_sub(1)?, ..news }));

        for step in 0..STEPS {
            if self.services[self.service(step) as usize].beat() {
                happenings.push(Happening::Restarted(Node::Step(step)));
            }
        }

        let restarts = self.order_service.beat();
        if !self.order_service.is_down() {
            self.orders.iter_mut().for_each(|order| order.timer = order.timer.saturating_sub(1));
        }
        for message in std::mem::take(&mut self.messages) {
            match message.to {
                _ if message.held > 0 => {
                    self.messages.push(Message { held: message.held - 1, ..message })
                }
                to if self.is_down(to) => {
                    self.miss(message);
                    happenings.push(Happening::Missed(message));
                }
                Node::Orders => {
                    self.trace(message, false);
                    happenings.extend(self.hear(message));
                }
                Node::Step(step) => {
                    self.trace(message, false);
                    happenings.push(self.serve(step, message));
                }
            }
        }

        if !self.order_service.is_down() {
            happenings.extend(restarts.then_some(Happening::Restarted(Node::Orders)));
            self.chase(restarts, &mut happenings);
            if self.arrivals.beat() {
                let flaw = std::mem::replace(&mut self.first_flaw, Flaw::None);
                happenings.push(Happening::Placed(self.begin(flaw)));
            }
        }
        happenings.extend(self.strike_next());
        happenings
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

    /// A command or an answer is gone. An event stays in the broker, which delivers it again.
    fn miss(&mut self, message: Message) {
        match self.rules.lead {
            Lead::Orchestration => self.trace(message, true),
            Lead::Choreography => self.messages.push(Message { held: TIMEOUT - 1, ..message }),
        }
    }

    fn trace(&mut self, message: Message, is_lost: bool) {
        if self.trail.len() == LONGEST_TRAIL {
            self.trail.remove(0);
        }
        self.trail.push(Trace { message, is_lost });
    }

    pub fn order(&self, number: u32) -> Option<Order> {
        self.orders.iter().find(|order| order.number == number).copied()
    }

    fn serve(&mut self, step: u8, Message { order, content, .. }: Message) -> Happening {
        let service = self.service(step);
        let is_forward = matches!(content, Content::Do | Content::Report(Outcome::Done));
        let outcome = match (service, self.order(order).map(|order| order.flaw)) {
            (Service::Shipping, _) if !is_forward => Outcome::Irreversible,
            _ if !is_forward => Outcome::Undone,
            (Service::Payment, Some(Flaw::Card)) | (Service::Shipping, Some(Flaw::Address)) => {
                Outcome::Refused
            }
            (Service::Stock, _) if self.on_shelf() <= 0 => Outcome::Refused,
            _ => Outcome::Done,
        };

        let line = self.books[service as usize].commit(order, outcome, self.rules);
        self.latest = Some(service);
        let listener = match line.outcome {
            _ if self.is_orchestrated() => Node::Orders,
            Outcome::Done if step + 1 < STEPS => Node::Step(step + 1),
            Outcome::Refused | Outcome::Undone if step > 0 => Node::Step(step - 1),
            _ => Node::Orders,
        };

        // An event was committed with the first request, so only an orchestrator needs the answer
        // again.
        if self.is_orchestrated() || line.repeat != Repeat::Recognised {
            self.send(order, Node::Step(step), listener, Content::Report(line.outcome));
        }
        Happening::Committed(service, line)
    }

    /// The order service ignores a report for which it does not wait.
    fn hear(&mut self, message: Message) -> Option<Happening> {
        let (Node::Step(step), Content::Report(outcome)) = (message.from, message.content) else {
            return None;
        };
        let awaited =
            if outcome.answers_undo() { Status::Undoing(step) } else { Status::Doing(step) };
        let status = self.order(message.order)?.status;
        let next = match outcome {
            Outcome::Done if step + 1 < STEPS => Status::Doing(step + 1),
            Outcome::Done => Status::Complete,
            Outcome::Refused | Outcome::Undone => Status::back_from(step),
            Outcome::Irreversible => Status::Stuck(step),
        };
        (status == awaited || status == Status::Pending).then(|| self.enter(message.order, next))
    }

    /// Records the status, and then sends the command that belongs to it.
    fn enter(&mut self, number: u32, status: Status) -> Happening {
        if let Some(order) = self.orders.iter_mut().find(|order| order.number == number) {
            if let (Status::Doing(step), Status::Undoing(_) | Status::Undone) =
                (order.status, status)
            {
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
    fn chase(&mut self, restarts: bool, happenings: &mut Vec<Happening>) {
        for Order { number, status, timer, .. } in self.orders.clone() {
            let after_timeout = match (status, self.rules.on_timeout) {
                (Status::Doing(step), OnTimeout::GiveUp) => Status::back_from(step),
                (Status::Undoing(step), OnTimeout::GiveUp) => Status::Stuck(step),
                (Status::Doing(step), OnTimeout::Compensate) => Status::Undoing(step),
                (Status::Doing(_) | Status::Undoing(_), _) => status,
                _ => continue,
            };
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
            Status::Complete => 1,
            Status::Undone => 0,
            _ => totals[0],
        };
        totals == [expected; 3]
    }

    /// Open orders may have uneven books, so those are judged once nothing is under way.
    pub fn breaches(&self) -> Vec<Breach> {
        let mut breaches = Vec::new();
        if let Some(line) =
            self.books.iter().flat_map(|book| &book.lines).find(|line| line.repeat == Repeat::Twice)
        {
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

        for &Order { number, status, .. } in self.orders.iter().filter(|_| self.is_quiet()) {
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
