//! Draws the explainers' posters as SVG: the pictures that an embedded figure shows while it loads.

use draw::theme::Theme;
use moving_parts::explainers::REGISTRY;
use moving_parts::previews as card;
use moving_parts::thumbnails::with_fewer_dots;
use std::io;
use std::path::Path;

/// Writes two pictures for each topic into `DIR/posters/`: `SLUG-light.svg` and `SLUG-dark.svg`.
pub fn write(dir: &Path) -> io::Result<()> {
    for entry in REGISTRY {
        for (theme, name) in [(Theme::Light, "light"), (Theme::Dark, "dark")] {
            let poster = card::poster(entry, theme, (640.0, 420.0), with_fewer_dots);
            let file = dir.join(format!("posters/{}-{name}.svg", entry.meta.slug));
            super::write_file(&file, &with_whole_pixels(&poster))?;
        }
    }
    Ok(())
}

/// The attributes that place a shape.
const POSITIONS: [&str; 5] = [" x=", " y=", " cx=", " cy=", " d="];

/// Rounds positions, which saves a fifth of a poster's download. Rounding could join the ends of an
/// arc, so paths with arcs stay as they are.
fn with_whole_pixels(svg: &str) -> String {
    let mut pieces: Vec<_> = svg.split('"').map(String::from).collect();
    // Texts have their quotation marks escaped, so every second piece is an attribute's value.
    for [before, value] in pieces.as_chunks_mut().0 {
        if POSITIONS.iter().any(|name| before.ends_with(name)) && !value.contains('A') {
            *value = value.split_inclusive(is_separator).map(rounded).collect();
        }
    }
    pieces.join("\"")
}

fn is_separator(letter: char) -> bool {
    letter == ' ' || letter.is_ascii_alphabetic()
}

/// `text` is a number, a separator, or a number with its separator.
fn rounded(text: &str) -> String {
    let (number, separator) = text.split_at(text.trim_end_matches(is_separator).len());
    number
        .parse::<f64>()
        .map_or(text.into(), |number| format!("{}{separator}", number.round() as i64))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_positions_are_rounded() {
        let svg = concat!(
            r#"<path d="M1.6 -2.2h0z" stroke-width="1.5"/><path d="M0.5 0A1 1"/>"#,
            r#"<text x="9.8" rx="1.4">1.5</text>"#,
        );
        let rounded = concat!(
            r#"<path d="M2 -2h0z" stroke-width="1.5"/><path d="M0.5 0A1 1"/>"#,
            r#"<text x="10" rx="1.4">1.5</text>"#,
        );
        assert_eq!(with_whole_pixels(svg), rounded);
    }
}
