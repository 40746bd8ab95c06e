//! The row above a request's waterfall. At its left is the request's time, or a legend if times
//! vary. At its right are the buttons of the selected step and of the whole request.

use super::{Extra, Form, Frame, buttons};
use crate::legs::Leg;
use crate::request_times::{median, p99};
use crate::settings::Action;
use crate::subjects::step;
use draw::scene::Token;
use sketch::{Area, Em, Key, Place, Size, Sketch, Style, Text};

/// From this width on, the buttons of a step leave room for the buttons of the whole request.
const ALL_BUTTONS_FROM: Em = Em(55.0);

fn has_buttons(frame: Frame) -> bool {
    frame.world.is_journey() && frame.form() != Form::Bars
}

/// The step whose buttons are shown: the one that the reader has pressed, or else the one that they
/// changed last.
pub fn selected_leg(frame: Frame<'_>) -> Option<&Leg> {
    let followed =
        frame.world.setup.legs.iter().find(|leg| frame.view.follow == Some(step(leg.line)));
    if has_buttons(frame) { followed.or(frame.world.edited_leg()) } else { None }
}

pub fn draw(sketch: &mut Sketch, mut head: Area, frame: Frame) {
    let world = frame.world;
    let is_phone = sketch.size == Size::Phone;
    let selected = selected_leg(frame);
    if has_buttons(frame)
        && !matches!(frame.form(), Form::Table | Form::Named)
        && (selected.is_none() || head.w >= ALL_BUTTONS_FROM * sketch.em)
    {
        head = buttons::pill(
            sketch,
            head,
            if is_phone { "Table" } else { "All numbers" },
            Action::Table,
        );
        head = buttons::pill(
            sketch,
            head,
            if is_phone { "Anew" } else { "Start anew" },
            Action::Clear,
        );
        head.w -= if selected.is_some() { sketch.space.large } else { 0.0 };
    }

    if let Some(leg) = selected {
        head = buttons::draw_for_step(sketch, head, leg);
    }

    if world.setup.path.varies() && is_phone && world.is_journey() {
        // The buttons leave no room for a legend.
        let typical = Text::name(&format!("p50 {}", median(world))).or(&median(world)).small();
        let slow = Text::name(&format!("p99 {}", p99(world))).small();
        return sketch
            .label(typical.ink(Token::Blue).then(slow.ink(Token::Orange)), Place::left_in(head));
    }
    if world.setup.path.varies() {
        let key = |name: &str, term: &str, time_text: String, colour: Token| {
            let short = format!("{term}: {time_text}");
            let text = match sketch.size {
                Size::Phone => {
                    Text::name(&format!("{name}: {time_text}")).small().or(&short).or(&time_text)
                }
                _ => Text::name(&format!("{name} ({term}): {time_text}")).or(&short).or(&time_text),
            };
            Key::square(text, Style::filled(colour))
        };
        return sketch.legend(
            head,
            vec![
                key("typical", "median", median(world), Token::Blue),
                key("slow", "p99", p99(world), Token::Orange),
            ],
        );
    }

    let total = if frame.has(Extra::Human) {
        frame.time(world.setup.outcome().median)
    } else {
        median(world)
    };
    let takes = if world.setup.legs.is_empty() {
        Text::new("is empty")
    } else if world.setup.open_question().is_some() {
        Text::new("waits for your answer").or("?")
    } else {
        Text::new(&format!("takes {total}")).or(&total)
    };
    let title = if frame.form() == Form::Named { "The request" } else { "Your request" };
    let title = Text::name(title).or("Request");
    sketch.label(title.then(takes), Place::left_in(head));
}
