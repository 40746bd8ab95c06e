//! What the lessons promise beyond their own runs.

use super::runs;
use object_storage::model::{code::Code, durability::Race, object::Object, photo};

#[test]
fn a_photo_survives_exactly_as_many_losses_as_it_has_parity_shards() {
    let file = photo::bytes();
    for (data, parity) in [(1, 2), (2, 0), (4, 2), (6, 3)] {
        let stored = Object::new(Code { data, parity }, &file, true);
        // Each bit of a pattern says whether one rack is dead.
        for pattern in 0..1_u32 << (data + parity) {
            let mut object = stored.clone();
            let dead: Vec<_> =
                (0..data + parity).filter(|rack| (pattern >> rack) & 1 == 1).collect();
            dead.iter().for_each(|rack| object.destroy(*rack));
            let survives = pattern.count_ones() <= parity;
            assert_eq!(object.read().as_ref(), survives.then_some(&file));
            for shard in dead {
                assert_eq!(object.rebuild(shard as usize, 1).is_some(), survives);
            }
            assert_eq!(object.intact() == data + parity, survives);
        }
    }
}

/// The mean time to data loss of the Markov chain whose state is the number of missing shards.
fn mean_years_to_loss(race: Race, yearly_rate: f64) -> f64 {
    let rebuilds_a_year = 365.0 * 24.0 / f64::from(race.rebuild_hours);
    let mut years = 0.0;
    let mut years_to_next_state = 0.0;
    for missing in 0..=race.code.parity {
        let failing = f64::from(race.code.total() - missing) * yearly_rate;
        let returning = f64::from(missing) * rebuilds_a_year;
        years_to_next_state = (1.0 + returning * years_to_next_state) / failing;
        years += years_to_next_state;
    }
    years
}

#[test]
fn the_odds_agree_with_a_markov_chain() {
    let mut compared = 0;
    for code in (1..=6).flat_map(|data| (0..=3).map(move |parity| Code { data, parity })) {
        for race in [1, 48, 168].map(|rebuild_hours| Race { code, rebuild_hours }) {
            for (rate, tolerance) in [(0.01, 0.003), (0.02, 0.005), (0.2, 0.05)] {
                let expected = -libm::expm1(-1.0 / mean_years_to_loss(race, rate));
                let ratio = race.yearly_chance(code.parity + 1, rate) / expected;
                assert!((ratio - 1.0).abs() < tolerance, "{code:?}, {rate}: {ratio}");
                compared += 1;
            }
        }
    }

    runs::agrees(
        "probabilities: a Markov chain of failures and rebuilds, within 5%; this is theory and no \
         measurement",
        compared,
    );
}

/// The example in the README of <https://github.com/Backblaze/erasure-coding-durability> cuts the
/// year into fixed periods. When `dead` failures overlap, they fall into the same period only once
/// in `dead` times.
#[test]
fn fixed_periods_find_a_known_share_of_the_risk() {
    let published = [4.512e-1, 4.105e-4, 1.500e-7, 3.082e-11, 3.377e-15, 1.542e-19];
    let race = Race { code: Code { data: 4, parity: 2 }, rebuild_hours: 24 };
    for (dead, chance) in (1..).zip(published) {
        assert!(
            (race.yearly_chance(dead, 0.1) / f64::from(dead) / chance - 1.0).abs() < 1e-3,
            "{dead}"
        );
    }
}

#[test]
fn another_picture_can_be_chosen_after_actions() {
    let mut player = runs::run("object-storage?do=0s:crash(3);2.5s:rebuild&t=5");
    let show = player.schema().iter().position(|knob| knob.key == "show").unwrap();
    for (stage, action) in
        (1..).zip(["lose(1)", "race", "fire", "upload", "sign", "rename", "bill"])
    {
        player.set_setting(show, stage);
        assert_eq!(player.act(action), Ok(()));
        player.seek(player.settled_at());
        assert_eq!(player.link().actions.len(), 1, "the actions of the picture before are dropped");
    }
    player.set_setting(show, 0);
    assert_eq!(player.act("crash(1)"), Ok(()));
}

#[test]
fn the_controls_do_what_the_lessons_say() {
    for (run, readout, value) in [
        ("show=nines&hours=1", "nines", 11),
        ("show=nines&hours=2", "nines", 10),
        ("show=race&hours=30&do=0s:race", "fewest", 4),
        ("show=race&hours=31&do=0s:race", "fewest", 3),
        ("zones=2&do=0s:flood(1)", "intact", 3),
        ("zones=3&do=0s:crash(3);0s:rebuild;0s:flood(3)", "intact", 4),
        ("versioning=on&do=0s:delete;1s:restore", "intact", 6),
        ("do=0s:delete", "space", 0),
        ("versioning=on&do=0s:delete", "space", 90),
        ("do=0s:delete;1s:restore", "intact", 0),
        ("do=0s:rot(1);0s:rot(2);0s:scrub;0s:crash(4)", "intact", 5),
        ("checksums=off&do=0s:rot(1);0s:crash(2);0s:rebuild", "intact", 4),
        ("show=upload&do=0s:upload;3s:resume", "sent", 65),
        ("show=upload&pieces=1&do=0s:upload;3s:resume", "sent", 115),
        ("show=upload&do=0s:upload;3s:abort", "held", 0),
        ("show=link&do=0s:wait", "allowed", 1),
        ("show=link&do=0s:wait;0s:wait", "allowed", 0),
        ("show=folder&system=hdfs&do=0s:interrupt", "requests", 1),
    ] {
        assert_eq!(
            runs::value_of(&format!("object-storage?{run}&t=10"), readout),
            f64::from(value),
            "{run}"
        );
    }
}

#[test]
fn a_changed_link_has_no_answer_until_the_store_has_checked_it() {
    let allowed = |moment: u32| {
        let run = runs::run(&format!("object-storage?show=link&do=0s:sign;10s:tamper&t={moment}"));
        run.readouts()
            .into_iter()
            .find(|readout| readout.key == "allowed")
            .and_then(|readout| readout.value)
    };
    assert_eq!([9, 10, 20].map(allowed), [Some(1.0), None, Some(0.0)]);
}
