//! A link goes from the reader's server through a visitor to the store, which computes its
//! signature again.

use super::{mark_main_subject, pixels};
use crate::settings::Action;
use crate::store::{Answer, Store};
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, ICON, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, Track, WIRE};
use steps::Moment;

const SHOWN_DIGITS: usize = 6;
const ACTOR: Em = Em(6.5);
const FIELD_HEIGHT: Em = Em(4.5);

fn beginning(signature: &str) -> String {
    format!("{}…", signature.get(..SHOWN_DIGITS).unwrap_or_default())
}

pub fn draw(sketch: &mut Sketch, room: Area, moment: &Moment<Store>) {
    let store = moment.after;
    let link = &moment.after.link;
    let fields = Track::rest().at_most(FIELD_HEIGHT * sketch.em);
    let tracks = [Track::share(2.2), sketch.lines(1), fields, sketch.lines(1), fields];
    let [actors, title, ticket, subtitle, checks] = room.rows(sketch.space.small, tracks);
    draw_actors(sketch, actors, moment);
    mark_main_subject(sketch, ticket, store);
    sketch.label(Text::name("The URL says"), Place::left_in(title));
    let cells = ticket.grid(3, 1, sketch.space.small);
    let signed = Look::Tinted(Token::Blue);
    let (name, look) = if link.is_changed() {
        ("key, changed", Look::Tinted(Token::Pink))
    } else {
        ("key", signed)
    };
    draw_field(sketch, cells.cell(0), name, link.key, look);
    sketch.action_button(cells.cell(0), "Change the key", &Action::Tamper);
    draw_field(
        sketch,
        cells.cell(1),
        "valid for",
        &format!("{} minutes", store.settings.valid_minutes),
        signed,
    );
    draw_field(sketch, cells.cell(2), "signature", &beginning(&link.signature), signed);

    sketch.label(Text::name("The store checks"), Place::left_in(subtitle));
    let verdict = |is_good: bool| match link.checked {
        None => Look::Ghost(Token::Soft),
        Some(_) => Look::Tinted(if is_good { Token::Green } else { Token::Red }),
    };
    let expected = link.checked.as_ref().map(|(signature, _)| signature.as_str());
    let [asked, age, signature] = [0, 1, 2].map(|index| cells.cell(index).in_row(checks));
    draw_field(sketch, asked, "asked for", link.key, Look::Plain);
    let is_fresh = link.answer() != Some(Answer::Expired);
    draw_field(
        sketch,
        age,
        "URL’s age",
        &format!("{} minutes", link.age_minutes),
        verdict(is_fresh),
    );
    sketch.action_button(age, "Open it 10 minutes later", &Action::Wait);
    let matches = expected == Some(&link.signature);
    draw_field(
        sketch,
        signature,
        "it computes",
        &expected.map_or("?".into(), beginning),
        verdict(matches),
    );
}

fn draw_field(sketch: &mut Sketch, area: Area, name: &str, value: &str, look: Look) {
    sketch.card(area, CARD_CORNER * sketch.em, look);
    sketch.label(Text::soft(name).over(Text::name(value)), Place::inside(area));
}

fn draw_actors(sketch: &mut Sketch, room: Area, moment: &Moment<Store>) {
    let store = moment.after;
    let size = (ACTOR * sketch.em).min(room.w / 7.0);
    let [names, row, secrets] = room
        .rows(sketch.space.tiny, [sketch.lines(1), Track::rest().at_most(size), sketch.lines(1)]);
    let [server, visitor, disks] =
        [0.12, 0.45, 0.88].map(|share| Area::around(row.point(share, 0.5), row.h, row.h));
    sketch.server(server, Look::Plain);
    sketch.person(visitor.middle(), visitor.h, Token::Pink);
    sketch.database(disks, Look::Plain, "");
    for (name, actor) in [("Your server", server), ("Visitor", visitor), ("The store", disks)] {
        sketch.label(Text::name(name), Place::at(actor.in_row(names).middle()));
    }

    for holder in [server, disks] {
        let at = holder.in_row(secrets).middle().left(sketch.space.medium);
        let length = ICON * sketch.em;
        sketch.key(at.left(length / 2.0 + sketch.space.small), length, Token::Gold);
        sketch.label(Text::soft("secret"), Place::starting_at(at));
    }

    for (from, to) in [(server, visitor), (visitor, disks)] {
        let route = Path::through([from.point(1.1, 0.2), to.point(-0.1, 0.2)]);
        sketch.arrow_along(&route, Style::line(WIRE, MEDIUM));
        sketch.label(Text::tag("URL", Look::Tinted(Token::Blue)), Place::along(&route));
    }

    let Some(answer) = store.link.answer() else { return };
    let back = Path::through([disks.point(-0.1, 0.85), visitor.point(1.1, 0.85)]);
    if answer == Answer::Photo {
        sketch.arrow_along(&back, Style::line(Token::Green, THICK));
        let height = row.h / 2.0;
        let area = Area::around(
            back.point_at(moment.motion() / 2.0),
            height * pixels::PHOTO_ASPECT,
            height,
        );
        pixels::draw(sketch, area, &store.photo);
    } else {
        sketch.arrow_along(&back, Style::line(Token::Red, THICK));
        sketch.label(Text::tag("refused", Look::Tinted(Token::Red)), Place::along(&back));
    }
}
