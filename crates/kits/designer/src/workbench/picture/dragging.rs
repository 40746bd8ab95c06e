//! Interprets a drag on the drawing board. It moves a part or a sticky note, pulls a wire from one
//! part to another, or brings a new part from the palette.
//!
//! A *plug* is the small round handle on a card from which a wire is pulled.
//!
//! A part's *place* is its area in the picture, and its `Spot` is the position that is stored with
//! the design. `view.text` is the size of the text, which is one em.

use super::plan::Plan;
use super::{Bands, Picture, Shown, cards, stickies};
use crate::model::{Arrangement, Kind, Spot};
use crate::workbench::Run;
use crate::workbench::arranging::{note_key, write_spots};
use crate::workbench::commands::key;
use draw::scene::Token;
use explainer::form::Command;
use explainer::{Gesture, View};
use sketch::sizes::{BADGE_RADIUS, DOT_RADIUS, THICK, THIN};
use sketch::{Area, Em, Point, Sketch, Style};

/// For `Strokes::hint`.
pub const HINT: &str = "Drag a part to move it. Drag its › onto another to add or remove a wire.";

/// How near to a plug a press takes it, and how near to a wire a new part is put into it.
const PLUG_REACH: Em = Em(0.9);
const WIRE_REACH: Em = Em(1.8);
/// At how many points the distance to a wire is measured.
const POINTS_OF_A_WIRE: u8 = 24;

/// A refusal with an empty reason shows no message.
const NO_MESSAGE: &str = "";

/// What the pointer has picked up.
#[derive(Clone, Copy)]
enum Held {
    Part(usize),
    /// The knob from which a part's wires are pulled.
    Plug(usize),
    Note(usize),
}

/// What will happen when the reader lets go.
pub(super) enum Intent {
    /// The spots of all parts: once one is moved, the others stay where they are.
    Place(Vec<Spot>),
    MoveNote(usize, Spot),
    Join {
        from: usize,
        to: Option<usize>,
    },
}

impl Intent {
    pub fn apply_to(&self, arrangement: &mut Arrangement) {
        match self {
            Intent::Place(spots) => arrangement.spots = spots.iter().copied().enumerate().collect(),
            Intent::MoveNote(note, spot) => arrangement.notes[*note].spot = *spot,
            Intent::Join { .. } => {}
        }
    }
}

/// The centre of a part's plug, or `None` if its kind calls no other part.
fn plug(run: &Run, plan: &Plan, part: usize) -> Option<Point> {
    let can_call = Kind::ALL.into_iter().any(|kind| run.design().parts[part].kind.may_join(kind));
    can_call.then(|| {
        // The plug is on the side where the flow leaves the card. Turn the card so that the flow
        // runs to the right, take its right side, and turn that point back.
        let turned_card = plan.direction.turned_area(plan.places[part]);
        plan.direction.turned(turned_card.right_middle())
    })
}

/// The layout as it was before the drag, for finding what is under the pointer.
pub(super) struct Surface<'a> {
    run: &'a Run,
    view: &'a View,
    window: Area,
    plan: Plan,
    notes: Vec<Area>,
}

impl<'a> Surface<'a> {
    pub fn new(run: &'a Run, view: &'a View, shown: Shown) -> Surface<'a> {
        let sketch = Sketch::new(view);
        let window = Bands::new(&sketch, sketch.stage(), run, view, shown).map;
        let plan = Plan::new(run.design(), run.arrangement(), window, sketch.em, view.camera);
        let notes = run
            .arrangement()
            .notes
            .iter()
            .map(|note| stickies::area(&sketch, &plan, note))
            .collect();
        Surface { run, view, window, plan, notes }
    }

    /// What a press at this point picks up. The selected object wins even where another covers it.
    fn held(&self, point: Point) -> Option<Held> {
        let places = &self.plan.places;
        if let Some(note) = self.run.note(self.view.follow)
            && self.notes[note].contains(point)
        {
            return Some(Held::Note(note));
        }
        if let Some(part) = (0..places.len()).find(|part| self.has_plug_at(*part, point)) {
            return Some(Held::Plug(part));
        }
        if let Some(part) = self.run.part(self.view.follow)
            && places[part].contains(point)
        {
            return Some(Held::Part(part));
        }
        if let Some(note) = self.notes.iter().rposition(|note| note.contains(point)) {
            return Some(Held::Note(note));
        }
        self.plan.part_at(point).map(Held::Part)
    }

    /// Plugs exist only on the drawing board, which is the view that has a camera.
    fn has_plug_at(&self, part: usize, point: Point) -> bool {
        let reach = (PLUG_REACH * self.view.text).min(self.plan.places[part].shorter_side() / 3.0);
        self.view.camera.is_some()
            && plug(self.run, &self.plan, part).is_some_and(|plug| plug.distance_to(point) <= reach)
    }

    pub fn intent(&self, from: Point, to: Point) -> Option<Intent> {
        let moved = |area: Area| self.plan.spot_of(area.moved(to.x - from.x, to.y - from.y));
        // The part under the pointer, unless the pointer is still over the dragged part.
        let target = |part: usize| {
            if self.plan.places[part].contains(to) { None } else { self.plan.part_at(to) }
        };
        Some(match self.held(from)? {
            Held::Note(note) => Intent::MoveNote(note, moved(self.notes[note])),
            Held::Part(part) if target(part).is_none() => {
                let mut spots = self.plan.spots();
                spots[part] = moved(self.plan.places[part]);
                Intent::Place(spots)
            }
            Held::Part(part) | Held::Plug(part) => Intent::Join { from: part, to: target(part) },
        })
    }

    fn wire_at(&self, point: Point) -> Option<usize> {
        let distances = self.plan.stations.iter().map(|waypoints| {
            let route = self.plan.route(waypoints, self.view.text);
            let points = (0..=POINTS_OF_A_WIRE)
                .map(|step| route.point_at(f32::from(step) / f32::from(POINTS_OF_A_WIRE)));
            points.map(|on_wire| on_wire.distance_to(point)).fold(f32::MAX, f32::min)
        });
        nearest(distances, WIRE_REACH * self.view.text)
    }
}

