//! Replays the answers of zfec and botocore. `recorder/record.py` records them.

use super::runs;
use object_storage::model::{code::Code, signing::Grant};
use testkit::Json;

fn bytes(hex: &str) -> Vec<u8> {
    (0..hex.len()).step_by(2).map(|at| u8::from_str_radix(&hex[at..at + 2], 16).unwrap()).collect()
}

#[test]
fn shards_agree_with_the_recorded_ones() {
    let cases = runs::vectors("zfec");
    for case in &cases {
        let shares: Vec<_> =
            case.list("shares").iter().map(|share| bytes(share.as_str().unwrap())).collect();
        let code = Code { data: case.u32("data"), parity: shares.len() as u32 - case.u32("data") };
        assert_eq!(code.encode(&bytes(case.text("file"))), shares, "{code:?}");
        let given: Vec<_> =
            case.list("given").iter().map(|share| (share.u32(0), bytes(share.text(1)))).collect();
        let known: Vec<_> = given.iter().map(|(number, share)| (*number, &share[..])).collect();
        assert_eq!(code.decode(&known), Some(bytes(case.text("decoded"))), "{code:?}");
    }

    runs::agrees(
        "files: zfec 1.6, on every byte of up to 256 shards, and of the file decoded after losses \
         and damage",
        cases.len(),
    );
}

#[test]
fn signatures_agree_with_the_recorded_ones() {
    let cases = runs::vectors("botocore");
    for case in &cases {
        let grant = Grant {
            method: case.text("method"),
            host: case.text("host"),
            key: case.text("key"),
            region: case.text("region"),
            signer: case.text("signer"),
            signed_at: case.text("at"),
            valid_seconds: case.u32("seconds"),
        };
        assert_eq!(grant.signature(case.text("secret")), case.text("signature"), "{case}");
    }

    runs::agrees(
        "links: botocore, Amazon’s library for Python, on the signature; no server was asked to \
         accept them",
        cases.len(),
    );
}
