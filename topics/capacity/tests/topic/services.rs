//! Tests of the kinds of service, of the shapes that sheets get, and of the copy as Markdown.

use capacity::picture::day::{DAY, PeakDrag};
use capacity::presets::Preset;
use capacity::prices::PriceList;
use capacity::settings::Action;
use capacity::{Settings, World};
use draw::scene::{Scene, Shape, Token};
use explainer::settings::Choice;
use explainer::{Drawing, Drawn, Player, SettingsSchema, Simulation, Strokes, View};

pub fn open(query: &str) -> Box<dyn Player> {
    let (player, complaints) =
        (capacity::ENTRY.open)(&link::parse(&format!("#/capacity?{query}")).0);
    assert!(complaints.is_empty(), "{complaints:?}");
    player
}

fn desk() -> View {
    View::sized(880.0, 600.0)
}

/// All texts of a picture, joined by spaces.
pub fn words(scene: &Scene) -> String {
    let texts = scene.shapes().filter_map(|shape| {
        if let Shape::Text { text, .. } = shape { Some(text.as_str()) } else { None }
    });
    texts.into_iter().collect::<Vec<_>>().join(" ").replace('\u{a0}', " ")
}

#[test]
fn each_kind_of_service_names_its_bottleneck() {
    for (query, resource) in [
        ("photo-sharing", "network"),
        ("photo-sharing&do=0s:set(picture_size,200 kB/picture)", "CPU"),
        ("video", "network"),
        ("messenger", "connections"),
        ("shop", "CPU"),
        ("files", "disks"),
    ] {
        let drawn = words(&open(&format!("preset={query}")).scene(&desk()));
        assert!(drawn.contains(&format!("bottleneck is the {resource}.")), "{query}: {drawn}");
    }
    assert!(!words(&open("preset=shop&do=0s:hide(servers)").scene(&desk())).contains("CPU"));
}

#[test]
fn the_first_buttons_scale_the_users_and_results_are_rounded() {
    let mut player = open("preset=photo-sharing");
    for (button, parts) in [
        (0, ["463 servers", "82.1 PB"]),
        (0, ["4,630 servers", "821 PB"]),
        (1, ["463 servers", "347,000"]),
    ] {
        player.act(&player.action_buttons()[button].act).unwrap();
        let drawn = words(&player.scene(&desk()));
        assert!(parts.iter().all(|part| drawn.contains(part)), "{drawn}");
    }
}

#[test]
fn all_servers_work_at_the_peak_and_few_at_night() {
    let mut player = open("preset=small-app");
    let busy = [0, DAY / 3].map(|at| {
        player.seek(at);
        let is_busy = |shape: &&Shape| match shape {
            Shape::Rect { fill, .. } => *fill == Some(Token::Blue.into()),
            _ => false,
        };
        player.scene(&desk()).shapes().filter(is_busy).count()
    });
    assert_eq!(busy, [7, 1]);
}

/// The note's pointer is recognised by its tip, which is the only circle in the text's colour.
#[test]
fn the_note_points_at_the_pipe_only_while_it_is_full_and_decides() {
    let mut pointers = 0;
    for preset in ["photo-sharing", "video", "messenger", "shop", "files"] {
        for (users, factor) in [("100", 2), ("3 M", 1), ("30 M", 2), ("300 M", 10)] {
            let mut player = open(&format!(
                "preset={preset}&do=0s:set(daily_users,{users} users);0s:set(peak_factor,{factor})"
            ));
            let by_network = super::order::readout(&*player, "by_network");
            let network_decides = by_network >= 1.0
                && by_network.ceil() == super::order::readout(&*player, "servers");
            for at in (0..24).map(|hour| hour * DAY / 24) {
                player.seek(at);
                let scene = player.scene(&desk());
                let is_tip = |shape: &Shape| match shape {
                    Shape::Circle { fill, .. } => *fill == Some(Token::Ink.into()),
                    _ => false,
                };
                let has_pointer = scene.shapes().any(is_tip);
                let drawn = words(&scene);
                let place = format!("{preset}, {users} users, factor {factor}, at {at}: {drawn}");

                // A run begins at the evening's peak.
                let is_evening = !(DAY / 8..DAY * 7 / 8).contains(&at) || factor == 1;
                assert!(!has_pointer || (network_decides && is_evening), "{place}");
                assert!(has_pointer || !network_decides || at > 0, "{place}");
                assert!(
                    is_evening || !network_decides || drawn.contains("% of the peak"),
                    "{place}"
                );
                assert!(users != "100" || drawn.contains("no bottleneck yet"), "{place}");
                pointers += usize::from(has_pointer);
            }
        }
    }
    assert!(pointers > 0);
}

