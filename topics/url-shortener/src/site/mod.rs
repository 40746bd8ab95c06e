//! The shortener with its two users, A and B.
//!
//! Each of the reader's actions runs on the model and appends animation steps to a `Story`. A step
//! is a snapshot of the [`Site`], whose [`Stage`] says what the picture shows. Each stage has a
//! module.

mod crowd;
mod following;
mod making;
mod naming;
mod space;

pub use crowd::{Crowd, Outcome};
pub use following::{Following, Hop, Leg, Page, Tab};
pub use making::{Making, Phase};
pub use naming::Naming;
pub use space::Space;

use crate::model::{DOMAIN, Key, Link, Shortener, State, Tally};
use crate::settings::{Action, DAY, Settings};
use explainer::Tone;
use sim::Micros;
use sim::random::{Stream, stream};
use steps::{Step, Story, Structure, Touch};

explainer::checks! {
    pub enum Invariant {
        SamePage = ("same-page", "No link leads to the wrong page", "A link led to the wrong page"),
        Available = (
            "available",
            "No click fails because of load",
            "A click failed because of load",
        ),
        Gone = (
            "gone",
            "A deleted or expired link leads nowhere",
            "A deleted or expired link still led to its page",
        ),
        Counted = ("counted", "The server sees every click", "The server missed a click"),
        Unguessed = (
            "unguessed",
            "No guess has found somebody else’s link",
            "A guess found somebody else’s link",
        ),
    }
}

pub const USERS: [&str; 2] = ["A", "B"];
const EXAMPLES: [&str; 4] = [
    "https://example.com/summer-sale?from=poster",
    "https://example.com/recipes/lemon-cake?serves=8",
    "https://example.com/maps/route?to=harbour",
    "https://example.com/tickets/2031?seat=14c",
];

/// What the picture shows beside the table.
#[derive(Clone, Hash)]
pub enum Stage {
    Making(Making),
    Naming(Naming),
    Following(Following),
    Space(Space),
    Crowd(Crowd),
}

#[derive(Clone, Hash)]
pub struct Site {
    pub settings: Settings,
    pub service: Shortener,
    pub stage: Stage,
    /// A's latest link, as A was told of it.
    pub link: Link,
    /// How often that link has been clicked, whether the server saw it or not.
    pub clicks: u32,
    pub tabs: [Tab; 2],
    /// The days that the reader has let pass.
    pub day: u64,
    /// The model's time, in seconds. It begins one lifetime after the oldest link was made.
    pub now: u64,
    pub has_had_crowd: bool,
    pub has_had_guesser: bool,
    examples_used: usize,
    /// The number in the address of the next link of somebody else.
    next_page: u32,
    random: Stream,
}

/// The caption of a step.
struct Caption {
    tone: Tone,
    head: String,
    text: String,
}

impl Structure for Site {
    type Settings = Settings;
    type Operation = Action;
    type Detail = ();
    type Data = ();

    fn new(settings: &Settings, seed: u64, _data: &()) -> Site {
        let mut random = stream(seed, "visitors");
        let no_link = Link {
            id: 0,
            key: Key::default(),
            number: None,
            address: "".into(),
            expires: None,
            state: State::Removed,
        };

        let mut site = Site {
            settings: settings.clone(),
            service: Shortener::new(settings.design(), seed),
            stage: Stage::Following(Following::default()),
            link: no_link,
            clicks: 0,
            tabs: Default::default(),
            day: 0,
            now: u64::from(settings.lifetime) * DAY,
            has_had_crowd: false,
            has_had_guesser: false,
            examples_used: 0,
            next_page: 1_000 + random.below(5_000),
            random,
        };

        // The settings allow fewer links than the table holds, so none of these is refused.
        for made in 1..=u64::from(settings.links) {
            let address = site.others_address();
            let day = (made * u64::from(settings.lifetime)).div_ceil(settings.links.into());
            site.service.shorten(&address, day * DAY).ok();
        }
        site.make_first_link();
        site.service.tally = Tally::default();
        site
    }

    fn introduction(&self) -> (String, String) {
        ("A has a short link".into(), format!("It stands for {}.", abbreviate(&self.link.address)))
    }

    fn bytes(&self, earlier: &Site) -> usize {
        // The stage, the cache's lists and the Bloom filter, at their largest.
        const OTHER_BYTES: usize = 16_384;
        OTHER_BYTES + self.service.table().unshared_bytes(earlier.service.table())
    }
}

impl Site {
    /// A's link as it is in the table now.
    pub fn stored_link(&self) -> &Link {
        self.service.table().history().get(self.link.id as usize).unwrap_or(&self.link)
    }

    pub fn short_link(&self) -> String {
        format!("{DOMAIN}/{}", self.link.key.text())
    }

    /// The day on which a link expires, counted as `day` is.
    pub fn last_day(&self, link: &Link) -> Option<u64> {
        link.expires.map(|expires| (expires / DAY).saturating_sub(self.settings.lifetime.into()))
    }

    /// Makes the link with this key A's latest one.
    fn adopt(&mut self, key: Key) {
        if let Some(link) = self.service.table().get(key).filter(|link| **link != self.link) {
            self.link = link.clone();
            self.clicks = self.service.table().clicks(link);
        }
    }

    pub fn example_address(&mut self) -> String {
        let round = self.examples_used / EXAMPLES.len();
        let example = EXAMPLES[self.examples_used % EXAMPLES.len()];
        self.examples_used += 1;
        if round == 0 { example.into() } else { format!("{example}&v={}", round + 1) }
    }

    fn others_address(&mut self) -> String {
        self.next_page += 1;
        format!("https://example.org/doc/{}", self.next_page)
    }

    /// Switches to a stage, and appends the site as it is now to the story, as one animation step.
    fn show_step(
        &mut self,
        story: &mut Story<Site>,
        stage: Stage,
        duration: Micros,
        caption: Option<Caption>,
    ) {
        self.stage = stage;
        let step = Step::new(Touch::Visited, ()).lasting(duration);
        match caption {
            Some(Caption { tone, head, text }) => {
                story.record(self, step.saying(head, text).in_tone(tone))
            }
            None => story.record(self, step),
        }
    }
}

/// A caption, in the form that `show_step` takes.
fn say(tone: Tone, head: impl Into<String>, text: impl Into<String>) -> Option<Caption> {
    Some(Caption { tone, head: head.into(), text: text.into() })
}

/// Reads a key, alone or as a whole short link.
pub fn read_key(typed: &str) -> Result<Key, String> {
    let typed = without_https(typed.trim());
    Key::read(typed.strip_prefix(DOMAIN).and_then(|rest| rest.strip_prefix('/')).unwrap_or(typed))
}

/// An address without `https://`.
pub fn without_https(address: &str) -> &str {
    address.strip_prefix("https://").unwrap_or(address)
}

/// An address for a sentence.
pub fn abbreviate(address: &str) -> String {
    link::shorten(without_https(address))
}
