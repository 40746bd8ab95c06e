//! Draws a table under its indexes, each as a row of pages. An index entry is a bar as high as its
//! value, so that a sorted index looks like a staircase. Lines lead from the entries that a query
//! has found to their rows. At the bottom, *tallies* compare the pages read with another way's
//! cost.

use super::{CHANGED, QUIET, READ, add_box, bar_in, headline};
use crate::model::orders::{
    Address, Column, ENTRIES_PER_PAGE, Entry, Index, ROWS_PER_PAGE, Storage,
};
use crate::shop::{Activity, Shop, index_name};
use crate::subjects;
use draw::motion::lerp;
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::sizes::{CELL_CORNER, DOT_RADIUS, HAIRLINE, LINE_HEIGHT, MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Path, Place, Point, Size, Sketch, Style, Text, Track, WIRE, faded, tint};

/// From this height on, a note fits between the index and the table.
const MIN_HEIGHT_WITH_INNER_NOTE: Em = Em(23.0);
const ROOT_WIDTH: Em = Em(4.6);
/// The least height of an index page with the range of its values above its bars.
const PAGE_WITH_RANGE: Em = Em(3.2);
/// The least size of a row that shows its value.
const VALUE_WIDTH: Em = Em(1.45);
const VALUE_HEIGHT: Em = Em(1.1);
const TALLY_NAME_WIDTH: Em = Em(11.5);
const MIN_BLOCK_WIDTH_PX: f32 = 3.0;
/// The shortest and the longest bar of an index, as shares of a page's height.
const MIN_BAR_LENGTH: f32 = 0.3;
const MAX_BAR_LENGTH: f32 = 0.66;
/// The thickness of the bar of a row, an entry or a tally, as a share of its room.
const BAR_SHARE: f32 = 0.72;

/// Where the pages were drawn, and the entries that lead to rows.
#[derive(Default)]
struct Places {
    pages: Vec<(Address, Area)>,
    /// The foot of each entry that the query has taken, with its order.
    entries: Vec<(u32, Point)>,
}

impl Places {
    fn page(&self, address: Address) -> Option<Area> {
        self.pages.iter().find(|(other, _)| *other == address).map(|(_, area)| *area)
    }
}

/// The bars of many rows, as one shape for each colour.
#[derive(Default)]
struct Bars([Path; 5]);

#[derive(Clone, Copy, PartialEq)]
enum Role {
    Plain,
    Found,
    /// A new row or entry, or an entry that the query needs and cannot reach.
    Marked,
    Skipped,
    Repeated,
}

impl Bars {
    fn add(&mut self, role: Role, bar: Area) {
        add_box(&mut self.0[role as usize], bar);
    }

    fn draw(&self, sketch: &mut Sketch) {
        let inks = [QUIET, READ.into(), CHANGED.into(), Token::Soft.into(), Token::Red.into()];
        self.0.iter().zip(inks).for_each(|(path, ink)| sketch.path(path, Style::filled(ink)));
    }
}

