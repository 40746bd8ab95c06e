//! Draws the steady state, which is what the cache does in the long run, as computed by formulas.
//! The report on stale reads has a picture of its own, and `report.rs` draws the others.

mod report;
mod staleness;

use crate::settings::Setting;
use crate::steady_state::SteadyState;
use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::{Assignment, View};
use sim::MS;
use sketch::sizes::{CELL_CORNER, THIN};
use sketch::{Area, Place, Point, Sketch, Style, Text, tint};
use staleness::Detail;

/// A bar's height, as a share of its row.
const BAR_IN_ROW: f32 = 0.62;

pub fn scene(world: &World, state: &Result<SteadyState, &str>, view: &View) -> Scene {
    let mut sketch = Sketch::new(view);
    match state {
        Ok(SteadyState::Staleness(state)) => {
            staleness::draw(&mut sketch, world, state, Detail::of(view));
        }
        Ok(state) => report::draw(&mut sketch, world.settings(), &state.report()),
        Err(why) => sketch.label(Text::heading(why), Place::inside(sketch.stage())),
    }
    sketch.finish()
}

/// The setting that a click at this point chooses, if it is on such a row of a table.
pub fn choice_at(world: &World, view: &View, point: Point) -> Option<Assignment> {
    let sketch = Sketch::new(view);
    match world.setup.steady_state.as_ref()?.as_ref().ok()? {
        SteadyState::Staleness(state) => {
            let rows = staleness::ttl_rows(&sketch, state, Detail::of(view));
            let (ttl, _) = rows.into_iter().find(|(_, row)| row.contains(point))?;
            Some(Setting::Ttl.to(ttl.unwrap_or(0) / MS))
        }
        state => report::choice_at(&sketch, world.settings(), state.report(), point),
    }
}

/// Marks the row of a table that the answer is about.
fn highlight(sketch: &mut Sketch, row: Area) {
    let style = Style::filled(tint(Token::Blue)).outlined(Token::Blue, THIN);
    sketch.rect(row, CELL_CORNER * sketch.em, style);
}
