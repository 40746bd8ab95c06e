//! Tests of the pictures: shapes stay inside the frame, and texts do not overlap, for any world and
//! size.

use super::*;
use crate::settings::{Action, Settings};
use crate::subjects::{consumer, partition};
use crate::world::World;
use crate::*;
use draw::scene::{Shape, Subject};
use explainer::{Gutters, Parts, Player, SettingsSchema};
use proptest::prelude::*;
use sim::MS;
use std::rc::Rc;

/// Simulates a world for `until` seconds. `actions` holds (time in seconds, action) pairs.
pub fn world(settings: &[(&str, &str)], actions: &[(f64, Action)], until: f64) -> World {
    let mut all = <Settings as SettingsSchema>::new();
    for (key, value) in settings {
        let i = Settings::SCHEMA.iter().position(|knob| knob.key == *key).expect("a setting");
        all.set(
            i,
            Settings::SCHEMA[i].read(value).unwrap_or_else(|_| panic!("{key} takes {value}")),
        );
    }
    let mut world = World::new(&all, 7, &Data::default());
    for (at, action) in actions {
        let at = (at * 1e6) as Micros;
        world.advance(at);
        world.act(at, action).expect("can be done");
    }
    world.advance((until * 1e6) as Micros);
    world
}

pub fn open(query: &str) -> Box<dyn Player> {
    let (player, complaints) = (crate::ENTRY.open)(&link::parse(&format!("#/kafka?{query}")).0);
    assert!(complaints.is_empty(), "{complaints:?}");
    player
}

fn texts(query: &str) -> Vec<String> {
    let mut player = open(query);
    let scene = player.scene(&View { parts: player.first_parts(), ..View::sized(880.0, 600.0) });
    scene
        .shapes()
        .filter_map(
            |shape| if let Shape::Text { text, .. } = shape { Some(text.clone()) } else { None },
        )
        .collect()
}

/// The middle of each thing of a kind.
fn middles(scene: &Scene, kind: &str) -> Vec<(Subject, (f32, f32))> {
    let middle = |(x0, y0, x1, y1): (f32, f32, f32, f32)| ((x0 + x1) / 2.0, (y0 + y1) / 2.0);
    scene
        .hits()
        .filter_map(|(shape, hit)| {
            Some((hit.subject.filter(|it| it.kind == kind)?, middle(shape.bounds())))
        })
        .collect()
}

pub fn inside(scene: &Scene, what: &str) {
    type Bounds = (f32, f32, f32, f32);
    let mut texts: Vec<(&str, Bounds)> = Vec::new();
    for shape in scene.shapes() {
        let (x0, y0, x1, y1) = shape.bounds();
        let fits = x0 >= -0.5 && y0 >= -0.5 && x1 <= scene.width + 0.5 && y1 <= scene.height + 0.5;
        assert!(fits, "{what}: {shape:?} leaves the {} × {} frame", scene.width, scene.height);
        let Shape::Text { text, size, .. } = shape else { continue };
        assert!(*size >= 13.0, "{what}: “{text}” is too small");
        for (other, b) in &texts {
            let across = x1.min(b.2) - x0.max(b.0);
            let down = y1.min(b.3) - y0.max(b.1);
            assert!(across < 1.5 || down < 3.0, "{what}: “{text}” lies on “{other}”");
        }
        texts.push((text, shape.bounds()));
    }
}

pub const SIZES: [(f32, f32); 7] = [
    (320.0, 640.0),
    (390.0, 282.0),
    (500.0, 384.0),
    (802.0, 293.0),
    (815.0, 560.0),
    (1_240.0, 800.0),
    (1_600.0, 420.0),
];

#[test]
fn everything_is_in_its_frame_and_apart() {
    for (consumers, partitions, topics) in
        [(1, 1, 1), (3, 6, 1), (8, 24, 1), (8, 5, 3), (20, 80, 1), (100, 500, 1), (100, 200, 3)]
    {
        for assignor in ["range", "uniform"] {
            let settings = [
                ("consumers", consumers.to_string()),
                ("partitions", partitions.to_string()),
                ("topics", topics.to_string()),
                ("assignor", assignor.to_string()),
            ];
            let settings: Vec<(&str, &str)> =
                settings.iter().map(|(key, value)| (*key, value.as_str())).collect();
            for until in [4.0, 5.1] {
                let world =
                    world(&settings, &[(5.0, Action::Crash(1))][..usize::from(until > 5.0)], until);
                for (width, height) in SIZES {
                    for (focus, parts) in [
                        (None, Parts::NONE),
                        (
                            Some(consumer(ConsumerId(0))),
                            Parts::ALL
                                .with_buttons(<crate::Registered as explainer::Drawing>::PARTS),
                        ),
                        (Some(partition(PartitionId(0))), Parts::NONE),
                    ] {
                        let view = View { focus, parts, ..View::sized(width, height) };
                        let scene = world.scene(world.now, &view, &mut ());
                        assert_eq!((scene.width, scene.height), (width, height));
                        inside(
                            &scene,
                            &format!(
                                "{consumers} × {partitions} × {topics} {assignor} at {width} × \
                                 {height}"
                            ),
                        );
                    }
                }
            }
        }
    }
}

