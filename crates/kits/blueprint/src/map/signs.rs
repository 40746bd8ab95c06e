//! The icons of the parts of a system. Coordinates are fractions of the icon's square.

use draw::scene::Token;
use sketch::sizes::THIN;
use sketch::{Area, Look, Path, Sketch, Style};

const CELL_CORNER_PX: f32 = 1.5;

/// The kind of a part, which determines its icon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    People,
    Phone,
    Balancer,
    Limiter,
    Server,
    Cache,
    Database,
    Queue,
    Workers,
    Ring,
    Keys,
    /// A service that somebody else runs.
    Cloud,
}

impl Sign {
    /// Orange is outside the system, green keeps data, and blue does the work.
    pub(super) fn colour(self) -> Token {
        match self {
            Sign::People | Sign::Phone | Sign::Cloud => Token::Orange,
            Sign::Cache | Sign::Database | Sign::Queue => Token::Green,
            _ => Token::Blue,
        }
    }

    /// Fills a square.
    pub fn draw(self, sketch: &mut Sketch, area: Area, look: Look) {
        let style = look.style();
        let ink = look.colour();
        let size = area.w;
        match self {
            Sign::Server => return sketch.server(area, look),
            Sign::Database => return sketch.database(area, look, ""),
            Sign::Workers => return sketch.gear(area.middle(), size / 2.0, 0.0, look),
            Sign::People => {
                for (across, height) in [(0.18, 0.45), (0.82, 0.45), (0.5, 0.8)] {
                    sketch.person(area.point(across, 0.9 - height / 2.0), height * size, ink);
                }
            }
            Sign::Phone => {
                sketch.rect(area.narrowed_to(0.58 * size), 0.12 * size, style);
                sketch.line(area.point(0.42, 0.86), area.point(0.58, 0.86), Style::line(ink, THIN));
            }
            Sign::Balancer => {
                let hub = area.point(0.2, 0.5);
                let ends = [0.14, 0.5, 0.86].map(|down| area.point(0.88, down));
                for end in ends {
                    sketch.wire(&Path::at(hub).sweep_to(end));
                }
                sketch.dots(ends, 0.1 * size, ink);
                sketch.circle(hub, 0.2 * size, style);
            }
            Sign::Limiter => {
                let funnel =
                    [(0.0, 0.1), (1.0, 0.1), (0.6, 0.58), (0.6, 0.95), (0.4, 0.85), (0.4, 0.58)];
                sketch.path(&Path::in_area(area, &funnel).close(), style);
            }
            Sign::Cache => {
                for cell in area.grid(3, 3, 0.1 * size).cells() {
                    sketch.rect(cell, CELL_CORNER_PX, style);
                }
            }
            Sign::Queue => {
                let pipe = area.flattened_to(0.6 * size);
                for cell in pipe.grid(4, 1, 0.0).cells() {
                    sketch.rect(cell, CELL_CORNER_PX, style);
                }
            }
            Sign::Ring => {
                let radius = 0.42 * size;
                sketch.circle(area.middle(), radius, Style::line(ink, THIN));
                sketch.dots(
                    [0.0, 0.33, 0.67].map(|turn| area.middle().on_circle(radius, turn)),
                    0.13 * size,
                    ink,
                );
            }
            Sign::Keys => sketch.key(area.middle(), size, ink),
            Sign::Cloud => {
                let at = |across, down| area.point(across, down);
                let cloud = Path::at(at(0.22, 0.78))
                    .curve_to(at(-0.06, 0.78), at(-0.04, 0.42), at(0.22, 0.44))
                    .curve_to(at(0.24, 0.08), at(0.72, 0.08), at(0.74, 0.4))
                    .curve_to(at(1.08, 0.38), at(1.08, 0.78), at(0.76, 0.78));
                sketch.path(&cloud.close(), style);
            }
        }
        if look == Look::Down {
            sketch.cross(area.middle(), 0.3 * size);
        }
    }
}
