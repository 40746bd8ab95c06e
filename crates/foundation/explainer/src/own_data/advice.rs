//! What a [`Finding`](super::Finding) about pasted data advises the user to do.
//!
//! People may follow this advice during an incident, and it is based on one paste, not on their
//! whole system. So advice comes in three kinds, by how much harm it can do if the finding is
//! wrong.

/// Each text is made of whole sentences, with any command between backticks.
#[derive(Clone, Debug, PartialEq)]
pub enum Advice {
    /// A read-only command, or something to look up, and how its result tells the likely causes
    /// apart.
    Check(String),
    /// A change that is harmless and reversible, even if the finding has guessed the wrong cause.
    Remedy(String),
    /// A step that restarts, deletes, moves, exposes or locks data, or cannot be undone. It is
    /// named, never prescribed.
    Decision {
        /// Such as “Whether to add partitions.”
        choice: String,
        /// The worst that can happen.
        risk: String,
        /// The URL of the vendor's procedure.
        procedure: &'static str,
    },
}

impl Advice {
    /// Reads a cell of a table of rules: `Check: …`, `Remedy: …` or
    /// `Decision: CHOICE | RISK | URL`.
    pub fn parse(cell: &'static str) -> Option<Advice> {
        match cell.split_once(": ")? {
            ("Check", text) => Some(Advice::Check(text.into())),
            ("Remedy", text) => Some(Advice::Remedy(text.into())),
            ("Decision", text) => {
                let fields: Vec<&str> = text.split(" | ").collect();
                let [choice, risk, procedure] = fields[..] else { return None };
                Some(Advice::Decision { choice: choice.into(), risk: risk.into(), procedure })
            }
            _ => None,
        }
    }

    /// Each text with the label that is shown before it.
    pub fn labelled_texts(&self) -> Vec<(&'static str, &str)> {
        match self {
            Advice::Check(text) => vec![("Check", text)],
            Advice::Remedy(text) => vec![("Remedy", text)],
            Advice::Decision { choice, risk, .. } => {
                vec![("Your decision", choice), ("Its risk", risk)]
            }
        }
    }

    /// The URL of the vendor's procedure, if this is a decision.
    pub fn procedure(&self) -> Option<&'static str> {
        if let Advice::Decision { procedure, .. } = self { Some(procedure) } else { None }
    }

    /// The advice as one line of plain text.
    pub fn words(&self) -> String {
        let mut sentences = Vec::new();
        for (label, text) in self.labelled_texts() {
            sentences.push(format!("{label}: {text}"));
        }
        if let Some(url) = self.procedure() {
            sentences.push(format!("Procedure: {url}"));
        }
        sentences.join(" ")
    }
}

/// A pasted name as the argument of a command that the user may copy. Gives `placeholder`, such as
/// `TOPIC`, if a shell or SQL could take the name for something else.
pub fn argument<'a>(name: &'a str, placeholder: &'a str) -> &'a str {
    const MOST_BYTES: usize = 100;
    let is_plain =
        name.chars().all(|letter| letter.is_ascii_alphanumeric() || "._-:/".contains(letter));
    let looks_like_option = name.starts_with('-');
    let has_usual_length = (1..=MOST_BYTES).contains(&name.len());
    if is_plain && !looks_like_option && has_usual_length { name } else { placeholder }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cell_must_name_its_kind_and_a_decision_its_risk() {
        let decision =
            Advice::parse("Decision: Whether to. | Loss. | https://example.org").unwrap();
        assert_eq!(
            decision.words(),
            "Your decision: Whether to. Its risk: Loss. Procedure: https://example.org"
        );
        assert_eq!(Advice::parse("Restart it."), None);
        assert_eq!(Advice::parse("Decision: Whether to."), None);
    }

    #[test]
    fn only_a_plain_name_gets_into_a_command() {
        assert_eq!(argument("db-1.example:6379", "HOST"), "db-1.example:6379");
        for name in ["a; reboot", "$(id)", "--delete", "a'b", ""] {
            assert_eq!(argument(name, "HOST"), "HOST", "{name}");
        }
    }
}
