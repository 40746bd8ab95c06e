//! A made-up web of three small hosts, and a calendar that never ends.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", try_from = "String")]
pub enum Host {
    News,
    Blog,
    Shop,
    Calendar,
}

impl Host {
    pub const ALL: [Host; 4] = [Host::News, Host::Blog, Host::Shop, Host::Calendar];

    pub fn name(self) -> &'static str {
        ["news", "blog", "shop", "calendar"][self as usize]
    }

    pub fn of(page: Page) -> Host {
        match page {
            HOME..BLOG => Host::News,
            BLOG..SHOP => Host::Blog,
            SHOP..CALENDAR => Host::Shop,
            _ => Host::Calendar,
        }
    }
}

impl TryFrom<String> for Host {
    type Error = &'static str;

    fn try_from(word: String) -> Result<Host, Self::Error> {
        Host::ALL
            .into_iter()
            .find(|host| host.name() == word)
            .ok_or("there is no such host; write news, blog, shop or calendar")
    }
}

/// The number of a page. Pages are numbered host by host, and each host begins with its home page.
pub type Page = u32;

pub const HOME: Page = 0;
/// A news page that two others link to. It shows the effect of fetching by number of links.
pub const STORY: Page = 7;
const BLOG: Page = 10;
const SHOP: Page = 17;
/// The page that the shop's `robots.txt` disallows.
pub const CART: Page = 22;
/// The calendar's first page, which is also the number of pages of the other hosts.
pub const CALENDAR: Page = 23;
/// Each page of the calendar links to this many new ones.
pub const BRANCHES: u32 = 3;

pub const SHOP_ROBOTS: &str = "User-agent: *\nDisallow: /*.pdf$\n\
                               Disallow: /cart\nAllow: /cart/help\n\
                               User-agent: PhotoBot\nDisallow: /tea\n";

/// The pages that each page links to.
#[rustfmt::skip]
const LINKS: [&[Page]; CALENDAR as usize] = [
    // The news site.
    &[1, 2, 3, 4, 5, 6], &[HOME, STORY], &[HOME, STORY], &[HOME, 8, BLOG],
    &[HOME, SHOP, CALENDAR], &[HOME, 9], &[HOME], &[], &[], &[],
    // The blog.
    &[11, 12, SHOP], &[BLOG, 13, 14, 15], &[BLOG, 15, 16], &[], &[], &[], &[],
    // The shop.
    &[18, 19], &[SHOP, 20, 21], &[SHOP, 21, CART], &[], &[], &[],
];

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Link {
    pub page: Page,
    /// Whether it ends with `#top`, which is another spelling of the same address.
    pub has_fragment: bool,
}

impl Link {
    pub fn to(page: Page) -> Link {
        Link { page, has_fragment: false }
    }

    pub fn host(self) -> Host {
        Host::of(self.page)
    }

    pub fn address(self) -> String {
        let path = match self.page {
            HOME | BLOG | SHOP | CALENDAR => String::new(),
            STORY => "story".into(),
            CART => "cart".into(),
            page => (page + 1).to_string(),
        };
        let host = self.host().name();
        let fragment = if self.has_fragment { "#top" } else { "" };
        format!("https://{host}.test/{path}{fragment}")
    }
}

/// The links on a page. Those that lead back to a home page have a fragment.
pub fn links(from: Page) -> Vec<Link> {
    match LINKS.get(from as usize) {
        Some(pages) => pages.iter().map(|&page| Link { page, has_fragment: page < from }).collect(),
        None => {
            // The calendar is an endless tree, whose pages are numbered level by level.
            let earlier = (from - CALENDAR).saturating_mul(BRANCHES);
            (1..=BRANCHES)
                .map(|branch| Link::to(earlier.saturating_add(CALENDAR + branch)))
                .collect()
        }
    }
}
