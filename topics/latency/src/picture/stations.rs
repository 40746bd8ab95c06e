//! Chooses what the journey picture shows in its row of lenses (its *stations*), and writes the
//! note that compares them. Usually the stations are five latency numbers. In the guessing lesson
//! they can be a request before and after a change.

use super::{Extra, Frame};
use crate::model::show::{time, two};
use crate::request_times::request_median_and_p99;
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
    Reference,
    Other,
}

/// The stations of this frame, from left to right.
pub fn of(frame: Frame) -> Vec<Station> {
    let world = frame.world;
    if frame.compares_requests() {
        let previous = world.previous.as_deref();
        let is_renamed = previous.and_then(Setup::title) != world.setup.title();
        let mut stations = vec![of_request(&world.setup, Role::Current, is_renamed)];
        if let Some(previous) = previous {
            stations.insert(0, of_request(previous, Role::Reference, is_renamed));
        }
        return stations;
    }

    let chosen_numbers = chosen_numbers(frame);
    let nearer = chosen_numbers
        .iter()
        .copied()
        .take_while(|number_index| *number_index != frame.number())
        .last();
    let reference = guessing_reference(frame).or(nearer);
    let role = |number_index: usize| {
        if number_index == frame.number() {
            Role::Current
        } else if Some(number_index) == reference {
            Role::Reference
        } else {
            Role::Other
        }
    };
    chosen_numbers
        .iter()
        .map(|number_index| of_number(frame, *number_index, role(*number_index)))
        .collect()
}

/// While the reader guesses numbers, the current one is compared with the one before.
fn guessing_reference(frame: Frame) -> Option<usize> {
    let is_guessing = frame.world.setup.settings.hidden == Hidden::Unseen;
    if is_guessing { frame.world.compared_with() } else { None }
}

/// At most five latency numbers, as indices into `NUMBERS`, the shortest first. One that is to be
/// guessed comes last, so that its position gives nothing away.
fn chosen_numbers(frame: Frame) -> Vec<usize> {
    let world = frame.world;
    let current = frame.edited_trip().unwrap_or(world.current_number());
    let focused = frame.view.focus.and_then(number_of);
    let followed = frame.view.follow.and_then(number_of);
    let needed = [Some(current), focused, followed, guessing_reference(frame)];
    let is_needed = |number_index: &usize| needed.contains(&Some(*number_index));

    let is_guessing = world.setup.settings.hidden == Hidden::Unseen;
    let is_wanted = |number_index: &usize| {
        if is_guessing { world.is_revealed(*number_index) } else { JOURNEY.contains(number_index) }
    };
    let mut chosen_numbers = Vec::new();
    for is_shown in [true, false] {
        let numbers = world
            .setup
            .order
            .iter()
            .filter(|number_index| world.is_revealed(**number_index) == is_shown);
        chosen_numbers.extend(
            numbers
                .copied()
                .filter(|number_index| is_needed(number_index) || is_wanted(number_index)),
        );
    }

    let capacity = capacity(frame, &chosen_numbers);
    while chosen_numbers.len() > capacity {
        // Make room for a number outside the usual five by dropping its nearest neighbour that is
        // not needed. With the human scale, drop the shortest such one.
        let target = if frame.has(Extra::Human) {
            0
        } else {
            chosen_numbers
                .iter()
                .position(|number_index| !JOURNEY.contains(number_index))
                .unwrap_or(0)
        };
        let droppable =
            (0..chosen_numbers.len()).filter(|index| !is_needed(&chosen_numbers[*index]));
        let nearest = droppable.rev().min_by_key(|index| index.abs_diff(target));
        chosen_numbers.remove(nearest.unwrap_or(0));
    }
    chosen_numbers
}

/// How many stations fit. A phone has room for five only if their names are short, and no other
/// picture is below them.
fn capacity(frame: Frame, chosen_numbers: &[usize]) -> usize {
    let has_long_name = chosen_numbers.iter().any(|number_index| {
        !JOURNEY.contains(number_index) && Trip::of(*number_index).name.len() > SHORT_NAME
    });
    let has_extra = frame.has(Extra::Human) || frame.has(Extra::Request);
    let is_crowded = has_long_name || (has_extra && !frame.world.is_journey());
    let is_phone = Size::of(frame.view) == Size::Phone;
    if is_phone && is_crowded { JOURNEY.len() - 1 } else { JOURNEY.len() }
}

