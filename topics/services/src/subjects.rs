//! Names and descriptions of the objects in the picture, for tooltips and screen readers.

use crate::world::gateway::Backend;
use crate::world::release::{Phase, Release};
use crate::world::{Mechanism, World, bulkhead, gateway, shop};
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::{count, milliseconds};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        /// A part of the shop.
        Part = "part",
        /// One of the two ways to build a page.
        Design = "way",
        Pages = "pages",
        Route = "route",
        Instance = "instance",
        /// The gateway's list of instances.
        List = "list",
        Service = "service",
        Location = "location",
    }
}

// Search is green, Orders blue and Photos pink in every picture.
pub const PART_COLOURS: [Token; 4] = [Token::Green, Token::Blue, Token::Pink, Token::Gold];
pub const ROUTE_COLOURS: [Token; 3] = [Token::Blue, Token::Green, Token::Soft];
pub const SERVICE_COLOURS: [Token; 2] = [Token::Pink, Token::Blue];

/// The object of this kind with this index, counted from 0.
pub fn nth(kind: SubjectKind, index: usize) -> Subject {
    kind.subject(index as u32 + 1)
}

pub fn instance_name(index: usize) -> String {
    format!("Instance {}", index + 1)
}

struct Description {
    subject: Subject,
    name: String,
    state: String,
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        self.descriptions().iter().map(|object| object.subject).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        self.descriptions()
            .into_iter()
            .find(|object| object.subject == subject)
            .map(|object| object.name)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        self.descriptions()
            .into_iter()
            .find(|object| object.subject == subject)
            .map(|object| object.state)
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        let colours: &[Token] = match SubjectKind::of(subject)? {
            SubjectKind::Part => &PART_COLOURS,
            SubjectKind::Route => &ROUTE_COLOURS,
            SubjectKind::Service => &SERVICE_COLOURS,
            _ => &[],
        };
        colours.get((subject.id as usize).checked_sub(1)?).copied()
    }

    fn describe(&self, _at: Micros) -> String {
        let mut sentences: Vec<_> = self
            .descriptions()
            .iter()
            .map(|object| format!("{}: {}.", object.name, object.state))
            .collect();
        if self.settings.can_lose_requests() {
            sentences.push(format!(
                "{} of {} failed.",
                self.log.failed,
                count(self.log.requests.len(), "request")
            ));
        }
        sentences.join(" ")
    }
}

impl World {
    fn descriptions(&self) -> Vec<Description> {
        let mut descriptions = Vec::new();
        let mut add = |kind, index, name: &str, state: &str| {
            descriptions.push(Description {
                subject: nth(kind, index),
                name: name.into(),
                state: state.into(),
            });
        };
        match &self.mechanism {
            Mechanism::Shop(shop) => {
                for (index, name) in shop::PARTS.iter().enumerate() {
                    let state =
                        if shop.answers(index, self.settings.build) { "answers" } else { "fails" };
                    add(SubjectKind::Part, index, name, state);
                }
            }
            Mechanism::Race(race) => {
                for (index, design) in race.designs.iter().enumerate() {
                    let elapsed = milliseconds(race.elapsed(index, self.last_tick));
                    add(SubjectKind::Design, index, design.name, &format!("{elapsed} so far"));
                }
            }
            Mechanism::Pages(pages) => {
                let state = format!(
                    "{} of {} had a failed or slow call to a service",
                    pages.unlucky(),
                    pages.loaded.len()
                );
                add(SubjectKind::Pages, 0, "Pages", &state);
            }
            Mechanism::Gateway(gateway) => {
                for (index, name) in gateway::ROUTES.iter().enumerate() {
                    let old = gateway.counts[gateway::lane(index, Backend::Monolith)];
                    let new = gateway.counts[gateway::lane(index, Backend::Service)];
                    let state = format!("{old} to the monolith, {new} to a service");
                    add(SubjectKind::Route, index, &format!("Route {name}"), &state);
                }
            }
            Mechanism::Discovery(discovery) => {
                for (index, instance) in discovery.instances.iter().enumerate() {
                    let health = if instance.crashed_at.is_some() { "crashed" } else { "running" };
                    let place = if instance.is_listed { "on" } else { "off" };
                    let state = format!("{health}, {place} the list");
                    add(SubjectKind::Instance, index, &instance_name(index), &state);
                }
                let listed =
                    discovery.instances.iter().filter(|instance| instance.is_listed).count();
                add(SubjectKind::List, 0, "The gateway’s list", &count(listed, "instance"));
            }
            Mechanism::Release(release) => {
                for index in 0..release.instances.len() {
                    add(
                        SubjectKind::Instance,
                        index,
                        &instance_name(index),
                        self.phase_name(release, index),
                    );
                }
            }
            Mechanism::Bulkhead(bulkhead) => {
                for (index, name) in bulkhead::SERVICES.iter().enumerate() {
                    let threads = count(bulkhead.held_by(index), "thread");
                    add(SubjectKind::Service, index, name, &format!("holds {threads}"));
                }
            }
            Mechanism::Locations(locations) => {
                for (index, block) in locations.blocks.iter().enumerate() {
                    let state =
                        if locations.chosen() == Some(index) { "chosen" } else { "not chosen" };
                    add(
                        SubjectKind::Location,
                        index,
                        &format!("Location {}", block.heading()),
                        state,
                    );
                }
            }
        }
        descriptions
    }

    pub fn phase_name(&self, release: &Release, index: usize) -> &'static str {
        let gets_requests = release.gets_requests(index, self.last_tick, self.settings.strategy);
        match release.instances[index].phase {
            Phase::Off => "not started",
            Phase::Starting => "starting",
            Phase::Ready if gets_requests => "serving",
            Phase::Ready => "standing by",
            Phase::Draining => "draining",
            Phase::Stopped => "stopped",
        }
    }
}
