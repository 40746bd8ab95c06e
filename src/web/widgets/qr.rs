//! QR codes. They are dark on light in both themes, because not every camera reads light on dark.

use draw::qr::{Modules, QUIET};
use leptos::prelude::*;

/// The squares of an address's QR code, or the reason why it has none.
pub fn encode(address: &str) -> Result<Modules, &'static str> {
    if !address.starts_with("http") {
        return Err(
            "This page is a file on this computer, so a phone cannot open it with a QR code.",
        );
    }
    let too_long = "The link is too long for a QR code that a phone can read. Links to runs with \
                    fewer actions are shorter, and so are links to lessons.";
    Modules::of(address).ok_or(too_long)
}

/// The QR code of an address, or a paragraph that says why it has none.
#[component]
pub fn QrCode(address: String) -> impl IntoView {
    match encode(&address) {
        Ok(modules) => view! { <QrPicture modules /> }.into_any(),
        Err(why) => view! { <p>{why}</p> }.into_any(),
    }
}

#[component]
pub fn QrPicture(modules: Modules) -> impl IntoView {
    let side = modules.side + 2 * QUIET;
    let view_box = format!("0 0 {side} {side}");
    view! {
        <svg
            viewBox=view_box
            shape-rendering="crispEdges"
            class="qr"
            role="img"
            aria-label="QR code of the link"
        >
            <rect width=side height=side fill="#fff" />
            <path d=modules.path() fill="#000" />
        </svg>
    }
}
