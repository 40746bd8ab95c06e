//! Draws the requirements of a system design. At the top, a user's speech bubble lists what the
//! system does. Below it is an icon with a caption for each quality that it promises, and at the
//! bottom a line says what is left out.

use crate::icons::Icon;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, PILL_HEIGHT};
use sketch::{Area, Em, Path, Place, Sketch, Style, Text, Track, hue};

const MAX_WISHES_WIDTH: Em = Em(32.0);
const MAX_TEXT_SCALE: f32 = 1.2;

/// Each list has at most three entries of at most 44 characters, so that all fit on a phone.
pub struct Brief {
    /// What users can do.
    pub does: &'static [&'static str],
    /// How well: speed, scale, and what must never happen.
    pub promises: &'static [(Icon, &'static str)],
    pub leaves_out: &'static [&'static str],
}

impl Brief {
    pub(crate) fn draw(&self, sketch: &mut Sketch, area: Area) {
        let wishes = Track::rest().at_least(PILL_HEIGHT * sketch.em * self.does.len() as f32);
        let tracks = [wishes, Track::share(2.0), sketch.lines(3), sketch.lines(2)];
        let [wishes, emblems, captions, foot] = area.rows(sketch.space.medium, tracks);
        self.draw_wishes(sketch, wishes.narrowed_to(MAX_WISHES_WIDTH * sketch.em));

        let scale = (area.w / (MAX_WISHES_WIDTH * sketch.em)).min(MAX_TEXT_SCALE);
        for (index, (icon, words)) in self.promises.iter().enumerate() {
            let column = emblems.column(index, self.promises.len()).padded(sketch.space.small, 0.0);
            icon(sketch, column.inset(sketch.space.medium).fitted(1.0), hue(index));
            let caption = Text::name(words).scaled(scale).ink(hue(index)).wrapping().shrinking();
            sketch.label(caption, Place::aligned_in(column.in_row(captions), 0.5, 0.0));
        }

        let left_out = format!("Left out: {}.", self.leaves_out.join(". "));
        sketch.label(Text::soft(&left_out).wrapping(), Place::inside(foot));
    }

    /// A person, and a speech bubble with the entries of `does`.
    fn draw_wishes(&self, sketch: &mut Sketch, area: Area) {
        let [user, tip, bubble] =
            area.columns(0.0, [Track::share(4.0), Track::rest(), Track::share(30.0)]);
        let ground = Style::filled(Token::Wash);
        sketch.person(user.middle(), user.shorter_side(), Token::Soft);
        sketch.path(&Path::in_area(tip, &[(1.1, 0.3), (0.0, 0.45), (1.1, 0.6)]).close(), ground);
        sketch.rect(bubble, CARD_CORNER * sketch.em, ground);
        for (index, wish) in self.does.iter().enumerate() {
            let line = bubble.inset(sketch.space.medium).row(index, self.does.len());
            sketch.label(Text::new(wish).shrinking(), Place::left_in(line));
        }
    }
}
