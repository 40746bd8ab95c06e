//! Checks the invariants of a transfer, with random settings and random losses.

use super::settings;
use connections::model::PACKET_BITS;
use connections::transfer::{Fate, Transfer};

#[test]
fn every_segment_arrives_once_and_within_the_limits_of_link_and_buffer() {
    let mut random = sim::random::stream(1, "transfers");
    for _ in 0..1_000 {
        let ranges = [
            ("rtt", 600),
            ("size", 150),
            ("bandwidth", 20),
            ("http", 3),
            ("files", 4),
            ("initial", 40),
            ("buffer", 80),
            ("queue", 30),
            ("reading", 3),
            ("connection", 2),
            ("idle", 900),
            ("work", 300),
        ];

        let settings = settings(&ranges.map(|(key, most)| (key, random.below(most).into())));
        let count = settings.segments_per_file() * settings.files;
        let lost: Vec<_> = (0..random.below(12)).map(|_| 1 + random.below(count)).collect();
        let transfer = Transfer::new(&settings, &lost);

        let arrivals =
            transfer.packets.iter().filter(|packet| packet.fate == Fate::Arrives).count();
        assert_eq!(
            [arrivals, transfer.segments.len()],
            [count as usize; 2],
            "{settings:?} {lost:?}"
        );
        let time_per_packet = PACKET_BITS / u64::from(settings.megabits);
        assert!(transfer.ends >= u64::from(count) * time_per_packet);

        // Whenever a segment arrives, the unread segments fit into the receive buffer.
        for segment in &transfer.segments {
            assert!((segment.arrives..=transfer.ends).contains(&segment.delivered));
            let held = transfer
                .segments
                .iter()
                .filter(|other| (other.arrives..other.delivered).contains(&segment.arrives));
            assert!(held.count() <= settings.buffer as usize, "{settings:?} {lost:?}");
        }
    }
}
