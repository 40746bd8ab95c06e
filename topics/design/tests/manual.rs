//! Checks that the manual `FORMAT.md` agrees with the parser of designs.

use design::model::{Kind, Spec, read};

#[test]
fn the_manual_has_a_working_example_and_every_option() {
    let manual = include_str!("../FORMAT.md");
    assert_eq!(read(manual.split("```").nth(1).unwrap()).problems, []);
    for kind in Kind::ALL {
        let option = |spec: &Spec| format!("`{}={}`", spec.word, spec.unit.write(spec.default));
        let options: Vec<String> = kind.options().iter().map(option).collect();
        let row = format!("| `{}` | {} |", kind.word(), options.join(" "));
        assert!(manual.contains(&row), "FORMAT.md lacks: {row}");
    }
}
