//! The picture: producers append records to logs, consumers read them, and the coordinator passes
//! partitions between the consumers.

mod assignment;
mod broker_notes;
mod brokers;
mod cards;
mod causes;
mod consumers;
mod coordinator;
mod crowd;
mod logs;
mod names;
mod note_priority;
mod notes;
mod one_log;
mod outcome;
mod producers;
mod progress;
mod reconciliation;
mod records;
mod second_group;
mod side_by_side;
mod single_records;
pub mod timeline;
pub mod what_if;

#[cfg(test)]
pub(super) mod tests;

use crate::names::FIRST_GROUP;
use crate::queries::PartitionView;
use crate::subjects::{self, SubjectKind, place_of};
use crate::system::consumer::Consumer;
use crate::system::inspect::GroupView;
use crate::types::{ConsumerId, Holder, PartitionId};
use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, View};
use names::OwnNames;
use sim::{Micros, SECOND};
use single_records::Story;
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT};
use sketch::{Area, Em, Place, Size, Sketch, Style, Text, Track, tint};

/// The widths of the columns, on a desk and on a phone.
const COORDINATOR_WIDTH: [Em; 2] = [Em(7.6), Em(1.3)];
const CONSUMERS_WIDTH: [Em; 2] = [Em(8.0), Em(5.9)];
const PRODUCERS_WIDTH: [Em; 2] = [Em(8.0), Em(4.6)];
const BROKER_WIDTH: [Em; 2] = [Em(2.8), Em(1.7)];
/// The share of the width that the consumers' own names may take.
const MAX_NAMES_SHARE: f32 = 0.22;
const MAX_BROKERS_SHARE: f32 = 0.4;
const HEADING_HEIGHT: Em = Em(1.6);
const LOWEST_MECHANISM: Em = Em(11.0);
/// The most height that the mechanism takes for each log or consumer.
const HIGHEST_ROW: Em = Em(11.0);
/// From this moment on, an empty partition says that no key goes there. Before it, all are still
/// empty.
const KEYLESS_FROM: Micros = SECOND;
/// The partition that a close-up shows, or the last one if there are fewer.
const CLOSE_UP_ROW: usize = 1;

explainer::parts! {
    pub enum Extra {
        Producers = Part::button("producers", "Producers").shown_first(),
        Brokers = Part::button("brokers", "Brokers and leaders"),
        Keys = Part::button("keys", "Keys of records"),
        Bookmarks = Part::button("offsets", "Committed offsets").shown_first(),
        Lag = Part::button("lag", "Lag").shown_first(),
        Fetched = Part::button("work", "Records fetched by consumers"),
        Coordinator = Part::button("coordinator", "Group coordinator").shown_first(),
        Legend = Part::button("legend", "Legend"),
        Readers = Part::button("readers", "Who reads, over time"),
        Session = Part::button("session", "Session timers"),
        Poll = Part::button("poll", "Poll timers"),
        Numbers = Part::button("numbers", "Offsets of records"),
        WholeLogs = Part::button("whole", "Whole logs"),
        Leader = Part::button("leader", "Leader of the group"),
        Generation = Part::button("generation", "Generation or epoch"),
        ShareNote = Part::for_steps("share"),
        NewcomerNote = Part::for_steps("newcomer"),
        CloseUp = Part::for_steps("close-up"),
        HideHearts = Part::for_steps("hide-hearts"),
        Assignment = Part::for_steps("assignment"),
        Reconciliation = Part::for_steps("reconciliation"),
        Rounds = Part::for_steps("rounds"),
        Replicas = Part::for_steps("replicas"),
        Results = Part::for_steps("results"),
        KeyOrder = Part::for_steps("key-order"),
        Attempts = Part::for_steps("attempts"),
        Wrapped = Part::for_steps("wrapped"),
        Causes = Part::for_steps("causes"),
        WinnerNote = Part::for_steps("winner"),
    }
}

