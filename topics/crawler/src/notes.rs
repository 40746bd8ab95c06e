//! Chooses the *note*: one sentence about what happens now, for the picture and the event log.
//!
//! The crawled web has three small hosts (news, blog, shop), whose pages are called useful, and may
//! have an endless calendar.

use crate::model::simhash::{BITS, NEAR};
use crate::model::web::{CALENDAR, CART, HOME, Host, Page, STORY};
use crate::settings::{Memory, Order, Rules};
use crate::world::crawl::{Crawl, Fate};
use crate::world::trials::Trial;
use crate::world::workers::HOSTS;
use crate::world::{AFTER_ACTION, Mechanism, World};
use explainer::words::{count, duration, shortened, whole_percent};

pub fn summary(world: &World) -> String {
    match (&world.mechanism, world.is_done) {
        (Mechanism::Crawl(crawl), _) => {
            let (words, _) = of_crawl(crawl);
            words
        }
        (Mechanism::Robots(_), false) => "Each path is compared with the rules.".into(),
        (Mechanism::Robots(trials), true) => trials.shown.last().map(of_ruling).unwrap_or_default(),
        (Mechanism::Addresses(_), false) => "The seen set compares letter by letter.".into(),
        (Mechanism::Addresses(trials), true) => {
            let links = count(trials.shown.len(), "link");
            let requests = count(trials.distinct(), "request");
            format!("For {links}, the crawler sends {requests}.")
        }
        (Mechanism::Copies(_), false) => "A filled cell is a bit that is set.".into(),
        (Mechanism::Copies(copies), true) => {
            let distance = copies.difference().count_ones();
            let verdict = if distance <= NEAR {
                "The copy is recognised."
            } else {
                "The copy counts as a new page."
            };
            format!("They differ in {distance} of {BITS} bits. {verdict}")
        }
        (Mechanism::Revisits(_), false) => {
            "Our copy is fresh from a visit to the next change.".into()
        }
        (Mechanism::Revisits(pages), true) => {
            format!("On average, a copy is fresh {} of the time.", whole_percent(pages.freshness()))
        }
        (Mechanism::Workers(_), false) => "A page goes to the worker whose arc it touches.".into(),
        (Mechanism::Workers(workers), true) => {
            match (workers.moved_hosts(), workers.workers_with_news()) {
                (0, 1) => "One worker has all pages of news, and its only timer.".into(),
                (0, asking) => format!("{asking} workers ask news, each by its own timer."),
                (moved, _) => format!("Pages of {moved} of the {HOSTS} hosts have moved."),
            }
        }
    }
}

fn of_ruling(trial: &Trial) -> String {
    let reason = match trial.ruling.matches.len() {
        0 => "no rule of its group matches",
        1 => "one rule matches",
        2.. if trial.ruling.is_tie() => "Allow wins a tie",
        _ => "the longest rule wins",
    };
    format!("{} is {}: {reason}.", shortened(&trial.typed, 20), verdict(trial.ruling.allows()))
}

pub fn verdict(allows: bool) -> &'static str {
    if allows { "allowed" } else { "disallowed" }
}

/// The most important fact about a crawl, and the page that it is about. Problems come first.
pub fn of_crawl(crawl: &Crawl) -> (String, Option<Page>) {
    match worst_problem(crawl) {
        Some((words, page)) => (words, Some(page)),
        None => progress(crawl),
    }
}

/// What has become of the link that the user has just submitted, and its page.
pub fn of_submission(crawl: &Crawl) -> Option<(&'static str, Page)> {
    let submission =
        crawl.submission.filter(|submission| crawl.now <= submission.at + AFTER_ACTION)?;
    let words = match submission.fate {
        None => "Your link is being examined.",
        Some(Fate::Accepted) => "Your link was accepted for the frontier.",
        Some(Fate::SeenBefore) => "Your link was dropped: its page is already known.",
        Some(Fate::Lost) => "Your link was lost: the seen set took it for a known one.",
        Some(Fate::Disallowed) => "Your link was dropped: robots.txt disallows it.",
        Some(Fate::OverBudget) => "Your link was dropped: its host has no budget left.",
    };
    Some((words, submission.page))
}

