//! The second picture: the requirements, the estimate, and the map of all parts.

use super::parts::draw_ticket;
use crate::model::{Guard, Scheme, State};
use crate::site::{Outcome, Site, Stage};
use crate::subjects::{CACHE, DATABASE, FILTER, SERVER, SOURCE};
use blueprint::{Block, Brief, Estimate, Heap, Look, Map, Plan, Sign, icons};
use draw::scene::Token;
use explainer::words::count;
use sketch::{Area, Place, Sketch, Text};

pub const ESTIMATE: Estimate = Estimate {
    sheet: include_str!("../estimate.txt"),
    results: include_str!("../estimate.results"),
    heaps: [
        Heap {
            line: "links",
            words: "in six years",
            icon: draw_link,
            each: (10_000_000_000.0, "each ticket is 10 billion"),
        },
        Heap {
            line: "characters",
            words: "characters are enough",
            icon: draw_wheel,
            each: (1.0, "3.5 trillion keys"),
        },
    ],
    rule: "Each character multiplies the keys by 62",
};

pub const CACHE_EXPLAINER_URL: &str = "#/cache?read=aside&rule=lru&capacity=4";
pub const COUNTER_EXPLAINER_URL: &str = "#/ids?lesson=counters.1";
pub const RANDOM_EXPLAINER_URL: &str = "#/ids?lesson=random.1";
pub const FILTER_EXPLAINER_URL: &str = "#/sketches?lesson=bloom.1";
const DATABASE_EXPLAINER_URL: &str = "#/b-tree";

const BRIEF: Brief = Brief {
    does: &[
        "Turn a long URL into a short link",
        "Follow a link to its URL",
        "Choose an alias, or delete a link",
    ],
    promises: &[
        (icons::shield, "No link leads to the wrong page"),
        (icons::page, "100 million new links a day"),
        (icons::crowd, "Ten clicks for each new link"),
    ],
    leaves_out: &["Accounts and payment", "Checking pages for malware"],
};

fn draw_link(sketch: &mut Sketch, area: Area, colour: Token) {
    draw_ticket(sketch, area.fitted(1.6), Look::Tinted(colour), "");
}

fn draw_wheel(sketch: &mut Sketch, area: Area, colour: Token) {
    let wheel = area.padded(0.0, -0.2 * area.h);
    sketch.card(wheel, area.w / 4.0, Look::Tinted(colour));
    sketch.card(area.fitted(1.5), 0.0, Look::Solid(colour));
    let choices = Text::name("62").scaled(area.h / 2.5 / sketch.em).ink(colour.text_on());
    sketch.label(choices, Place::at(area.middle()));
}

/// The requirements, the estimate, and a map of the components with their current traffic.
pub fn plan(site: &Site) -> Plan {
    let Site { settings, service, .. } = site;
    let tick =
        if let Stage::Crowd(crowd) = &site.stage { crowd.latest() } else { Default::default() };
    let cached = tick.rate(&[Outcome::Cached]);
    let asked = tick.rate(&[Outcome::Read, Outcome::Failed]);

    // A block's `door` is its link to the explainer about that component, if there is one.
    let block = |sign, name: &str, detail: &str, subject, door: &str| Block {
        subject: Some(subject),
        door: (!door.is_empty()).then(|| door.into()),
        ..Block::new(sign, name, detail)
    };
    let rate_or = |rate: u32, what: &str, idle: String| {
        if rate > 0 { format!("{rate} {what}/s") } else { idle }
    };

    // Where each block goes in the map's grid, by name.
    let seats = &[["browsers", "server", "cache"], ["counter", "", "database"]];
    let mut map = Map { seats, ..Map::default() };
    let browsers = map.add(Block::new(
        Sign::People,
        "browsers",
        &rate_or(cached + asked, "clicks", String::new()),
    ));
    let server = map.add(block(
        Sign::Server,
        "server",
        &format!("answers {}", settings.redirect().status),
        SERVER,
        "",
    ));
    map.join(browsers, server, (cached + asked).into());
    let keys = map.add(match settings.scheme {
        Scheme::Counter => block(Sign::Keys, "counter", "base 62", SOURCE, COUNTER_EXPLAINER_URL),
        Scheme::Hash => block(Sign::Keys, "hash", "MD5, cut", SOURCE, RANDOM_EXPLAINER_URL),
        Scheme::Stock => block(Sign::Keys, "key pool", "random", SOURCE, RANDOM_EXPLAINER_URL),
    });
    map.join(server, keys, 0.0);
    if settings.guard == Guard::Filter {
        let filter = map.add(block(
            Sign::Limiter,
            "Bloom filter",
            "taken keys",
            FILTER,
            FILTER_EXPLAINER_URL,
        ));
        map.join(server, filter, 0.0);
    }

    if settings.cache > 0 {
        let detail = rate_or(cached, "hits", count(service.cached().len(), "link"));
        let cache = map.add(Block {
            look: Look::Tinted(Token::Green),
            ..block(Sign::Cache, "cache", &detail, CACHE, CACHE_EXPLAINER_URL)
        });
        map.join(server, cache, cached.into());
    }

    let detail = rate_or(asked, "reads", count(service.table().count(State::Stored), "link"));
    let load = Some(asked as f32 / settings.database as f32);
    let database = map.add(Block {
        load,
        ..block(Sign::Database, "database", &detail, DATABASE, DATABASE_EXPLAINER_URL)
    });
    map.join(server, database, asked.into());
    Plan { brief: &BRIEF, estimate: &ESTIMATE, map }
}
