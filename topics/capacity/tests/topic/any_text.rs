//! A property test: no text in the sheet breaks its link, its pictures or its buttons.

use explainer::{Player, View};
use proptest::prelude::*;

fn player() -> Box<dyn Player> {
    (capacity::ENTRY.open)(&link::parse("#/capacity").0).0
}

fn lines() -> impl Strategy<Value = String> {
    let word = prop::sample::select(vec![
        "users",
        "a",
        "x",
        " = ",
        "=",
        "300 M",
        "5",
        "50..80",
        "MB",
        "/day",
        " in ",
        " + ",
        " × ",
        " / ",
        "^",
        "(",
        ")",
        "ceil(",
        "series(",
        "of(2; ",
        "nines(",
        "%",
        "# published: 5 MB",
        "\n",
        "\n",
        "🙂",
        "&",
        ";",
        "10^400",
        "99.9%",
        "$",
        "\r\n",
        "\t",
    ]);
    prop_oneof![prop::collection::vec(word, 0..60).prop_map(|words| words.concat()), "\\PC{0,200}"]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 96, ..ProptestConfig::default() })]

    /// Arbitrary sheet text survives a round trip through a URL and can be drawn.
    #[test]
    fn any_text_is_kept(text in lines(), width in 200.0f32..1400.0) {
        let mut player = player();
        player.set_text(&text);
        let page = player.annotated_text();
        prop_assert_eq!(&page.text, &text);
        prop_assert!(page.notes.len() >= text.split('\n').count());
        for (line, note) in text.lines().zip(&page.notes) {
            if let Some(fault) = &note.error {
                prop_assert!(line.is_char_boundary(fault.from), "{:?}", line);
                prop_assert!(line.is_char_boundary(fault.to), "{:?}", line);
            }
        }

        let link = link::write(&player.link());
        let (parsed, complaints) = link::parse(&link);
        prop_assert!(complaints.is_empty(), "{:?}", complaints);
        let (copy, complaints) = (capacity::ENTRY.open)(&parsed);
        prop_assert!(complaints.is_empty(), "{:?}", complaints);
        prop_assert_eq!(copy.annotated_text().text, text);
        prop_assert_eq!(copy.digest(), player.digest());
        while player.refine() {}
        for focus in player.followable().into_iter().take(5).map(Some).chain([None]) {
            let view = View { focus, ..View::sized(width, 600.0) };
            let _ = (player.scene(&view), player.diagram(&view), player.table());
        }
        for button in player.action_buttons() {
            let mut player = (capacity::ENTRY.open)(&parsed).0;
            let result = player.act(&button.act);
            prop_assert!(result.is_ok(), "{}: {:?}", button.act, result);
        }
        let _ = (player.checks(), player.readouts());
        let _ = (player.describe(), player.annotated_text());
    }
}
