//! Draws how the trouble of single calls adds up in a page. At the top are the calls of one sample
//! page, as a chain or a fan-out. Below is a field of sheets, one for every ten of a thousand
//! pages. A call is *unlucky* if it fails or is slow, and so is a page with such a call. Both are
//! red.

use super::{Frame, Note, alarming};
use crate::settings::{Settings, Shape, Trouble};
use crate::subjects::{SubjectKind, nth};
use crate::world::pages::{PAGES, Page, Pages};
use draw::scene::Token;
use explainer::words::{count, milliseconds, number};
use sketch::sizes::{MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, faded};

const MAX_SERVER_SIZE: Em = Em(3.4);
const PERSON: Em = Em(1.8);
const PAGES_PER_SHEET: usize = 10;
const SHEETS_IN_COLUMN: usize = 5;
const SHEET: [(f32, f32); 5] = [(0.0, 0.0), (0.6, 0.0), (1.0, 0.3), (1.0, 1.0), (0.0, 1.0)];
/// The page whose calls are shown changes once for this many pages.
const PAGES_PER_EXAMPLE: usize = 200;

pub fn draw(sketch: &mut Sketch, frame: Frame, pages: &Pages) -> Note {
    let settings = &frame.world.settings;
    let tracks = [
        Track::share(if settings.shape == Shape::Chain { 0.6 } else { 1.5 }),
        sketch.lines(1),
        Track::fixed(sketch.em / 2.0),
        Track::rest(),
        sketch.lines(1),
    ];
    let [calls, caption, _, field, counts] = frame.area.rows(sketch.space.medium, tracks);

    let earlier = &pages.loaded[..pages.loaded.len() / PAGES_PER_EXAMPLE * PAGES_PER_EXAMPLE];
    let example =
        earlier.iter().rfind(|page| page.first_unlucky().is_some()).copied().unwrap_or_default();
    let culprit = draw_calls(sketch, calls, settings, example);

    let is_slow = settings.trouble == Trouble::Delay;
    let habit = format!(
        "each {} {}% of its calls",
        if is_slow { "is slow in" } else { "fails" },
        settings.unlucky.0
    );
    let shape = if settings.shape == Shape::Chain { "A chain" } else { "A fan-out" };
    let services = count(settings.services, "service");
    let services = Text::name(&format!("{shape} of {services}:")).or(&format!("{services}:"));
    sketch.label(services.then(Text::new(&habit)), Place::inside(caption));
    draw_field(sketch, field, pages);

    if !pages.loaded.is_empty() {
        let hit = number(pages.unlucky());
        let all = count(pages.loaded.len(), "page");
        let fate = if is_slow { "slow" } else { "failed" };
        sketch.label(alarming(&format!("{hit} of {all} {fate}")), Place::left_in(counts));
        sketch.label(Text::soft("1 sheet = 10 pages").optional(), Place::right_in(counts));
    }
    let words = match culprit {
        None => "A page needs a response from every service.".into(),
        Some(_) if is_slow => {
            let slow = milliseconds(example.time(settings));
            let usual = milliseconds(Page::default().time(settings));
            format!("This call is slow, so its page takes {slow}, not {usual}.")
        }
        Some(_) => "This call fails, so its whole page fails.".into(),
    };
    (words, culprit)
}

/// Returns the top of the first service whose call is unlucky.
fn draw_calls(sketch: &mut Sketch, area: Area, settings: &Settings, page: Page) -> Option<Point> {
    let person = PERSON * sketch.em;
    let is_chain = settings.shape == Shape::Chain;
    let (user, row) =
        if is_chain { area.split_left(person) } else { (area.bottom_part(person), area) };
    sketch.person(user.middle(), person, Token::Soft);

    let width = (row.w / settings.services as f32 * if is_chain { 0.6 } else { 0.7 })
        .min(MAX_SERVER_SIZE * sketch.em);
    let height = if is_chain {
        row.h.min(1.5 * width)
    } else {
        (MAX_SERVER_SIZE * sketch.em).min(row.h / 5.0)
    };
    let rack = |service: usize| match row.column(service, settings.services) {
        cell if is_chain => cell.right_part(width).flattened_to(height),
        cell => cell.top_part(height).narrowed_to(width),
    };

    let fails = settings.trouble == Trouble::Failure;
    for service in 0..settings.services {
        let is_unreached =
            is_chain && fails && page.first_unlucky().is_some_and(|first| first < service);
        let (look, style) = if is_unreached {
            (Look::Plain, Style::line(Token::Line, MEDIUM))
        } else if page.is_unlucky_at(service) {
            (Look::Solid(Token::Red), Style::line(Token::Red, THICK))
        } else if is_chain {
            (Look::Tinted(Token::Blue), Style::line(Token::Blue, MEDIUM))
        } else {
            (Look::Tinted(Token::Blue), Style::line(faded(Token::Blue), THIN))
        };
        if is_chain {
            sketch.arrow(
                row.column(service, settings.services).left_middle(),
                rack(service).left_middle(),
                style,
            );
        } else {
            sketch.path(
                &Path::at(user.top_middle()).sweep_upright_to(rack(service).bottom_middle()),
                style,
            );
        }

        // A narrow server is a plain card, which in a chain gets a tick if it has answered.
        if width < person {
            sketch.card(rack(service), THIN, look)
        } else {
            sketch.server(rack(service), look)
        }
        if is_chain && (sketch.em..person).contains(&width) && look == Look::Tinted(Token::Blue) {
            sketch.tick(rack(service).middle(), width / 4.0);
        }
    }
    page.first_unlucky().map(|service| rack(service).top_middle())
}

/// The unlucky pages gather at the left, so that their share is a length.
fn draw_field(sketch: &mut Sketch, area: Area, pages: &Pages) {
    sketch.hit_area(area, nth(SubjectKind::Pages, 0), "Pages");
    let sheets = PAGES / PAGES_PER_SHEET;
    for sheet in 0..sheets {
        let cell = area
            .column(sheet / SHEETS_IN_COLUMN, sheets / SHEETS_IN_COLUMN)
            .row(sheet % SHEETS_IN_COLUMN, SHEETS_IN_COLUMN);
        let middle_page = sheet * PAGES_PER_SHEET + PAGES_PER_SHEET / 2;
        let ink = if middle_page <= pages.unlucky() {
            Token::Red.into()
        } else if middle_page <= pages.loaded.len() {
            faded(Token::Blue)
        } else {
            Token::Line.into()
        };
        sketch.path(
            &Path::in_area(cell.scaled(0.8).fitted(0.75), &SHEET).close(),
            Style::filled(ink),
        );
    }
}
