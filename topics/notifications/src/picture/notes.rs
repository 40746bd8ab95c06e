//! The note at the top of the picture: one sentence about what matters most now, with a line to the
//! place that it is about. Each `about_*` function returns a note if its subject has news.

use super::layout::Layout;
use super::phone::{outlet, whole_seconds};
use super::queue::code_in_lane;
use crate::model::Channel;
use crate::settings::Action;
use crate::world::{Answer, Code, Content, Due, Flaw, Lane, World};
use draw::scene::Token;
use explainer::words::{count, number};
use sim::{Micros, SECOND};
use sketch::sizes::{HAIRLINE, THICK};
use sketch::{Path, Place, Point, Sketch, Style, Text};

/// How long the note stays on a new notification while a campaign goes on.
const NOTIFICATION_NOTE_DURATION: Micros = 30 * SECOND;
/// How long a note stays with an action.
const ACTION_NOTE_DURATION: Micros = 6 * SECOND;

/// What a note points at.
#[derive(Clone, Copy, PartialEq)]
enum About {
    /// The lane as a whole, so the note has no line.
    Lane,
    Queue,
    Priority,
    Provider,
    Phone,
}

/// The most important note at this moment.
fn choose_note(world: &World, at: Micros) -> Option<(String, About)> {
    let lane = world.lane(world.settings.codes);
    about_action(world, lane, at)
        .or_else(|| about_code(world, lane, world.awaited_code()?, at))
        .or_else(|| about_notification(world, at))
        .or_else(|| world.lanes().find_map(|lane| about_lane(world, lane, at)))
        .or_else(|| about_pending_loss(world))
        .or_else(|| about_campaign(world))
}

/// `front` is a point on the front of the first queue.
pub fn draw(sketch: &mut Sketch, world: &World, at: Micros, layout: &Layout, front: Option<Point>) {
    let Some((words, about)) = choose_note(world, at) else { return };

    // A line is drawn only where it crosses nothing.
    let target = match (about, layout.lanes.as_slice()) {
        (About::Provider, [places]) => Some(places.provider.top_middle()),
        (About::Priority, [places]) if !places.priority.is_empty() => {
            code_in_lane(world, at, places.priority).map(|code| code.up(places.priority.h / 3.0))
        }
        (About::Queue, [places]) if places.priority.is_empty() => front,
        (About::Phone, [places]) if !layout.phone.is_empty() => {
            // This line passes between the provider and the phone, and turns to the banner above
            // their arrow.
            let turn = outlet(sketch, places, layout.phone).moved(sketch.space.medium, -sketch.em);
            let start = layout.note.bottom_left().down(THICK);
            let corner = Point { x: turn.x, ..start };
            sketch.path(&Path::through([start, corner, turn]), Style::line(Token::Ink, HAIRLINE));
            sketch.note_line(turn, Point { y: turn.y, ..layout.phone.point(0.13, 0.0) });
            None
        }
        _ => None,
    };
    match target {
        Some(target) => sketch.note(layout.note, Text::note(&words), target),
        None => sketch.label(Text::note(&words), Place::left_in(layout.note)),
    }
}

/// A countdown, which shows no 0 before its end.
fn time_until(end: Micros, at: Micros) -> String {
    whole_seconds(end.saturating_sub(at).max(SECOND))
}

/// The latest action comes before all else, even a login code that waits for minutes.
fn about_action(world: &World, lane: &Lane, at: Micros) -> Option<(String, About)> {
    let has_new_notification = world
        .notifications
        .last()
        .is_some_and(|notification| notification.at > world.latest_action_at);
    let action = world.latest_action?;
    // The note about a response that will be lost stays until the loss has happened.
    if action != Action::LoseAnswer && at >= world.latest_action_at + ACTION_NOTE_DURATION {
        return None;
    }

    let words = match action {
        Action::LoseAnswer => return about_pending_loss(world),
        Action::Outage(_) => return about_lane(world, lane, at),
        Action::Code => {
            let code = world.awaited_code()?;
            return about_code(world, lane, code, at)
                .or(Some(("The code is on its way.".into(), About::Lane)));
        }
        Action::Likes(_) if has_new_notification || world.cap.is_some() => return None,
        Action::Likes(_) => "The likes join the end of the push queue.",
        Action::OptOut => "This phone’s user opts out of offers.",
        Action::OptIn => "This phone’s user wants offers again.",
        Action::Campaign => "The campaign queues an offer for each user.",
    };
    Some((words.into(), About::Lane))
}

fn about_pending_loss(world: &World) -> Option<(String, About)> {
    if !world.loses_next_answer {
        return None;
    }
    Some(("The next “ok” for this phone will be lost.".into(), About::Provider))
}

