//! How components find the state of their page or figure.

use super::PageContext;
use leptos::prelude::*;

/// Provides the state to everything under the current owner. Each figure needs an owner of its own,
/// which the children of `<Lazy>`, `<Remount>` and `Bound::mount` have.
pub fn provide_page(page: PageContext) {
    provide_context(page);
}

/// Call it in the body of a component. Timers and tasks have no context.
pub fn use_page() -> PageContext {
    expect_context()
}
