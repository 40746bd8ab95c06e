//! The numbers that are shown beside each mechanism's picture, and the checks that it can violate.

use crate::World;
use crate::cases::encryption::{DISK_THIEF, NETWORK_THIEF};
use crate::cases::{Case, Demo, forgery, keys, oauth};
use crate::model::versions::App;
use crate::settings::{Settings, Show};
use explainer::{Check, Ranked, Readout, Readouts};
use sim::Micros;

explainer::checks! {
    pub enum Invariant {
        Revocation = (
            "revocation",
            "No call gets in after the login is revoked",
            "A call got in after the login was revoked",
        ),
        Access = (
            "access",
            "Ada gets in until she logs out",
            "Ada was refused before she logged out",
        ),
        Genuine = ("genuine", "A changed token is refused", "A changed token was accepted"),
        Once = (
            "once",
            "A request takes effect at most once",
            "A request took effect more than once",
        ),
        Kept = ("kept", "No confirmed update is lost", "A confirmed update was lost"),
        Compatible = (
            "compatible",
            "Every app shows the right price",
            "An app did not show the right price",
        ),
        Privilege = (
            "privilege",
            "The report’s key is used only to read",
            "The report’s key was used for more than reading",
        ),
        Code = ("code", "Only the app gets a token", "Somebody other than the app got a token"),
        Private = (
            "private",
            "Neither network nor disk gives the address away",
            "The network or the disk gave the address away",
        ),
    }
}

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("late", "calls after revocation"),
        Ranked::lower_is_better("asked", "login server requests"),
        Ranked::lower_is_better("refused", "valid calls refused"),
        Ranked::neutral("accepted", "tokens accepted"),
        Ranked::neutral("differing", "signature bytes off"),
        Ranked::lower_is_better("trips", "round trips"),
        Ranked::lower_is_better("requests", "requests"),
        Ranked::lower_is_better("bytes", "response bytes"),
        Ranked::lower_is_better("wait", "waiting time"),
        Ranked::neutral("effects", "attempts with effect"),
        Ranked::neutral("orders", "orders stored"),
        Ranked::neutral("quantity", "items ordered"),
        Ranked::neutral("items", "items on the list"),
        Ranked::lower_is_better("broken", "broken apps"),
        Ranked::neutral("shown", "dollars in the old app"),
        Ranked::lower_is_better("abuses", "changes by a thief"),
        Ranked::neutral("placed", "orders placed"),
        Ranked::lower_is_better("taken", "stolen tokens"),
        Ranked::neutral("granted", "tokens for the app"),
        Ranked::lower_is_better("readers", "thieves who can read"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let count = Readout::count;
        match &self.shown().case {
            Case::Tokens(case) => vec![
                count("late", case.late_calls().count(), "calls got in after revocation"),
                count("asked", case.login_requests, "requests went to the login server"),
                count("refused", case.refused_to_ada(), "calls were refused to Ada"),
            ],
            Case::Jwt(case) => vec![
                count(
                    "accepted",
                    usize::from(case.is_accepted == Some(true)),
                    "tokens were accepted",
                ),
                count("differing", case.differing_bytes(), "bytes are different in the signatures"),
            ],
            Case::Screen(case) => vec![
                count("trips", case.trips.len(), "round trips"),
                count("requests", case.requests(), "requests"),
                count("bytes", case.bytes(), "bytes in the responses"),
                Readout::ms(
                    "wait",
                    Some(case.trips.len() as Micros * self.shown().settings.trip.micros()),
                    "of waiting",
                ),
            ],
            Case::Retry(case) => vec![
                count("orders", case.shop.orders.len(), "orders are stored"),
                count(
                    "quantity",
                    case.shop.orders.iter().sum::<u32>() as usize,
                    "items are ordered",
                ),
                count("effects", case.effects, "attempts changed something"),
            ],
            Case::Etag(case) => {
                vec![count("items", case.stored().len(), "items are on the server’s list")]
            }
            Case::Versions(case) => {
                let dollars =
                    case.change.understood_by(App::Old).map(|cents| f64::from(cents / 100));
                vec![
                    count("broken", case.broken(), "apps are broken"),
                    Readout::number("shown", dollars, 0, "", "dollars in the old app"),
                ]
            }
            Case::Keys(case) => vec![
                count(
                    "placed",
                    case.callers[keys::CHECKOUT].passed(),
                    "orders were placed by the checkout",
                ),
                count("abuses", case.abuses(), "changes were made by a thief"),
            ],
            Case::Oauth(case) => vec![
                count(
                    "granted",
                    usize::from(case.knows(oauth::APP, "token")),
                    "tokens went to the app",
                ),
                count(
                    "taken",
                    usize::from(case.knows(oauth::THIEF, "token")),
                    "tokens went to a thief",
                ),
            ],
            Case::Encryption(case) => {
                let readers = (0..case.loot.len()).filter(|thief| case.is_readable(*thief));
                vec![count("readers", readers.count(), "of the thieves can read the address")]
            }
        }
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.checks(match self.shown().settings.show {
            Show::Tokens => const { &[Invariant::Revocation.claim(), Invariant::Access.claim()] },
            Show::Jwt => const { &[Invariant::Genuine.claim()] },
            Show::Screen => &[],
            Show::Retry => const { &[Invariant::Once.claim()] },
            Show::Etag => const { &[Invariant::Kept.claim()] },
            Show::Versions => const { &[Invariant::Compatible.claim()] },
            Show::Keys => const { &[Invariant::Privilege.claim()] },
            Show::Oauth => const { &[Invariant::Code.claim()] },
            Show::Encryption => const { &[Invariant::Private.claim()] },
        })
    }
}

impl Demo {
    /// The checks that this state breaks, each with the reason.
    pub fn breaches(&self) -> Vec<(Invariant, &'static str)> {
        let when = |is_broken: bool, invariant, why| {
            if is_broken { vec![(invariant, why)] } else { Vec::new() }
        };
        match &self.case {
            Case::Tokens(case) => [
                when(
                    case.late_calls().count() > 0,
                    Invariant::Revocation,
                    "A service accepted the copy after Ada had logged out.",
                ),
                when(
                    case.refused_to_ada() > 0,
                    Invariant::Access,
                    "A service refused Ada, who had not logged out.",
                ),
            ]
            .concat(),
            Case::Jwt(case) => {
                let is_fooled = case.user != forgery::SIGNED_USER && case.is_accepted == Some(true);
                when(
                    is_fooled,
                    Invariant::Genuine,
                    "The service believed a payload that nobody has signed.",
                )
            }
            Case::Screen(_) => Vec::new(),
            Case::Retry(case) => when(
                case.effects > 1,
                Invariant::Once,
                "The retry changed the orders a second time.",
            ),
            Case::Etag(case) => when(
                case.lost().is_some(),
                Invariant::Kept,
                "Ben overwrote an item that he had never seen.",
            ),
            Case::Versions(case) => when(
                case.broken() > 0,
                Invariant::Compatible,
                "An app misses or misreads its field.",
            ),
            Case::Keys(case) => when(
                case.abuses() > 0,
                Invariant::Privilege,
                "The thief placed an order with the report’s key.",
            ),
            Case::Oauth(case) => when(
                case.knows(oauth::THIEF, "token"),
                Invariant::Code,
                "The thief swapped the code for a token.",
            ),
            Case::Encryption(case) => when(
                case.is_readable(NETWORK_THIEF) || case.is_readable(DISK_THIEF),
                Invariant::Private,
                "A thief read the address without any token.",
            ),
        }
    }
}
