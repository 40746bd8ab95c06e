//! The kit, tried on a counter that counts up one step at a time, and runs down by itself.

use crate::*;
use explainer::report::Claim;
use explainer::{Kind, SettingRules, Simulation, Verdict};
use sim::{SECOND, digest};
use sketch::Area;

const SMALL: Claim = Claim::new("small", "The count stays below 3", "The count reached 3");

explainer::settings! {
    pub struct Settings {
        /// The count down to which the counter runs by itself.
        #[setting("floor", "Floor", Kind::linear(0, 9))]
        floor: u32 = 9,
    }
}

impl SettingRules for Settings {}

#[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
struct Add(u32);

impl explainer::LinkAction for Add {}

#[derive(Clone, Hash)]
struct Counter {
    count: u32,
    floor: u32,
}

impl Structure for Counter {
    type Settings = Settings;
    type Operation = Add;
    type Detail = ();
    type Data = ();

    fn new(settings: &Settings, _seed: u64, _data: &()) -> Counter {
        Counter { count: 0, floor: settings.floor }
    }

    fn introduction(&self) -> (String, String) {
        ("start".into(), String::new())
    }

    fn work(&mut self, story: &mut Story<Self>) {
        if self.count > self.floor {
            self.count -= 1;
            story.record(self, Step::new(Touch::Moved, ()));
        }
    }
}

impl Counter {
    fn perform(&mut self, Add(amount): &Add, story: &mut Story<Self>) -> Result<(), String> {
        for _ in 0..*amount {
            self.count += 1;
            if self.count == 3 {
                story.violate(SMALL, "It is 3.".into());
            }
            story.record(self, Step::new(Touch::Written, ()).saying(self.count.to_string(), ""));
        }
        if self.count > 9 { Err("too many".into()) } else { Ok(()) }
    }
}

fn counting(amount: u32, floor: u32) -> World<Counter> {
    let mut world = World::new(&Settings { floor }, 0, &());
    world.apply(&Add(amount), Counter::perform).unwrap();
    world
}

fn captions(world: &World<Counter>) -> Vec<(u64, &str)> {
    world.events().iter().map(|event| (event.at, event.head.as_str())).collect()
}

#[test]
fn a_moment_lies_between_two_states() {
    let mut world = counting(4, 9);
    world.advance(STEP + STEP / 2);
    let moment = world.moment();
    assert_eq!((moment.before.count, moment.after.count), (1, 2));
    assert_eq!((moment.progress, moment.cost().written, moment.is_last_step()), (0.5, 2, false));
    assert_eq!(captions(&world), [(0, "start"), (0, "1"), (STEP, "2")]);
    assert_eq!(world.settled(), 4 * STEP);
}

#[test]
fn a_check_breaks_when_its_step_begins() {
    let mut world = counting(4, 9);
    world.advance(2 * STEP - 1);
    assert_eq!(world.violations.checks(&[SMALL])[0].verdict, Verdict::Holds);
    world.advance(9 * STEP);
    assert_eq!(
        world.violations.checks(&[SMALL])[0].verdict,
        Verdict::Broken(2 * STEP, "It is 3.".into())
    );
}

#[test]
fn an_operation_ends_the_story_before_it() {
    let mut world = counting(3, 9);
    world.advance(10);
    world.apply(&Add(1), Counter::perform).unwrap();
    assert_eq!(captions(&world), [(0, "start"), (0, "1"), (10, "2"), (10, "3"), (10, "4")]);
    assert_eq!(
        world.violations.checks(&[SMALL])[0].verdict,
        Verdict::Broken(10, "It is 3.".into())
    );
}

#[test]
fn a_refused_operation_changes_nothing() {
    let mut world = counting(2, 9);
    let before = digest(&world);
    assert_eq!(world.apply(&Add(8), Counter::perform), Err("too many".into()));
    assert_eq!(digest(&world), before);
}

#[test]
fn work_follows_a_story_until_there_is_none() {
    let mut world = counting(3, 1);
    world.advance(3 * STEP);
    assert_eq!((world.moment().operation(), world.shown().count), (Some(&Add(3)), 3));
    world.advance(60 * SECOND);
    assert_eq!(
        (world.moment().operation(), world.shown().count, world.settled()),
        (None, 1, 5 * STEP)
    );
    assert_eq!((world.moment().progress, world.moment().cost().moved), (1.0, 1));
}

#[test]
fn advancing_in_pieces_equals_advancing_at_once() {
    let mut in_pieces = counting(4, 0);
    for at in (0..10 * STEP).step_by(STEP as usize / 4) {
        let mut at_once = counting(4, 0);
        at_once.advance(at);
        in_pieces.advance(at);
        assert_eq!(digest(&in_pieces), digest(&at_once), "at {at}");
    }
}

#[test]
fn shapes_move_come_and_go() {
    let at = |x| Area { x, y: 0.0, w: 1.0, h: 1.0 };
    let glide = |motion| {
        let from = Layout::from([("moves", at(0.0)), ("goes", at(1.0))]);
        let to = Layout::from([("moves", at(8.0)), ("comes", at(2.0)), ("splits", at(4.0))]);
        let mut glide = Glide::new(from, to, motion);
        glide.enter_from("splits", at(0.0));
        ["moves", "goes", "comes", "splits"]
            .map(|key| glide.get(&key).map(|shape| (shape.area.x, shape.presence)))
    };
    assert_eq!(
        glide(0.25),
        [Some((2.0, 1.0)), Some((1.0, 0.75)), Some((2.0, 0.25)), Some((1.0, 1.0))]
    );
    assert_eq!(glide(1.0), [Some((8.0, 1.0)), None, Some((2.0, 1.0)), Some((4.0, 1.0))]);
}
