//! The journey picture: a row of round windows (*lenses*), from the processor's core at the left to
//! the globe at the right. Each magnifies a spot of the next, and has a caption below it. Between
//! two lenses is the ratio of their times, and above all is a note.
//!
//! In each lens a dot makes its round trip. All run on one clock, which is set so that the selected
//! trip can be watched: shorter ones are a blur, and longer ones seem to stand still.

use super::lens::{Lens, Motion};
use super::stations::{self, Role, Station};
use super::{Frame, buttons, change, gestures};
use crate::actions::{add_button, look_button};
use crate::subjects::number_of;
use crate::trips::Site;
use crate::world::TIME_PER_NUMBER;
use draw::scene::Ink;
use sketch::{Area, Em, Path, Place, Point, Size, Sketch, Style, Text, Track};

/// A trip that is more than this many times shorter than the current one cannot be followed by eye.
const BLURS_FROM: f64 = 12.0;
/// The most that a place's column is wider than its lens.
const MAX_GAP: Em = Em(6.5);
/// The most that a long name widens its column beyond an equal share.
const MAX_OVERHANG: Em = Em(3.0);
const MIN_GLOBE_WIDTH: Em = Em(4.8);
/// A ratio's label is tried at this many heights, and at `LEANS` horizontal offsets on each.
const RATIO_TRIES: usize = 7;
const LEANS: usize = 3;
const MOST_WITH_RATIOS_ON_PHONE: usize = 3;
/// The angle of the plus button on the rim of a lens, in turns.
const PLUS_TURN: f32 = 0.375;

/// A station with its position in the picture.
pub struct Stop<'a> {
    pub station: &'a Station,
    pub lens: Lens,
    /// The room for its caption, as wide as its column.
    pub caption: Area,
}

pub struct Journey<'a> {
    stations: &'a [Station],
    pub stops: Vec<Stop<'a>>,
    note: Area,
}

/// The size of a site's lens, as a share of the globe's.
fn size_of(site: Site) -> f32 {
    match site {
        Site::Core => 0.33,
        Site::Work | Site::Memory => 0.43,
        Site::Ssd => 0.53,
        Site::Disk | Site::Datacenter => 0.63,
        Site::Earth => 1.0,
    }
}

