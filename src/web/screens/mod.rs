//! The screens, each of which fills the whole window. `app` chooses one for each URL, and no screen
//! may import another.

pub mod article;
pub mod classroom;
pub mod embed;
pub mod exam;
pub mod explore;
pub mod front;
pub mod practice;
pub mod revise;