#[test]
fn servers_that_hold_data_stay_busy_at_night() {
    let mut player = open("preset=files&do=0s:set(server_speed,2 files/s/server)");
    let [for_disks, all] =
        ["by_disks", "servers"].map(|key| super::order::readout(&*player, key).ceil());
    assert!(for_disks < all);
    player.seek(DAY / 3);
    let follow = player
        .followable()
        .into_iter()
        .find(|subject| player.subject_name(*subject).as_deref() == Some("servers"));
    let drawn = words(&player.scene(&View { follow, ..desk() }));
    assert!(drawn.contains(&format!("{for_disks} of {all} servers are needed")), "{drawn}");
}

#[test]
fn an_own_sheet_gets_shapes_by_its_dimensions() {
    let mut player = open("");
    player.set_text(
        "load = ~4k rps\n\
         peak load = load × 3\n\
         logs = 2 TB/yr × 10y\n\
         fleet = peak load / (500 rps/node)",
    );
    let drawn = words(&player.scene(&desk()));
    for part in ["load 4,000 requests/s", "20 TB", "year 10", "24 nodes"] {
        assert!(drawn.contains(part), "{part} in {drawn}");
    }
}

#[test]
fn dragging_the_peak_changes_its_factor() {
    let world = World::new(
        &Settings { preset: Preset::SmallApp, ..Settings::new() },
        0,
        &Default::default(),
    );
    let scene = world.scene(0, &desk(), &mut Default::default());

    // At time 0, the vertical line of the present hour goes from the peak down to the axis.
    let upright = scene.shapes().find_map(|shape| match *shape {
        Shape::Line { x1, y1, x2, y2, .. } if x1 == x2 => Some((x1, y1, y2)),
        _ => None,
    });
    let (x, peak, axis) = upright.unwrap();
    let halved = PeakDrag.stroke(&world, 0, &desk(), (x, peak), (x, (peak + axis) / 2.0));
    assert_eq!(halved, Ok(Drawn::Act(Action::Set("peak_factor".into(), "1.5".into()))));
    assert_eq!(PeakDrag.gesture(&world, 0, &desk(), (x, axis)), None);
}

#[test]
fn a_service_keeps_its_labels_with_extreme_inputs() {
    for preset in Preset::all().filter(|preset| preset.plays()) {
        for (name, value) in preset
            .text(PriceList::Own)
            .lines()
            .skip(1)
            .take(5)
            .filter_map(|line| line.split_once(" = "))
        {
            for times in ["0", "0.001", "1000"] {
                let mut player = open(&format!("preset={}", preset.word()));
                player
                    .act(&link::call::write(&Action::Set(
                        name.into(),
                        format!("{times} × {}", estimate::without_remark(value)),
                    )))
                    .unwrap();
                for view in [desk(), View::sized(390.0, 340.0)] {
                    let scene = player.scene(&view);
                    let place = format!("{}: {name} × {times}", preset.word());
                    assert_eq!(
                        super::pictures::first_misfit(&scene, (view.width, view.height)),
                        None,
                        "{place}"
                    );
                    assert_eq!(
                        scene.left_out().find(|label| !label.is_optional).map(|label| label.words),
                        None,
                        "{place}"
                    );
                }
            }
        }
    }
}

#[test]
fn the_markdown_has_inputs_results_bottleneck_and_cost() {
    let mut player = open("preset=photo-sharing");
    let text = player.annotated_text().copies.remove(0).1;
    for part in [
        "**Bare need: 47 servers.** At the peak, the bottleneck is the network. For the CPU \
         alone, 18 servers would do.",
        "| traffic price | $0.01/GB | assumed |",
        "| bandwidth | 278 Gbit/s | peak × picture size |",
        "| cost | $557,000/month |",
    ] {
        assert!(text.contains(part), "{part} in {text}");
    }

    player.act("hide(peak)").unwrap();
    let text = player.annotated_text().copies.remove(0).1;
    assert!(!text.contains("278") && !text.contains("bottleneck"), "{text}");

    player.set_text("a = 2 # x | y\nc = a*a*a\ne = 1 GB + 1 s");
    let text = player.annotated_text().copies.remove(0).1;
    assert!(
        ["x \\| y", "a\\*a\\*a", "cannot be added"].iter().all(|part| text.contains(part)),
        "{text}"
    );
}

