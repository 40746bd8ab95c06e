//! Chooses the places of the journey, and the note that compares them.

use super::{Extra, Frame};
use crate::costs::request_median_and_p99;
use crate::model::show::{time, two};
use crate::settings::{Hidden, User};
use crate::subjects::{number, number_of, step};
use crate::trips::{COASTS, JOURNEY, MEMORY, OCEAN, Site, Trip};
use crate::world::Setup;
use draw::scene::Subject;
use explainer::settings::Choice;
use explainer::words::{self, capitalised, shortened};
use sketch::{Size, Text};

/// A longer name of a request is cut.
const MOST_LETTERS: usize = 22;
const SHORT_NAME: usize = 4;
const LIGHT_METRES_PER_NS: f64 = 0.299_792_458;

/// A latency number or a whole request, as a place of the journey.
pub struct Station {
    pub site: Site,
    pub subject: Option<Subject>,
    /// `None` for a request.
    pub trip: Option<Trip>,
    /// How many trips it makes, one after the other.
    pub laps: u32,
    pub name: String,
    /// Its name over its time.
    pub caption: Text,
    /// `None` while the reader is to guess it.
    pub ns: Option<f64>,
    pub user: User,
    pub role: Role,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Current,
    /// The current station is compared with this one.
    Yardstick,
    Other,
}

pub fn of(frame: Frame) -> Vec<Station> {
    let world = frame.world;
    if frame.compares_requests() {
        let previous = world.previous.as_deref();
        let is_renamed = previous.and_then(Setup::title) != world.setup.title();
        let mut stations = vec![of_request(&world.setup, Role::Current, is_renamed)];
        if let Some(previous) = previous {
            stations.insert(0, of_request(previous, Role::Yardstick, is_renamed));
        }
        return stations;
    }
    let places = places(frame);
    let nearer = places.iter().copied().take_while(|place| *place != frame.number()).last();
    let yardstick =
        world.compared_with().filter(|_| world.setup.settings.hidden == Hidden::Unseen).or(nearer);
    let role = |place: usize| match place {
        _ if place == frame.number() => Role::Current,
        _ if Some(place) == yardstick => Role::Yardstick,
        _ => Role::Other,
    };
    places.iter().map(|place| of_number(frame, *place, role(*place))).collect()
}

/// At most five latency numbers, the shortest first. One that is to be guessed stands last, so that
/// its place tells nothing.
fn places(frame: Frame) -> Vec<usize> {
    let world = frame.world;
    let only_seen = world.setup.settings.hidden == Hidden::Unseen;
    let [focused, followed] =
        [frame.view.focus, frame.view.follow].map(|subject| subject.and_then(number_of));
    let current = frame.edited_trip().unwrap_or(world.current_number());
    let needed = [Some(current), focused, followed, world.compared_with().filter(|_| only_seen)];
    let is_needed = |place: &usize| needed.contains(&Some(*place));
    let is_wanted =
        |place: &usize| if only_seen { world.shown(*place) } else { JOURNEY.contains(place) };
    let mut places = Vec::new();
    for is_shown in [true, false] {
        let numbers = world.setup.order.iter().filter(|place| world.shown(**place) == is_shown);
        places.extend(numbers.copied().filter(|place| is_needed(place) || is_wanted(place)));
    }
    // A phone has room for five places only if they have the short names of the journey, and little
    // stands below.
    let has_long_name = places
        .iter()
        .any(|place| !JOURNEY.contains(place) && Trip::of(*place).name.len() > SHORT_NAME);
    let is_tight = has_long_name
        || (!world.is_journey() && (frame.has(Extra::Human) || frame.has(Extra::Request)));
    while places.len()
        > JOURNEY.len() - usize::from(is_tight && Size::of(frame.view) == Size::Phone)
    {
        // A number that is not of the journey takes the place of its neighbour.
        let guest = places
            .iter()
            .position(|place| !JOURNEY.contains(place))
            .filter(|_| !frame.has(Extra::Human))
            .unwrap_or(0);
        let spare = places
            .iter()
            .enumerate()
            .filter(|(_, place)| !is_needed(place))
            .map(|(index, _)| index);
        places.remove(spare.rev().min_by_key(|index| index.abs_diff(guest)).unwrap_or(0));
    }
    places
}

