//! Simulates the loop of a crawler: fetch a page, examine its links, and queue the new ones.
//!
//! Time advances in ticks. A link moves one stage in each: from `found` (on a fetched page) to
//! `examined` (checked against `robots.txt`, the host's budget of URLs and the set of seen URLs),
//! and if it is accepted to the `frontier`, the queue from which fetches start.

use crate::model::address::normalise;
use crate::model::frontier::{Frontier, Seen};
use crate::model::robots::Robots;
use crate::model::web::{self, CALENDAR, HOME, Host, Link, Page, SHOP_ROBOTS, STORY};
use crate::readouts::Invariant;
use crate::settings::{Agent, Memory, Order, Queues, Rules, Settings};
use explainer::report::Violations;
use hashes::bloom::{Bloom, Shape};
use sim::{Micros, SECOND};
use std::mem::take;
use std::rc::Rc;

/// A link takes one tick to the seen set, and one more to its queue.
pub const TICK: Micros = SECOND / 2;
pub const FETCH_TIME: Micros = SECOND;
/// An endless crawl stops this long after the latest action.
const HORIZON: Micros = 60 * SECOND;
/// How many bits each URL sets in the Bloom filter.
const HASHES: u32 = 2;
/// The pages whose state is kept for the picture: the three small hosts, and four levels of the
/// calendar.
pub const DRAWN_PAGES: Page = CALENDAR + 1 + 3 + 9 + 27;

/// What has become of a link.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Fate {
    Accepted,
    SeenBefore,
    /// The Bloom filter took a new address for an old one.
    Lost,
    Disallowed,
    OverBudget,
}

#[derive(Clone, Copy, Default, Hash)]
pub struct PageState {
    /// `None` until a link to the page is found.
    pub fate: Option<Fate>,
    pub fetches: u32,
}

#[derive(Clone, Copy, Default, Hash)]
pub struct HostState {
    pub accepted: u32,
    pub fetches: u32,
    /// The host's timer runs between these two moments.
    pub paused_at: Micros,
    pub ready_at: Micros,
    /// How many URLs of this host are accepted at most.
    pub budget: Option<u32>,
}

/// A request that has not been answered yet.
#[derive(Clone, Copy, Hash)]
pub struct Fetch {
    pub link: Link,
    pub began: Micros,
}

/// A link that the user has submitted.
#[derive(Clone, Copy, Hash)]
pub struct Submission {
    pub page: Page,
    pub at: Micros,
    /// `None` until the link is examined.
    pub fate: Option<Fate>,
}

#[derive(Clone, Hash)]
pub struct Crawl {
    pub settings: Settings,
    pub started: Micros,
    /// The moment of the latest tick.
    pub now: Micros,
    pub frontier: Frontier,
    pub seen: Seen,
    /// The fetches under way, the oldest first.
    pub fetching: Vec<Fetch>,
    /// Links on their way to the seen set, each with the page that had it.
    pub found: Vec<(Page, Link)>,
    /// Links that have just left the seen set.
    pub examined: Vec<(Link, Fate)>,
    pub submission: Option<Submission>,
    /// The host that the user has just delayed or given up on, and until when the note says so.
    pub restricted: Option<(Host, Micros)>,
    pub pages: Vec<PageState>,
    pub hosts: [HostState; Host::ALL.len()],
    /// How many links were dropped because their page was already known.
    pub seen_before: usize,
    /// The most requests that one host has had at the same time.
    pub most_at_once: usize,
    /// Which of its host's fetches was the story's fetch, counted from 1.
    pub story_turn: Option<u32>,
    pub last_answer: Micros,
    /// When a page outside the calendar last arrived for the first time.
    pub last_useful_answer: Micros,
    pub violations: Violations<Invariant>,
    shop_rules: Rc<Robots>,
}

impl Crawl {
    pub fn new(settings: &Settings, at: Micros) -> Crawl {
        let budget = (settings.budget > 0).then_some(settings.budget);
        let shop_robots = if settings.rules == Rules::Absent { "" } else { SHOP_ROBOTS };
        let mut crawl = Crawl {
            settings: settings.clone(),
            started: at,
            now: at,
            frontier: Frontier::default(),
            seen: match settings.memory {
                Memory::None => Seen::Nothing,
                Memory::Exact => Seen::Exact(Default::default()),
                Memory::Bloom => Seen::Filter(Bloom::new(Shape::new(settings.bits, HASHES))),
            },
            fetching: Vec::new(),
            found: Vec::new(),
            examined: Vec::new(),
            submission: None,
            restricted: None,
            pages: vec![PageState::default(); DRAWN_PAGES as usize],
            hosts: Host::ALL.map(|_| HostState { budget, ..HostState::default() }),
            seen_before: 0,
            most_at_once: 0,
            story_turn: None,
            last_answer: at,
            last_useful_answer: at,
            violations: Violations::default(),
            shop_rules: Rc::new(Robots::parse(shop_robots)),
        };
        crawl.examine(Link::to(HOME));
        crawl.frontier.push(Link::to(HOME));
        crawl
    }

