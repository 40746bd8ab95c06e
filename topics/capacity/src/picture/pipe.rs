//! Draws bandwidth as a horizontal pipe, which is wider when it carries more. Icons of what it
//! carries (its *cargo*) move through it. It may be joined by wires to the servers' racks at its
//! left, and then has users at its right.

use super::icons::Icon;
use super::plan::Form;
use super::{Painter, baseline_style};
use draw::scene::Token;
use sim::SECOND;
use sketch::sizes::{ICON, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Sketch, Style, Track, tint};

/// The usual height of one row of cargo.
const LANE: Em = Em(1.9);
/// The width of the pipe's opening, as a share of its height.
const MOUTH: f32 = 0.3;
const WIRES: usize = 5;
const USERS: usize = 3;
/// How many places the cargo moves on in a second.
const SPEED: u64 = 2;

impl Painter<'_> {
    /// Draws the pipe and returns its area. With `racks`, it leads from them to the users.
    pub fn pipe(
        &self,
        sketch: &mut Sketch,
        body: Area,
        line: usize,
        cargo: Icon,
        racks: Option<Area>,
    ) -> Area {
        let colour = self.eval.colour(line);
        let mut room = body.top_part(body.w / 2.0);
        if let Some(racks) = racks {
            let above_key = body.top_part(2.0 * (racks.middle().y - body.y));
            let beside = Area { x: racks.right(), w: body.right() - racks.right(), ..above_key };
            let ends = Track::fixed(ICON * sketch.em);
            let [_, between, users] =
                beside.columns(sketch.space.medium, [ends, Track::rest(), ends]);
            room = between;
            for user in 0..USERS {
                Icon::Person.draw(sketch, users.row(user, USERS).inset(1.0), Token::Blue);
            }
        }

        let pipe = room.flattened_to(room.h * self.diameter(line, self.eval.number(line)));
        let mouth = (pipe.h * MOUTH).min(pipe.w / 4.0);
        let back = pipe.left_part(mouth);
        let front = pipe.right_part(mouth);
        if let Some(racks) = racks {
            for wire in 0..WIRES {
                let share = (wire as f32 + 0.5) / WIRES as f32;

                // The wires end on the curve of the pipe's elliptical opening.
                let end = back.point(0.5 - (share * (1.0 - share)).sqrt(), share);
                sketch.path(
                    &Path::at(racks.point(1.0, share)).sweep_to(end),
                    Style::line(colour, THIN),
                );
            }
        }

        let is_lit = racks.is_some() && self.is_limiting_now(line);
        let width = if is_lit { THICK } else { MEDIUM };
        let wall = Path::default().arc(back, 0.5, 1.0).arc(front, 0.0, 0.5).close();
        let ground = if is_lit || racks.is_none() { tint(colour) } else { Token::Card.into() };
        sketch.path(&wall, Style::filled(ground).outlined(colour, width));
        self.cargo(
            sketch,
            pipe.padded(mouth / 3.0, pipe.h / 14.0).split_right(mouth * 2.0 / 3.0).0,
            cargo,
            colour,
        );
        sketch.path(
            &Path::default().arc(front, 0.0, 1.0).close(),
            Style::filled(Token::Card).outlined(colour, width),
        );

        if let Some(earlier) = self.earlier(line) {
            let outline = room.flattened_to(room.h * self.diameter(line, earlier));
            sketch.rect(outline, outline.h * MOUTH / 2.0, baseline_style());
        }
        pipe
    }

    /// The pipe's diameter for a value, as a share of the room. Among the pipes of one picture, the
    /// area of the opening shows the bandwidth.
    fn diameter(&self, line: usize, value: f64) -> f32 {
        const THINNEST: f32 = 0.14;
        let pipes = self
            .panels
            .iter()
            .filter(|panel| matches!(panel.form, Form::Pipe { .. }))
            .map(|panel| panel.line);
        let widest = self.farthest_reaching(pipes, line);
        let reach = self.reach(widest);
        (self.fullness(widest, reach) * ((value / reach) as f32).sqrt()).max(THINNEST)
    }

    /// Lanes of moving icons, which have gaps when the load is below its peak.
    fn cargo(&self, sketch: &mut Sketch, inside: Area, icon: Icon, colour: Token) {
        const MOST_PLACES: u64 = 14;
        /// Multiples of the golden ratio spread the gaps evenly.
        const GOLDEN_PER_MILLE: u64 = 618;
        let lane_height = (LANE * sketch.em).min(inside.w / 7.0).max(sketch.em);
        let lanes = ((inside.h / lane_height).round() as usize).max(1);
        let height = inside.h / lanes as f32;
        let places = ((inside.w / (1.5 * height)) as u64).clamp(2, MOST_PLACES);

        let load = self.load();
        for lane in 0..lanes {
            let travelled = self.at * SPEED + lane as u64 * SECOND / 2;
            for place in 0..places {
                // An icon keeps its identity as it moves on by one place each second. That gives it
                // a fixed load from which it is visible.
                let identity = travelled / SECOND + places - place + lane as u64 * MOST_PLACES;
                let needed_load = (identity * GOLDEN_PER_MILLE % 1_000) as f32 / 1_100.0;
                let along = place as f32 + (travelled % SECOND) as f32 / SECOND as f32;
                // An icon grows and shrinks, so that it does not pop up.
                let size = (2.0 * along.min(places as f32 - along))
                    .min((load - needed_load) * 12.0)
                    .min(1.0);
                if size > 0.0 {
                    let middle = inside.row(lane, lanes).point(along / places as f32, 0.5);
                    icon.draw(
                        sketch,
                        Area::around(middle, inside.w / places as f32, height).scaled(0.74 * size),
                        colour,
                    );
                }
            }
        }
    }
}
