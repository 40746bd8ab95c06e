//! A ledger shows the effects of requests, such as payments, as lines on a paper receipt. It has a
//! title at the top, ruled lines below that, and a jagged lower edge.

use crate::sizes::HAIRLINE;
use crate::{Area, Em, Look, Path, Place, Sketch, Style, Text, WIRE, tint};
use draw::scene::Token;

/// A lower ledger has no teeth in its lower edge, to leave its lines more room.
const LEAST_WITH_TEETH: Em = Em(9.0);
const TOOTH: Em = Em(0.45);
const MIN_LINE_HEIGHT: Em = Em(1.15);
const MAX_LINE_HEIGHT: Em = Em(2.6);
const PADDING: Em = Em(0.45);

/// A line of a ledger.
#[derive(Clone, Debug)]
pub struct Charge<'a> {
    /// What was charged.
    pub text: Text,
    pub amount: &'a str,
    /// `Plain` for an ordinary charge, and `Charge::TWICE` for a duplicate.
    pub look: Look,
    /// The room before the words, in which the topic writes the charge's number or key.
    pub indent: f32,
}

impl Charge<'_> {
    pub const TWICE: Look = Look::Solid(Token::Red);

    /// The colour of the text in this line.
    pub fn ink(&self) -> Token {
        if let Look::Ghost(colour) = self.look { colour } else { self.look.text() }
    }
}

impl Sketch {
    /// Draws an empty ledger, and returns the areas of its lines. It makes room for `wanted` lines
    /// if they stay legible, and may have more if it is high.
    pub fn ledger(&mut self, area: Area, title: &str, remark: &str, wanted: usize) -> Vec<Area> {
        let tooth = if area.h < LEAST_WITH_TEETH * self.em { 0.0 } else { TOOTH * self.em };
        self.paper(area, tooth);

        let (above_teeth, _) = area.split_bottom(tooth);
        let page = above_teeth.padded(PADDING * self.em, tooth / 2.0);
        // Line 0 is the title.
        let even_share = page.h / (wanted + 1) as f32;
        let line_height = even_share.min(MAX_LINE_HEIGHT * self.em).max(MIN_LINE_HEIGHT * self.em);
        let line =
            |nth: usize| Area { y: page.y + line_height * nth as f32, h: line_height, ..page };

        let head = Text::name(title).then(Text::soft(remark).optional());
        self.label(head, Place::left_in(line(0).padded(PADDING * self.em, 0.0)));

        // The extra pixel keeps a rounding error from costing the last line.
        let line_count = ((page.h + 1.0) / line_height) as usize;
        let lines: Vec<Area> = (1..line_count).map(line).collect();
        let rule = Style::line(Token::Line, HAIRLINE);
        for line in &lines {
            self.line(line.point(0.04, 0.0), line.point(0.96, 0.0), rule);
        }
        lines
    }

    /// Fills a line of a ledger. Returns the area of its indent.
    pub fn charge(&mut self, line: Area, charge: Charge) -> Area {
        match charge.look {
            Look::Plain => {}
            Look::Tinted(colour) => self.rect(line.inset(1.0), 5.0, Style::filled(tint(colour))),
            look => self.rect(line.inset(1.0), 5.0, look.style()),
        }
        let ink = charge.ink();
        let styled = |text: Text| {
            let text = if charge.look == Look::Plain { text } else { text.bold() };
            text.small().ink(ink)
        };
        let amount = styled(Text::new(charge.amount));
        let (indent, rest) = line.padded(PADDING * self.em, 0.0).split_left(charge.indent);
        let (words, _) = rest.split_right(self.width_of(&amount) + self.space.small);
        self.label(amount, Place::right_in(rest));
        self.label(styled(charge.text), Place::left_in(words));
        indent
    }

    /// A slip of paper whose lower edge has teeth of this height.
    fn paper(&mut self, area: Area, tooth: f32) {
        let style = Style::filled(Token::Paper).outlined(WIRE, 1.3);
        if tooth == 0.0 {
            return self.rect(area, 6.0, style);
        }
        let corners = [area.bottom_left(), area.top_left(), area.top_right(), area.bottom_right()];
        let mut outline = Path::rounded(&corners, 8.0);
        // The lower edge runs from right to left, one step up and one down for each tooth.
        let steps = 2 * (area.w / (3.6 * tooth)) as usize;
        for step in (1..steps).rev() {
            let raised = if step % 2 == 1 { tooth } else { 0.0 };
            outline = outline.line_to(area.point(step as f32 / steps as f32, 1.0).up(raised));
        }
        self.path(&outline.close(), style);
    }
}
