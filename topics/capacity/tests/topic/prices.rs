//! Tests of the price lists, of the presets that use them, and against published bills.

use super::services::{open, words};
use capacity::eval::Eval;
use capacity::page::SheetEditor;
use capacity::presets::Preset;
use capacity::prices::{PriceList, Row, amount};
use capacity::{Settings, World};
use explainer::settings::Choice;
use explainer::{Calculator, Explainer, Note, SettingsSchema, Simulation, View, revision};

const MONTH_SECONDS: f64 = 2_628_000.0;

fn evaluate(prices: PriceList, text: &str) -> Eval {
    Eval::new(text, Preset::Empty, prices, &[])
}

/// The first line's cost per month, at AWS's prices.
fn monthly_at_aws(text: &str) -> f64 {
    evaluate(PriceList::Aws, text).number(0) * MONTH_SECONDS
}

fn first_note(prices: &str, text: &str) -> Note {
    open(&format!("preset=empty&prices={prices}&sheet={}", link::encode(text)))
        .annotated_text()
        .notes
        .remove(0)
}

/// The query of the Kafka example at AWS's prices. Each input is `name,value`.
fn kafka_query(inputs: &[&str]) -> String {
    let actions: Vec<_> =
        inputs.iter().map(|input| format!("0s:set({})", input.replace('%', "%25"))).collect();
    format!("preset=kafka-cluster&prices=aws&do={}", actions.join(";"))
}

fn readout(query: &str, key: &str) -> f64 {
    open(query)
        .readouts()
        .iter()
        .find(|readout| readout.key == key)
        .and_then(|readout| readout.value)
        .expect(key)
}

/// Asserts that two numbers differ by at most this factor.
#[track_caller]
fn assert_within(factor: f64, ours: f64, wanted: f64) {
    assert!((ours / wanted).max(wanted / ours) <= factor && ours > 0.0, "{ours}, not {wanted}");
}

#[test]
fn every_row_has_a_price_a_date_and_a_source() {
    let reference: Vec<_> =
        PriceList::Aws.prices().into_iter().filter(|price| !price.tiers.is_empty()).collect();
    // A provider's own variant, such as `shared_vcpu_price`, ends with the usual name.
    let usual = |name: &str| reference.iter().find(|price| name.ends_with(price.name));
    for list in PriceList::all() {
        for line in list.file().lines().skip(1) {
            let place = format!("prices/{}.tsv: {line}", list.word());
            let row = Row::read(line).unwrap_or_else(|| panic!("{place}: write seven cells"));
            assert!(row.name == "dollar" || usual(row.name).is_some(), "{place}: unknown name");
            assert!(
                amount(row.price).is_some() && row.price.starts_with(['$', '€']),
                "{place}: bad price"
            );
            assert!(
                row.from.is_empty() || (row.from.ends_with('B') && amount(row.from).is_some()),
                "{place}: bad tier"
            );
            let date = row.date.replace(|letter: char| letter.is_ascii_digit(), "0");
            assert!(["0000", "0000-00"].contains(&&*date), "{place}: bad date");
            assert!(["vendor", "second-hand"].contains(&row.evidence), "{place}: bad evidence");
            assert!(row.source.starts_with("https://"), "{place}: bad source");
        }
        for price in list.prices().iter().filter(|price| !price.tiers.is_empty()) {
            let place = format!("prices/{}.tsv: {}", list.word(), price.name);
            assert_eq!(price.dim, usual(price.name).unwrap().dim, "{place}");
            assert!(
                price.tiers.iter().all(|tier| tier.price >= 0.0),
                "{place}: is the exchange rate above it?"
            );
            assert!(
                price.tiers[0].from == 0.0 && price.tiers.is_sorted_by(|a, b| a.from < b.from),
                "{place}: tiers"
            );
        }
    }
}

#[test]
fn every_preset_calculates_with_every_list() {
    for list in PriceList::all() {
        for preset in Preset::all() {
            let eval = Eval::new(preset.text(list), preset, list, &[]);
            assert_eq!(eval.faults(), [], "{preset:?} at {list:?}");
            assert_eq!(eval.doubts.iter().flatten().next(), None, "{preset:?} at {list:?}");
        }
    }
}

/// Infracost's test `data_transfer_test.golden`, for us-east-1.
#[test]
fn published_egress_bill() {
    for text in
        ["57,000 GiB/month × egress_price", "cost: egress_price * sent\nsent = 57000 GiB/month"]
    {
        assert_within(1.001, monthly_at_aws(text), 4_809.0);
    }
    assert_within(1.001, evaluate(PriceList::Aws, "57,000 GiB × egress_price").number(0), 4_809.0);
}

