//! The actions and their buttons: posting, deleting, following, and loading the feed. “The reader”
//! is the simulated user whose phone is in the picture. Each page that it loads is checked for a
//! missing own post, and for posts that are repeated or skipped.

use crate::communities::{self, PEOPLE};
use crate::model::{Post, Start, User};
use crate::people::{self, AUTHOR, LETTERED, READER, Role, START_MS, name, subject, time_of};
use crate::settings::{Action, Paging, Query, Settings, Show};
use crate::world::Invariant;
use crate::world::{LATEST, Latest, Loaded, PAGE, PHONE, Task, World};
use explainer::words::{count, no_such};
use explainer::{ActionButton, Actions, Tone};
use sim::{MS, Micros};

const MOST_OPEN_JOBS: usize = 10_000;
const MOST_PAGES: usize = 10;
pub const MOST_HOPS: usize = 4;
/// The step from one person to the next whom the button picks. Repeating it visits everybody, and
/// usually changes the community.
const PICK_STRIDE: u32 = 67;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let is_about_posts = !matches!(action, Action::Hop | Action::Pick(_));
        if is_about_posts && !self.settings.has_posts() {
            return Err("this picture has no posts; choose “Posts and timelines”".into());
        }

        let next_event = self.events.len() as u32;
        match *action {
            Action::Hop => self.hop(at),
            Action::Pick(number) => self.pick(at, number),
            Action::Post(role) => self.post(at, role as User, Tone::Plain),
            Action::Delete(role) => self.delete(at, role as User),
            Action::Follow(role) => self.follow(at, role as User),
            Action::Unfollow(role) => self.unfollow(at, role as User),
            Action::Read => {
                self.load(at, Start::Offset(0), Tone::Plain);
                Ok(())
            }
            Action::More => {
                self.load_more(at);
                Ok(())
            }
            Action::Visit(number) => self.visit(at, number),
        }?;
        self.last_action = at;
        self.action_event = Some(next_event);
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        match self.settings.show {
            Show::Friends if self.hops.len() < MOST_HOPS => {
                return vec![ActionButton::new("Go one hop further", Action::Hop, 'h')];
            }
            Show::Graph => return self.network_buttons(),
            Show::Tail | Show::Friends => return Vec::new(),
            Show::Feed | Show::Pages => {}
        }

        let mut buttons = vec![
            ActionButton::new("Author posts", Action::Post(Role::Author), 'a'),
            ActionButton::new("Celebrity posts", Action::Post(Role::Celebrity), 'c'),
            ActionButton::new("Read the feed", Action::Read, 'r'),
            ActionButton::new("Next page", Action::More, 'n'),
            ActionButton::new("Reader posts", Action::Post(Role::Reader), 'o'),
            if self.service.graph().follows(READER).contains(&AUTHOR) {
                ActionButton::new("Unfollow the author", Action::Unfollow(Role::Author), 'u')
            } else {
                ActionButton::new("Follow the author", Action::Follow(Role::Author), 'u')
            },
        ];
        if !self.service.posts(AUTHOR).is_empty() {
            buttons.push(ActionButton::new(
                "Author deletes a post",
                Action::Delete(Role::Author),
                'd',
            ));
        }

        for (number, user) in (1..).zip(LETTERED) {
            let visit = ActionButton::new("Open the feed", Action::Visit(number), 'v');
            buttons.push(visit.about(people::subject(user)));
        }
        buttons
    }

    fn latest(_settings: &Settings) -> Micros {
        LATEST
    }
}

/// The label and the action for pressing a person.
pub fn pick_action(settings: &Settings, person: User) -> (String, Action) {
    let verb = if settings.query == Query::Path { "Find a path to" } else { "Search from" };
    (format!("{verb} person {}", person + 1), Action::Pick(person + 1))
}

impl World {
    fn network_buttons(&self) -> Vec<ActionButton<Action>> {
        let picked =
            self.network.as_ref().map_or(0, |network| network.target.unwrap_or(network.start));
        let (_, next) = pick_action(&self.settings, (picked + PICK_STRIDE) % PEOPLE);
        let for_each_person = (0..PEOPLE).map(|person| {
            let (label, action) = pick_action(&self.settings, person);
            ActionButton::new(&label, action, 'v').about(communities::subject(person))
        });
        [ActionButton::new("Pick another person", next, 'a')]
            .into_iter()
            .chain(for_each_person)
            .collect()
    }

    /// Refuses more work if the queue is full.
    fn check_room(&self) -> Result<(), String> {
        if self.open_jobs >= MOST_OPEN_JOBS {
            let jobs = count(MOST_OPEN_JOBS, "job");
            return Err(format!("the queue is full at {jobs}; let the workers catch up"));
        }
        Ok(())
    }

