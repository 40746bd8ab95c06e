//! Tests the order of machines against a simple reference, which places machines in zones and fails
//! them one by one.

use super::services::{open, words};
use capacity::presets::Preset;
use capacity::settings::Action;
use draw::scene::{Shape, Token};
use explainer::settings::Choice;
use explainer::{Player, Verdict, View, grouped};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

/// The word in a link, the zones of which one fails (0 for none), and the single machines that
/// fail.
type Loss = (&'static str, usize, usize);

const LOSSES: [Loss; 6] = [
    ("no-loss", 0, 0),
    ("1-spare", 0, 1),
    ("2-spares", 0, 2),
    ("2-zones", 2, 0),
    ("3-zones", 3, 0),
    ("3-zones-1-spare", 3, 1),
];
const SERVICES: [&str; 5] = ["photo-sharing", "video", "messenger", "shop", "files"];
const ROUNDING: f64 = 1e-9;

pub fn readout(player: &dyn Player, key: &str) -> f64 {
    player
        .readouts()
        .iter()
        .find(|readout| readout.key == key)
        .and_then(|readout| readout.value)
        .unwrap_or_else(|| panic!("no {key}"))
}

fn desk() -> View {
    View::sized(838.0, 460.0)
}

/// Deals machines to the zones in turn, and fails each zone once. Returns the fewest that remain.
fn survivors(machines: usize, (_, zones, failing): Loss) -> usize {
    let outside = |failed: usize| (0..machines).filter(|machine| machine % zones != failed).count();
    (0..zones).map(outside).min().unwrap_or(machines).saturating_sub(failing)
}

/// Asserts that `machines` keep the target utilisation after the loss and hold all copies, and that
/// one fewer would not. `need` is how many machines the work fills.
fn assert_is_smallest_fleet(machines: f64, need: f64, copies: f64, loss: Loss, target: f64) {
    let utilisation = |machines: f64| need / survivors(machines as usize, loss) as f64;
    let is_enough =
        |machines: f64| machines >= copies && utilisation(machines) <= target + ROUNDING;
    assert!(is_enough(machines), "{machines} are too few for {need}");
    assert!(!is_enough(machines - 1.0), "{machines} are too many for {need}");
}

fn fleet_size(player: &dyn Player) -> f64 {
    ["order_needed", "order_headroom", "order_spares"].iter().map(|key| readout(player, key)).sum()
}

/// Asserts that the racks have one slot for each machine, in the colour of its purpose.
fn assert_racks_match_readouts(player: &mut dyn Player, has_loss: bool) {
    let scene = player.scene(&View::sized(1_200.0, 800.0));
    // The meters are blue, too. With a loss there is a second one.
    let blue_meters = if has_loss { 2 } else { 1 };
    for (key, colour, meters) in [
        ("order_needed", Token::Blue, blue_meters),
        ("order_headroom", Token::Pink, 0),
        ("order_spares", Token::Gold, 0),
    ] {
        let has_colour = |shape: &&Shape| match shape {
            Shape::Rect { fill, .. } => *fill == Some(colour.into()),
            _ => false,
        };
        let slots = scene.shapes().filter(has_colour).count() - meters;
        assert_eq!(slots as f64, readout(player, key), "{key}");
    }
}

/// All ways to divide machines into equal shards of `copies` to 6 servers, as (shards, servers).
fn layouts(machines: usize, copies: usize) -> impl Iterator<Item = (usize, usize)> {
    let sizes = (copies..=6).filter(move |servers| machines.is_multiple_of(*servers));
    sizes.map(move |servers| (machines / servers, servers))
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 60,
        rng_seed: RngSeed::Fixed(81),
        ..ProptestConfig::default()
    })]

    #[test]
    fn a_fleet_survives_the_loss_and_one_machine_fewer_would_not(
        load in 1u32..60_000,
        speed in 300u32..2_000,
        loss in prop::sample::select(&LOSSES[..]),
        target in 30u32..=100,
    ) {
        let (order, ..) = loss;
        let mut player = open(&format!("order={order}&utilisation={target}"));
        player.set_text(&format!(
            "peak = {load} requests/s\n\
             servers = ceil(peak / ({speed} requests/s/server)) + 1 server"
        ));

        let machines = readout(&*player, "to_order");
        let need = f64::from(load) / f64::from(speed);
        assert_is_smallest_fleet(machines, need, 1.0, loss, f64::from(target) / 100.0);
        let used = 100.0 * need / survivors(machines as usize, loss) as f64;
        prop_assert!((readout(&*player, "order_used") - used).abs() < 1e-6);

        // With more machines, one slot represents several.
        if machines <= 600.0 {
            assert_racks_match_readouts(&mut *player, order != "no-loss");
        }
    }

    #[test]
    fn a_database_survives_the_loss_and_no_smaller_one_would(
        gigabytes in 1u32..20_000,
        reads in 0u32..200_000,
        writes in 0u32..20_000,
        copies in 1usize..5,
        loss in prop::sample::select(&LOSSES[..]),
        target in 30u32..=100,
    ) {
        let mut player = open(&format!("order={}&utilisation={target}", loss.0));
        player.set_text(&format!(
            "copies = {copies}\ndatabase_size = {gigabytes} GB\ndatabase_disk = 4 TB/node\n\
             database_reads = {reads} reads/s\ndatabase_read_speed = 10000 reads/s/node\n\
             database_writes = {writes} writes/s\ndatabase_write_speed = 5000 writes/s/node"
        ));

        // Find the smallest database by trying every layout.
        let is_enough = |(shards, servers): (usize, usize)| {
            let shards = shards as f64;
            let readers = survivors(servers, loss) as f64;
            let disk = f64::from(gigabytes) / shards / 4_000.0;
            let busy = f64::from(writes) / shards / 5_000.0
                + f64::from(reads) / shards / readers / 10_000.0;
            readers > 0.0 && disk.max(busy) <= f64::from(target) / 100.0 + ROUNDING
        };
        let fewest = (1..).find(|machines| layouts(*machines, copies).any(is_enough)).unwrap();
        prop_assert_eq!(readout(&*player, "to_order"), fewest as f64);

        // The picture names a layout of that size which is enough.
        let said = words(&player.scene(&desk()));
        let is_shown = |(shards, servers): (usize, usize)| {
            let name = if shards == 1 { "shard" } else { "shards" };
            let layout = format!(" {shards} {name} × (1 primary + {} replica", servers - 1);
            is_enough((shards, servers)) && said.contains(&layout)
        };
        prop_assert!(layouts(fewest, copies).any(is_shown), "{}", said);
    }

    #[test]
    fn picture_words_and_readouts_follow_the_sliders_together(
        preset in prop::sample::select(&SERVICES[..]),
        loss in prop::sample::select(&LOSSES[..]),
        target in 30u32..=100,
        moves in prop::collection::vec(any::<(prop::sample::Index, prop::sample::Index)>(), 0..3),
    ) {
        let mut player = open(&format!("preset={preset}&order={}&utilisation={target}", loss.0));
        for (slider, stop) in moves {
            let nth = slider.index(player.sliders().unwrap().len());
            let values = player.slider_values(nth);
            let text = player.text_with_slider_at(nth, stop.get::<String>(&values)).unwrap();
            player.set_text(&text);
        }

        // The readouts agree with each other.
        let value = |key: &str| readout(&*player, key);
        let limits = player.readouts().into_iter().filter(|limit| limit.key.starts_with("by_"));
        let need = limits.filter_map(|limit| limit.value).fold(0.0, f64::max);
        let servers = fleet_size(&*player);
        let database = value("order_database");
        let copies = if preset == "files" { value("copies") } else { 1.0 };
        assert_is_smallest_fleet(servers, need, copies, loss, f64::from(target) / 100.0);
        prop_assert!(need < copies || value("order_needed") == value("servers"));
        prop_assert_eq!(value("to_order"), servers + database);
        let rent = servers * value("server_price") + database * value("database_price");
        prop_assert!((value("order_rent") / rent - 1.0).abs() < ROUNDING);

        // The picture, its description and the Markdown have the same numbers.
        let figure = |key: &str| grouped(value(key) as i64);
        let parts = [
            format!("Order {} machines", figure("to_order")),
            format!(
                "{} needed + {} for headroom + {} spare",
                figure("order_needed"),
                figure("order_headroom"),
                figure("order_spares")
            ),
            format!("{} database server", figure("order_database")),
        ];
        let (_, markdown) = player.annotated_text().copies.remove(0);
        for said in [words(&player.scene(&desk())), player.describe(), markdown] {
            prop_assert!(parts.iter().all(|part| said.contains(part)), "{:?} in {}", parts, said);
        }
    }
}