/// What the user has just done to a host.
pub fn of_restriction(crawl: &Crawl) -> Option<String> {
    let (host, _) = crawl.restricted.filter(|(_, until)| crawl.now < *until)?;
    Some(match crawl.host(host).budget {
        Some(0) => format!("The crawler has given up on {}, and drops its links.", host.name()),
        _ => format!("The {} site asked for a delay, so its timer runs longer.", host.name()),
    })
}

/// What holds a host's queue back, unless the crawl has more important news.
pub fn of_queues(crawl: &Crawl) -> Option<(String, Host)> {
    if let Some(page) = crawl.with_fate(Fate::OverBudget).next() {
        return Some(("This budget cuts off useful pages.".into(), Host::of(page)));
    }
    let calendar = crawl.host(Host::Calendar);
    if let Some(budget) = calendar.budget.filter(|budget| calendar.accepted >= *budget) {
        return Some((format!("The calendar has used up its budget of {budget}."), Host::Calendar));
    }

    let is_resting = |host: &Host| {
        crawl.host(*host).ready_at > crawl.now && crawl.frontier.queue(*host).next().is_some()
    };
    let host = Host::ALL.into_iter().find(is_resting)?;
    Some((format!("This queue waits for its timer, so the {} site can rest.", host.name()), host))
}

fn worst_problem(crawl: &Crawl) -> Option<(String, Page)> {
    let links = crawl.fetching.iter().map(|fetch| fetch.link);
    if let Some(busiest) = links.max_by_key(|link| crawl.open_requests(link.host())) {
        let requests = crawl.open_requests(busiest.host());
        if requests > 1 {
            let host = busiest.host().name();
            return Some((
                format!("The {host} site gets {requests} requests at once."),
                busiest.page,
            ));
        }
    }

    let fetches = crawl.page(HOME).fetches;
    if fetches > 1 {
        return Some((format!("The home page has been fetched {fetches} times."), HOME));
    }
    if let Some(page) = crawl.with_fate(Fate::Lost).next() {
        // The calendar's first page number is also the number of useful pages.
        let useful = crawl.useful();
        let words = format!("Lost: its red bits were already set. {useful} of {CALENDAR} fetched.");
        return Some((words, page));
    }

    if let Some(page) = crawl.with_fate(Fate::OverBudget).next() {
        return Some(("A useful page is over its host’s budget.".into(), page));
    }
    let calendar = crawl.host(Host::Calendar);
    if calendar.budget.is_none() && calendar.fetches > 1 && !crawl.is_finished() {
        return Some((
            "Each page links to three more, so the queue only grows.".into(),
            CALENDAR + 2,
        ));
    }

    match (crawl.settings.rules, crawl.page(CART)) {
        (Rules::Obeyed, cart) if cart.fate.is_some() => {
            Some(("robots.txt disallows the cart. It is skipped.".into(), CART))
        }
        (Rules::Ignored, cart) if cart.fetches > 0 => {
            Some(("The cart is disallowed, but was fetched.".into(), CART))
        }
        _ => None,
    }
}

/// The note for a crawl without problems.
fn progress(crawl: &Crawl) -> (String, Option<Page>) {
    let is_ranked = crawl.settings.order == Order::Links;
    let pages_before_story =
        crawl.frontier.queue(Host::News).position(|waiting| waiting.link.page == STORY);
    // After three fetches, both pages that link to the story have been read.
    let is_after_third_fetch = crawl.fetching.is_empty() && crawl.fetches() == 3;
    if crawl.is_finished() {
        let took = duration(crawl.last_answer - crawl.started);
        (format!("The frontier is empty: {} in {took}.", count(crawl.fetches(), "page")), None)
    } else if crawl.fetches() == 0 {
        ("The crawler knows only the home page.".into(), Some(HOME))
    } else if crawl.fetches() == 1 && crawl.settings.memory == Memory::Bloom {
        ("The home page’s URL has set the blue bits.".into(), Some(HOME))
    } else if crawl.fetches() == 1 {
        ("The home page is fetched. Its links join the frontier.".into(), Some(HOME))
    } else if is_ranked && let Some(turn) = crawl.story_turn {
        (format!("This story was fetch number {turn} from news."), Some(STORY))
    } else if is_after_third_fetch && let Some(ahead @ 1..) = pages_before_story {
        (
            format!("Two pages link to this story. It waits behind {}.", count(ahead, "page")),
            Some(STORY),
        )
    } else {
        (format!("{} pages are fetched.", crawl.fetches()), None)
    }
}
