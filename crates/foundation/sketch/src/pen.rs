//! [`Sketch`], which collects the shapes and labels of one picture. This module has its plain
//! shapes, their styles, and the areas that react to the pointer. The crate's other modules add
//! methods for labels, icons and charts.

use crate::labels::Label;
use crate::{Area, Path, Point, Size, Space};
use draw::scene::{Hit, Ink, Item, Layer, Scene, Shape, Stroke, Subject, Token};
use explainer::LinkAction;
use explainer::View;
use explainer::overlay::NotePlace;
use std::ops::Range;
use std::rc::Rc;

/// The colour of links between components, and of outlines that stay in the background.
pub const WIRE: Ink = Ink::with_alpha(Token::Soft, 170);

/// A pale background in this colour, on which ordinary text can be read.
pub const fn tint(token: Token) -> Ink {
    Ink::with_alpha(token, 44)
}

/// A weaker form of this colour, for a line or a mark that is not the centre of attention.
pub const fn faded(token: Token) -> Ink {
    Ink::with_alpha(token, 150)
}

/// The colour of the nth user, term or key. Red is left out, because it means that something is
/// wrong.
pub const fn hue(index: usize) -> Token {
    const HUES: [Token; 6] =
        [Token::Blue, Token::Orange, Token::Green, Token::Pink, Token::Sky, Token::Gold];
    HUES[index % HUES.len()]
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Style {
    pub fill: Option<Ink>,
    pub stroke: Option<Stroke>,
}

impl Style {
    pub fn filled(ink: impl Into<Ink>) -> Style {
        Style { fill: Some(ink.into()), stroke: None }
    }

    pub fn line(ink: impl Into<Ink>, width: f32) -> Style {
        Style::default().outlined(ink, width)
    }

    pub fn outlined(self, ink: impl Into<Ink>, width: f32) -> Style {
        Style { stroke: Some(Stroke::new(ink, width)), ..self }
    }

    pub(crate) fn arrow_head_length(self) -> f32 {
        5.0 + 2.0 * self.stroke.map_or(0.0, |stroke| stroke.width)
    }

    /// Dashes mean “not really there”: uncommitted, given up, standing by, still to come.
    pub fn dashed(self) -> Style {
        let stroke = self.stroke.map(|stroke| Stroke { dash: Some((4.0, 3.5)), ..stroke });
        Style { stroke, ..self }
    }
}

/// A picture that is being drawn. Later shapes lie on top of earlier ones.
pub struct Sketch {
    /// The size of ordinary text in pixels. An `Em` times this is in pixels.
    pub em: f32,
    pub size: Size,
    pub space: Space,
    /// Whether somebody can press the picture. In a file nobody can, so leave out each shape that
    /// is only a button or a handle.
    pub has_buttons: bool,
    frame: Area,
    /// The subject that the reader points at or follows.
    lit: Option<Subject>,
    /// Whether the note, the sentence that says what happens now, is switched off.
    pub(crate) hides_note: bool,
    pub(crate) note_place: NotePlace,
    pub(crate) items: Vec<Item>,
    /// The labels that have no position yet.
    pub(crate) labels: Vec<Label>,
    /// The areas of the labels that have one.
    pub(crate) taken: Vec<Area>,
    /// The areas that labels must avoid.
    pub(crate) kept_clear: Vec<Area>,
    // These lines are drawn after the labels are placed, so that they can have gaps for them.
    pub(crate) note_lines: Vec<[Point; 2]>,
    pub(crate) lines_behind_labels: Vec<([Point; 2], Style)>,
}

impl Sketch {
    pub fn new(view: &View) -> Sketch {
        Sketch {
            em: view.text,
            size: Size::of(view),
            space: Space::of(view),
            has_buttons: !view.is_export,
            frame: Area { x: 0.0, y: 0.0, w: view.width, h: view.height },
            lit: view.lit(),
            hides_note: view.parts.hides_note(),
            note_place: view.note,
            items: Vec::new(),
            labels: Vec::new(),
            taken: Vec::new(),
            kept_clear: Vec::new(),
            note_lines: Vec::new(),
            lines_behind_labels: Vec::new(),
        }
    }

    /// The whole picture.
    pub fn frame(&self) -> Area {
        self.frame
    }

    /// The picture without its margin.
    pub fn stage(&self) -> Area {
        self.frame.inset(self.space.medium)
    }

    /// Moves an area the shortest way into the picture.
    pub fn inside(&self, area: Area) -> Area {
        const EDGE_PX: f32 = 2.0;
        area.moved_into(self.frame.inset(EDGE_PX))
    }

    /// Moves the centre of a disc the shortest way, so that the disc is in the picture.
    pub fn disc_inside(&self, centre: Point, radius: f32) -> Point {
        self.inside(Area::of_disc(centre, radius)).middle()
    }

    /// Whether the reader points at this subject, or follows it.
    pub fn is_lit(&self, subject: Subject) -> bool {
        self.lit == Some(subject)
    }

    /// What is drawn from here on lies above all earlier labels and does not avoid them, like an
    /// object that the reader drags.
    pub fn begin_overlay(&mut self) {
        // Placing a label may add further labels, through `label_then`.
        while !self.labels.is_empty() {
            self.place_labels();
        }
        let labels = std::mem::take(&mut self.taken);
        self.draw_note_lines(&labels);
        self.kept_clear.clear();
    }

    /// Draws content that scrolls vertically. `draw` fills `sheet`, which may reach out of the
    /// picture, and only the part between the top and the bottom of `window` is shown. The rest of
    /// the picture is painted over, so draw that afterwards.
    pub fn through_window(&mut self, window: Area, sheet: Area, draw: &mut dyn FnMut(&mut Sketch)) {
        // Enlarge the frame for a while, or the sheet's labels would be moved into the picture.
        let frame = self.frame;
        self.frame = frame.union(sheet);
        draw(self);
        self.begin_overlay();
        self.frame = frame;

        self.items.retain(|item| {
            let (_, top, _, bottom) = item.shape.bounds();
            bottom >= window.y && top <= window.bottom()
        });

        // Scenes have no clipping. Two rectangles hide what sticks out, also from the pointer.
        let above = frame.top_part(window.y);
        let (_, below) = frame.split_top(window.bottom());
        for cover in [above, below] {
            let no_reaction = Hit { subject: None, label: String::new(), act: None };
            self.add_interactive(rect(cover, 0.0, Style::filled(Token::Card)), no_reaction);
        }
    }

    /// Places the labels, and ends the picture.
    pub fn finish(mut self) -> Scene {
        self.begin_overlay();
        let live = Layer { items: self.items, ..Layer::default() };
        Scene { width: self.frame.w, height: self.frame.h, live, ..Scene::default() }
    }

    pub(crate) fn add(&mut self, shape: Shape) {
        self.items.push(Item { shape, hit: None });
    }

    pub(crate) fn add_all(&mut self, shapes: impl IntoIterator<Item = Shape>) {
        for shape in shapes {
            self.add(shape);
        }
    }

    fn add_interactive(&mut self, shape: Shape, hit: Hit) {
        self.items.push(Item { shape, hit: Some(Rc::new(hit)) });
    }

    pub fn line(&mut self, from: Point, to: Point, style: Style) {
        if let Some(stroke) = style.stroke {
            self.add(Shape::Line { x1: from.x, y1: from.y, x2: to.x, y2: to.y, stroke });
        }
    }

    pub fn circle(&mut self, Point { x, y }: Point, radius: f32, Style { fill, stroke }: Style) {
        self.add(Shape::Circle { x, y, r: radius.max(0.0), fill, stroke });
    }

    /// The part of a ring between two radii and two angles. With an inner radius of 0, it is a
    /// slice of a pie.
    pub fn sector(&mut self, centre: Point, radii: Range<f32>, turns: Range<f32>, fill: Ink) {
        if !turns.is_empty() {
            self.sectors(centre, radii, &[(turns.start, turns.end)], fill);
        }
    }

    pub fn rect(&mut self, area: Area, radius: f32, style: Style) {
        self.add(rect(area, radius, style));
    }

    pub fn path(&mut self, path: &Path, Style { fill, stroke }: Style) {
        if !path.segs.is_empty() {
            self.add(Shape::Path { segs: path.segs.as_slice().into(), fill, stroke });
        }
    }

    /// Many equal dots, as one shape.
    pub fn dots(&mut self, at: impl IntoIterator<Item = Point>, radius: f32, ink: impl Into<Ink>) {
        self.add_dots(at.into_iter().map(Into::into).collect(), radius, ink.into());
    }

    /// This part of `dots` is not generic, so that it is compiled only once.
    fn add_dots(&mut self, at: Vec<(f32, f32)>, radius: f32, fill: Ink) {
        if !at.is_empty() {
            self.add(Shape::Dots { at: at.into(), r: radius.max(0.0), fill });
        }
    }

    /// Lets the user point at and select `subject` in this area, which glows while it is
    /// highlighted. Call this before drawing the object.
    pub fn hit_area(&mut self, area: Area, subject: Subject, name: &str) {
        let glow_alpha = if self.is_lit(subject) { 56 } else { 0 };
        let hit = Hit { subject: Some(subject), label: name.into(), act: None };
        self.add_hit_box(area, glow_alpha, hit);
    }

    /// Like `hit_area`, for a straight line. It has no glow.
    pub fn hit_line(&mut self, from: Point, to: Point, subject: Subject, name: &str) {
        let invisible = Stroke::new(Ink::with_alpha(Token::Orange, 0), 1.0);
        let line = Shape::Line { x1: from.x, y1: from.y, x2: to.x, y2: to.y, stroke: invisible };
        self.add_interactive(line, Hit { subject: Some(subject), label: name.into(), act: None });
    }

    /// Makes a click in an area perform an action, such as `Crash(2)`. The explainer must also have
    /// an ordinary button for the same action.
    pub fn action_button(&mut self, area: Area, label: &str, action: &impl LinkAction) {
        self.clickable(area, label, action.to_link());
    }

    /// `target` is an action as it is written in links, or a whole link.
    pub(crate) fn clickable(&mut self, area: Area, label: &str, target: String) {
        self.add_hit_box(area, 0, Hit { subject: None, label: label.into(), act: Some(target) });
    }

    /// Adds a rectangle a little larger than `area` that reacts to the pointer. It glows with this
    /// opacity, and is cut off at the picture's edges.
    fn add_hit_box(&mut self, area: Area, glow_alpha: u8, hit: Hit) {
        const GLOW_WIDTH: f32 = 5.0;

        let with_glow = area.grown(GLOW_WIDTH);
        let top_left = Area::from(with_glow.top_left()).moved_into(self.frame);
        let bottom_right = Area::from(with_glow.bottom_right()).moved_into(self.frame);
        let glow = Style::filled(Ink::with_alpha(Token::Orange, glow_alpha));
        self.add_interactive(rect(top_left.union(bottom_right), self.em, glow), hit);
    }
}

/// A rectangle with rounded corners, whose radius is limited to half of the shorter side.
pub(crate) fn rect(Area { x, y, w, h }: Area, radius: f32, Style { fill, stroke }: Style) -> Shape {
    let w = w.max(0.0);
    let h = h.max(0.0);
    Shape::Rect { x, y, w, h, r: radius.min(w / 2.0).min(h / 2.0), fill, stroke }
}
