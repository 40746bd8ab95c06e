//! The picture of sessions and tokens. From left to right: the login server, Ada's credential
//! (drawn as a ticket), and the services with their checks. A thief with a copy and the note are
//! below them, and the timeline is at the bottom.

use super::icons::{self, key_colour, large};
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
const MAX_TICKET_HEIGHT: Em = Em(11.0);
const THIEF_HEIGHT: Em = Em(5.0);

/// Splits the stage into the area of the machines and the area of the timeline.
pub fn bands(sketch: &Sketch) -> [Area; 2] {
    let timeline = Track::rest().at_least(timeline::LEAST_HEIGHT * sketch.em);
    sketch.stage().rows(sketch.space.medium, [Track::share(2.5), timeline])
}

pub fn draw(sketch: &mut Sketch, case: &Tokens, frame: &Frame, note: Text, drag: Option<Drag>) {
    let [machines, history] = bands(sketch);
    let proof = frame.settings.proof;
    let requests_row = Track::fixed(PILL_HEIGHT * sketch.em)
        .only_if(proof != Proof::Token || frame.settings.refresh);
    let [requests_row, machines] =
        machines.rows(sketch.space.medium, [requests_row, Track::rest()]);
    let [login, _, middle, call_arrows, services] =
        machines.columns(0.0, [24.0, 6.0, 33.0, 14.0, 23.0].map(Track::share));
    let has_thief = frame.settings.stolen > 0 || case.stolen.is_some();
    let height = if has_thief { 0.55 * machines.h } else { machines.h - NOTE_ROOM * sketch.em };
    let (upper, lower) = machines.split_top(height.max(LEAST_CARD * sketch.em));
    let login = login.in_row(upper);
    let ticket = middle.in_row(upper).flattened_to(middle.w.min(MAX_TICKET_HEIGHT * sketch.em));
    let seal = |key| (proof != Proof::Session).then(|| key_colour(key));

    draw_login(sketch, login, case, frame);
    sketch.arrow(login.right_middle(), ticket.left_middle(), Style::line(Token::Blue, THICK));
    draw_ticket(sketch, ticket, case, frame);

    // The arrow over the top counts the requests to the login server.
    if !requests_row.is_empty() {
        let (asker, request_name) = match proof {
            Proof::Session => (services, "lookup"),
            Proof::DenyList => (services, "request"),
            Proof::Token => (ticket, "refresh call"),
        };
        let [start, end] = [asker, login].map(|card| card.in_row(requests_row).middle());
        let route = Path::rounded(
            &[asker.top_middle(), start, end, login.top_middle()],
            sketch.space.small,
        );
        sketch.arrow_along(&route, Style::line(Token::Green, THICK));
        sketch.label(
            Text::tag(&count(case.login_requests, request_name), Look::Tinted(Token::Green)),
            Place::at(start.along(end, 0.5)),
        );
    }

    // Ada's call of the latest minute, if she made one.
    let ada = case.ada.last().filter(|call| call.minute + 1 == case.minute);
    if ada.is_some() {
        draw_copy(
            sketch,
            call_arrows.in_row(ticket),
            frame.motion,
            Token::Blue,
            seal(case.held.key),
        );
    }

    // The services' card takes the full height only if its checks or the thief's arrow need it.
    let is_upper_tall = upper.h > 2.0 * (LEAST_CARD * sketch.em);
    let checks_fit = proof == Proof::Session || (proof == Proof::Token && is_upper_tall);
    let is_short = !has_thief && checks_fit;
    let services = if is_short { services.in_row(upper) } else { services };
    draw_services(
        sketch,
        services,
        case.thief.last().or(ada).map(|call| call.outcome),
        case,
        proof,
    );

    // The note gets the room to the left of the thief.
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
        icons::thief(sketch, body.middle(), size);
        draw_copy(sketch, call_arrows.in_row(body), frame.motion, Token::Red, seal(copy.key));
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
        frame.make_clickable(sketch, card, &Action::Revoke);
    }

    sketch.card(
        card,
        CARD_CORNER * sketch.em,
        if case.is_login_down { Look::Down } else { Look::Plain },
    );
    let [name, icon, state] = card
        .padded(0.0, sketch.space.medium)
        .rows(0.0, [sketch.lines(1), Track::rest(), sketch.lines(1)]);
    sketch.label(Text::name("login server").or("login"), Place::inside(name));
    let is_session = frame.settings.proof == Proof::Session;
    if case.is_login_down {
        sketch.cross(icon.middle(), 0.25 * icon.shorter_side());
    } else if is_session {
        sketch.database(icon.fitted(1.0).scaled(0.75), Look::Tinted(Token::Blue), "");
    } else {
        sketch.key(icon.middle(), (0.6 * icon.w).min(1.6 * icon.h), key_colour(case.newest_key));
    }

    let words = if case.is_login_down {
        Text::name("down").ink(Token::Red)
    } else if case.revoked.is_some() {
        let state = if is_session { "revoked" } else { "token revoked" };
        Text::name(state).or("revoked").ink(Token::Red)
    } else if is_session {
        Text::soft("x7f2 = Ada")
    } else if case.newest_key == 1 {
        Text::soft("signing key")
    } else {
        let key = case.newest_key;
        Text::soft(&format!("signs with key {key}")).or(&format!("key {key}"))
    };
    sketch.label(words, Place::inside(state));
}

