//! The quiz files for Moodle and Canvas, and the pictures in them.

use super::*;
use crate::exam::quiz::{Group, Item, Picture, Quiz, moodle, qti};
use crate::export::{png, zip};

/// A number whose answer is 40 ± 2, and a choice.
fn quiz() -> Quiz {
    let group = |exercise: &Exercise| {
        let picture =
            Some(Picture { png: b"PNG".into(), width: 640, description: "\"Five\"".into() });
        let items = vec![Item { variant: runnable(exercise).variant(1).unwrap(), picture }];
        Group { title: exercise.title.clone(), items }
    };
    let mut groups: Vec<_> = exam().exercises.iter().map(group).collect();
    let number = &mut groups[0].items[0].variant;
    number.right.answer = Answer::Number(40.0);
    number.tolerance = 2.0;
    number.mistakes = vec![(Answer::Number(20.0), "Half".into())];
    Quiz { title: "A\u{1}/B".into(), code: "1".into(), groups }
}

/// For each element of this name: its `fraction` attribute, if any, and the texts within it, joined
/// by `|`.
fn texts(xml: &str, name: &str) -> Vec<String> {
    let document = roxmltree::Document::parse(xml).unwrap();
    let text = |node: roxmltree::Node| {
        let texts = node.descendants().filter(|node| node.is_text()).filter_map(|node| node.text());
        node.attribute("fraction").into_iter().chain(texts).collect::<Vec<_>>().join("|")
    };
    document.descendants().filter(|node| node.tag_name().name() == name).map(text).collect()
}

#[test]
fn moodle_gets_categories_tolerances_remarks_and_pictures() {
    let xml = moodle::write(&quiz());
    assert_eq!(texts(&xml, "category")[1], "$course$/top/A∕B/02 Reads <b>& writes; =1∕2");
    let mut answers = texts(&xml, "answer");
    answers[2..].sort();
    assert_eq!(
        answers,
        [
            "100|40|2",
            "0|20|<p>Half</p>|1",
            "0|One|<p>One replica may have missed it.</p>",
            "100|All"
        ]
    );
    // “PNG” in Base64.
    assert_eq!(texts(&xml, "file"), ["UE5H"; 2]);
    assert!(texts(&xml, "questiontext")[0].contains("R = _____"));
    assert!(texts(&xml, "questiontext")[1].contains("&lt;replicas&gt;"));
}

#[test]
fn canvas_gets_groups_ranges_and_the_files_that_the_manifest_names() {
    let mut files = zip::read_texts(&qti::write(&quiz()).unwrap());
    let manifest = files.remove("imsmanifest.xml").unwrap();
    assert_eq!((texts(&manifest, "file").len(), files.len()), (4, 4));
    assert!(files.keys().all(|path| manifest.contains(path)));
    let xml = &files["exam_1/exam_1.xml"];
    assert!(files.keys().filter(|path| path.ends_with(".png")).all(|path| xml.contains(path)));
    assert_eq!(texts(xml, "selection_number"), ["1"; 2]);
    assert_eq!(texts(xml, "respcondition"), ["", "40|38|42|100", "", "1", "2|100"]);
}

#[test]
fn a_png_has_a_palette_and_the_pixels_of_the_canvas() {
    let colours =
        [[255, 255, 255], [0, 114, 178], [9, 9, 9], [9, 9, 9], [1, 2, 3], [255, 255, 255]];
    let rgba = colours.map(|[red, green, blue]| [red, green, blue, 255]);
    let file = png::write(rgba.as_flattened(), 3, 2, draw::theme::Theme::Light);
    // The file from the start of a chunk's data.
    let after = |kind: &[u8]| &file[file.windows(4).position(|name| name == kind).unwrap() + 4..];
    // Width 3, height 2, 8 bits for a pixel, and colour type 3, which has a palette.
    assert_eq!(after(b"IHDR")[..10], [0, 0, 0, 3, 0, 0, 0, 2, 8, 3]);
    // The checksum of the empty last chunk.
    assert_eq!(after(b"IEND"), [0xae, 0x42, 0x60, 0x82]);

    // Each row has a filter byte, and then an index into the palette for each pixel.
    let rows = miniz_oxide::inflate::decompress_to_vec_zlib(after(b"IDAT")).unwrap();
    let (palette, _) = after(b"PLTE").as_chunks::<3>();
    let indices = rows.chunks(4).flat_map(|row| &row[1..]);
    let pixels: Vec<_> = indices.map(|index| palette[usize::from(*index)]).collect();
    assert_eq!(pixels, colours);
}
