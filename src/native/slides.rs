//! Shows a topic's questions as a class sees them, so that an author can check that each one stands
//! alone.

use super::{in_file, links, print_line};
use draw::svg::svg;
use draw::theme::Theme;
use moving_parts::slides::{Slide, asked_scene};
use std::io::Write;
use std::path::Path;
use std::{fs, io};

/// `slides SLUG FOLDER` prints the words of each slide that asks something, and draws the picture
/// beside them.
pub fn review(slug: &str, folder: &str) -> io::Result<()> {
    let entry = links::topic(slug)?;
    fs::create_dir_all(folder).map_err(in_file(folder))?;

    for lesson in teaching::lessons_of(entry) {
        for step in lesson.steps {
            if step.prompt().is_empty() {
                continue;
            }
            let name = format!("{}.{}", lesson.slug, step.name);
            let picture = svg(&asked_scene(entry, step), Theme::Light, step.title);
            fs::write(Path::new(folder).join(format!("{name}.svg")), picture)
                .map_err(in_file(folder))?;

            let slide = Slide::of_step(step, Some(entry));
            print_line!("{name} ({}:{})", lesson.file, step.line);
            print_line!("## {}\n> {}", slide.title, slide.prompt);
            for option in &slide.options {
                print_line!("- {option}");
            }
            print_line!("{}\n", slide.verdict());
        }
    }
    Ok(())
}