/// The index of the smallest distance, if the distance is within `reach`.
fn nearest(distances: impl Iterator<Item = f32>, reach: f32) -> Option<usize> {
    let near = distances.enumerate().filter(|(_, distance)| *distance <= reach);
    near.min_by(|(_, a), (_, b)| a.total_cmp(b)).map(|(index, _)| index)
}

/// A press on a part or a note begins a drag. `shown` is the same as for `scene`.
pub fn gesture(run: &Run, view: &View, shown: Shown, point: Point) -> Option<Gesture> {
    let surface = Surface::new(run, view, shown);
    (surface.window.contains(point) && surface.held(point).is_some()).then_some(Gesture::Drag)
}

/// The command for a finished drag, or a message why it has none.
pub fn stroke(
    run: &Run,
    view: &View,
    shown: Shown,
    from: Point,
    to: Point,
) -> Result<Command, &'static str> {
    Ok(match Surface::new(run, view, shown).intent(from, to).ok_or(NO_MESSAGE)? {
        Intent::Place(spots) => Command::new(&key(&["board", "place"]), &write_spots(&spots)),
        Intent::MoveNote(note, spot) => {
            Command::new(&note_key("move-note", note), &write_spots(&[spot]))
        }
        Intent::Join { from, to } => {
            let to = to.ok_or("a wire ends on another part; let go there")?;
            let value =
                if run.design().wires_from(from).any(|wire| wire.to == to) { "off" } else { "on" };
            Command::new(&key(&["join", run.part_name(from), run.part_name(to)]), value)
        }
    })
}

/// The command for a tool of the palette. A part stays where it is dropped, unless a wire or a part
/// is there.
pub fn dropped(run: &Run, view: &View, shown: Shown, tool: &str, point: Point) -> Command {
    let surface = Surface::new(run, view, shown);
    let plan = &surface.plan;
    if !tool.starts_with(&key(&["add"])) {
        // The tool adds no part, but a sticky note, which only needs a spot.
        return Command::new(tool, &write_spots(&[plan.spot_of(point.into())]));
    }
    // The new part joins the nearest part that comes before it in the flow, if there is one. All
    // other parts get a penalty that is longer than any distance on the sheet.
    let distance = |place: &Area| {
        let is_before = plan.direction.turned_area(*place).right() < plan.direction.turned(point).x;
        let penalty = if is_before { 0.0 } else { plan.sheet.w + plan.sheet.h };
        place.middle().distance_to(point) + penalty
    };
    let Some(neighbour) = nearest(plan.places.iter().map(distance), f32::MAX) else {
        return Command::new(tool, "");
    };
    match (plan.part_at(point), surface.wire_at(point).map(|wire| run.design().wires[wire])) {
        (Some(part), _) => Command::new(&[tool, run.part_name(part)].join("/"), ""),
        (_, Some(wire)) => {
            Command::new(&[tool, run.part_name(wire.from), run.part_name(wire.to)].join("/"), "")
        }
        (None, None) => {
            let side = plan.places[neighbour].shorter_side();
            let mut spots = plan.spots();
            spots.push(plan.spot_of(Area::around(point, side, side)));
            Command::new(&[tool, run.part_name(neighbour)].join("/"), &write_spots(&spots))
        }
    }
}

impl Picture<'_> {
    pub(super) fn draw_plugs(&self, sketch: &mut Sketch) {
        for (part, place) in self.plan.places.iter().enumerate() {
            let Some(at) = plug(self.run, &self.plan, part) else { continue };
            let scale = (place.shorter_side() / (6.0 * sketch.em)).min(1.0) * sketch.em;
            let at = sketch.disc_inside(at, BADGE_RADIUS * scale);
            sketch.circle(
                at,
                BADGE_RADIUS * scale,
                Style::filled(Token::Card).outlined(Token::Blue, THIN),
            );
            sketch.chevron(at, DOT_RADIUS * scale, self.plan.direction.heading(), Token::Blue);
        }
    }

    /// An arrow from the held part, and a ring around each part that it can be joined to.
    pub(super) fn draw_new_wire(&self, sketch: &mut Sketch, held: usize, pointer: Point) {
        let parts = &self.run.design().parts;
        let line = Style::line(Token::Blue, THICK);
        sketch.begin_overlay();
        for (index, &place) in self.plan.places.iter().enumerate() {
            if index != held && parts[held].kind.may_join(parts[index].kind) {
                let style = if place.contains(pointer) { line } else { line.dashed() };
                sketch.rect(place, cards::corner(sketch, place), style);
            }
        }
        let start = plug(self.run, &self.plan, held).unwrap_or(self.plan.places[held].middle());
        sketch.arrow(start, sketch.disc_inside(pointer, sketch.em), line);
    }
}
