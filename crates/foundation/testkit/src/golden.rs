//! Compares a topic's pictures with the approved ones in `tests/golden/`: a digest and the texts of
//! each, and a few whole pictures.

use crate::files;
use draw::scene::Shape;
use explainer::Registration;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use teaching::lesson::Outline;
use teaching::snapshots::{self, Snapshot};

const LIST: &str = "tests/golden/pictures.txt";
/// `cargo xtask sheet` sets this variable to a folder. The test then draws all pictures there, and
/// compares nothing.
const DRAW_INTO: &str = "DRAW_PICTURES_INTO";

/// A picture's lines in the list. The texts are sorted, so that a diff shows those that came or
/// went, and not those that moved.
fn snapshot_lines(snapshot: &Snapshot) -> String {
    let mut counts = BTreeMap::new();
    for shape in snapshot.scene.shapes() {
        if let Shape::Text { text, .. } = shape {
            *counts.entry(text.clone()).or_insert(0) += 1;
        }
    }
    for label in snapshot.scene.left_out() {
        *counts.entry(format!("[left out] {}", label.words)).or_insert(0) += 1;
    }
    let mut lines = snapshot.heading() + "\n";
    for (text, count) in counts {
        let times = if count == 1 { String::new() } else { format!("  ({count} times)") };
        lines += &format!("  {text}{times}\n");
    }
    lines
}

/// Whether a snapshot is stored as SVG too. Those are the ends of the first chapter and of the last
/// one, on a desk and on a phone.
fn is_kept_whole(topic: &Registration, snapshot: &Snapshot) -> bool {
    let lessons = teaching::lessons_of(topic.entry);
    lessons.first().into_iter().chain(Outline::of(lessons).chapters().last()).any(|lesson| {
        let name = |screen| format!("{}.{}-{screen}", lesson.slug, lesson.highest_name());
        ["desk", "phone"].map(name).contains(&snapshot.name)
    })
}

fn draw_into(folder: &Path, snapshots: &[Snapshot], is_drawn: impl Fn(&Snapshot) -> bool) {
    let _ = fs::remove_dir_all(folder);
    fs::create_dir_all(folder).expect("a folder to write to");
    fs::write(
        folder.join("pictures.txt"),
        snapshots.iter().map(snapshot_lines).collect::<String>(),
    )
    .expect("a file");
    for snapshot in snapshots.iter().filter(|snapshot| is_drawn(snapshot)) {
        fs::write(folder.join(format!("{}.svg", snapshot.name)), snapshot.svg()).expect("a file");
    }
}

pub fn every_picture_looks_as_it_did(topic: &Registration) {
    let slug = topic.entry.meta.slug;
    let snapshots = snapshots::all(topic.entry);
    if let Some(folder) = std::env::var_os(DRAW_INTO) {
        return draw_into(&Path::new(&folder).join(slug), &snapshots, |_| true);
    }
    if files::is_updating() {
        return draw_into(&files::path(topic, "tests/golden"), &snapshots, |snapshot| {
            is_kept_whole(topic, snapshot)
        });
    }
    let approved = files::read(topic, LIST);
    let drawn: String = snapshots.iter().map(snapshot_lines).collect();
    // A heading has a picture's name and digest, so a changed picture's is in only one of the
    // lists.
    let headings =
        |list| str::lines(list).filter(|line| !line.starts_with(' ')).collect::<BTreeSet<_>>();
    let differing = &headings(&approved) ^ &headings(&drawn);
    let mut changed: BTreeSet<_> =
        differing.iter().filter_map(|heading| heading.split(' ').next()).collect();
    for snapshot in snapshots.iter().filter(|snapshot| is_kept_whole(topic, snapshot)) {
        if files::read(topic, &format!("tests/golden/{}.svg", snapshot.name)) != snapshot.svg() {
            changed.insert(&snapshot.name);
        }
    }
    assert!(
        changed.is_empty() && approved == drawn,
        "these pictures are new, changed or gone: {}\nLook at them with: cargo xtask sheet {slug}\n\
         If they are right, run: {}",
        changed.into_iter().collect::<Vec<_>>().join(", "),
        files::update_command(topic, "golden")
    );
}