    pub fn post(&mut self, at: Micros, author: User, tone: Tone) -> Result<(), String> {
        self.check_room()?;
        let post = people::new_post(&mut self.ids, START_MS + at / MS, author)
            .ok_or("this millisecond has no more ids; post a little later")?;
        let users = self.service.publish(post);

        let text = if self.service.is_copied(author) {
            format!("Workers copy the post of {} into timelines.", time_of(post))
        } else {
            format!("The post of {} is stored once, with no copies.", time_of(post))
        };
        self.report(at, tone, &format!("{} posts", name(author)), text, Some(subject(author)));
        self.begin_batch(at, post, Task::Copy, users, tone);
        Ok(())
    }

    fn delete(&mut self, at: Micros, author: User) -> Result<(), String> {
        self.check_room()?;
        let newest = self.service.posts(author).last().copied();
        let post =
            newest.ok_or_else(|| format!("{} has no post left; post one first", name(author)))?;
        let users = self.service.delete(post);
        let text = format!("The post of {} is gone from the account’s own posts.", time_of(post));
        self.report(
            at,
            Tone::Plain,
            &format!("{} deletes a post", name(author)),
            text,
            Some(subject(author)),
        );
        self.begin_batch(at, post, Task::Remove, users, Tone::Plain);
        Ok(())
    }

    fn follow(&mut self, at: Micros, account: User) -> Result<(), String> {
        if !self.service.follow(READER, account) {
            return Err(format!(
                "the posts of {} are in the feed already; choose another account",
                name(account)
            ));
        }

        let head = format!("The reader follows {}", name(account));
        self.report(
            at,
            Tone::Plain,
            &head,
            "Its earlier posts belong in the feed too.".into(),
            Some(PHONE),
        );
        self.latest = Latest::Nothing;
        self.mark_changed(at, READER);
        Ok(())
    }

    fn unfollow(&mut self, at: Micros, account: User) -> Result<(), String> {
        if !self.service.unfollow(READER, account) {
            return Err(format!(
                "the reader does not follow {}; choose another account",
                name(account)
            ));
        }

        let head = format!("The reader unfollows {}", name(account));
        self.report(
            at,
            Tone::Plain,
            &head,
            "Its posts no longer belong in the feed.".into(),
            Some(PHONE),
        );
        self.latest = Latest::Unfollow(account);
        self.mark_changed(at, READER);
        Ok(())
    }

    /// The posts on the phone, from the top.
    pub fn shown(&self) -> impl DoubleEndedIterator<Item = Post> {
        self.pages.iter().flat_map(|loaded| &loaded.page.posts).map(|(post, _)| *post)
    }

    /// Where the page after those on the phone begins.
    pub fn next_start(&self) -> Option<Start> {
        let last = self.shown().next_back()?;
        Some(match self.settings.paging {
            Paging::Offset => Start::Offset(self.shown().count()),
            Paging::Cursor => Start::Before(last.id),
        })
    }

    /// Loads the next page, which is the first if the phone shows none.
    fn load_more(&mut self, at: Micros) {
        let start = self.next_start().unwrap_or(Start::Offset(0));
        let has_more = self.pages.len() < MOST_PAGES
            && !self.service.page(READER, start, PAGE).posts.is_empty();
        if has_more {
            return self.load(at, start, Tone::Plain);
        }
        let text = format!(
            "The app has loaded {}. Read the feed again from the top.",
            count(self.pages.len(), "page")
        );
        self.report(at, Tone::Plain, "The feed ends here", text, Some(PHONE));
    }

    /// Loads a page onto the reader's phone. The first page replaces all that it shows.
    pub fn load(&mut self, at: Micros, start: Start, tone: Tone) {
        let rebuilt_from = self.service.open(READER);
        let mut page = self.service.page(READER, start, PAGE);
        page.lists += rebuilt_from;
        self.most_lists = self.most_lists.max(page.lists);
        let posts: Vec<_> = page.posts.iter().map(|(post, _)| *post).collect();

        let mut replaced = Vec::new();
        let skipped_before = self.skipped.len();
        let head = if start == Start::Offset(0) {
            if self.pages.len() == 1 {
                replaced.extend(self.shown());
            }
            self.pages.clear();
            self.repeated.clear();
            self.skipped.clear();
            self.check_own_post(at, &posts);
            "The reader opens the feed"
        } else {
            self.check_paging(at, &posts);
            "The reader loads the next page"
        };

        let stale: Vec<_> =
            posts.iter().copied().filter(|post| !self.service.belongs(READER, *post)).collect();
        let newly_skipped = self.skipped.get(skipped_before);
        let text = if let Some(post) = stale.first() {
            format!("It shows the post of {}, which no longer belongs there.", time_of(*post))
        } else if let Some(post) = newly_skipped {
            format!("The post of {} is on no page.", time_of(*post))
        } else {
            self.describe_page(&posts, page.lists)
        };
        self.report(at, tone, head, text, Some(PHONE));
        self.pages.push(Loaded { at, start, page, stale, replaced });
        self.latest = Latest::Read;
    }

