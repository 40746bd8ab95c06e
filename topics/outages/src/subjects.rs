//! What the reader can select and follow, which `designer` supplies, and the description of the
//! picture for screen readers.

use crate::settings::Incident;
use crate::world::World;
use designer::workbench;
use draw::scene::Subject;
use explainer::Subjects;
use explainer::words::{count, seconds};
use sim::Micros;

impl Subjects for World {
    const KINDS: &'static [&'static str] = &workbench::KINDS;

    fn followable(&self) -> Vec<Subject> {
        self.run.followable()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        self.run.name(subject)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        self.run.state(subject)
    }

    fn describe(&self, _at: Micros) -> String {
        format!("{} {}", self.run.describe(), self.describe_mechanism())
    }
}

impl World {
    /// One sentence about what this incident's picture shows.
    fn describe_mechanism(&self) -> String {
        match self.incident {
            Incident::Twilio => match self.top_ups().last() {
                Some(latest) => {
                    format!("The latest top-up has made {}.", count(latest.charges, "card charge"))
                }
                None => "No top-up has ended yet.".into(),
            },
            Incident::Ebs => {
                format!("Threads in use: {} of {}.", self.threads().used, self.threads().all)
            }
            Incident::DynamoDb | Incident::Slack => {
                format!("The wait in the queue is {}.", seconds(self.wait()))
            }
            Incident::GitHub => {
                let network = if self.is_cut() { "partitioned" } else { "connected" };
                let region = self.primary_region().word();
                format!("The primary is in the {region}, and the network is {network}.")
            }
            Incident::Netflix => "Each region has its own load balancer and servers.".into(),
        }
    }
}
