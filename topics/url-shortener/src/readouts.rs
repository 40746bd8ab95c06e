//! The numbers shown beside the picture, and which checks apply. Numbers about the latest action
//! come first, then totals, the odds of a collision, and results of the capacity estimate.

use crate::model::base62::keys_of_length;
use crate::model::{Scheme, State};
use crate::picture::plan::ESTIMATE;
use crate::site::{Invariant, Outcome, Page, Site, Stage, USERS};
use crate::{Settings, World};
use explainer::report::Claim;
use explainer::{Check, Ranked, Readout, Readouts};
use unique_ids::birthday;

const SAME_PAGE: Claim = Invariant::SamePage.claim();
const GONE: Claim = Invariant::Gone.claim();
const COUNTED: Claim = Invariant::Counted.claim();
const AVAILABLE: Claim = Invariant::Available.claim();
const UNGUESSED: Claim = Invariant::Unguessed.claim();

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("failed", "failed clicks"),
        Ranked::lower_is_better("load", "final reads a second"),
        Ranked::lower_is_better("found", "guessed links"),
        Ranked::neutral("granted", "owners of the alias"),
        Ranked::neutral("links", "links stored"),
        Ranked::neutral("own-key", "A’s latest key"),
        Ranked::neutral("counted", "clicks counted"),
        Ranked::lower_is_better("collisions", "collisions"),
        Ranked::lower_is_better("overwritten", "overwritten links"),
        Ranked::lower_is_better("lookups", "lookups before writes"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let site = self.shown();
        let table = site.service.table();
        let tally = site.service.tally;
        let length = site.link.key.text().len();
        let mut figures = match &site.stage {
            Stage::Making(_) => vec![
                Readout::word(
                    "key",
                    Some((site.link.id.into(), site.link.key.text().into())),
                    "is the key of A’s link",
                ),
                Readout::count("length", length, "characters in the key"),
            ],
            Stage::Naming(naming) => {
                let was_given =
                    |user: &usize| naming.first_owner == Some(*user) || naming.is_granted(*user);
                let granted = (0..USERS.len()).filter(was_given).count();
                vec![Readout::count("granted", granted, "users were given the alias")]
            }
            Stage::Following(trip) => {
                let tab = trip.user.and_then(|user| site.tabs.get(user));
                let page = tab.and_then(|tab| destination(site, &tab.page));
                vec![Readout::word("lands", page, "is where the click ends")]
            }
            Stage::Space(space) => {
                vec![Readout::count("found", space.found(), "links were found by guessing")]
            }
            Stage::Crowd(crowd) => vec![
                Readout::count("failed", crowd.failed(), "clicks have failed"),
                Readout::count(
                    "load",
                    crowd.latest().rate(&[Outcome::Read, Outcome::Failed]) as usize,
                    "reads a second are asked of the database",
                ),
            ],
        };
        figures.extend([
            Readout::count("links", table.count(State::Stored), "links are stored"),
            Readout::word("own-key", Some((site.link.id.into(), site.link.key.text().into())), ""),
            Readout::count("clicks", site.clicks as usize, "clicks on A’s link"),
            Readout::count(
                "counted",
                table.clicks(&site.link) as usize,
                "clicks were counted by the server",
            ),
            Readout::count("collisions", tally.collisions, "collisions"),
            Readout::count("lookups", tally.lookups, "lookups before a write"),
            Readout::count("overwritten", tally.overwritten, "links were overwritten"),
        ]);
        if site.settings.scheme != Scheme::Counter {
            let keys = keys_of_length(site.settings.length) as f64;
            // The birthday bound: how many links make a collision as likely as not.
            let even_for_needed = ESTIMATE
                .result("characters")
                .map(|(length, _)| birthday::ids_for(0.5, keys_of_length(length as u32) as f64));
            let taken =
                ESTIMATE.result("links").map(|(links, _)| (100.0 * links / keys).min(100.0));
            figures.extend([
                Readout::number(
                    "even",
                    Some(birthday::ids_for(0.5, keys)),
                    0,
                    "",
                    "links give a 50% chance that two draw one key",
                ),
                Readout::number(
                    "even-needed",
                    even_for_needed.map(|links| links / 1e6),
                    1,
                    "million",
                    "links give that chance with the estimate’s key length",
                ),
                Readout::number(
                    "taken",
                    taken,
                    1,
                    "%",
                    "of all keys are taken after the estimate’s six years",
                ),
            ]);
        }

        figures.extend([
            ESTIMATE.readout("needed", "characters", "characters are needed, by the estimate"),
            ESTIMATE.readout("total", "links", "in six years, by the estimate"),
            ESTIMATE.readout("storage", "storage", "of storage, by the estimate"),
        ]);
        figures
    }

    /// Load and guessing are checked only once they have been tried.
    fn checks(&self) -> Vec<Check> {
        let site = self.shown();
        self.violations.checks(match (site.has_had_crowd, site.has_had_guesser) {
            (false, false) => &[SAME_PAGE, GONE, COUNTED],
            (true, false) => &[SAME_PAGE, GONE, COUNTED, AVAILABLE],
            (false, true) => &[SAME_PAGE, GONE, COUNTED, UNGUESSED],
            (true, true) => &[SAME_PAGE, GONE, COUNTED, AVAILABLE, UNGUESSED],
        })
    }
}

/// Where a click has ended: a number that lessons can compare, and the text that readers see.
fn destination(site: &Site, page: &Page) -> Option<(f64, String)> {
    match page {
        Page::Blank | Page::Loading => None,
        Page::NotFound => Some((0.0, "404".into())),
        Page::Shown(_) => Some((1.0, "the page".into())),
        Page::Wrong(address) if *address == site.link.address => Some((1.0, "A’s page".into())),
        Page::Wrong(_) => Some((2.0, "another page".into())),
    }
}
