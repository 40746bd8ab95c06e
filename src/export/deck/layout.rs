//! Lays out an exported slide: the positions and font sizes of its texts, tables, picture and
//! question. Text that does not fit shrinks, and is never cut.

use super::page::{
    Area, BODY, CELL_PADDING, MARGIN, Mark, PADDING, QUESTION, Role, Row, SUBTITLE, Slot,
    TEXT_WIDTH, Table, TextBox, WIDTH,
};
use super::text::{self, Paragraph, Span};
use crate::slides::{self, Kind, LEAST_TEXT_PX, OPTION_PX, PICTURE_AT, PROMPT_PX, Slide};
use draw::scene::{Face, Scene};
use teaching::algorithm::Rules;
use teaching::prose::blocks::{Block, blocks};

/// PowerPoint has no font size below one point.
const LEAST_SIZE: f32 = 2.0;
const GAP: f32 = 14.0;
/// At this size, no line of an algorithm's rules has to wrap.
const RULES: Slot = Slot { size: 28.0, ..BODY };
/// Above and below the text of an option.
const OPTION_PADDING: f32 = 11.0;
/// A question with its options leaves the rest to the picture.
const MOST_STRIP_HEIGHT: f32 = 220.0;

/// The result of `attempt` for the largest font size that `fits`.
fn shrunk<T>(usual: f32, attempt: impl Fn(f32) -> T, fits: impl Fn(&T) -> bool) -> T {
    let sizes = (LEAST_SIZE as u16..=usual as u16).rev().map(f32::from);
    sizes.map(&attempt).find(fits).unwrap_or_else(|| attempt(LEAST_SIZE))
}

/// A text box whose font is as large as fits into the slot.
pub fn fitted_text_box(
    role: Role,
    Slot { area, size }: Slot,
    paragraphs: Vec<Paragraph>,
) -> TextBox {
    let size = shrunk(
        size,
        |size| size,
        |size| text::height(&paragraphs, area.width, *size, role.face()) <= area.height,
    );
    TextBox { role, area, size, paragraphs }
}

/// Centres a picture between the title and `bottom`, as large as it fits.
pub fn picture_area(scene: &Scene, bottom: f32) -> Area {
    let (_, top) = PICTURE_AT;
    let room = bottom - top;
    let scale = (TEXT_WIDTH / scene.width).min(room / scene.height);
    let [width, height] = [scene.width, scene.height].map(|length| (length * scale).max(1.0));
    Area { x: (WIDTH - width) / 2.0, y: top + (room - height) / 2.0, width, height }
}

enum Section {
    Text(Vec<Paragraph>),
    Table(Vec<Vec<Paragraph>>),
}

/// Whether this Markdown fits on one slide of this kind, in type that a room can read.
pub fn is_readable(kind: Kind, markdown: &str) -> bool {
    let room = if kind == Kind::Title { SUBTITLE.area } else { BODY.area };
    let (_, _, bottom) = stack_sections(&sections(markdown), LEAST_TEXT_PX);
    bottom - BODY.area.y <= room.height
}

fn sections(markdown: &str) -> Vec<Section> {
    let mut sections = Vec::new();
    for block in blocks(markdown) {
        match (&block, sections.last_mut()) {
            (Block::Table(rows), _) => sections.push(Section::Table(cells(rows))),
            (_, Some(Section::Text(paragraphs))) => paragraphs.extend(text::paragraphs_of(&block)),
            _ => sections.push(Section::Text(text::paragraphs_of(&block))),
        }
    }
    sections
}

/// The Markdown of a text slide, under the paragraphs of `lead`.
pub fn body(lead: Vec<Paragraph>, markdown: &str) -> (Vec<TextBox>, Vec<Table>) {
    let mut sections = sections(markdown);
    if !lead.is_empty() {
        sections.insert(0, Section::Text(lead));
    }
    let (mut texts, tables, _) = shrunk(
        BODY.size,
        |size| stack_sections(&sections, size),
        |(_, _, bottom)| *bottom <= BODY.area.bottom(),
    );
    // A single text gets the whole placeholder, so that a teacher can add to it.
    if let ([only], []) = (&mut texts[..], &tables[..]) {
        only.area = BODY.area;
    }
    (texts, tables)
}

