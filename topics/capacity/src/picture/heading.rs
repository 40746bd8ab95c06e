//! The heading above a panel's shape: the line's name and value, its formula, and remarks on it. It
//! is measured before it is drawn, because the layout needs its height.

use super::plan::{Form, Panel, is_given};
use super::{Extra, Painter};
use crate::bottleneck::{Bottleneck, round_up};
use crate::formula::formula;
use crate::page;
use crate::quantity::Quantity;
use draw::scene::Token;
use sketch::sizes::LINE_HEIGHT;
use sketch::{Area, Place, Size, Sketch, Text};

/// On a desktop, the value is this many times larger than other text.
const VALUE_ON_DESK: f32 = 1.15;
const MOST_FORMULA_LINES: f32 = 2.0;

#[derive(Default)]
pub struct Heading {
    /// Each text with its distance from the top.
    texts: Vec<(Text, f32)>,
    pub height: f32,
    width: f32,
    /// 0 if it is aligned left, and 1 if it is aligned right.
    side: f32,
}

impl Heading {
    fn add(&mut self, sketch: &Sketch, text: Text, width: f32) {
        let height = sketch.height_of(&text, width) + sketch.space.small;
        self.width = self.width.max(sketch.width_of(&text).min(width));
        self.texts.push((text, self.height));
        self.height += height;
    }

    /// The part of `head` that the texts cover.
    pub fn area_in(&self, head: Area) -> Area {
        Area { x: head.x + (head.w - self.width) * self.side, w: self.width, ..head }
    }

    pub fn draw(self, sketch: &mut Sketch, area: Area) {
        for (text, top) in self.texts {
            sketch.label(text, Place::aligned_in(area.split_top(top).1, self.side, 0.0));
        }
    }
}

pub fn abbreviated(value: &str) -> String {
    value.replace(" million", "M").replace(" billion", "bn").replace(" trillion", "tn")
}

impl Painter<'_> {
    pub fn heading(
        &self,
        sketch: &Sketch,
        panel: &Panel,
        width: f32,
        has_formula: bool,
    ) -> Heading {
        let eval = self.eval;
        let line = panel.line;
        let side = if (panel.day().is_some() && self.world.is_example) || panel.is_joined_pipe() {
            1.0
        } else {
            0.0
        };
        let mut heading = Heading { side, ..Heading::default() };
        let colour = if matches!(panel.form, Form::Racks { .. } | Form::Blocks) {
            Token::Ink
        } else {
            eval.colour(line)
        };

        self.add_name_and_value(sketch, &mut heading, panel, width, colour);
        let is_calculated = eval.expression(line).is_some() && !eval.is_input(line);
        if has_formula && is_calculated && panel.includes.len() < 2 {
            self.add_formula(sketch, &mut heading, line, width);
        }
        if self.view.parts.has(Extra::Ranges)
            && let Some(range) = self.range(line)
        {
            let text =
                Text::new(&format!("90% range: {}", abbreviated(&range))).small().ink(colour);
            heading.add(sketch, text.wrapping(), width);
        }
        if let Some(found) = self.mistake(line) {
            let text = sketch.clipped(Text::soft(&found.said).ink(Token::Red), width);
            heading.add(sketch, text, width);
        }
        heading
    }

    /// Adds the line's name and value, in one row if they fit.
    fn add_name_and_value(
        &self,
        sketch: &Sketch,
        heading: &mut Heading,
        panel: &Panel,
        width: f32,
        colour: Token,
    ) {
        let eval = self.eval;
        let line = panel.line;
        let mut title = eval.title(line);
        let is_peak_unsaid =
            panel.is_joined_pipe() && self.is_at_peak(line) && !eval.is_called(line, &["peak"]);
        if is_peak_unsaid && title == eval.written_title(line) && sketch.size != Size::Phone {
            title = format!("peak {title}");
        }

        let has_no_value = eval.quantity(line) == Quantity::Faulty || eval.is_impossible(line);
        let words = if has_no_value { "no value".into() } else { eval.drawn_value(line) };
        let scale = if sketch.size == Size::Desk { VALUE_ON_DESK } else { 1.0 };
        let mut value = Text::name(&words).scaled(scale).ink(colour);
        if sketch.width_of(&value) > width {
            value = sketch.clipped(Text::name(&abbreviated(&words)).small().ink(colour), width);
        }

        // “47 servers” needs no name “servers” before it.
        let name =
            sketch.clipped_among(&title, &eval.panel_titles(), width, &Text::new).ink(Token::Soft);
        let says_name = words
            .rsplit_once('\u{a0}')
            .is_some_and(|(_, unit)| unit == title || estimate::plural(unit) == title);
        if !says_name {
            let both = name.clone().then(value.clone());
            if sketch.width_of(&both) <= width {
                value = both;
            } else {
                heading.add(sketch, name, width);
            }
        }

        let is_left_aligned = heading.side == 0.0;
        if is_left_aligned && let Some(previous) = self.world.previous(line) {
            value = value.then(Text::soft(&format!("was {previous}")).optional());
        } else if eval.whole_machines(line).is_some() {
            let need = estimate::number::words(eval.number(line));
            value = value
                .then(Text::soft(&format!("rounded up from {need}")).or("rounded up").optional());
        } else if self.world.plays && self.is_bare_need(panel) {
            value = value.then(Text::soft("with no headroom or spares").or("no spares").optional());
        }
        heading.add(sketch, value, width);
    }

    /// Adds the line's formula, unless it has nested brackets or is too long.
    fn add_formula(&self, sketch: &Sketch, heading: &mut Heading, line: usize, width: f32) {
        let calculation = self.calculation(line);
        let is_nested = calculation.split(')').any(|part| part.matches('(').count() > 1);
        let text = Text::soft(&calculation).wrapping().optional();
        let most_height = LINE_HEIGHT * sketch.em * MOST_FORMULA_LINES;
        if !is_nested && sketch.height_of(&text, width) <= most_height {
            heading.add(sketch, text, width);
        }
    }

    /// Whether a panel shows servers that are only just enough for their bottleneck.
    fn is_bare_need(&self, panel: &Panel) -> bool {
        let is_only_rounded = |bottleneck: Bottleneck| {
            round_up(self.eval.number(bottleneck.binding)) == self.eval.number(panel.line)
        };
        let is_racks = matches!(panel.form, Form::Racks { .. });
        is_racks
            && Bottleneck::of(self.eval, panel.line).is_some_and(|bottleneck| {
                bottleneck.is_reached(self.eval) && is_only_rounded(bottleneck)
            })
    }

    /// A line's formula, with the values of the inputs that have no panel.
    pub fn calculation(&self, line: usize) -> String {
        let eval = self.eval;
        let inlined = |used| {
            is_given(eval, used)
                && eval.is_known(used)
                && self.panels.iter().all(|panel| panel.line != used)
        };
        let text = formula(eval, line, &inlined).replace(" / ", " ÷ ");
        match text
            .strip_prefix("ceil(")
            .and_then(|rest| rest.strip_suffix(')'))
            .filter(|inner| !inner.contains('('))
        {
            Some(rounded) => format!("= {rounded}, rounded up"),
            None => format!("= {text}"),
        }
    }

    /// The 90% range of a calculated line, once it is sampled.
    pub fn range(&self, line: usize) -> Option<String> {
        let spread = self.samples.spread(self.eval, line)?;
        let is_result = self.eval.is_known(line) && !self.eval.is_input(line);
        if is_result { Some(page::range(self.eval, line, spread)) } else { None }
    }
}