/// 37signals, “Our cloud-exit savings will now top ten million over five years”, 2024. They had a
/// discount.
#[test]
fn published_object_storage_bill() {
    assert_within(2.0, 12.0 * monthly_at_aws("10 PB × object_storage_price"), 1.3e6);
}

/// Geocodio, “The $1,000 AWS mistake”, 2025: one day's traffic to S3.
#[test]
fn published_nat_gateway_bill() {
    assert_within(
        1.001,
        evaluate(PriceList::Aws, "20,167 GiB × nat_traffic_price").number(0),
        907.53,
    );
    assert_within(1.001, monthly_at_aws("3 × nat_gateway_price"), 3.0 * 730.0 * 0.045);
}

/// Infracost's test `compute_instance_test.golden`: an n2-standard-8 and 20 GB of a custom N2, each
/// with 20% off.
#[test]
fn google_machines_have_no_discount() {
    for (text, discounted) in [("8 × vcpu_price", 226.87), ("20 GiB × memory_price", 51.96)] {
        assert_within(
            1.001,
            evaluate(PriceList::Google, text).number(0) * MONTH_SECONDS,
            discounted / 0.8,
        );
    }
}

/// Kozlovski, <https://threadreaderapp.com/thread/1834968571299930527>. He bills by the GB, and AWS
/// by the GiB.
#[test]
fn published_kafka_traffic() {
    let query = kafka_query(&["writes,30 MB/s", "consumer_groups,3"]);
    assert_within(1.001, readout(&query, "cross_zone"), 140.0);
    assert_within(1.1, 12.0 * readout(&query, "traffic_cost"), 88_300.0);
}

/// AWS's sizing for MSK, with storage off the broker. Ours still write to their own disks first.
#[test]
fn published_kafka_brokers() {
    let query = kafka_query(&["writes,100 MiB/s", "consumer_groups,5", "tiered_storage,100%"]);
    assert_within(2.0, readout(&query, "brokers"), 6.0);
}

/// With three zones, the factors are those of AWS's script: 6.5 for a disk, and 5.7 + 1.5 for each
/// group for the network.
#[test]
fn kafka_leaves_room_for_one_of_its_zones() {
    for (zones, groups, tiered, share_of_a_broker) in [
        (3, 1, 0, 6.5 / 312.0),
        (3, 1, 100, 8.0 / 312.0),
        (3, 10, 0, 20.7 / 469.0),
        (2, 1, 0, 7.5 / 312.0),
        (2, 10, 100, 27.7 / 469.0),
        (5, 10, 0, 18.2 / 469.0),
        (1, 10, 0, 15.7 / 469.0),
    ] {
        let query = kafka_query(&[
            "writes,100 MiB/s",
            "utilisation,100%",
            &format!("zones,{zones}"),
            &format!("consumer_groups,{groups}"),
            &format!("tiered_storage,{tiered}%"),
        ]);
        assert_within(1.001, readout(&query, "by_throughput"), 100.0 * share_of_a_broker);
    }
}

#[test]
fn only_links_with_a_corrected_figure_get_a_notice() {
    let notice = |query: &str| {
        revision::opened(&World::META, &link::parse(&format!("#/capacity?rev=7&{query}")).0).1
    };
    assert!(notice("preset=shop&prices=google").is_some_and(|notice| notice.contains("Google")));
    assert!(notice(&kafka_query(&["zones,2"])).is_some_and(|notice| notice.contains("lost zone")));
    assert!(notice("preset=kafka-cluster&order=1-spare").is_some_and(|it| it.contains("margins")));
    for query in ["preset=shop&prices=aws&order=3-zones", &kafka_query(&["writes,1 GB/s"])] {
        assert_eq!(notice(query), None, "{query}");
    }
}

#[test]
fn kafka_follows_its_tightest_limit_and_its_choices() {
    for (input, key, wanted) in [
        ("kept_for,30 days", "brokers", 27.0),
        ("other_partitions,9000", "brokers", 15.0),
        ("fetch_from_follower,100%", "cross_zone", 80.0),
        ("zones,1", "cross_zone", 0.0),
        ("drain_within,10 min", "consumers", 60.0),
        ("consumers,50 consumers", "drain_time", 15.0),
    ] {
        let found = readout(&kafka_query(&[input]), key);
        assert!((found - wanted).abs() < 1e-6, "{input}: {found}");
    }
}