    /// The caption of a page that is about to be added to the phone, and took `lists` lists.
    fn describe_page(&self, posts: &[Post], lists: usize) -> String {
        let repeated = posts.iter().filter(|post| self.repeated.contains(post)).count();
        let loaded = count(posts.len(), "post");
        let is_first_page = self.pages.is_empty();
        if repeated > 0 {
            format!("It has {loaded}, and the reader has seen {repeated} of them.")
        } else if is_first_page && self.lacks_own_post {
            "The reader’s own post is not in it.".into()
        } else if !is_first_page && self.settings.show == Show::Pages {
            format!("It has {loaded}, and begins where the last page ended.")
        } else {
            format!("{loaded} from {}.", count(lists, "list"))
        }
    }

    /// Checks that the first page has the reader's own posts that belong on it.
    fn check_own_post(&mut self, at: Micros, page: &[Post]) {
        let plain = self.service.plain(READER, Start::Offset(0), PAGE);
        let is_passed_over =
            |post: &Post| !page.contains(post) && page.last().is_none_or(|last| last.id < post.id);
        let missing = plain.into_iter().find(|post| post.author == READER && is_passed_over(post));
        self.lacks_own_post = missing.is_some();
        if let Some(post) = missing {
            self.violations.add_with(Invariant::Own, at, || {
                format!("The reader’s own post of {} is not in their feed.", time_of(post))
            });
        }
    }

    /// Notes the posts that a further page repeats, and those between it and the page before.
    fn check_paging(&mut self, at: Micros, page: &[Post]) {
        let shown: Vec<_> = self.shown().collect();
        self.repeated.extend(page.iter().filter(|post| shown.contains(post)));
        if let (Some(last), Some(first)) = (shown.last(), page.first()) {
            let following =
                self.service.page(READER, Start::Before(last.id), MOST_PAGES * PAGE).posts;
            self.skipped.extend(
                following.iter().map(|(post, _)| *post).take_while(|post| post.id > first.id),
            );
        }

        for (posts, fate) in [(&self.repeated, "is shown twice"), (&self.skipped, "is skipped")] {
            if let Some(post) = posts.first() {
                self.violations.add_with(Invariant::Once, at, || {
                    format!("The post of {} {fate}.", time_of(*post))
                });
            }
        }
    }

    /// One of the followers A to K, counted from 1, opens the feed.
    fn visit(&mut self, at: Micros, number: u32) -> Result<(), String> {
        let user = number.checked_sub(1).and_then(|index| LETTERED.start.checked_add(index));
        let user = user.filter(|user| LETTERED.contains(user));
        let user = user.ok_or_else(|| no_such("follower", number, LETTERED.len()))?;

        let was_rebuilt = self.settings.has_timelines() && self.service.timeline(user).is_none();
        let lists = self.service.open(user) + self.service.page(user, Start::Offset(0), PAGE).lists;
        self.most_lists = self.most_lists.max(lists);

        let rebuilt = if was_rebuilt { "The timeline is rebuilt. " } else { "" };
        let text = format!("{rebuilt}The feed takes {}.", count(lists, "list"));
        self.report(
            at,
            Tone::Plain,
            &format!("{} opens the feed", name(user)),
            text,
            Some(subject(user)),
        );
        self.latest = Latest::Visit { user, lists, was_rebuilt };
        Ok(())
    }

    /// Extends the search for friends of friends by one hop.
    fn hop(&mut self, at: Micros) -> Result<(), String> {
        if self.settings.show != Show::Friends {
            return Err("this picture has no hops; choose “Friends of friends”".into());
        }
        if self.hops.len() == MOST_HOPS {
            return Err(format!(
                "the search ends after {MOST_HOPS} hops; go back in time to see it again"
            ));
        }

        self.hops = self.service.graph().hops(READER, self.hops.len() + 1);
        let (rows, reached) = self.hops.last().map_or((0, 0), |hop| (hop.rows, hop.reached.len()));
        let text =
            format!("It reads {} and finds {}.", count(rows, "row"), count(reached, "new user"));
        self.report(
            at,
            Tone::Plain,
            &format!("Hop {}", self.hops.len()),
            text,
            Some(subject(READER)),
        );
        Ok(())
    }
}
