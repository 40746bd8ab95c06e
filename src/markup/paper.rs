//! The texts of our lessons for a reader of paper, who can drag and press nothing.

use teaching::prose::blocks::{Block, blocks};

/// A sentence that begins like this asks the reader to operate the figure.
const GESTURES: [&str; 6] = ["drag ", "try dragging ", "press ", "click ", "tap ", "slide "];
/// So does a sentence that names one of these.
const CONTROLS: [&str; 4] = ["the slider", "both sliders", "press the button", "the buttons"];
/// Words that may come before the verb.
const CONNECTIVES: [&str; 6] = ["now ", "then ", "but ", "so ", "or ", "and "];
const MARK: &str = "*(On screen)* ";

/// The blocks of a text. A mere invitation to try something is left out. Any other sentence about
/// the controls may carry a fact, so it stays, and is marked as being about the screen.
pub fn blocks_on_paper(text: &str) -> Vec<Block<'_>> {
    let on_paper = |block| match block {
        Block::Paragraph(text) => Block::Paragraph(paragraph_on_paper(&text)),
        other => other,
    };
    blocks(text).into_iter().map(on_paper).collect()
}

fn paragraph_on_paper(text: &str) -> String {
    let mut sentences = sentences(text);
    // Only the last sentence can be dropped, because no other one builds on it.
    if matches!(sentences[..], [_, .., last] if is_mere_invitation(last)) {
        sentences.pop();
    }
    let mut printed = String::new();
    let mut follows_mark = false;
    for sentence in sentences {
        let is_marked = needs_screen(sentence);
        if is_marked && !follows_mark {
            printed.push_str(MARK);
        }
        printed.push_str(sentence);
        follows_mark = is_marked;
    }
    printed.trim_end().into()
}

/// Each sentence has the space after it.
fn sentences(text: &str) -> Vec<&str> {
    let mut last_sign = ' ';
    let ends_sentence = |letter: char| {
        let is_end = letter == ' ' && ".?!".contains(last_sign);
        // Closing marks may come between the full stop and the space.
        if !"*”)".contains(letter) {
            last_sign = letter;
        }
        is_end
    };
    text.split_inclusive(ends_sentence).collect()
}

fn needs_screen(sentence: &str) -> bool {
    let sentence = sentence.to_ascii_lowercase();
    let begins_with_gesture = |clause: &str| {
        let clause =
            CONNECTIVES.iter().fold(clause.trim(), |rest, word| rest.trim_start_matches(word));
        GESTURES.iter().any(|gesture| clause.starts_with(gesture))
    };
    sentence.split([',', ':', ';']).any(begins_with_gesture)
        || CONTROLS.iter().any(|name| sentence.contains(name))
}

/// Whether a sentence says no more than “try it”. A second clause, a number, a stressed word or a
/// goal says more.
fn is_mere_invitation(sentence: &str) -> bool {
    let clauses = sentence.replace(", or ", " or ");
    let has_goal = [" until ", " that "]
        .iter()
        .any(|word| sentence.trim_start_matches("Try that").contains(word));
    let is_statement = sentence.starts_with("The ");
    needs_screen(sentence)
        && !is_statement
        && !clauses.contains([',', ':', ';', '{', '*', '?'])
        && !has_goal
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_invitation_is_dropped_and_a_fact_stays() {
        for (text, printed) in [
            ("It takes 2.5 s. Try that with the slider.", "It takes 2.5 s."),
            ("Remove a server. Drag it off the ring, or press its button.", "Remove a server."),
            ("It is slow. Now drag A: B waits.", "It is slow. *(On screen)* Now drag A: B waits."),
            (
                "It is slow. Drag A until it copes.",
                "It is slow. *(On screen)* Drag A until it copes.",
            ),
            ("Press A. Press B. Both fail.", "*(On screen)* Press A. Press B. Both fail."),
            ("No. The slider only moves work.", "No. *(On screen)* The slider only moves work."),
            ("You press a link. Each click counts.", "You press a link. Each click counts."),
        ] {
            assert_eq!(blocks_on_paper(text), [Block::Paragraph(printed.into())]);
        }
    }
}
