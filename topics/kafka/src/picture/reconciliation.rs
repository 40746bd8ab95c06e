//! Shows how a group with the protocol of KIP-848 reaches its target assignment.
//!
//! Partitions are cards, and each consumer has a column. The top row is the consumer's target,
//! which the coordinator has computed. The bottom row is what the consumer really has. Between them
//! is its heartbeat, whose response says which partitions to revoke or to take.

use super::Picture;
use super::cards::{HIGHEST_HAND, card_in, draw_hand_background, members_track};
use super::notes::note_text;
use crate::group::Modern;
use crate::group::types::Config;
use crate::model::Tp;
use crate::names::colour_of;
use crate::subjects::COORDINATOR;
use crate::system::consumer::Consumer;
use crate::system::coordinator::Group;
use crate::types::{ConsumerId, PartitionId};
use draw::motion::between;
use draw::scene::Token;
use explainer::words::number;
use sim::Micros;
use sketch::sizes::{LINE_HEIGHT, MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Look, Place, Size, Sketch, Style, Text, Track, WIRE};

const MIN_WIRE_HEIGHT: Em = Em(4.6);
const MAX_WIRE_HEIGHT: Em = Em(9.0);
const LARGEST_RING: Em = Em(1.2);

/// A consumer, and what the coordinator knows about it.
struct Member<'a> {
    who: &'a Consumer,
    target: Vec<PartitionId>,
    /// The partitions that the coordinator has told it to have.
    assigned: Vec<PartitionId>,
    last_heartbeat: Option<Micros>,
}

/// What a heartbeat response tells a member to change.
struct Response {
    /// Such as “revoke 2, 5”.
    text: String,
    /// False while it still waits for the member's next heartbeat, or for another member.
    is_sent: bool,
}

fn target_owner(members: &[Member], id: PartitionId) -> Option<ConsumerId> {
    members.iter().find(|member| member.target.contains(&id)).map(|member| member.who.id)
}

