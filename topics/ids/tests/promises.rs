//! Properties of the generators and of the picture that the recorded answers do not cover. A run is
//! given as a link: settings, actions (`do=0:ask(1,3)` asks machine 1 for 3 ids), and the time `t`.

use super::runs;
use draw::scene::Shape;
use explainer::{Assignment, Drag, Drawn, View};
use ids::model::{
    Id, Layout, Overflow, Parts, Refusal, Rollback, Snowflake, TicketServer, birthday,
};
use ids::settings::Setting;
use sim::random::stream;

#[test]
fn the_birthday_bound_is_near_the_exact_product() {
    for values in [256.0, 365.0, 4_096.0, 65_536.0] {
        let mut all_differ = 1.0;
        for ids in (1..=250).map(f64::from) {
            all_differ *= 1.0 - (ids - 1.0) / values;
            // The bound may be up to 0.02 too low, and never too high but for rounding.
            let error = 1.0 - all_differ - birthday::chance(ids, values);
            assert!((0.0..0.02).contains(&(error + 1e-12)), "{ids} of {values}");
        }
    }
    assert_eq!(birthday::ids_for(0.5, 365.0), 23.0);
}

#[test]
fn half_of_all_runs_have_a_duplicate_at_the_bound() {
    let ids = birthday::ids_for(0.5, birthday::values(12));
    let link =
        |seed: u32| format!("ids?scheme=random&bits=12&rate=0&seed={seed}&do=0:ask(1,{ids})&t=1ms");
    let unlucky = (0..400).filter(|seed| runs::value_of(&link(*seed), "duplicates") > 0.0).count();
    assert!((170..=235).contains(&unlucky), "{unlucky}");
}

#[test]
fn a_guarded_generator_only_grows_whatever_its_clock_does() {
    let mut random = stream(1, "clocks");
    for rollback in [Rollback::Refuse, Rollback::Hold] {
        for sequence_bits in 0..4 {
            let layout = Layout::new(41, 3, sequence_bits, 0).expect("a layout");
            let mut generator = Snowflake::new(layout, 5).with_rules(Overflow::Wait, rollback);
            let mut clock_ms = 1_000_000;
            let mut ids = Vec::new();
            for _ in 0..2_000 {
                // The clock steps by -2 to +3 ms.
                clock_ms = clock_ms + u64::from(random.below(6)) - 2;
                ids.extend(generator.generate(clock_ms));
            }
            assert!(ids.len() > 300 && ids.is_sorted_by(|earlier, later| earlier < later));
        }
    }
}

#[test]
fn no_field_spills_into_its_neighbour() {
    let layout = Layout::DISCORD;
    let largest = Parts { unix_ms: layout.last_ms(), machine: 1_023, sequence: 4_095 };
    assert_eq!((layout.compose(largest), layout.split(u64::MAX)), (Ok(u64::MAX), largest));
    for unix_ms in [layout.epoch_ms - 1, layout.last_ms() + 1] {
        assert_eq!(layout.compose(Parts { unix_ms, ..largest }), Err(Refusal::TimeOutOfRange));
    }
    assert_eq!(
        layout.compose(Parts { machine: 1_024, ..largest }),
        Err(Refusal::MachineOutOfRange)
    );
    assert_eq!(layout.compose(Parts { sequence: 4_096, ..largest }), Err(Refusal::UsedUp));
    assert_eq!(Layout::new(43, 10, 12, 0), None);
}

#[test]
fn two_ticket_servers_share_the_blocks() {
    let [mut odd, mut even] = [1, 2].map(|number| TicketServer::new(number, 2, 10));
    assert_eq!([odd.take(), odd.take(), even.take()], [Some(1..11), Some(21..31), Some(11..21)]);
}

#[test]
fn a_burst_is_spread_over_the_next_milliseconds() {
    // A millisecond has 4,096 ids, so 5,904 requests wait, the last of them until 2 ms.
    let value_of = |key| runs::value_of("ids?rate=0&do=0.5ms:ask(1,10000)&t=5ms", key);
    assert_eq!(
        ["made", "delayed", "longest-wait", "duplicates"].map(value_of),
        [10_000.0, 5_904.0, 1.5, 0.0]
    );
}

#[test]
fn a_time_field_that_has_run_out_refuses() {
    assert_eq!(runs::broken("ids?machine-bits=13&t=2ms"), ["answered"]);
}

#[test]
fn a_restart_loses_the_rest_of_a_block() {
    let link = "ids?scheme=ticket&block=100&rate=0&do=0:ask(1,3);1ms:restart(1);2ms:ask(1,1)&t=3ms";
    assert_eq!(runs::value_of(link, "latest"), 101.0);
}

#[test]
fn only_a_known_layout_dates_a_number() {
    let id = Id::parse("1541815603606036480").expect("a number");
    assert_eq!(
        (id.unix_ms(None), id.unix_ms(Some(&Layout::TWITTER))),
        (None, Some(1_656_432_460_105))
    );
}

/// Drags the border that has `border` bits on its right, by `bits` to the right. Returns the
/// result, and the texts in the picture during the drag.
fn drag(link: &str, border: f32, bits: f32) -> (Result<Drawn, &'static str>, Vec<String>) {
    let mut player = runs::run(link);
    let view = View::sized(800.0, 580.0);

    // At this size, the row of 64 bits is 772 pixels wide, and ends at x = 786.
    let at = |bits: f32| (786.0 - bits * 772.0 / 64.0, 60.0);
    let from = at(border);
    let to = at(border - bits);
    let scene = player.scene(&View { drag: Some(Drag { from, to }), ..view.clone() });
    let text = |shape: &Shape| {
        if let Shape::Text { text, .. } = shape { Some(text.to_string()) } else { None }
    };
    (player.stroke(&view, from, to), scene.shapes().filter_map(text).collect())
}

#[test]
fn a_dragged_border_moves_bits_between_its_two_fields() {
    let set = |changes: &[Assignment]| Ok(Drawn::Set(changes.to_vec()));
    let (drawn, texts) = drag("ids?t=2ms", 12.0, 3.0);
    assert_eq!(drawn, set(&[Setting::MachineBits.to(13), Setting::SequenceBits.to(9)]));
    assert!(texts.contains(&"room for 8,192 machines".into()), "{texts:?}");
    assert_eq!(drag("ids?t=2ms", 22.0, 2.0).0, set(&[Setting::MachineBits.to(8)]));
    assert_eq!(drag("ids?t=2ms", 63.0, 10.0).0, set(&[Setting::Width.to(53)]));
    assert_eq!(drag("ids?scheme=random", 8.0, -24.0).0, set(&[Setting::RandomBits.to(32)]));
    assert_eq!(
        drag("ids?ids=1541815603606036480", 22.0, -1.0).0,
        set(&[Setting::MachineBits.to(11)])
    );
    assert_eq!(drag("ids?t=2ms", 40.0, 2.0).0, Err(""));

    // Borders that have met can be parted in both directions.
    assert_eq!(drag("ids?machine-bits=0", 12.0, -2.0).0, set(&[Setting::MachineBits.to(2)]));
    assert_eq!(
        drag("ids?machine-bits=0", 12.0, 2.0).0,
        set(&[Setting::MachineBits.to(2), Setting::SequenceBits.to(10)])
    );
}