#[test]
fn every_preset_has_an_order_or_says_what_is_missing() {
    for preset in Preset::all() {
        let mut player = open(&format!("preset={}&order=1-spare", preset.word()));
        if player.describe().starts_with("No line calculates machines") {
            let Some(button) = player
                .action_buttons()
                .into_iter()
                .find(|button| button.label == "Add a line for servers")
            else {
                assert_eq!(preset, Preset::Nines);
                continue;
            };
            player.act(&button.act).unwrap();
        }
        assert!(readout(&*player, "order_spares") >= 1.0, "{}", preset.word());
    }
}

#[test]
fn each_copy_of_the_data_has_a_machine_of_its_own() {
    for (loss, copies) in
        LOSSES.into_iter().flat_map(|loss| (1..=5u8).map(move |copies| (loss, copies)))
    {
        let sheet = format!("0s:set(daily_users,1000 users);0s:set(copies,{copies})");
        let player = open(&format!("preset=files&order={}&do={sheet}", loss.0));
        assert_is_smallest_fleet(
            fleet_size(&*player),
            readout(&*player, "by_disks"),
            copies.into(),
            loss,
            0.7,
        );
    }
}

#[test]
fn too_few_copies_fail_a_check_and_the_picture_says_so() {
    let storage = ";0s:set(storage_servers,ceil(stored / (200 TB/server)))";
    for (loss, copies) in
        LOSSES.into_iter().flat_map(|loss| (1..=3).map(move |copies| (loss, copies)))
    {
        for (preset, more) in
            [("photo-sharing", ""), ("photo-sharing", storage), ("files", ""), ("kafka", "")]
        {
            let mut player =
                open(&format!("preset={preset}&order={}&do=0s:set(copies,{copies}){more}", loss.0));
            let is_lost = survivors(copies, loss) == 0;
            let fails = player
                .checks()
                .iter()
                .any(|check| check.key == "durable" && check.verdict != Verdict::Holds);
            assert_eq!(fails, is_lost, "{preset}, {loss:?}, {copies}");
            for said in [
                words(&player.scene(&desk())),
                player.describe(),
                player.events().last().unwrap().text.clone(),
            ] {
                assert_eq!(said.contains("destroys data"), is_lost, "{said}");
                assert!(!(is_lost && said.contains("rebuild")), "{said}");
            }
        }
    }

    for (query, said) in [
        (
            "photo-sharing&order=3-zones&do=0s:set(copies,1)",
            "The database has 2 copies, not 1, to survive",
        ),
        ("pastes&order=2-spares", "“stored” has 2 copies, and needs 3"),
        ("adwords&order=1-spare", "counts no copies of “logs”"),
    ] {
        let drawn = words(&open(&format!("preset={query}")).scene(&desk()));
        assert!(drawn.contains(said), "{drawn}");
    }
}

