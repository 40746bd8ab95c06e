//! A ledger: the effects of requests, as lines on a receipt.

use crate::sizes::HAIRLINE;
use crate::{Area, Em, Look, Path, Place, Sketch, Style, Text, WIRE, tint};
use draw::scene::Token;

/// A lower ledger has no teeth, to leave its lines more room.
const LEAST_WITH_TEETH: Em = Em(9.0);
const TOOTH: Em = Em(0.45);
const LOWEST_LINE: Em = Em(1.15);
const HIGHEST_LINE: Em = Em(2.6);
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
    /// A ruled slip of paper with a title, which shares its height among `wanted` lines as far as
    /// they stay legible. Returns the lines that it has.
    pub fn ledger(&mut self, area: Area, title: &str, remark: &str, wanted: usize) -> Vec<Area> {
        let tooth = if area.h < LEAST_WITH_TEETH * self.em { 0.0 } else { TOOTH * self.em };
        self.paper(area, tooth);
        let page = area.split_bottom(tooth).0.padded(PADDING * self.em, tooth / 2.0);
        let h =
            (page.h / (wanted + 1) as f32).min(HIGHEST_LINE * self.em).max(LOWEST_LINE * self.em);
        let line = |nth: usize| Area { y: page.y + h * nth as f32, h, ..page };

        let head = Text::name(title).then(Text::soft(remark).optional());
        self.label(head, Place::left_in(line(0).padded(PADDING * self.em, 0.0)));
        let lines: Vec<_> = (1..((page.h + 1.0) / h) as usize).map(line).collect();
        for line in &lines {
            self.line(
                line.point(0.04, 0.0),
                line.point(0.96, 0.0),
                Style::line(Token::Line, HAIRLINE),
            );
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
            if charge.look == Look::Plain { text } else { text.bold() }.small().ink(ink)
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
        let teeth = 2 * (area.w / (3.6 * tooth)) as usize;
        let corners = [area.bottom_left(), area.top_left(), area.top_right(), area.bottom_right()];
        let mut outline = Path::rounded(&corners, 8.0);
        for nth in (1..teeth).rev() {
            let raised = if nth % 2 == 1 { tooth } else { 0.0 };
            outline = outline.line_to(area.point(nth as f32 / teeth as f32, 1.0).up(raised));
        }
        self.path(&outline.close(), style);
    }
}
