//! Finds the sentence that a result matched. The index has only stems, so the sentence comes from
//! the bundle of the topic's lessons. That is read by its headings, which spares the page the
//! lesson parser and the topic's module.

use super::ranking::Term;
use super::results::highest;
use super::words::stems;
use super::{Hit, Place};
use teaching::lesson::library::{QUESTIONS_FILE, files_in};
use teaching::lesson::{RECAP, slug_of};
use teaching::prose::blocks::{Block, blocks};
use teaching::prose::{self, Piece, sentences};

/// The beginnings of paragraphs that are not prose.
const MARKS: [&str; 5] = ["#", ">", "---", "Answer:", "Search terms:"];

/// The sentence of the hit's passage that has most of the terms.
pub fn sentence(hit: &Hit, terms: &[Term], bundle: &str) -> Option<String> {
    let mut all: Vec<_> = sections(hit, bundle)?.into_iter().flat_map(sentences_in).collect();
    let score = |sentence: &String| {
        let stems = stems(sentence);
        let term_score = |term: &Term| {
            let (_, variant_weight) =
                term.variants().find(|(variant, _)| stems.iter().any(|stem| stem == variant))?;
            Some(term.weight * variant_weight)
        };
        terms.iter().filter_map(term_score).sum()
    };
    let (best, _) = highest(all.iter().map(score))?;
    Some(all.swap_remove(best))
}

/// The Markdown of the hit's passage, without headings.
fn sections<'a>(hit: &Hit, bundle: &'a str) -> Option<Vec<&'a str>> {
    let passage = hit.passage?;
    let lesson = link::parse(hit.page.link).0.lesson.map(|(slug, _)| slug);
    let is_source = |name: &str| {
        lesson.as_deref().map_or(name == QUESTIONS_FILE, |slug| slug_of(name) == Some(slug))
    };
    let (_, file) = files_in(bundle).find(|(name, _)| is_source(name))?;
    let is_wanted = |heading: &str| match passage.place {
        Place::Names => false,
        Place::Summary => heading.starts_with("# ") || heading == RECAP,
        Place::Step(_) | Place::RealSystems => heading == passage.title,
        Place::Question => heading.ends_with(hit.page.title),
    };
    let all = file.split("\n## ").filter_map(|section| section.split_once('\n'));
    Some(all.filter(|(heading, _)| is_wanted(heading.trim())).map(|(_, text)| text).collect())
}

/// Lists are left out: nearly all of them hold properties or the options of a question.
fn sentences_in(markdown: &str) -> Vec<String> {
    let mut all = Vec::new();
    for block in blocks(markdown) {
        match block {
            Block::Paragraph(text) if !MARKS.iter().any(|mark| text.starts_with(mark)) => {
                all.extend(split(&text))
            }
            Block::Table(rows) => {
                for row in rows.iter().skip(1) {
                    let [subject, .., text] = row[..] else { continue };
                    for sentence in split(text) {
                        all.push(format!("{}: {sentence}", plain(subject)));
                    }
                }
            }
            _ => {}
        }
    }
    // Only the simulation can fill in a placeholder.
    all.retain(|sentence| !sentence.contains('{'));
    all
}

/// The sentences of a paragraph, found from its end. One that ends with a colon joins the next.
fn split(paragraph: &str) -> Vec<String> {
    let text = plain(paragraph);
    let mut rest = text.as_str();
    let mut all: Vec<String> = Vec::new();
    while !rest.is_empty() {
        let (before, last) = sentences::split_last(rest);
        match all.first_mut() {
            Some(next) if last.ends_with(':') => *next = format!("{last} {next}"),
            _ => all.insert(0, last.into()),
        }
        rest = before;
    }
    all
}

/// Unlike `prose::plain`, this leaves out the addresses of links.
fn plain(text: &str) -> String {
    let words = |piece| match piece {
        Piece::Plain(words)
        | Piece::About(words, _)
        | Piece::Link(words, _)
        | Piece::Term(words, _) => words,
        Piece::Code(words) => words,
        Piece::Readout(..) => "{}",
        Piece::Begin(_) | Piece::End(_) => "",
    };
    prose::pieces(text).into_iter().map(words).collect()
}
