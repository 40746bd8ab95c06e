//! The estimate of a design. A test computes its results, so that a figure need not download the
//! engine of sheets.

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
const LARGEST_TITLE: f32 = 1.4;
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

/// A line of the sheet, drawn as many equal things.
#[derive(Clone, Copy)]
pub struct Heap {
    pub line: &'static str,
    /// The words after its value.
    pub words: &'static str,
    pub icon: Icon,
    /// What one icon stands for: in base units, such as bytes or seconds, and in words.
    pub each: (f64, &'static str),
}

impl Estimate {
    /// When the picture has all results, and has rested on them.
    pub const COMPLETE: Micros = 3_600 * MS;

    /// The results of the sheet, or its first mistake.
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

    /// What is given goes through a funnel, and the result heaps up below.
    pub(crate) fn draw(&self, sketch: &mut Sketch, area: Area, at: Micros) {
        let [title, funnel, foot] =
            [TITLE_HEIGHT, FUNNEL_HEIGHT, PILL_HEIGHT].map(|it| Track::fixed(it * sketch.em));
        let result =
            Track::share(if self.heaps[0].each.0 == self.heaps[1].each.0 { 1.0 } else { 1.5 });
        let tracks = [title, sketch.lines(1), Track::rest(), funnel, result, title, foot];
        let [given_title, given_key, given, funnel, result, title, key] =
            area.rows(sketch.space.small, tracks);
        self.draw_heap(sketch, &self.heaps[0], [given_title, given_key, given], Token::Blue, 1.0);
        let funnel = funnel.padded(0.0, sketch.space.tiny);
        sketch.path(&Path::in_area(funnel, &FUNNEL).close(), Style::filled(Token::Wash));
        sketch.label(
            Text::new(self.rule).shrinking(),
            Place::inside(funnel.top_part(0.75 * funnel.h)),
        );
        self.draw_heap(
            sketch,
            &self.heaps[1],
            [title, key, result],
            Token::Orange,
            between(at, GROWS_FROM, GROWN),
        );
        sketch.door(key.left_middle(), "estimate", &self.link());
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
            return sketch.label(Text::name("?").scaled(LARGEST_TITLE), Place::inside(room));
        }
        let count = ((value / heap.each.0).round() as usize).clamp(1, MOST_ICONS);
        // Icons that stand for the same amount have the same size in both heaps.
        let most = self.result(self.heaps[0].line).filter(|_| self.heaps[0].each.0 == heap.each.0);
        let places = most.map_or(count, |(value, _)| {
            ((value / heap.each.0).round() as usize).max(count).min(MOST_ICONS)
        });
        let side = |rows: usize| (room.h / rows as f32).min(room.w / places.div_ceil(rows) as f32);
        let best = (1..=places.div_ceil(SHORTEST_ROW))
            .fold(1, |best, rows| if side(rows) > side(best) { rows } else { best });
        let rows = count.div_ceil(places.div_ceil(best));
        let columns = count.div_ceil(rows);
        let block =
            Area::around(room.middle(), side(best) * columns as f32, side(best) * rows as f32);
        for cell in block.grid(columns, rows, 0.0).cells().take((count as f32 * grown) as usize) {
            (heap.icon)(sketch, cell.scaled(ICON_SHARE), colour);
        }
        sketch.label(Text::soft(heap.each.1), Place::inside(key));
        if grown == 1.0 {
            let words = Text::name(shown).ink(colour).then(Text::new(heap.words));
            sketch.label(words.scaled(LARGEST_TITLE).shrinking(), Place::inside(title));
        }
    }
}
