//! Clicks and drags in the picture.

use super::runs;
use draw::scene::Shape;
use explainer::{Drag, Drawn, Gesture, Player, View};

const THREE_MACHINES: &str = "clocks?stamps=lamport&t=0.1";

/// Each text of the picture, with a point in its middle.
fn texts(player: &mut dyn Player, view: &View) -> Vec<(String, (f32, f32))> {
    let text = |shape: &Shape| match shape {
        Shape::Text { x, y, text, .. } => Some((text.to_string(), (*x, *y - 4.0))),
        _ => None,
    };
    player.scene(view).shapes().filter_map(text).collect()
}

#[test]
fn clicks_add_events_and_drags_move_them_or_send_messages() {
    for view in [View::sized(802.0, 586.0), View::sized(390.0, 354.0)] {
        let mut player = runs::run(THREE_MACHINES);
        let texts = texts(&mut *player, &view);
        let place = |name: &str| texts.iter().find(|(text, _)| text == name).unwrap().1;
        let a1 = place("A1");
        let a2 = place("A2");
        let b1 = place("B1");
        let b3 = place("B3");

        // A1 is at 8 ms and A2 at 35 ms, which gives the x of any time.
        let x = |time: f32| a1.0 + (a2.0 - a1.0) * (time - 8.0) / 27.0;
        let on_arrow = (0.5 * (a1.0 + b1.0), 0.5 * (a1.1 + b1.1));
        for (from, to, gesture, act) in [
            ((x(50.0), a1.1), (x(50.0), a1.1), Gesture::Click, "event(1,50)"),
            (a2, (x(52.0), a2.1 + 9.0), Gesture::Drag, "move(4,52)"),
            (a2, (x(75.0), b3.1), Gesture::Drag, "send(4,2,75)"),
            (a2, (x(63.0), b3.1), Gesture::Drag, "send(4,2,68)"),
            (on_arrow, (on_arrow.0 + x(9.0) - x(0.0), on_arrow.1), Gesture::Drag, "move(3,35)"),
        ] {
            assert_eq!(player.gesture(&view, from), Some(gesture), "{act}");
            assert_eq!(player.stroke(&view, from, to), Ok(Drawn::Act(act.into())));
        }

        assert!(
            player
                .stroke(&view, a2, (x(10.0), b1.1))
                .is_err_and(|why| why.contains("arrive later"))
        );
        assert!(
            player
                .stroke(&view, a1, (x(75.0), b1.1))
                .is_err_and(|why| why.contains("already sends"))
        );
        assert_eq!(player.gesture(&view, (5.0, 5.0)), None);

        // During a drag, the picture already shows the event that it would add.
        let dragging = View { drag: Some(Drag { from: a2, to: (x(75.0), b3.1) }), ..view };
        assert!(self::texts(&mut *player, &dragging).iter().any(|(text, _)| text == "B4"));
    }
}

#[test]
fn a_finished_diagram_gets_new_events_in_its_widest_gap() {
    let offers = runs::run(THREE_MACHINES).action_buttons();
    assert_eq!(offers[0].act, "event(2,80)");
}

#[test]
fn every_button_works_until_the_diagram_is_full() {
    let mut player =
        runs::run("clocks?example=empty&machines=4&stamps=commit-wait&delivery=causal&t=0.1");
    for round in 0..80 {
        let offers = player.action_buttons();
        let adding: Vec<_> = offers
            .iter()
            .filter(|button| !button.act.starts_with("re") && !button.act.starts_with("move"))
            .collect();
        let Some(offer) = adding.get(round * 7 % adding.len().max(1)) else { break };
        player.act(&offer.act).unwrap_or_else(|why| panic!("{}: {why}", offer.act));
    }
    assert!(player.followable().len() >= 4 + 30);
    player.seek(player.settled_at());
    testkit::steps::assert_legible(&player.scene(&View::sized(360.0, 300.0)), "a full diagram");
}