pub fn draw(sketch: &mut Sketch, shop: &Shop, motion: f32) {
    /// The heights of the indexes together and of the table, for no index, one, two and more.
    const WEIGHTS: [[f32; 2]; 4] = [[0.0, 1.0], [4.6, 3.4], [5.8, 3.2], [6.3, 2.6]];
    let em = sketch.em;
    let stage = sketch.stage();
    let activity = &shop.activity;
    let indexes = &shop.orders.indexes;
    let text = Text::note(activity.note.as_ref().map_or("", |(words, _)| words));
    let is_long = sketch.width_of(&text.clone().small()) > stage.w;
    let [all_indexes, table] = WEIGHTS[indexes.len().min(WEIGHTS.len() - 1)].map(Track::share);

    // Queries use an index that stands alone, and need room for their pointers.
    let gap = Track::share(if indexes.len() == 1 { 2.0 } else { 0.6 }).only_if(!indexes.is_empty());
    let note = sketch.note_row(if is_long { 2 } else { 1 });
    let tallies = sketch.lines(if sketch.size == Size::Phone { 1 } else { 2 });
    let [header, body, note, tallies] = stage.rows(
        sketch.space.medium,
        [
            sketch.lines(1),
            Track::rest(),
            note.only_if(
                !activity.is_covered
                    || indexes.len() > 1
                    || stage.h < MIN_HEIGHT_WITH_INNER_NOTE * em,
            ),
            tallies,
        ],
    );
    let [all_indexes, gap, table] = body.rows(0.0, [all_indexes, gap, table]);
    let (table_pages, table_name) = table.split_bottom(PILL_HEIGHT * em + MEDIUM);

    sketch.label(headline(&activity.statement), Place::inside(header));
    let mut places = Places::default();
    let rows = all_indexes.grid(1, indexes.len(), sketch.space.tiny);
    for (number, index) in indexes.iter().enumerate() {
        // The index that queries use is next to the table.
        draw_index(
            sketch,
            rows.cell(indexes.len() - 1 - number),
            shop,
            index,
            number as u8,
            &mut places,
        );
    }

    sketch.hit_area(table, subjects::TABLE, "The table");
    draw_table(sketch, table_pages, shop, &mut places);
    draw_pointers(sketch, shop, &places, motion);
    let noted = activity.note.as_ref().and_then(|(_, page)| places.page(*page));

    // Of pages in several rows, a line reaches only the lowest.
    let noted = if indexes.is_empty() && !activity.is_list {
        noted.and(places.pages.last().map(|(_, area)| *area))
    } else {
        noted
    };
    let size = count(shop.orders.count() as usize, "order");
    let remark = if activity.is_covered {
        "not read at all"
    } else {
        activity.skipped.map_or(&*size, |_| "grey rows are skipped")
    };
    let name = Text::name("Table:").small().then(Text::soft(remark));
    let is_left_taken = noted.is_some_and(|page| page.x < stage.middle().x);
    sketch.label(name, Place::aligned_in(table_name, if is_left_taken { 1.0 } else { 0.0 }, 0.3));
    draw_tallies(sketch, tallies, shop);

    // A note about an index stands above the table, or has no line, so that no line crosses rows.
    let (_, above_table) = gap.split_top(sketch.space.large + THIN);
    let height = sketch.height_of(&text, gap.w);
    match noted {
        Some(page) if page.y >= table.y => sketch.note(note, text, page.bottom_middle()),
        Some(page) if height <= above_table.h => {
            sketch.note(above_table.flattened_to(height), text, page.bottom_middle())
        }
        _ => sketch.label(text, Place::inside(note)),
    }
}

fn draw_page(
    sketch: &mut Sketch,
    area: Area,
    activity: &Activity,
    address: Address,
    places: &mut Places,
) {
    let style = if activity.written.contains(&address) {
        Style::filled(tint(CHANGED)).outlined(CHANGED, MEDIUM)
    } else if activity.reads().iter().any(|read| read.address == address) {
        Style::filled(tint(READ)).outlined(READ, THIN)
    } else if area.w < sketch.em && address.index.is_none() {
        Style::filled(tint(Token::Soft))
    } else {
        Style::filled(Token::Card).outlined(WIRE, HAIRLINE)
    };
    sketch.rect(area, (CELL_CORNER * sketch.em).min(area.w / 5.0), style);
    places.pages.push((address, area));
}