/// An algorithm's rules in readable type, with one box for each page. A handler stays in one piece
/// if a page can hold it.
pub fn rules(rules: &Rules) -> Vec<TextBox> {
    let paragraphs = |lines: &[String]| text::paragraphs_of_code(lines.iter().map(String::as_str));
    let fits = |lines: &[String]| {
        let Area { width, height, .. } = BODY.area;
        text::height(&paragraphs(lines), width, LEAST_TEXT_PX, Role::Body.face()) <= height
    };

    let mut pages: Vec<Vec<String>> = Vec::new();
    for section in &rules.sections {
        let lines = section.plain_lines();
        let piece_length = if fits(&lines) { lines.len() } else { 1 };
        for piece in lines.chunks(piece_length) {
            match pages.last_mut() {
                Some(page) if fits(&[page.as_slice(), piece].concat()) => {
                    page.extend_from_slice(piece)
                }
                _ => pages.push(piece.to_vec()),
            }
        }
    }

    let sized_to_fit = |lines: &Vec<String>| fitted_text_box(Role::Body, RULES, paragraphs(lines));
    pages.iter().map(sized_to_fit).collect()
}

/// All rows get the same number of cells, and the head is bold.
fn cells(rows: &[Vec<&str>]) -> Vec<Vec<Paragraph>> {
    let columns = rows.iter().map(Vec::len).max().unwrap_or(0).max(1);
    let row = |cells: &Vec<&str>| {
        (0..columns)
            .map(|index| Paragraph::marked_up(cells.get(index).unwrap_or(&"")))
            .collect::<Vec<_>>()
    };
    let mut all: Vec<_> = rows.iter().map(row).collect();
    for span in all.iter_mut().take(1).flatten().flat_map(|cell| &mut cell.spans) {
        span.style.is_bold = true;
    }
    all
}

/// The sections one below the other, and where the last one ends.
fn stack_sections(sections: &[Section], size: f32) -> (Vec<TextBox>, Vec<Table>, f32) {
    let mut texts = Vec::new();
    let mut tables = Vec::new();
    let mut top = BODY.area.y;
    for section in sections {
        let area = match section {
            Section::Text(paragraphs) => {
                let role = if texts.is_empty() { Role::Body } else { Role::MoreText };
                let area =
                    Area::across(top, text::height(paragraphs, TEXT_WIDTH, size, role.face()));
                texts.push(TextBox { role, area, size, paragraphs: paragraphs.clone() });
                area
            }
            Section::Table(rows) => {
                let table = table(rows, top, size);
                let area = table.area;
                tables.push(table);
                area
            }
        };
        top = area.bottom() + size;
    }
    (texts, tables, top - size)
}

