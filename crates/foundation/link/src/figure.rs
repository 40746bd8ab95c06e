//! The parts of a link that make a run an author's own figure. `explainer::figure` reads their
//! values.

use super::Link;

pub const KEY: &str = "figure";
pub const CAPTION_KEY: &str = "figure.caption";
pub const CONTROL_KEY: &str = "figure.control";
/// The label of the control before it.
pub const LABEL_KEY: &str = "figure.label";
pub const READOUT_KEY: &str = "figure.readout";
pub const CHART_KEY: &str = "figure.chart";
pub const PARTS_KEY: &str = "figure.parts";
pub const PICTURE_KEY: &str = "figure.picture";

pub fn is_key(key: &str) -> bool {
    key == KEY || key.starts_with("figure.")
}

/// Whether a link is that of an author's own figure. A link to a lesson never is.
pub fn is_in(link: &Link) -> bool {
    link.lesson.is_none() && link.parts.iter().any(|(key, _)| is_key(key))
}
