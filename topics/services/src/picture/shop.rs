//! Draws the shop as a grid, with a column for each of its four parts and a row for each copy. A
//! grey box is one program: a whole row in a monolith, and one cell with services. Users at the
//! bottom send requests up to the parts. If the services need Accounts, arrows on top show that.

use super::{Frame, Note, handle, traffic};
use crate::actions::toggle_part;
use crate::settings::Build;
use crate::subjects::{PART_COLOURS, SubjectKind, nth};
use crate::world::shop::{ACCOUNTS, ORDERS, PARTS, PHOTOS, SEARCH, Shop, copies, memory_gb};
use draw::scene::Token;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, THICK};
use sketch::{Area, Look, Path, Place, Product, Sketch, Style, Text, Track};

const MOUNTAINS: [(f32, f32); 5] =
    [(0.12, 0.85), (0.38, 0.35), (0.56, 0.66), (0.68, 0.52), (0.88, 0.85)];

pub fn draw(sketch: &mut Sketch, frame: Frame, shop: &Shop) -> Note {
    let settings = &frame.world.settings;
    let build = frame.world.settings.build;
    let tracks = [
        Track::share(1.4).only_if(build == Build::Coupled),
        Track::share(3.0 + 1.5 * settings.copies as f32),
        Track::share(3.5),
        Track::rest(),
    ];
    let [calls, programs, _, users] = frame.area.rows(0.0, tracks);
    let grid = programs.grid(PARTS.len(), settings.copies, sketch.space.medium);
    let rim = sketch.space.medium / settings.copies as f32;
    let users = users.narrowed_to(1.2 * users.h * PARTS.len() as f32);
    sketch.label(Text::soft("users"), Place::left_of(users));

    for (part, colour) in PART_COLOURS.into_iter().enumerate() {
        let user = users.column(part, PARTS.len());
        let entrance = grid.at(part, copies(part, settings) - 1).bottom_middle();
        let clearance = traffic::LANE_WIDTH * sketch.em / 2.0;
        let route = Path::at(user.top_middle().up(clearance)).sweep_upright_to(entrance);
        sketch.person(user.middle(), user.h, colour);
        traffic::draw_lane(
            sketch,
            &route,
            Some(if shop.answers(part, build) { colour } else { Token::Red }),
        );
        traffic::draw_requests(sketch, frame, part, &route, colour);

        for copy in 0..copies(part, settings) {
            let cell = grid.at(part, copy);
            let [area, foot] = cell.inset(rim).rows(
                sketch.space.small,
                [Track::rest(), sketch.lines(1).only_if(settings.copies == 1)],
            );
            if build != Build::Monolith {
                draw_program(sketch, cell, foot, shop, part, build);
            } else if part == 0 {
                // The monolith's box spans the whole row, so it is drawn only once.
                draw_program(sketch, programs.in_row(cell), foot, shop, part, build);
            }
            draw_part(sketch, Frame { area, ..frame }, shop, part, copy);
        }

        if build == Build::Coupled && part != ACCOUNTS {
            // Arrows from nearer parts stay lower, so that none cross.
            let nearness = part as f32 / ACCOUNTS as f32;
            let from = grid.cell(part).top_middle();
            let to = grid.cell(ACCOUNTS).point(0.6 - 0.6 * nearness, 0.0);
            let rise = calls.h * (1.0 - 0.8 * nearness);
            sketch.arrow_along(
                &Path::rounded(&[from, from.up(rise), to.up(rise), to], sketch.space.medium),
                Style::line(colour, THICK),
            );
        }
    }

    let culprit = shop.has_bug.iter().position(|has_bug| *has_bug);
    let words = match (culprit, build) {
        (Some(part), Build::Monolith) => {
            format!("A bug in {} takes the whole program down.", PARTS[part])
        }
        (Some(ACCOUNTS), Build::Coupled) => {
            "Every service calls Accounts, so all fail with it.".into()
        }
        (Some(part), _) => {
            format!(
                "{} has crashed, and {} of 4 services can answer.",
                PARTS[part],
                shop.working(build)
            )
        }
        (None, _) if settings.copies > 1 => {
            format!(
                "For {} instances of Search, the shop needs {} GB.",
                settings.copies,
                memory_gb(settings)
            )
        }
        (_, Build::Monolith) => "All parts of the shop run in one program.".into(),
        (_, Build::Services) => "Each part is a program of its own.".into(),
        (_, Build::Coupled) => "For each request, a service calls Accounts.".into(),
    };
    (words, culprit.map(|part| grid.cell(part).inset(rim).point(0.85, 0.0)))
}

