//! The still picture beside a question that is printed or exported to a learning platform.

use super::Runnable;
use draw::scene::Scene;
use explainer::Player;
use practice::Variant;
use teaching::snapshots::Screen;

pub struct Still {
    pub scene: Scene,
    pub run: Box<dyn Player>,
}

impl Still {
    /// The run as it is before the question's answer shows. `None` if the question has no picture.
    pub fn of(
        runnable: &Runnable,
        variant: &Variant,
        screen: Screen,
    ) -> Result<Option<Still>, String> {
        let Some(before) = &variant.before else { return Ok(None) };
        let mut run = before.open(runnable.entry).map_err(|fault| runnable.describe(fault))?;
        Ok(Some(Still { scene: before.scene(&mut *run, screen), run }))
    }
}
