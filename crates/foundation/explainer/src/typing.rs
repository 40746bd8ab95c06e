//! Text fields whose content belongs to the simulation, such as a shared document in the topic on
//! CRDTs. Each keystroke becomes an action, so a link replays the typing.

/// A text of the simulation that the page shows in an input field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextField {
    pub label: String,
    /// One line.
    pub text: String,
    /// The name of the action that an edit becomes. Its arguments are `number` and the three fields
    /// of an [`Edit`]: `edit(2,5,0,a)`.
    pub act: &'static str,
    /// Tells the topic's fields apart.
    pub number: u32,
}

impl TextField {
    /// The action for an edit that the reader made to `shown`. The world may have changed the text
    /// since the page showed it, and the edit then moves with the characters around it.
    pub fn action(&self, shown: &str, edit: &Edit) -> String {
        let meanwhile = Edit::between(shown, &self.text, 0);
        let start = meanwhile.moves(edit.position);
        let end = meanwhile.moves(edit.position + edit.deleted);
        let deleted = end - start;
        let inserted = link::encode(&edit.inserted);
        format!("{}({},{start},{deleted},{inserted})", self.act, self.number)
    }
}

/// One change of a text. Positions and lengths count characters (`char`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    pub position: usize,
    pub deleted: usize,
    pub inserted: String,
}

impl Edit {
    /// The smallest edit that turns `before` into `after` and does not end before `caret`, a
    /// position in `after`. The caret tells which “l” of “hello” is the new one.
    pub fn between(before: &str, after: &str, caret: usize) -> Edit {
        let old_length = before.chars().count();
        let new_length = after.chars().count();

        // The common suffix may not reach back past the caret, and the common prefix may not
        // overlap the suffix.
        let from_end = before.chars().rev().zip(after.chars().rev());
        let suffix = count_equal(from_end.take(new_length.saturating_sub(caret)));
        let from_start = before.chars().zip(after.chars());
        let prefix = count_equal(from_start.take(old_length.min(new_length) - suffix));

        Edit {
            position: prefix,
            deleted: old_length - suffix - prefix,
            inserted: after.chars().take(new_length - suffix).skip(prefix).collect(),
        }
    }

    /// Where a position of the text is after this edit. A position at the start of the edit stays
    /// there.
    pub fn moves(&self, position: usize) -> usize {
        if position <= self.position {
            return position;
        }
        let after_deletion = position.saturating_sub(self.deleted).max(self.position);
        after_deletion + self.inserted.chars().count()
    }

    pub fn is_empty(&self) -> bool {
        self.deleted == 0 && self.inserted.is_empty()
    }
}

/// How many pairs at the start have two equal characters.
fn count_equal(pairs: impl Iterator<Item = (char, char)>) -> usize {
    pairs.take_while(|(old, new)| old == new).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn edit(position: usize, deleted: usize, inserted: &str) -> Edit {
        Edit { position, deleted, inserted: inserted.into() }
    }

    #[test]
    fn the_caret_tells_equal_letters_apart() {
        assert_eq!(Edit::between("helo", "hello", 3), edit(2, 0, "l"));
        assert_eq!(Edit::between("helo", "hello", 4), edit(3, 0, "l"));
        assert_eq!(Edit::between("hello", "helo", 2), edit(2, 1, ""));
        assert_eq!(Edit::between("hello", "helo", 3), edit(3, 1, ""));
    }

    #[test]
    fn an_edit_turns_one_text_into_the_other_wherever_the_caret_is() {
        let texts = ["", "a", "aa", "aba", "b🙂a", "🙂🙂", "abab"];
        for (before, after) in texts.iter().flat_map(|before| texts.map(|after| (before, after))) {
            for caret in 0..6 {
                let Edit { position, deleted, inserted } = Edit::between(before, after, caret);
                let mut text: Vec<char> = before.chars().collect();
                text.splice(position..position + deleted, inserted.chars());
                let edited: String = text.into_iter().collect();
                assert_eq!(edited, after, "{before} with the caret at {caret}");
            }
        }
    }

    #[test]
    fn an_edit_moves_with_what_arrived_meanwhile() {
        let field = |text: &str| TextField {
            label: String::new(),
            text: text.into(),
            act: "edit",
            number: 2,
        };
        // The user edits “cat”, while the simulation has the text that `field` is given.
        assert_eq!(field("cat").action("cat", &edit(3, 0, "s")), "edit(2,3,0,s)");
        assert_eq!(field("my cat").action("cat", &edit(2, 1, ",")), "edit(2,5,1,%2C)");
        assert_eq!(field("c").action("cat", &edit(2, 1, "")), "edit(2,1,0,)");
    }
}
