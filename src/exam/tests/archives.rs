//! The zip files in which a learning platform gives a class's hand-ins to the teacher.

use super::*;
use crate::exam::class::system_files;
use crate::exam::received::MOST_FILES;
use crate::export::zip;

fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    let owned: Vec<_> =
        files.iter().map(|(path, bytes)| (path.to_string(), bytes.to_vec())).collect();
    zip::write(&owned).unwrap()
}

#[test]
fn every_file_in_a_zip_counts_or_is_named_also_after_a_reload() {
    let exam = exam();
    let [ann, ben] =
        ["Ann", "Ben"].map(|name| answered(&exam, name, [Some(Answer::Number(0.1)), None]).write());
    let zip = zipped(&[
        ("Ann Müller_11_assignsubmission_file/a.homework.txt", ann.as_bytes()),
        ("ben_LATE_12_34_b.homework-1.txt", ben.as_bytes()),
        ("scan\t1.pdf", b"%PDF\0"),
        ("film.mp4", &vec![0; 1_000_001]),
        ("inner.ZIP", b"PK"),
        ("empty.txt", b""),
        ("__MACOSX/._a.homework.txt", b"\0"),
        (".DS_Store", b"\0"),
    ]);
    let files = archive::read("class.zip", &zip);
    assert_eq!(received::read(&received::write(&files)), files);
    let class = Class::of(&exam, &files);
    let mut problems = class.uncounted();
    problems.extend(system_files(&files));
    assert_eq!(
        class.counted.iter().map(Submission::student).collect::<Vec<_>>(),
        ["Ann Müller (Moodle 11)", "ben (Canvas 12)"]
    );
    let expected = [
        ("scan 1.pdf", "not the text"),
        ("film.mp4", "too large"),
        ("inner.ZIP", "within"),
        ("empty.txt", "empty"),
        ("2 system files", "macOS"),
    ];
    assert_eq!(problems.len(), expected.len());
    for (problem, (file, why)) in problems.iter().zip(expected) {
        assert!(problem.file == file && problem.why.contains(why), "{problem:?}");
    }
}

/// Changes the unpacked size of every entry in the central directory.
fn with_declared_size(mut zip: Vec<u8>, size: u32) -> Vec<u8> {
    for at in 0..zip.len() {
        // An entry begins with this signature, and has its unpacked size at byte 24.
        if zip[at..].starts_with(b"PK\x01\x02") {
            zip[at + 24..at + 28].copy_from_slice(&size.to_le_bytes());
        }
    }
    zip
}

#[test]
fn a_zip_beyond_the_limits_is_refused() {
    let many = |count| zipped(&vec![("a.txt", &b"a"[..]); count]);
    for (zip, why) in [
        (many(0), "empty"),
        (many(MOST_FILES + 1), "at most 2000 files"),
        (with_declared_size(many(51), 1_000_000), "unpacks to more than 50"),
        (with_declared_size(zipped(&[("a.txt", &vec![b'a'; 500_000])]), 100), "damaged"),
    ] {
        let files = archive::read("class.zip", &zip);
        assert!(
            matches!(&files[..], [Received { content: Err(found), .. }] if found.contains(why)),
            "{why}: {files:?}"
        );
    }
}

#[test]
fn a_damaged_zip_loses_no_file_without_a_message() {
    let zip = zipped(&[("a.txt", SAMPLE.as_bytes()), ("b.txt", SAMPLE.as_bytes())]);
    for at in 0..zip.len() {
        let mut changed = zip.clone();
        changed[at] ^= 0xff;
        for files in [&zip[..at], &changed].map(|bytes| archive::read("class.zip", bytes)) {
            assert!(files.len() == 2 || files[0].file == "class.zip", "byte {at}");
        }
    }
}