/// An index: its name and its root, and below them its pages.
fn draw_index(
    sketch: &mut Sketch,
    area: Area,
    shop: &Shop,
    index: &Index,
    number: u8,
    places: &mut Places,
) {
    const MIN_MARKED_COLUMN_WIDTH_PX: f32 = 2.5;
    let activity = &shop.activity;
    let pages = index.pages();
    let address = |page| Address { index: Some(number), page };
    let slots = pages.len().max(shop.planned_rows.div_ceil(ENTRIES_PER_PAGE) as usize);
    let [top, strip] = area
        .rows(0.0, [Track::share(3.0).at_least(sketch.em + sketch.space.tiny), Track::share(4.0)]);
    let name = index_name(index);
    let title = Text::name(&name).small();
    let root = root_area(sketch, top, sketch.width_of(&title));

    // The lines from the root need the lower part.
    let beside_root =
        top.left_part(root.x - top.x).top_part((top.h - sketch.space.medium).max(sketch.em));

    sketch.hit_area(area.inset(sketch.space.small), subjects::index(number.into()), &name);
    sketch.label(title.on_patch(), Place::aligned_in(beside_root, 0.0, 0.0));
    let root_name = match &index.storage {
        Storage::Sorted(tree) if pages.len() > 1 => {
            draw_page(sketch, root, activity, address(tree.root()), places);
            "root"
        }
        Storage::Sorted(_) => "",
        Storage::Hashed(_) => {
            sketch.rect(root, root.h, Style::line(WIRE, HAIRLINE).dashed());
            "hash"
        }
    };
    sketch.label(Text::soft(root_name).optional(), Place::inside(root));

    let mut bars = Bars::default();
    let is_read = |slot: usize| pages.get(slot).is_some_and(|(id, _)| activity.needs(address(*id)));
    for ((id, keys), page) in pages.iter().zip(shelf(sketch, strip, slots, &is_read)) {
        let reads = || activity.reads().iter().filter(|read| read.address == address(*id));
        if !root_name.is_empty() {
            let style = if reads().next().is_some() {
                Style::line(READ, MEDIUM)
            } else {
                Style::line(QUIET, HAIRLINE)
            };
            sketch.path(&Path::at(root.bottom_middle()).sweep_upright_to(page.top_middle()), style);
        }

        draw_page(sketch, page, activity, address(*id), places);
        let inside = page.inset(sketch.space.small.min(page.shorter_side() / 12.0));
        for (slot, entry) in keys.iter().map(|key| Entry::of(*key)).enumerate() {
            let column = inside.column(slot, keys.len().max(ENTRIES_PER_PAGE as usize));
            let is_out_of_reach = number == 0 && activity.out_of_reach.contains(&entry.order);
            let role = if reads().any(|read| read.orders.contains(&entry.order)) {
                Role::Found
            } else if is_new(activity, entry.order, address(*id)) || is_out_of_reach {
                Role::Marked
            } else {
                Role::Plain
            };

            let w = if role == Role::Marked {
                column.w.max(MIN_MARKED_COLUMN_WIDTH_PX)
            } else if reads().next().is_some() && column.w > MIN_BLOCK_WIDTH_PX {
                BAR_SHARE * column.w
            } else {
                column.w
            };
            bars.add(
                role,
                Area { w, ..column.bottom_part(column.h * share(index.first, entry.first)) },
            );
            if role == Role::Found && !activity.is_covered {
                places.entries.push((entry.order, column.in_row(page).bottom_middle()));
            }
        }

        if let (Storage::Sorted(_), [first, .., last]) = (&index.storage, keys)
            && reads().next().is_some()
            && page.h >= PAGE_WITH_RANGE * sketch.em
        {
            label_range(sketch, page, index.first, Entry::of(*first).first, Entry::of(*last).first);
        }
    }
    bars.draw(sketch);
}

/// Writes, at the top of an index page, which values of a column it holds.
fn label_range(sketch: &mut Sketch, page: Area, column: Column, first: u32, last: u32) {
    let range = if first < last { format!("{first}–{last}") } else { first.to_string() };
    let head = page.top_part(LINE_HEIGHT * sketch.em + sketch.space.tiny).padded(HAIRLINE, 0.0);
    let text = Text::name(&format!("{}s {range}", column.name())).or(&range);
    sketch.label(text.small().optional(), Place::inside(head));
}

