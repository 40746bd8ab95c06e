//! The picture: the log and the memtable above the tables, all on one key axis, with the costs
//! below.

mod bands;
mod costs;
mod dragging;
mod layout;
mod marks;
mod memory;
mod notes;
mod plan;
mod reads;
mod sizes;
mod tables;

use crate::World;
use crate::settings::{Action, Settings};
use crate::store::{Detail, Store};
use crate::subjects::{MOST_TOUCHABLE_KEYS, SubjectKind, key_subject};
use bands::{Bands, Focus};
pub use dragging::DraggedGet;
use draw::scene::{Ink, Scene, Token};
use explainer::{Drawing, Part, Parts, View};
use layout::{Group, KeyScale, Shelves, shelves, short};
use marks::{Marks, Status};
use sim::Micros;
use sketch::sizes::{HAIRLINE, LINE_HEIGHT, THIN};
use sketch::{Area, Em, Key, Path, Place, Point, Sketch, Style, Text, WIRE};
use steps::{Glide, Moment};

/// The share of a step's motion after which a write or a get has arrived.
const ARRIVED: f32 = 0.9;
const TABLE_CORNER: Em = Em(0.35);

/// Everything that the parts of the picture draw with.
struct Picture<'a> {
    sketch: Sketch,
    moment: &'a Moment<'a, Store>,
    store: &'a Store,
    detail: &'a Detail,
    bands: Bands,
    scale: KeyScale,
    marks: Marks<'a>,
    /// The place of each table, by its number.
    places: Glide<u32>,
}

impl Picture<'_> {
    fn draw_tree(&mut self, groups: &[(Group, Area)], view: &View) {
        self.draw_lit_key(view);
        self.draw_compaction_ground(groups);
        self.draw_memory();
        self.draw_group_names(groups);
        self.draw_tables();
        if view.drag.is_none() {
            self.draw_read();
        }
        self.draw_axis();
        self.draw_legend();
    }

    /// Writes a name to the left of a band, with a remark below it if they are at most `room` high.
    fn name_band(&mut self, band: Area, room: f32, name: Text, remark: &str) {
        let cell =
            self.bands.names.in_row(Area::around(band.middle(), 0.0, room.max(self.sketch.em)));
        let text = name.shrinking().over(Text::soft(remark).optional());
        self.sketch.label(text, Place::left_in(cell.split_right(self.sketch.space.tiny).0));
    }

    /// The place of a key in a row.
    fn at(&self, key: u64, row: Area) -> Area {
        Area::around(
            Point::new(self.scale.x(key), row.middle().y),
            self.marks.width(self.sketch.em),
            row.h,
        )
    }

    /// Highlights the column of the key that the reader follows.
    fn draw_lit_key(&mut self, view: &View) {
        let Some(key) =
            view.lit().filter(|lit| SubjectKind::Key.includes(*lit)).map(|lit| u64::from(lit.id))
        else {
            return;
        };
        let top =
            if self.bands.replica.is_empty() { self.bands.memtable } else { self.bands.replica };
        let column = self.at(key.min(self.scale.keys - 1), top.union(self.bands.disk));
        self.sketch.hit_area(
            column.grown(self.sketch.space.tiny),
            key_subject(key),
            &format!("Key {key}"),
        );
    }

    fn draw_axis(&mut self) {
        const LEAST_NUMBER_PITCH: Em = Em(6.0);
        /// A handle reaches this many pixels beyond its area.
        const HANDLE_REACH: f32 = 5.0;
        let scale = self.scale;
        let em = self.sketch.em;
        let axis = self.bands.axis;
        let is_on_top = self.bands.focus == Focus::Bottom;
        let (ticks, numbers) = axis.split_bottom(LINE_HEIGHT * em);
        let (numbers, ticks) = if is_on_top { axis.split_top(numbers.h) } else { (numbers, ticks) };
        let place = |key: u64| Place::at(Point::new(scale.x(key), numbers.middle().y));

        // Number every 1st, 2nd, 5th, 10th… key: the first stride that leaves enough room.
        let mut strides = std::iter::successors(Some(1), |decade| Some(decade * 10))
            .take(7)
            .flat_map(|decade| [decade, 2 * decade, 5 * decade]);
        let stride = strides
            .find(|stride| *stride as f32 * scale.pitch() >= LEAST_NUMBER_PITCH * em)
            .unwrap_or(scale.keys);
        let is_touchable = scale.keys <= MOST_TOUCHABLE_KEYS;

        self.sketch.label(Text::soft("key"), Place::left_in(self.bands.names.in_row(numbers)));
        if let Some(key) = self.key_of_get()
            && !is_on_top
        {
            self.sketch.label(Text::name(&key.to_string()).small().ink(Token::Blue), place(key));
        }

        let on_ruler = |key: u64| Point::new(scale.x(key), ticks.y);
        let mut ruler = Path::at(on_ruler(0)).line_to(on_ruler(scale.keys - 1));
        for key in (0..scale.keys).step_by(if is_touchable { 1 } else { stride as usize }) {
            let is_named = key % stride == 0;
            let length = if is_named { ticks.h } else { ticks.h / 2.0 };
            ruler = ruler.jump_to(on_ruler(key)).line_to(on_ruler(key).down(length));
            if is_named {
                self.sketch.label(Text::soft(&short(key)).optional(), place(key));
            }
            if is_touchable {
                let area = Area::around(on_ruler(key), scale.pitch(), 0.0).in_row(self.bands.axis);
                self.sketch.action_button(
                    area.inset(HANDLE_REACH),
                    &format!("Get key {key}"),
                    &Action::Get(key as u32),
                );
            }
        }
        self.sketch.path(&ruler, Style::line(WIRE, HAIRLINE));
    }

    /// Explains the kinds of marks that have been drawn, and shows the current day.
    fn draw_legend(&mut self) {
        const SIGN_WIDTH: Em = Em(0.6);
        if self.bands.legend.is_empty() {
            return;
        }
        let lsm = &self.store.lsm;
        let day = if lsm.today() > 0 { format!("day {}", lsm.today()) } else { String::new() };
        let today = Text::name(&day).small();
        let (row, corner) =
            self.bands.legend.split_right(self.sketch.width_of(&today) + self.sketch.space.small);
        self.sketch.label(today, Place::right_in(corner));

        let marks = &self.marks;
        let mut keys = Vec::new();
        for status in Status::ALL.into_iter().filter(|status| marks.has_drawn(*status)) {
            keys.push(Key::drawn(Text::soft(status.name()), SIGN_WIDTH, move |sketch, sign| {
                marks.sign(
                    sketch,
                    status,
                    sign.narrowed_to(marks.width(sketch.em)).padded(0.0, -THIN),
                    Token::Soft,
                )
            }));
        }

        if marks.stride > 1 {
            let entries = short(marks.stride as u64);
            let text = Text::soft(&format!("(one mark for {entries} entries)"))
                .or(&format!("(1 mark = {entries})"));
            keys.push(Key::words(text.optional()));
        }
        self.sketch.legend(row, keys);
    }
}