fn draw_ticket(sketch: &mut Sketch, card: Area, case: &Tokens, frame: &Frame) {
    sketch.hit_area(card, TOKEN, "Ada’s credential");
    if !case.is_over() {
        frame.make_clickable(sketch, card, &Action::Steal);
    }

    icons::ticket(sketch, card, Token::Blue);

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
    icons::seal(sketch, face.point(0.78, 0.5), size / 2.0, key_colour(case.held.key));
    sketch
        .label(Text::new(&format!("expires at {}", clock(case.held.expires))), Place::inside(foot));
}

/// Draws a call as a small ticket that moves along an arrow, and stops before the service.
fn draw_copy(
    sketch: &mut Sketch,
    arrow_area: Area,
    motion: f32,
    colour: Token,
    seal: Option<Token>,
) {
    let height = if sketch.size == Size::Phone { sketch.em } else { ICON * sketch.em };
    sketch.arrow(arrow_area.left_middle(), arrow_area.right_middle(), Style::line(colour, THICK));
    let card = Area::around(arrow_area.point(0.25 + 0.2 * motion, 0.5), 1.7 * height, height);
    icons::ticket(sketch, card, colour);
    for y in [0.38, 0.62] {
        sketch.line(card.point(0.17, y), card.point(0.42, y), Style::line(colour, THIN));
    }
    if let Some(seal) = seal {
        icons::seal(sketch, card.point(0.7, 0.5), 0.3 * height, seal);
    }
}

/// Draws the checks that a service makes, each with a tick or a cross. `outcome` is the result of
/// the call in this minute.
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

    // Each check, with the outcome of a call that fails it.
    let token_checks = [
        ("signature", Outcome::UnknownKey),
        ("expiry", Outcome::Expired),
        ("deny list", Outcome::Revoked),
    ];
    let tests = match proof {
        Proof::Session => &[("whose id?", Outcome::Revoked)],
        Proof::Token => &token_checks[..2],
        Proof::DenyList => &token_checks[..],
    };
    for (index, &(caption, failure)) in tests.iter().enumerate() {
        let [cell, name] = checks
            .row(index, tests.len())
            .rows(0.0, [Track::rest().at_most(checks.w / 2.0), sketch.lines(1)]);
        let radius = (0.45 * cell.h).min(0.24 * cell.w);
        let icon = cell.middle().left(0.7 * radius);
        match failure {
            Outcome::UnknownKey => {
                for key in case.oldest_key..=case.newest_key {
                    let offset = (case.newest_key - key) as f32 * 1.3 * radius;
                    icons::seal(sketch, icon.left(offset), radius, key_colour(key));
                }
            }
            Outcome::Expired => icons::clock_face(sketch, icon, 0.9 * radius),
            _ => sketch.magnifier(icon, 1.8 * radius),
        }

        if let Some(result) = outcome {
            let has_passed = result != failure && result != Outcome::LoginDown;
            icons::verdict(sketch, icon.right(1.9 * radius), 0.45 * radius, has_passed);
            if !has_passed {
                // The later checks do not run, so they get no mark.
                outcome = None;
            }
        }
        sketch.label(Text::soft(caption), Place::inside(name));
    }
}