#[test]
fn readouts_and_description_have_all_that_a_service_needs() {
    let player = open("preset=photo-sharing");
    let labels: Vec<_> = player
        .readouts()
        .into_iter()
        .map(|readout| readout.label)
        .filter(|label| !label.is_empty())
        .collect();
    assert_eq!(labels, ["peak", "bandwidth", "stored", "cache", "servers", "cost"]);
    assert!(player.describe().contains("servers is 47"));
}

#[test]
fn racks_get_rows_behind_them_when_a_slot_stands_for_ten_servers() {
    let [hundreds, thousands] = [10, 100].map(|times| {
        let scene = open(&format!("preset=photo-sharing&do=0s:multiply(daily_users,{times})"))
            .scene(&desk());
        scene
            .shapes()
            .filter(
                |shape| matches!(shape, Shape::Line { stroke, .. } if stroke.ink.token == Token::Soft),
            )
            .count()
    });
    assert!(thousands >= hundreds + 10, "{hundreds}, {thousands}");
}

#[test]
fn every_example_with_prices_takes_euros() {
    for preset in Preset::all().filter(|preset| preset.text(PriceList::Own).contains('$')) {
        let mut player = open(&format!("preset={}&order=3-zones", preset.word()));
        let wanted: Vec<_> =
            player.readouts().into_iter().map(|readout| readout.text.replace('$', "€")).collect();
        assert!(player.action_buttons().iter().all(|button| button.act != "euros"));
        player.act("euros").unwrap();
        assert_eq!(
            player.readouts().into_iter().map(|readout| readout.text).collect::<Vec<_>>(),
            wanted
        );
    }
}

#[test]
fn a_price_in_euros_relabels_assumed_prices_but_not_typed_ones() {
    let mut player = open("preset=photo-sharing");
    let nth =
        player.sliders().unwrap().iter().position(|slider| slider.name == "server price").unwrap();
    for typed in ["€250", "250 €", "250 EUR", "€250/server/month"] {
        let text = player.text_with_slider_at(nth, typed).unwrap();
        let readouts =
            open(&format!("preset=photo-sharing&sheet={}", link::encode(&text))).readouts();
        assert!(
            readouts.iter().any(|readout| readout.text == "€11,800/month") && !text.contains('$'),
            "{text}"
        );
    }

    player.act("set(traffic_price,$0.09/GB)").unwrap();
    assert!(player.text_with_slider_at(nth, "€250").is_err());
    player.set_text(&Preset::PhotoSharing.text(PriceList::Own).replace("$300", "€250"));
    assert_eq!(player.action_buttons()[0].act, "euros");
}

#[test]
fn the_vector_index_and_the_language_model_agree_with_their_sources() {
    let index = open("preset=vector-index&do=0s:set(embeddings,1M);0s:set(dimensions,256)");
    assert_eq!((super::order::readout(&*index, "index_memory") / 1e6).round(), 1_267.0);
    // The source has 160 KiB for 8 bits.
    let mut model = open("preset=language-model");
    assert_eq!(super::order::readout(&*model, "kv_size"), 2.0 * 160.0 * 1_024.0);
    model.act("set(parameters,405 billion)").unwrap();
    assert!(
        model.readouts().iter().all(|readout| readout.key != "servers"),
        "the weights fit on no server"
    );
}

#[test]
fn only_the_editor_asks_the_reader_to_edit() {
    for query in [
        "preset=posts",
        "preset=peak-load&order=3-zones",
        "preset=events&order=1-spare",
        "sheet=x=1",
    ] {
        let mut player = open(query);
        let drawn = words(&player.scene(&desk())) + &player.events()[0].text;
        assert!(
            ["you change", "add the line", "multiply", "Write"]
                .iter()
                .all(|word| !drawn.contains(word)),
            "{drawn}"
        );
    }
}
