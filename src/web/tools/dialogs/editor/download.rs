//! The download with which an author publishes a figure from the single file: a zip archive with
//! one folder, which has the program for the figure's topics, its poster and its code.

use super::state::Editor;
use crate::export::destinations::Form;
use crate::export::hosted::{self, Upload};
use crate::export::zip;
use crate::web::dom::owned::Tasks;
use crate::web::dom::{download, hosting};
use gloo_timers::future::TimeoutFuture;
use js_sys::{Array, Uint8Array};
use leptos::prelude::untrack;

/// How often the download asks whether the figure's heights have been measured.
const POLL_MS: u32 = 50;

impl Editor {
    /// Whether the figure's code refers to files that the author has to download and publish.
    pub fn needs_download(self) -> bool {
        matches!(self.upload, Upload::Download(_)) && self.form() != Form::File
    }

    /// What the author has to do with the download. Earlier posts need the folder's older files.
    pub fn download_advice(self) -> String {
        let folder = self.hosted_folder();
        let is_outdated = self.draft.get().poster.is_some() && self.placeholder().poster.is_none();
        if self.can_have_poster() && is_outdated {
            return format!(
                "The figure has changed. Download it again, and add the files in its folder to \
                 {folder}."
            );
        }
        format!(
            "Download the figure, and add the files in its folder to {folder} on your site. Keep \
             what is already there."
        )
    }

    /// `tasks` end with the editor.
    pub fn download(self, tasks: Tasks) {
        self.status.set("Preparing the download…".into());
        tasks.spawn(async move {
            let status = match self.archive().await {
                Ok(archive) => {
                    let stem = untrack(|| self.file_stem());
                    download::save(&stem, ".zip", "application/zip", &archive)
                }
                Err(why) => why,
            };
            self.status.set(status);
        });
    }

    async fn archive(self) -> Result<Vec<u8>, String> {
        let poster = untrack(|| self.poster_file());
        let mut svg = None;
        if untrack(|| self.can_have_poster()) {
            svg = untrack(|| self.poster_svg()).await;
        }
        while untrack(|| self.is_measuring()) {
            TimeoutFuture::new(POLL_MS).await;
        }
        if untrack(|| self.version()) != poster.version {
            return Err("The figure has changed meanwhile. Download it again.".into());
        }

        let mut files = program_files(&untrack(|| self.topics()))
            .ok_or("The files of this figure could not be read.")?;
        if let Some(svg) = svg {
            files.push((poster.file.clone(), svg.into_bytes()));
            self.edit(&|draft| draft.poster = Some(poster.clone()));
        }
        // Only now does the code name the poster.
        let code = untrack(|| self.code()) + "\n";
        files.push((poster.file.replace(".svg", ".txt"), code.into_bytes()));

        for (name, _) in &mut files {
            *name = format!("{}/{name}", hosted::FOLDER);
        }
        zip::write(&files)
    }
}

/// The page, scripts and modules for figures of these topics.
fn program_files(topics: &str) -> Option<Vec<zip::File>> {
    let file = |pair| {
        let pair = Array::from(&pair);
        Some((pair.get(0).as_string()?, Uint8Array::new(&pair.get(1)).to_vec()))
    };
    Array::from(&hosting::call("figureFolder", &topics.into())?).iter().map(file).collect()
}