fn of_number(frame: Frame, place: usize, role: Role) -> Station {
    let user = if place == COASTS { User::NewYork } else { frame.world.setup.settings.user };
    let trip = Trip::of(if place == OCEAN && user != User::Amsterdam { COASTS } else { place });
    let (name, ns) = match trip.site {
        Site::Earth => {
            let short = if user == User::Amsterdam { trip.name } else { user.label() };
            (
                Text::name(&format!("{} to California", user.label())).or(short),
                Some(user.round_trip_ns()),
            )
        }
        _ => (Text::name(trip.name), frame.world.number(place).map(|it| it.ns)),
    };
    let ns = ns.filter(|_| frame.world.shown(place));
    let said = ns.map_or("?".into(), time);
    let back = if trip.site == Site::Earth { "and back: " } else { "" };
    let caption =
        name.ink(trip.site.colour()).shrinking().over(Text::new(&[back, &said].concat()).or(&said));
    let site = trip.site;
    let subject = Some(number(place));
    Station {
        site,
        subject,
        trip: Some(trip),
        laps: 1,
        name: format!("one {}", trip.one()),
        caption,
        ns,
        user,
        role,
    }
}

fn of_request(setup: &Setup, role: Role, is_renamed: bool) -> Station {
    let site = setup.legs.iter().filter_map(|leg| leg.site()).max().unwrap_or(Site::Work);
    let title = shortened(setup.title().unwrap_or("your request"), MOST_LETTERS);
    let ns = setup.outcome().median;
    let total = request_median_and_p99(setup);
    let sum = match setup.legs.as_slice() {
        [leg] if leg.count > 1 && !leg.is_parallel() && !setup.path.varies() => {
            format!("{} × {} = {total}", words::number(leg.count), time(ns / f64::from(leg.count)))
        }
        _ => total.clone(),
    };
    let heading = if setup.legs.iter().any(|leg| leg.is_renamed()) {
        title.clone()
    } else {
        capitalised(&title)
    };
    let caption = Text::name(&heading).ink(site.colour()).over(Text::new(&sum).or(&total));
    let subject = setup.legs.first().filter(|_| role == Role::Current).map(|leg| step(leg.line));
    let name = match role {
        _ if is_renamed => title,
        Role::Current => "the new request".into(),
        _ => "the old request".into(),
    };
    let laps = setup.legs.first().filter(|leg| !leg.is_parallel()).map_or(1, |leg| leg.count);
    Station {
        site,
        subject,
        trip: None,
        laps,
        name,
        caption,
        ns: (ns > 0.0).then_some(ns),
        user: User::Amsterdam,
        role,
    }
}

/// The longer and the shorter of the two stations that are compared, and the ratio of their times.
pub fn compared(stations: &[Station]) -> Option<(&Station, &Station, f64)> {
    let with = |role: Role| stations.iter().find(|station| station.role == role);
    let current = with(Role::Current)?;
    let yardstick = with(Role::Yardstick)?;
    let times = current.ns? / yardstick.ns?;
    Some(if times >= 1.0 { (current, yardstick, times) } else { (yardstick, current, 1.0 / times) })
}

/// A ratio with two digits: “3.3”, “1,500”, “1.5 million”.
pub fn ratio(times: f64) -> String {
    const MILLION: f64 = 1e6;
    if times < MILLION { two(times) } else { two(times / MILLION) + " million" }
}

pub fn note(frame: Frame, stations: &[Station], current: &Station) -> Text {
    let (head, rest) = match (compared(stations), current.ns) {
        (Some((long, short, times)), _) => {
            let head = capitalised(&long.name) + " takes";
            if let Some(ns) = long.ns.filter(|_| frame.has(Extra::Human)) {
                return two_lines(&head, &(frame.time(ns) + ", if 1 ns were a second."));
            }
            let Some(trip) = short.trip else {
                return two_lines(
                    &head,
                    &format!("{} times as long as {}.", ratio(times), short.name),
                );
            };
            let first = trip.counted(&ratio(times));
            let memory = stations
                .iter()
                .find(|it| it.subject == Some(number(MEMORY)) && short.site > Site::Memory);
            let second = memory.and_then(|it| Some(it.trip?.counted(&ratio(long.ns? / it.ns?))));
            let both = second.map_or(first.clone(), |second| format!("{first}, or {second}"));
            let head =
                Text::note(&(head + " as long as")).or(&(capitalised(&long.name) + " =")).bold();
            return head.over(Text::note(&(both + ".")).or(&(first + ".")));
        }
        _ if current.trip.is_none() => {
            ("The program waits".into(), "until its last trip is over.".into())
        }
        (None, None) => ("How long does it take?".into(), capitalised(&current.name) + "."),
        _ if current.site == Site::Earth => {
            ("The request travels to the server,".into(), "and the page comes back.".into())
        }
        (None, Some(ns)) => {
            let metres = ns * LIGHT_METRES_PER_NS;
            let far =
                if metres < 1.0 { two(metres * 100.0) + " cm." } else { ratio(metres) + " m." };
            (format!("During {},", current.name), format!("light travels {far}"))
        }
    };
    two_lines(&head, &rest)
}

pub fn two_lines(head: &str, rest: &str) -> Text {
    Text::note(head).bold().over(Text::note(rest))
}