explainer::parts! {
    pub enum Extra {
        Log = Part::button("log", "Log").shown_first(),
        Costs = Part::button("costs", "Amplification"),
        Disk = Part::button("disk", "Disk use"),
        Tables = Part::button("tables", "SSTable count"),
        Numbers = Part::button("numbers", "Key numbers").shown_first(),
        Files = Part::button("files", "Only the SSTables"),
        Plan = Part::button("plan", "A plan before the start"),
        Bottom = Part::for_steps("bottom"),
        Memory = Part::for_steps("memory"),
        Sizes = Part::for_steps("sizes"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let moment = &self.moment();
        let sketch = Sketch::new(view);
        let store = moment.after;
        let em = sketch.em;
        let bands = Bands::new(&sketch, store, view);
        let scale = bands.scale(store, em);
        let Shelves { groups, fullest_row, .. } = shelves(store, bands.disk, scale, em);
        let detail = moment.step().map_or(&Detail::Other, |step| &step.detail);
        let mut places = moment.glide(|state| shelves(state, bands.disk, scale, em).tables);

        // A flushed table slides down from the memtable.
        if let Detail::Flush(table) = *detail
            && !bands.memtable.is_empty()
            && let Some(place) = places.area(&table)
        {
            places.enter_from(table, place.in_row(bands.memtable));
        }
        let marks = Marks::new(store, scale, fullest_row, view.parts.has(Extra::Numbers));
        let mut picture = Picture { sketch, moment, store, detail, bands, scale, marks, places };

        let has_plan = view.parts.has(Extra::Plan) && view.parts != Parts::ALL;
        if has_plan && moment.now == 0 && store.lsm.tables().is_empty() {
            picture.draw_memory();
            picture.draw_plan();
            return picture.sketch.finish();
        }

        match bands.focus {
            Focus::Sizes => picture.draw_sizes(&groups),
            Focus::Memory => picture.draw_memory(),
            Focus::Everything | Focus::Bottom => picture.draw_tree(&groups, view),
        }

        picture.draw_costs(view);
        if bands.focus != Focus::Sizes {
            picture.draw_note();
        }
        if let Some(drag) = view.drag {
            picture.draw_dragged_get(drag.to.into());
        }
        picture.sketch.finish()
    }
}

/// A background that is paler than `tint`.
const fn haze(colour: Token) -> Ink {
    Ink::with_alpha(colour, 24)
}
