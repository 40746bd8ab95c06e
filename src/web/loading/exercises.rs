//! Loads the exercises and their style sheet. Only the practice, revision and exam screens need
//! them.

use super::{Missing, load_style};
use crate::web::dom::browser;
use practice::Exercise;
use std::sync::OnceLock;
use teaching::lesson::library::is_bundle;

/// Loads the built-in exercises and their style sheet, the first time that it is called.
pub async fn load_exercises() -> Result<&'static [Exercise], Missing> {
    static EXERCISES: OnceLock<Vec<Exercise>> = OnceLock::new();
    if let Some(exercises) = EXERCISES.get() {
        return Ok(exercises);
    }

    // The request starts here, so the two files download in parallel.
    let file = browser::meta("exercises").unwrap_or_else(|| "lessons/exercises.txt".into());
    let request = browser::text_of(&file);
    load_style("practice-style").await?;

    let text = request.await.filter(|text| is_bundle(text)).ok_or(Missing)?;
    let exercises = practice::library::read(&text).map_err(|_| Missing)?;
    Ok(EXERCISES.get_or_init(|| exercises))
}