/// Says what holds up a login code that has not arrived yet.
fn about_code(world: &World, lane: &Lane, code: Code, at: Micros) -> Option<(String, About)> {
    if lane.waiting().any(|id| id == code.job) {
        return Some(about_queued_code(lane, code));
    }

    let has_other_first = lane.at_provider.front().is_some_and(|id| *id != code.job);
    if has_other_first && lane.at_provider.contains(&code.job) {
        return Some(("The code waits in the provider’s own queue.".into(), About::Provider));
    }

    let call = lane.calls.iter().flatten().find(|call| call.job == code.job);
    let is_refused = matches!(call.and_then(|call| call.answer), Some(Answer::Throttled(_)));
    let retry = world.agenda.iter().find(|(_, due)| **due == Due::Retry(lane.channel, code.job));
    let awaits_quota = retry.is_some() && at < lane.throttled_until;
    if is_refused || awaits_quota {
        Some(("No quota is left, not even for the code.".into(), About::Provider))
    } else if let Some((due, _)) = retry {
        Some((format!("The code is retried in {}.", time_until(due, at)), About::Lane))
    } else if lane.dead_letters.iter().any(|id| *id == code.job) {
        Some(("No retry is left: the code is given up.".into(), About::Lane))
    } else {
        None
    }
}

fn about_queued_code(lane: &Lane, code: Code) -> (String, About) {
    let codes = lane.waiting().filter(|id| lane.job(*id).content == Content::Code).count();
    if codes > 1 {
        return (format!("{codes} codes now wait. The new one is the last."), About::Queue);
    }

    let jobs_ahead = lane.waiting().take_while(|id| *id != code.job);
    match lane.messages_in(jobs_ahead) {
        0 => ("The code is next, when a worker is free.".into(), About::Lane),
        1 => ("One message stands before the code.".into(), About::Queue),
        messages => (number(messages) + " messages stand before the code.", About::Queue),
    }
}

/// Explains the latest notification on the phone of user A.
fn about_notification(world: &World, at: Micros) -> Option<(String, About)> {
    let notification = world.notifications.last()?;
    if world.campaign.is_some() && at >= notification.at + NOTIFICATION_NOTE_DURATION {
        return None;
    }

    let was_refused =
        world.code.is_some_and(|code| code.job == notification.job && code.was_refused);
    let words = match (notification.flaw, notification.content) {
        (Some(Flaw::Duplicate), _) => "The retry has sent it a second time.".into(),
        (Some(Flaw::Hidden), _) => "The app knows the id, and hides this copy.".into(),
        (Some(Flaw::Unwanted), _) => "This offer was queued before the opt-out.".into(),
        (_, Content::Code) if world.is_unconfirmed(notification) => {
            "The code is here, but the worker does not know.".into()
        }
        (_, Content::Code) if was_refused => {
            format!("Refused at first, the code took {}.", whole_seconds(notification.took))
        }
        (Some(Flaw::Late), _) if world.code.is_some_and(|code| code.behind_in_queue > 0) => {
            return Some(("All these offers went out before the code.".into(), About::Queue));
        }
        (None, Content::Code) if world.settings.has_priority && world.is_sending_campaign() => {
            return Some(("With priority, the code passes them all.".into(), About::Priority));
        }
        (_, Content::Code) => format!("The code took {}.", whole_seconds(notification.took)),
        (_, Content::Likes(_)) => {
            let likes = count(world.likes as usize, "like");
            let notifications = count(world.shown_notifications(), "notification");
            format!("{likes} so far, {notifications}.")
        }
        (_, Content::Offer) => return None,
    };
    Some((words, About::Phone))
}

fn about_lane(world: &World, lane: &Lane, at: Micros) -> Option<(String, About)> {
    let noun = lane.channel.noun();
    if lane.is_down(at) {
        Some((format!("The {noun} provider is down: every call fails."), About::Provider))
    } else if lane.channel == Channel::Push && at < lane.throttled_until {
        Some((
            format!("Too fast! New quota comes in {}.", time_until(lane.throttled_until, at)),
            About::Provider,
        ))
    } else if lane.at_provider.len() > lane.waiting().len().max(lane.workers as usize) {
        Some(("The backlog has moved to the provider.".into(), About::Provider))
    } else if lane.tally.withdrawn > 0 && world.has_opted_out {
        Some(("A worker saw the opt-out, and dropped A’s offer.".into(), About::Lane))
    } else if lane.tally.lost > 0 {
        Some((format!("Given up and never sent: {}.", number(lane.tally.lost)), About::Lane))
    } else if lane.tally.duplicates > 0 && !world.hides_duplicates(lane.channel) {
        Some((format!("Duplicates from retries: {}.", number(lane.tally.duplicates)), About::Lane))
    } else if lane.workers > world.settings.workers {
        let busy = lane.calls.iter().flatten().count();
        let words = match about_campaign(world) {
            Some((took, _)) => format!("{took} Busy now: {busy} of {}.", lane.workers),
            None => format!("Busy: {busy} of {} workers.", lane.workers),
        };
        Some((words, About::Lane))
    } else {
        None
    }
}

fn about_campaign(world: &World) -> Option<(String, About)> {
    let campaign = world.campaign?;
    let minutes = (campaign.ended? - campaign.began) as f64 / (60 * SECOND) as f64;
    Some((format!("The campaign took {}\u{a0}min.", sim::decimal::fixed(minutes, 1)), About::Lane))
}
