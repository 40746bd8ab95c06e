//! A question's settings, below the chart of the one that was touched last.

use crate::web::dom::browser;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::state::{PageState, use_page};
use crate::web::widgets::question_chart::{Charted, QuestionChart};
use crate::web::widgets::slider::bind_word_slider;
use leptos::prelude::*;
use leptos::{ev, html};
use questions::{Question, Scale, Setting, Stop};

/// The rows of a chart are on the page this long after its setting has been touched.
const ROWS_MS: u32 = 50;

/// A setting as the run has it now.
#[derive(Clone, Copy)]
struct Control {
    setting: &'static Setting,
    scale: Memo<Option<Scale>>,
}

impl Control {
    fn new(question: &'static Question, setting: &'static Setting) -> Control {
        let page = use_page();
        let scale = Memo::new(move |before: Option<&Option<Scale>>| {
            page.with(|state| {
                Scale::of(question, setting, state.edited_run(), before.and_then(Option::as_ref))
            })
        });
        Control { setting, scale }
    }

    /// The least height of its chart, in pixels.
    fn chart_height(&self) -> usize {
        /// The sentence, the axis or the heads of the columns, and the note.
        const TEXTS: usize = 156;
        const ROW: usize = 38;
        const CURVE: usize = 60;
        const LONE_CURVE: usize = 100;
        match self.scale.get_untracked().filter(Scale::is_choice) {
            Some(scale) => TEXTS + ROW * scale.stops.len(),
            None => TEXTS + LONE_CURVE.max(CURVE * self.setting.metrics().len()),
        }
    }
}

#[component]
pub fn Answer(question: &'static Question) -> impl IntoView {
    let page = use_page();
    let controls: Vec<_> =
        question.settings.iter().map(|setting| Control::new(question, setting)).collect();
    let with_chart: Vec<_> =
        controls.iter().copied().filter(|it| it.setting.is_charted()).collect();
    let height = with_chart.iter().map(Control::chart_height).max();
    let touched = State::new("");
    let charted = Memo::new(move |_| {
        let all = with_chart.iter().filter_map(|it| {
            Some(Charted { question, setting: it.setting, scale: it.scale.get()? })
        });
        let effective = all.filter(|it| page.with(|state| it.scale.has_effect(state.edited_run())));
        effective.min_by_key(|it| it.setting.key != touched.get())
    });
    let row = move |Control { setting, scale }| {
        let touch = move || {
            if setting.is_charted() {
                touched.set(setting.key);
            }
        };
        let is_charted = move || charted.get().is_some_and(|it| it.setting.key == setting.key);
        // The rows of a charted choice replace its list, so the list must be used before they come.
        let is_choice = move || scale.get_untracked().is_some_and(|scale| scale.is_choice());
        let touch_slider = move || {
            if !is_choice() {
                touch();
            }
        };
        let choose = move |_| {
            if is_choice() && setting.is_charted() {
                touch();
                browser::after_ms(ROWS_MS, || browser::focus(".chart-rows :checked"));
            }
        };
        view! {
            <div
                class="asked"
                data-key=setting.key
                data-charted=is_charted
                on:focusin=move |_| touch_slider()
                on:click=move |_| touch_slider()
                on:input=move |_| touch_slider()
                on:change=choose
            >
                <Remount on=scale let:scale>{scale.map(|scale| view! { <SettingControl scale /> })}</Remount>
            </div>
        }
    };
    view! {
        {height.map(|least_height_px| view! { <QuestionChart charted least_height_px /> })}
        {controls.into_iter().map(row).collect_view()}
    }
}

#[component]
fn SettingControl(scale: Scale) -> impl IntoView {
    let page = use_page();
    let Scale { label, stops, .. } = scale.clone();
    let is_choice = scale.is_choice();
    let scale = StoredValue::new(scale);
    let position = page.memo(move |state| {
        scale.try_read_value().and_then(|it| it.position(state.edited_run())).unwrap_or(0)
    });
    let is_idle = page.memo(move |state| {
        scale.try_read_value().is_some_and(|it| !it.has_effect(state.edited_run()))
    });
    let remark = move || if is_idle.get() { "has no effect here" } else { "" };
    let choose = move |position| {
        if let Some(scale) = scale.try_get_value() {
            page.update(|state| state.choose_stop(&scale, position));
        }
    };
    let name = label.clone();
    let control = if is_choice {
        view! { <Options name stops position is_idle choose /> }.into_any()
    } else {
        view! { <Track name stops position is_idle choose /> }.into_any()
    };
    view! {
        <label class="knob">
            <span><span class="asked-name">{label}</span> " " <small prop:textContent=remark /></span>
            {control}
        </label>
    }
}

#[component]
fn Track(
    name: String,
    stops: Vec<Stop>,
    position: Memo<usize>,
    is_idle: Memo<bool>,
    choose: impl Fn(usize) + 'static,
) -> impl IntoView {
    let page = use_page();
    let input = NodeRef::<html::Input>::new();
    let words = stops.into_iter().map(|stop| stop.label).collect();
    let word = bind_word_slider(input, words, move || position.get(), choose);
    // Each drag is one step of Undo.
    let begin_drag = move |_| page.update(PageState::end_series);
    view! {
        <b prop:textContent=word />
        <input type="range" aria-label=name disabled=is_idle node_ref=input on:pointerdown=begin_drag />
    }
}

#[component]
fn Options(
    name: String,
    stops: Vec<Stop>,
    position: Memo<usize>,
    is_idle: Memo<bool>,
    choose: impl Fn(usize) + 'static,
) -> impl IntoView {
    let page = use_page();
    let option = move |(index, stop): (usize, Stop)| {
        view! { <option value=index.to_string() prop:selected=move || position.get() == index>{stop.label}</option> }
    };
    let on_change = move |event: ev::Event| {
        choose(event_target_value(&event).parse().unwrap_or(0));
        page.update(PageState::end_series);
    };
    view! {
        <select aria-label=name disabled=is_idle on:change=on_change>
            {stops.into_iter().enumerate().map(option).collect_view()}
        </select>
    }
}
