//! The reader clicks a line to add an event, drags an event or a message along the lines to move
//! it, and drags an event to another line to send a message.

use super::layout::Layout;
use super::messages::{crosses, route};
use crate::model::{Mark, Ms};
use crate::settings::{Action, Settings};
use crate::world::World;
use explainer::{Actions, Drag, Drawn, Gesture, Strokes, View};
use sim::Micros;
use sketch::{Area, Point};

/// How far from a line or an arrow the pointer still grabs it, in pixels.
const REACH: f32 = 10.0;
/// How far outside its disc the pointer still grabs a mark, in pixels.
const MARK_REACH: f32 = 4.0;
/// An edit at a time that is taken goes to the first of these times around it that is free.
const SHIFTS: [Ms; 15] = [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6, 7, -7];
const NO_ROOM: &str = "that line has no room there; move or remove an event first";

pub struct Editing;

/// What lies under a press.
enum Grip {
    Mark(Mark),
    /// The arrow that leads to this mark.
    Arrow(Mark),
    Line,
}

fn grip(world: &World, layout: &Layout, point: Point) -> Option<Grip> {
    let marks = || world.plan.marks().iter().copied();
    let is_under = |mark: &Mark| {
        layout.mark_point(world, mark, world.now() as f32).distance_to(point)
            <= layout.radius + MARK_REACH
    };
    let has_arrow_under = |mark: &Mark| {
        let ends = world
            .run
            .event(mark.id)
            .and_then(|event| route(layout, &world.run, event, world.now()));
        ends.is_some_and(|ends| crosses(ends, Area::around(point, REACH, REACH)))
    };

    let is_on_line = (layout.plot.x..=layout.plot.right()).contains(&point.x)
        && (layout.y(layout.machine_nearest(point.y)) - point.y).abs() <= REACH;
    if let Some(mark) = marks().find(is_under) {
        Some(Grip::Mark(mark))
    } else if is_on_line {
        Some(Grip::Line)
    } else {
        marks().find(has_arrow_under).map(Grip::Arrow)
    }
}

/// The action that a click or a drag means, or why it is impossible.
fn intended_action(
    world: &World,
    layout: &Layout,
    Drag { from, to }: Drag,
) -> Result<Action, &'static str> {
    let [from, to] = [from, to].map(Point::from);
    let machine = layout.machine_nearest(to.y);
    let time = layout.time_at(to.x);
    let number = u32::from(machine) + 1;
    let first_possible = |time: Ms, action: &dyn Fn(u32) -> Action| {
        let mut actions =
            SHIFTS.iter().filter_map(|shift| u32::try_from(time + shift).ok()).map(action);
        actions.find(|action| world.edit(&mut world.plan.clone(), action).is_ok())
    };
    match grip(world, layout, from).ok_or("")? {
        Grip::Line => first_possible(time, &|at| Action::Event(number, at)).ok_or(NO_ROOM),
        Grip::Mark(mark) if mark.kind.is_event() && mark.machine != machine => {
            let mut effects = world.plan.effects(mark.id);
            let already_sends =
                effects.any(|effect| effect.machine == machine && !effect.kind.is_write());
            let refusal = if already_sends {
                "this event already sends a message to that machine"
            } else if time <= mark.at {
                "a message must arrive later than it is sent, so let go further to the right"
            } else {
                NO_ROOM
            };
            first_possible(time, &|at| Action::Send(mark.id, number, at)).ok_or(refusal)
        }
        Grip::Mark(mark) | Grip::Arrow(mark) => {
            let moved_to = mark.at + time - layout.time_at(from.x);
            let refusal =
                "an event needs a free place, and a message must arrive later than it is sent";
            first_possible(moved_to, &|at| Action::Move(mark.id, at)).ok_or(refusal)
        }
    }
}

/// The world as it would be if the drag ended here.
pub(super) fn preview(world: &World, at: Micros, layout: &Layout, drag: Drag) -> Option<World> {
    let action = intended_action(world, layout, drag).ok()?;
    let mut edited = world.clone();
    edited.act(at, &action).ok().map(|()| edited)
}

impl Strokes<World> for Editing {
    fn gesture(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        match grip(world, &Layout::new(world, view), point.into())? {
            Grip::Line => Some(Gesture::Click),
            Grip::Mark(_) | Grip::Arrow(_) => Some(Gesture::Drag),
        }
    }

    fn stroke(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        intended_action(world, &Layout::new(world, view), Drag { from, to }).map(Drawn::Act)
    }

    fn hint(&self, _settings: &Settings) -> &'static str {
        "Click a line to add an event. Drag an event along its line, or to another line to send a \
         message."
    }
}