    pub fn next_tick(&self) -> Micros {
        self.now + TICK
    }

    /// Prepares for an action: skips the ticks since the crawl came to rest, and forgets the
    /// previous action.
    pub fn wake(&mut self, at: Micros) {
        self.now += at.saturating_sub(self.now) / TICK * TICK;
        self.submission = None;
        self.restricted = None;
    }

    pub fn is_finished(&self) -> bool {
        self.frontier.waiting.is_empty()
            && self.fetching.is_empty()
            && self.found.is_empty()
            && self.examined.is_empty()
    }

    /// Simulates ahead to find when everything is fetched and all timers have run out. An endless
    /// crawl is cut off after `HORIZON`.
    pub fn end(&self) -> Micros {
        let mut ahead = self.clone();
        let is_at_rest = |crawl: &Crawl| {
            crawl.is_finished() && crawl.hosts.iter().all(|host| host.ready_at <= crawl.now)
        };
        while !is_at_rest(&ahead) && ahead.now < self.now + HORIZON {
            ahead.tick();
        }
        ahead.now
    }

    /// Moves every link and fetch on. Returns what has happened, if anything.
    pub fn tick(&mut self) -> Option<&'static str> {
        self.now += TICK;
        let mut news = None;
        for (link, fate) in take(&mut self.examined) {
            match fate {
                Fate::Accepted => self.frontier.push(link),
                Fate::SeenBefore if self.settings.order == Order::Links => {
                    self.frontier.promote(link)
                }
                _ => {}
            }
            news = Some("Links are queued or dropped");
        }

        for (_, link) in take(&mut self.found) {
            let fate = self.examine(link);
            self.examined.push((link, fate));
            news = Some("Links are examined");
        }

        if let Some(Submission { fate: fate @ None, .. }) = &mut self.submission {
            // No link is found between a submission and the next tick.
            *fate = self.examined.last().map(|(_, fate)| *fate);
        }

        while self.fetching.first().is_some_and(|fetch| fetch.began + FETCH_TIME <= self.now) {
            let Fetch { link, .. } = self.fetching.remove(0);
            self.receive(link);
            news = Some("A page has arrived");
        }

