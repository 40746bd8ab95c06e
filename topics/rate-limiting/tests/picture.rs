//! Tests of the picture's shapes and texts.
//!
//! Each run is given as the query of a link. `arrivals=none` turns the regular traffic off,
//! `do=1s:burst(8)` sends 8 requests at 1 s, and `t` is the moment that is drawn. By default, a
//! token bucket holds 5 tokens, and the limit is 10 requests in 5 s.

use super::runs::{run, value_of};
use draw::scene::{Ink, Scene, Shape, Token};
use explainer::{Parts, View};
use teaching::prose::{Piece, pieces};
use teaching::snapshots::Screen;
use testkit::steps::{assert_legible, steps};

fn scene(query: &str) -> Scene {
    run(&format!("rate-limiting?{query}")).scene(&View::sized(802.0, 586.0))
}

fn texts(scene: &Scene) -> Vec<String> {
    scene
        .shapes()
        .filter_map(|shape| match shape {
            Shape::Text { text, .. } => Some(text.replace('\u{a0}', " ")),
            _ => None,
        })
        .collect()
}

#[track_caller]
fn assert_says(query: &str, words: &str) {
    let said = texts(&scene(query)).join(" ");
    assert!(said.contains(words), "{query}: {said}");
}

#[test]
fn each_request_takes_a_coin_out_of_the_bucket() {
    let coins = |query: &str| {
        let orange = Some(Ink::from(Token::Orange));
        // The coins in the pipe are smaller than those in the bucket.
        let is_coin_in_bucket = |shape: &&Shape| match shape {
            Shape::Circle { fill, r, .. } => *fill == orange && *r > 20.0,
            _ => false,
        };
        scene(query).shapes().filter(is_coin_in_bucket).count()
    };
    let left = [2, 3, 9].map(|burst| coins(&format!("arrivals=none&do=1s:burst({burst})&t=1.1")));
    assert_eq!(left, [3, 2, 0]);
}

#[test]
fn every_linked_word_of_a_lesson_highlights_something_in_its_step() {
    for at in steps(&rate_limiting::REGISTRATION) {
        let mut player = at.ended();
        let labels = at.step.controls.iter().map(|control| control.label.as_str());
        for piece in labels.chain([at.step.lead, at.step.prompt(), at.step.text]).flat_map(pieces) {
            let Piece::About(_, word) = piece else { continue };
            for screen in [Screen::ARTICLE, Screen::ARTICLE_PHONE] {
                let view = at.view(&*player, (screen.width, screen.height, screen.text));
                let [plain, lit] = [None, player.parse_subject(word)]
                    .map(|focus| player.scene(&View { focus, ..view.clone() }));
                assert!(plain.shapes().ne(lit.shapes()), "{}: {word} lights nothing", at.place);
                assert_legible(&lit, &at.place);
            }
        }
    }
}

#[test]
fn a_readout_says_whether_the_latest_request_passed() {
    let after = |burst| {
        value_of(
            &format!("rate-limiting?arrivals=none&do=1s:burst({burst})&t=1.1"),
            "latest-passed",
        )
    };
    assert_eq!([5, 6].map(after), [1.0, 0.0]);
}

#[test]
fn the_note_names_the_decisive_event() {
    assert_says("arrivals=none&t=1", "The bucket is full");
    assert_says("arrivals=none&do=1s:burst(8)&t=1.2", "a request is refused");
    assert_says("arrivals=none&do=1s:burst(8);1.1s:forget&t=1.2", "The counters were wiped");
    let edge = "algorithm=fixed-window&arrivals=none&do=4.7s:burst(10);5.2s:burst(10)&t=5.8";
    assert_says(edge, "20 requests passed within 0.5 s");
}

#[test]
fn the_sliding_counter_shows_its_estimate() {
    let query = "algorithm=sliding-counter&arrivals=none&do=4s:burst(10);6s:burst(1)&t=7";
    assert_says(query, "previous window: 10 × 60%");
    assert_says(query, "7 of 10, estimated as 6 + 1");
}

