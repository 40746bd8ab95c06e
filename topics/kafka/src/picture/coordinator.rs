//! The group coordinator, its wires to the consumers, and the messages and partitions that travel
//! on them.

use super::consumers::Seat;
use super::{Extra, Picture, held_since};
use crate::message_subjects::{consumer_of, message};
use crate::names::colour_of;
use crate::observer::messages;
use crate::observer::messages::{MessageKind, SentMessage};
use crate::queries::PartitionView;
use crate::subjects::COORDINATOR;
use crate::system::consumer::Consumer;
use crate::types::Holder;
use draw::motion::between;
use draw::scene::Token;
use explainer::words::count;
use sim::{MS, Micros};
use sketch::sizes::{BADGE_RADIUS, LINE_HEIGHT, MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, WIRE};

/// The coordinator's height on a phone, where it stands above the consumers.
pub const HEIGHT_ON_TOP: Em = Em(3.0);
const SERVER_SIZE: Em = Em(3.3);
/// Where the first wires leave the server on a phone, as shares of its width. The others leave at
/// its left edge.
const PORTS: [f32; 3] = [0.8, 0.43, 0.16];
/// Real messages are too quick to see, so each takes this long in the picture.
const TRAVEL: Micros = 700 * MS;

type Test<'a> = &'a dyn Fn(PartitionView) -> bool;