/// The root goes in the middle, or as far to the right as the index's name needs.
fn root_area(sketch: &Sketch, top: Area, name_width: f32) -> Area {
    const HEIGHT_SHARE: f32 = 0.55;
    let height = (HEIGHT_SHARE * top.h).max(sketch.em).min(PILL_HEIGHT * sketch.em);
    let root = top.top_part(height).narrowed_to(ROOT_WIDTH * sketch.em);
    Area { x: root.x.max(top.x + name_width + sketch.em), ..root }.moved_into(top)
}

/// The length of a value's bar, as a share of the room. The longest one leaves room for a label.
fn share(column: Column, value: u32) -> f32 {
    lerp(MIN_BAR_LENGTH, MAX_BAR_LENGTH, value as f32 / column.largest() as f32)
}

fn is_new(activity: &Activity, order: u32, address: Address) -> bool {
    activity.first_new.is_some_and(|first| order >= first) && activity.written.contains(&address)
}

/// Pages side by side. Those that the query reads are open, and wider.
fn shelf(sketch: &Sketch, strip: Area, slots: usize, is_read: &dyn Fn(usize) -> bool) -> Vec<Area> {
    const OPEN_SHARE: f32 = 7.0;
    let gap = sketch.space.small.min(strip.column(0, slots).w / 4.0);
    strip.columns_of(
        gap,
        (0..slots).map(|slot| Track::share(if is_read(slot) { OPEN_SHARE } else { 1.0 })).collect(),
    )
}

fn draw_table(sketch: &mut Sketch, strip: Area, shop: &Shop, places: &mut Places) {
    const PAGE_ASPECT: f32 = 0.75;
    const ROW_LINE: Em = Em(0.3);
    let em = sketch.em;
    let activity = &shop.activity;
    let table = &shop.orders.table;
    let leaves = table.leaves();
    let slots = leaves.len().max(shop.planned_rows.div_ceil(ROWS_PER_PAGE) as usize);
    let mut bars = Bars::default();
    let is_read = |slot: usize| {
        leaves.get(slot).is_some_and(|&page| activity.needs(Address { index: None, page }))
    };
    let pages = if shop.orders.indexes.is_empty() && !activity.is_list {
        strip.packed(slots, PAGE_ASPECT, sketch.space.large).cells().collect()
    } else {
        shelf(sketch, strip, slots, &is_read)
    };
    for (&id, page) in leaves.iter().zip(pages) {
        let address = Address { index: None, page: id };
        draw_page(sketch, page, activity, address, places);
        let reads: Vec<_> =
            activity.reads().iter().filter(|read| read.address == address).collect();
        let shows_values = !reads.is_empty()
            && page.w > VALUE_WIDTH * em
            && page.h > VALUE_HEIGHT * em * ROWS_PER_PAGE as f32;

        // A list shows the ids on the pages that hold its rows, if the longest one fits.
        let last_id = table.page(id).keys.last().copied().unwrap_or(0).to_string();
        let shows_ids = activity.is_list
            && shows_values
            && reads.iter().any(|read| !read.orders.is_empty())
            && sketch.width_of(&Text::soft(&last_id)) < page.w - MEDIUM;
        for (slot, order) in table.page(id).keys.iter().map(|key| *key as u32).enumerate() {
            let is_skipped =
                activity.skipped.is_some_and(|(first, last)| (first..=last).contains(&order));
            let role = if activity.repeated.contains(&order) {
                Role::Repeated
            } else if reads.iter().any(|read| read.orders.contains(&order)) {
                Role::Found
            } else if is_skipped && !reads.is_empty() {
                Role::Skipped
            } else if is_new(activity, order, address) {
                Role::Marked
            } else {
                Role::Plain
            };

            let row =
                page.inset((CELL_CORNER * em).min(page.w / 8.0)).row(slot, ROWS_PER_PAGE as usize);
            let line =
                row.flattened_to((row.h / 3.0).min(ROW_LINE * em)).narrowed_to(BAR_SHARE * row.w);
            let value = match activity.column {
                Some(column) if shows_values && role == Role::Found => {
                    Some(shop.orders.row(order).value(column))
                }
                _ => shows_ids.then_some(order),
            };
            match value {
                Some(value) => draw_value(sketch, page.padded(THIN, 0.0).in_row(row), value, role),
                None if role != Role::Plain => bars.add(role, row.flattened_to(BAR_SHARE * row.h)),
                None if page.w > em => bars.add(role, line),
                None => {}
            }
        }
    }
    bars.draw(sketch);
}

