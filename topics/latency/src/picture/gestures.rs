//! Pointer gestures: dragging the user's icon to another city on the globe, and drawing a line
//! along the table's axis to zoom it. Both change settings.

use super::journey::Journey;
use super::lens::{Lens, draw_user_badge};
use super::table::Table;
use super::{Form, Frame, stations};
use crate::settings::{Action, Pictures, Setting, Settings, User};
use crate::subjects::number;
use crate::trips::OCEAN;
use crate::world::World;
use draw::scene::Token;
use explainer::settings::Choice;
use explainer::{Drawn, Gesture, SettingRules, Strokes, View};
use sim::Micros;
use sketch::sizes::THIN;
use sketch::{Area, Look, Place, Point, Sketch, Style, Text};

fn globe_in(journey: &Journey) -> Option<Lens> {
    journey
        .stops
        .iter()
        .find(|stop| stop.station.subject == Some(number(OCEAN)))
        .map(|stop| stop.lens)
}

/// The globe on which the user can be dragged.
pub fn globe(frame: Frame) -> Option<Lens> {
    let sketch = Sketch::new(frame.view);
    let settings = &frame.world.setup.settings;
    if frame.form() != Form::Journey || !settings.matters(Setting::User) {
        return None;
    }
    let area = frame.bands(&sketch, sketch.stage()).numbers;
    globe_in(&Journey::new(&sketch, area, &stations::of(frame)))
}

fn nearest_city(globe: Lens, point: Point) -> User {
    User::all()
        .min_by_key(|user| globe.city(user.label()).distance_to(point) as u32)
        .unwrap_or(globe.user)
}

/// During a drag, draws the user's icon at the pointer, and the cities where it can be dropped.
pub(super) fn draw_drag(sketch: &mut Sketch, journey: &Journey, frame: Frame) {
    let Some((drag, globe)) = frame.view.drag.zip(globe_in(journey)) else { return };
    let nearest = nearest_city(globe, drag.to.into());
    let radius = globe.user_radius();
    sketch.begin_overlay();
    for user in User::all() {
        sketch.circle(
            globe.city(user.label()),
            radius / 2.0,
            Style::filled(if user == nearest { Token::Blue } else { Token::Card })
                .outlined(Token::Blue, THIN),
        );
    }
    draw_user_badge(sketch, sketch.disc_inside(drag.to.into(), radius), radius);
    let city = Area::of_disc(globe.city(nearest.label()), radius);
    sketch.label(Text::tag(nearest.label(), Look::Solid(Token::Blue)), Place::above(city));
}

pub struct Gestures;

impl Strokes<World> for Gestures {
    fn gesture(
        &self,
        world: &World,
        at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        let frame = Frame { world, view, at };
        if frame.form() == Form::Table {
            // A shortened axis would keep the table open after the reader has closed it.
            return (!world.is_table_open).then_some(Gesture::Line);
        }
        let globe = globe(frame)?;
        let distance_to_user = globe.city(globe.user.label()).distance_to(point.into());
        let reach = globe.user_radius().max(view.text);
        (distance_to_user <= reach).then_some(Gesture::Drag)
    }

    /// The settings that a finished gesture from `from` to `to` changes. An empty error means that
    /// there is nothing to say.
    fn stroke(
        &self,
        world: &World,
        at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        let frame = Frame { world, view, at };
        let settings = &world.setup.settings;
        if self.gesture(world, at, view, from).ok_or("")? == Gesture::Drag {
            let user = globe(frame)
                .map(|globe| nearest_city(globe, to.into()))
                .filter(|user| *user != settings.user);
            return Ok(Drawn::Set(vec![Setting::User.to(user.ok_or("")?)]));
        }

        let sketch = Sketch::new(view);
        let [start, end] = Table::new(&sketch, frame.bands(&sketch, sketch.stage()).numbers, frame)
            .times_between(from.0, to.0);
        let (zoomed, why_not) = if from.0 > to.0 {
            (
                settings.zoomed_out(),
                "the whole axis is shown already: draw a line to the right to zoom in",
            )
        } else {
            (
                settings.zoomed(start, end),
                "there is no shorter axis for this line: draw a shorter one",
            )
        };
        if zoomed == *settings {
            return Err(why_not);
        }
        Ok(Drawn::Set(vec![
            Setting::AxisStart.to(zoomed.axis_start),
            Setting::AxisEnd.to(zoomed.axis_end),
        ]))
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        if settings.shows_table() {
            "Draw a line to the right to zoom in, to the left to zoom out."
        } else if settings.pictures == Pictures::Journey {
            "Press a place to add its trip, or a bar to change it. Drag the user on the globe."
        } else {
            ""
        }
    }
}
