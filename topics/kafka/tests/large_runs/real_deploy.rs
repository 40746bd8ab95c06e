//! Replays the deploy that `recorder/record_deploy.py` has run on a real broker under load.

use crate::picture::open;
use crate::real_cluster::Inputs;
use explainer::{Actions, Simulation};
use kafka::{Data, REGISTRATION, World};
use sim::MS;
use testkit::comparison::Comparison;
use testkit::{Json, Value, files};

#[test]
fn a_deploy_under_load_costs_what_it_did_on_kafka() {
    let real: Value =
        serde_json::from_str(&files::read(&REGISTRATION, "tests/truth/deploy.json")).unwrap();
    let link = real.text("link");
    let Inputs { settings, seed, actions } = Inputs::of(link).unwrap();
    let mut run = World::new(&settings, seed, &Data::default());
    for (at, action) in &actions {
        run.act(*at, action).unwrap();
    }
    run.advance(open(link.trim_start_matches("#/kafka?")).end());

    let mut table = Comparison::new(link);
    let stats = &run.observer.stats;
    table.exact("produced", stats.produced, real.u64("produced"));
    table.exact("processed twice", stats.again, real.u64("repeated"));
    table.exact("rebalances", run.observer.rebalances_since(0).into(), real.u64("rebalances"));

    let mut within = |what, ours: u64, real: u64, percent: u64| {
        table.row(what, ours, real, 100 * ours.abs_diff(real) <= percent * real);
    };
    let samples = |key| real.list(key).iter().map(|sample| sample.as_u64().unwrap());
    let ours = || run.observer.lag.samples.iter().take(real.list("lag").len());
    let most_waiting = ours().map(|sample| sample.waiting).max().unwrap();
    // The first pause depends on when heartbeats happen to be due, which the recorder leaves to
    // chance. From the first rebalance on, their times follow from the deploy.
    let first_rebalance = run.observer.rebalances.get(0).unwrap();
    let longest_pause = run.pauses(first_rebalance.ended.unwrap(), run.now).longest;
    let deploy_time = run.deploy.ended.unwrap() - run.deploy.began;
    within("deploy, ms", deploy_time / MS, real.u64("deploy_ms"), 10);
    within("longest later pause, ms", longest_pause / MS, real.u64("longest_pause_ms"), 25);
    within("peak lag", run.observer.lag.peak.lag, samples("lag").max().unwrap(), 25);
    within("most waiting", most_waiting, samples("waiting").max().unwrap(), 25);
    within("lag, added up", ours().map(|sample| sample.lag).sum(), samples("lag").sum(), 25);
    println!("{table}");
    assert!(table.agrees());
}
