//! The write's set and the read's set: an oval around the replicas whose answers counted.

use super::layout::{Layout, ROOMY_FROM};
use super::looks;
use super::shown::Shown;
use crate::observer::event_texts::kind_text;
use crate::protocol::HOP;
use crate::subjects::SubjectKind;
use crate::types::{Op, OpKind, has};
use draw::motion::between;
use draw::scene::{Ink, Token};
use sketch::sizes::{LINE_HEIGHT, MEDIUM};
use sketch::{Area, Look, Path, Place, Point, Size, Sketch, Style, Text};

/// A rectangle whose corners are quarters of an ellipse with these radii.
#[derive(Clone, Copy)]
struct Oval {
    area: Area,
    radii: Point,
}

impl Oval {
    fn outline(self) -> Path {
        let centres = self.area.padded(self.radii.x, self.radii.y);
        let corners = [
            centres.top_right(),
            centres.bottom_right(),
            centres.bottom_left(),
            centres.top_left(),
        ];
        let add = |path: Path, (centre, turn): (Point, f32)| {
            path.arc(
                Area::around(centre, 2.0 * self.radii.x, 2.0 * self.radii.y),
                turn,
                turn + 0.25,
            )
        };
        corners.into_iter().zip([0.0, 0.25, 0.5, 0.75]).fold(Path::default(), add).close()
    }

    /// The left and the right edge at a height.
    fn edges_at(self, y: f32) -> (f32, f32) {
        let into_corner =
            (1.0 - (y - self.area.y).min(self.area.bottom() - y) / self.radii.y).clamp(0.0, 1.0);
        let inset = self.radii.x * (1.0 - libm::sqrtf(1.0 - into_corner * into_corner));
        (self.area.x + inset, self.area.right() - inset)
    }

    fn shared_with(self, other: Oval) -> Path {
        const STEPS: u8 = 32;
        let top = self.area.y.max(other.area.y);
        let bottom = self.area.bottom().min(other.area.bottom());
        let mut corners = Vec::new();
        for step in 0..=STEPS {
            let turn = 0.5 * f32::from(step) / f32::from(STEPS);
            let y = Point::new(0.0, top.midpoint(bottom)).on_circle((bottom - top) / 2.0, turn).y;
            let own = self.edges_at(y);
            let others = other.edges_at(y);
            let left = own.0.max(others.0);
            let right = own.1.min(others.1);
            if left <= right {
                corners.insert(0, Point::new(left, y));
                corners.push(Point::new(right, y));
            }
        }
        Path::through(corners)
    }
}

pub fn draw(sketch: &mut Sketch, shown: &Shown, layout: &Layout) {
    if !shown.has_sets() {
        return;
    }
    let is_roomy = sketch.frame().w >= ROOMY_FROM * sketch.em;
    let ops = [shown.write, shown.read];
    let sets = ops.map(|op| op.map(|op| ovals(sketch, shown, layout, op)).unwrap_or_default());
    let ground = |sketch: &Sketch, id: u32, colour: Token, alpha: u8| {
        Style::filled(Ink::with_alpha(
            colour,
            if sketch.is_lit(SubjectKind::Set.subject(id)) { alpha + 45 } else { alpha },
        ))
    };
    let colours = ops.map(|op| op.map_or(Token::Soft, |op| looks::colour(op.kind, op.client)));
    for ((ovals, colour), id) in sets.iter().zip(colours).zip(1..) {
        ovals.iter().for_each(|oval| sketch.path(&oval.outline(), ground(sketch, id, colour, 30)));
    }
    for both in sets[0].iter().flat_map(|write| sets[1].iter().map(|read| write.shared_with(*read)))
    {
        sketch.path(&both, Style::filled(Token::Card));
        sketch.path(&both, ground(sketch, 3, Token::Green, 54));
    }
    for (index, (ovals, colour)) in sets.iter().zip(colours).enumerate() {
        let Some(op) = ops[index] else { continue };
        let is_read = index == 1;
        let lacking =
            u32::from(shown.world.answers_lacking(op.kind, op.key, op.coordinator, op.counted));
        let rim = if lacking > 0 {
            Style::line(colour, MEDIUM).dashed()
        } else {
            Style::line(colour, MEDIUM)
        };
        ovals.iter().for_each(|oval| sketch.path(&oval.outline(), rim));
        if shown.is_sparse() {
            continue;
        }
        let kind = kind_text(op.kind);
        let [name, short] = if lacking > 0 {
            let needed = op.counted_reply_count() + lacking;
            [
                format!("no quorum: needs {needed}"),
                format!("{kind}: {} of {needed}", op.counted_reply_count()),
            ]
        } else if op.counted & shown.world.nodes_down() != 0 {
            // A set with a dead replica is no quorum any more.
            [format!("the earlier {kind}"), format!("earlier {kind}")]
        } else {
            ["the ", ""].map(|article| {
                format!("{}{article}{kind} quorum", if ovals.len() > 1 { "in " } else { "" })
            })
        };
        for oval in ovals {
            if !is_roomy {
                sketch.label(
                    Text::tag(&short, Look::Tinted(colour)).optional(),
                    rim_place(oval.area, is_read),
                );
                continue;
            }
            let text = Text::name(&name).or(&short).ink(colour).shrinking().optional();
            // The unseen box keeps a margin between the words and the wires.
            sketch.label(
                text.boxed(Style::default()),
                name_place(sketch, layout, oval.area, is_read),
            );
        }
    }
}

