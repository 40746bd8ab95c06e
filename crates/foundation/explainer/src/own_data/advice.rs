//! What a finding suggests. People follow it during an incident, and we see one paste, not their
//! system.

/// Each text is made of whole sentences. A command stands between backticks.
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
        /// “Whether to add partitions.”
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
                let [choice, risk, procedure] = text.split(" | ").collect::<Vec<_>>()[..] else {
                    return None;
                };
                Some(Advice::Decision { choice: choice.into(), risk: risk.into(), procedure })
            }
            _ => None,
        }
    }

    /// Each text with the label that stands before it.
    pub fn labelled_texts(&self) -> Vec<(&'static str, &str)> {
        match self {
            Advice::Check(text) => vec![("Check", text)],
            Advice::Remedy(text) => vec![("Remedy", text)],
            Advice::Decision { choice, risk, .. } => {
                vec![("Your decision", choice), ("Its risk", risk)]
            }
        }
    }

    pub fn procedure(&self) -> Option<&'static str> {
        if let Advice::Decision { procedure, .. } = self { Some(procedure) } else { None }
    }

    pub fn words(&self) -> String {
        let parts =
            self.labelled_texts().into_iter().chain(self.procedure().map(|url| ("Procedure", url)));
        parts.map(|(label, text)| format!("{label}: {text}")).collect::<Vec<_>>().join(" ")
    }
}

/// A pasted name as the argument of a command that the user may copy. Gives `placeholder`, such as
/// `TOPIC`, if a shell or SQL could take the name for something else.
pub fn argument<'a>(name: &'a str, placeholder: &'a str) -> &'a str {
    const MOST_BYTES: usize = 100;
    let is_plain = name.chars().all(|it| it.is_ascii_alphanumeric() || "._-:/".contains(it));
    if is_plain && !name.starts_with('-') && (1..=MOST_BYTES).contains(&name.len()) {
        name
    } else {
        placeholder
    }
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
        assert_eq!(["Restart it.", "Decision: Whether to."].map(Advice::parse), [None, None]);
    }

    #[test]
    fn only_a_plain_name_gets_into_a_command() {
        let names = ["db-1.example:6379", "a; reboot", "$(id)", "--delete", "a'b", ""];
        assert_eq!(names.map(|name| argument(name, "X")), [names[0], "X", "X", "X", "X", "X"]);
    }
}