#[test]
fn what_is_pointed_at_is_what_is_there() {
    let world = world(&[], &[], 5.0);
    for (width, height) in SIZES {
        let view = View::sized(width, height);
        let scene = world.scene(world.now, &view, &mut ());
        let at = |(x, y): (f32, f32)| scene.hit(x, y, 0.0).and_then(|hit| hit.subject);
        let grid = (0..width as u16)
            .step_by(7)
            .flat_map(|x| (0..height as u16).step_by(7).map(move |y| (x, y)));
        let reached: Vec<Subject> = grid.filter_map(|(x, y)| at((x.into(), y.into()))).collect();
        for subject in ConsumerId::all(3)
            .map(consumer)
            .chain(world.cluster().partitions_by_topic().map(partition))
        {
            assert!(reached.contains(&subject), "{subject:?} at {width} × {height}");
        }
        let records = middles(&scene, "record");
        assert!(records.len() > 20, "{} records are seen", records.len());
        records.into_iter().for_each(|(record, middle)| assert_eq!(at(middle), Some(record)));
    }
}

#[test]
fn the_poster_shows_a_partition_between_two_readers() {
    let all = texts(World::META.opening);
    assert!(all.contains(&"Ben has let go, Cleo has not begun.".into()), "{all:?}");
    assert_eq!(
        all.iter().filter(|it| *it == "partition 3").count(),
        2,
        "at its log and at the coordinator: {all:?}"
    );
}

#[test]
fn the_first_view_has_no_epoch() {
    assert!(!texts(World::META.opening).iter().any(|it| it.starts_with("epoch")));
}

#[test]
fn leaving_does_not_look_like_a_crash() {
    for (actions, status) in
        [("1s:leave(2)", "has left"), ("1s:leave(2);5s:start(2);12s:crash(2)", "is down")]
    {
        let all = texts(&format!("session=6&heartbeat=2&do={actions}&t=25"));
        assert!(all.contains(&status.into()), "{all:?}");
    }
}

#[test]
fn timers_appear_when_they_run_down() {
    let left = |query: &str, timer: &str| -> Option<u32> {
        texts(query).iter().find_map(|it| it.strip_prefix(timer)?.strip_suffix(" s")?.parse().ok())
    };
    for (run, timer) in [("do=5s:crash(2)", "session "), ("poll=20&do=5s:slow(2,30)", "poll ")] {
        let [before, early, late] = [4, 17, 21].map(|at| left(&format!("{run}&t={at}"), timer));
        assert_eq!((before, early), (None, Some(late.expect("a timer") + 4)), "{timer}");
    }
}

#[test]
fn a_gear_crashes_its_consumer_and_starts_it_again() {
    for (query, wanted) in [("t=2", "crash(2)"), ("do=1s:crash(2)&t=2", "start(2)")] {
        let scene = open(query).scene(&View::sized(760.0, 460.0));
        assert!(
            scene
                .hits()
                .any(|(_, hit)| hit.act.as_deref() == Some(wanted) && hit.label.starts_with("Ben"))
        );
    }
}

/// Builds a run with random settings and random actions.
fn wander(knobs: &[(u8, u16)], acts: &[(u8, u16)]) -> Box<dyn Player> {
    let (link, _) = link::parse("#/kafka");
    let mut player = (crate::ENTRY.open)(&link).0;
    for (which, value) in knobs {
        let schema = player.schema();
        let which = usize::from(*which) % schema.len();
        let (min, max) = schema[which].range();
        let max = max.min(min + 60);
        player.set_setting(which, min + i64::from(*value) % (max - min + 1));
    }
    for (wait, pick) in acts {
        let offers = player.action_buttons();
        if offers.is_empty() {
            break;
        }
        let act = offers[usize::from(*pick) % offers.len()].act.clone();
        player.seek(player.now() + Micros::from(*wait) * 40 * MS);
        let _ = player.act(&act);
    }
    player
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 12, max_shrink_iters: 40, ..ProptestConfig::default() })]

    #[test]
    fn pictures_keep_their_frame_and_their_words_apart(
        knobs in prop::collection::vec((any::<u8>(), any::<u16>()), 0..8),
        acts in prop::collection::vec((any::<u8>(), any::<u16>()), 0..8),
        then in 0u64..6_000,
        pick in any::<u16>(),
    ) {
        let mut player = wander(&knobs, &acts);
        player.seek(player.now() + then * MS);
        let all = player.followable();
        for (width, height) in [(360.0, 420.0), (815.0, 560.0), (1_240.0, 800.0)] {
            for focus in [None, all.get(usize::from(pick) % all.len().max(1)).copied()] {
                let view = View { focus, ..View::sized(width, height) };
                let scene = player.scene(&view);
                prop_assert!(scene.width == width && scene.height == height);
                inside(&scene, "the stage");
                if let Some(diagram) = player.diagram(&view) {
                    prop_assert!(diagram.height <= height);
                    inside(&diagram, "the lanes");
                }
            }
        }
    }
}

