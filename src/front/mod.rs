//! The content of the front page. The build writes the page itself, and a file each for the
//! courses, the recaps and the search. Those have one record per line, with tabs between its
//! fields.

pub mod component_links;
pub mod courses;
pub mod figures;
#[cfg(prerenders)]
pub mod index;
#[cfg(prerenders)]
pub mod page;
pub mod paths;
#[cfg(prerenders)]
pub mod reader_questions;
pub mod recaps;
pub mod search;
pub mod setting_names;

#[cfg(prerenders)]
fn record(fields: &[&str]) -> String {
    fields.join("\t") + "\n"
}

fn records(file: &str) -> impl Iterator<Item = Vec<&str>> {
    file.lines().map(|line| line.split('\t').collect())
}
