//! One script's outcome in the model and in the real system, side by side.

use std::fmt::{self, Display};

/// The file beside a new recording that gets all tables. `cargo xtask truth --link` prints it.
const TABLES: &str = "comparison.txt";

pub struct Comparison {
    link: String,
    rows: Vec<Row>,
}

struct Row {
    /// What is compared, our outcome, and the real one.
    cells: [String; 3],
    agrees: bool,
}

impl Comparison {
    pub fn new(link: &str) -> Self {
        let heading = Row { cells: ["", "ours", "real"].map(String::from), agrees: true };
        Self { link: link.into(), rows: vec![heading] }
    }

    /// Adds an outcome that must be the same in both systems.
    pub fn exact<T: Display + PartialEq>(&mut self, what: &str, ours: T, real: T) {
        self.row(what, &ours, &real, ours == real);
    }

    /// Adds an outcome that the caller has judged, for example with a tolerance.
    pub fn row(&mut self, what: &str, ours: impl Display, real: impl Display, agrees: bool) {
        self.rows.push(Row { cells: [what.into(), ours.to_string(), real.to_string()], agrees });
    }

    pub fn agrees(&self) -> bool {
        self.rows.iter().all(|row| row.agrees)
    }
}

impl Display for Comparison {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let width = |column: usize| {
            self.rows.iter().map(|row| row.cells[column].chars().count()).max().unwrap_or(0)
        };
        writeln!(out, "{}", self.link)?;
        for Row { cells: [what, ours, real], agrees } in &self.rows {
            let mark = if *agrees { ' ' } else { '≠' };
            writeln!(out, "{mark} {what:0$}  {ours:1$}  {real}", width(0), width(1))?;
        }
        Ok(())
    }
}

/// Fails with the table of each script that disagrees. Call it once for each topic.
pub fn assert_all_agree(scripts: &[Comparison]) {
    let table = |script: &Comparison| format!("{script}\n");
    if let Some(folder) = crate::agreement::new_recording() {
        std::fs::write(folder.join(TABLES), scripts.iter().map(table).collect::<String>())
            .expect("a writable folder");
    }
    let different: Vec<_> = scripts.iter().filter(|script| !script.agrees()).map(table).collect();
    let agreeing = scripts.len() - different.len();
    assert!(
        different.is_empty(),
        "\n{}{agreeing} of {} scripts agree",
        different.concat(),
        scripts.len()
    );
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_difference_is_marked_in_its_row() {
        let mut script = Comparison::new("#/x");
        script.exact("lost", 0, 0);
        assert!(script.agrees());
        script.exact("repeated", 4, 13);
        assert!(!script.agrees());
        assert_eq!(
            script.to_string(),
            "#/x\n            ours  real\n  lost      0     0\n≠ repeated  4     13\n"
        );
    }
}