#[test]
fn each_partition_of_a_crowd_has_its_own_tile() {
    let world = world(&[("partitions", "130"), ("topics", "3"), ("consumers", "20")], &[], 1.0);
    for (width, height) in [(815.0, 380.0), (1_160.0, 620.0), (360.0, 640.0)] {
        let scene = world.scene(world.now, &View::sized(width, height), &mut ());
        let tiles = middles(&scene, "partition");
        assert_eq!(tiles.len(), 390);
        for (tile, (x, y)) in tiles {
            assert_eq!(scene.hit(x, y, 0.0).and_then(|hit| hit.subject), Some(tile));
        }
    }
}

/// The description of a group that a user pastes may list no members or no partitions.
#[test]
fn an_empty_group_has_a_picture_at_any_size() {
    use super::super::import::{
        Described, DescribedMember, DescribedPartition, DescribedTopic, GroupState,
    };
    let partition =
        DescribedPartition { committed: Some(4), end: Some(9), ..DescribedPartition::default() };
    let topic =
        |n: usize| DescribedTopic { name: "orders".into(), partitions: vec![partition.clone(); n] };
    let member = DescribedMember { id: "a".into(), topics: vec![0], ..DescribedMember::default() };
    for (topics, members) in [
        (vec![topic(1)], vec![]),
        (vec![topic(9)], vec![]),
        (vec![topic(0)], vec![member.clone()]),
        (vec![topic(0)], vec![]),
        (vec![], vec![]),
    ] {
        let state = members.is_empty().then_some(GroupState::Empty);
        let group = Described { topics, members, state, ..Described::default() };
        let what = format!("{} topics, {} members", group.topics.len(), group.members.len());
        let mut run = World::new(
            &<Settings as SettingsSchema>::new(),
            7,
            &Data { group: Some(Rc::new(group)) },
        );
        for at in [0, 5 * SECOND] {
            run.advance(at);
            for (width, height) in
                SIZES.into_iter().chain((3..16).map(|i| (i as f32 * 100.0 + 15.0, 384.0)))
            {
                for parts in [
                    Parts::NONE,
                    Parts::ALL.with_buttons(<crate::Registered as explainer::Drawing>::PARTS),
                ] {
                    let view = View { parts, ..View::sized(width, height) };
                    inside(&run.scene(at, &view, &mut ()), &what);
                    let gutters = Some(Gutters { left: 122.0, right: 78.0 });
                    for view in [View { gutters, ..view.clone() }, view] {
                        timeline::Timeline
                            .draw(&run, at, &view)
                            .iter()
                            .for_each(|scene| inside(scene, &what));
                    }
                }
            }
        }
    }
}

/// The picture shows the lag of a pasted consumer group, even though records that predate the run
/// are not stored.
#[test]
fn a_backlog_from_before_the_run_is_seen() {
    use super::super::import::{Described, DescribedMember, DescribedPartition, DescribedTopic};
    let committed = Some(1_000);
    let end = Some(89_000);
    let owner = Some(0);
    let partition = DescribedPartition { committed, end, owner, ..DescribedPartition::default() };
    let topics = vec![DescribedTopic { name: "orders".into(), partitions: vec![partition; 6] }];
    let members =
        vec![DescribedMember { id: "a".into(), topics: vec![0], ..DescribedMember::default() }];
    let data = Data { group: Some(Rc::new(Described { topics, members, ..Described::default() })) };
    let mut run = World::new(&<Settings as SettingsSchema>::new(), 7, &data);
    let count = |run: &World, wanted: &str| {
        let scene = run.scene(run.now, &View::sized(815.0, 560.0), &mut ());
        scene
            .shapes()
            .filter(|shape| matches!(shape, Shape::Text { text, .. } if text == wanted))
            .count()
    };
    assert_eq!(count(&run, "88,000 waiting"), 6);
    run.advance(20_000_000);
    assert!(count(&run, "88,000 waiting") < 6, "it shrinks as it is read");
}

#[test]
fn the_tiles_of_many_partitions_are_labelled() {
    let texts = texts("partitions=40&t=5");
    assert!(
        texts.iter().any(|it| it.ends_with("39")) && texts.iter().any(|it| it == "no key"),
        "{texts:?}"
    );
}
