//! What the model promises, where no real system was recorded.

use super::runs;
use explainer::{Drawn, SettingsSchema, Simulation, Strokes, View};
use file_sync::import::Versions;
use file_sync::model::cuts::Cutter;
use file_sync::model::delta::{Delta, Source};
use file_sync::model::rolling;
use file_sync::model::service::{Progress, Rules, Service};
use file_sync::model::store::ChunkHash;
use file_sync::picture::hashes::DraggedLine;
use file_sync::run::Run;
use file_sync::run::devices::WORDS;
use file_sync::settings::Setting;
use sim::random::stream;
use std::collections::BTreeSet;
use steps::World;

#[test]
fn the_server_can_build_the_new_version_from_every_delta() {
    let mut random = stream(1, "texts");
    for _ in 0..300 {
        let [old, new] = [(); 2]
            .map(|()| (0..random.below(80)).map(|_| random.below(2) as u8).collect::<Vec<_>>());
        let cut = [Cutter::Whole, Cutter::Fixed(4), Cutter::Below(30)]
            .map(|cutter| Delta::by_chunks(cutter, &old, &new));
        for delta in cut.into_iter().chain([rolling::delta(5, &old, &new)]) {
            let mut built: Vec<&[u8]> = Vec::new();
            for piece in delta.pieces {
                built.push(match piece.source {
                    Source::Upload => &new[piece.bytes],
                    Source::Old(index) => &old[delta.old_chunks[index].clone()],
                    Source::Earlier(index) => built[index],
                });
            }
            assert_eq!(built.concat(), new);
        }
    }
}

#[test]
fn devices_end_with_the_same_whole_files_and_keep_unsaved_edits() {
    for seed in 0..400 {
        let mut random = stream(seed, "devices");
        let rules = Rules { records_first: seed % 2 == 0, checks_base: true };
        let mut service = Service::new(WORDS.map(|words| words[0]), rules);
        for _ in 0..60 {
            let [index, slot, word] = [2, 4, 3].map(|choices| random.below(choices) as usize);
            match random.below(10) {
                0 | 1 => service.devices[index].write(slot, WORDS[slot][word]),
                2 => service.devices[index].disconnect(),
                3 => service.devices[index].is_online = true,
                _ => _ = service.exchange(index),
            }
        }

        let unsaved: Vec<_> = service
            .devices
            .iter()
            .filter(|device| device.progress != Progress::Saved)
            .map(|device| device.file)
            .collect();
        service.devices.iter_mut().for_each(|device| device.is_online = true);
        while service.exchange(0).or_else(|| service.exchange(1)).is_some() {}
        let [laptop, phone] = &service.devices;
        assert_eq!(
            (laptop.file, &laptop.conflicted_copies),
            (phone.file, &phone.conflicted_copies),
            "{seed}"
        );
        assert_eq!(laptop.holes().chain(phone.holes()).count(), 0, "{seed}");
        assert!(
            unsaved.iter().all(|file| service.metadata.iter().any(|row| row.hashes == *file)),
            "{seed}"
        );
    }
}

#[test]
fn no_two_words_show_the_same_hash() {
    let words = WORDS.as_flattened();
    assert_eq!(
        words
            .iter()
            .map(|word| ChunkHash::of(word.as_bytes()).short())
            .collect::<BTreeSet<_>>()
            .len(),
        words.len()
    );
}

#[test]
fn no_fixed_size_of_the_lesson_survives_a_byte_in_front() {
    for size in 5..=20 {
        assert_eq!(
            runs::value_of(
                &format!("file-sync?method=fixed&size={size}&do=0s:insert(X,0)&t=9"),
                "sent"
            ),
            41.0
        );
    }
}

#[test]
fn the_cut_line_can_be_dragged() {
    let world = World::<Run>::new(&SettingsSchema::new(), 1, &Versions::default());
    let view = View::sized(800.0, 560.0);
    let held = (0..560)
        .map(|y| (300.0, y as f32))
        .find(|at| DraggedLine.gesture(&world, 0, &view, *at).is_some());
    for (y, line) in [(0.0, 40), (500.0, 1)] {
        assert_eq!(
            DraggedLine.stroke(&world, 0, &view, held.unwrap(), (300.0, y)),
            Ok(Drawn::Set(vec![Setting::CutLine.to(line)]))
        );
    }
}