#[test]
fn a_metrics_store_follows_the_formula_of_prometheus() {
    assert_within(1.001, readout("preset=metrics", "stored"), 15.0 * 86_400.0 * (1e6 / 15.0) * 1.5);
}

#[test]
fn samples_of_a_range_have_their_own_tiers() {
    let eval = evaluate(PriceList::Aws, "100..300 TiB × egress_price");
    let mut sampler = estimate::Sampler::of(eval.sheet.clone(), 0, 2_000, 1);
    while sampler.step() {}
    let highest = sampler.column(0).into_iter().fold(0.0, f64::max);
    assert_within(1.01, highest, evaluate(PriceList::Aws, "300 TiB × egress_price").number(0));
}

#[test]
fn a_missing_or_partly_matching_price_is_an_error() {
    for (list, name, message) in [
        ("hetzner", "hdd_price", "has no hdd_price"),
        ("own", "egress_price", "choose a price list"),
        ("aws", "azure_egress_price", "no line is called"),
    ] {
        let why = first_note(list, &format!("cost = 5 TB × {name}")).error.expect(name).why;
        assert!(why.contains(message), "{why}");
    }
}

#[test]
fn a_price_that_may_be_misapplied_gets_a_warning() {
    for text in ["egress_price × 2 × 500 TB", "1 GB × egress_price × 1M", "3 vcpu_price"] {
        assert!(first_note("aws", text).doubt.expect(text).contains('×'), "{text}");
    }
    assert_eq!(first_note("aws", "50 TB × egress_price × 12").doubt, None);
    assert!(first_note("aws", "ssd_price").result.ends_with("/GiB/month"));
}

#[test]
fn a_line_replaces_a_list_price() {
    assert_within(
        1.001,
        monthly_at_aws("1 PB/month × egress_price\negress_price = $1/TB"),
        1_000.0,
    );
}

#[test]
fn an_edited_example_still_calculates_without_its_list() {
    for preset in Preset::all() {
        let sheet = link::encode(preset.text(PriceList::Aws));
        let page = open(&format!("preset={}&sheet={sheet}", preset.word())).annotated_text();
        assert!(page.notes.iter().all(|note| note.error.is_none()), "{}", page.text);
    }
}

#[test]
fn the_bill_says_whose_prices_it_uses() {
    for (query, wanted) in [
        ("preset=photo-sharing&prices=aws", "AWS list prices, 20"),
        ("preset=photo-sharing&prices=hetzner", "No CDN"),
        ("preset=shop&prices=google&order=3-zones", "Google Cloud list prices"),
        ("preset=language-model&prices=aws", "none from AWS"),
    ] {
        let mut player = open(query);
        assert!(words(&player.scene(&View::sized(880.0, 600.0))).contains(wanted), "{query}");
        assert!(player.annotated_text().copies[0].1.contains(wanted), "{query}");
    }
}

#[test]
fn every_offered_name_is_understood() {
    let text =
        "Daily users (DAU): 5 M users\nrow size 2 kB\nssd_price = $1/GB\nnew = 1\nlater = new × 2";
    for prices in PriceList::all() {
        let data = capacity::import::Data { sheet: Some(text.into()) };
        let names = SheetEditor
            .known_names(&World::new(&Settings { prices, ..Settings::new() }, 0, &data), 3);
        assert_eq!(names.iter().filter(|known| known.name == "ssd_price").count(), 1);
        assert_eq!(names.len() > 3, prices != PriceList::Own);
        for known in names {
            let eval =
                evaluate(prices, &text.replace("new = 1", &format!("new = 2 × {}", known.name)));
            assert!(eval.is_known(3) && !known.value.is_empty(), "{known:?}");
        }
    }
}

#[test]
fn a_result_takes_the_unit_that_its_line_states() {
    for (text, wanted) in [
        ("writes/day = 60M users × 3 = 180M posts/day", "180 million posts/day"),
        ("write QPS = 180M ÷ 100,000 ≈ 1,800 writes/sec (average)", "1,800 writes/sec"),
        ("62,208,000 / 4,000,000 MB per broker / 0.70 = 23 brokers", "22.22 brokers"),
        ("| Writes per node | 150/5 * 3 = 90 MB/sec |", "90 MB/sec"),
        ("That's 96 * 8000 * 12 * 10 = 92MB", "92.16 MB"),
        ("60M users × 3 = 500M posts/day", "180 million users"),
        ("10 MB/s × 10 s = 100 MB/s", "100 MB"),
    ] {
        assert_eq!(
            evaluate(PriceList::Own, text).precise_value(0).replace('\u{a0}', " "),
            wanted,
            "{text}"
        );
    }
}
