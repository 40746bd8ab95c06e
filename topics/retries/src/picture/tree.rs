//! Draws all calls that one request causes, as a tree. Each layer (client, services, server) is a
//! horizontal band, and each call to a layer branches into that layer's own attempts. This shows
//! how retries multiply.

use super::{Lane, attempts};
use crate::settings::MOST_LAYERS;
use draw::scene::{Ink, Token};
use explainer::words::count;
use flow::Health;
use sketch::sizes::{CARD_CORNER, HAIRLINE, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

/// A layer's band holds two lines of text.
pub const MIN_BAND_HEIGHT: Em = Em(2.4);
const MAX_BAND_HEIGHT: Em = Em(4.0);
const MAX_BRANCH_LENGTH: Em = Em(22.0);
const NAME_WIDTH: Em = Em(5.2);
const MAX_CALL_RADIUS: Em = Em(1.3);
const BAND: Ink = Ink::with_alpha(Token::Wash, 170);

/// Which attempt each layer was making when it caused a call, counted from 0, the client first.
type CallPath = [u8; MOST_LAYERS];

/// Where the calls are drawn. Level 0 is the request, and the last level has the calls to the
/// server.
struct Tree {
    /// From the middle of the first band to the middle of the last.
    area: Area,
    levels: usize,
    /// The most attempts that one caller makes.
    attempts: usize,
    largest_radius: f32,
}

impl Tree {
    fn y(&self, level: usize) -> f32 {
        self.area.y + self.area.h * level as f32 / self.levels as f32
    }

    /// The width that each call of a level has.
    fn cell(&self, level: usize) -> f32 {
        (0..level).fold(self.area.w, |width, _| width / self.attempts as f32)
    }

    fn radius(&self, level: usize) -> f32 {
        const SHARE_OF_CELL: f32 = 0.42;
        (SHARE_OF_CELL * self.cell(level)).min(self.largest_radius)
    }

    /// The square of a call to the server. The calls of one caller are packed into a bunch if a row
    /// would make them tiny.
    fn leaf(&self, path: &CallPath) -> Area {
        const MIN_RADIUS_IN_ROW_PX: f32 = 5.0;
        let caller = self.levels.saturating_sub(1);
        let radius = self.radius(self.levels);
        if radius >= MIN_RADIUS_IN_ROW_PX {
            return Area::of_disc(self.place(path, self.levels), radius);
        }
        let bunch = Area::of_disc(
            Point { y: self.y(self.levels), ..self.place(path, caller) },
            self.radius(caller),
        );
        bunch
            .packed(self.attempts, 1.0, 0.0)
            .cell(path.get(caller).map_or(0, |nth| usize::from(*nth)))
            .fitted(1.0)
    }

    /// The point of the call at `level` on this path.
    fn place(&self, path: &CallPath, level: usize) -> Point {
        let offsets = path
            .iter()
            .take(level)
            .zip(1..)
            .map(|(retries, level)| f32::from(*retries) * self.cell(level));
        Point::new(self.area.x + offsets.sum::<f32>() + self.cell(level) / 2.0, self.y(level))
    }
}

/// Returns the place of the latest call to the server, for a note.
pub fn draw(sketch: &mut Sketch, area: Area, lane: Lane) -> Option<Point> {
    const MAX_ICON_SHARE: f32 = 0.085;
    let Sketch { em, space, .. } = *sketch;
    let levels = lane.calls.settings.layers;
    let icon =
        (area.h / 2.0 / (levels + 1) as f32).min(MAX_ICON_SHARE * area.w).min(MAX_BAND_HEIGHT * em);
    let band_height = icon.max(MIN_BAND_HEIGHT * em).min(area.h / (levels + 1) as f32);
    let tracks = [Track::fixed(icon), Track::fixed(NAME_WIDTH * em), Track::rest()];
    let [icons, names, plot] = area.padded(space.small, 0.0).columns(space.small, tracks);
    let tree = Tree {
        area: plot
            .padded(0.0, band_height / 2.0)
            .flattened_to(MAX_BRANCH_LENGTH * em * levels as f32),
        levels,
        attempts: lane.calls.settings.retries + 1,
        largest_radius: (icon / 3.0).min(MAX_CALL_RADIUS * em),
    };
    for level in 0..=levels {
        let band = Area::around(Point { y: tree.y(level), ..area.middle() }, area.w, band_height);
        sketch.rect(band, CARD_CORNER * em, Style::filled(BAND));
        let icon = icons.in_row(band).inset(space.tiny).fitted(1.0);
        draw_layer(sketch, icon, names.in_row(band), lane, level, places(&tree, lane, level).len());
    }
    draw_calls(sketch, &tree, lane)
}

/// The places of the calls that a level has received.
fn places(tree: &Tree, lane: Lane, level: usize) -> Vec<Point> {
    let Some(followed) = &lane.calls.records.followed else { return Vec::new() };
    if level == 0 {
        return vec![tree.place(&CallPath::default(), 0)];
    }
    let mut places: Vec<_> =
        followed.calls.iter().map(|call| tree.place(&call.path, level)).collect();
    if level < tree.levels {
        places.dedup();
    }
    places
}

fn draw_calls(sketch: &mut Sketch, tree: &Tree, lane: Lane) -> Option<Point> {
    const FINEST_BRANCH: f32 = 0.6;
    let followed = lane.calls.records.followed.as_ref()?;
    let hue = lane.colour(&followed.request);

    // The branches, and then the calls to the services.
    for level in 1..=tree.levels {
        let mut ends: Vec<_> = followed
            .calls
            .iter()
            .map(|call| [tree.place(&call.path, level - 1), tree.place(&call.path, level)])
            .collect();
        ends.dedup();
        let short = if level == tree.levels { tree.radius(level - 1) } else { 0.0 };
        let branches = ends.into_iter().fold(Path::default(), |path, [from, to]| {
            path.jump_to(from).sweep_upright_to(to.up(short))
        });
        sketch.path(
            &branches,
            Style::line(WIRE, (tree.radius(level) / 5.0).clamp(FINEST_BRANCH, MEDIUM)),
        );
    }
    for level in 0..tree.levels {
        sketch.dots(places(tree, lane, level), tree.radius(level), hue);
    }

    // The leaves: a cross, a tick, or a dot while the server has not answered.
    let latest = tree.leaf(&followed.calls.last()?.path);
    let leaf = latest.w / 2.0;
    let arm = 0.65 * leaf;
    let mut crosses = Path::default();
    for call in &followed.calls {
        let at = tree.leaf(&call.path).middle();
        match call.has_failed {
            Some(true) => crosses = crosses.with_cross(at, arm),
            Some(false) => sketch.tick(at, arm),
            None => sketch.circle(at, leaf, Style::filled(hue)),
        }
    }
    sketch.path(&crosses, Style::line(Token::Red, (leaf / 3.0).clamp(HAIRLINE, THICK)));

    // Number the client's own attempts.
    let beside = tree.cell(1) / 2.0 - tree.radius(1) - sketch.space.small;
    for (at, number) in places(tree, lane, 1).into_iter().zip(1..) {
        let place = Place::right_of(Area::of_disc(at, tree.radius(1))).within(beside);
        sketch.label(
            Text::soft(&format!("attempt {number}")).or(&format!("#{number}")).optional(),
            place,
        );
    }
    Some(latest.bottom_middle().down(THICK))
}

/// A layer's icon, with its name and the number of calls that it has received.
fn draw_layer(
    sketch: &mut Sketch,
    icon: Area,
    label: Area,
    lane: Lane,
    level: usize,
    received: usize,
) {
    let system = lane.system;
    let is_server = level == lane.calls.settings.layers;
    let is_client = level == 0;
    let (place, name) = if is_client {
        (flow::Place::Clients, "Client".into())
    } else if is_server {
        let name =
            if system.stations.len() > 1 { "Servers".into() } else { system.station_name(0) };
        (flow::Place::Station(0), name)
    } else {
        (flow::Place::Gate(level), format!("Service {level}"))
    };
    sketch.hit_area(icon, place.subject(), &name);

    let is_broken = is_server && system.stations.iter().all(|station| station.health != Health::Up);
    if is_client {
        sketch.person(icon.middle(), icon.h, attempts::FIRST_ATTEMPT);
    } else if is_broken {
        sketch.gear(icon.middle(), icon.h / 2.0, 0.0, Look::Tinted(Token::Red));
        sketch.cross(icon.middle(), icon.h / 6.0);
    } else if is_server {
        sketch.gear(icon.middle(), icon.h / 2.0, 0.0, Look::Plain);
    } else {
        sketch.server(icon, Look::Plain);
    }
    let words = count(received, if level == 0 { "request" } else { "call" });
    let amount =
        if is_broken { Text::name(&words).small().ink(Token::Red) } else { Text::soft(&words) };
    sketch.label(Text::name(&name).small().over(amount), Place::left_in(label));
}
