//! What the steady state tells the reader, as plain data: a few sentences and a table. The picture
//! draws it, and a screen reader gets the same as text.

use explainer::Assignment;

#[derive(Default)]
pub struct Report {
    pub answer: String,
    pub assumptions: String,
    /// What is left out first where room is short.
    pub remark: String,
    /// The heading of each column of cells, and a shorter form of it. The most important is first.
    pub headings: &'static [[&'static str; 2]],
    pub rows: Vec<Row>,
}

#[derive(Default)]
pub struct Row {
    pub name: String,
    /// The quantity of the first cell, from 0 to 1.
    pub bar: f64,
    /// Whether that quantity is harmful, such as a load that the database cannot bear.
    pub is_harmful: bool,
    pub cells: Vec<String>,
    /// Whether the answer is about this row.
    pub is_chosen: bool,
    /// The setting that a click on the row chooses.
    pub choice: Option<Assignment>,
}

impl Report {
    pub fn description(&self) -> String {
        let mut text = format!("{} {} {}", self.answer, self.remark, self.assumptions);
        for row in &self.rows {
            text += &format!(" {}:", explainer::words::capitalised(&row.name));
            for ([heading, _], cell) in self.headings.iter().zip(&row.cells) {
                text += &format!(" {heading} {cell},");
            }
            text.pop();
            text.push('.');
        }
        text
    }
}
