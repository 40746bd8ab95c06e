//! Compares the models with recorded answers of nginx and etcd. `runs::vectors` loads a recording,
//! and `runs::agrees` states how many cases were compared.

use super::runs;
use services::import::servers;
use services::model::registry::Registry;
use services::model::routing::{Outcome, route};
use services::model::split::Split;
use testkit::Json;

#[test]
fn routes_agree_with_recorded_nginx() {
    let mut requests = 0;
    for case in runs::vectors("nginx") {
        let blocks = servers::read(case.text("text")).unwrap().0.locations;
        assert_eq!(servers::read(&servers::write(&blocks)).unwrap().0.locations, blocks);
        for request in case.list("requests") {
            // A request has its path, its status, its block's index or -1, and the path passed on.
            let outcome = match request.u32(1) {
                200 => Some(Outcome::Passed(request.text(3).into())),
                204 => Some(Outcome::Unknown("return")),
                301 => Some(Outcome::Redirected),
                _ => (request.i64(2) >= 0).then_some(Outcome::Kept),
            };
            let block = usize::try_from(request.i64(2)).ok();
            assert_eq!(
                route(&blocks, request.text(0)).unzip(),
                (block, outcome),
                "{request} {}",
                case.text("text")
            );
            requests += 1;
        }
    }
    runs::agrees(
        "paths: nginx 1.22, in the chosen location, its redirect, and the path that is passed on",
        requests,
    );
}

#[test]
fn a_split_route_agrees_with_recorded_nginx() {
    let mut requests = 0;
    for case in runs::vectors("nginx") {
        let mut split = Split::new(case.u64("share"));
        for is_new in case.list_of::<u32>("new") {
            assert_eq!(split.next_is_new(), is_new == 1, "{}%", case.u64("share"));
            requests += 1;
        }
    }
    runs::agrees(
        "requests: nginx 1.22, in whether the old or the new program gets each one",
        requests,
    );
}

#[test]
fn leases_and_watches_agree_with_recorded_etcd() {
    let mut steps = 0;
    for script in runs::vectors("etcd") {
        let mut registry = Registry::default();
        for step in script.list("steps") {
            let now = step.u64("second");
            registry.expire(now);
            for call in step.list("calls") {
                match call.text(0) {
                    "register" => registry.register(call.usize(1), call.u64(2), now),
                    "renew" => {
                        assert_eq!(registry.renew(call.usize(1), now), call.bool(2), "{step}")
                    }
                    _ => registry.revoke(call.usize(1)),
                }
            }
            let listed: Vec<_> =
                (0..3).filter(|instance| registry.lease_end(*instance).is_some()).collect();
            assert_eq!(listed, step.list_of::<usize>("listed"), "{step}");
            let mut ours: Vec<_> =
                registry.watch().iter().map(|change| (change.instance, change.is_listed)).collect();
            let mut theirs: Vec<_> = step
                .list("watched")
                .iter()
                .map(|event| (event.usize(0), event.text(1) == "PUT"))
                .collect();
            // etcd ends leases that run out together in any order.
            ours.sort_by_key(|(instance, _)| *instance);
            theirs.sort_by_key(|(instance, _)| *instance);
            assert_eq!(ours, theirs, "{step}");
            steps += 1;
        }
    }
    runs::agrees(
        "lists: etcd 3.4, read every 3 s while leases are renewed or run out, and what a watch \
         reports",
        steps,
    );
}
