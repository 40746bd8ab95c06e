//! KIP-848: each member's target at the coordinator, what the member has, and the heartbeat with
//! the difference.

use super::Picture;
use super::cards::{HIGHEST_HAND, card_in, draw_ground, members_track};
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

const LOWEST_WIRE: Em = Em(4.6);
const HIGHEST_WIRE: Em = Em(9.0);
const LARGEST_RING: Em = Em(1.2);

/// A consumer, and what the coordinator knows about it.
struct Member<'a> {
    who: &'a Consumer,
    target: Vec<PartitionId>,
    /// The partitions that the coordinator has told it to have.
    assigned: Vec<PartitionId>,
    last_heartbeat: Option<Micros>,
}

fn target_owner(members: &[Member], id: PartitionId) -> Option<ConsumerId> {
    members.iter().find(|it| it.target.contains(&id)).map(|it| it.who.id)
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
                    .at_least(LOWEST_WIRE * sketch.em)
                    .at_most(HIGHEST_WIRE * sketch.em),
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
        draw_ground(sketch, coordinator);
        let epoch = Text::soft(&format!("group epoch {}", self.group.epoch));
        sketch.label(Text::name("Coordinator").then(epoch), Place::inside(table.in_row(heading)));

        let capacity =
            members.iter().map(|it| it.target.len().max(it.who.claims.len())).max().unwrap_or(0);
        for member in &members {
            let who = member.who;
            let [target, wire, hand] = [targets, wires, hands]
                .map(|row| self.column_of(sketch, table.in_row(row), who.id));
            draw_ground(sketch, hand);
            let mut cards = member.target.clone();
            cards.extend(
                who.claims.iter().map(|it| it.partition).filter(|id| !member.target.contains(id)),
            );
            for (index, &id) in cards.iter().enumerate() {
                let owner = target_owner(&members, id);
                let colour = owner.map_or(Token::Soft, colour_of);
                let stays =
                    self.world.partition(id).and_then(|partition| self.owner_before(partition))
                        == owner;
                let look = if stays { Look::Tinted(colour) } else { Look::Solid(colour) };
                let [upper, lower] =
                    [target, hand].map(|row| card_in(sketch, row, index, cards.len(), capacity));
                if owner == Some(who.id) {
                    self.draw_card(sketch, upper, id, look);
                }
                self.draw_card(
                    sketch,
                    lower,
                    id,
                    if who.claim(id).is_some() { look } else { Look::Ghost(colour) },
                );
            }
            self.draw_heartbeat(sketch, wire, member);
            let status = match who.slow_record() {
                Some(_) => Text::new("is busy").or("busy").small().ink(Token::Red),
                None => Text::soft(""),
            };
            self.draw_member(sketch, table.in_row(seats), who, status);
        }
        sketch.label(self.reconciliation_note(&members), Place::inside(note));
    }

    fn member_in<'a>(&self, group: &Modern, who: &'a Consumer) -> Member<'a> {
        let Some(known) = group
            .members()
            .find(|it| self.world.system.owners.members.get(it.member) == Some(&who.id))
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
        if let Some((_, Look::Solid(_))) = response {
            sketch.arrow(area.top_middle(), area.bottom_middle(), Style::line(colour, MEDIUM));
        } else {
            sketch.line(area.top_middle(), area.bottom_middle(), Style::line(WIRE, THIN).dashed());
        }
        let centre = area.point(0.5, 0.25);
        let radius = (LARGEST_RING * sketch.em).min(area.h / 6.0);
        let left =
            1.0 - between(self.at, last, last + Config::default().consumer_heartbeat_interval);
        sketch.circle(centre, radius, Style::filled(Token::Card));
        sketch.timer_ring(centre, radius, left, Token::Soft);
        sketch.heart(centre, radius / 2.0);
        if let Some((words, look)) = response {
            let text = Text::new(&words).small().ink(look.text());
            let width = (sketch.width_of(&text) + sketch.em).min(area.w);
            let pill = Area::around(area.point(0.5, 0.65), width, PILL_HEIGHT * sketch.em);
            sketch.rect(pill, pill.h, Style::filled(Token::Card));
            sketch.pill(pill, look, text);
        }
    }

    /// What the latest rebalance changes for a member. If it both loses and gains partitions, the
    /// loss comes first.
    fn response_to(&self, member: &Member) -> Option<(String, Look)> {
        let who = member.who;
        let is_changed = |id: PartitionId, partition| {
            member.target.contains(&id) != (self.owner_before(partition) == Some(who.id))
        };
        let changes = || self.rows.iter().filter(|(id, partition)| is_changed(*id, *partition));
        let has_surplus = who.claims.iter().any(|it| !member.target.contains(&it.partition));
        let gains = !has_surplus && changes().any(|(id, _)| member.target.contains(id));
        let named = || changes().filter(|(id, _)| member.target.contains(id) == gains);
        let numbers: Vec<String> = named().map(|(_, partition)| number(partition.number)).collect();
        if numbers.is_empty() {
            return None;
        }
        let is_sent = named().all(|(id, _)| member.assigned.contains(id) == gains);
        let look =
            if is_sent { Look::Solid(colour_of(who.id)) } else { Look::Ghost(colour_of(who.id)) };
        Some((format!("{} {}", if gains { "assign" } else { "revoke" }, numbers.join(", ")), look))
    }

    fn reconciliation_note(&self, members: &[Member]) -> Text {
        if self.group.target_epoch != Some(self.group.epoch) {
            return note_text("The group has changed.", "The new target is not computed yet.");
        }
        let name = |who| self.consumer_name(who);
        for &(id, _) in &self.rows {
            let holder = members.iter().find(|it| it.who.claim(id).is_some()).map(|it| it.who.id);
            let Some(taker) = target_owner(members, id).filter(|it| Some(*it) != holder).map(name)
            else {
                continue;
            };
            let partition = self.partition_label(id);
            let is_busy = holder.and_then(|who| self.world.consumer(who)?.slow_record()).is_some();
            return match holder.map(name) {
                Some(giver) if is_busy => note_text(
                    &format!("{giver} is too busy to let go."),
                    &format!("{taker} waits for {partition}."),
                ),
                Some(giver) => note_text(
                    &format!("{giver} still has {partition}."),
                    &format!("The target gives it to {taker}."),
                ),
                None => note_text(
                    &format!("Nobody has {partition}."),
                    &format!("It waits for {taker}’s next heartbeat."),
                ),
            };
        }
        note_text("Every member has its target.", "")
    }
}
