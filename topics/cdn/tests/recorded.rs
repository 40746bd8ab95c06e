//! Compares the model with the npm library http-cache-semantics and with nginx, whose answers
//! `recorder/record.py` has recorded. A *script* has the origin's headers, a sequence of requests,
//! and a column of answers for each real cache. `runs::agrees` states how many cases were compared.

use super::runs;
use cdn::model::{Cache, Decision, Headers, Request, Response, Rules, SECOND, Sharing, SignedLink};
use testkit::{Json, Value};

/// The status, the body, and what the origin did.
type Answer = (u64, u64, String);

fn headers(pairs: &Value) -> Headers {
    let mut headers = Headers::default();
    for pair in pairs.items() {
        headers.add(pair.text(0), pair.text(1));
    }
    headers
}

/// Sends a script's requests through a cache of the model. A step has its second, the version at
/// the origin (0 if that is down), and the request's headers.
fn play(script: &Value, rules: Rules) -> Vec<Answer> {
    let mut cache = Cache::new(rules, 100);
    let step = |(ticket, step): (u64, &Value)| {
        let now = step.i64(0) * SECOND;
        let version = step.u64(1);
        let request = Request { url: "/".into(), headers: headers(&step[2]) };
        let (mut served, upstream) = match cache.request(ticket, request, now) {
            Decision::Hit(response) => (Some(response), None),
            Decision::Stale(response, refresh) => (Some(response), refresh),
            Decision::Forward(request) => (None, Some(request)),
            Decision::Wait => panic!("no other request is under way"),
        };
        let mut origin_did = "nothing";
        if let Some(request) = upstream {
            let mut response = Response::new(script.u16("status"), ticket);
            response.headers = headers(&script["headers"]);
            if script["etag"] == true {
                response.headers.add("etag", &format!("\"{version}\""));
            }
            let outcome = (version > 0).then(|| response.unless_known_to(&request));
            origin_did = match &outcome {
                None => "failed",
                Some(response) if response.status == 304 => "304",
                Some(_) => "full",
            };
            served = served.or(cache.complete(&ticket, outcome, now).response);
        }
        let served = served.expect("a response");
        (u64::from(served.status), served.body, origin_did.into())
    };
    (1..).zip(script.list("steps")).map(step).collect()
}

/// Asserts that the model gives the answers in `column`, and returns the number of scripts.
fn compare(scripts: &[Value], column: &str, rules: Rules) -> usize {
    let differs = |script: &&Value| {
        let answer = |row: &Value| (row.u64(0), row.u64(1), row.text(2).to_string());
        play(script, rules) != script.list(column).iter().map(answer).collect::<Vec<_>>()
    };
    let wrong: Vec<&Value> = scripts.iter().filter(differs).collect();
    let shown = wrong
        .iter()
        .take(3)
        .map(|script| format!("{script}\n{column}, model: {:?}\n", play(script, rules)));
    assert!(
        wrong.is_empty(),
        "{} scripts differ:\n{}",
        wrong.len(),
        shown.into_iter().collect::<String>()
    );
    scripts.len()
}

#[test]
fn the_library_rules_give_the_recorded_answers() {
    let scripts = runs::vectors("scripts");
    let cases = compare(&scripts, "private", Rules::Library(Sharing::Private))
        + compare(&scripts, "shared", Rules::Library(Sharing::Shared));
    runs::agrees(
        "sequences of requests with random headers: the npm package http-cache-semantics 4.3, on \
         each status, body and request to the origin; a sequence counts twice, for a private and \
         a shared cache",
        cases,
    );
}

/// Whether a script stays clear of all places in which the library departs from the RFCs. The
/// README lists them.
fn is_common_ground(script: &Value) -> bool {
    let headers = headers(&script["headers"]);
    let control = headers.all("cache-control").collect::<Vec<_>>().join(",");
    let may_be_stale =
        control.contains("stale-") || script["steps"].to_string().contains("max-stale");
    let has_odd_syntax =
        control.contains(char::is_uppercase) || control.contains("=-") || control.contains('.');
    let is_departure = has_odd_syntax
        || ["must-revalidate", "proxy-revalidate", "immutable"]
            .iter()
            .any(|word| control.contains(word))
        || (may_be_stale && (control.contains("no-cache") || control.contains("s-maxage")))
        || headers.has("set-cookie")
        || headers.has("pragma")
        || [403, 500].contains(&script.u64("status"))
        || ([302, 307].contains(&script.u64("status")) && control.contains("private"));
    !is_departure
}

#[test]
fn recorded_library_follows_the_rfc_elsewhere() {
    let scripts: Vec<_> = runs::vectors("scripts").into_iter().filter(is_common_ground).collect();
    let cases = compare(&scripts, "private", Rules::Rfc(Sharing::Private))
        + compare(&scripts, "shared", Rules::Rfc(Sharing::Shared));
    runs::agrees(
        "sequences replayed under the rules of RFC 9111: the same answers of \
         http-cache-semantics, private and shared; sequences with headers or statuses on which it \
         departs from the RFC are left out",
        cases,
    );
}

#[test]
fn the_nginx_rules_give_the_recorded_answers() {
    let cases = compare(&runs::vectors("scripts"), "nginx", Rules::Nginx);
    runs::agrees(
        "sequences of requests through a proxy: nginx 1.22, on each status, body and request to \
         the origin; eviction, purges and uploads are left out",
        cases,
    );
}

#[test]
fn as_many_requests_of_a_burst_reach_the_origin_as_recorded() {
    let bursts = runs::vectors("bursts");
    for burst in &bursts {
        let mut cache = Cache::new(Rules::Nginx, 1).collapsing(burst["lock"] == true);
        let mut response = Response::new(200, 0);
        response.headers.add("cache-control", burst.text("control"));
        if burst["warm"] == true {
            cache.request(0, Request::get("/"), 0);
            cache.complete(&0, Some(response.clone()), 0);
        }
        let now = burst.i64("after") * SECOND;
        let ask = |ticket| (ticket, cache.request(ticket, Request::get("/"), now));
        let mut decisions: Vec<_> = (1..=burst.u64("requests")).map(ask).collect();
        let mut reached = 0;
        while let Some((ticket, decision)) = decisions.pop() {
            if matches!(decision, Decision::Forward(_) | Decision::Stale(_, Some(_))) {
                reached += 1;
                decisions.extend(cache.complete(&ticket, Some(response.clone()), now).resumed);
            }
        }
        assert_eq!(reached, burst.u64("reached"), "{burst}");
    }
    runs::agrees(
        "bursts of simultaneous requests: nginx 1.22 with and without its lock, on how many reach \
         the origin; waiting times are left out",
        bursts.len(),
    );
}

#[test]
fn signatures_are_the_recorded_ones() {
    let links = runs::vectors("links");
    for link in &links {
        let signed =
            SignedLink::new(link.text("secret").as_bytes(), link.text("path"), link.u64("expires"));
        assert_eq!(
            signed.signature.map(|byte| format!("{byte:02x}")).into_iter().collect::<String>(),
            link.text("signature")
        );
    }
    runs::agrees(
        "signed links: Python’s hmac, on the signature; no real CDN’s link format is compared",
        links.len(),
    );
}
