//! The things that the reader can follow, and the picture in words.

use crate::world::release::{Phase, Release};
use crate::world::{Mechanism, World, bulkhead, gateway, shop};
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::{count, milliseconds};
use sim::Micros;

pub const PART: &str = "part";
pub const WAY: &str = "way";
pub const PAGES: &str = "pages";
pub const ROUTE: &str = "route";
pub const INSTANCE: &str = "instance";
pub const LIST: &str = "list";
pub const SERVICE: &str = "service";
pub const LOCATION: &str = "location";

// Search is green, Orders blue and Photos pink in every picture.
pub const PART_COLOURS: [Token; 4] = [Token::Green, Token::Blue, Token::Pink, Token::Gold];
pub const ROUTE_COLOURS: [Token; 3] = [Token::Blue, Token::Green, Token::Soft];
pub const SERVICE_COLOURS: [Token; 2] = [Token::Pink, Token::Blue];

pub fn nth(kind: &'static str, index: usize) -> Subject {
    Subject { kind, id: index as u32 + 1 }
}

pub fn instance_name(index: usize) -> String {
    format!("Instance {}", index + 1)
}

struct Thing {
    subject: Subject,
    name: String,
    state: String,
}

impl Subjects for World {
    const KINDS: &'static [&'static str] =
        &[PART, WAY, PAGES, ROUTE, INSTANCE, LIST, SERVICE, LOCATION];

    fn followable(&self) -> Vec<Subject> {
        self.things().iter().map(|thing| thing.subject).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        self.things().into_iter().find(|thing| thing.subject == subject).map(|thing| thing.name)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        self.things().into_iter().find(|thing| thing.subject == subject).map(|thing| thing.state)
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        let colours: &[Token] = match subject.kind {
            PART => &PART_COLOURS,
            ROUTE => &ROUTE_COLOURS,
            SERVICE => &SERVICE_COLOURS,
            _ => &[],
        };
        colours.get((subject.id as usize).checked_sub(1)?).copied()
    }

    fn describe(&self, _at: Micros) -> String {
        let mut sentences: Vec<_> =
            self.things().iter().map(|it| format!("{}: {}.", it.name, it.state)).collect();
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
    fn things(&self) -> Vec<Thing> {
        let mut things = Vec::new();
        let mut add = |kind, index, name: &str, state: &str| {
            things.push(Thing {
                subject: nth(kind, index),
                name: name.into(),
                state: state.into(),
            });
        };
        match &self.mechanism {
            Mechanism::Shop(shop) => {
                for (index, name) in shop::PARTS.iter().enumerate() {
                    add(
                        PART,
                        index,
                        name,
                        if shop.answers(index, self.settings.build) { "answers" } else { "fails" },
                    );
                }
            }
            Mechanism::Race(race) => {
                for (index, way) in race.ways.iter().enumerate() {
                    add(
                        WAY,
                        index,
                        way.name,
                        &format!("{} so far", milliseconds(race.elapsed(index, self.last_tick))),
                    );
                }
            }
            Mechanism::Pages(pages) => {
                let state = format!(
                    "{} of {} had a failed or slow call to a service",
                    pages.unlucky(),
                    pages.loaded.len()
                );
                add(PAGES, 0, "Pages", &state);
            }
            Mechanism::Gateway(gateway) => {
                for (index, name) in gateway::ROUTES.iter().enumerate() {
                    let [old, new] =
                        [false, true].map(|is_new| gateway.counts[gateway::lane(index, is_new)]);
                    add(
                        ROUTE,
                        index,
                        &format!("Route {name}"),
                        &format!("{old} to the monolith, {new} to a service"),
                    );
                }
            }
            Mechanism::Discovery(discovery) => {
                for (index, instance) in discovery.instances.iter().enumerate() {
                    let health = if instance.crashed_at.is_some() { "crashed" } else { "running" };
                    let place = if instance.is_listed { "on" } else { "off" };
                    add(
                        INSTANCE,
                        index,
                        &instance_name(index),
                        &format!("{health}, {place} the list"),
                    );
                }
                let listed =
                    discovery.instances.iter().filter(|instance| instance.is_listed).count();
                add(LIST, 0, "The gateway’s list", &count(listed, "instance"));
            }
            Mechanism::Release(release) => {
                for index in 0..release.instances.len() {
                    add(INSTANCE, index, &instance_name(index), self.phase_name(release, index));
                }
            }
            Mechanism::Bulkhead(bulkhead) => {
                for (index, name) in bulkhead::SERVICES.iter().enumerate() {
                    add(
                        SERVICE,
                        index,
                        name,
                        &format!("holds {}", count(bulkhead.held_by(index), "thread")),
                    );
                }
            }
            Mechanism::Locations(locations) => {
                for (index, block) in locations.blocks.iter().enumerate() {
                    let state =
                        if locations.chosen() == Some(index) { "chosen" } else { "not chosen" };
                    add(LOCATION, index, &format!("Location {}", block.heading()), state);
                }
            }
        }
        things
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