fn draw_value(sketch: &mut Sketch, row: Area, value: u32, role: Role) {
    let ground = match role {
        Role::Found => Some(READ),
        Role::Repeated => Some(Token::Red),
        Role::Skipped => Some(Token::Soft),
        Role::Plain | Role::Marked => None,
    };
    if let Some(ground) = ground {
        sketch.rect(
            row.flattened_to(PILL_HEIGHT * sketch.em),
            CELL_CORNER * sketch.em,
            Style::filled(ground),
        );
    }
    let text = Text::soft(&value.to_string()).ink(ground.map_or(Token::Ink, Token::text_on));
    sketch.label(text.optional(), Place::inside(row));
}

/// A line from each entry that was taken to the page of its row.
fn draw_pointers(sketch: &mut Sketch, shop: &Shop, places: &Places, motion: f32) {
    const MOST_STRONG_LINES: usize = 12;
    let reads = shop.activity.reads();
    let mut lines = Path::default();
    for (number, read) in reads.iter().enumerate().filter(|(_, read)| read.address.index.is_none())
    {
        let entries = places.entries.iter().filter(|(order, _)| read.orders.contains(order));
        for ((_, foot), page) in
            entries.filter_map(|entry| Some((entry, places.page(read.address)?)))
        {
            lines = lines.jump_to(*foot).sweep_upright_to(page.top_middle());
            if number + 1 == reads.len() && shop.activity.note.is_none() {
                let at = Path::at(*foot).sweep_upright_to(page.top_middle()).point_at(motion);
                sketch.circle(at, DOT_RADIUS * sketch.em, Style::filled(READ));
            }
        }
    }

    let is_crowded = places.entries.len() > MOST_STRONG_LINES;
    sketch.path(
        &lines,
        if is_crowded { Style::line(faded(READ), HAIRLINE) } else { Style::line(READ, THIN) },
    );
}

/// A block for each page that the statement has cost, above the cost to compare it with. A phone
/// has only the numbers.
fn draw_tallies(sketch: &mut Sketch, area: Area, shop: &Shop) {
    let activity = &shop.activity;
    let least = shop.orders.table.leaf_count().max(activity.scale as usize);
    let most = activity.tallies.iter().map(|tally| tally.pages as usize).fold(least, usize::max);
    for (place, tally) in activity.tallies.iter().enumerate() {
        let words = format!("{}: {}", tally.label, number(tally.pages as usize));
        let text = if place == 0 { Text::name(&words).small() } else { Text::soft(&words) };
        if sketch.size == Size::Phone {
            sketch.label(text, Place::aligned_in(area, place as f32, 0.5));
            continue;
        }

        let (name, lane) = area.row(place, 2).split_left(TALLY_NAME_WIDTH * sketch.em);
        sketch.label(text, Place::left_in(name));
        let lane = lane.flattened_to(BAR_SHARE * lane.h);
        let mut blocks = Path::default();
        if lane.w < MIN_BLOCK_WIDTH_PX * most as f32 {
            add_box(&mut blocks, lane.left_part(lane.w * tally.pages as f32 / most as f32));
        } else {
            (0..tally.pages as usize)
                .for_each(|page| add_box(&mut blocks, bar_in(lane, page, most)));
        }
        let colour = if activity.written.is_empty() { READ } else { CHANGED };
        sketch.path(&blocks, Style::filled(if place == 0 { colour.into() } else { QUIET }));
    }
}
