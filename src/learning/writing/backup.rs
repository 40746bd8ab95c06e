//! One text file with all of a teacher's lectures. Between the file's first and last line, each
//! lecture is written as it is stored, with a header line of its own.

use super::HEAD as LECTURE_HEAD;
use super::library::Lecture;

pub const FILE_NAME: &str = "my-lectures.txt";
/// A browser stores about five million letters, and a letter has up to three bytes.
pub const MOST_BYTES: usize = 32_000_000;

pub const HEAD: &str = "Moving Parts lectures, format ";
const FORMAT: &str = "1";
/// Shows that the file is complete.
const END: &str = "Moving Parts lectures, end";

pub fn is_backup(text: &str) -> bool {
    text.trim_start().starts_with(HEAD)
}

/// Whether a line of a lecture would be taken for one of the file's own, once its backslashes are
/// gone.
fn needs_backslash(line: &str) -> bool {
    let bare = line.trim_start_matches('\\');
    bare.starts_with(LECTURE_HEAD) || bare.starts_with(END)
}

pub fn write(lectures: &[Lecture]) -> String {
    let escaped =
        |line: &str| if needs_backslash(line) { format!("\\{line}") } else { line.into() };
    let mut file = format!("{HEAD}{FORMAT}\n");
    for Lecture { saved_at, text } in lectures {
        let text = text.split_inclusive('\n').map(escaped).collect();
        file += &Lecture { saved_at: *saved_at, text }.to_stored();
        file.push('\n');
    }
    file + END + "\n"
}

/// Reads all lectures, or says why it reads none.
pub fn read(file: &str) -> Result<Vec<Lecture>, String> {
    let file = file.trim().replace("\r\n", "\n").replace('\r', "\n");
    let (head, rest) = file.split_once('\n').unwrap_or((&file, ""));
    if head.strip_prefix(HEAD).map(str::trim) != Some(FORMAT) {
        return Err("these lectures were saved by a newer version of Moving Parts; open them \
                    there"
            .into());
    }
    let Some(body) = rest.strip_suffix(END).filter(|body| body.is_empty() || body.ends_with('\n'))
    else {
        return Err(format!("this file is cut off, or has text after “{END}”; download it again"));
    };

    let mut lectures: Vec<Lecture> = Vec::new();
    for (line, number) in body.split_inclusive('\n').zip(2..) {
        let damaged =
            || format!("line {number} should be like “{LECTURE_HEAD}0”; download the file again");
        if line.starts_with(LECTURE_HEAD) || line.starts_with(END) {
            lectures
                .push(Lecture::from_stored(&format!("{}\n", line.trim_end())).ok_or_else(damaged)?);
        } else if let Some(lecture) = lectures.last_mut() {
            lecture.text += if needs_backslash(line) { &line[1..] } else { line };
        } else if !line.trim().is_empty() {
            return Err(damaged());
        }
    }
    // The line break that `write` puts after each lecture.
    for lecture in &mut lectures {
        lecture.text.pop();
    }
    Ok(lectures)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SAMPLE: &str = include_str!("../../../tests/samples/lectures-format-1.txt");

    #[test]
    fn a_saved_file_opens_with_any_line_ends() {
        let lectures = read(SAMPLE).unwrap();
        assert_eq!(
            lectures.iter().map(|lecture| lecture.saved_at).collect::<Vec<_>>(),
            [1_799_071_200_000, 0]
        );
        assert_eq!(write(&lectures), SAMPLE);
        assert_eq!(read(&SAMPLE.replace('\n', "\r\n")).unwrap(), lectures);
    }

    #[test]
    fn a_lecture_may_quote_the_lines_of_the_file() {
        let texts = [SAMPLE.to_string(), format!("\\{END}\n\\\\{END}"), "# Größe\n\n\n".into()];
        let lectures = texts.map(|text| Lecture { saved_at: 7, text });
        assert_eq!(read(&write(&lectures)).unwrap(), lectures);
    }

    #[test]
    fn a_damaged_or_newer_file_is_refused() {
        for (file, says) in [
            (SAMPLE[..SAMPLE.len() - 40].to_string(), "cut off"),
            (SAMPLE.replacen("format 1", "format 2", 1), "newer version"),
            (SAMPLE.replace("saved at 0", "saved at noon"), "line 18"),
        ] {
            let why = read(&file).unwrap_err();
            assert!(why.contains(says), "{why}");
        }
    }
}
