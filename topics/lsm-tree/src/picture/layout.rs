//! Places the SSTables. Keys run from left to right, so a table is a bar over its range of keys.
//! Older rows of tables lie below newer ones, grouped as the compaction strategy groups them.

use crate::settings::Strategy;
use crate::store::Store;
use explainer::words::abbreviated;
use sim::decimal::grouped;
use sketch::{Area, Em};
use steps::Layout;
use storage::lsm::Table;
use storage::lsm::strategy::{Reason, size_tiered, time_window};

/// The name of a group of tables of similar size.
pub const BUCKET: &str = "bucket";

/// Converts between keys and x coordinates.
#[derive(Clone, Copy)]
pub struct KeyScale {
    pub left: f32,
    pub width: f32,
    pub keys: u64,
}

impl KeyScale {
    /// The distance between two keys.
    pub fn pitch(&self) -> f32 {
        self.width / self.keys as f32
    }

    pub fn x(&self, key: u64) -> f32 {
        self.left + self.pitch() * (key as f32 + 0.5)
    }

    /// The key that is nearest to a place.
    pub fn key_at(&self, x: f32) -> u64 {
        (((x - self.left) / self.pitch()) as u64).min(self.keys.saturating_sub(1))
    }

    /// The part of a row that holds the keys from `first` to `last`.
    pub fn span(&self, first: u64, last: u64, row: Area) -> Area {
        /// A little under half, so that neighbours do not touch.
        const MARGIN_SHARE: f32 = 0.47;
        let margin = (MARGIN_SHARE * self.pitch()).max(1.0);
        Area { x: self.x(first) - margin, w: self.x(last) - self.x(first) + 2.0 * margin, ..row }
    }
}

/// Tables that belong together: a level, a bucket or a time window. The output of a compaction is
/// one too.
pub struct Group<'a> {
    pub name: String,
    pub remark: String,
    pub rows: Vec<Vec<&'a Table>>,
    pub is_output: bool,
}

impl<'a> Group<'a> {
    /// Gives each table a row.
    fn stacked(name: String, remark: String, tables: &[&'a Table]) -> Group<'a> {
        let mut rows: Vec<_> = tables.iter().map(|table| vec![*table]).collect();
        rows.resize(rows.len().max(1), Vec::new());
        Group { name, remark, rows, is_output: false }
    }
}

fn size_of(tables: &[&Table]) -> u64 {
    tables.iter().map(|table| table.size()).sum()
}

/// “950”, “12k”, “1.5M”.
pub fn short(number: u64) -> String {
    let is_whole_thousands = number > 0 && number.is_multiple_of(1000);
    if number < 10_000 && !is_whole_thousands {
        grouped(number as i64)
    } else {
        abbreviated(number as f64)
    }
}

/// The groups of leveled compaction. Only level 0 needs a row for each table, since they overlap.
fn levels<'a>(store: &Store, tables: &[&'a Table]) -> Vec<Group<'a>> {
    let levels = tables
        .iter()
        .map(|table| table.level)
        .chain(store.lsm.compaction().map(|running| running.level));
    let level = |level: u32| {
        let members: Vec<_> = tables.iter().copied().filter(|table| table.level == level).collect();
        let name = format!("level {level}");
        if level == 0 {
            return Group::stacked(name, "overlapping".into(), &members);
        }
        let remark = format!(
            "{} of {}",
            short(size_of(&members)),
            short(store.lsm.leveled_options().target(level))
        );
        Group { name, remark, rows: vec![members], is_output: false }
    };
    (0..=levels.max().unwrap_or(0).max(1)).map(level).collect()
}

/// The groups of size-tiered compaction.
fn buckets<'a>(store: &Store, tables: &[&'a Table]) -> Vec<Group<'a>> {
    let min_table_size = store.lsm.size_tiered_options().min_table_size;
    let bucket = |positions: Vec<usize>| {
        let positions = sim::order::sorted_by_key(positions, |position| *position as u64);
        let members: Vec<_> =
            positions.iter().filter_map(|position| tables.get(*position).copied()).collect();
        let remark = format!(
            "{} × {}",
            members.len(),
            short(size_of(&members) / members.len().max(1) as u64)
        );
        Group::stacked(BUCKET.into(), remark, &members)
    };
    size_tiered::buckets(&store.lsm.summaries(), min_table_size).into_iter().map(bucket).collect()
}

/// The groups of time-window compaction.
fn windows<'a>(store: &Store, tables: &[&'a Table]) -> Vec<Group<'a>> {
    let days = store.lsm.config().window_days;
    let window_of = |table: &Table| time_window::window_of(table.newest_day, days);
    let window = |members: &[&'a Table]| {
        let first =
            members.first().map_or(0, |table| u32::from(window_of(table)) * u32::from(days));
        let name = if days == 1 {
            format!("day {first}")
        } else {
            format!("days {first}–{}", first + u32::from(days) - 1)
        };
        Group::stacked(name, short(size_of(members)) + " entries", members)
    };
    tables.chunk_by(|newer, older| window_of(newer) == window_of(older)).map(window).collect()
}