        while let Some(link) = self.take_next() {
            self.request(link);
            news = Some("A fetch begins");
        }
        news
    }

    /// Takes the next link from the frontier, if a fetcher is free and its host may be asked.
    fn take_next(&mut self) -> Option<Link> {
        let has_rested =
            |host| self.open_requests(host) == 0 && self.host(host).ready_at <= self.now;
        let ready = Host::ALL.map(|host| self.settings.queues == Queues::One || has_rested(host));
        let has_fetcher = self.fetching.len() < self.settings.fetchers;
        if has_fetcher { self.frontier.take(|host| ready[host as usize]) } else { None }
    }

    fn request(&mut self, link: Link) {
        self.fetching.push(Fetch { link, began: self.now });
        let at_once = self.open_requests(link.host());
        self.most_at_once = self.most_at_once.max(at_once);
        if at_once > 1 && !self.violations.contains(Invariant::Polite) {
            let why = format!(
                "The host {} gets a request before it has answered the last.",
                link.host().name()
            );
            self.violations.add_with(Invariant::Polite, self.now, || why);
        }

        if self.is_disallowed(link) {
            self.violations.add_with(Invariant::Obedient, self.now, || {
                format!("{} is disallowed, but fetched.", link.address())
            });
        }
    }

    fn receive(&mut self, link: Link) {
        self.last_answer = self.now;
        self.hosts[link.host() as usize].fetches += 1;
        if self.settings.queues == Queues::Hosts {
            self.pause(link.host(), self.settings.pause.micros());
        }

        if link.page == STORY {
            self.story_turn.get_or_insert(self.hosts[link.host() as usize].fetches);
        }
        if let Some(page) = self.pages.get_mut(link.page as usize) {
            page.fetches += 1;
            if page.fetches == 1 && link.page < CALENDAR {
                self.last_useful_answer = self.now;
            }
            if page.fetches == 2 {
                self.violations.add_with(Invariant::Once, self.now, || {
                    format!("The page at {} is fetched again.", link.address())
                });
            }
        }

        let links = web::links(link.page)
            .into_iter()
            .filter(|to| self.settings.hosts().contains(&to.host()));
        self.found.extend(links.map(|to| (link.page, to)));
    }

    /// Starts a host's timer, unless it already runs for longer.
    pub fn pause(&mut self, host: Host, length: Micros) {
        let host = &mut self.hosts[host as usize];
        if self.now + length > host.ready_at {
            host.paused_at = self.now;
            host.ready_at = self.now + length;
        }
    }

    /// Drops the addresses of a host that are not yet requested, and accepts no more.
    pub fn limit(&mut self, host: Host) {
        self.hosts[host as usize].budget = Some(0);
        let mut dropped: Vec<_> = self.frontier.queue(host).map(|waiting| waiting.link).collect();
        for &(link, fate) in &self.examined {
            if link.host() == host && fate == Fate::Accepted {
                dropped.push(link);
            }
        }

        self.frontier.waiting.retain(|waiting| waiting.link.host() != host);
        self.examined.retain(|(link, _)| link.host() != host);
        for link in dropped {
            self.record(link, Fate::OverBudget);
        }
    }

    fn is_disallowed(&self, link: Link) -> bool {
        let rules = &self.shop_rules;
        link.host() == Host::Shop
            && !rules.judge(&rules.groups_for(Agent::Ours.product_name()), &link.address()).allows()
    }

    /// The address as the seen set gets it.
    pub fn key(&self, link: Link) -> String {
        let address = link.address();
        if self.settings.normalises { normalise(&address).unwrap_or(address) } else { address }
    }

    /// Decides whether a link is queued or dropped, and counts the result.
    fn examine(&mut self, link: Link) -> Fate {
        let HostState { budget, accepted, .. } = self.host(link.host());
        let is_known = self.page(link.page).fate == Some(Fate::Accepted);
        let fate = if self.settings.rules == Rules::Obeyed && self.is_disallowed(link) {
            Fate::Disallowed
        } else if budget.is_some_and(|budget| accepted >= budget) {
            if is_known { Fate::SeenBefore } else { Fate::OverBudget }
        } else if self.settings.memory == Memory::None || self.seen.insert(&self.key(link)) {
            Fate::Accepted
        } else if is_known {
            Fate::SeenBefore
        } else {
            Fate::Lost
        };

        match fate {
            Fate::Accepted => self.hosts[link.host() as usize].accepted += 1,
            Fate::SeenBefore => self.seen_before += 1,
            Fate::Lost | Fate::Disallowed | Fate::OverBudget => {}
        }
        if !is_known {
            self.record(link, fate);
        }
        fate
    }

    /// Stores the fate of a page that has not been fetched. Dropping a page outside the calendar
    /// violates completeness.
    fn record(&mut self, link: Link, fate: Fate) {
        let Some(page) = self.pages.get_mut(link.page as usize).filter(|page| page.fetches == 0)
        else {
            return;
        };
        page.fate = Some(fate);
        if link.page < CALENDAR && matches!(fate, Fate::Lost | Fate::OverBudget) {
            self.violations.add_with(Invariant::Complete, self.now, || {
                format!("{} is dropped, and was never fetched.", link.address())
            });
        }
    }

    pub fn page(&self, page: Page) -> PageState {
        self.pages.get(page as usize).copied().unwrap_or_default()
    }

    pub fn host(&self, host: Host) -> HostState {
        self.hosts[host as usize]
    }

    pub fn open_requests(&self, host: Host) -> usize {
        self.fetching.iter().filter(|fetch| fetch.link.host() == host).count()
    }

    pub fn fetches(&self) -> usize {
        self.hosts.iter().map(|host| host.fetches as usize).sum()
    }

    /// How many different pages outside the calendar are fetched.
    pub fn useful(&self) -> usize {
        (HOME..CALENDAR).filter(|page| self.page(*page).fetches > 0).count()
    }

    /// The pages outside the calendar with this fate.
    pub fn with_fate(&self, fate: Fate) -> impl Iterator<Item = Page> {
        (HOME..CALENDAR).filter(move |page| self.page(*page).fate == Some(fate))
    }
}
