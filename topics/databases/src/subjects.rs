//! Names and descriptions of the objects in the picture (layouts, users and posts), for tooltips,
//! the event log and screen readers.

use crate::choice::Round;
use crate::model::{Field, Layout, Value};
use crate::stores::Stores;
use crate::{Settings, World, words};
use draw::scene::Subject;
use explainer::settings::Choice;
use explainer::words::count;
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

explainer::subject_kinds! {
    pub enum SubjectKind {
        Layout = "layout",
        User = "user",
        Post = "post",
    }
}

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        const USERS_AND_POSTS: usize = 18;
        let stores = self.shown();
        let named = users_and_posts(stores).take(USERS_AND_POSTS).filter_map(named_by);
        stores.settings.shown().into_iter().map(layout).chain(named).collect()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        let stores = self.shown();
        let index = subject.id.checked_sub(1)?;
        let (name, state) = match SubjectKind::of(subject) {
            Some(SubjectKind::Layout) => {
                let store = stores.stores.get(index as usize)?;
                (
                    store.layout.label().into(),
                    format!("stores {}", count(store.cell_count(), "cell")),
                )
            }
            Some(SubjectKind::User) => {
                let city = Field::City.of(stores.site.city_of(index)?).label();
                (format!("User {}", words::user(index)), format!("lives in {city}"))
            }
            Some(SubjectKind::Post) => {
                let post = stores.site.posts.get(index as usize)?;
                let text = Value::text(post.words).label();
                let likes = count(post.likes as usize, "like");
                (
                    format!("Post #{}", subject.id),
                    format!("“{text}” by {}, {likes}", words::user(post.author)),
                )
            }
            _ => return None,
        };
        Some(SubjectInfo { name, state })
    }

    fn describe(&self, _at: Micros) -> String {
        let moment = &self.moment();
        if let Some((round, comparison)) = moment.after.round.zip(moment.after.comparison()) {
            let (heading, _) = comparison.caption(round);
            return format!("{heading}. {}", comparison.exits_in_words(Round::Start..=round));
        }
        let site = &moment.after.site;
        let users = count(site.users.len(), "user");
        let posts = count(site.posts.len(), "post");
        format!(
            "Each layout holds the same {users} and {posts}. Touched so far: {}",
            words::costs(moment.after, moment.progress)
        )
    }
}

pub fn layout(layout: Layout) -> Subject {
    SubjectKind::Layout.subject(layout as u32 + 1)
}

/// The user or the post that a cell names.
pub fn named_by(value: Value) -> Option<Subject> {
    match value.field {
        Field::User | Field::Followed => Some(SubjectKind::User.subject(value.number + 1)),
        Field::Post => Some(SubjectKind::Post.subject(value.number + 1)),
        _ => None,
    }
}

pub fn users_and_posts(stores: &Stores) -> impl Iterator<Item = Value> {
    let users = (0..stores.site.users.len() as u32).map(|user| Field::User.of(user));
    users.chain((0..stores.site.posts.len() as u32).map(|post| Field::Post.of(post)))
}
