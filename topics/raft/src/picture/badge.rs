//! The few lines next to a server: its term, role, votes and fault.

use super::layout::{Arrangement, BADGE_WIDTH, CROWN_HEIGHT};
use super::servers::{draw_crown, has_leases, has_term_inside, leads};
use super::{Frame, Messages};
use crate::clients::{Proof, confirmers, lease_left};
use crate::model::{Role, Server, Servers, has};
use crate::regions::region_of;
use crate::server::{Timer, node_of};
use crate::subjects::term_colour;
use cluster::{Condition, NodeId, letter, members};
use draw::scene::Token;
use explainer::words::milliseconds;
use sketch::{Area, Em, Place, Point, Sketch, Tally, Text, Track};

/// In a larger cluster, followers go without that word.
const MOST_WITH_ROLES: usize = 6;
const LINE: Em = Em(1.2);
const LOWEST_LINE: Em = Em(1.1);
/// The tally of a server in the ring is larger than a line, so that its seats have room for the
/// voters' letters.
const TALLY_LINE: Em = Em(1.55);
const TALLY_WIDTH: Em = Em(7.6);

/// Where a badge has too little room, its lines stay in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Fault,
    Term,
    State,
    /// Something that the picture shows in another way too, or that a reader can do without.
    Remark,
    Role,
}

enum Content {
    Term(Text),
    Words(Text),
    /// Who has said yes or no to a server: with a vote, or by confirming that it still leads.
    Votes {
        yes: Servers,
        no: Servers,
    },
}

struct Line {
    rank: Rank,
    content: Content,
}

impl Line {
    fn words(rank: Rank, text: Text) -> Line {
        Line { rank, content: Content::Words(text) }
    }

    fn soft(rank: Rank, words: &str) -> Line {
        Line::words(rank, Text::soft(words))
    }

    fn role(name: &str) -> Line {
        Line::words(Rank::Role, Text::name(name).small())
    }

    fn votes(yes: Servers, no: Servers) -> Line {
        Line { rank: Rank::State, content: Content::Votes { yes, no } }
    }
}

/// Writes a server's badge. Returns the top of the server with its crown and its badge.
pub fn draw(sketch: &mut Sketch, frame: &Frame, id: NodeId, server: &Server) -> Point {
    let layout = &frame.layout;
    let em = sketch.em;
    let is_in_row = layout.arrangement == Arrangement::Rows;
    let crown = if leads(frame, server) { CROWN_HEIGHT * layout.radius } else { 0.0 };
    let top = layout.centre(id).up(layout.radius + crown + sketch.space.tiny);
    let bottom = layout.centre(id).down(layout.radius + sketch.space.tiny);
    // In the ring, it stands on the side of its server that faces outwards.
    let column =
        Area::around(top, TALLY_WIDTH * em, 0.0).in_row(layout.network.grown(sketch.space.small));
    let (room, y_share) = match layout.arrangement {
        Arrangement::Rows => (layout.row(id).right_part(BADGE_WIDTH * em), 0.5),
        Arrangement::Ring if layout.is_upper(id) => (column.top_part(top.y - column.y), 1.0),
        Arrangement::Ring => (column.bottom_part(column.bottom() - bottom.y), 0.0),
    };

    let lines = lines(sketch, frame, id, server);
    let most = ((room.h / (LOWEST_LINE * em)) as usize).max(1);
    let mut tracks = Vec::new();
    let mut height = 0.0;
    for (nth, line) in lines.iter().enumerate() {
        let before = lines
            .iter()
            .enumerate()
            .filter(|(other, it)| (it.rank, *other) < (line.rank, nth))
            .count();
        let h = if matches!(line.content, Content::Votes { .. }) && !is_in_row {
            TALLY_LINE
        } else {
            LINE
        } * em;
        tracks.push(Track::fixed(h).only_if(before < most));
        height += if before < most { h } else { 0.0 };
    }
    // A cut may run along the edge of a row.
    let height = room.padded(0.0, if is_in_row { sketch.space.tiny } else { 0.0 }).h.min(height);
    let block = Area { y: room.y + (room.h - height) * y_share, h: height, ..room };

    let mut crown = layout.centre(id).up(layout.radius);
    for (line, area) in lines.into_iter().zip(block.rows_of(0.0, tracks)) {
        match line.content {
            Content::Votes { yes, no } => draw_tally(sketch, area, is_in_row, server, yes, no),
            Content::Term(ref text) | Content::Words(ref text) => {
                let width = sketch.width_of(text);
                if matches!(line.content, Content::Term(_)) && !area.is_empty() {
                    crown = area.left_middle().right(width + em);
                }
                if !is_in_row && !area.is_empty() {
                    sketch.keep_clear(area.narrowed_to(width).inset(1.0));
                }
                let place = if is_in_row { Place::left_in(area) } else { Place::inside(area) };
                sketch.label(text.clone().optional_if(line.rank >= Rank::Remark), place);
            }
        }
    }
    if is_in_row && leads(frame, server) {
        draw_crown(sketch, Area::around(crown, LINE * em, LINE * em), server);
    }
    Point { y: top.y.min(block.y - sketch.space.tiny), ..top }
}

