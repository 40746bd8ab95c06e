//! Texts of the world in which the reader types. Each keystroke is an action, so a link replays it.

/// A text of the world that the page shows in an input field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextField {
    pub label: String,
    /// One line.
    pub text: String,
    /// The action that an edit becomes. It takes `number` and the three fields of an `Edit`:
    /// `edit(2,5,0,a)`.
    pub act: &'static str,
    pub number: u32,
}

impl TextField {
    /// The action for an edit that the reader made to `shown`. The world may have changed the text
    /// since the page showed it, and the edit then moves with the characters around it.
    pub fn action(&self, shown: &str, edit: &Edit) -> String {
        let meanwhile = Edit::between(shown, &self.text, 0);
        let start = meanwhile.moves(edit.position);
        let end = meanwhile.moves(edit.position + edit.deleted);
        format!(
            "{}({},{start},{},{})",
            self.act,
            self.number,
            end - start,
            link::encode(&edit.inserted)
        )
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
        let old = before.chars().count();
        let new = after.chars().count();
        let from_end =
            before.chars().rev().zip(after.chars().rev()).take(new.saturating_sub(caret));
        let kept_end = from_end.take_while(|(a, b)| a == b).count();
        let from_start = before.chars().zip(after.chars()).take(old.min(new) - kept_end);
        let position = from_start.take_while(|(a, b)| a == b).count();
        let inserted = after.chars().take(new - kept_end).skip(position).collect();
        Edit { position, deleted: old - kept_end - position, inserted }
    }

    /// Where a position of the text is after this edit. A position at the start of the edit stays
    /// there.
    pub fn moves(&self, position: usize) -> usize {
        if position <= self.position {
            return position;
        }
        position.saturating_sub(self.deleted).max(self.position) + self.inserted.chars().count()
    }

    pub fn is_empty(&self) -> bool {
        self.deleted == 0 && self.inserted.is_empty()
    }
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
                assert_eq!(
                    text.into_iter().collect::<String>(),
                    after,
                    "{before} with the caret at {caret}"
                );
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
        assert_eq!(field("cat").action("cat", &edit(3, 0, "s")), "edit(2,3,0,s)");
        assert_eq!(field("my cat").action("cat", &edit(2, 1, ",")), "edit(2,5,1,%2C)");
        assert_eq!(field("c").action("cat", &edit(2, 1, "")), "edit(2,1,0,)");
    }
}
