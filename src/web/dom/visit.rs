//! Values that outlive a screen and last until the page is closed, such as a draft to which the
//! user may come back.

use leptos::prelude::*;

thread_local! {
    /// Timers and tasks have no current owner through which they could find this one.
    static VISIT: Owner = Owner::default();
}

/// The app's only value of type `T`. It is provided on first use, because the root component would
/// otherwise need the code of every lazy module.
pub fn use_visit<T: Default + 'static>() -> StoredValue<T, LocalStorage> {
    VISIT.with(Owner::clone).with(|| {
        use_context().unwrap_or_else(|| {
            let value = StoredValue::new_local(T::default());
            provide_context(value);
            value
        })
    })
}