fn named<'a>(table: &&'a Table) -> Group<'a> {
    Group::stacked(format!("SSTable {}", table.id), String::new(), &[*table])
}

fn groups(store: &Store) -> Vec<Group<'_>> {
    const MOST_NAMED_TABLES: usize = 8;
    /// With so few keys, the size of each table can be seen, and needs no bucket.
    const MOST_KEYS_WITHOUT_BUCKETS: u64 = 24;
    let tables: Vec<_> = store.lsm.tables().iter().map(|table| &**table).collect();
    let is_tiny = store.settings.strategy == Strategy::SizeTiered
        && store.key_range() <= MOST_KEYS_WITHOUT_BUCKETS;
    let is_plain = is_tiny || tables.is_empty() || store.settings.speed == 0;
    let mut groups = match store.settings.strategy {
        Strategy::Leveled => levels(store, &tables),
        _ if is_plain && (1..=MOST_NAMED_TABLES).contains(&tables.len()) => {
            tables.iter().map(named).collect()
        }
        _ if is_plain => vec![Group::stacked("SSTables".into(), "newest first".into(), &tables)],
        Strategy::SizeTiered => buckets(store, &tables),
        Strategy::TimeWindow => windows(store, &tables),
    };

    // The output of a running compaction gets a row at its level, or else below its inputs.
    if let Some(running) =
        store.lsm.compaction().filter(|running| running.reason != Reason::Expired)
    {
        let has_input =
            |group: &Group| group.rows.iter().flatten().any(|table| running.has_input(table.id));
        let after_inputs = groups.iter().rposition(has_input).map_or(0, |last| last + 1);
        let place = if running.level > 0 { running.level as usize } else { after_inputs };
        let rows = vec![running.outputs.iter().map(|table| &**table).collect()];
        let output = Group { name: "merged".into(), remark: String::new(), rows, is_output: true };
        groups.insert(place.min(groups.len()), output);
    }
    groups
}

/// The groups with their places, and the place of each table by its number.
pub struct Shelves<'a> {
    pub groups: Vec<(Group<'a>, Area)>,
    pub tables: Layout<u32>,
    /// The most entries that a row has.
    pub fullest_row: u64,
}

/// The gap above a table in a row of this height. If the row is high enough, the gap has room for
/// the answer of the table's Bloom filter.
fn gap_above_table(row: f32, em: f32) -> f32 {
    const MIN_ROW_HEIGHT_WITH_ANSWER: Em = Em(2.25);
    const ANSWER: Em = Em(1.15);
    const MAX_TABLE_HEIGHT: Em = Em(3.4);
    if row > MIN_ROW_HEIGHT_WITH_ANSWER * em {
        (row / 2.0).max(ANSWER * em).max(row - MAX_TABLE_HEIGHT * em)
    } else {
        row / 4.0
    }
}

/// Places all tables in the area `disk`. A row's height grows with the fourth root of its entries.
pub fn shelves<'a>(store: &'a Store, disk: Area, scale: KeyScale, em: f32) -> Shelves<'a> {
    /// Rows up to this size all have the same height.
    const PLAIN_ROW_ENTRIES: u64 = 64;
    const MAX_ROW_HEIGHT: Em = Em(11.0);
    const ROOM_FOR_NAME: Em = Em(1.45);
    let groups = groups(store);
    let base = u64::from(store.lsm.config().memtable_entries).max(PLAIN_ROW_ENTRIES);
    let weight = |row: &Vec<&Table>| (size_of(row) as f32 / base as f32).max(1.0).sqrt().sqrt();
    let rows = || groups.iter().flat_map(|group| &group.rows);
    let fullest_row = rows().map(|row| size_of(row)).max().unwrap_or(0);

    // However many rows there are, a group with few of them keeps room for its name.
    let least_weight = rows().map(weight).sum::<f32>()
        * (ROOM_FOR_NAME * em / disk.h.max(1.0)).min(0.7 / groups.len() as f32);
    let weight_of = |group: &Group| group.rows.iter().map(weight).sum::<f32>();
    let total: f32 = groups.iter().map(|group| weight_of(group).max(least_weight)).sum();
    let unit = (disk.h / total).min(MAX_ROW_HEIGHT * em);

    // Spare room stays at the top, so that new tables pile up on the old ones.
    let mut rest = disk.bottom_part(unit * total);
    let mut tables = Layout::new();
    let mut placed = Vec::new();
    for group in groups {
        let stretch = (least_weight / weight_of(&group)).max(1.0);
        let mut bars: Option<Area> = None;
        for row in &group.rows {
            let area;
            (area, rest) = rest.split_top(unit * weight(row) * stretch);
            let (_, bar) = area.split_top(gap_above_table(unit, em));
            tables.extend(
                row.iter()
                    .map(|table| (table.id, scale.span(table.first_key, table.last_key, bar))),
            );
            bars = Some(bars.map_or(bar, |first| first.union(bar)));
        }
        placed.push((group, bars.unwrap_or(rest)));
    }
    Shelves { groups: placed, tables, fullest_row }
}
