//! Where an embedded figure is hosted. The author uploads a copy of this site, or the folder that
//! the single file gives as a download, and may type its address, to which the figure's code refers.

use super::inputs::{Heading, Mistake};
use super::state::{Editor, use_editor};
use crate::export::destinations::Form;
use crate::export::hosted::{self, Upload};
use crate::web::dom::storage::Store;
use crate::web::dom::{browser, hosting, site};
use leptos::prelude::*;
use wasm_bindgen::JsValue;

const STORAGE_KEY: &str = "moving-parts.figure-address";

/// What the author has to upload. A single file that is opened from disk and was built with `--url`
/// counts as the site at that URL.
pub fn needed_upload() -> Upload {
    let names_site =
        browser::page_address().starts_with("file:") && browser::exists("link[rel=canonical]");
    match hosting::call("pageName", &JsValue::NULL).and_then(|name| name.as_string()) {
        Some(page) if !names_site => Upload::Download(page.leak()),
        _ => Upload::Site,
    }
}

pub fn stored_address() -> String {
    Store::Tab.get(STORAGE_KEY).unwrap_or_default()
}

impl Editor {
    /// This page. A download's folder is expected at the root of the author's site.
    fn default_page(self) -> String {
        match self.upload {
            Upload::Site => browser::public_address(),
            Upload::Download(page) => format!("/{}/{page}", hosted::FOLDER),
        }
    }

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
        if page == self.default_page() {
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
        self.typed_page().and_then(Result::ok).unwrap_or_else(|| self.default_page())
    }

    /// The address of that page's folder, with a slash at its end.
    pub fn hosted_folder(self) -> String {
        hosted::folder_of(&self.hosted_page()).into()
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
        let advice = self.destination().advice;
        if self.needs_download() {
            format!("{} {advice}", self.download_advice())
        } else if self.can_have_poster() {
            format!("{advice} {}", self.poster_advice())
        } else {
            advice.into()
        }
    }
}

#[component]
pub fn AddressField() -> impl IntoView {
    const TITLE: &str = "Address of your copy";

    let editor = use_editor();
    let remark = match editor.upload {
        Upload::Site => "such as /figures/",
        Upload::Download(_) => "the downloaded folder, once published",
    };
    let placeholder = hosted::folder_of(&editor.default_page()).to_string();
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