#[test]
fn the_shared_counter_is_unchanged_until_the_writes_arrive() {
    let race =
        "gateways=10&algorithm=sliding-log&arrivals=none&counter=racy&store=500&do=1s:burst(30)";
    assert_says(&format!("{race}&t=1.2"), "0 of 10 Shared counter");
    assert_says(&format!("{race}&t=1.7"), "1 of 10 Shared counter");
    assert_says(&format!("{race}&t=1.7"), "All 30 requests read 0 and wrote back 1");
}

#[test]
fn the_rows_of_the_quiet_users_add_up_to_the_lessons_figure() {
    let query = "users=4&heavy=80&rate=8&per=address&algorithm=sliding-log&t=10";
    let scene = scene(query);
    let texts = texts(&scene);
    let refused = texts
        .windows(2)
        .filter(|pair| pair[1] == "refused")
        .map(|pair| pair[0].parse::<f64>().unwrap());
    assert_eq!(
        refused.skip(1).sum::<f64>(),
        value_of(&format!("rate-limiting?{query}"), "others-refused")
    );
}

#[test]
fn every_algorithm_fits_every_layout_with_few_shapes() {
    let algorithms = "token-bucket leaky-queue gcra fixed-window sliding-log sliding-counter \
                      first-request connections"
        .split(' ');
    let cases = [
        "limit=1&burst=1&window=60&do=6s:burst(500)&reaction=wait",
        "limit=1000&burst=1000&window=1&rate=1500",
        "limit=60&burst=60&rate=20&count-refused=on&span=5",
        "users=2&rate=9",
        "users=1000&per=key&rate=300",
        "gateways=2&counter=local&rate=9",
        "gateways=10&counter=racy&store=500&rate=50&limit=1000",
        "beside=all&rate=50",
        "beside=leaky-queue&arrivals=bursts",
    ];
    // The width and height of the picture, and the size of its text.
    let rooms = [
        (300.0, 220.0, 14.0),
        (390.0, 354.0, 14.0),
        (838.0, 293.0, 14.0),
        (830.0, 540.0, 20.0),
        (1_400.0, 800.0, 14.0),
    ];
    for query in
        algorithms.flat_map(|algorithm| cases.map(|case| format!("algorithm={algorithm}&{case}")))
    {
        let mut player = run(&format!("rate-limiting?{query}&t=0"));
        for at in [0, 730_000, 4_990_000, 6_100_000, 12_340_000] {
            player.seek(at);
            for ((width, height, text), parts) in
                rooms.into_iter().flat_map(|room| [(room, Parts::NONE), (room, Parts::ALL)])
            {
                let scene = player.scene(&View { text, parts, ..View::sized(width, height) });
                let place = format!("{query} at {at} µs, {width} × {height}");
                assert_legible(&scene, &place);
                assert!(scene.shapes().count() < 700, "{place}: {} shapes", scene.shapes().count());
            }
        }
    }
}

#[test]
fn a_sliding_log_shows_a_refusal_only_while_it_is_full() {
    let at = |seconds: &str| format!("algorithm=sliding-log&arrivals=steady&rate=3&t={seconds}");
    assert_says(&at("4.6"), "retry in");
    let said = texts(&scene(&at("6"))).join(" ");
    assert!(said.contains("The log was full") && !said.contains("retry in"), "{said}");
}

#[test]
fn the_note_follows_the_latest_action_amid_traffic() {
    assert_says(
        "arrivals=steady&rate=6&do=9s:burst(15);9.01s:burst(1)&t=10",
        "The extra request was refused",
    );
    assert_says("arrivals=steady&rate=6&do=9s:burst(15);9.5s:forget&t=10", "were wiped");
    assert_says(
        "arrivals=steady&rate=6&burst=8&do=9.1s:forget;9.101s:burst(15)&t=10",
        "8 got in, 7 refused",
    );
}
