//! Replays the answers of FastCDC and rdiff. `recorder/record.py` records them.

use super::runs;
use file_sync::model::cuts::{Cutter, FastCdc};
use file_sync::model::rolling;
use sha2::{Digest, Sha256};
use testkit::Json;

/// Makes a file from its recipe, as the recorder does.
fn content(recipe: &[impl Json]) -> Vec<u8> {
    let mut file = Vec::new();
    for part in recipe {
        let [seed, values, period, start, length] = [0, 1, 2, 3, 4].map(|field| part.usize(field));
        let blocks = 0..=period.min(start + length) / 32;
        let noise: Vec<_> =
            blocks.flat_map(|block| Sha256::digest(format!("{seed} {block}"))).collect();
        file.extend(
            (start..start + length).map(|at| (noise[at % period] as usize % values + seed) as u8),
        );
    }
    file
}

#[test]
fn cuts_agree_with_the_recorded_ones() {
    let cases = runs::vectors("fastcdc");
    for case in &cases {
        let mut sizes = FastCdc::around(case.usize("average"));
        if case["min_size"].is_u64() {
            sizes.least = case.usize("min_size");
            sizes.most = case.usize("max_size");
        }
        let chunks = Cutter::Fast(sizes).chunks(&content(case.list("file")));
        assert_eq!(
            chunks.iter().map(|chunk| chunk.len() as u32).collect::<Vec<_>>(),
            case.list_of::<u32>("lengths"),
            "{case}"
        );
    }
    runs::agrees("files: fastcdc 1.7 for Python, on every cut", cases.len());
}

#[test]
fn uploads_agree_with_the_recorded_ones() {
    let cases = runs::vectors("rdiff");
    for case in &cases {
        let delta = rolling::delta(
            case.usize("size"),
            &content(case.list("old")),
            &content(case.list("new")),
        );
        let literals: Vec<_> =
            case.list("literals").iter().map(|run| run.usize(0)..run.usize(1)).collect();
        assert_eq!(
            delta.uploads().map(|piece| piece.bytes.clone()).collect::<Vec<_>>(),
            literals,
            "{case}"
        );
        assert_eq!(delta.hash_bytes, case.usize("hashes"), "{case}");
    }

    runs::agrees(
        "edited files: rdiff 2.3, on which bytes the rsync algorithm sends, and the size of its \
         hashes",
        cases.len(),
    );
}
