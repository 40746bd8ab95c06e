//! The things that the reader can follow, and the picture in words.

use crate::gateways::{Gateways, SERVICE, STORE};
use crate::settings::LimiterKind;
use draw::scene::{Subject, Token};
use explainer::grouped;
use explainer::settings::Choice;
use flow::{Place, SubjectInfo, Subjects, System};

/// All marks of one meaning and colour, wherever they are in the picture.
#[derive(Clone, Copy)]
pub struct MarkGroup {
    kind: &'static str,
    name: &'static str,
    pub colour: Token,
}

pub const TOKENS: MarkGroup = MarkGroup { kind: "tokens", name: "Tokens", colour: Token::Orange };
pub const REQUESTS: MarkGroup =
    MarkGroup { kind: "requests", name: "Requests", colour: Token::Blue };
pub const PASSED: MarkGroup =
    MarkGroup { kind: "passed", name: "Passed requests", colour: Token::Green };
pub const REFUSED: MarkGroup =
    MarkGroup { kind: "refused", name: "Refused requests", colour: Token::Red };

impl MarkGroup {
    pub fn subject(self) -> Subject {
        Subject { kind: self.kind, id: 1 }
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

impl Subjects for Gateways {
    const KINDS: &'static [&'static str] =
        &["server", "gate", "clients", TOKENS.kind, REQUESTS.kind, PASSED.kind, REFUSED.kind];

    fn subjects(&self, system: &System) -> Vec<SubjectInfo> {
        let Gateways { settings, record, .. } = self;
        let total = system.stats.total;
        let left = self.remaining(0, system.now) as u32;
        let counted = |count: u32, what: &str| format!("{} {what}", grouped(count.into()));
        let mut things =
            vec![SubjectInfo::new(Place::Clients, "Users", &counted(total.sent, "sent"))];
        for (index, passed) in record.passed_by_gateway.iter().enumerate().take(settings.gateways) {
            let name = if settings.gateways == 1 {
                "Limiter".into()
            } else {
                format!("Gateway {}", index + 1)
            };
            things.push(SubjectInfo::new(Place::Gate(index), &name, &counted(*passed, "passed")));
        }
        if settings.gateways > 1 && settings.shares_counters() {
            things.push(SubjectInfo::new(STORE, "Shared counter", &counted(left, "more may pass")));
        }
        things.push(SubjectInfo::new(SERVICE, "Server", &counted(total.good, "passed")));
        if settings.limiter == LimiterKind::TokenBucket {
            things.push(TOKENS.subject_info(counted(left, "left")));
        }
        for (group, count) in
            [(REQUESTS, total.sent), (PASSED, total.good), (REFUSED, total.refused)]
        {
            things.push(group.subject_info(counted(count, "so far")));
        }
        things
    }

    fn lane_name(&self) -> String {
        self.settings.limiter.label().into()
    }
}