#[test]
fn a_margin_of_the_sheet_is_not_counted_twice() {
    // The machines that the presets' data or traffic fill completely, and the share that each
    // preset plans for.
    let sheets = [
        ("kafka", 200e6 * 3.0 * 7.0 * 86_400.0 / 2e12, 70),
        ("pastes", 400e6 * 300.0 * 5.0 * 365.0 * 2.0 / 4e12, 80),
        (
            "events&do=0s:drop(machines);0s:set(size,300 B/event)",
            100e9 * 300.0 * 30.0 * 3.0 / 16e12,
            75,
        ),
        ("photos&do=0s:set(egress,905 Gbit/s)", 90.5, 60),
    ];
    for ((preset, need, own_target), loss) in
        sheets.into_iter().flat_map(|sheet| LOSSES.map(|loss| (sheet, loss)))
    {
        for target in [50, 70, 100] {
            let player = open(&format!("order={}&utilisation={target}&preset={preset}", loss.0));
            let machines = readout(&*player, "to_order");
            assert_is_smallest_fleet(
                machines,
                need,
                1.0,
                loss,
                f64::from(target.min(own_target)) / 100.0,
            );
            let used = 100.0 * need / survivors(machines as usize, loss) as f64;
            assert!((readout(&*player, "order_used") - used).abs() < 1e-6, "{preset}");
        }
    }

    let mut player = open("order=no-loss&utilisation=50");
    player.set_text("copies = 1\ndatabase_size = 10 TB\ndatabase_disk = 4 TB/server × 50%");
    assert_eq!((readout(&*player, "to_order"), readout(&*player, "order_disks")), (5.0, 50.0));
    // A share of the users is no margin.
    player.set_text("users = 100 users / 10%\nservers = users / (100 users/server)");
    assert_eq!(readout(&*player, "to_order"), 20.0);
}

