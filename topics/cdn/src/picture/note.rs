//! Draws the picture's one sentence of explanation, with a line to the place that it is about. It
//! says what the latest action did, or why the latest request ended as it did.

use super::{Framing, Node, Stage, crowd_size, latest_answer};
use crate::world::{Outcome, Source, Visit, World};
use explainer::Tone;
use sketch::{Area, Em, Place, Point, Sketch, Text};

const MAX_NOTE_WIDTH: Em = Em(14.5);

fn explanation(world: &World, visit: Visit, outcome: Outcome) -> &'static str {
    let is_foreign =
        outcome.content.is_some_and(|content| content.audience != visit.wanted.audience);
    match outcome.source {
        Source::Fresh(Node::User(_)) | Source::Stale(Node::User(_)) if outcome.is_wrong => {
            "This browser reuses its own old copy."
        }
        Source::Fresh(Node::User(_)) | Source::Stale(Node::User(_)) => {
            "This browser uses its own copy."
        }
        Source::Fresh(_) if is_foreign => "This page belongs to somebody else.",
        Source::Fresh(_) if outcome.is_wrong => "This copy was old, but within its TTL.",
        Source::Fresh(_) => "A hit: this edge already has a copy.",
        Source::Stale(_) => "The edge answers, then revalidates.",
        Source::Collapsed(_) => "One fetch served all who waited.",
        Source::Origin if !world.settings.has_edges() => "All three round trips come this far.",
        Source::Origin if world.settings.is_versioned => "A new name is a miss in every cache.",
        Source::Origin => "A miss: this edge had to fetch the file.",
        Source::Confirmed => "304 means “not changed”: the copy stays.",
        Source::Refused(_) => outcome.source.wording().sentence,
        Source::Rescued(_) => "The stale copy steps in.",
        Source::Unreachable => "The origin cannot be reached.",
    }
}

pub fn draw(sketch: &mut Sketch, Stage { world, layout, .. }: &Stage) {
    let origin = layout.origin.right_middle();
    if crowd_size(world) > 0 && world.totals.origin_requests > 0 {
        let words = format!(
            "{} of {} requests came here.",
            world.totals.origin_requests,
            crowd_size(world)
        );
        return write_on_map(sketch, layout.note, &words, origin);
    }

    let has_no_room_to_point = match layout.framing {
        Framing::Shelves => true,
        Framing::World => world.settings.has_edges() || latest_answer(world).is_none(),
        Framing::CloseUp | Framing::East { .. } => false,
    };
    if has_no_room_to_point {
        return draw_latest_event(sketch, world, layout.note);
    }
    let Some((visit, outcome)) = latest_answer(world) else { return };
    if !layout.shows(Node::User(visit.user)) {
        return;
    }

    let words = explanation(world, visit, outcome);
    let source = outcome.source.place(world, visit);
    let user = layout.user(visit.user, visit.region);
    let region = layout.region(visit.region);
    let is_at_user = source == Node::User(visit.user);
    match layout.framing {
        Framing::CloseUp => {
            let subject = if is_at_user || outcome.is_wrong || world.settings.is_versioned {
                user
            } else {
                region.edge
            };
            sketch.note(layout.note, Text::note(words), subject.bottom_middle())
        }
        Framing::East { .. } | Framing::World
            if source == Node::Origin && !world.settings.has_edges() =>
        {
            write_on_map(sketch, layout.note, words, origin)
        }
        // A note about Sydney goes into the sea to the left of its users.
        Framing::East { .. } if visit.region == 0 => {
            let room = Area::between(layout.sea.bottom_left(), region.ground.top_left())
                .padded(sketch.em, 0.0);
            let target = if is_at_user { user.left_middle() } else { region.edge.bottom_middle() };
            write_on_map(sketch, room.moved(0.0, -sketch.space.medium), words, target);
        }
        Framing::East { .. } => {
            let subject = if is_at_user { user } else { region.edge };
            write_on_map(sketch, layout.note, words, subject.point(0.15, 0.12));
        }
        Framing::World | Framing::Shelves => {}
    }
}

/// The first event describes the setup, and minor ones the background traffic. All others follow
/// from actions.
fn draw_latest_event(sketch: &mut Sketch, world: &World, room: Area) {
    let Some(event) = world.events.iter().skip(1).rfind(|event| event.tone != Tone::Minor) else {
        return;
    };
    let head = format!("{}.", event.head);
    let text = Text::note(&format!("{head} {}", event.text)).or(&head);
    sketch.label(text.on_patch().optional(), Place::inside(room));
}

/// A note on the map, as near to its target as its room allows.
fn write_on_map(sketch: &mut Sketch, room: Area, words: &str, target: Point) {
    let text = Text::note(words);
    let width = room.w.min(MAX_NOTE_WIDTH * sketch.em);
    let padding = sketch.space.small;
    let height = sketch.height_of(&text, width - 2.0 * padding) + 2.0 * padding;
    let block =
        if target.x < room.right() { room.left_part(width) } else { room.right_part(width) };
    let block = sketch.inside(Area::around(block.middle(), width, height));
    sketch.label(text, Place::inside(block.padded(padding, 0.0)));
    sketch.note_line(block.edge_towards(target, 0.0), target);
}
