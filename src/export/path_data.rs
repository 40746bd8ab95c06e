//! Rewrites the paths of `draw::svg` with relative commands, whose numbers are short and repeat.

use std::fmt::Write;

/// A point's coordinate or a length in tenths of a pixel, as `draw::svg` rounds them.
pub type Tenths = i64;

/// The letters and the numbers of a text such as a path's `d`. `None` if it has other commands than
/// those of lines and curves.
pub fn read(text: &str) -> Option<(String, Vec<Tenths>)> {
    let commands: String = text.chars().filter(char::is_ascii_alphabetic).collect();
    if commands.contains(|letter| !"MLCz".contains(letter)) {
        return None;
    }
    let words = text.split(|letter: char| letter == ' ' || letter.is_ascii_alphabetic());
    let tenths = |word: &str| Some((word.parse::<f64>().ok()? * 10.0).round() as Tenths);
    Some((commands, words.filter_map(tenths).collect()))
}

/// The `d` of a path that is moved by `[x, y]`.
pub fn relative(commands: &str, numbers: &[Tenths], [x, y]: [Tenths; 2]) -> String {
    let mut out = String::new();
    let mut points = numbers.as_chunks::<2>().0.iter().map(|point| [point[0] + x, point[1] + y]);
    let mut pen = [0, 0];
    let mut start = [0, 0];
    for command in commands.chars() {
        out.push(command.to_ascii_lowercase());
        let from = pen;
        let count = match command {
            'z' => 0,
            'C' => 3,
            _ => 1,
        };
        for point in points.by_ref().take(count) {
            for step in [point[0] - from[0], point[1] - from[1]] {
                // A minus sign or a command's letter already separates two numbers.
                let space = if step < 0 || out.ends_with(char::is_alphabetic) { "" } else { " " };
                let _ = write!(out, "{space}{}", number(step));
            }
            pen = point;
        }
        match command {
            'M' => start = pen,
            'z' => pen = start,
            _ => {}
        }
    }
    out
}

pub fn number(tenths: Tenths) -> String {
    sim::decimal::trimmed(tenths as f64 / 10.0, 1)
}