/// The lines of a badge, from the top.
fn lines(sketch: &Sketch, frame: &Frame, id: NodeId, server: &Server) -> Vec<Line> {
    let world = frame.world;
    let is_in_ring = frame.layout.arrangement == Arrangement::Ring;
    let fault = world.condition(id);
    let mut lines = Vec::new();
    // Where only votes are drawn, the messages say who voted, and the note names the term.
    let only_votes = is_in_ring && matches!(frame.shown.messages, Messages::AboutVotes);
    if only_votes && server.role == Role::Follower && fault.is_none() {
        return lines;
    }
    // A small ring over its clients has room for a region or a lease only in place of the term.
    let is_full =
        is_in_ring && frame.shown.clients && (world.settings.regions > 1 || has_leases(frame));
    if !has_term_inside(sketch, frame) && !is_full && !only_votes {
        // The server's colour shows the term too, so it gives way to a fault and a state.
        let rank = if fault.is_some() { Rank::Remark } else { Rank::Term };
        lines.push(Line {
            rank,
            content: Content::Term(Text::new(&format!("term {}", server.term)).small()),
        });
    }
    if let Some(fault) = fault {
        lines.push(Line::words(Rank::Fault, fault_text(fault)));
    }
    match server.role {
        Role::Follower if !has(frame.members, server.id) => {
            lines.push(Line::soft(Rank::State, "removed"))
        }
        _ if !world.is_up(id) => {}
        Role::Leader => {
            lines.push(Line::role("leader"));
            if let Some(confirmers) = read_confirmers(frame, server) {
                lines.push(Line::votes(confirmers, 0));
                lines.push(Line::words(Rank::Role, Text::soft("confirmations").or("confirmed")));
            } else if has_leases(frame) {
                let lease =
                    lease_left(world, server).map(|left| format!("lease {}", milliseconds(left)));
                lines.push(Line::soft(Rank::State, lease.as_deref().unwrap_or("no lease")));
            } else if frame.shown.votes {
                lines.push(Line::votes(server.votes, 0));
            }
        }
        Role::Candidate | Role::PreCandidate => {
            lines.push(Line::role(if server.role == Role::Candidate {
                "candidate"
            } else {
                "pre-vote"
            }));
            lines.push(Line::votes(server.votes, server.refusals));
        }
        Role::Follower => {
            let is_crowded =
                world.count() > MOST_WITH_ROLES || (is_in_ring && !has_term_inside(sketch, frame));
            if frame.shown.votes && !is_crowded {
                lines.push(Line::soft(Rank::Role, "follower"));
            }
            if server.leader == 0 && server.vote != 0 && server.vote != server.id {
                lines.push(Line::soft(
                    Rank::Remark,
                    &format!("voted for {}", letter(node_of(server.vote))),
                ));
            } else if has_leases(frame) && world.timers(id).any(|(timer, ..)| timer == Timer::Lease)
            {
                lines.push(Line::soft(Rank::Remark, "won’t vote"));
            }
        }
    }
    if world.settings.regions > 1 && is_in_ring {
        // The ground shows the region too, so its name gives way to “down”.
        let rank = if world.is_up(id) { Rank::State } else { Rank::Remark };
        lines.push(Line::soft(rank, &format!("region {}", region_of(&world.settings, id))));
    }
    lines
}

pub fn fault_text(fault: Condition) -> Text {
    let label = fault.label();
    let text = match fault {
        // In bold, the words for a clock would be wider than a badge.
        Condition::ClockSpeed { .. } | Condition::ClockAhead(_) => {
            Text::new(&label).or("bad clock")
        }
        Condition::Slow { .. } => Text::name(&label).or("slow"),
        _ => Text::name(&label),
    };
    text.small().ink(Token::Red)
}

/// The servers that have confirmed a leader for a read that is waiting.
fn read_confirmers(frame: &Frame, leader: &Server) -> Option<Servers> {
    let read = frame.world.record.reads.get(leader.reads.last()?.number as usize - 1)?;
    let Proof::Round(round) = read.proof else { return None };
    Some(confirmers(leader, round))
}

fn draw_tally(
    sketch: &mut Sketch,
    line: Area,
    is_in_row: bool,
    server: &Server,
    yes: Servers,
    no: Servers,
) {
    if line.is_empty() {
        return;
    }
    let voters = server.members();
    let letters: String = members((yes & voters) >> 1).map(letter).collect();
    let [seats, yes, no] = [voters, yes & voters, no & voters].map(|set| set.count_ones() as usize);
    let area = match is_in_row {
        true => sketch.tally_area(line.left_middle(), seats).left_part(line.w - sketch.space.small),
        false => line.padded(0.0, 1.0),
    };
    let colour = term_colour(server.term);
    sketch.tally(area, Tally { seats, needed: seats / 2 + 1, yes, no, letters: &letters, colour });
}
