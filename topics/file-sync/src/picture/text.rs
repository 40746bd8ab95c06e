//! Draws a short text on the laptop above its old version on the server. Each chunk is a card, with
//! a bar for each byte. Ribbons join equal chunks, and an arrow marks each chunk that is uploaded.
//! A frame (the "window") shows the bytes that the method is looking at.

use super::pieces::{NEW, draw_laptop, old_colour};
use super::{Extra, hashes};
use crate::actions::insertions;
use crate::model::cuts::WINDOW;
use crate::model::delta::Source;
use crate::model::rolling::Checksum;
use crate::model::store::ChunkHash;
use crate::run::Run;
use crate::run::text::{Editor, OLD, Phase};
use crate::settings::Method;
use crate::subjects::{SERVER, device};
use draw::scene::{Ink, Token};
use explainer::View;
use explainer::words::count;
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, MARK_ARM, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, faded};
use std::ops::Range;
use steps::Moment;

const GUTTER: Em = Em(6.4);
const MIN_CARD_HEIGHT: Em = Em(2.8);
const MAX_CARD_HEIGHT: Em = Em(7.5);
const MAX_SIGN_HEIGHT: Em = Em(2.6);
const CORNER: Em = Em(0.4);
/// A narrower byte has no room for its own letter.
const LETTER_WIDTH_PX: f32 = 11.5;
/// A bar's width, as a share of its byte's.
const BAR_SHARE: f32 = 0.55;
const LAPTOP_ASPECT: f32 = 1.6;
/// The outline of an upload: an arrow as wide as its bytes.
const ARROW: [(f32, f32); 7] =
    [(0.18, 0.0), (0.82, 0.0), (0.82, 0.6), (0.94, 0.6), (0.5, 0.92), (0.06, 0.6), (0.18, 0.6)];
const RIBBON_ALPHA: u8 = 28;
const LARGE_WORDS: f32 = 1.15;
/// In bytes.
const MAX_PHRASE_LENGTH: usize = 20;

pub struct Layout {
    /// Left of everything else, for names. A phone has none.
    pub gutter: Area,
    note: Area,
    pub plot: Area,
    heading: Area,
    pub new: Area,
    wire: Area,
    old: Area,
    footing: Area,
    byte_width: f32,
}

impl Layout {
    pub fn new(sketch: &Sketch, view: &View, method: Method, editor: &Editor) -> Layout {
        let is_phone = sketch.size == Size::Phone;
        let has_plot = !view.parts.has(Extra::Matching);
        let has_server = !view.parts.has(Extra::Cutting);
        let note_row = sketch.note_row(if is_phone { 2 } else { 1 });
        let [note, room] = sketch.stage().rows(sketch.space.medium, [note_row, Track::rest()]);
        let gutter = Track::fixed(GUTTER * sketch.em).only_if(!is_phone);
        let [gutter, room] = room
            .padded(sketch.space.tiny, 0.0)
            .columns(sketch.space.medium, [gutter, Track::rest()]);
        let plot = match method {
            Method::Content => Track::share(1.7).only_if(has_plot),
            _ => sketch.lines(if is_phone { 1 } else { 2 }).only_if(method == Method::Rsync),
        };
        let card = || {
            Track::share(1.0)
                .at_least(MIN_CARD_HEIGHT * sketch.em)
                .at_most(MAX_CARD_HEIGHT * sketch.em)
        };
        let heading = Track::fixed(LINE_HEIGHT * sketch.em + 2.0 * sketch.space.small);
        let wire = Track::share(1.1).only_if(has_server);
        let footing = if is_phone { sketch.lines(1) } else { Track::fixed(sketch.space.medium) };
        let [plot, heading, new, wire, old, footing] =
            room.rows(0.0, [plot, heading, card(), wire, card().only_if(has_server), footing]);
        let byte_width = room.w / editor.new.len().max(OLD.len()) as f32;
        Layout { gutter, note, plot, heading, new, wire, old, footing, byte_width }
    }

    /// The left edge of a byte.
    pub fn x(&self, position: usize) -> f32 {
        self.new.x + position as f32 * self.byte_width
    }

    fn span(&self, row: Area, bytes: &Range<usize>) -> Area {
        Area { x: self.x(bytes.start), w: bytes.len() as f32 * self.byte_width, ..row }
    }
}

/// What a card shows of a file.
#[derive(Clone, Copy)]
struct Content<'a> {
    bytes: &'a [u8],
    is_typed: &'a [bool],
}

struct Picture<'a> {
    layout: Layout,
    editor: &'a Editor,
    method: Method,
    has_letters: bool,
    has_hashes: bool,
}

