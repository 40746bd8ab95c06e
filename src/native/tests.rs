//! Runs the commands of `native` as a user would type them.

use super::marks::Report;
use super::run;
use moving_parts::exam::received::Received;
use std::process::ExitCode;

#[test]
fn unusable_input_fails_with_its_cause() {
    for (command, cause) in [
        ("nosuch", "usage"),
        ("tell #/nosuch", "“nosuch” is not a topic"),
        ("tell #/quorum?nosuch=1&t=0", "nosuch=1"),
        ("tell #/quorum?lesson=nosuch.1&t=0", "step does not exist"),
        ("break #/nosuch", "“nosuch” has no search"),
        ("break #/quorum?w=many", "w=many"),
        ("draw #/nosuch 800x500", "not a topic"),
        ("draw #/quorum 0xNaN", "not a size"),
        ("draw #/quorum 800x500xlarge", "not a size"),
        ("draw #/quorum 800x500 nosuch", "not a picture"),
        ("draw #/quorum 800x500 stage nosuch", "not a layer"),
        ("animate #/quorum wide", "not a width"),
        ("animate #/quorum?vs.w=1", "one run"),
        ("animate #/quorum?figure.chart=nosuch", "no such chart"),
        ("animate #/quorum?figure.from=soon", "write a time"),
        ("thumbnail #/nosuch 0,0,90,90", "not a topic"),
        ("thumbnail #/quorum 90,0,10,90", "not a crop"),
        ("thumbnail #/quorum 0,0,90,90 nosuch", "not a layer"),
        ("steps nosuch 800x500 target", "not a topic"),
        ("steps quorum/nosuch 800x500 target", "not a lesson"),
        ("check nosuch.md", "nosuch.md"),
        ("check tests/samples/moodle-submissions.zip", "scan.pdf"),
        ("site Cargo.toml", "Cargo.toml"),
        ("search qqqqzzzz", "nothing matches"),
    ] {
        let error = run(&command.split(' ').collect::<Vec<_>>()).expect_err(command).to_string();
        assert!(error.contains(cause), "{command}: {error}");
    }
    assert_eq!(run(&["read", "nosuch", "Cargo.toml"]).unwrap(), ExitCode::FAILURE);
    assert_eq!(run(&["recognise", "nosuch.txt"]).unwrap(), ExitCode::FAILURE);
    assert_eq!(
        run(&["tell", "https://example.org/#/quorum?w=1&t=0&find=w"]).unwrap(),
        ExitCode::SUCCESS
    );
}

#[test]
fn read_fails_for_a_choice_that_it_cannot_follow() {
    let file =
        std::env::temp_dir().join(format!("moving-parts-choices-{}.csv", std::process::id()));
    std::fs::write(&file, format!("key,user\n{}", "a,x\nb,y\nc,x\n".repeat(10))).unwrap();
    let read =
        |choice| run(&["read", "requests", file.to_str().unwrap(), choice, "read=anyway"]).unwrap();
    let codes = ["key=user", "key=nosuch", "nosuch=user"].map(read);
    std::fs::remove_file(&file).unwrap();
    assert_eq!(codes, [ExitCode::SUCCESS, ExitCode::FAILURE, ExitCode::FAILURE]);
}

#[test]
fn check_marks_a_class_as_the_page_does() {
    let sample = include_bytes!("../../tests/samples/hand-in-format-1.txt");
    // As Canvas names them: student 7 has uploaded the file twice, and student 8 a copy of it.
    let paths = ["7student_7_70_a.txt", "7student_7_71_a-1.txt", "8student_8_80_a.txt"];
    let mut files = Vec::from(paths.map(|path| Received::new(path, Ok(sample))));
    files.push(Received::new(".DS_Store", Ok(b"\0")));
    let report = Report::of(&files).unwrap();
    let text = report.lines.join("\n");
    assert_eq!(text.matches("1 of 2 right").count(), 2, "{text}");
    assert_eq!(text.matches("The same file came from").count(), 2, "{text}");
    assert!(text.contains("Not counted: 7student_7_71_a-1.txt"), "{text}");
    assert_eq!(report.errors, [""; 0]);
}
