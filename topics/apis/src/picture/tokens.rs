//! The login server, Ada's token, the services that check it, and a thief with a copy.

use super::signs::{self, key_colour, large};
use super::{Frame, timeline};
use crate::cases::tokens::{Outcome, Tokens, clock};
use crate::settings::{Action, Proof};
use crate::subjects::{LOGIN, SERVER, TOKEN};
use draw::scene::Token;
use explainer::Drag;
use explainer::words::count;
use sketch::sizes::{CARD_CORNER, ICON, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Size, Sketch, Style, Text, Track};

const LEAST_CARD: Em = Em(4.8);
const NOTE_ROOM: Em = Em(4.2);
const HIGHEST_TICKET: Em = Em(11.0);
const THIEF_HEIGHT: Em = Em(5.0);

/// The machines and the timeline.
pub fn bands(sketch: &Sketch) -> [Area; 2] {
    let timeline = Track::rest().at_least(timeline::LEAST_HEIGHT * sketch.em);
    sketch.stage().rows(sketch.space.medium, [Track::share(2.5), timeline])
}

pub fn draw(sketch: &mut Sketch, case: &Tokens, frame: &Frame, note: Text, drag: Option<Drag>) {
    let [machines, history] = bands(sketch);
    let proof = frame.settings.proof;
    let questions = Track::fixed(PILL_HEIGHT * sketch.em)
        .only_if(proof != Proof::Token || frame.settings.refresh);
    let [questions, machines] = machines.rows(sketch.space.medium, [questions, Track::rest()]);
    let [login, _, middle, ways, services] =
        machines.columns(0.0, [24.0, 6.0, 33.0, 14.0, 23.0].map(Track::share));
    let has_thief = frame.settings.stolen > 0 || case.stolen.is_some();
    let height = if has_thief { 0.55 * machines.h } else { machines.h - NOTE_ROOM * sketch.em };
    let (upper, lower) = machines.split_top(height.max(LEAST_CARD * sketch.em));
    let login = login.in_row(upper);
    let ticket = middle.in_row(upper).flattened_to(middle.w.min(HIGHEST_TICKET * sketch.em));
    let seal = |key| (proof != Proof::Session).then(|| key_colour(key));

    draw_login(sketch, login, case, frame);
    sketch.arrow(login.right_middle(), ticket.left_middle(), Style::line(Token::Blue, THICK));
    draw_ticket(sketch, ticket, case, frame);
    if !questions.is_empty() {
        let (asker, question) = match proof {
            Proof::Session => (services, "lookup"),
            Proof::DenyList => (services, "request"),
            Proof::Token => (ticket, "refresh call"),
        };
        let [start, end] = [asker, login].map(|card| card.in_row(questions).middle());
        let route = Path::rounded(
            &[asker.top_middle(), start, end, login.top_middle()],
            sketch.space.small,
        );
        sketch.arrow_along(&route, Style::line(Token::Green, THICK));
        sketch.label(
            Text::tag(&count(case.asked, question), Look::Tinted(Token::Green)),
            Place::at(start.along(end, 0.5)),
        );
    }

    let ada = case.ada.last().filter(|call| call.minute + 1 == case.minute);
    if ada.is_some() {
        draw_copy(sketch, ways.in_row(ticket), frame.motion, Token::Blue, seal(case.held.key));
    }
    let is_short = !has_thief
        && (proof == Proof::Session
            || (proof == Proof::Token && upper.h > 2.0 * (LEAST_CARD * sketch.em)));
    let services = if is_short { services.in_row(upper) } else { services };
    draw_services(
        sketch,
        services,
        case.thief.last().or(ada).map(|call| call.outcome),
        case,
        proof,
    );

    let mut band = lower.left_part(0.74 * lower.w);
    if let Some((_, copy)) = &case.stolen {
        let size = (THIEF_HEIGHT * sketch.em).min(0.55 * lower.h);
        let body =
            middle.in_row(lower).right_part(size).flattened_to(size).moved(0.0, 0.1 * lower.h);
        sketch.arrow(
            body.in_row(ticket).bottom_middle(),
            body.top_middle(),
            Style::line(Token::Red, THIN).dashed(),
        );
        signs::thief(sketch, body.middle(), size);
        draw_copy(sketch, ways.in_row(body), frame.motion, Token::Red, seal(copy.key));
        band.w = body.x - band.x - sketch.space.medium;
    }

    let is_about_login = proof == Proof::Session
        || (case.revoked.is_some() && case.outcome() != Some(Outcome::Expired));
    let target = if is_about_login { login.bottom_middle() } else { ticket.point(0.25, 1.0) };
    sketch.note(band.split_top(sketch.em).1, note, target);
    timeline::draw(sketch, history, case, frame.settings, drag);
}