/// The box of the program that contains `part`, with its state in the row `foot`.
fn draw_program(
    sketch: &mut Sketch,
    area: Area,
    foot: Area,
    shop: &Shop,
    part: usize,
    build: Build,
) {
    let answers = shop.answers(part, build);
    let look = if answers { Look::Plain } else { Look::Tinted(Token::Red) };
    sketch.card(area, CARD_CORNER * sketch.em, look);
    if foot.is_empty() {
        return;
    }

    let state = if build == Build::Monolith {
        "monolith: one program"
    } else if !shop.is_running(part, build) {
        "crashed"
    } else if !answers {
        "stuck"
    } else {
        "service"
    };
    sketch.label(Text::new(state), Place::inside(area.in_row(foot)));
}

fn draw_part(
    sketch: &mut Sketch,
    Frame { world, area, .. }: Frame,
    shop: &Shop,
    part: usize,
    copy: usize,
) {
    let (look, colour) = if shop.is_running(part, world.settings.build) {
        (Look::Tinted(PART_COLOURS[part]), PART_COLOURS[part])
    } else {
        (Look::Down, Token::Soft)
    };
    sketch.hit_area(area, nth(SubjectKind::Part, part), PARTS[part]);
    sketch.card(area, CARD_CORNER * sketch.em, look);
    let icon = draw_named_icon(
        sketch,
        area,
        part,
        colour,
        (copy == 0).then(|| Text::name(PARTS[part]).small()),
    );
    if shop.has_bug[part] && icon.w >= sketch.em {
        let radius = (BADGE_RADIUS * sketch.em).max(icon.w / 6.0);
        sketch.failure_badge(area.inset(radius + THICK).top_left(), radius);
    }
    handle(sketch, area, &toggle_part(part, shop.has_bug[part]));
}

/// The icon of a part of the shop, over its name. Returns the icon's square.
pub fn draw_named_icon(
    sketch: &mut Sketch,
    area: Area,
    part: usize,
    colour: Token,
    name: Option<Text>,
) -> Area {
    let tracks = [Track::rest().at_most(0.7 * area.w), sketch.lines(1).only_if(name.is_some())];
    let [icon, caption] = area.inset(sketch.space.tiny).rows(0.0, tracks);
    let icon = icon.fitted(1.0).scaled(0.75);
    let style = Style::line(colour, THICK);
    if let Some(name) = name {
        sketch.label(name, Place::at(caption.middle()));
    }
    if icon.w < sketch.em {
        return icon;
    }

    match part {
        // A magnifying glass.
        SEARCH => {
            sketch.circle(icon.point(0.4, 0.4), 0.33 * icon.w, style);
            sketch.line(icon.point(0.64, 0.64), icon.point(0.95, 0.95), style);
        }
        ORDERS => sketch.product(icon.middle(), icon.w, Product::Mug, colour),
        PHOTOS => {
            let photo = icon.fitted(1.2);
            sketch.rect(photo, THICK, style);
            sketch.path(&Path::in_area(photo, &MOUNTAINS).close(), Style::filled(colour));
        }
        _ => sketch.person(icon.middle(), icon.h, colour),
    }
    icon
}
