//! The objects that the reader can follow, and the picture in words.

use crate::World;
use crate::gateways::{Gateways, SERVICE, STORE};
use crate::settings::{LimiterKind, Settings};
use draw::scene::{Subject, Token};
use explainer::{Subjects, grouped};
use flow::{Lane, Place, SubjectInfo};
use sim::Micros;

explainer::subject_kinds! {
    /// The first three come from `flow`, and the others are groups of marks.
    enum SubjectKind {
        Server = "server",
        Gate = "gate",
        Clients = "clients",
        Tokens = "tokens",
        Requests = "requests",
        Passed = "passed",
        Refused = "refused",
    }
}

/// All marks of one meaning and colour, wherever they are in the picture.
#[derive(Clone, Copy)]
pub struct MarkGroup {
    kind: SubjectKind,
    name: &'static str,
    pub colour: Token,
}

pub const TOKENS: MarkGroup =
    MarkGroup { kind: SubjectKind::Tokens, name: "Tokens", colour: Token::Orange };
pub const REQUESTS: MarkGroup =
    MarkGroup { kind: SubjectKind::Requests, name: "Requests", colour: Token::Blue };
pub const PASSED: MarkGroup =
    MarkGroup { kind: SubjectKind::Passed, name: "Passed requests", colour: Token::Green };
pub const REFUSED: MarkGroup =
    MarkGroup { kind: SubjectKind::Refused, name: "Refused requests", colour: Token::Red };

impl MarkGroup {
    pub fn subject(self) -> Subject {
        self.kind.subject(1)
    }

    fn subject_info(self, state: String) -> SubjectInfo {
        SubjectInfo {
            subject: self.subject(),
            name: self.name.into(),
            state,
            hue: Some(self.colour),
        }
    }
}

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        flow::followable(subjects(self))
    }

    fn subject_info(&self, subject: Subject) -> Option<explainer::SubjectInfo> {
        flow::find(subjects(self), subject).map(Into::into)
    }

    fn describe(&self, _at: Micros) -> String {
        self.description()
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        flow::find(subjects(self), subject)?.hue
    }
}

fn subjects(world: &World) -> Vec<SubjectInfo> {
    let Lane { topic: gateways, system } = world.first();
    let Gateways { settings, record, .. } = gateways;
    let total = system.stats.total;
    let left = gateways.remaining(0, system.now) as u32;
    let counted = |count: u32, what: &str| format!("{} {what}", grouped(count.into()));

    let mut subjects =
        vec![SubjectInfo::new(Place::Clients, "Users", &counted(total.sent, "sent"))];
    for (index, passed) in record.passed_by_gateway.iter().enumerate().take(settings.gateways) {
        let name = if settings.gateways == 1 {
            "Limiter".into()
        } else {
            format!("Gateway {}", index + 1)
        };
        subjects.push(SubjectInfo::new(Place::Gate(index), &name, &counted(*passed, "passed")));
    }
    if settings.gateways > 1 && settings.shares_counters() {
        subjects.push(SubjectInfo::new(STORE, "Shared counter", &counted(left, "more may pass")));
    }
    subjects.push(SubjectInfo::new(SERVICE, "Server", &counted(total.good, "passed")));

    if settings.limiter == LimiterKind::TokenBucket {
        subjects.push(TOKENS.subject_info(counted(left, "left")));
    }
    for (group, count) in [(REQUESTS, total.sent), (PASSED, total.good), (REFUSED, total.refused)] {
        subjects.push(group.subject_info(counted(count, "so far")));
    }
    subjects
}
