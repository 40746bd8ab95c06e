//! What fills the window. No screen knows another.

pub mod article;
pub mod classroom;
pub mod embed;
pub mod exam;
pub mod explore;
pub mod front;
pub mod practice;
pub mod revise;
