//! Draws the header above the logs, which says what an acknowledgement (ack) waits for.
//!
//! With enough room, it lists all commit levels as buttons, each with a line to where the *gate*,
//! the commit point in the leader's log, would be at that level.

use super::gate::{gate_x, knob, ranked_follower};
use super::markers::Marker;
use super::{Extra, Server, Stage};
use crate::actions::{LEVELS, can_choose_level};
use crate::model::Commit;
use crate::settings::CommitMode;
use draw::scene::Token;
use sketch::sizes::{DOT_RADIUS, THIN};
use sketch::{Em, Path, Place, Point, Sketch, Style, Text, WIRE};

/// What an ack waits for in the current mode.
fn waits_for(stage: &Stage) -> String {
    let settings = &stage.world.settings;
    if stage.servers().any(|server| server.is_leading() && server.node.replica.has_fallen_back) {
        return "no follower: timed out".into();
    }
    let followers = match settings.confirmations {
        1 => "a follower".into(),
        more => format!("{more} followers"),
    };
    match Marker::of(settings.commit()) {
        None if settings.commit() == Commit::Off => "nothing".into(),
        None => "the leader’s disk".into(),
        Some(Marker::Received) => followers + " to receive",
        Some(Marker::OnDisk) => {
            followers + if settings.confirmations == 1 { "’s disk" } else { "’ disks" }
        }
        Some(Marker::Applied) => followers + " to apply",
    }
}

const LEAD_IN: &str = "The ack waits for";
/// A narrower header names only the current mode.
const MIN_WIDTH_WITH_LEVELS: Em = Em(38.0);
const LEVELS_WIDTH: Em = Em(26.0);

pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    let header = stage.layout.header;
    let has_choice =
        can_choose_level(stage.world) && stage.world.settings.commit_mode != CommitMode::Off;
    if stage.shows(Extra::Modes) && has_choice && header.w >= MIN_WIDTH_WITH_LEVELS * sketch.em {
        return draw_levels(sketch, stage);
    }
    let Some(leader) = stage.servers().find(Server::has_led) else { return };
    let text = Text::soft(LEAD_IN).over(Text::name(&waits_for(stage)).small());
    let above_gate =
        sketch.area_of(&text, Point::new(gate_x(stage, leader), header.y)).moved_into(header);
    sketch.label(text, Place::at(above_gate.middle()));
}

/// The levels as a row of handles. Each has a line to the place where its gate is, or would be.
fn draw_levels(sketch: &mut Sketch, stage: &Stage) {
    let (header, _) = stage.layout.header.split_right(sketch.space.medium);
    let (header, _) = header.split_bottom(sketch.space.small);
    let (lead_in, stops) = header.split_right(LEVELS_WIDTH * sketch.em);
    sketch.label(Text::soft(LEAD_IN), Place::right_in(lead_in.padded(sketch.space.small, 0.0)));
    let own_words = waits_for(stage);
    for (index, level) in LEVELS.iter().enumerate() {
        let stop = stops.column(index, LEVELS.len());
        let is_chosen = level.mode == stage.world.settings.commit_mode;
        let words = if is_chosen { own_words.as_str() } else { level.waits_for };

        // Break the label into two lines after its second word.
        let second_space = words.match_indices(' ').nth(1).map_or(words.len(), |(at, _)| at);
        let (upper, lower) = words.split_at(second_space);
        let text = Text::soft(upper).over(Text::soft(lower.trim_start()));
        sketch.label(
            if is_chosen { text.bold().ink(Token::Ink) } else { text },
            Place::at(stop.middle()),
        );
        let Some(leader) = stage.servers().find(Server::is_leading) else { continue };
        if !is_chosen {
            let button = level.button();
            sketch.action_button(stop.inset(sketch.space.small), &button.label, &button.act);
        }
        // A line to a leader in a lower row would cross other logs.
        if leader.id > 0 {
            continue;
        }
        let knob = knob(stage, leader);
        if is_chosen {
            draw_lead(sketch, stop.bottom_middle(), knob, Token::Ink);
        } else if let Some(x) = would_be_x(stage, leader, level.mode) {
            let knob = Point { x, ..knob };
            draw_lead(sketch, stop.bottom_middle(), knob, Token::Line);
            sketch.line(knob, Point::new(x, leader.row.log.y), Style::line(WIRE, THIN).dashed());
            sketch.circle(
                knob,
                DOT_RADIUS * sketch.em,
                Style::filled(Token::Card).outlined(WIRE, THIN),
            );
        }
    }
}

/// A curved line from a level's label down to its gate.
fn draw_lead(sketch: &mut Sketch, from: Point, to: Point, colour: Token) {
    const MAX_BEND_HEIGHT: Em = Em(2.0);
    let bend = Point::new(to.x, to.y.min(from.y + MAX_BEND_HEIGHT * sketch.em));
    sketch.path(&Path::at(from).sweep_upright_to(bend).line_to(to), Style::line(colour, THIN));
}

/// Where the gate would be in another mode. It follows a follower's marker with the delay of one
/// message.
fn would_be_x(stage: &Stage, leader: Server, mode: CommitMode) -> Option<f32> {
    let commit = match mode {
        CommitMode::RemoteApply => Commit::RemoteApply,
        CommitMode::On => Commit::On,
        CommitMode::RemoteWrite => Commit::RemoteWrite,
        _ => return Some(stage.gliding_x(leader.id, |positions| positions.on_disk)),
    };
    let follower = ranked_follower(stage, leader, commit)?;
    let position = Marker::of(commit)?.position();
    let world = stage.world;
    let history = &stage.world.record.history;
    let then = world.now.saturating_sub(world.settings.mean_delay.micros());
    let position_then =
        history.mean(then, super::GLIDE, &|sample| position(sample.of(follower.id)));
    Some(stage.window.x(position_then))
}
