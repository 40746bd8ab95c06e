//! Marks go by the account that has submitted a file.

use super::*;
use crate::exam::account::Platform;

const MOODLE_A: &str = "Student A_11_assignsubmission_file/a.txt";
const MOODLE_B: &str = "Student B_12_assignsubmission_file/a.txt";

/// Each file is its path, the typed name, and when it was saved. One of its two answers is right.
fn class_of(files: &[(&str, &str, u64)]) -> Class {
    let exam = exam();
    let received = |&(path, name, saved_s): &(&str, &str, u64)| {
        let hand_in = HandIn { saved_s, ..answered(&exam, name, [None, Some(Answer::Option(1))]) };
        Received::new(path, Ok(hand_in.write().as_bytes()))
    };
    Class::of(&exam, &files.iter().map(received).collect::<Vec<_>>())
}

/// Each student that counts, followed by their warnings.
fn students(class: &Class) -> Vec<String> {
    let described =
        |counted: &Submission| format!("{}: {}", counted.student(), counted.warnings.join(" "));
    class.counted.iter().map(described).collect()
}

fn rows(class: &Class) -> Vec<Row> {
    let marked = |counted: &Submission| Row {
        submission: counted.clone(),
        ..row(&exam(), &counted.hand_in)
    };
    class.counted.iter().map(marked).collect()
}

#[test]
fn a_path_names_its_account() {
    for (path, student) in [
        ("week_3/Student A_11_assignsubmission_file_/sub/a.txt", "Student A (Moodle 11)"),
        ("Student A_11_assignsubmission_file_a_1_2_b.txt", "Student A (Moodle 11)"),
        ("学生_11_assignsubmission_file_a.txt", "学生 (Moodle 11)"),
        ("Student A_11_assignsubmission_file\\bstudent_12_34_a.txt", "Student A (Moodle 11)"),
        (
            "Student A_11_assignsubmission_file/Student B_12_assignsubmission_file/a.txt",
            "Student A (Moodle 11)",
        ),
        ("Participant_11_assignsubmission_file/a.txt", "Typed (Moodle 11)"),
        ("submissions/astudent_12_34_week_5_6_a.txt", "astudent (Canvas 12)"),
        ("a_élève_LATE_12_34_a.txt", "a_élève (Canvas 12)"),
        ("4711_12_34_a.txt", "4711 (Canvas 12)"),
        ("astudent_12_text.html", "astudent (Canvas 12)"),
        ("astudent_12_34_Student B_13_assignsubmission_file_a.txt", "astudent (Canvas 12)"),
        ("LATE_anon_a1B2c_34_a.txt", "Typed (Canvas anonymous a1B2c)"),
        ("anon_12345_34_a.txt", "Typed (Canvas anonymous 12345)"),
        ("homework_2027_01_02.txt", "Typed"),
        ("Week_3_2027_a.txt", "Typed"),
        ("week_3_a.txt", "Typed"),
    ] {
        assert_eq!(class_of(&[(path, "Typed", 1)]).counted[0].student(), student, "{path}");
    }
}

#[test]
fn file_names_that_only_resemble_those_of_canvas_merge_no_students() {
    let class =
        class_of(&[("week_3_2027_a.txt", "Student A", 1), ("week_3_2027_b.txt", "Student B", 1)]);
    assert_eq!(students(&class), ["Student A: ", "Student B: "]);
}

#[test]
fn both_of_two_equal_files_count_with_a_warning() {
    let class = class_of(&[
        ("bstudent_2_20_a.txt", "Student A", 1),
        ("astudent_LATE_1_10_a.txt", "Student A", 1),
    ]);
    let expected = [
        "astudent (Canvas 1): The same file came from bstudent (Canvas 2).",
        "bstudent (Canvas 2): The name in the file is “Student A”. The same file came from \
         astudent (Canvas 1).",
    ];
    assert_eq!(students(&class), expected);
}

#[test]
fn a_later_copy_never_replaces_the_original() {
    for (original, typed) in
        [(MOODLE_A, "Student A"), (MOODLE_A, "Nickname"), ("emailed.txt", "Student A")]
    {
        let class = class_of(&[(original, typed, 1), (MOODLE_B, typed, 2)]);
        assert_eq!(
            class.counted.iter().map(|counted| &counted.file).collect::<Vec<_>>(),
            [original, MOODLE_B]
        );
        assert!(students(&class).iter().all(|student| student.contains("typed the same name")));
    }
}