#[test]
fn an_order_of_kafka_brokers_keeps_the_sheets_margin_and_drops_its_rounding() {
    let player = open("preset=kafka-cluster&order=1-spare&do=0s:set(writes,500 MB/s)");
    let full_disks = 500e6 * 4.0 * 86_400.0 * 3.0 / (16.0 * (1u64 << 40) as f64);
    assert_eq!(readout(&*player, "order_needed"), full_disks.ceil());
    assert_eq!(readout(&*player, "to_order"), (full_disks / 0.5).ceil() + 1.0);
}

#[test]
fn solving_for_the_order_finds_the_limit_of_an_input() {
    for (request, input, beyond) in [
        ("machines = 60 by daily_users", "daily_users", 1.002),
        ("order = 1,000", "daily_users", 1.002),
        ("server network for machines = 80 servers", "server_network", 0.998),
    ] {
        let mut player = open("preset=photo-sharing&order=3-zones");
        let most: f64 =
            request.chars().filter(char::is_ascii_digit).collect::<String>().parse().unwrap();
        player.act(&link::call::write(&Action::Want(request.into()))).unwrap();
        assert!(readout(&*player, "to_order") <= most, "{request}");
        let unit = if input == "daily_users" { "users" } else { "Gbit/s/server" };
        player.act(&format!("set({input},{} {unit})", readout(&*player, input) * beyond)).unwrap();
        assert!(readout(&*player, "to_order") > most, "{request}");
    }
    let mut player = open("preset=photo-sharing&order=3-zones");
    for (request, why) in [
        ("machines = 2 by daily_users", "at least 5 machines"),
        ("machines = 500 by disk_price", "at most 116 machines"),
        ("machines = 60 by peak", "is calculated"),
        ("machines = 60 GB", "a number of machines"),
    ] {
        let said = player.act(&format!("want({request})")).unwrap_err().replace('\u{a0}', " ");
        assert!(said.contains(why), "{request}: {said}");
    }
}

#[test]
fn the_request_that_a_refusal_suggests_works() {
    for preset in Preset::all() {
        let mut player = open(&format!("preset={}", preset.word()));
        let why = player.act("want(nothing = 60 by nobody)").unwrap_err();
        let example =
            why.split_once("try “").unwrap_or_else(|| panic!("{}: {why}", preset.word())).1;
        let request = Action::Want(example.trim_end_matches('”').into());
        player.act(&link::call::write(&request)).unwrap_or_else(|why| panic!("{example}: {why}"));
    }
}

