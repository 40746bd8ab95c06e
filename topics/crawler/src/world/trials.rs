//! The state of the pictures of `robots.txt` and of URL spellings. A *trial* is one URL that is
//! tried out: it is judged by the `robots.txt`, and normalised. The latest few are shown.

use crate::import::Pasted;
use crate::model::address::normalise;
use crate::model::robots::{Robots, Ruling};
use crate::model::web::SHOP_ROBOTS;
use crate::settings::{Settings, Show};
use sim::{Micros, SECOND};
use std::rc::Rc;

const MOST_SHOWN: usize = 5;
const MAX_ADDRESS_LENGTH: usize = 1_000;
const TIME_FOR_ONE: Micros = SECOND / 2;
const PATHS: &[&str] = &["/tea", "/menu.pdf", "/cart"];
const SPELLINGS: &[&str] =
    &["shop.test/tea", "SHOP.test/tea", "shop.test/tea#price", "shop.test/sale/../tea"];

#[derive(Clone, Hash)]
pub struct Trial {
    pub typed: String,
    /// The address as the seen set gets it.
    pub key: String,
    pub ruling: Rc<Ruling>,
}

#[derive(Clone, Hash)]
pub struct Trials {
    pub robots: Rc<Robots>,
    /// The groups of rules that the crawler obeys.
    pub groups: Vec<u32>,
    pub shown: Vec<Trial>,
    /// How many of the last ones came with the latest action.
    recent: usize,
    normalises: bool,
}

impl Trials {
    pub fn new(settings: &Settings, pasted: &Pasted) -> Trials {
        let robots = pasted.robots.clone().unwrap_or_else(|| Rc::new(Robots::parse(SHOP_ROBOTS)));
        let groups = robots.groups_for(settings.agent.product_name());
        let mut trials = Trials {
            robots,
            groups,
            shown: Vec::new(),
            recent: 0,
            normalises: settings.normalises,
        };

        let pasted_addresses: Vec<_> =
            pasted.addresses.iter().take(MOST_SHOWN).map(String::as_str).collect();
        let examples = match settings.show {
            Show::Robots if pasted.robots.is_some() => &["/"],
            Show::Robots => PATHS,
            _ => SPELLINGS,
        };
        let first = if pasted_addresses.is_empty() { examples } else { &pasted_addresses[..] };
        let mut added = 0;
        for typed in first {
            if trials.add(typed).is_ok() {
                added += 1;
            }
        }
        trials.recent = added;
        trials
    }

    pub fn add(&mut self, typed: &str) -> Result<(), &'static str> {
        let (whole, normal) = full_and_normal_form(typed)?;
        let ruling = Rc::new(self.robots.judge(&self.groups, &whole));
        if self.shown.len() == MOST_SHOWN {
            self.shown.remove(0);
        }
        self.shown.push(Trial {
            typed: typed.into(),
            key: if self.normalises { normal } else { whole },
            ruling,
        });
        self.recent = 1;
        Ok(())
    }

    pub fn duration(&self) -> Micros {
        self.recent as Micros * TIME_FOR_ONE
    }

    /// How far one address has come, from 0 to 1. The recent ones go one after the other.
    pub fn progress_of(&self, index: usize, progress: f32) -> f32 {
        let earlier = self.shown.len() - self.recent;
        (earlier as f32 + progress * self.recent as f32 - index as f32).clamp(0.0, 1.0)
    }

    /// The index of the first address with the same key.
    pub fn first_with_same_key(&self, index: usize) -> usize {
        self.shown.iter().position(|trial| trial.key == self.shown[index].key).unwrap_or(index)
    }

    /// How many different keys the shown addresses have.
    pub fn distinct(&self) -> usize {
        (0..self.shown.len()).filter(|index| self.first_with_same_key(*index) == *index).count()
    }
}

/// The whole address and its normal form. What was typed may lack the scheme, or be only a path.
pub fn full_and_normal_form(typed: &str) -> Result<(String, String), &'static str> {
    if typed.is_empty() || typed.len() > MAX_ADDRESS_LENGTH || typed.contains(char::is_control) {
        return Err("a URL must have 1 to 1,000 bytes, and no tabs");
    }
    let start = match typed.split_once('/') {
        Some(("", _)) => "https://shop.test",
        Some((scheme, _)) if scheme.ends_with(':') => "",
        Some((host, _)) if host.contains(['.', ':']) => "https://",
        // Read as a host, `cart` or `menu.pdf` would get the ruling of a home page.
        _ => return Err("begin a path with /, or a whole URL with https://"),
    };
    let whole = format!("{start}{typed}");
    normalise(&whole).map(|normal| (whole, normal))
}
