//! The reader's own files, read as the page reads them.

use draw::theme::Theme;
use explainer::{Drawing, Imported, OwnData, SettingsSchema, Simulation, View};
use file_sync::import::Versions;
use file_sync::run::Run;
use file_sync::settings::{Settings, Stage};
use parsers::paste::{HEAD, Paste};
use sim::random::stream;
use steps::World;

fn read(file: &[u8], piece_bytes: usize) -> Result<Imported, String> {
    let mut paste = Paste::of(&Versions::IMPORTS[0]);
    file.chunks(piece_bytes).for_each(|piece| paste.push(piece));
    paste.finish().result
}

#[test]
fn every_byte_of_a_file_arrives() {
    let mut random = stream(1, "file");
    let noise: Vec<_> = (0..2 * HEAD).map(|_| random.below(256) as u8).collect();
    let files: [&[u8]; 16] = [
        b"\xef\xbb\xbfname,price\n",
        b"one\r\ntwo\r\n",
        b"one\rtwo\r",
        b"\xff\xfea\0\r\0\n\0",
        b"\xfe\xff\0a\0\n",
        b"```sh\n$ ls\n```\n",
        b"\x1b[31mred\x1b[0m \\n\x1b",
        b"http {\n  upstream app {\n    server 192.0.2.1:80;\n    server 192.0.2.2:80;\n  }\n}\n",
        b"\n\n\n  ",
        b"\0",
        b"==> x <==\na\n",
        b"notes\n==> x <==\na\n",
        b"notes\n==> x <==\na\n\n==> y <==\nb\n",
        b"==> x <==\na\n\n==> y <==\nb\n\n==> z <==\n",
        b"--- a\n+++ b\n@@ -1 +1 @@\n-a\n+b\n",
        &noise,
    ];
    for (index, file) in files.into_iter().enumerate() {
        let mut versions = Versions::default();
        for piece_bytes in [1, HEAD] {
            versions.adopt(read(file, piece_bytes).unwrap().data.unwrap());
        }
        assert!(versions.pair() == Some([file.into(), file.into()]), "file {index}");
    }
}

#[test]
fn a_file_after_a_pair_begins_the_next_pair() {
    let mut versions = Versions::default();
    for (text, pair) in [
        ("a", ["", "a"]),
        ("b", ["a", "b"]),
        ("c", ["", "c"]),
        ("==> x <==\nd\n\n==> y <==\ne", ["d\n", "e"]),
        ("f", ["", "f"]),
    ] {
        versions.adopt(read(text.as_bytes(), HEAD).unwrap().data.unwrap());
        assert_eq!(versions.pair(), Some(pair.map(|text| text.as_bytes().into())));
    }
}

#[test]
fn an_empty_or_too_large_file_is_refused() {
    assert!(read(b"", HEAD).err().unwrap().contains("empty"));
    assert!(read(&vec![b'a'; 8_000_001], HEAD).err().unwrap().contains("at most 8 MB"));
}

#[test]
fn the_picture_asks_for_the_new_version_and_then_compares() {
    let settings = Settings { stage: Stage::Large, ..SettingsSchema::new() };
    let mut versions = Versions::default();
    for words in ["Choose it under", "versions are equal"] {
        versions.adopt(
            read(Versions::IMPORTS[0].hint.repeat(40).as_bytes(), HEAD).unwrap().data.unwrap(),
        );
        let world = World::<Run>::new(&settings, 1, &versions);
        let scene = world.scene(0, &View::sized(360.0, 380.0), &mut ());
        let picture = draw::svg::svg(&scene, Theme::Light, "");
        assert!(picture.contains(words), "{words}");
    }
}
