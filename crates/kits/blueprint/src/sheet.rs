//! Draws the capacity estimate of a design. At the top, a *heap* of icons shows a given quantity. A
//! funnel with the rule of the calculation leads to a second heap, which grows to show the result.
//!
//! The calculation is a sheet for the `estimate` crate. A test computes its results and stores them
//! in a file, so that the browser need not download that crate.

use crate::icons::Icon;
use draw::motion::between;
use draw::scene::Token;
use explainer::Readout;
use link::Link;
use sim::{MS, Micros, decimal};
use sketch::sizes::{CARD_CORNER, PILL_HEIGHT};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, Track};

/// When the result's heap begins to grow, and when it is whole.
const GROWS_FROM: Micros = 400 * MS;
const GROWN: Micros = 2_000 * MS;
const SHORTEST_ROW: usize = 7;
const MOST_ICONS: usize = 500;
/// An icon's share of its cell.
const ICON_SHARE: f32 = 0.84;
const TITLE_HEIGHT: Em = Em(2.0);
const MAX_TITLE_SCALE: f32 = 1.4;
const FUNNEL_HEIGHT: Em = Em(3.0);
const FUNNEL: [(f32, f32); 5] = [(0.0, 0.0), (1.0, 0.0), (0.93, 0.66), (0.5, 1.0), (0.07, 0.66)];

pub struct Estimate {
    /// A sheet of the capacity explainer: the topic's `src/estimate.txt`.
    pub sheet: &'static str,
    /// What `compute` makes of the sheet: the topic's `src/estimate.results`.
    pub results: &'static str,
    /// The line from which the picture starts, and the one that decides the design.
    pub heaps: [Heap; 2],
    /// What leads from the first to the second, in at most 42 characters.
    pub rule: &'static str,
}

/// A line of the sheet, drawn as a grid of equal icons.
#[derive(Clone, Copy)]
pub struct Heap {
    pub line: &'static str,
    /// The words after its value.
    pub words: &'static str,
    pub icon: Icon,
    /// The amount that one icon represents: in base units, such as bytes or seconds, and in words.
    pub each: (f64, &'static str),
}

impl Heap {
    fn amount_per_icon(&self) -> f64 {
        let (amount, _) = self.each;
        amount
    }
}

impl Estimate {
    /// When the picture has all results, and has rested on them.
    pub const COMPLETE: Micros = 3_600 * MS;

    /// The results of the sheet, or its first mistake. Each line of the results has a name, its
    /// value in base units and its text, separated by tabs.
    pub fn compute(&self) -> Result<String, String> {
        let sheet = estimate::Sheet::read(self.sheet);
        let mut results = String::new();
        for (index, line) in sheet.lines.iter().enumerate() {
            let Some(outcome) = &line.outcome else { continue };
            let value =
                outcome.as_ref().map_err(|fault| format!("{}: {}", line.text, fault.why))?.value;
            let name = line
                .name
                .as_ref()
                .ok_or_else(|| format!("{}: give this line a name", line.text))?;
            let shown =
                estimate::shown(&sheet, index).map(|shown| shown.text()).unwrap_or_default();
            results += &format!("{name}\t{value}\t{shown}\n");
        }
        Ok(results)
    }

    /// The value of a line in base units, and as the sheet shows it.
    pub fn result(&self, name: &str) -> Option<(f64, &'static str)> {
        let fields =
            self.results.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix('\t'))?;
        let (value, shown) = fields.split_once('\t')?;
        Some((decimal::parse(value)?, shown))
    }

    /// A line as a figure for lessons. Its value is in base units, and its text has its unit.
    pub fn readout(&self, key: &'static str, name: &str, label: &str) -> Readout {
        Readout::word(key, self.result(name).map(|(value, shown)| (value, shown.into())), label)
    }

    /// Opens the sheet in the capacity explainer.
    pub fn link(&self) -> String {
        let parts = vec![
            ("show".into(), "quantities".into()),
            ("sheet".into(), self.sheet.trim_end().into()),
        ];
        link::write(&Link { slug: "capacity".into(), parts, ..Link::default() })
    }

    pub(crate) fn draw(&self, sketch: &mut Sketch, area: Area, at: Micros) {
        let [given_heap, result_heap] = &self.heaps;
        let fixed = |height: Em| Track::fixed(height * sketch.em);
        let has_same_scale = given_heap.amount_per_icon() == result_heap.amount_per_icon();
        let tracks = [
            fixed(TITLE_HEIGHT),
            sketch.lines(1),
            Track::rest(),
            fixed(FUNNEL_HEIGHT),
            Track::share(if has_same_scale { 1.0 } else { 1.5 }),
            fixed(TITLE_HEIGHT),
            fixed(PILL_HEIGHT),
        ];
        let [given_title, given_key, given, funnel, result, title, key] =
            area.rows(sketch.space.small, tracks);

        self.draw_heap(sketch, given_heap, [given_title, given_key, given], Token::Blue, 1.0);

        let funnel = funnel.padded(0.0, sketch.space.tiny);
        sketch.path(&Path::in_area(funnel, &FUNNEL).close(), Style::filled(Token::Wash));
        sketch.label(
            Text::new(self.rule).shrinking(),
            Place::inside(funnel.top_part(0.75 * funnel.h)),
        );

        let grown = between(at, GROWS_FROM, GROWN);
        self.draw_heap(sketch, result_heap, [title, key, result], Token::Orange, grown);
        sketch.link_button(key.left_middle(), "estimate", &self.link());
    }

    /// `grown` is the share of the icons that are there.
    fn draw_heap(
        &self,
        sketch: &mut Sketch,
        heap: &Heap,
        [title, key, room]: [Area; 3],
        colour: Token,
        grown: f32,
    ) {
        let Some((value, shown)) = self.result(heap.line) else { return };
        if grown == 0.0 {
            sketch.card(room, CARD_CORNER * sketch.em, Look::Ghost(colour));
            return sketch.label(Text::name("?").scaled(MAX_TITLE_SCALE), Place::inside(room));
        }

        let icons = |value: f64| (value / heap.amount_per_icon()).round() as usize;
        let count = icons(value).clamp(1, MOST_ICONS);
        // Icons that represent the same amount have the same size in both heaps. So the grid has
        // places for the given quantity too.
        let [given, _] = &self.heaps;
        let places = match self.result(given.line) {
            Some((value, _)) if given.amount_per_icon() == heap.amount_per_icon() => {
                icons(value).max(count).min(MOST_ICONS)
            }
            _ => count,
        };

        // Choose the number of rows that gives the largest icons.
        let side_with =
            |rows: usize| (room.h / rows as f32).min(room.w / places.div_ceil(rows) as f32);
        let mut best_rows = 1;
        for rows in 2..=places.div_ceil(SHORTEST_ROW) {
            if side_with(rows) > side_with(best_rows) {
                best_rows = rows;
            }
        }
        let side = side_with(best_rows);
        let rows = count.div_ceil(places.div_ceil(best_rows));
        let columns = count.div_ceil(rows);

        let block = Area::around(room.middle(), side * columns as f32, side * rows as f32);
        for cell in block.grid(columns, rows, 0.0).cells().take((count as f32 * grown) as usize) {
            (heap.icon)(sketch, cell.scaled(ICON_SHARE), colour);
        }
        let (_, legend) = heap.each;
        sketch.label(Text::soft(legend), Place::inside(key));
        if grown == 1.0 {
            let words = Text::name(shown).ink(colour).then(Text::new(heap.words));
            sketch.label(words.scaled(MAX_TITLE_SCALE).shrinking(), Place::inside(title));
        }
    }
}
