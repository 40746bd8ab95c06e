//! Marks homework on the command line, by the same rules as the page.

use super::{in_file, print_line};
use moving_parts::exam::class::{self, Class, Problem, Submission};
use moving_parts::exam::marking::{Mark, score};
use moving_parts::exam::received::{self, MOST_FILES, Received};
use moving_parts::exam::{Exam, Runnable, archive, code_of, no_explainer};
use moving_parts::explainers::{TOPICS, find};
use practice::Exercise;
use std::fs;
use std::io::{self, Write};
use std::path::Path;

/// Adds a hand-in, or all files in a zip file or a folder.
pub fn receive(path: &Path, files: &mut Vec<Received>) -> io::Result<()> {
    let name = path.to_string_lossy();
    if path.is_dir() {
        let mut entries: Vec<_> =
            fs::read_dir(path).and_then(Iterator::collect).map_err(in_file(&name))?;
        entries.sort_by_key(fs::DirEntry::file_name);
        return entries.iter().try_for_each(|entry| receive(&entry.path(), files));
    }
    match fs::read(path) {
        Ok(bytes) if archive::is_archive(&name) => files.extend(archive::read(&name, &bytes)),
        Ok(bytes) => files.push(Received::new(&name, Ok(&bytes))),
        Err(error) => files.push(Received::new(&name, Err(&error.to_string()))),
    }
    if files.len() > MOST_FILES {
        Err(io::Error::other(received::too_many_files()))
    } else {
        Ok(())
    }
}

#[derive(Default)]
pub struct Report {
    pub lines: Vec<String>,
    /// One for each file that cannot be marked.
    pub errors: Vec<String>,
}

impl Report {
    /// Marks each homework that these files answer.
    pub fn of(files: &[Received]) -> io::Result<Report> {
        let mut report = Report::default();
        for received in files.iter().filter(|received| !received.is_system_file()) {
            if let Err(why) = &received.content {
                report.errors.push(format!("{}: {why}", received.file));
            }
        }

        for homework in class::homeworks(files).iter().rev() {
            let exam = Exam::read(homework, &our_exercises()?);
            if let Err(why) = exam.and_then(|exam| report.add_class(&exam, files)) {
                let code = code_of(homework);
                for received in files.iter().filter(|received| received.is_for(&code)) {
                    report.errors.push(format!("{}: {why}", received.file));
                }
            }
        }
        // Each homework's class refuses the unreadable files again.
        report.errors.sort();
        report.errors.dedup();
        Ok(report)
    }

    fn add_class(&mut self, exam: &Exam, files: &[Received]) -> Result<(), String> {
        let runnables = exam.exercises.iter().map(runnable).collect::<Result<Vec<_>, _>>()?;
        let class = Class::of(exam, files);
        for submission in &class.counted {
            self.add_student(exam, &runnables, submission);
        }
        for Problem { file, why, .. } in &class.replaced {
            self.lines.push(format!("Not counted: {file}: {why}"));
        }
        // A file for another homework is marked with that one.
        for Problem { file, why, other_homework, .. } in &class.refused {
            if other_homework.is_none() {
                self.errors.push(format!("{file}: {why}"));
            }
        }
        Ok(())
    }

    fn add_student(&mut self, exam: &Exam, runnables: &[Runnable], submission: &Submission) {
        let mark =
            |(runnable, reply)| Mark::of(exam.seed, runnable, &submission.hand_in.name, reply);
        let marks: Vec<_> = runnables.iter().zip(&submission.hand_in.replies).map(mark).collect();
        let (right, marked) = score(&marks);
        self.lines.push(format!(
            "{}: {right} of {marked} right in exam {}",
            submission.student(),
            exam.code()
        ));
        for warning in &submission.warnings {
            self.lines.push(format!("  Please check: {warning}"));
        }
        for (mark, number) in marks.iter().zip(1..) {
            self.lines.push(format!("  {number}. {}", mark.in_words()));
        }
    }

    pub fn print(&self) {
        self.lines.iter().for_each(|line| print_line!("{line}"));
    }
}

fn our_exercises() -> io::Result<Vec<Exercise>> {
    let by_topic: io::Result<Vec<_>> =
        TOPICS.iter().map(|topic| practice::library::of(topic.entry.meta.slug)).collect();
    Ok(by_topic?.concat())
}

fn runnable(exercise: &Exercise) -> Result<Runnable, String> {
    let entry = find(&exercise.topic).ok_or_else(|| no_explainer(exercise))?;
    Ok(Runnable { exercise: exercise.clone(), entry })
}