/// The station of a latency number. A trip to California begins in the user's city.
fn of_number(frame: Frame, number_index: usize, role: Role) -> Station {
    let user = if number_index == COASTS { User::NewYork } else { frame.world.setup.settings.user };
    let trip = Trip::of(if number_index == OCEAN && user != User::Amsterdam {
        COASTS
    } else {
        number_index
    });
    let (name, ns) = match trip.site {
        Site::Earth => {
            let short = if user == User::Amsterdam { trip.name } else { user.label() };
            (
                Text::name(&format!("{} to California", user.label())).or(short),
                Some(user.round_trip_ns()),
            )
        }
        _ => (Text::name(trip.name), frame.world.number(number_index).map(|number| number.ns)),
    };
    let ns = if frame.world.is_revealed(number_index) { ns } else { None };
    let time_text = ns.map_or("?".into(), time);
    let back = if trip.site == Site::Earth { "and back: " } else { "" };
    let caption = name
        .ink(trip.site.colour())
        .shrinking()
        .over(Text::new(&format!("{back}{time_text}")).or(&time_text));
    let site = trip.site;
    let subject = Some(number(number_index));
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

/// The station of a whole request, which is drawn as the farthest site that it visits. `is_renamed`
/// says whether the two compared requests have different titles.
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
    let is_current = role == Role::Current;
    let subject = if is_current { setup.legs.first().map(|leg| step(leg.line)) } else { None };
    let name = if is_renamed {
        title
    } else if is_current {
        "the new request".into()
    } else {
        "the old request".into()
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
pub fn compared_stations(stations: &[Station]) -> Option<(&Station, &Station, f64)> {
    let with = |role: Role| stations.iter().find(|station| station.role == role);
    let current = with(Role::Current)?;
    let reference = with(Role::Reference)?;
    let times = current.ns? / reference.ns?;
    Some(if times >= 1.0 { (current, reference, times) } else { (reference, current, 1.0 / times) })
}

/// A ratio with two digits: “3.3”, “1,500”, “1.5 million”.
pub fn ratio(times: f64) -> String {
    const MILLION: f64 = 1e6;
    if times < MILLION { two(times) } else { two(times / MILLION) + " million" }
}

/// The note above the stations. It compares two of them, or else says something about the current
/// one.
pub fn note(frame: Frame, stations: &[Station], current: &Station) -> Text {
    if let Some((long, short, times)) = compared_stations(stations) {
        return comparison(frame, stations, long, short, times);
    }
    if current.trip.is_none() {
        return two_lines("The program waits", "until its last trip is over.");
    }
    let Some(ns) = current.ns else {
        return two_lines("How long does it take?", &(capitalised(&current.name) + "."));
    };
    if current.site == Site::Earth {
        return two_lines("The request travels to the server,", "and the page comes back.");
    }

    let metres = ns * LIGHT_METRES_PER_NS;
    let distance = if metres < 1.0 { two(metres * 100.0) + " cm." } else { ratio(metres) + " m." };
    two_lines(&format!("During {},", current.name), &format!("light travels {distance}"))
}

/// Says that the `long` station takes `times` as long as the `short` one.
fn comparison(
    frame: Frame,
    stations: &[Station],
    long: &Station,
    short: &Station,
    times: f64,
) -> Text {
    let head = capitalised(&long.name) + " takes";
    if let Some(ns) = long.ns
        && frame.has(Extra::Human)
    {
        return two_lines(&head, &(frame.time(ns) + ", if 1 ns were a second."));
    }
    let Some(trip) = short.trip else {
        return two_lines(&head, &format!("{} times as long as {}.", ratio(times), short.name));
    };

    // If there is room, also count the long trip in memory reads.
    let first = trip.counted(&ratio(times));
    let memory = stations
        .iter()
        .find(|station| station.subject == Some(number(MEMORY)) && short.site > Site::Memory);
    let second =
        memory.and_then(|memory| Some(memory.trip?.counted(&ratio(long.ns? / memory.ns?))));
    let both = second.map_or(first.clone(), |second| format!("{first}, or {second}"));
    let head = Text::note(&(head + " as long as")).or(&(capitalised(&long.name) + " =")).bold();
    head.over(Text::note(&(both + ".")).or(&(first + ".")))
}

pub fn two_lines(head: &str, rest: &str) -> Text {
    Text::note(head).bold().over(Text::note(rest))
}