/// What the picture is about.
#[derive(Clone, Copy)]
enum Form {
    /// Producers, logs and consumers.
    Cluster,
    /// The same run under several protocols or assignors.
    SideBySide,
    /// A few records, each of which can be followed.
    SingleRecords(Story),
    /// The partitions that an assignor deals to each consumer.
    Assignment,
    /// What each member has under KIP-848, and its target.
    Reconciliation,
    /// What the coordinator and the consumers do while partitions pause.
    Causes,
}

impl Form {
    /// The parts with which a step chooses a form.
    const CHOSEN_BY: &[(Extra, Form)] = &[
        (Extra::Replicas, Form::SingleRecords(Story::Replicas)),
        (Extra::Results, Form::SingleRecords(Story::Commits)),
        (Extra::KeyOrder, Form::SingleRecords(Story::KeyOrder)),
        (Extra::Attempts, Form::SingleRecords(Story::Poison)),
        (Extra::Wrapped, Form::SingleRecords(Story::HotKey)),
        (Extra::Assignment, Form::Assignment),
        (Extra::Reconciliation, Form::Reconciliation),
        (Extra::Causes, Form::Causes),
    ];

    fn of(world: &World, view: &View) -> Form {
        match Form::CHOSEN_BY.iter().find(|(part, _)| view.parts.has(*part)) {
            Some((_, form)) => *form,
            None if world.compared_runs.is_empty() => Form::Cluster,
            None => Form::SideBySide,
        }
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        match Form::of(self, view) {
            Form::Cluster => Picture::new(self, at, view).draw(&mut sketch),
            Form::SingleRecords(story) => {
                Picture::new(self, at, view).draw_story(&mut sketch, story)
            }
            Form::SideBySide => side_by_side::draw(&mut sketch, self, at, view),
            Form::Assignment => Picture::new(self, at, view).draw_assignment(&mut sketch),
            Form::Reconciliation => Picture::new(self, at, view).draw_reconciliation(&mut sketch),
            Form::Causes => Picture::new(self, at, view).draw_causes(&mut sketch),
        }
        sketch.finish()
    }
}

/// One run at one moment.
struct Picture<'a> {
    world: &'a World,
    at: Micros,
    view: &'a View,
    group: GroupView,
    own: OwnNames,
    /// The partitions from top to bottom.
    rows: Vec<(PartitionId, PartitionView<'a>)>,
    /// The partition with the record that the reader points at.
    lit_log: Option<PartitionId>,
    /// The consumer for which the others give up partitions, if that is certain.
    heir: Option<ConsumerId>,
}

