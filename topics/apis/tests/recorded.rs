//! Replays what `recorder/record.py` has recorded, on the models that the explainer runs.

use super::runs;
use apis::model::jwt::{self, Refusal, Verifier};
use apis::model::oauth;
use apis::model::styles::{Order, Style};
use apis::model::writes::List;
use testkit::Json;

#[test]
fn tokens_have_the_recorded_bytes_and_verdicts() {
    let cases = runs::vectors("tokens");
    for case in &cases {
        let key = case.text("key").as_bytes();
        let kid = case["kid"].as_u64().map(|id| id as u32);
        assert_eq!(jwt::sign(case.text("payload"), key, kid), case.text("token"));
        let verifier = Verifier {
            key,
            now: case.i64("now"),
            leeway: case.i64("leeway"),
            audience: case["audience"].as_str(),
        };

        let expected = match case.text("verdict") {
            "accepted" => None,
            "DecodeError" | "InvalidIssuedAtError" | "InvalidSubjectError" | "InvalidJTIError" => {
                Some(Refusal::Malformed)
            }
            "InvalidAlgorithmError" => Some(Refusal::Algorithm),
            "InvalidSignatureError" => Some(Refusal::Signature),
            "ImmatureSignatureError" => Some(Refusal::TooEarly),
            "ExpiredSignatureError" => Some(Refusal::Expired),
            "InvalidAudienceError" | "MissingRequiredClaimError" => Some(Refusal::Audience),
            other => panic!("unknown verdict {other}"),
        };
        assert_eq!(verifier.verify(case.text("sent")).err(), expected, "{case}");
    }

    runs::agrees(
        "tokens: PyJWT 2.15, on every byte, and on the verdict for changed, early, expired and \
         misdirected ones; only HS256",
        cases.len(),
    );
}

#[test]
fn screens_have_the_recorded_bytes() {
    let cases = runs::vectors("screens");
    for case in &cases {
        let products = case
            .list("products")
            .iter()
            .map(|entry| (entry.text("name"), entry.u32("price")))
            .collect();
        let order = Order { user: case.text("user"), products };
        let graphql = &order.fetch(Style::Graphql)[0];
        assert_eq!(graphql.request, case.text("query"));
        assert_eq!(graphql.answers[0].body, case.text("graphql").as_bytes());
        let hex: Vec<_> = order.fetch(Style::Rpc)[0].answers[0]
            .body
            .iter()
            .map(|byte| format!("{byte:02x}"))
            .collect();
        assert_eq!(hex.concat(), case.text("protobuf"));
    }
    runs::agrees("screens: graphql-core and protobuf, on every byte of both answers", cases.len());
}

#[test]
fn pkce_has_the_recorded_challenges() {
    let cases = runs::vectors("pkce");
    for case in &cases {
        assert_eq!(oauth::challenge(case.text("verifier")), case.text("challenge"));
    }
    runs::agrees("hashes for PKCE: oauthlib", cases.len());
}

#[test]
fn writes_have_the_recorded_verdicts() {
    let item = |word| ["milk", "tea", "jam"].into_iter().find(|entry| *entry == word).unwrap();
    let cases = runs::vectors("etags");
    let mut writes = 0;
    for case in &cases {
        let mut list = List { items: vec!["milk"], version: 1 };

        // The version that each of the three clients saw last.
        let mut versions = [list.version; 3];
        for step in case.list("steps") {
            let seen = &mut versions[step.usize("client")];
            if step.bool("reads") {
                *seen = list.version;
            }

            let items: Vec<_> = step.text("items").split(' ').map(item).collect();
            let status = list.put(&items, step.bool("conditional").then_some(*seen));
            if status.is_success() {
                *seen = list.version;
            }

            // HTTP allows both 200 and 204 for a PUT that replaces something.
            assert_eq!(
                if status.is_success() { 204 } else { status.code() },
                step.u32("status"),
                "{case}"
            );
            assert_eq!(list.items.join(" "), step.text("stored"), "{case}");
            writes += 1;
        }
    }

    runs::agrees(
        "writes with and without If-Match: WsgiDAV 4, on refusals and on what is stored; at least \
         a second apart",
        writes,
    );
}
