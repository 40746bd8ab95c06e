//! The link parameters that describe a custom figure: a simulation that an author embeds with a
//! caption, controls and readouts of their own choice. This module only names the keys.
//! `teaching::figure` reads their values.

use super::Link;

pub const KEY: &str = "figure";
pub const CAPTION_KEY: &str = "figure.caption";
pub const CONTROL_KEY: &str = "figure.control";
/// The label of the control that precedes it in the link.
pub const LABEL_KEY: &str = "figure.label";
pub const READOUT_KEY: &str = "figure.readout";
pub const CHART_KEY: &str = "figure.chart";
/// One of the chart's results to show.
pub const RESULT_KEY: &str = "figure.result";
/// The time from which the play button plays.
pub const FROM_KEY: &str = "figure.from";
pub const PARTS_KEY: &str = "figure.parts";
pub const PICTURE_KEY: &str = "figure.picture";

/// Whether a key of a link belongs to a custom figure.
pub fn is_key(key: &str) -> bool {
    key == KEY || key.starts_with("figure.")
}

/// Whether a link describes a custom figure. A link to a lesson never does.
pub fn is_in(link: &Link) -> bool {
    link.lesson.is_none() && link.parts.iter().any(|(key, _)| is_key(key))
}