impl Picture<'_> {
    pub(super) fn draw_coordinator(&self, sketch: &mut Sketch, room: Area, seats: &[Seat]) {
        let is_on_top = sketch.size == Size::Phone;
        let line = LINE_HEIGHT * sketch.em;
        let size = if is_on_top { room.h - line } else { SERVER_SIZE * sketch.em };
        let server = if is_on_top {
            room.bottom_part(size).left_part(1.2 * size)
        } else {
            Area::around(room.point(0.45, 0.5), size, size)
        };
        sketch.hit_area(server, COORDINATOR, "the group coordinator");
        sketch.server(
            server,
            if self.world.cluster().coordinator.is_some() { Look::Plain } else { Look::Down },
        );
        let (name_place, version_place) = if is_on_top {
            (
                Place::starting_at(room.top_part(line).left_middle()),
                Place::right_of(server).within(room.w - server.w),
            )
        } else {
            (Place::above(server), Place::below(server).within(room.w))
        };
        sketch.label(Text::name("Coordinator").small(), name_place);
        if self.shows(Extra::Generation) {
            let (long, short) = if self.world.settings().uses_kip_848() {
                ("epoch", "epoch")
            } else {
                ("generation", "gen.")
            };
            let epoch = self.group.epoch;
            sketch.label(
                Text::soft(&format!("{long} {epoch}")).or(&format!("{short} {epoch}")).optional(),
                version_place,
            );
        }

        let unused_line = if self.shows(Extra::Generation) { 0.0 } else { line };
        let (block, _) = server.padded(0.0, -line - sketch.space.small).split_bottom(unused_line);
        let held = self.partitions_that(&|partition| {
            self.is_unread(partition)
                && partition.holder() == Holder::Nobody
                && !self.travels(partition)
        });
        if let Some(words) = held.filter(|_| !is_on_top) {
            let look = Look::Solid(self.heir.map_or(Token::Red, colour_of));
            sketch.message(block.bottom_middle().down(PILL_HEIGHT * sketch.em), &words, look);
        }
        for (who, seat) in self.world.consumers().iter().zip(seats) {
            let Some(to) = seat.left_socket() else { continue };
            let port = server.point(PORTS.get(who.id.index()).copied().unwrap_or(0.0), 1.0);
            let port = Point { x: port.x.min(to.x), ..port };
            let (from, via) = match to.y {
                y if is_on_top => (port, Point { y, ..port }),
                y if y < block.y => (block.top_middle(), Point::new(block.middle().x, y)),
                y if y > block.bottom() => (block.bottom_middle(), Point::new(block.middle().x, y)),
                y => {
                    let from = server.point(1.0, if y > server.middle().y { 0.85 } else { 0.5 });
                    (from, Point::new(room.right(), y.midpoint(from.y)))
                }
            };
            self.draw_wire(
                sketch,
                who,
                &Path::at(from).curve_to(via, via, to),
                &Path::at(to).curve_to(via, via, from),
            );
        }
    }

    /// A consumer's messages that are on its wire, the latest first.
    fn travelling_messages(&self, who: &Consumer) -> impl Iterator<Item = &SentMessage> {
        let recent =
            self.world.observer.messages.iter().rev().take_while(|it| self.at < it.sent + TRAVEL);
        recent.map(|it| &**it).filter(|it| consumer_of(it) == Some(who.id))
    }

    /// The answer that tells a consumer that it has been removed.
    pub(super) fn rejection_of(&self, who: &Consumer) -> Option<&SentMessage> {
        self.travelling_messages(who).find(|it| it.error == "UNKNOWN_MEMBER_ID")
    }

    pub(super) fn is_commit_rejected(&self, who: &Consumer) -> bool {
        self.travelling_messages(who)
            .any(|it| it.kind == MessageKind::CommitAnswer && it.error == "UNKNOWN_MEMBER_ID")
    }

    fn travels(&self, partition: PartitionView) -> bool {
        held_since(partition) > 0 && self.at < held_since(partition) + TRAVEL
    }

    /// The name of the one partition that passes a test, or the number of them.
    fn partitions_that(&self, test: Test) -> Option<String> {
        let mut found = self.rows.iter().filter(|(_, partition)| test(*partition));
        let (first, _) = found.next()?;
        Some(match found.count() {
            0 => self.partition_label(*first),
            more => count(more + 1, "partition"),
        })
    }

    /// `out` leads from the coordinator to the consumer, and `back` the other way.
    fn draw_wire(&self, sketch: &mut Sketch, who: &Consumer, out: &Path, back: &Path) {
        let colour = colour_of(who.id);
        let style = Style::line(colour, MEDIUM);
        let gives =
            |partition: PartitionView| self.giver(partition).is_some_and(|it| it.id == who.id);
        let gets = |partition: PartitionView| partition.is_of(who.id) && self.travels(partition);
        let ways: [(Test, &Path); 2] = [(&gets, out), (&gives, back)];
        for (moves, route) in ways {
            let Some(&(_, partition)) = self.rows.iter().find(|(_, partition)| moves(*partition))
            else {
                continue;
            };
            sketch.arrow_along(route, style);
            if let Some(words) = self.partitions_that(moves).filter(|_| self.travels(partition)) {
                sketch.message(
                    self.point_on(route, held_since(partition)),
                    &words,
                    Look::Solid(colour),
                );
            }
            return;
        }
        if self.heir == Some(who.id) && self.is_rebalancing() {
            sketch.arrow_along(out, style.dashed());
        } else if who.is_running() {
            sketch.path(out, Style::line(WIRE, THIN).dashed());
        }
        for sent in self.rejection_of(who).into_iter().chain(self.travelling_messages(who)) {
            let at = self.point_on(
                if sent.to == messages::Place::Coordinator { back } else { out },
                sent.sent,
            );
            if let Some((words, look)) = self.wording(sent, colour) {
                let subject = message(sent);
                return sketch.message_then(at, words, look, move |sketch, pill| {
                    sketch.hit_area(pill, subject, words)
                });
            }
            if matches!(sent.kind, MessageKind::Heartbeat | MessageKind::GroupHeartbeat)
                && !self.shows(Extra::HideHearts)
            {
                let radius = BADGE_RADIUS * sketch.em;
                return sketch.heart(sketch.disc_inside(at, 1.5 * radius), radius);
            }
        }
    }

    /// Where something is that has set out at a moment. It keeps away from both ends, where names
    /// stand.
    fn point_on(&self, route: &Path, since: Micros) -> Point {
        route.point_at(0.2 + 0.6 * between(self.at, since, since + TRAVEL))
    }

    /// The word on a message, if it matters to the story.
    fn wording(&self, sent: &SentMessage, colour: Token) -> Option<(&'static str, Look)> {
        let words = match (sent.kind, sent.error) {
            (MessageKind::JoinGroup, _) => "join",
            (MessageKind::LeaveGroup, _) => "leave",
            (MessageKind::OffsetCommit, _) if self.shows(Extra::Fetched) => "commit",
            (MessageKind::HeartbeatAnswer, "REBALANCE_IN_PROGRESS") => "join again",
            (_, "" | "MEMBER_ID_REQUIRED") => return None,
            _ => return Some(("refused", Look::Solid(Token::Red))),
        };
        Some((words, Look::Tinted(colour)))
    }
}
