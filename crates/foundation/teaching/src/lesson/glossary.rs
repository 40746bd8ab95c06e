//! The terms that lessons can link to, from `glossary/terms.md`. Like the lessons, that file is not
//! compiled in: the page fetches it, and native programs read it from the repository.
//!
//! ```text
//! ## Token bucket
//!
//! A limiter that saves up permits, its tokens, at a steady rate.
//!
//! Taught in: [The token bucket](#/rate-limiting?lesson=bucket.1)
//! ```

use super::draft::LineError;
use crate::prose::{Piece, bracketed};
use std::sync::OnceLock;

const TITLE: &str = "# Glossary";

#[derive(Debug, Default, PartialEq)]
pub struct Term {
    /// Its name in lessons: `token-bucket` in `[buckets](term:token-bucket)`. It is made from the
    /// title up to a colon.
    pub name: String,
    pub title: String,
    /// One paragraph.
    pub definition: String,
    /// The link to the step that teaches the term: its text, and its URL fragment.
    pub taught: (String, String),
}

static TERMS: OnceLock<Vec<Term>> = OnceLock::new();

/// Parses the glossary's file.
pub fn read(text: &str) -> Result<Vec<Term>, LineError> {
    let without_byte_order_mark = text.trim_start_matches('\u{feff}');
    if !without_byte_order_mark.starts_with(TITLE) {
        return Err((1, format!("the glossary begins with “{TITLE}”")));
    }

    let mut terms: Vec<Term> = Vec::new();
    for (line, number) in text.lines().map(str::trim).zip(1..) {
        if line.is_empty() {
            continue;
        }
        if let Some(title) = line.strip_prefix("## ") {
            let name = name_of(title);
            if terms.iter().any(|term| term.name == name) {
                let why = format!("“{name}” is already defined; give one of the two another title");
                return Err((number, why));
            }
            terms.push(Term { name, title: title.into(), ..Term::default() });
        } else if let Some(term) = terms.last_mut() {
            term.add_line(line).map_err(|why| (number, why.into()))?;
        }
    }
    Ok(terms)
}

/// Turns “HTTP 429: Too Many Requests” into `http-429`.
fn name_of(title: &str) -> String {
    let before_colon = title.split(':').next().unwrap_or(title);
    before_colon.to_ascii_lowercase().replace(' ', "-")
}

impl Term {
    /// Adds a line under the term's title: its link, or a line of its definition.
    fn add_line(&mut self, line: &str) -> Result<(), &'static str> {
        let Some(link) = line.strip_prefix("Taught in:") else {
            self.definition = format!("{} {line}", self.definition).trim().into();
            return Ok(());
        };
        let Some((Piece::Link(text, fragment), "")) = bracketed(link.trim()) else {
            return Err("write a link such as [Tokens](#/rate-limiting?lesson=bucket.1)");
        };
        self.taught = (text.into(), fragment.into());
        Ok(())
    }
}

/// Installs the glossary in this text, unless one is installed already. `None` if the text has a
/// mistake.
pub fn add(text: &str) -> Option<&'static [Term]> {
    let terms = read(text).ok()?;
    Some(TERMS.get_or_init(|| terms))
}

/// All terms. `None` until the page has fetched the glossary and called `add`.
#[cfg(target_arch = "wasm32")]
pub fn terms() -> Option<&'static [Term]> {
    TERMS.get().map(Vec::as_slice)
}

/// All terms, read on first use. `None` if the file has a mistake, which `file` reports.
#[cfg(not(target_arch = "wasm32"))]
pub fn terms() -> Option<&'static [Term]> {
    TERMS.get().map(Vec::as_slice).or_else(|| add(&file().ok()?))
}

/// The glossary's text, from the repository. Fails if it has a mistake.
pub fn file() -> std::io::Result<String> {
    const FILE: &str = "glossary/terms.md";
    let text = super::repository::read(FILE)?;
    read(&text).map_err(|(line, why)| std::io::Error::other(format!("{FILE}:{line}: {why}")))?;
    Ok(text)
}

pub fn find(name: &str) -> Option<&'static Term> {
    terms()?.iter().find(|term| term.name == name)
}
