//! Names and descriptions of the objects in the picture, for tooltips and screen readers.

use crate::site::{self, Content, NAMED_USERS};
use crate::world::{Place, World};
use draw::scene::Subject;
use explainer::Subjects;
use explainer::words::count;
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        User = "user",
        Edge = "edge",
        Shield = "shield",
        Origin = "origin",
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        self.places().map(Place::subject).collect()
    }

    fn name(&self, subject: Subject) -> Option<String> {
        self.place(subject).map(Place::name)
    }

    fn state(&self, subject: Subject) -> Option<String> {
        self.place(subject).map(|place| state(self, place))
    }

    fn describe(&self, _at: Micros) -> String {
        let is_worth_mentioning = |place: &Place| match place {
            Place::User(user) => self.last_outcome(*user).is_some(),
            _ => true,
        };
        let sentence = |place: Place| format!(" {} {}.", place.name(), state(self, place));
        let states: String = self.places().filter(is_worth_mentioning).map(sentence).collect();
        let home = |user| {
            format!("{} in {}", site::user_name(user), site::region(site::home_of(user)).name)
        };
        let homes = (0..NAMED_USERS).map(home).collect::<Vec<_>>().join(", ");
        format!("A map of the world, with the origin in Frankfurt.{states} The users are {homes}.")
    }
}

pub fn state(world: &World, place: Place) -> String {
    let in_words = |content: Content| content.in_words(&world.settings);
    match (place, world.cache(place)) {
        (Place::User(user), _) => match world.last_outcome(user) {
            Some(outcome) => outcome
                .content
                .map_or("was refused".into(), |content| format!("has got {}", in_words(content))),
            None => "has got nothing yet".into(),
        },
        (_, Some(cache)) => format!("holds {}", count(cache.entries().len(), "response")),
        (_, None) => format!("has version {}", world.version),
    }
}