pub fn draw(sketch: &mut Sketch, editor: &Editor, moment: &Moment<Run>, view: &View) {
    let settings = &moment.after.settings;
    let layout = Layout::new(sketch, view, settings.method, editor);
    let has_letters = view.parts.has(Extra::Letters) && layout.byte_width >= LETTER_WIDTH_PX;
    let has_hashes = !view.parts.has(Extra::Matching);
    let picture = Picture { layout, editor, method: settings.method, has_letters, has_hashes };
    picture.draw_names(sketch);
    let has_server = !picture.layout.old.is_empty();
    if has_server {
        picture.draw_ribbons(sketch);
        picture.draw_old_version(sketch);
    }

    picture.draw_new_version(sketch);
    let length = editor.new.len();
    let window = match (&editor.phase, settings.method) {
        (_, Method::Whole) => None,
        (Phase::Comparing(window), _) => Some(window.clone()),
        (Phase::Edited, Method::Content) => Some(0..WINDOW.min(length)),
        (Phase::Edited, Method::Rsync) => Some(0..settings.text_chunk.min(length)),
        (_, Method::Content) => Some(length.saturating_sub(WINDOW)..length),
        (_, Method::Rsync) => editor
            .delta
            .pieces
            .iter()
            .rfind(|piece| piece.source != Source::Upload)
            .map(|last_match| last_match.bytes.clone()),
        (_, Method::Fixed) => None,
    };

    let mut cut = None;
    if let Some(window) = window {
        if settings.method == Method::Content && !picture.layout.plot.is_empty() {
            cut = hashes::draw(
                sketch,
                &picture.layout,
                &editor.new.as_bytes()[..window.end],
                settings.cut_line,
                view,
            );
        }
        if !editor.has_uploaded() || !has_server || settings.method == Method::Rsync {
            picture.draw_window(sketch, window);
        }
    }

    if editor.has_uploaded() && has_server {
        picture.draw_uploads(
            sketch,
            if editor.phase == Phase::Uploading { moment.motion() } else { 1.0 },
        );
    }
    match cut {
        Some(cut) if !has_server => sketch.note(
            picture.layout.note,
            Text::note("A hash below the threshold makes a cut."),
            cut,
        ),
        _ => picture.draw_note(sketch, &moment.after.note),
    }
}