fn table(rows: &[Vec<Paragraph>], top: f32, size: f32) -> Table {
    // The square root keeps a column of long texts from squeezing the others.
    let weight = |column: usize| {
        let widths =
            rows.iter().filter_map(|row| row.get(column)).map(|cell| cell.width(size, Face::Serif));
        widths.fold(size, f32::max).sqrt()
    };
    let weights: Vec<_> = (0..rows.first().map_or(0, Vec::len)).map(weight).collect();
    let total: f32 = weights.iter().sum();
    let column_widths: Vec<_> = weights.iter().map(|weight| TEXT_WIDTH * weight / total).collect();
    let row = |cells: &Vec<Paragraph>| {
        let heights = cells
            .iter()
            .zip(&column_widths)
            .map(|(cell, width)| cell.height(width - PADDING, size, Face::Serif));
        Row {
            height: heights.fold(0.0, f32::max) + 2.0 * CELL_PADDING * size,
            cells: cells.clone(),
        }
    };
    let rows: Vec<_> = rows.iter().map(row).collect();
    Table {
        area: Area::across(top, rows.iter().map(|row| row.height).sum()),
        size,
        column_widths,
        rows,
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Reveal {
    Before,
    After,
}

/// The strip below a picture: the question, and its options or its answer.
pub struct QuestionStrip<'a> {
    slide: &'a Slide,
    /// The font sizes as a fraction of the usual ones.
    scale: f32,
    prompt: Area,
    options: Vec<Area>,
}

impl<'a> QuestionStrip<'a> {
    pub fn of(slide: &'a Slide) -> QuestionStrip<'a> {
        let attempt = |size| {
            let scale = size / PROMPT_PX;
            QuestionStrip::on_one_line(slide, scale)
                .unwrap_or_else(|| QuestionStrip::with_options_below(slide, scale))
        };
        shrunk(PROMPT_PX, attempt, |strip| {
            QUESTION.area.bottom() - strip.prompt.y <= MOST_STRIP_HEIGHT
        })
    }

    /// Puts the options to the right of the question. `None` if the question would have too little
    /// room.
    fn on_one_line(slide: &'a Slide, scale: f32) -> Option<QuestionStrip<'a>> {
        let widths = option_widths(slide, scale);
        let prompt = Area {
            width: TEXT_WIDTH - widths.iter().map(|width| width + GAP).sum::<f32>(),
            ..QUESTION.area
        };
        let fits = prompt.width > 0.0 && prompt_height(slide, prompt.width, scale) <= prompt.height;
        if !fits {
            return None;
        }

        let height = option_height(slide, TEXT_WIDTH, scale);
        let top = prompt.y + (prompt.height - height) / 2.0;
        let options = row(&widths, MARGIN + prompt.width + GAP, top, height);
        Some(QuestionStrip { slide, scale, prompt, options })
    }

    /// Puts the options below the question: in one row, or else in two columns.
    fn with_options_below(slide: &'a Slide, scale: f32) -> QuestionStrip<'a> {
        let mut widths = option_widths(slide, scale);
        let mut columns = widths.len().max(1);
        if widths.iter().map(|width| width + GAP).sum::<f32>() - GAP > TEXT_WIDTH {
            columns = columns.min(2);
            widths.fill((TEXT_WIDTH + GAP) / columns as f32 - GAP);
        }
        let height = option_height(slide, widths.iter().copied().fold(0.0, f32::max), scale);
        // The rows end at the bottom of the strip, which grows upwards.
        let row_count = widths.len().div_ceil(columns);
        let first_row = QUESTION.area.bottom() + GAP - row_count as f32 * (height + GAP);
        let rows = widths.chunks(columns).enumerate();
        let options = rows.flat_map(|(index, widths)| {
            row(widths, MARGIN, first_row + index as f32 * (height + GAP), height)
        });
        let prompt_height = prompt_height(slide, TEXT_WIDTH, scale);
        let prompt = Area::across(first_row - GAP - prompt_height, prompt_height);
        QuestionStrip { slide, scale, prompt, options: options.collect() }
    }

    /// Where the room for the picture ends.
    pub fn top(&self) -> f32 {
        let is_empty = self.slide.prompt.is_empty() && self.options.is_empty();
        if is_empty { QUESTION.area.bottom() } else { self.prompt.y - GAP / 2.0 }
    }

    pub fn texts(&self, reveal: Reveal) -> Vec<TextBox> {
        let mut texts = Vec::new();
        if !self.slide.prompt.is_empty() {
            texts.push(TextBox {
                role: Role::Body,
                area: self.prompt,
                size: PROMPT_PX * self.scale,
                paragraphs: Paragraph::plain_lines(&self.slide.prompt),
            });
        }
        for ((mark, words), &area) in options(self.slide, reveal).into_iter().zip(&self.options) {
            let size = OPTION_PX * self.scale;
            texts.push(TextBox { role: Role::Option(mark), area, size, paragraphs: vec![words] });
        }
        texts
    }
}

/// The options with their marks. A question without options shows its answer as the only one.
fn options(slide: &Slide, reveal: Reveal) -> Vec<(Mark, Paragraph)> {
    let right = |words| (Mark::Right, right_option(words));
    if slide.options.is_empty() {
        let has_answer = reveal == Reveal::After && !slide.answer.is_empty();
        return if has_answer { vec![right(&slide.answer)] } else { Vec::new() };
    }
    let option = |(index, words): (usize, &&'static str)| {
        let lettered = Paragraph::of([
            Span::bold(&format!("{}\u{2002}", slides::letter(index))),
            Span::plain(words),
        ]);
        match reveal {
            Reveal::Before => (Mark::Open, lettered),
            Reveal::After if slide.right == Some(index) => right(words),
            Reveal::After => (Mark::Wrong, lettered),
        }
    };
    slide.options.iter().enumerate().map(option).collect()
}

fn right_option(words: &str) -> Paragraph {
    Paragraph::of([Span::bold(&format!("✓\u{2002}{words}"))])
}

/// Each option is measured as if it were the right one. Otherwise, its size would give the answer
/// away.
fn measured_options(slide: &Slide) -> impl Iterator<Item = Paragraph> {
    let answer =
        Some(slide.answer.as_str()).filter(|answer| !answer.is_empty() && slide.options.is_empty());
    slide.options.iter().copied().chain(answer).map(right_option)
}

fn option_widths(slide: &Slide, scale: f32) -> Vec<f32> {
    measured_options(slide)
        .map(|words| words.width(OPTION_PX * scale, Face::Sans).ceil() + PADDING + 1.0)
        .collect()
}

/// The height of the highest option, if each is `width` wide.
fn option_height(slide: &Slide, width: f32, scale: f32) -> f32 {
    let heights = measured_options(slide)
        .map(|words| words.height(width - PADDING, OPTION_PX * scale, Face::Sans));
    heights.fold(0.0, f32::max) + 2.0 * OPTION_PADDING * scale
}

fn prompt_height(slide: &Slide, width: f32, scale: f32) -> f32 {
    text::height(&Paragraph::plain_lines(&slide.prompt), width, PROMPT_PX * scale, Face::Serif)
}

fn row(widths: &[f32], left: f32, y: f32, height: f32) -> Vec<Area> {
    let mut x = left;
    let place = |&width: &f32| {
        let area = Area { x, y, width, height };
        x += width + GAP;
        area
    };
    widths.iter().map(place).collect()
}
