//! Shows how to apply a remedy that the failure search has found to a real system: configuration
//! lines to copy or links to the manual, followed by the remedy's cost and risk.

use crate::web::widgets::copy_button::CopyButton;
use explainer::faults::{Instruction, Recipe};
use leptos::prelude::*;

#[component]
pub fn RecipeCard(recipe: Recipe) -> impl IntoView {
    let lines = recipe.snippets().join("\n");
    let has_lines = !lines.is_empty();
    let Recipe { instructions, cost, risk } = recipe;
    view! {
        <div class="recipe">
            <div class="heading-row">
                <h3 class="kicker">"A remedy"</h3>
                {has_lines.then(|| view! { <CopyButton label="Copy the lines" text=lines /> })}
            </div>
            {instructions.into_iter().map(instruction_view).collect_view()}
            <p><b>"Cost: "</b> {cost}</p>
            <p><b class="no">"At worst: "</b> {risk}</p>
        </div>
    }
}

fn instruction_view(instruction: Instruction) -> AnyView {
    match instruction {
        Instruction::Lines(lines) => view! { <pre translate="no">{lines}</pre> }.into_any(),
        Instruction::Manual { text, url } => view! {
            <p>
                {text}
                " "
                <a href=url target="_blank" rel="noreferrer">"Read the manual, in a new tab ›"</a>
            </p>
        }
        .into_any(),
    }
}