impl Picture<'_> {
    /// The top of the first byte that the reader has typed, if a line can reach it.
    fn edit(&self) -> Option<Point> {
        let first = self.editor.is_typed.iter().position(|is_typed| *is_typed)?;
        self.layout
            .plot
            .is_empty()
            .then(|| self.layout.span(self.layout.new, &(first..first + 1)).top_middle())
    }

    fn draw_note(&self, sketch: &mut Sketch, words: &str) {
        match self.edit() {
            Some(edit) => sketch.note(
                self.layout.note,
                Text::note(&format!("{} here. {words}", self.editor.change())).or(words),
                edit,
            ),
            None => sketch.label(Text::note(words), Place::inside(self.layout.note)),
        }
    }

    fn draw_names(&self, sketch: &mut Sketch) {
        let Layout { gutter, heading, new, old, footing, .. } = self.layout;
        sketch.hit_area(new, device(0), "Laptop");
        if old.is_empty() {
            return sketch
                .label(Text::name("the file").optional(), Place::inside(gutter.in_row(new)));
        }

        sketch.hit_area(old, SERVER, "Server");
        if gutter.is_empty() {
            let side = if self.edit().is_some_and(|edit| edit.x < new.point(0.2, 0.0).x) {
                1.0
            } else {
                0.0
            };
            sketch.label(Text::name("laptop"), Place::aligned_in(heading, side, 0.5));
            return sketch.label(
                Text::name("server"),
                Place::aligned_in(footing.moved(0.0, sketch.space.small), side, 0.5),
            );
        }

        let name = |sketch: &mut Sketch, row: Area, name: &str, version: &str| {
            let words = gutter
                .in_row(row)
                .bottom_middle()
                .up(LINE_HEIGHT * sketch.em - sketch.space.medium);
            sketch.label(Text::name(name).over(Text::soft(version)), Place::at(words));
            let height = (MAX_SIGN_HEIGHT * sketch.em).min(row.h / 2.0);
            Area::around(
                words.up(LINE_HEIGHT * sketch.em + sketch.space.small + height / 2.0),
                gutter.w,
                height,
            )
        };
        let sign = name(sketch, new, "laptop", "new version");
        draw_laptop(sketch, sign.fitted(LAPTOP_ASPECT));
        let sign = name(sketch, old, "server", "old version");
        sketch.server(sign.fitted(1.2), Look::Plain);
    }

    fn draw_ribbons(&self, sketch: &mut Sketch) {
        let layout = &self.layout;
        let delta = &self.editor.delta;
        for piece in delta.pieces.iter().filter(|piece| piece.bytes.end <= self.editor.decided) {
            let Source::Old(index) = piece.source else { continue };
            let [from, to] = [&piece.bytes, &delta.old_chunks[index]]
                .map(|bytes| layout.span(layout.wire, bytes).padded(sketch.space.tiny, 0.0));
            let outline = Path::through([from.top_left(), from.left_middle()])
                .sweep_upright_to(to.bottom_left())
                .line_to(to.bottom_right())
                .sweep_upright_to(from.right_middle())
                .line_to(from.top_right());
            sketch.path(
                &outline.close(),
                Style::filled(Ink::with_alpha(old_colour(index), RIBBON_ALPHA)),
            );
            let equals = Area::around(
                from.point(0.5, 0.35),
                sketch.em.min(from.w / 2.0),
                MARK_ARM * sketch.em,
            );
            for share in [0.0, 1.0] {
                sketch.line(
                    equals.point(0.0, share),
                    equals.point(1.0, share),
                    Style::line(old_colour(index), MEDIUM),
                );
            }
        }
    }

    fn draw_old_version(&self, sketch: &mut Sketch) {
        let delta = &self.editor.delta;
        for (index, chunk) in delta.old_chunks.iter().enumerate() {
            let is_unused = self.editor.has_uploaded()
                && delta.pieces.iter().all(|piece| piece.source != Source::Old(index));
            let content = Content { bytes: &OLD.as_bytes()[chunk.clone()], is_typed: &[] };
            let look = Look::Tinted(if is_unused { Token::Soft } else { old_colour(index) });
            self.draw_card(
                sketch,
                self.layout.span(self.layout.old, chunk),
                content,
                look,
                self.title(content),
            );
        }
    }

    fn draw_new_version(&self, sketch: &mut Sketch) {
        let editor = self.editor;
        let layout = &self.layout;
        for piece in &editor.delta.pieces {
            let is_decided = piece.bytes.end <= editor.decided;
            let look = match piece.source {
                _ if !is_decided => Look::Ghost(Token::Soft),
                Source::Old(index) => Look::Tinted(old_colour(index)),
                Source::Upload | Source::Earlier(_) => Look::Tinted(NEW),
            };

            // Only fixed cuts are known before the window has passed.
            let is_uncut = !is_decided && self.method != Method::Fixed;
            let bytes =
                piece.bytes.start..if is_uncut { editor.new.len() } else { piece.bytes.end };
            let content = self.content(&bytes);
            let is_named =
                is_decided && (self.method == Method::Fixed || piece.source != Source::Upload);
            let title =
                self.title(content).map(|title| if is_named { title } else { Text::new("") });
            self.draw_card(sketch, layout.span(layout.new, &bytes), content, look, title);
            if is_uncut {
                break;
            }
        }

        for (word, button) in insertions(editor) {
            sketch.action_button(layout.span(layout.new, &word), &button.label, &button.act);
        }
    }

    fn draw_window(&self, sketch: &mut Sketch, window: Range<usize>) {
        let layout = &self.layout;
        let frame = layout.span(layout.new, &window).padded(0.0, -sketch.space.small);
        // The words of a chunk do not line up with its bytes, so the frame stays above them.
        let is_chunk = self.method != Method::Content && window.end <= self.editor.decided;
        let frame = if self.has_letters || is_chunk {
            frame
        } else {
            frame.top_part(frame.h - LINE_HEIGHT * sketch.em - 2.0 * sketch.space.small - MEDIUM)
        };
        sketch.rect(frame, CELL_CORNER * sketch.em, Style::line(Token::Ink, THICK));
        if self.method == Method::Content {
            sketch.label(
                Text::name("window").optional(),
                Place::at(frame.in_row(layout.heading).middle().up(sketch.space.tiny)),
            );
        } else if self.method == Method::Rsync {
            let text = Text::name("window:").then(Text::new(&self.calculation(window)));
            let area =
                sketch.area_of(&text, frame.in_row(layout.plot).middle()).moved_into(layout.plot);
            sketch.label(text, Place::at(area.middle()));
            let foot = frame.point(0.9, 0.0);
            sketch.line_behind_labels(
                Point::new(foot.x, area.bottom()),
                foot,
                Style::line(Token::Ink, HAIRLINE),
            );
        }
    }

    /// The window's sum, and how it follows from the one before if the window has slid by one byte.
    fn calculation(&self, Range { start, end }: Range<usize>) -> String {
        let bytes = self.editor.new.as_bytes();
        let sum = Checksum::of(&bytes[start..end]).sum;
        let is_full =
            self.editor.delta.old_chunks.first().is_some_and(|chunk| chunk.len() == end - start);
        let has_slid = start > 0
            && self.editor.delta.uploads().any(|piece| piece.bytes.contains(&(start - 1)));
        if !is_full || !has_slid {
            return format!("sum {sum}");
        }

        let named = |byte: u8| {
            if byte == b' ' {
                format!("{byte} (space)")
            } else {
                format!("{byte} ({})", letter(byte))
            }
        };
        let before = Checksum::of(&bytes[start - 1..end - 1]).sum;
        format!("sum {before} − {} + {} = {sum}", named(bytes[start - 1]), named(bytes[end - 1]))
    }

    fn draw_uploads(&self, sketch: &mut Sketch, motion: f32) {
        let wire = self.layout.wire.padded(0.0, sketch.space.small);
        for piece in self.editor.delta.uploads() {
            let lane = self.layout.span(wire, &piece.bytes).top_part(motion * wire.h);
            sketch.path(&Path::in_area(lane, &ARROW).close(), Style::filled(faded(NEW)));
            let size =
                Text::name(&count(piece.bytes.len(), "byte")).scaled(LARGE_WORDS).shrinking();
            sketch.label(size.optional(), Place::inside(lane.scaled(0.5)));
        }
    }

    fn content(&self, bytes: &Range<usize>) -> Content<'_> {
        Content {
            bytes: &self.editor.new.as_bytes()[bytes.clone()],
            is_typed: &self.editor.is_typed[bytes.clone()],
        }
    }

    /// The number by which the method recognises a chunk.
    fn title(&self, content: Content) -> Option<Text> {
        let (name, value) = match self.method {
            Method::Fixed if self.has_hashes => ("hash", ChunkHash::of(content.bytes).short()),
            Method::Rsync => ("sum", Checksum::of(content.bytes).sum.to_string()),
            _ => return None,
        };
        Some(Text::soft(&format!("{name} {value}")).or(&value).optional())
    }

    fn draw_card(
        &self,
        sketch: &mut Sketch,
        area: Area,
        content: Content,
        look: Look,
        title: Option<Text>,
    ) {
        sketch.card(area.padded(HAIRLINE, 0.0), CORNER * sketch.em, look);
        let tracks = [sketch.lines(1).only_if(title.is_some()), Track::rest(), sketch.lines(1)];
        let [head, bars, words] = area.padded(0.0, sketch.space.small).rows(0.0, tracks);
        let bars = bars.padded(0.0, bars.h / 12.0);
        if let Some(title) = title {
            sketch.label(title, Place::inside(head));
        }

        let colour = if look.colour() == NEW { Token::Soft } else { look.colour() };
        for (index, byte) in content.bytes.iter().enumerate() {
            let is_typed = content.is_typed.get(index) == Some(&true);
            let column = bars.padded(MEDIUM, 0.0).column(index, content.bytes.len());
            let bar =
                column.narrowed_to(column.w * BAR_SHARE).bottom_part(column.h * bar_height(*byte));
            sketch.rect(
                bar,
                MEDIUM,
                Style::filled(if is_typed { NEW.into() } else { faded(colour) }),
            );
            if self.has_letters && *byte != b' ' {
                let text = Text::new(&letter(*byte).to_string()).shrinking().optional();
                sketch.label(
                    if is_typed { text.ink(NEW) } else { text },
                    Place::inside(column.in_row(words)),
                );
            }
        }

        if !self.has_letters && words.w >= LETTER_WIDTH_PX {
            draw_phrases(sketch, words.padded(HAIRLINE, 0.0), content.bytes);
        }
    }
}

