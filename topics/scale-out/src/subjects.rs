//! Names and descriptions of the system's components, for tooltips and screen readers. Strings such
//! as `"machines"` are lines of the sheet (see `crate::sheet`).

use crate::sheet::format_three_digits;
use crate::world::{Failure, World};
use draw::scene::Subject;
use explainer::Subjects;
use explainer::map::COMPONENTS;
use explainer::map::Component::{self, *};
use explainer::words::count;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Part = "part",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        COMPONENTS
            .into_iter()
            .filter(|component| self.system.shows(*component))
            .map(subject)
            .collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        Some(self.component_of(subject)?.names()[0].into())
    }

    fn state(&self, subject: Subject) -> Option<String> {
        let component = self.component_of(subject)?;
        Some(self.failure_label(component).map_or_else(|| self.detail(component), String::from))
    }

    fn describe(&self, _at: Micros) -> String {
        let parts = self.followable().into_iter().filter_map(|subject| self.about(subject));
        let sentences: Vec<_> = parts.chain([self.status_sentence()]).collect();
        sentences.join(" ")
    }
}

impl World {
    /// The size or the job of a component, in two or three words.
    pub fn detail(&self, component: Component) -> String {
        let value = |line: &str| self.estimate.value(line);
        let counted = |line: &str, what: &str| count(value(line) as usize, what);
        match component {
            Dns if self.system.has(SecondSite) => "nearest site".into(),
            Dns => "1 address".into(),
            Users => format_three_digits(value("users")),
            Cdn => self.estimate.fill_template("{traffic}"),
            SecondSite => count(value("machines") as usize / 2, "host"),
            Balancer => self.estimate.fill_template("{requests}/s"),
            Monitoring => format!("of {}", counted("machines", "host")),
            Sessions => "all logins".into(),
            Web => counted("web_servers", "server"),
            Queue => "slow jobs".into(),
            Cache => counted("caches", "node"),
            Database if !self.system.has(Database) => "same server".into(),
            Database if value("primaries") > 1.0 => {
                self.estimate.fill_template("{primaries} primaries")
            }
            Database => "1 primary".into(),
            Workers => counted("workers", "server"),
            Replicas => counted("replicas", "replica"),
            Functions => count(value("primaries").min(value("features")) as usize, "feature"),
            Shards => counted("primaries", "shard"),
        }
    }

    /// Whether no machine of a component is running.
    pub fn is_down(&self, component: Component) -> bool {
        if self.system.failure == Some(Failure::Site) {
            return ![Dns, Users, Cdn, SecondSite, Monitoring].contains(&component);
        }
        if self.unreachable() < 1.0 {
            return false;
        }

        let shares_one_machine = !self.system.has(Database);
        if shares_one_machine {
            component == Web || component == Database
        } else if self.system.failure == Some(Failure::Web) {
            component == Web
        } else {
            component == Database
        }
    }

    /// What has failed in a component, in a word or two.
    pub fn failure_label(&self, component: Component) -> Option<&'static str> {
        let failure = self.system.failure?;
        if self.is_down(component) {
            return Some("down");
        }
        match (failure, component) {
            (Failure::Web, Web) | (Failure::Database, Database) => Some("1 crashed"),
            (Failure::Cache, Cache) => Some("empty"),
            _ => None,
        }
    }
    fn component_of(&self, wanted: Subject) -> Option<Component> {
        COMPONENTS
            .into_iter()
            .find(|component| subject(*component) == wanted && self.system.shows(*component))
    }
}

pub fn subject(component: Component) -> Subject {
    SubjectKind::Part.subject(component as u32 + 1)
}