impl<'a> Picture<'a> {
    fn new(world: &'a World, at: Micros, view: &'a View) -> Picture<'a> {
        let only = world
            .cluster()
            .partitions_by_topic()
            .take(CLOSE_UP_ROW + 1)
            .last()
            .filter(|_| view.parts.has(Extra::CloseUp));
        let shown =
            world.cluster().partitions_by_topic().filter(|id| only.is_none_or(|only| only == *id));
        let rows = shown.filter_map(|id| Some((id, world.partition(id)?))).collect();
        let record = view.lit().filter(|it| SubjectKind::Record.includes(*it));
        let lit_log = record.and_then(|it| Some(place_of(world, it.id.checked_sub(1)?)?.0));
        let mut newcomers = world
            .consumers()
            .iter()
            .filter(|it| it.is_running() && !it.claims.iter().any(|claim| claim.ready));
        let moves_few = world.settings().is_sticky() && !world.settings().is_eager();
        let heir =
            newcomers.next().filter(|_| moves_few && newcomers.next().is_none()).map(|it| it.id);
        Picture {
            world,
            at,
            view,
            group: world.system.group_view(),
            own: OwnNames::of(world),
            rows,
            lit_log,
            heir,
        }
    }

    fn shows(&self, extra: Extra) -> bool {
        self.view.parts.has(extra)
    }

    fn draw(&self, sketch: &mut Sketch) {
        if self.is_one_log() {
            return self.draw_one_log(sketch);
        }
        let rows = self.rows.len().max(self.world.consumers().len()).max(2);
        let [mechanism, note, strip, legend] = sketch.stage().rows(
            sketch.space.medium,
            [
                Track::rest()
                    .at_least(LOWEST_MECHANISM * sketch.em)
                    .at_most(HIGHEST_ROW * sketch.em * rows as f32),
                sketch.note_row(2),
                self.strip_track(sketch).optional().only_if(self.shows(Extra::Readers)),
                sketch.lines(2).optional().only_if(self.shows(Extra::Legend)),
            ],
        );
        self.draw_mechanism(sketch, mechanism, note);
        if !strip.is_empty() {
            self.draw_strip(sketch, strip);
        }
        if !legend.is_empty() {
            let words = "Frame: position. Ribbon: committed offset. Pale: processed. Red outline: \
                         nobody reads.";
            sketch.label(Text::soft(words).wrapping().optional(), Place::inside(legend));
        }
    }

    fn draw_mechanism(&self, sketch: &mut Sketch, area: Area, note: Area) {
        let is_phone = sketch.size == Size::Phone;
        let width = |widths: [Em; 2]| widths[usize::from(is_phone)] * sketch.em;
        let brokers_width = (width(BROKER_WIDTH) * self.world.cluster().brokers.len() as f32)
            .min(MAX_BROKERS_SHARE * area.w);
        let names_width = self.seats_width(sketch, MAX_NAMES_SHARE * area.w, area.h);
        let [coordinator, consumers, _, partitions, brokers, producers] = area.columns(
            0.0,
            [
                Track::fixed(width(COORDINATOR_WIDTH)).only_if(self.shows(Extra::Coordinator)),
                Track::fixed(width(CONSUMERS_WIDTH).max(names_width)),
                Track::fixed(sketch.space.huge),
                Track::rest().at_least(area.w / 4.0),
                Track::fixed(brokers_width).only_if(self.has_brokers(sketch.size)),
                Track::fixed(width(PRODUCERS_WIDTH))
                    .optional()
                    .only_if(self.shows(Extra::Producers)),
            ],
        );
        // On a desk, the note leaves the room below the consumers to them.
        let (consumers, note) = match sketch.size {
            Size::Desk if sketch.has_note_room() => {
                (consumers.in_row(area.union(note)), note.right_part(area.right() - partitions.x))
            }
            _ => (consumers, note),
        };
        let billing_height = (second_group::PANEL_HEIGHT * sketch.em).min(consumers.h / 3.0);
        let (consumers, billing) = match self.has_second_group() {
            true => (
                consumers.top_part(consumers.h - billing_height - sketch.space.medium),
                consumers.bottom_part(billing_height),
            ),
            false => (consumers, Area::default()),
        };
        let is_coordinator_on_top = is_phone && !coordinator.is_empty();
        let top = if is_coordinator_on_top { coordinator::HEIGHT_ON_TOP } else { HEADING_HEIGHT };
        let (heading, panel) = consumers.split_top(top * sketch.em);
        if !is_coordinator_on_top {
            sketch.label(
                self.consumers_heading(sketch, heading.w),
                Place::at(heading.top_part(LINE_HEIGHT * sketch.em).middle()),
            );
        }
        let panel = self.draw_panel(sketch, panel);
        let seats = self.seats(sketch, panel);

        let topic = self.world.naming().topic_heading();
        let above_logs = if !brokers.is_empty() {
            brokers::HEAD_HEIGHT * sketch.em
        } else if topic.is_some() || (is_phone && !producers.is_empty()) {
            HEADING_HEIGHT * sketch.em
        } else {
            0.0
        };
        if let Some(topic) = topic {
            let title = partitions.top_part(LINE_HEIGHT * sketch.em);
            sketch.label(sketch.clipped(Text::name(&topic), title.w), Place::left_in(title));
        }
        let (_, partitions) = partitions.split_top(above_logs);
        // The lowest wire keeps clear of the note's rule.
        let (partitions, _) =
            partitions.split_bottom(if is_phone { sketch.space.medium } else { 0.0 });
        let logs = self.logs(sketch, partitions);
        if self.has_second_group() {
            self.draw_second_group(sketch, billing, &logs);
        }
        self.draw_partitions(sketch, partitions, &logs, &seats);
        if !producers.is_empty() {
            self.draw_producers(sketch, producers, &logs);
        }
        if !brokers.is_empty() {
            self.draw_brokers(sketch, brokers, &logs);
        }
        if !coordinator.is_empty() {
            let room = if is_phone {
                heading.union(coordinator.in_row(heading))
            } else {
                coordinator.in_row(panel)
            };
            self.draw_coordinator(sketch, room, &seats);
        }
        self.draw_consumers(sketch, &seats);
        self.draw_note(sketch, note, &logs, &[]);
    }

    fn consumers_heading(&self, sketch: &Sketch, width: f32) -> Text {
        let name = match self.world.consumers().len() {
            _ if self.has_second_group() => {
                return self.group_label(sketch, FIRST_GROUP, width).shrinking();
            }
            1 => "Consumer",
            _ => "Consumers",
        };
        Text::name(name).shrinking()
    }

    fn keyless(&self) -> Vec<PartitionId> {
        if self.at < KEYLESS_FROM { Vec::new() } else { self.world.keyless() }
    }

    /// Makes an area a partition that can be pointed at. It also glows while something that belongs
    /// to it is lit.
    fn partition_thing(
        &self,
        sketch: &mut Sketch,
        area: Area,
        id: PartitionId,
        partition: PartitionView,
    ) {
        let is_related = self.view.lit().is_some_and(|lit| match SubjectKind::of(lit) {
            Some(SubjectKind::Consumer) => {
                partition.holder().owner().map(subjects::consumer) == Some(lit)
            }
            Some(SubjectKind::Broker) => partition.leader.map(subjects::broker) == Some(lit),
            Some(SubjectKind::Topic) => subjects::topic(partition.tp.topic) == lit,
            Some(SubjectKind::Key) => self.first_topic_partition_of(lit.id) == Some(id),
            _ => self.lit_log == Some(id),
        });
        if is_related {
            sketch.rect(
                sketch.inside(area.grown(sketch.space.small)),
                CELL_CORNER * sketch.em,
                Style::filled(tint(Token::Orange)),
            );
        }
        sketch.hit_area(area, subjects::partition(id), &self.world.naming().partition_name(id));
    }

    fn first_topic_partition_of(&self, key: u32) -> Option<PartitionId> {
        let partitions = &self.world.cluster().topics.first()?.partitions;
        partitions
            .get(self.world.settings().partition_for(key, partitions.len().max(1) as u32) as usize)
            .copied()
    }

    /// Whether the group should read a partition, but nobody does.
    fn is_unread(&self, partition: PartitionView) -> bool {
        self.world.cluster().is_read(partition.partition) && partition.holder().reader().is_none()
    }

    fn is_rebalancing(&self) -> bool {
        self.world.observer.is_rebalancing()
    }

    /// The consumer that has given up a partition which nobody owns now.
    fn giver(&self, partition: PartitionView) -> Option<&'a Consumer> {
        self.world
            .consumer(previous_owner(partition)?)
            .filter(|_| partition.holder() == Holder::Nobody)
    }
}

fn previous_owner(partition: PartitionView) -> Option<ConsumerId> {
    partition.history.holds.iter().rev().skip(1).find_map(|hold| hold.holder.owner())
}

/// When a partition got its present holder.
fn held_since(partition: PartitionView) -> Micros {
    partition.history.holds.last().map_or(0, |hold| hold.from)
}