/// A chunk's text in one piece. A long one is set in pairs of words, so that each pair stands under
/// its own bytes.
fn draw_phrases(sketch: &mut Sketch, row: Area, bytes: &[u8]) {
    let words: Vec<_> = bytes.split_inclusive(|byte| *byte == b' ').collect();
    let mut rest = row;
    let words_in_phrase = if bytes.len() > MAX_PHRASE_LENGTH { 2 } else { MAX_PHRASE_LENGTH };
    for phrase in words.chunks(words_in_phrase).map(|phrase| phrase.concat()) {
        let (area, after) = rest.split_left(row.w * phrase.len() as f32 / bytes.len() as f32);
        let text = Text::new(phrase.into_iter().map(letter).collect::<String>().trim()).optional();
        let text = if sketch.size == Size::Phone {
            text.small()
        } else {
            text.scaled(LARGE_WORDS).shrinking()
        };
        sketch.label(text, Place::inside(area));
        rest = after;
    }
}

/// A dot stands for a byte that is no letter by itself.
fn letter(byte: u8) -> char {
    if byte == b' ' || byte.is_ascii_graphic() { byte.into() } else { '·' }
}

/// From 0 to 1. Letters rise with the alphabet, and a space is lowest.
fn bar_height(byte: u8) -> f32 {
    if byte == b' ' { 0.08 } else { 0.3 + 0.7 * f32::from(byte % 32) / 31.0 }
}
