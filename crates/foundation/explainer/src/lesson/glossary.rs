//! The site's terms, from `glossary/terms.md`. Like the lessons, it is in no program: the page
//! fetches it.

use super::draft::LineError;
use std::sync::OnceLock;

const TITLE: &str = "# Glossary";

#[derive(Debug, Default, PartialEq)]
pub struct Term {
    /// Its name in lessons: `token-bucket` in `[buckets](term:token-bucket)`. It is the title up to
    /// a colon.
    pub name: String,
    pub title: String,
    /// One paragraph.
    pub definition: String,
    /// The words of the link to the step that teaches the term, and its fragment.
    pub taught: (String, String),
}

static TERMS: OnceLock<Vec<Term>> = OnceLock::new();

pub fn read(text: &str) -> Result<Vec<Term>, LineError> {
    if !text.trim_start_matches('\u{feff}').starts_with(TITLE) {
        return Err((1, format!("the glossary begins with “{TITLE}”")));
    }
    let mut all: Vec<Term> = Vec::new();
    for (line, number) in text.lines().map(str::trim).zip(1..).filter(|(line, _)| !line.is_empty())
    {
        if let Some(title) = line.strip_prefix("## ") {
            let name =
                title.split(':').next().unwrap_or(title).to_ascii_lowercase().replace(' ', "-");
            if all.iter().any(|term| term.name == name) {
                return Err((
                    number,
                    format!("“{name}” is already defined; give one of the two another title"),
                ));
            }
            all.push(Term { name, title: title.into(), ..Term::default() });
        } else if let Some(term) = all.last_mut() {
            match line.strip_prefix("Taught in:").map(|link| crate::prose::bracketed(link.trim())) {
                Some(Some((crate::prose::Piece::Link(words, step), ""))) => {
                    term.taught = (words.into(), step.into())
                }
                Some(_) => {
                    return Err((
                        number,
                        "write a link such as [Tokens](#/rate-limiting?lesson=bucket.1)".into(),
                    ));
                }
                None => term.definition = format!("{} {line}", term.definition).trim().into(),
            }
        }
    }
    Ok(all)
}

/// Makes the terms in this text those of the page.
pub fn add(text: &str) -> Option<&'static [Term]> {
    let terms = read(text).ok()?;
    Some(TERMS.get_or_init(|| terms))
}

/// `None` until the page has added them.
#[cfg(target_arch = "wasm32")]
pub fn terms() -> Option<&'static [Term]> {
    TERMS.get().map(Vec::as_slice)
}

/// `None` if the file has a mistake, which `file` names.
#[cfg(not(target_arch = "wasm32"))]
pub fn terms() -> Option<&'static [Term]> {
    TERMS.get().map(Vec::as_slice).or_else(|| add(&file().ok()?))
}

/// The glossary's text, in the clone from which this program was compiled.
#[cfg(not(target_arch = "wasm32"))]
pub fn file() -> std::io::Result<String> {
    const FILE: &str = "glossary/terms.md";
    let text = std::fs::read_to_string(crate::clone_folder().join(FILE))?;
    read(&text).map_err(|(line, why)| std::io::Error::other(format!("{FILE}:{line}: {why}")))?;
    Ok(text)
}

pub fn find(name: &str) -> Option<&'static Term> {
    terms()?.iter().find(|term| term.name == name)
}
