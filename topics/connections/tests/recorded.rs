//! Compares the model with recordings of Linux's TCP, OpenSSL, aioquic and Python's cryptography.
//! `runs::truth` loads a recording, and `runs::agrees` reports how many cases matched.

use super::{runs, settings};
use connections::model::SEGMENT_BYTES;
use connections::model::cipher::Cipher;
use connections::model::receiver::Receiver;
use connections::transfer::{Fate, Transfer};
use sim::{MS, Micros};
use testkit::Json;

/// A pause that ends this close to a timeout may or may not halve the window in a real kernel.
const PAUSE_SLACK_MS: i64 = 10;

/// The first moment at which an ack and the loss timer are so close that either may come first in a
/// real kernel.
fn first_race(transfer: &Transfer, rtt: Micros) -> Option<Micros> {
    const TIMER_SLACK: Micros = 5 * MS;
    let acks = || {
        transfer
            .packets
            .iter()
            .filter(|packet| packet.fate == Fate::Arrives)
            .map(|packet| packet.leaves + rtt)
    };
    transfer.loss_deadlines.iter().find_map(|due| {
        acks().find(|ack| ack.abs_diff(*due) < TIMER_SLACK).map(|ack| ack.min(*due))
    })
}

#[test]
fn segments_leave_as_recorded_from_linux() {
    let truth = runs::truth("linux");
    let mut wrong = Vec::new();
    let mut compared_to_end = 0;
    for case in truth.list("cases") {
        let idle = case["idle_ms"].as_i64();
        let after_pause = |pause: i64| {
            settings(&[
                ("size", case.i64("segments") * i64::from(SEGMENT_BYTES) / 1_000),
                ("bandwidth", 1_000),
                ("tls", 0),
                ("rtt", case.i64("rtt_ms")),
                ("initial", case.i64("initial")),
                ("buffer", case.i64("buffer")),
                ("connection", idle.is_some().into()),
                ("idle", pause.max(0)),
                ("restart", case.bool("restart").into()),
            ])
        };

        // Skip a case whose pause ends too close to a timeout.
        let pause = idle.unwrap_or(0);
        let window_after = |pause| Transfer::new(&after_pause(pause), &[]).windows[0].congestion;
        if window_after(pause - PAUSE_SLACK_MS) != window_after(pause + PAUSE_SLACK_MS) {
            continue;
        }

        // Compare each packet's segment, and the number of acks that came before it was sent.
        let settings = after_pause(pause);
        let transfer = Transfer::new(&settings, &case.list_of::<u32>("lost"));
        let ours: Vec<_> = transfer
            .packets
            .iter()
            .map(|packet| (packet.segment + 1, packet.acks_before))
            .collect();
        let real: Vec<_> = case
            .list_of::<u32>("sent")
            .into_iter()
            .zip(case.list_of::<u32>("acks_before"))
            .collect();
        let took = transfer.ends / MS;
        let real_took = case.u64("took_ms");
        let agrees = match first_race(&transfer, settings.rtt.micros()) {
            Some(race) => {
                let before_race = transfer.packets.partition_point(|packet| packet.leaves < race);
                real.starts_with(&ours[..before_race])
            }
            None => {
                compared_to_end += 1;
                ours == real && took.abs_diff(real_took) <= 50 + took / 20
            }
        };
        if !agrees {
            let plan = ["segments", "initial", "lost", "buffer", "idle_ms", "rtt_ms"]
                .map(|key| format!("{key}={}", case[key]));
            let difference = ours.iter().zip(&real).find(|(ours, real)| ours != real);
            wrong
                .push(format!("{}: {difference:?}, {took} against {real_took} ms", plan.join(" ")));
        }
    }

    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(
        compared_to_end * 100 >= truth.list("cases").len() * 95,
        "only {compared_to_end} transfers were compared to their end"
    );
    let what = "transfers: Linux with Reno and an ack for each segment: which segment leaves \
                after which ack, with losses, pauses and small receive windows; not counted are \
                those in which a timer coincides with an ack or the end of a pause";
    runs::agrees(what, compared_to_end);
}

#[test]
fn tls_protects_as_recorded_from_openssl() {
    let truth = runs::truth("openssl");
    for case in truth.list("cases") {
        let tls = case.text("tls");
        let stranger = case.text("stranger");
        let verify = if case.bool("verify") { "on" } else { "off" };
        let link =
            format!("connections?show=stranger&tls={tls}&stranger={stranger}&verify={verify}&t=1");
        assert_eq!(runs::value_of(&link, "read") == 1.0, case.bool("is_read"), "{case}");
        assert_eq!(runs::value_of(&link, "accepted") == 1.0, case.bool("is_accepted"), "{case}");
        if case.bool("is_sent") {
            let trips = |tls| runs::value_of(&format!("connections?tls={tls}&t=1"), "trips");
            assert_eq!(trips(tls) - trips("none"), case.f64("trips"));
        }
    }

    let what = "sessions: OpenSSL’s round trips for TLS 1.2 and 1.3, and its verdict on a changed \
                byte or a false certificate";
    runs::agrees(what, truth.list("cases").len());
}

#[test]
fn streams_deliver_as_recorded_from_aioquic() {
    let truth = runs::truth("aioquic");
    for case in truth.list("cases") {
        let mut receiver = Receiver::default();
        let mut delivered = vec![0; 3];
        for (segment, file) in (0..).zip(case.list_of::<usize>("files")) {
            receiver.assign(file, segment);
            if !case.list_of::<u32>("lost").contains(&segment) {
                delivered[file] += receiver.receive(file, segment).len();
            }
        }
        assert_eq!(delivered, case.list_of::<usize>("delivered"), "{case}");
        assert_eq!(
            runs::value_of("connections?http=3&size=1&t=1", "trips"),
            case.f64("trips") + 1.0
        );
    }

    let what = "connections: aioquic’s round trips to connect, and what its streams deliver while \
                packets are missing";
    runs::agrees(what, truth.list("cases").len());
}

#[test]
fn messages_are_sealed_as_recorded() {
    let truth = runs::truth("cryptography");
    for case in truth.list("cases") {
        let bytes = |name: &str| {
            let hex = case.text(name);
            (0..hex.len())
                .step_by(2)
                .map(|at| u8::from_str_radix(&hex[at..at + 2], 16).unwrap())
                .collect::<Vec<_>>()
        };
        let cipher = Cipher {
            key: bytes("key").try_into().unwrap(),
            nonce: bytes("nonce").try_into().unwrap(),
        };
        assert_eq!(cipher.seal(&bytes("message")), bytes("record"));
        assert_eq!(cipher.open(&bytes("record")), Some(bytes("message")));
    }

    runs::agrees(
        "messages: ChaCha20-Poly1305 of Python’s cryptography, byte for byte",
        truth.list("cases").len(),
    );
}