impl<'a> Journey<'a> {
    /// Lays the stations out in `area`.
    pub fn new(sketch: &Sketch, area: Area, stations: &'a [Station]) -> Journey<'a> {
        let total: f32 = stations.iter().map(|station| size_of(station.site)).sum();
        let tallest = stations.iter().map(|station| size_of(station.site)).fold(0.0, f32::max);
        let row = Track::rest().at_most(area.w * tallest / total + sketch.em);
        let [mut note, _, lenses, captions] = area.rows(
            sketch.space.small,
            [sketch.note_row(2), Track::fixed(sketch.em), row, sketch.lines(2)],
        );
        // On a wide picture, the globe rises beside the note.
        let is_wide = sketch.size != Size::Phone && stations.len() > 3;
        let rises = |index: usize, site: Site| {
            is_wide && index + 1 == stations.len() && site == Site::Earth
        };
        let top = note.y;
        let highest =
            |index, site| if rises(index, site) { lenses.bottom() - top } else { lenses.h };

        // `unit` is the diameter of a lens whose `size_of` is 1. Each column is as wide as its lens
        // or its caption.
        let unit = (area.w / total).min(lenses.h / tallest.min(size_of(Site::Datacenter)));
        let track = |station: &Station| {
            let widest = sketch.width_of(&station.caption.clone().small());
            let least = if station.site == Site::Earth {
                MIN_GLOBE_WIDTH * sketch.em
            } else {
                widest.min(area.w / stations.len() as f32 + MAX_OVERHANG * sketch.em)
            };
            let most = (unit * size_of(station.site)).max(widest) + MAX_GAP * sketch.em;
            Track::share(size_of(station.site)).at_least(least).at_most(most)
        };
        let columns = captions.columns_of(sketch.space.small, stations.iter().map(track).collect());

        let mut stops = Vec::new();
        for (index, (station, caption)) in stations.iter().zip(columns).enumerate() {
            let width = (unit * size_of(station.site)).min(caption.w - sketch.space.medium);
            let radius = width.min(highest(index, station.site)).max(0.0) / 2.0;
            let centre = caption.in_row(lenses).bottom_middle().up(radius);

            // A lens that rises into the note's row makes the note narrower.
            if centre.y - radius < note.bottom() {
                note.w = centre.x - radius - note.x;
            }
            stops.push(Stop {
                station,
                lens: Lens { centre, radius, site: station.site, user: station.user },
                caption,
            });
        }
        Journey { stations, stops, note }
    }

    pub fn draw(&self, sketch: &mut Sketch, frame: Frame) {
        let Some(current) = self.stops.iter().find(|stop| stop.station.role == Role::Current)
        else {
            return;
        };
        let has_ratios =
            sketch.size != Size::Phone || self.stops.len() <= MOST_WITH_RATIOS_ON_PHONE;
        if has_ratios {
            for (near, far) in self.stops.iter().zip(self.stops.iter().skip(1)) {
                draw_ratio(sketch, near, far);
            }
        }
        // From the farthest inwards, so that each beam lies on the larger lens and under the
        // smaller.
        for (index, stop) in self.stops.iter().enumerate().rev() {
            if let Some(far) =
                self.stops.get(index + 1).filter(|far| far.lens.site > stop.lens.site)
            {
                draw_beam(sketch, stop.lens, far.lens);
            }
            draw_stop(sketch, stop, frame, motion(frame, stop.station, current.station));
        }
        if !frame.is_places_only() {
            self.draw_note(sketch, frame, current);
        }
        gestures::draw_drag(sketch, self, frame);
    }

    /// Writes what the reader's latest edit did, or else compares two trips.
    fn draw_note(&self, sketch: &mut Sketch, frame: Frame, current: &Stop) {
        // The note points at the changed trip, or else at the longer of the two that it compares.
        let answer = change::answer(frame.world);
        let longer = match stations::compared_stations(self.stations) {
            Some((long, ..)) if answer.is_none() => long.role,
            _ => Role::Current,
        };
        let lens =
            self.stops.iter().find(|stop| stop.station.role == longer).unwrap_or(current).lens;
        let top = lens.centre.up(lens.radius);
        let is_below_note = top.y > self.note.bottom() + sketch.space.medium;
        let is_globe_alone = lens.site == Site::Earth && self.stops.len() == 1;
        let target = if is_below_note && !is_globe_alone {
            top
        } else {
            lens.origin().up(lens.user_radius())
        };

        match answer.map(|[change, effect]| stations::two_lines(&change, &effect)) {
            Some(answer) if frame.edited_trip().is_some() => sketch.note(self.note, answer, target),
            Some(answer) => sketch.label(answer, Place::left_in(self.note)),
            None => sketch.note(
                self.note,
                stations::note(frame, self.stations, current.station),
                target,
            ),
        }
    }
}

/// How far a station's dot has come, on the clock of the `current` station.
fn motion(frame: Frame, station: &Station, current: &Station) -> Motion {
    let (Some(ns), Some(watched)) = (station.ns, current.ns) else { return Motion::Unknown };
    // Two requests differ in how many trips they make, so each shows all of its own in one lap.
    let (since, speed) = match station.trip {
        Some(_) => (frame.world.selected_at, watched / ns),
        None => (frame.world.changed_at, f64::from(station.laps)),
    };
    let laps = frame.at.saturating_sub(since) as f64 / TIME_PER_NUMBER as f64;
    if speed > BLURS_FROM {
        Motion::Blur(laps.fract() as f32)
    } else {
        Motion::At((laps * speed).fract() as f32)
    }
}

/// Draws a lens with its caption. Pressing it adds its trip to the request, or selects its number.
fn draw_stop(
    sketch: &mut Sketch,
    Stop { station, lens, caption }: &Stop,
    frame: Frame,
    motion: Motion,
) {
    if let Some(subject) = station.subject {
        let words = caption.narrowed_to(sketch.width_of(&station.caption) + sketch.em);
        sketch.hit_area(words.inset(sketch.space.small), subject, &station.name);
    }
    lens.draw(sketch, motion, station.role == Role::Current);
    sketch.label(station.caption.clone().important(), Place::inside(*caption));
    let Some(number_index) = station.subject.and_then(number_of) else { return };
    let (label, act) = if frame.world.is_journey() {
        add_button(&frame.world.setup, number_index)
    } else {
        look_button(number_index)
    };
    sketch.action_button(
        Area::of_disc(lens.centre, lens.radius).inset(sketch.space.small),
        &label,
        &act,
    );
    if frame.world.is_journey() && sketch.has_buttons {
        buttons::draw_plus(
            sketch,
            lens.centre.on_circle(lens.radius, PLUS_TURN),
            lens.site.colour(),
        );
    }
}

/// A beam from the spot in the far lens that the near lens magnifies.
fn draw_beam(sketch: &mut Sketch, near: Lens, far: Lens) {
    const TANGENT_TURNS: f32 = 0.18;
    let edge =
        |turns: f32| near.centre.on_circle(near.radius, near.centre.turn_to(far.origin()) + turns);
    let beam = Path::through([edge(-TANGENT_TURNS), far.origin(), edge(TANGENT_TURNS)]).close();
    sketch.path(&beam, Style::filled(Ink::with_alpha(near.site.colour(), 30)));
}

/// Writes a ratio such as “× 200” between two neighbouring lenses.
fn draw_ratio(sketch: &mut Sketch, near: &Stop, far: &Stop) {
    let Some(times) = far.station.ns.zip(near.station.ns).map(|(far, near)| far / near) else {
        return;
    };
    let sign = if times < 1.0 { "÷" } else { "×" };
    let words = format!("{sign} {}", stations::ratio(times.max(1.0 / times)));
    let near = near.lens;
    let far = far.lens;
    let text = Text::name(&words).ink(far.site.colour()).optional();
    let gap = near.centre.right(near.radius).along(far.centre.left(far.radius), 0.5);
    let lowest = Area::around(
        Point::new(gap.x, near.centre.y - near.radius),
        sketch.width_of(&text),
        sketch.em,
    );

    let touches = |area: Area, lens: Lens| {
        Area::from(lens.centre).moved_into(area).middle().distance_to(lens.centre)
            < lens.radius + sketch.space.small
    };
    // It rises between the two lenses, and leans towards the smaller, until it touches neither.
    let tries = (0..LEANS * RATIO_TRIES).map(|nth| {
        lowest.moved(-lowest.w * (nth % LEANS) as f32 / 4.0, -lowest.h * (nth / LEANS) as f32 / 3.0)
    });
    let free = tries.filter(|area| !touches(*area, near) && !touches(*area, far));
    if let Some(place) =
        free.take(RATIO_TRIES).map(|area| Place::at(area.middle())).reduce(Place::or)
    {
        sketch.label(text, place);
    }
}
