//! Where an embedded figure is hosted. The author uploads a copy of this site, or its single-file
//! build, and may type that copy's address, to which the figure's code then refers.

use super::inputs::{Heading, Mistake};
use super::state::{Editor, use_editor};
use crate::export::destinations::Form;
use crate::export::hosted::{self, Upload};
use crate::web::dom::storage::Store;
use crate::web::dom::{browser, site};
use leptos::prelude::*;

const STORAGE_KEY: &str = "moving-parts.figure-address";

/// What the author has to upload. A single file that is opened from disk and was built with `--url`
/// counts as the site at that URL.
pub fn needed_upload() -> Upload {
    let names_site =
        browser::page_address().starts_with("file:") && browser::exists("link[rel=canonical]");
    if site::is_single_file() && !names_site { Upload::SingleFile } else { Upload::Site }
}

pub fn stored_address() -> String {
    Store::Tab.get(STORAGE_KEY).unwrap_or_default()
}

/// This page. A file on a disk is expected at the root of the author's site.
fn default_page() -> String {
    let address = browser::public_address();
    if address.contains("://") { address } else { format!("/{address}") }
}

impl Editor {
    /// The page at the typed address, or why that is invalid. `None` if none is typed or needed.
    fn typed_page(self) -> Option<Result<String, &'static str>> {
        let typed = self.address.get();
        if typed.trim().is_empty() || self.form() == Form::File {
            None
        } else {
            Some(hosted::page(self.upload, &typed))
        }
    }

    /// Takes over the page to which a pasted code refers.
    pub fn take_address(self, page: &str) {
        if page == default_page() {
            self.set_address(String::new());
        } else if hosted::page(self.upload, page).is_ok() {
            self.set_address(page.into());
        }
    }

    fn set_address(self, typed: String) {
        Store::Tab.set(STORAGE_KEY, &typed);
        self.address.set(typed);
    }

    /// The page to which the figure's code refers.
    pub fn hosted_page(self) -> String {
        self.typed_page().and_then(Result::ok).unwrap_or_else(default_page)
    }

    pub fn address_mistake(self) -> Option<String> {
        self.typed_page()?.err().map(String::from)
    }

    /// Why the code will not work for readers.
    pub fn address_warning(self) -> Option<&'static str> {
        let is_path = !self.hosted_page().starts_with("http");
        let form = self.form();
        if form == Form::File {
            return None;
        }

        let is_link = matches!(form, Form::Address | Form::Markdown | Form::PictureAndLink);
        if is_link && is_path {
            return Some(
                "On another site, this link needs your copy’s full address: enter it under “Code”.",
            );
        }

        let is_reachable = is_path || site::is_public() || self.typed_page().is_some();
        if is_reachable {
            return None;
        }
        Some(
            "This site runs on your computer, so the figure works only for you. Enter your \
             copy’s address under “Code”.",
        )
    }

    /// What the author has to do with the code.
    pub fn advice(self) -> String {
        if self.can_have_poster() {
            return [self.destination().advice, self.poster_advice()].join(" ");
        }
        if self.form() != Form::SingleFile {
            return self.destination().advice.into();
        }
        let bytes =
            browser::of_page("data-bytes").and_then(|text| text.parse::<u32>().ok()).unwrap_or(0);
        let megabytes = sim::decimal::fixed(f64::from(bytes) / 1e6, 1);
        format!(
            "Publish this HTML file as {} (change that under “Code”), and paste the code as HTML. \
             Readers download its {megabytes} MB when they near the figure.",
            self.hosted_page()
        )
    }
}

#[component]
pub fn AddressField() -> impl IntoView {
    const TITLE: &str = "Address of your copy";

    let editor = use_editor();
    let (remark, placeholder) = match editor.upload {
        Upload::Site => {
            ("such as /figures/", default_page().trim_end_matches(|letter| letter != '/').into())
        }
        Upload::SingleFile => ("this file, once uploaded", default_page()),
    };
    let edit = move |event| {
        editor.set_address(event_target_value(&event));
        editor.status.set(String::new());
    };
    view! {
        <section hidden=move || editor.form() == Form::File>
            <Heading title=TITLE remark />
            <input
                class="text"
                id="hosted-address"
                aria-label=TITLE
                inputmode="url"
                autocapitalize="off"
                spellcheck="false"
                placeholder=placeholder
                value=editor.address.get_untracked()
                on:input=edit
            />
            <Mistake text=move || editor.address_mistake() />
        </section>
    }
}
