//! The things that the reader can follow, and the picture in words.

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
        format!("{} {}", self.run.describe(), self.close_up_in_words())
    }
}

impl World {
    fn close_up_in_words(&self) -> String {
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
                format!(
                    "The primary is in the {}, and the network is {network}.",
                    self.primary_region().word()
                )
            }
            Incident::Netflix => "Each region has its own load balancer and servers.".into(),
        }
    }
}
