//! The database as a cloakroom: pages on a rail, each with its ticket. It shows the latest rows,
//! and those that the stage is about.

use super::Context;
use super::parts::{draw_photo, draw_ticket, look_of};
use crate::model::{Link, State};
use crate::site::{Site, Stage};
use crate::subjects::{DATABASE, LINK};
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, LINE_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, Track, WIRE};

const HANGER_WIDTH: Em = Em(10.8);
const LEAST_HANGERS: usize = 3;
const HANGER: [(f32, f32); 5] = [(0.5, 0.0), (0.5, 0.4), (0.1, 1.0), (0.9, 1.0), (0.5, 0.4)];

/// Returns the place of A's link.
pub fn draw(sketch: &mut Sketch, context: &Context) -> Option<Area> {
    if context.table.is_empty() {
        sketch.hit_area(context.stage, DATABASE, "The database");
        return None;
    }

    // A request for a name reaches the database in the middle of its step.
    let has_request = match &context.site.stage {
        Stage::Naming(naming) => !naming.exchanges.is_empty(),
        _ => false,
    };
    let is_on_its_way = has_request && context.moment.motion() <= 0.5;
    let site = if is_on_its_way { context.moment.before } else { context.site };
    sketch.hit_area(context.table, DATABASE, "The database");
    sketch.rect(
        context.table,
        CARD_CORNER * sketch.em,
        Style::filled(Token::Wash).outlined(WIRE, THIN),
    );
    let [head, body] =
        context.table.inset(sketch.space.small).rows(THICK, [sketch.lines(1), Track::rest()]);
    draw_head(sketch, site, head.padded(sketch.space.small, 0.0));
    sketch.line(body.top_left(), body.top_right(), Style::line(Token::Soft, THICK));

    let fewest = if matches!(site.stage, Stage::Crowd(_)) { 1 } else { LEAST_HANGERS };
    let places = ((body.w / (HANGER_WIDTH * sketch.em)) as usize).max(fewest);
    let links = shown(site, places);
    let places = places.min(links.len().max(LEAST_HANGERS));
    let mut own = None;
    for place in 0..places {
        let (hanger, card) = body
            .column(places - 1 - place, places)
            .padded(sketch.space.small, THIN)
            .split_top(body.h / 6.0);
        sketch.path(&Path::in_area(hanger, &HANGER), Style::line(WIRE, THIN));
        let Some(link) = links.get(place) else { continue };
        if link.id == site.link.id {
            sketch.hit_area(card, LINK, "A’s link");
            own = Some(card);
        }
        draw_link(sketch, site, link, card);
    }
    own
}

fn draw_head(sketch: &mut Sketch, site: &Site, words: Area) {
    let state = if matches!(site.stage, Stage::Crowd(_)) {
        format!("can answer {} reads a second", site.settings.database)
    } else if site.day > 0 || site.settings.lifetime > 0 {
        format!("on day {}", site.day)
    } else {
        String::new()
    };
    sketch.label(Text::name("Database").then(Text::soft(&state)), Place::left_in(words));
}

/// The rows to show, the newest first.
fn shown(site: &Site, places: usize) -> Vec<&Link> {
    let table = site.service.table();
    let key = match &site.stage {
        Stage::Making(making) => making.contested(),
        Stage::Naming(naming) => Some(naming.name),
        Stage::Following(trip) => Some(trip.key),
        Stage::Space(_) | Stage::Crowd(_) => None,
    };

    // A's link and the row that the stage is about come first. The latest rows fill the rest.
    let wanted = [Some(site.stored_link()), key.and_then(|key| table.get(key))];
    let mut rows: Vec<&Link> = Vec::new();
    for link in wanted.into_iter().flatten().chain(table.history().iter().rev()) {
        if rows.len() == places {
            break;
        }
        if rows.iter().all(|row| row.id != link.id) {
            rows.insert(rows.partition_point(|row| row.id > link.id), link);
        }
    }
    rows
}

/// How a row looks, and what it says about its link.
fn state_of(site: &Site, link: &Link) -> (Look, String) {
    let clicks = site.service.table().clicks(link) as usize;
    let is_contested = match &site.stage {
        Stage::Making(making) => making.contested() == Some(link.key) && link.id != site.link.id,
        _ => false,
    };
    match link.state {
        State::Overwritten => (Look::Ghost(Token::Red), "overwritten".into()),
        State::Removed if site.service.table().get(link.key).is_some() => {
            (Look::Ghost(Token::Soft), "key reused".into())
        }
        State::Removed => (Look::Ghost(Token::Soft), "key is free".into()),
        State::Retired => (Look::Plain, "deleted".into()),
        State::Stored if is_contested => (Look::Tinted(Token::Red), "has this key".into()),
        State::Stored if !link.is_live(site.now) => (Look::Ghost(Token::Orange), "expired".into()),
        State::Stored => match site.last_day(link) {
            Some(day) => (look_of(site, link), format!("ends day {day}")),
            None if clicks > 0 && link.id == site.link.id => {
                (look_of(site, link), count(clicks, "click"))
            }
            None => (look_of(site, link), String::new()),
        },
    }
}

/// A page over its ticket. A remark takes the place of the page's photo, or is written beside it.
fn draw_link(sketch: &mut Sketch, site: &Site, link: &Link, card: Area) {
    let (look, remark) = state_of(site, link);
    let outline = Style { fill: Some(Token::Card.into()), ..look.style() };
    sketch.rect(card, CELL_CORNER * sketch.em, outline);
    let ticket = Track::fixed(LINE_HEIGHT * sketch.em + THIN);
    let [page, ticket] =
        card.inset(sketch.space.small + THIN).rows(sketch.space.small, [Track::rest(), ticket]);
    let remark = Text::soft(&remark).ink(Token::Ink);
    let words = Track::fixed(sketch.width_of(&remark));
    let photo =
        Track::rest().at_least(2.0 * page.h / 3.0).optional().only_if(link.state == State::Stored);
    let [photo, words] = page.columns(THIN, [photo, words]);
    if !photo.is_empty() {
        draw_photo(sketch, photo, look.colour());
    }

    sketch.label(remark, Place::at(words.middle()));
    draw_ticket(
        sketch,
        ticket,
        if let Look::Tinted(colour) = look { Look::Solid(colour) } else { look },
        link.key.text(),
    );
}
