//! How a model admits its own mistakes without risking a panic in the page.

/// Marks a branch that only a mistake in the model can reach, and says what was expected. It panics
/// in tests, whose random walks and searches then find the mistake. A release has no code for it,
/// and goes on.
///
/// ```text
/// let Some(node) = self.node(id) else { return impossible!("a message goes to a node that exists") };
/// ```
#[macro_export]
macro_rules! impossible {
    ($expected:literal) => {
        debug_assert!(false, $expected)
    };
}
