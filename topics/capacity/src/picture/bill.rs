//! Draws a sum of costs. Depending on the room, its items are stacks of coins side by side, rows
//! with a name and a bar, or the parts of a single bar. A dashed outline shows an item's earlier
//! size.

use super::heading::abbreviated;
use super::plan::Panel;
use super::{Painter, baseline_style};
use crate::eval::Eval;
use draw::scene::Token;
use explainer::ShortNames;
use sketch::sizes::{CELL_CORNER, ICON, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, Track};

/// A custom name of an item is shortened to this many letters.
const LONGEST_ITEM: usize = 10;
const MAX_ITEM_HEIGHT: Em = Em(2.4);
/// With this much room for each item, it is a stack of coins under its name.
const MIN_STACK_HEIGHT: Em = Em(11.0);
const MIN_STACK_WIDTH: Em = Em(5.5);
const COIN_WIDTH: Em = Em(5.0);
const COIN_HEIGHT: Em = Em(0.5);

/// “traffic” for a line that is called `traffic_cost`.
pub fn item_name(eval: &Eval, item: usize) -> String {
    let own = eval.wording.own_title(eval.written_title(item).trim_end_matches(" cost"));
    let own = own.map(|own| {
        ShortNames::among_alike(&own, &eval.panel_titles(), &|form| {
            form.chars().count() <= LONGEST_ITEM
        })
    });
    own.unwrap_or_else(|| eval.title(item).trim_end_matches(" cost").into())
}

/// One line's value as a share of another's, from 0 to 1.
pub fn share_of(eval: &Eval, item: usize, whole: usize) -> f32 {
    (eval.number(item) / eval.number(whole).max(f64::MIN_POSITIVE)).clamp(0.0, 1.0) as f32
}

/// The area of a stack, which leaves room for two lines above it.
fn stack_area(sketch: &Sketch, column: Area, share: f32) -> Area {
    let rise = share * (column.h - sketch.em - 2.0 * (ICON * sketch.em));
    column.narrowed_to(COIN_WIDTH * sketch.em).bottom_part(sketch.em + rise)
}

/// Fills the area with ellipses, from the bottom up.
fn draw_coins(sketch: &mut Sketch, stack: Area, colour: Token) {
    let face = stack.bottom_part(sketch.em);
    let height = stack.h - face.h;
    let coins = (height / (COIN_HEIGHT * sketch.em)) as usize + 1;
    for coin in 0..=coins {
        let outline = Path::default()
            .arc(face.moved(0.0, -height * coin as f32 / coins as f32), 0.0, 1.0)
            .close();
        sketch.path(&outline, Style::filled(colour).outlined(Token::Card, THIN));
    }
}

impl Painter<'_> {
    /// Says whose prices the sheet uses, and what they leave out.
    pub fn price_notice(&self, sketch: &mut Sketch, foot: Area) {
        let Some(notice) = self.eval.price_notice() else { return };
        let mut text = Text::soft(&notice.text());
        if self.eval.is_for_order.contains(&true) && !notice.omissions.is_empty() {
            text = Text::soft(&(notice.text() + " No spares or database.")).or(&notice.text());
        }
        let brief = notice.text().replace(", free allowances, tax or support", " or tax");
        sketch.label(text.or(&brief).or(&notice.origin).optional(), Place::right_in(foot));
    }

    /// Draws the bill. Returns a point on the largest item, for a note to point at.
    pub fn bill(&self, sketch: &mut Sketch, body: Area, panel: &Panel) -> Option<Point> {
        let eval = self.eval;
        let items = &panel.includes;
        let largest = eval.largest(items)?;
        let amount = |item: usize| {
            let value = abbreviated(&eval.rounded(panel.line, eval.number(item)));
            value.split('/').next().unwrap_or_default().to_owned()
        };
        let words = |item: &usize| {
            Text::soft(&[item_name(eval, *item), amount(*item)].join(" ")).optional()
        };

        if body.h < sketch.em * items.len() as f32 {
            // There is no room for a row for each item, so they share one bar.
            let [mut bar, name] = body
                .rows(0.0, [Track::rest().at_most(ICON * sketch.em), sketch.lines(1).optional()]);
            for item in items {
                let (part, rest) = bar.split_left(body.w * share_of(eval, *item, panel.line));
                sketch.rect(part, 0.0, Style::filled(eval.colour(*item)));
                bar = rest;
            }
            sketch.label(words(&largest).ink(eval.colour(largest)), Place::left_in(name));
            return None;
        }

        let texts: Vec<_> = items.iter().map(words).collect();
        let has_coins = body.h >= MIN_STACK_HEIGHT * sketch.em
            && body.w >= MIN_STACK_WIDTH * sketch.em * items.len() as f32;
        let room = body.top_part(MAX_ITEM_HEIGHT * sketch.em * items.len() as f32);
        let [names, bars] = room.columns(
            sketch.space.small,
            [sketch.column_for(&texts), Track::rest().at_least(THICK)],
        );

        // All items have the scale of the largest one, now or earlier.
        let highest = self.farthest_reaching(items.iter().copied(), largest);
        let reach = self.reach(highest);
        let share_for =
            |value: f64| (value / reach).max(0.0) as f32 * self.fullness(highest, reach);
        let mut tip = None;
        for (nth, (item, text)) in items.iter().zip(texts).enumerate() {
            let row = room.row(nth, items.len());
            let colour = eval.colour(*item);
            let share = share_for(eval.number(*item));
            let earlier = self.earlier(*item).map(share_for);
            let foot = if has_coins {
                let column = body.column(nth, items.len());
                let mut stack = stack_area(sketch, column, share);
                draw_coins(sketch, stack, colour);
                if let Some(earlier) = earlier {
                    let outline = stack_area(sketch, column, earlier);
                    sketch.rect(outline, CELL_CORNER * sketch.em, baseline_style());
                    stack = stack.union(outline);
                }
                let name =
                    Text::name(&item_name(eval, *item)).ink(colour).over(Text::new(&amount(*item)));
                sketch.label(name.optional(), Place::above(stack).within(column.w));
                stack.bottom_middle()
            } else {
                let bar = bars
                    .in_row(row)
                    .padded(0.0, row.h / 8.0)
                    .left_part((bars.w * share).max(THICK))
                    .moved_into(room);
                sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(colour));
                if let Some(w) = earlier.map(|share| bars.w * share).filter(|w| *w > THICK) {
                    sketch.rect(Area { w, ..bar }, CELL_CORNER * sketch.em, baseline_style());
                }
                sketch.label(text, Place::left_in(names.in_row(row)));
                bar.point(0.9, 1.0)
            };
            if *item == largest && tip.is_none() {
                tip = Some(foot);
            }
        }
        tip
    }
}