/// An oval for each row of neighbours in the set. It grows around a replica whose answer has just
/// come.
fn ovals(sketch: &Sketch, shown: &Shown, layout: &Layout, op: &Op) -> Vec<Oval> {
    let shift = if op.kind == OpKind::Write { -sketch.space.small } else { sketch.space.small };
    let mut ovals = Vec::new();
    for row in layout.stands.split(|stand| !has(op.counted, stand.node)) {
        let cells = row.iter().map(|stand| {
            let since = op
                .replies
                .iter()
                .find(|reply| reply.from == stand.node)
                .map_or(0, |reply| reply.at);
            stand
                .disk
                .blended(stand.cell.padded(MEDIUM, 0.0), between(shown.at, since, since + HOP))
        });
        let (Some(area), Some(stand)) = (cells.reduce(Area::union), row.first()) else { continue };
        // Corners of this size pass outside the corners of the disks.
        let radius =
            |cell: f32, disk: f32, whole: f32| (1.5 * (cell - disk)).min(whole / 2.0).max(1.0);
        let radii = Point::new(
            radius(stand.cell.w, stand.disk.w, area.w),
            radius(stand.cell.h, stand.disk.h, area.h),
        );
        let radii =
            if sketch.size == Size::Phone { Point::new(sketch.em, sketch.em) } else { radii };
        ovals.push(Oval { area: area.moved(0.0, shift), radii });
    }
    ovals
}

/// In a narrow picture no name fits between the wires, so it lies on the oval's rim.
fn rim_place(oval: Area, is_read: bool) -> Place {
    let (near, far) = if is_read { (1.0, 0.0) } else { (0.0, 1.0) };
    Place::at(oval.point(0.5, near))
        .or(Place::at(oval.point(near, near)))
        .or(Place::at(oval.point(0.5, far)))
}

/// Within the oval and between two wires if there is room, and otherwise beside it.
fn name_place(sketch: &Sketch, layout: &Layout, oval: Area, is_read: bool) -> Place {
    let inner = oval.padded(0.0, LINE_HEIGHT * sketch.em);
    let column = layout.stands.first().map_or(0.0, |stand| stand.cell.w);
    let spot = |columns: f32, area: Area, is_far: bool| {
        let along = (columns * column).min(oval.w / 2.0);
        let x = if is_read { oval.right() - along } else { oval.x + along };
        Place::at(Point::new(x, if is_read == is_far { area.y } else { area.bottom() }))
    };
    let outer = oval.grown(LINE_HEIGHT * sketch.em / 2.0);
    let others = [
        (1.0, inner, false),
        (0.1, outer, true),
        (0.1, outer, false),
        (1.0, outer, true),
        (1.0, outer, false),
        (-0.2, inner, false),
    ];
    others.into_iter().fold(spot(1.0, inner, true), |place, (columns, area, is_far)| {
        place.or(spot(columns, area, is_far))
    })
}
