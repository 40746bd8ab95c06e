//! The objects in the picture that the reader can follow, and its description for screen readers.

use crate::communities::{self, PEOPLE};
use crate::model::User;
use crate::people::{self, AUTHOR, CELEBRITY, LETTERED, READER};
use crate::picture::network::summary;
use crate::settings::Show;
use crate::world::{PHONE, QUEUE, World};
use draw::scene::{Subject, Token};
use explainer::Subjects;
use explainer::words::{capitalised, count};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        User = "user",
        Queue = "queue",
        Phone = "phone",
        Person = "person",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let [author, celebrity, reader] = [AUTHOR, CELEBRITY, READER].map(people::subject);
        match self.settings.show {
            Show::Feed if self.settings.has_timelines() => {
                [author, celebrity, reader, QUEUE, PHONE]
                    .into_iter()
                    .chain(LETTERED.map(people::subject))
                    .collect()
            }
            Show::Feed => self
                .service
                .sources(READER)
                .filter(|user| people::role(*user).is_some())
                .map(people::subject)
                .chain([PHONE])
                .collect(),
            Show::Pages => vec![PHONE],
            Show::Tail => vec![celebrity],
            Show::Friends => vec![reader],
            Show::Graph => (0..PEOPLE).map(communities::subject).collect(),
        }
    }

    fn name(&self, subject: Subject) -> Option<String> {
        if let Some(person) = person_of(subject) {
            return self.network.as_ref().map(|_| format!("Person {}", person + 1));
        }
        match subject {
            QUEUE => Some("The queue".into()),
            PHONE => Some("The reader’s phone".into()),
            _ => user_of(subject).map(|user| capitalised(&people::name(user))),
        }
    }

    fn state(&self, subject: Subject) -> Option<String> {
        if let Some(person) = person_of(subject) {
            let friends = self.network.as_ref()?.graph.follows(person).len();
            return Some(format!("has {}", count(friends, "friend")));
        }
        match subject {
            QUEUE => Some(queue_state(self)),
            PHONE => Some(phone_state(self)),
            _ => user_of(subject).map(|user| user_state(self, user)),
        }
    }

    fn describe(&self, _at: Micros) -> String {
        let phone = phone_state(self);
        let queue = queue_state(self);
        match self.settings.show {
            Show::Feed if self.settings.has_timelines() => {
                format!(
                    "Workers copy posts from a queue into timelines. The queue {queue}. The \
                     reader’s phone {phone}."
                )
            }
            Show::Feed => format!(
                "The own posts of all followed accounts are merged. The reader’s phone {phone}."
            ),
            Show::Pages => format!(
                "The whole feed, with the start of the next page. The reader’s phone {phone}."
            ),
            Show::Tail => {
                let median = count(self.tail.median() as usize, "follower");
                format!(
                    "All accounts by their followers, and the cost of each threshold. The median \
                     is {median}."
                )
            }
            Show::Graph => {
                let state = self.network.as_ref().map(|network| summary(&self.settings, network));
                format!(
                    "{} The picture shows a network of friends in four communities.",
                    state.unwrap_or_default()
                )
            }
            Show::Friends => format!(
                "Rings of users around the reader, after {}.",
                count(self.hops.len(), "hop")
            ),
        }
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        user_of(subject).map(people::colour)
    }
}

/// The person of the graph queries' network whom an object in the picture represents.
fn person_of(subject: Subject) -> Option<User> {
    let person = subject.id.checked_sub(1)?;
    let is_person = SubjectKind::Person.includes(subject) && person < PEOPLE;
    is_person.then_some(person)
}

/// The user of the feed service whom an object in the picture represents.
fn user_of(subject: Subject) -> Option<User> {
    let user = subject.id.checked_sub(1)?;
    let is_pictured = SubjectKind::User.includes(subject) && user < LETTERED.end;
    is_pictured.then_some(user)
}

pub fn user_state(world: &World, user: User) -> String {
    let posts = if world.service.is_copied(user) { "copied" } else { "merged on read" };
    let timeline =
        world.service.timeline(user).map(|timeline| count(timeline.posts().len(), "post"));
    let timeline = timeline.map_or("no timeline".into(), |posts| format!("a timeline of {posts}"));
    format!(
        "has {} and {timeline}; own posts are {posts}",
        count(world.followers(user), "follower")
    )
}

pub fn phone_state(world: &World) -> String {
    let times: Vec<_> = world.shown().map(people::time_of).collect();
    if times.is_empty() {
        "has not opened the feed".into()
    } else {
        format!("shows the posts of {}", times.join(", "))
    }
}

pub fn queue_state(world: &World) -> String {
    format!("holds {}", count(world.queue.ready.len(), "job"))
}
