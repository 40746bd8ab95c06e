//! Divides a part's card between its name, its remarks (such as “64% load”) and the drawing of its
//! machines, in the way that suits the card's shape.

use crate::model::{Kind, Part};
use draw::pen::truncate;
use draw::scene::Token;
use sketch::{Area, Em, Place, Sketch, Text, Track};

/// The height of a line where there is room, and at least.
const LINE: Em = Em(1.15);
const MIN_LINE_HEIGHT: Em = Em(0.95);
/// The height of the name's line in a card that has two lines for remarks.
const ROOMY_HEAD: Em = Em(1.5);
/// From these heights on, a card has its name on top, and one or two lines of remarks at its foot.
const LEAST_FOR_FOOT: [Em; 2] = [Em(4.4), Em(6.8)];
/// A narrower card has no room for a remark beside its machines.
const LEAST_FOR_SIDE: Em = Em(4.2);
/// From this width on, a low card has all its words beside its machines.
const LEAST_FOR_FLAT: Em = Em(9.0);
/// The share of a flat card that its words take.
const WORDS_SHARE: f32 = 0.62;
/// The width of a remark such as “64% load”, and of its number alone.
const REMARK_WIDTH: Em = Em(4.6);
const NUMBER_WIDTH: Em = Em(2.8);

pub struct Words {
    pub name: Area,
    /// The room that the words leave for the machines.
    pub inside: Area,
    remarks: Area,
    /// How many lines of remarks fit.
    lines: usize,
}

impl Words {
    pub fn new(sketch: &Sketch, card: Area, part: &Part, remarks: usize) -> Words {
        let em = sketch.em;
        let inner = card
            .inset((0.04 * card.shorter_side()).max(sketch.space.tiny).min(sketch.space.medium));
        let across = card.padded(sketch.space.small, 0.0);
        // A tall or narrow card: the name on top, the machines in the middle, remarks at the foot.
        let foot_lines = LEAST_FOR_FOOT.into_iter().filter(|least| inner.h >= *least * em).count();
        if foot_lines > 0 || inner.w < LEAST_FOR_SIDE * em {
            // Other parts keep a line free for remarks that come and go.
            let lines = if matches!(part.kind, Kind::Cache | Kind::Cdn) {
                foot_lines.min(remarks)
            } else {
                foot_lines
            };
            let (name, rest) = inner.split_top(if foot_lines > 1 { ROOMY_HEAD } else { LINE } * em);
            let (inside, remarks) = rest.split_bottom(LINE * em * lines as f32);
            return Words {
                name: across.in_row(name),
                inside: inside.inset(1.0),
                remarks: across.in_row(remarks),
                lines,
            };
        }
        // A low card of medium width: the name on top, and one remark to the right of the machines.
        let rows = (inner.h / (MIN_LINE_HEIGHT * em)) as usize;
        if inner.w < LEAST_FOR_FLAT * em && rows > 1 {
            let (name, rest) = inner.split_top(MIN_LINE_HEIGHT * em);
            let (inside, remarks) = rest.split_right((rest.w / 2.0).min(NUMBER_WIDTH * em));
            return Words { name: across.in_row(name), inside, remarks, lines: 1 };
        }
        // A flat card: the machines on the left, and the name above the remarks on the right.
        let name_width = sketch.width_of(&Text::name(&part.name).small());
        let least = if rows > 1 { name_width.max(REMARK_WIDTH * em) } else { name_width };
        let (left, words) = inner.split_right(least.max(WORDS_SHARE * inner.w));
        let (inside, _) = left.split_right(sketch.space.small);
        if rows > 1 {
            let lines = (rows - 1).min(remarks).min(2);
            let block = words.flattened_to(LINE * em * (lines + 1) as f32);
            let (name, remarks) = block.split_top(block.h / (lines + 1) as f32);
            return Words { name, inside, remarks, lines };
        }
        // A card of one line: the machines, the name and one remark side by side.
        let remark = Track::rest().at_least(NUMBER_WIDTH * em).optional();
        let tracks = [Track::share(0.0).at_least(name_width), remark];
        let [name, remarks] = words.in_row(card).columns(sketch.space.small, tracks);
        Words { name, inside, remarks, lines: 1 }
    }

    pub fn write(&self, sketch: &mut Sketch, name: &str, remarks: &[String], ink: Token) {
        let bold = Text::name(name).shrinking();
        if sketch.width_of(&bold.clone().small()) <= self.name.w + 1.0 {
            sketch.label(bold, Place::inside(self.name));
        } else {
            // A long name gets thin letters and the card's padding, before it is cut.
            let room = self.name.padded(-sketch.space.small, 0.0);
            sketch.label(
                Text::new(name).small().or(&truncate(name.into(), room.w, sketch.em)),
                Place::inside(room),
            );
        }
        for (index, remark) in remarks.iter().enumerate() {
            let line = if index < self.lines {
                self.remarks.row(index, self.lines)
            } else {
                Area::default()
            };
            // The first remark begins with the number that matters.
            let number = if index == 0 { remark.split(' ').next().unwrap_or_default() } else { "" };
            sketch.label(
                Text::soft(remark).or(number).ink(ink).optional_if(index > 0),
                Place::inside(line),
            );
        }
    }
}
