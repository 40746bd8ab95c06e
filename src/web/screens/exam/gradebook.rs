//! The form that saves a class's marks as a CSV file for the gradebook of Moodle or Canvas.

use super::marks::ClassMarks;
use super::{save, sentence};
use crate::exam::account::Platform;
use crate::exam::gradebook;
use crate::web::dom::browser;
use crate::web::dom::signal::State;
use leptos::prelude::*;
use std::rc::Rc;

fn how_to_import(platform: Platform) -> &'static str {
    match platform {
        Platform::Moodle => {
            "Enable “Offline grading worksheet” in the assignment, and upload the file there with \
             Moodle set to English. It replaces earlier grades. Count the students on Moodle’s \
             confirmation page: it omits a grade that is unchanged, locked, above the maximum, or \
             edited after you saved the file. Not for scales or group submissions."
        }
        Platform::Canvas => {
            "Import the file in the Gradebook. Its column has this homework’s title."
        }
    }
}

#[component]
pub fn GradebookExport(platform: Platform, marks: Rc<ClassMarks>) -> impl IntoView {
    let cautions = gradebook::cautions(platform, &marks.rows).join(" ");
    let suggested = gradebook::suggested_points(platform, marks.exam.exercises.len());
    let typed = State::new(suggested.map(|points| points.to_string()).unwrap_or_default());
    let status = State::new(String::new());
    let export = move |_| {
        let title = marks.exam.heading();
        status.set(match gradebook::read_points(&typed.get_untracked()) {
            Ok(points) => {
                let csv = gradebook::csv(platform, title, points, &marks.rows, browser::clock_s());
                save(title, &format!("-{}.csv", platform.name()), "text/csv", csv.as_bytes())
            }
            Err(why) => sentence(&why),
        });
    };
    view! {
        <section class="exam-gradebook">
            <div class="exam-row">
                <label>
                    {format!("Maximum grade in {}", platform.name())}
                    <input
                        class="text"
                        inputmode="numeric"
                        placeholder="As in the assignment’s settings"
                        value=typed.get_untracked()
                        on:input=move |event| _ = typed.set(event_target_value(&event))
                    />
                </label>
                <button type="button" on:click=export>
                    {format!("Save for {}", platform.name())}
                </button>
            </div>
            <p prop:textContent=cautions />
            <small>{how_to_import(platform)}</small>
            <p role="status" prop:textContent=move || status.get() />
        </section>
    }
}