fn draw_login(sketch: &mut Sketch, card: Area, case: &Tokens, frame: &Frame) {
    sketch.hit_area(card, LOGIN, "The login server");
    // Only a button starts the run again: a click on the picture would do so without warning.
    if case.can_revoke() {
        frame.handle(sketch, card, &Action::Revoke);
    }

    sketch.card(
        card,
        CARD_CORNER * sketch.em,
        if case.is_login_down { Look::Down } else { Look::Plain },
    );
    let [name, sign, state] = card
        .padded(0.0, sketch.space.medium)
        .rows(0.0, [sketch.lines(1), Track::rest(), sketch.lines(1)]);
    sketch.label(Text::name("login server").or("login"), Place::inside(name));
    let is_session = frame.settings.proof == Proof::Session;
    if case.is_login_down {
        sketch.cross(sign.middle(), 0.25 * sign.shorter_side());
    } else if is_session {
        sketch.database(sign.fitted(1.0).scaled(0.75), Look::Tinted(Token::Blue), "");
    } else {
        sketch.key(sign.middle(), (0.6 * sign.w).min(1.6 * sign.h), key_colour(case.newest_key));
    }

    let words = match case.revoked {
        _ if case.is_login_down => Text::name("down").ink(Token::Red),
        Some(_) => Text::name(if is_session { "revoked" } else { "token revoked" })
            .or("revoked")
            .ink(Token::Red),
        None if is_session => Text::soft("x7f2 = Ada"),
        None if case.newest_key == 1 => Text::soft("signing key"),
        None => Text::soft(&format!("signs with key {}", case.newest_key))
            .or(&format!("key {}", case.newest_key)),
    };
    sketch.label(words, Place::inside(state));
}

fn draw_ticket(sketch: &mut Sketch, card: Area, case: &Tokens, frame: &Frame) {
    sketch.hit_area(card, TOKEN, "Ada’s credential");
    if !case.is_over() {
        frame.handle(sketch, card, &Action::Steal);
    }

    signs::ticket(sketch, card, Token::Blue);
    let [title, face, foot] = card
        .padded(sketch.space.small, sketch.em / 2.0)
        .rows(0.0, [sketch.lines(1), Track::rest(), sketch.lines(1)]);
    if frame.settings.proof == Proof::Session {
        sketch.label(Text::name("Ada’s session id").or("session id"), Place::inside(title));
        return sketch.label(
            Text::name("x7f2").scaled(2.0).shrinking().ink(Token::Blue),
            Place::inside(face.union(foot)),
        );
    }

    let size = (0.85 * face.h).min(0.25 * face.w);
    sketch.label(Text::name("signed token"), Place::inside(title));
    sketch.person(face.point(0.2, 0.5), 0.8 * size, Token::Blue);
    sketch
        .label(large(sketch, Text::name("Ada").ink(Token::Blue)), Place::at(face.point(0.47, 0.5)));
    signs::seal(sketch, face.point(0.78, 0.5), size / 2.0, key_colour(case.held.key));
    sketch
        .label(Text::new(&format!("expires at {}", clock(case.held.expires))), Place::inside(foot));
}

/// A small token on its way. It stops short of the service, and stays there.
fn draw_copy(sketch: &mut Sketch, way: Area, motion: f32, colour: Token, seal: Option<Token>) {
    let height = if sketch.size == Size::Phone { sketch.em } else { ICON * sketch.em };
    sketch.arrow(way.left_middle(), way.right_middle(), Style::line(colour, THICK));
    let card = Area::around(way.point(0.25 + 0.2 * motion, 0.5), 1.7 * height, height);
    signs::ticket(sketch, card, colour);
    for y in [0.38, 0.62] {
        sketch.line(card.point(0.17, y), card.point(0.42, y), Style::line(colour, THIN));
    }
    if let Some(seal) = seal {
        signs::seal(sketch, card.point(0.7, 0.5), 0.3 * height, seal);
    }
}

/// `outcome` is that of the call that a service gets in this minute.
fn draw_services(
    sketch: &mut Sketch,
    card: Area,
    mut outcome: Option<Outcome>,
    case: &Tokens,
    proof: Proof,
) {
    sketch.hit_area(card, SERVER, "The services");
    sketch.card(card, CARD_CORNER * sketch.em, Look::Plain);
    let [title, checks] =
        card.inset(sketch.space.medium).rows(0.0, [sketch.lines(1), Track::rest()]);
    sketch.label(Text::name("services"), Place::inside(title));
    let all = [
        ("signature", Outcome::UnknownKey),
        ("expiry", Outcome::Expired),
        ("deny list", Outcome::Revoked),
    ];
    let tests = match proof {
        Proof::Session => &[("whose id?", Outcome::Revoked)],
        Proof::Token => &all[..2],
        Proof::DenyList => &all[..],
    };
    for (index, &(caption, failure)) in tests.iter().enumerate() {
        let [cell, name] = checks
            .row(index, tests.len())
            .rows(0.0, [Track::rest().at_most(checks.w / 2.0), sketch.lines(1)]);
        let radius = (0.45 * cell.h).min(0.24 * cell.w);
        let sign = cell.middle().left(0.7 * radius);
        match failure {
            Outcome::UnknownKey => (case.oldest_key..=case.newest_key).for_each(|key| {
                signs::seal(
                    sketch,
                    sign.left((case.newest_key - key) as f32 * 1.3 * radius),
                    radius,
                    key_colour(key),
                );
            }),
            Outcome::Expired => signs::clock_face(sketch, sign, 0.9 * radius),
            _ => sketch.magnifier(sign, 1.8 * radius),
        }

        if let Some(known) = outcome {
            let has_passed = known != failure && known != Outcome::LoginDown;
            signs::verdict(sketch, sign.right(1.9 * radius), 0.45 * radius, has_passed);
            outcome = outcome.filter(|_| has_passed);
        }
        sketch.label(Text::soft(caption), Place::inside(name));
    }
}
