//! What the fields of pasted data mean, such as the column `LAG` in Kafka's output. Each parser has
//! a table of its fields, in a `.tsv` file beside it. A line has three cells with tabs between
//! them: the field's names, the lesson step that teaches it, and its explanation.

/// One field, from a line of that table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Meaning {
    /// The field's spellings, with “ | ” between them. The first is the one that code uses.
    names: &'static str,
    /// The step that teaches it, as in `kafka/logs.3`. Empty if there is none.
    pub step: &'static str,
    /// The explanation, in one or two sentences.
    pub words: &'static str,
}

impl Meaning {
    pub fn all_in(table: &'static str) -> impl Iterator<Item = Meaning> {
        table.lines().map(|line| {
            let mut cells = line.split('\t');
            let names = cells.next().unwrap_or_default();
            let step = cells.next().unwrap_or_default();
            let words = cells.next().unwrap_or_default();
            Meaning { names, step, words }
        })
    }

    pub fn names(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.names.split('|').map(str::trim)
    }

    pub fn name(&self) -> &'static str {
        self.names().next().unwrap_or_default()
    }

    pub fn is_named(&self, name: &str) -> bool {
        self.names().any(|spelling| spelling.eq_ignore_ascii_case(name))
    }
}
