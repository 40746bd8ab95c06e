//! A step's controls as HTML, and the positions of sliders.

use super::{Html, Words, button, div, handle, tag};
use explainer::{Kind, PlainPlayer, SettingSpec};
use teaching::lesson::control::option_after;
use teaching::lesson::{Control, Input, SheetNumber};
use teaching::{Step, prose};

/// Choices whose labels have at most this many letters in all are a row of buttons. Others are a
/// drop-down list.
const SHORT_CHOICES: usize = 34;

/// One element for each of the step's controls, in their order, with the values of `run`.
pub fn controls(step: &Step, run: &dyn PlainPlayer) -> Html {
    these_controls(&step.controls, run)
}

/// Like `controls`, but only the first one.
pub fn first_control(step: &Step, run: &dyn PlainPlayer) -> Html {
    these_controls(step.controls.get(..1).unwrap_or_default(), run)
}

fn these_controls(controls: &[Control], run: &dyn PlainPlayer) -> Html {
    let numbered = |(index, each): (usize, &Control)| {
        control(each, run).data(handle::CONTROL, &format!("{index}"))
    };
    handle::CONTROLS.div().children(controls.iter().enumerate().map(numbered))
}

/// The element for one control: a slider, a choice, a button or a text field.
fn control(control: &Control, run: &dyn PlainPlayer) -> Html {
    let words = Words { run: Some(run), ..Words::default() };
    // In these closures, `usual` is the label to use if the step gives the control none.
    let label = |usual| if control.label.is_empty() { usual } else { &*control.label };
    let name = |usual| prose::plain(label(usual), &[]);
    let frame = |usual| {
        let class = format!("control {}", words.first_colour(&control.label));
        div(&class).child(tag("span").class("control-name").child(words.line(label(usual))))
    };
    let slider = |usual, [min, max, position]: [i64; 3], value: &str| {
        let input = handle::CONTROL_INPUT
            .html()
            .attr("type", "range")
            .attr("autocomplete", "off")
            .label(&name(usual));
        let input = input
            .attr("min", &min.to_string())
            .attr("max", &max.to_string())
            .attr("value", &position.to_string());
        frame(usual).child(tag("b").is(handle::CONTROL_VALUE).text(value)).child(input)
    };
    match control.input(run.schema()) {
        Ok(Input::Slider { index, spec }) => {
            let (min, max) = spec.range();
            let value = run.setting_value(index);
            slider(
                spec.label,
                [min, max, value].map(|number| to_slider(&spec, number)),
                &spec.show(value),
            )
        }
        Ok(Input::Stops(stops)) => {
            slider("", [0, stops.last() as i64, stops.own as i64], stops.label(stops.own))
        }
        Ok(Input::SheetNumber { name }) => {
            let Some(run) = run.extras() else { return tag("span") };
            let Ok(number) = SheetNumber::find(run, name) else { return tag("span") };
            let position = number.position_in(run).unwrap_or(0);
            let last = number.values.len() as i64 - 1;
            slider(name, [0, last, position as i64], &number.value_in(run))
        }
        Ok(Input::Choice { index, spec, options }) => frame(spec.label)
            .child(choice(&spec, &options, run.setting_value(index)).label(&name(spec.label))),
        Ok(Input::Toggle { index, options, .. }) => button("pill")
            .text(option_after(&options, run.setting_value(index)).map_or("", |(_, label)| label)),
        Ok(Input::Button { .. }) => button("pill").text(&name("")),
        Ok(Input::Text { .. }) => {
            let field = handle::CONTROL_INPUT
                .html()
                .class("text")
                .label(&name(""))
                .attr("placeholder", "Type here");
            let field = field
                .attr("autocomplete", "off")
                .attr("autocapitalize", "off")
                .attr("enterkeyhint", "go");
            frame("").child(
                div("own-words").child(field).child(handle::CONTROL_BUTTON.button().text("Go")),
            )
        }
        Ok(Input::Handles) => {
            const USUAL: &str = "Press a thing in the picture, or choose here";
            frame(USUAL).child(
                div("handles")
                    .child(handle::CONTROL_LIST.html().label(&name(USUAL)))
                    .child(handle::CONTROL_BUTTON.button().text("Do it")),
            )
        }
        // The page names the mistake above the step.
        Err(_) => tag("span"),
    }
}

/// The value that a control shows. `None` for a button or a text field.
pub fn value_of(control: &Control, run: &dyn PlainPlayer) -> Option<String> {
    match control.input(run.schema()).ok()? {
        Input::Slider { index, spec } => Some(spec.show(run.setting_value(index))),
        Input::Stops(stops) => Some(stops.label(stops.own).into()),
        Input::SheetNumber { name } => {
            let run = run.extras()?;
            Some(SheetNumber::find(run, name).ok()?.value_in(run))
        }
        Input::Choice { index, options, .. } => {
            let chosen = options.into_iter().find(|(value, _)| *value == run.setting_value(index));
            chosen.map(|(_, label)| label)
        }
        Input::Toggle { .. } | Input::Button { .. } | Input::Text { .. } | Input::Handles => None,
    }
}

fn choice(spec: &SettingSpec, options: &[(i64, String)], chosen: i64) -> Html {
    let letters: usize = options.iter().map(|(_, label)| label.len()).sum();
    if letters > SHORT_CHOICES {
        return handle::CONTROL_LIST.html().children(options.iter().map(|(value, label)| {
            let option = tag("option").flag("selected", *value == chosen);
            option.attr("value", &spec.write(*value)).text(label)
        }));
    }
    div("switch").attr("role", "group").children(options.iter().map(|(value, label)| {
        let option = button("").attr("aria-pressed", &(*value == chosen).to_string());
        option.data(handle::CONTROL_OPTION, &spec.write(*value)).text(label)
    }))
}

/// The number of positions of a logarithmic slider.
const SLIDER_STEPS: f64 = 400.0;

/// Converts a setting's value to a slider position.
pub fn to_slider(spec: &SettingSpec, value: i64) -> i64 {
    match spec.kind {
        Kind::Number { min, max, log: true, .. } => {
            let low = libm::log(min.max(1) as f64);
            let high = libm::log(max as f64);
            libm::round((libm::log(value.max(1) as f64) - low) / (high - low) * SLIDER_STEPS) as i64
        }
        _ => value / spec.scale(),
    }
}

/// The multiple to which `value` must be rounded to keep two significant digits.
pub fn rounding_step(value: i64) -> i64 {
    let mut step = 1;
    while value / step >= 100 {
        step *= 10;
    }
    step
}

/// Converts a slider position to a setting's value.
pub fn from_slider(spec: &SettingSpec, place: i64) -> i64 {
    match spec.kind {
        // No power of anything is 0, so the left end is the minimum itself.
        Kind::Number { min, log: true, .. } if place == 0 => min,
        Kind::Number { min, max, log: true, .. } => {
            let low = libm::log(min.max(1) as f64);
            let high = libm::log(max as f64);
            let value = libm::exp(low + place as f64 / SLIDER_STEPS * (high - low));
            // A logarithmic slider rounds to two significant digits, except at its minimum and
            // maximum.
            let step = rounding_step(value as i64) as f64;
            spec.clamp((libm::round(value / step) * step) as i64)
        }
        _ => spec.clamp(place * spec.scale()),
    }
}
