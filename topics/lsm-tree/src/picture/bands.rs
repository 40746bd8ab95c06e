//! Divides the picture into horizontal bands: the log, the memtable, the tables on disk, the key
//! axis and the charts. Drawing and dragging share this layout.

use super::Extra;
use super::layout::KeyScale;
use crate::store::Store;
use explainer::{Parts, View};
use sketch::sizes::DOT_RADIUS;
use sketch::{Area, Em, Size, Sketch, Track};

const NAMES_WIDTH: Em = Em(7.6);
const NAMES_WIDTH_ON_PHONE: Em = Em(6.2);
/// The height of the log, the memtable or the replica.
const MIN_ROW_HEIGHT: Em = Em(1.45);
const MAX_ROW_HEIGHT: Em = Em(2.5);
const MAX_WIRES_LENGTH: Em = Em(6.0);
/// The least height that the legend leaves to the tables.
const DISK_OVER_LEGEND: Em = Em(7.0);
const AXIS_HEIGHT: Em = Em(1.75);
const MIN_CHART_HEIGHT: Em = Em(5.2);
const MAX_CHART_HEIGHT: Em = Em(8.2);

/// The part of the tree that a lesson's step shows.
#[derive(Clone, Copy, PartialEq)]
pub enum Focus {
    Everything,
    /// The note is below the tables, and the key axis above them.
    Bottom,
    /// Only the log and the memtable, entry by entry.
    Memory,
    /// Only the tables, each as wide as it is large.
    Sizes,
}

impl Focus {
    fn of(view: &View) -> Focus {
        let choices = [
            (Extra::Bottom, Focus::Bottom),
            (Extra::Memory, Focus::Memory),
            (Extra::Sizes, Focus::Sizes),
        ];
        let chosen =
            choices.into_iter().find(|(part, _)| view.parts != Parts::ALL && view.parts.has(*part));
        chosen.map_or(Focus::Everything, |(_, focus)| focus)
    }
}

/// The bands, from the top. The tree's bands begin right of the column `names`. A band that is not
/// shown is empty.
#[derive(Clone, Copy)]
pub struct Bands {
    pub focus: Focus,
    pub names: Area,
    pub replica: Area,
    pub log: Area,
    pub memtable: Area,
    pub note: Area,
    pub disk: Area,
    pub axis: Area,
    pub legend: Area,
    pub chart: Area,
    pub costs: Area,
}

impl Bands {
    pub fn new(sketch: &Sketch, store: &Store, view: &View) -> Bands {
        let em = sketch.em;
        let has = |part| view.parts.has(part);
        let focus = Focus::of(view);
        let has_chart = has(Extra::Disk) || has(Extra::Tables);
        let has_replica = store.replica.is_some();
        let has_log = has(Extra::Log) && !has_replica;

        // This part hides the memtable, unless a write needs it.
        let has_memtable =
            !has(Extra::Files) || has_log || has_replica || !store.lsm.memtable().is_empty();
        // A run with few tables is about the path of a write, so the wires from the log to the
        // memtable get room.
        let is_short = store.operations() <= 3 * store.lsm.config().memtable_entries
            && !has(Extra::Costs)
            && !has_chart;
        let is_phone = sketch.size == Size::Phone;

        let row = Track::share(if is_short { 1.5 } else { 1.0 })
            .at_least(MIN_ROW_HEIGHT * em)
            .at_most(MAX_ROW_HEIGHT * em);
        let wires = Track::share(if is_short && has_log { 2.4 } else { 0.7 })
            .at_most(MAX_WIRES_LENGTH * em);
        let row = if focus == Focus::Memory { Track::rest() } else { row };
        let wires = if focus == Focus::Memory { Track::share(2.0) } else { wires };

        // In a close-up, the note moves to the bottom and the key axis to the top.
        let is_close_up = focus != Focus::Everything;
        let note = sketch.note_row(if is_phone && !has_chart && !is_close_up { 2 } else { 1 });
        let axis = Track::fixed(AXIS_HEIGHT * em);
        let [
            high_axis,
            above,
            _,
            memtable,
            _,
            high_note,
            disk,
            _,
            low_note,
            low_axis,
            legend,
            chart,
            costs,
        ] = sketch.stage().rows(
            sketch.space.small,
            [
                axis.only_if(matches!(focus, Focus::Bottom | Focus::Memory)),
                row.only_if(has_log || has_replica),
                wires.only_if(has_log || has_replica),
                row.only_if(has_memtable && focus != Focus::Sizes),
                Track::share(0.3).only_if(!is_close_up),
                note.only_if(!is_close_up),
                Track::share(11.0)
                    .at_least(if has_chart { DISK_OVER_LEGEND * em } else { 0.0 })
                    .only_if(focus != Focus::Memory),
                Track::fixed(if focus == Focus::Memory { AXIS_HEIGHT * em + em } else { em / 2.0 })
                    .only_if(is_close_up),
                note.only_if(is_close_up),
                axis.only_if(!is_close_up),
                sketch.lines(1).optional().only_if(!is_phone && !is_close_up),
                Track::share(4.0)
                    .at_least(MIN_CHART_HEIGHT * em)
                    .at_most(MAX_CHART_HEIGHT * em)
                    .only_if(has_chart),
                sketch
                    .lines(if is_close_up || sketch.size == Size::Desk { 4 } else { 3 })
                    .only_if(has(Extra::Costs)),
            ],
        );

        let [note, axis] = if is_close_up { [low_note, high_axis] } else { [high_note, low_axis] };
        let names = if is_phone { NAMES_WIDTH_ON_PHONE } else { NAMES_WIDTH } * em;
        let (names, tree) =
            sketch.stage().split_left(if focus == Focus::Memory { 0.0 } else { names });
        let above_if = |is_shown: bool| if is_shown { tree.in_row(above) } else { Area::default() };
        Bands {
            focus,
            names,
            replica: above_if(has_replica),
            log: above_if(has_log),
            memtable: tree.in_row(memtable),
            note,
            disk: tree.in_row(disk).padded(0.0, sketch.space.small),
            axis: tree.in_row(axis),
            legend: tree.in_row(legend),
            chart,
            costs,
        }
    }

    pub fn scale(&self, store: &Store, em: f32) -> KeyScale {
        let keys = self.disk.padded(DOT_RADIUS * em, 0.0);
        KeyScale { left: keys.x, width: keys.w.max(1.0), keys: store.key_range() }
    }
}