#[test]
fn servers_for_files_and_cache_join_the_order() {
    let mut player = open("preset=photo-sharing&order=no-loss&utilisation=100");
    let before = readout(&*player, "to_order");
    for label in ["Add a line for storage servers", "Add a line for cache servers"] {
        let button =
            player.action_buttons().into_iter().find(|button| button.label == label).unwrap();
        player.act(&button.act).unwrap();
    }

    let added =
        (readout(&*player, "stored") / 200e12).ceil() + (readout(&*player, "cache") / 256e9).ceil();
    assert_eq!(readout(&*player, "to_order"), before + added);
    assert!(!player.describe().contains("Not included"));
    assert!(
        player.readouts().iter().all(|readout| readout.key != "order_rent"),
        "the new servers have no price"
    );
    assert!(words(&player.scene(&desk())).contains("no price yet for the storage servers"));
    for label in ["Add a line for storage server price", "Add a line for cache server price"] {
        let button =
            player.action_buttons().into_iter().find(|button| button.label == label).unwrap();
        player.act(&button.act).unwrap();
    }

    let value = |key: &str| readout(&*player, key);
    let [storage, cache] = [("stored", 200e12, "disk_price"), ("cache", 256e9, "memory_price")]
        .map(|(data, size, price)| {
            (value(data) / size).ceil() * (value("server_price") + size / 1e9 * value(price))
        });
    let rent =
        value("servers_cost") + value("order_database") * value("database_price") + storage + cache;
    assert!((value("order_rent") / rent - 1.0).abs() < ROUNDING);
}

#[test]
fn an_order_says_what_it_assumes_and_lacks() {
    for (preset, remark) in [
        ("photo-sharing", "Not included: machines for “stored” (8.21 PB) and “cache” (1.5 TB)."),
        ("messenger", "Not included: machines for “cache”"),
        ("small-app", "No database servers are included"),
        ("events", "The load has no peak"),
        ("photos", "Ranges count with their midpoints"),
        ("kafka", "“one broker” has its own target of 70%"),
        ("pastes", "“disks” has its own target of 80%"),
    ] {
        let said =
            open(&format!("preset={preset}&order=no-loss")).describe().replace('\u{a0}', " ");
        assert!(said.contains(remark), "{preset}: {said}");
    }

    for (sheet, said) in [
        ("database_size = 1 TB", "Add a line database_disk"),
        ("database_size = 1 TB\ndatabase_disk = 1 TB", "followed by “/server”"),
        ("database_size = 1 TB\ndatabase_disk = 0 TB/server", "from 0 to a billion machines"),
        ("servers = 2 × 1e30 servers", "from 0 to a billion machines"),
        ("servers = 1 GB + 1 s", "Line 1 has no value"),
        (
            "web = 2 × 3 servers\n\
             cache_servers = 1 TB / (100 GB/server)\n\
             all = web + cache_servers",
            "Order 18 machines",
        ),
    ] {
        let mut player = open("order=1-spare&utilisation=100");
        player.set_text(sheet);
        assert!(player.describe().contains(said), "{sheet}: {}", player.describe());
    }
}

#[test]
fn an_order_names_its_bottleneck_and_counts_its_shards() {
    // A server's CPU serves 1.7 million users, and a shard holds the rows of 6.1 million.
    for (users, hit_ratio, bottleneck, shards) in
        [("1M", 90, "none yet", 1.0), ("6M", 90, "CPU", 1.0), ("7M", 0, "network", 2.0)]
    {
        let player = open(&format!(
            "preset=photo-sharing&prices=aws&order=3-zones&\
             do=0s:set(daily_users,{users});0s:set(CDN_hit_ratio,{hit_ratio}%25)"
        ));
        let named = player.readouts().into_iter().find(|it| it.key == "order_bottleneck");
        assert_eq!(named.unwrap().text, bottleneck);
        assert_eq!(readout(&*player, "order_shards"), shards);
    }
}

#[test]
fn the_whole_bill_counts_each_item_once() {
    let photos = open("preset=photo-sharing&prices=aws&order=3-zones");
    let items = ["order_rent", "CDN_cost", "storage_cost", "cache_cost"];
    let sum: f64 = items.iter().map(|key| readout(&*photos, key)).sum();
    assert!((readout(&*photos, "order_bill") / sum - 1.0).abs() < ROUNDING, "{sum}");

    // The messenger's disks are those of its database servers.
    let messenger = open("preset=messenger&order=3-zones");
    assert!(messenger.readouts().iter().all(|it| it.key != "order_bill"));
}
