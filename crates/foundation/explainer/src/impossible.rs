//! An assertion for simulation code that fails in tests, but cannot make the web page panic.

/// Marks a branch that only a bug in the model can reach, and says what was expected. It panics in
/// debug builds, so that randomised tests find the bug. A release build has no code for it, and
/// continues.
///
/// ```text
/// let Some(node) = self.node(id) else {
///     return impossible!("a message goes to a node that exists");
/// };
/// ```
#[macro_export]
macro_rules! impossible {
    ($expected:literal) => {
        debug_assert!(false, $expected)
    };
}
