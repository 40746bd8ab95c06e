//! The tests, a file for each part of the page.

mod accessibility;
mod algorithm;
mod article;
mod breaking;
mod cache;
mod calculator;
mod cancelling;
mod class;
mod clean_urls;
mod courses;
mod deploys;
mod designs;
mod drags;
mod effects;
mod embed;
mod embed_commands;
mod errors;
mod exam;
mod export;
mod fields;
mod figure_editor;
mod figure_files;
mod focus;
mod forms;
mod front;
mod harness;
mod host;
mod kafka;
mod keeping;
mod keyboard;
mod kits;
mod known_numbers;
mod lectures;
mod leftovers;
mod lessons;
mod loading;
mod my_work;
mod offline;
mod once;
mod own_figure;
mod own_lessons;
mod own_question;
mod own_settings;
mod own_simulation;
mod own_words;
mod package;
mod pastes;
mod pictures;
mod places;
mod plans;
mod played;
mod poster;
mod practice;
mod questions;
mod quorum;
mod revise;
mod ring;
mod run_marks;
mod saved;
mod second_press;
mod see_it_run;
mod shared_computer;
mod slide_files;
mod slides;
mod smoke;
mod storage;
mod store;
mod told;
mod topics;
mod touching;
mod tour;
mod transactions;
mod typing;
mod views;
mod walks;
mod what_if;

use std::fmt;

use anyhow::Result;
use moving_parts::explainers::{Entry, REGISTRY};

use crate::browser::Browser;
use crate::page::Page;

type Run = dyn Fn(&mut Page) -> Result<()> + Sync;

pub struct Test {
    pub name: String,
    /// The file that has the test.
    pub source: &'static str,
    pub run: Box<Run>,
    /// The browsers in which the test can run.
    pub on: &'static [Browser],
}

/// The error of a test that cannot run on this machine. It counts as a failure only with
/// `--require`.
#[derive(Debug)]
pub struct Skipped(pub String);

impl fmt::Display for Skipped {
    fn fmt(&self, to: &mut fmt::Formatter) -> fmt::Result {
        to.write_str(&self.0)
    }
}

impl std::error::Error for Skipped {}

/// Lists the functions of a file that are tests: `tests![loads]` in smoke.rs makes the test
/// `smoke::loads`. If a test can only run in some browsers, it names them:
/// `tests![loads on [Chromium, Firefox]]`.
macro_rules! tests {
    ($($run:ident $(on [$($browser:ident),*])?),* $(,)?) => {
        pub fn tests() -> Vec<crate::tests::Test> {
            vec![$(crate::tests::Test {
                name: format!(
                    "{}::{}",
                    module_path!().trim_start_matches("browser_tests::tests::"),
                    stringify!($run)
                ),
                source: file!(),
                run: Box::new($run),
                on: crate::tests::tests!(@on $([$($browser),*])?),
            }),*]
        }
    };
    (@on) => { crate::browser::ALL };
    (@on [$($browser:ident),*]) => { &[$(crate::browser::Browser::$browser),*] };
}
use tests;

/// Three representative explainers for browser tests: one with its diagram beside the main picture,
/// one with it under the play bar, and a calculator. The laws test every explainer without a
/// browser.
pub fn sample_explainers() -> impl Iterator<Item = &'static Entry> {
    REGISTRY.iter().filter(|entry| ["quorum", "kafka", "capacity"].contains(&entry.meta.slug))
}

/// All tests. Files with slow tests come first, so that parallel browsers finish at about the same
/// time.
pub fn all() -> impl Iterator<Item = Test> {
    [
        slides::tests,
        walks::tests,
        errors::tests,
        package::tests,
        places::tests,
        keyboard::tests,
        drags::tests,
        my_work::tests,
        keeping::tests,
        leftovers::tests,
        once::tests,
        shared_computer::tests,
        offline::tests,
        deploys::tests,
        saved::tests,
        lectures::tests,
        own_words::tests,
        clean_urls::tests,
        played::tests,
        told::tests,
        accessibility::tests,
        algorithm::tests,
        article::tests,
        run_marks::tests,
        cancelling::tests,
        second_press::tests,
        practice::tests,
        touching::tests,
        own_question::tests,
        own_settings::tests,
        own_simulation::tests,
        plans::tests,
        see_it_run::tests,
        kits::tests,
        storage::tests,
        transactions::tests,
        typing::tests,
        what_if::tests,
        questions::tests,
        known_numbers::tests,
        effects::tests,
        breaking::tests,
        designs::tests,
        forms::tests,
        tour::tests,
        fields::tests,
        pastes::tests,
        topics::tests,
        ring::tests,
        pictures::tests,
        lessons::tests,
        own_figure::tests,
        own_lessons::tests,
        poster::tests,
        courses::tests,
        revise::tests,
        class::tests,
        cache::tests,
        kafka::tests,
        embed::tests,
        embed_commands::tests,
        figure_editor::tests,
        figure_files::tests,
        front::tests,
        exam::tests,
        export::tests,
        slide_files::tests,
        store::tests,
        calculator::tests,
        quorum::tests,
        smoke::tests,
        loading::tests,
        harness::tests,
    ]
    .into_iter()
    .flat_map(|tests| tests())
}