#[test]
fn namesakes_stay_apart() {
    let namesake = MOODLE_A.replace("11", "13");
    let class = class_of(&[(MOODLE_A, "Student A", 1), (&namesake, "A, Student (s4711)", 2)]);
    assert_eq!(students(&class), ["Student A (Moodle 11): ", "Student A (Moodle 13): "]);
    let class = class_of(&[
        (MOODLE_A, "Student A", 1),
        (&namesake, "Student A", 2),
        ("emailed.txt", "Student A", 3),
    ]);
    assert!(students(&class)[2].starts_with("Student A: Several accounts"));
}

#[test]
fn an_account_gets_one_mark_for_its_latest_own_file() {
    let [later, foreign] = ["b.txt", "c.txt"].map(|name| MOODLE_A.replace("a.txt", name));
    let class = class_of(&[
        (MOODLE_A, "Student A", 1),
        (&later, "student a", 2),
        (&foreign, "Student B", 3),
    ]);
    assert_eq!(
        students(&class),
        ["Student A (Moodle 11): This account also has a file with the name “Student B”."]
    );
    assert_eq!((&class.counted[0].file, class.replaced.len()), (&later, 2));
}

#[test]
fn an_emailed_file_joins_the_account_with_its_name() {
    let class = class_of(&[(MOODLE_A, "Student A", 1), ("emailed.txt", "Student A", 2)]);
    assert_eq!(
        students(&class),
        ["Student A (Moodle 11): Only the typed name links emailed.txt to this account."]
    );
}

#[test]
fn each_gradebook_gets_its_own_students_by_their_ids() {
    let mut rows = rows(&class_of(&[
        (MOODLE_A, "Student A", 1),
        (MOODLE_B, "Student B", 1),
        ("=A1;=B1_13_assignsubmission_file/a.txt", "Student C", 1),
        ("dstudent_14_40_a.txt", "Student D", 1),
        ("anon_12345_50_a.txt", "Student E", 1),
    ]));
    let changed = rows.iter_mut().find(|row| row.submission.file == MOODLE_B).unwrap();
    changed.marks.iter_mut().for_each(|mark| mark.verdict = Verdict::NotMarked("changed".into()));
    let moodle = "\u{feff}Identifier,Full name,Grade,Maximum grade,Last modified (grade)\r\n\
                  Participant 13,'=A1=B1,2.5,5,2001-09-09T01:46:40Z\r\n\
                  Participant 11,Student A,2.5,5,2001-09-09T01:46:40Z\r\n";
    let now_s = 1_000_000_000;
    assert_eq!(gradebook::csv(Platform::Moodle, "", 5, &rows, now_s), moodle);
    let canvas = "\u{feff}Student,ID,SIS User ID,SIS Login ID,Section,\"Week 3, part 1\"\r\n\
                  Points Possible,,,,,10000\r\ndstudent,14,,,,5000\r\n";
    assert_eq!(gradebook::csv(Platform::Canvas, "Week 3, part 1", 10_000, &rows, now_s), canvas);
    let cautions = gradebook::cautions(Platform::Moodle, &rows).concat();
    assert!(
        cautions.contains("includes 1 student ") && cautions.contains("Student B (Moodle 12)"),
        "{cautions}"
    );
    assert!(cautions.contains("grades for 2 students"), "{cautions}");
    assert_eq!(
        Platform::ALL.map(|platform| gradebook::suggested_points(platform, 5)),
        [None, Some(5)]
    );
    assert!(["", "0", "1.000", "10001"].iter().all(|text| gradebook::read_points(text).is_err()));
}

#[test]
fn the_csv_has_every_submission_with_its_file_and_warnings() {
    let exam = exam();
    let rows = rows(&class_of(&[("A, Student_1_assignsubmission_file/a.txt", "Nickname", 1)]));
    let paths = ["Student B_2_assignsubmission_file/a.png", "=A1,; =B1", ".DS_Store"];
    let files = paths.map(|path| Received::new(path, Err("damaged")));
    let csv = table::csv(&exam, &rows, &Class::of(&exam, &files).uncounted(), Dialect::Comma);
    let expected = [
        "\"A, Student\",1,2,,1,\"A, Student_1_assignsubmission_file/a.txt\",\
         The name in the file is “Nickname”.",
        r#""Student B",,,,,Student B_2_assignsubmission_file/a.png,Not counted: damaged."#,
        ",,,,,'=A1 =B1,Not counted: damaged.",
    ];
    assert!(csv.contains(",\"File\",\"Remark\"\r\n"), "{csv}");
    assert_eq!(csv.lines().skip(1).collect::<Vec<_>>(), expected);
}
