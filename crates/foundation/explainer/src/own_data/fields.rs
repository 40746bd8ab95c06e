//! What the fields of a kind of data mean. Each reader has a table of them, in a `.tsv` file beside
//! it.

/// A line of that table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Meaning {
    /// With “ | ” between them. The first is the one that code uses.
    names: &'static str,
    /// The step that teaches it, as in `kafka/logs.3`. Empty if there is none.
    pub step: &'static str,
    /// One or two sentences.
    pub words: &'static str,
}

impl Meaning {
    pub fn all_in(table: &'static str) -> impl Iterator<Item = Meaning> {
        table.lines().map(|line| {
            let mut cells = line.split('\t');
            let [names, step, words] = [(); 3].map(|()| cells.next().unwrap_or_default());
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
        self.names().any(|known| known.eq_ignore_ascii_case(name))
    }
}