impl Picture<'_> {
    pub(super) fn draw_reconciliation(&self, sketch: &mut Sketch) {
        let members: Vec<Member> = match &self.world.system.coordinator.group {
            Group::Modern(group) if self.fits_on_table() => {
                self.world.consumers().iter().map(|who| self.member_in(group, who)).collect()
            }
            _ => return self.draw(sketch),
        };

        let hand = || Track::rest().at_most(HIGHEST_HAND * sketch.em);
        let [heading, targets, wires, hands, seats, _, note] = sketch.stage().rows(
            0.0,
            [
                Track::fixed(LINE_HEIGHT * sketch.em + sketch.space.small),
                hand(),
                Track::share(1.6)
                    .at_least(MIN_WIRE_HEIGHT * sketch.em)
                    .at_most(MAX_WIRE_HEIGHT * sketch.em),
                hand(),
                members_track(sketch),
                Track::fixed(sketch.space.medium),
                sketch.note_row(2),
            ],
        );

        let heartbeat = if sketch.size == Size::Phone { "" } else { "heartbeat" };
        let names =
            [Text::name("target").small(), Text::soft(heartbeat), Text::name("has").small()];
        let [margin, table] =
            hands.columns(sketch.space.small, [sketch.column_for(&names), Track::rest()]);
        for (name, row) in names.into_iter().zip([targets, wires.top_part(wires.h / 2.0), hands]) {
            sketch.label(name, Place::right_in(margin.in_row(row)));
        }

        let coordinator = table.in_row(heading.union(targets));
        sketch.hit_area(coordinator, COORDINATOR, "the group coordinator");
        draw_hand_background(sketch, coordinator);
        let epoch = Text::soft(&format!("group epoch {}", self.group.epoch));
        sketch.label(Text::name("Coordinator").then(epoch), Place::inside(table.in_row(heading)));

        let card_count = |member: &Member| member.target.len().max(member.who.claims.len());
        let capacity = members.iter().map(card_count).max().unwrap_or(0);
        for member in &members {
            let who = member.who;
            let [target, wire, hand] = [targets, wires, hands]
                .map(|row| self.column_of(sketch, table.in_row(row), who.id));
            draw_hand_background(sketch, hand);
            self.draw_cards_of(sketch, member, &members, [target, hand], capacity);
            self.draw_heartbeat(sketch, wire, member);
            let status = match who.slow_record() {
                Some(_) => Text::new("is busy").or("busy").small().ink(Token::Red),
                None => Text::soft(""),
            };
            self.draw_member(sketch, table.in_row(seats), who, status);
        }
        sketch.label(self.reconciliation_note(&members), Place::inside(note));
    }

    /// Draws a member's cards in its `target` and, at the same positions, in its `hand`. A card has
    /// the colour of its target owner: solid if it moves, and only an outline until it has arrived.
    fn draw_cards_of(
        &self,
        sketch: &mut Sketch,
        member: &Member,
        members: &[Member],
        [target, hand]: [Area; 2],
        capacity: usize,
    ) {
        let who = member.who;
        let owned = who.claims.iter().map(|claim| claim.partition);
        let mut cards = member.target.clone();
        cards.extend(owned.filter(|id| !member.target.contains(id)));

        for (index, &id) in cards.iter().enumerate() {
            let owner = target_owner(members, id);
            let former_owner =
                self.world.partition(id).and_then(|partition| self.owner_before(partition));
            let colour = owner.map_or(Token::Soft, colour_of);
            let look =
                if former_owner == owner { Look::Tinted(colour) } else { Look::Solid(colour) };

            let in_target = card_in(sketch, target, index, cards.len(), capacity);
            let in_hand = card_in(sketch, hand, index, cards.len(), capacity);
            if owner == Some(who.id) {
                self.draw_card(sketch, in_target, id, look);
            }
            let look_in_hand = if who.claim(id).is_some() { look } else { Look::Ghost(colour) };
            self.draw_card(sketch, in_hand, id, look_in_hand);
        }
    }

    fn member_in<'a>(&self, group: &Modern, who: &'a Consumer) -> Member<'a> {
        let consumers = &self.world.system.owners.members;
        let Some(known) =
            group.members().find(|known| consumers.get(known.member) == Some(&who.id))
        else {
            return Member { who, target: Vec::new(), assigned: Vec::new(), last_heartbeat: None };
        };
        let ids = |partitions: &[Tp]| -> Vec<PartitionId> {
            partitions.iter().filter_map(|tp| self.world.cluster().partition_id_of(*tp)).collect()
        };
        let session = self.world.settings().session_timeout.micros();
        let last_heartbeat = known.session_ends.map(|ends| ends.saturating_sub(session));
        Member { who, target: ids(known.target), assigned: ids(known.assigned), last_heartbeat }
    }

    /// A heart in a ring that runs out at the next heartbeat, and the response, which is dashed
    /// until it is sent.
    fn draw_heartbeat(&self, sketch: &mut Sketch, area: Area, member: &Member) {
        let Some(last) = member.last_heartbeat else { return };
        let colour = colour_of(member.who.id);
        let response = self.response_to(member);
        if response.as_ref().is_some_and(|response| response.is_sent) {
            sketch.arrow(area.top_middle(), area.bottom_middle(), Style::line(colour, MEDIUM));
        } else {
            sketch.line(area.top_middle(), area.bottom_middle(), Style::line(WIRE, THIN).dashed());
        }

        let centre = area.point(0.5, 0.25);
        let radius = (LARGEST_RING * sketch.em).min(area.h / 6.0);
        let remaining =
            1.0 - between(self.at, last, last + Config::default().consumer_heartbeat_interval);
        sketch.circle(centre, radius, Style::filled(Token::Card));
        sketch.timer_ring(centre, radius, remaining, Token::Soft);
        sketch.heart(centre, radius / 2.0);

        if let Some(response) = response {
            let look = if response.is_sent { Look::Solid(colour) } else { Look::Ghost(colour) };
            let text = Text::new(&response.text).small().ink(look.text());
            let width = (sketch.width_of(&text) + sketch.em).min(area.w);
            let pill = Area::around(area.point(0.5, 0.65), width, PILL_HEIGHT * sketch.em);
            sketch.rect(pill, pill.h, Style::filled(Token::Card));
            sketch.pill(pill, look, text);
        }
    }

    /// What the latest rebalance changes for a member. If it both loses and gains partitions, the
    /// loss comes first.
    fn response_to(&self, member: &Member) -> Option<Response> {
        let who = member.who;
        let changes = || {
            self.rows.iter().filter(|(id, partition)| {
                let had_it = self.owner_before(*partition) == Some(who.id);
                member.target.contains(id) != had_it
            })
        };
        let must_revoke = who.claims.iter().any(|claim| !member.target.contains(&claim.partition));
        let is_gain = !must_revoke && changes().any(|(id, _)| member.target.contains(id));

        // Only the gains are listed, or only the losses.
        let listed = || changes().filter(|(id, _)| member.target.contains(id) == is_gain);
        let numbers: Vec<String> =
            listed().map(|(_, partition)| number(partition.number)).collect();
        if numbers.is_empty() {
            return None;
        }
        let verb = if is_gain { "assign" } else { "revoke" };
        Some(Response {
            text: format!("{verb} {}", numbers.join(", ")),
            is_sent: listed().all(|(id, _)| member.assigned.contains(id) == is_gain),
        })
    }

    /// The sentence under the picture, on the first partition that has not reached its target.
    fn reconciliation_note(&self, members: &[Member]) -> Text {
        if self.group.target_epoch != Some(self.group.epoch) {
            return note_text("The group has changed.", "The new target is not computed yet.");
        }
        for &(id, _) in &self.rows {
            let Some(target) = target_owner(members, id) else { continue };
            let owner = members.iter().map(|member| member.who).find(|who| who.claim(id).is_some());
            if owner.is_none_or(|owner| owner.id != target) {
                return self.handover_note(id, owner, target);
            }
        }
        note_text("Every member has its target.", "")
    }

    fn handover_note(&self, id: PartitionId, owner: Option<&Consumer>, target: ConsumerId) -> Text {
        let partition = self.partition_label(id);
        let taker = self.consumer_name(target);
        let Some(owner) = owner else {
            let detail = format!("It waits for {taker}’s next heartbeat.");
            return note_text(&format!("Nobody has {partition}."), &detail);
        };

        let giver = self.consumer_name(owner.id);
        if owner.slow_record().is_some() {
            let detail = format!("{taker} waits for {partition}.");
            note_text(&format!("{giver} is too busy to let go."), &detail)
        } else {
            let detail = format!("The target gives it to {taker}.");
            note_text(&format!("{giver} still has {partition}."), &detail)
        }
    }
}
