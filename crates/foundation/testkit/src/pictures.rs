//! The invariants for pictures in the places where readers see them. Each picture is drawn once,
//! for all of these:
//!
//! - It has room for every label that it needs.
//! - While it stands still, no line crosses a label.
//! - A step's first and last picture fit their place and can be read.

use crate::screen::fault;
use crate::steps::{LessonStep, steps};
use crate::tier;
use draw::legible::obstructed_texts;
use draw::scene::Scene;
use explainer::{Parts, Registration, View};
use std::collections::BTreeMap;
use teaching::snapshots::{self, Screen};

const EXPLORE_SCREENS: [Screen; 3] = [Screen::EXPLORE_PHONE, Screen::POST, Screen::EXPLORE];
/// At how many moments a step's run is looked at, with its start and its end.
const MOMENTS: u64 = 5;
const MOST_REPORTED: usize = 60;

#[derive(Clone, Copy, PartialEq)]
enum Moment {
    /// The picture stands still while the reader reads.
    AtRest,
    /// Something may pass over a label.
    InMotion,
}

/// Each fault once, with the places at which it occurs.
#[derive(Default)]
struct Failures(BTreeMap<String, Vec<String>>);

impl Failures {
    fn add(&mut self, faults: impl IntoIterator<Item = String>, place: &str) {
        for fault in faults {
            self.0.entry(fault).or_default().push(place.into());
        }
    }

    fn check_labels(&mut self, scene: &Scene, moment: Moment, place: &str) {
        let needed = scene.left_out().filter(|label| !label.is_optional);
        self.add(needed.map(|label| format!("“{}” has no room", label.words)), place);
        if moment == Moment::AtRest {
            self.add(obstructed_texts(scene), place);
        }
    }

    fn check_step(&mut self, at: &LessonStep) {
        let mut player = at.begun();
        let start = player.now();
        let end = at.step.end().max(player.now());
        let desk = if at.step.charts.is_empty() { Screen::DESK } else { Screen::OVER_CHART };
        let last = if end == start { 0 } else { MOMENTS - 1 };
        for nth in 0..=last {
            player.seek(start + (end - start) * nth / (MOMENTS - 1));
            let moment = if nth == 0 || nth == last { Moment::AtRest } else { Moment::InMotion };
            let place =
                |screen: Screen| format!("{}-{} at {nth}/{}", at.name(), screen.name, MOMENTS - 1);
            for screen in [desk, Screen::PHONE, Screen::POST, Screen::PROJECTOR] {
                let scene = snapshots::of_step(&mut *player, at.step, screen);
                self.check_labels(&scene, moment, &place(screen));
                if moment == Moment::AtRest {
                    self.add(fault(&scene, screen), &place(screen));
                }
            }
            if moment == Moment::AtRest {
                for screen in [Screen::in_article(at.step), Screen::ARTICLE_PHONE] {
                    let scene = snapshots::of_step(&mut *player, at.step, screen);
                    self.add(fault(&scene, screen), &place(screen));
                    if at.step.is_in_article() {
                        self.check_labels(&scene, moment, &place(screen));
                    }
                }
            }
        }
    }

    fn check_explore(&mut self, topic: &Registration) {
        let mut player = snapshots::first_view(topic.entry);
        let start = player.now();
        let end = player.end().max(player.now());
        for nth in 0..MOMENTS {
            player.seek(start + (end - start) * nth / (MOMENTS - 1));
            for screen in EXPLORE_SCREENS {
                let place = format!("explore-{} at {nth}/{}", screen.name, MOMENTS - 1);
                let first = View { parts: player.first_parts(), ..screen.view() };
                let moment = if nth == 0 { Moment::AtRest } else { Moment::InMotion };
                self.check_labels(&player.scene(&first), moment, &place);
                let with_all_parts =
                    player.scene(&View { parts: Parts::ALL.with_buttons(player.parts()), ..first });
                self.check_labels(&with_all_parts, Moment::InMotion, &(place + " with all parts"));
            }
        }
    }
}

pub fn every_picture_fits_and_has_its_labels_clear(topic: &Registration) {
    let mut faults = Failures::default();
    tier::sample(steps(topic)).for_each(|at| faults.check_step(&at));
    faults.check_explore(topic);
    let line = |(fault, places): (&String, &Vec<String>)| {
        format!(
            "{fault}\n    {} times, first in {}\n",
            places.len(),
            places[..places.len().min(3)].join("; ")
        )
    };
    let lines: String = faults.0.iter().take(MOST_REPORTED).map(line).collect();
    assert!(
        faults.0.is_empty(),
        "{} faults (docs/pictures.md says how to mend them):\n{lines}",
        faults.0.len()
    );
}
