//! The part of Explore's side column that answers a prepared question: a chart, and below it a
//! control for each of the question's settings.
//!
//! The chart shows how the result depends on one setting, the one that the reader touched last. A
//! setting's `Scale` lists the values that its control offers, each of which is a `Stop`.

use crate::state::explore::asking;
use crate::web::dom::browser;
use crate::web::dom::remount::Remount;
use crate::web::state::{PageState, use_page};
use crate::web::widgets::field::bind_value;
use crate::web::widgets::question_chart::{Charted, QuestionChart, with_bold_spans};
use crate::web::widgets::slider::bind_word_slider;
use leptos::prelude::*;
use leptos::{ev, html};
use questions::{Question, Scale, Setting, Stop};

/// How long it may take until a chart's rows are in the page, after its setting has been touched.
const ROWS_MS: u32 = 50;

/// One of the question's settings, with the values that it can take in the current run.
#[derive(Clone, Copy)]
struct Control {
    setting: &'static Setting,
    scale: Memo<Option<Scale>>,
}

impl Control {
    fn new(question: &'static Question, setting: &'static Setting) -> Control {
        let scale =
            use_page().memo(move |state| Scale::of(question, setting, state.edited_extras()?));
        Control { setting, scale }
    }

    /// The least height of its chart, in pixels.
    fn chart_height(&self) -> usize {
        /// The sentence, the axis or the heads of the columns, and the note.
        const TEXTS: usize = 156;
        /// A choice has one row for each option. Any other setting has a curve for each metric.
        const ROW: usize = 38;
        const CURVE: usize = 72;
        const LONE_CURVE: usize = 120;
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
    let (charted, chart) = chart(question, &controls);
    let note = page.input_memo(move |state| {
        let has_chart = question.charted_settings().next().is_some();
        state.extras().filter(|_| !has_chart).map(|run| question.note_for(run)).unwrap_or_default()
    });
    let has_conclusion = question.conclusion.is_some() && !page.with_untracked(has_notepad);
    let row = move |control| view! { <SettingRow control charted /> };
    view! {
        {chart}
        {has_conclusion.then(|| view! { <Conclusion question /> })}
        {controls.into_iter().map(row).collect_view()}
        <p class="asked-note" prop:textContent=note />
    }
}

/// A calculator has either its notepad or a chart beside the picture.
pub fn has_notepad(state: &PageState) -> bool {
    let has_chart = state.question().is_some_and(|it| it.charted_settings().next().is_some());
    state.has_worksheet() && !has_chart
}

/// The conclusion above the picture, because a notepad pushes the side column out of sight.
#[component]
pub fn ConclusionInCard() -> impl IntoView {
    let question = use_page().memo(|state| state.question().filter(|it| it.conclusion.is_some()));
    view! {
        <Remount on=question let:question>
            {question.map(|question| view! { <Conclusion question /> })}
        </Remount>
    }
}

/// The sentence that the topic computes from the whole run. It stays during a replay.
#[component]
fn Conclusion(question: &'static Question) -> impl IntoView {
    let page = use_page();
    let text = Memo::new(move |before: Option<&String>| {
        let computed = page.with_input(|state| {
            if state.runs.is_busy() { None } else { question.conclusion_for(state.extras()?) }
        });
        computed.or_else(|| before.cloned()).unwrap_or_default()
    });
    let is_busy = page.memo(|state| state.runs.is_busy().to_string());
    view! {
        <h2 class="conclusion" aria-live="polite" aria-busy=is_busy>
            <Remount on=text children=with_bold_spans />
        </h2>
    }
}

/// The chart of a link's question, if the link's run is not one of that question's.
#[component]
pub fn ChartOfLink() -> impl IntoView {
    let question = use_page().memo(PageState::charted_question);
    let of_question = |question: &'static Question| {
        let controls: Vec<_> =
            question.settings.iter().map(|it| Control::new(question, it)).collect();
        chart(question, &controls).1
    };
    view! {
        <div class="contents">
            <Remount on=question let:question>{question.map(of_question)}</Remount>
        </div>
    }
}

/// The setting that the chart varies, and the chart.
fn chart(
    question: &'static Question,
    controls: &[Control],
) -> (Memo<Option<Charted>>, impl IntoView + use<>) {
    let page = use_page();
    let with_chart: Vec<_> =
        controls.iter().copied().filter(|control| control.setting.is_charted()).collect();
    // The tallest chart decides, so that the controls do not move when the chart changes.
    let height = with_chart.iter().map(Control::chart_height).max();

    let touched = page.memo(asking::charted_key);
    let charted = Memo::new(move |_| {
        let effective = with_chart
            .iter()
            .filter_map(|&Control { setting, scale }| {
                Some(Charted { question, setting, scale: scale.get()? })
            })
            .filter(|chart| page.with(|state| has_effect(&chart.scale, state)));
        // `false` is less than `true`, so this finds the touched setting, or else the first.
        effective.min_by_key(|chart| chart.setting.key != touched.get())
    });
    (charted, height.map(|least_height_px| view! { <QuestionChart charted least_height_px /> }))
}

/// A setting's control. Using it makes the chart show this setting.
#[component]
fn SettingRow(control: Control, charted: Memo<Option<Charted>>) -> impl IntoView {
    let page = use_page();
    let Control { setting, scale } = control;
    let is_charted = move || charted.get().is_some_and(|chart| chart.setting.key == setting.key);
    let is_choice = move || scale.get_untracked().is_some_and(|scale| scale.is_choice());

    // A slider gets the chart at the first touch. A drop-down list gets it only after a choice,
    // because its chart has a row for each option, and replaces the list.
    let touch_slider = move || {
        if !is_choice() && setting.is_charted() {
            page.update(|state| asking::chart_by(state, setting.key));
        }
    };
    let choose = move |_| {
        if is_choice() && setting.is_charted() {
            page.update(|state| asking::chart_by(state, setting.key));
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
            <Show when=move || scale.with(Option::is_some)>
                <SettingControl scale />
            </Show>
        </div>
    }
}

/// A setting's name, with a drop-down list, or with a field and a slider. `position` is the index of
/// the current stop.
#[component]
fn SettingControl(scale: Memo<Option<Scale>>) -> impl IntoView {
    let page = use_page();
    let position = page.memo(move |state| {
        scale.get().and_then(|it| it.position(state.edited_extras()?)).unwrap_or(0)
    });
    let is_idle = page.memo(move |state| scale.get().is_some_and(|it| !has_effect(&it, state)));
    let remark = move || if is_idle.get() { "has no effect here" } else { "" };
    let name = Memo::new(move |_| scale.get().map(|scale| scale.label).unwrap_or_default());
    let stops = Memo::new(move |_| scale.get().map(|scale| scale.stops).unwrap_or_default());
    let choose = move |position| {
        if let Some(scale) = scale.try_get_untracked().flatten() {
            page.update(|state| asking::choose_stop(state, &scale, position));
        }
    };
    // A typed value adds a stop, and the next move takes it away. The field and the slider stay
    // meanwhile, and so keep the focus and the drag.
    let control = if scale.get_untracked()?.is_choice() {
        let list = move |stops| view! { <DropDown name stops position is_idle choose /> };
        view! { <Remount on=stops children=list /> }.into_any()
    } else {
        view! {
            <Field scale position is_idle />
            <div class="track"><Slider name stops position is_idle choose /></div>
        }
        .into_any()
    };
    Some(view! {
        <div class="knob">
            <span>
                <span class="asked-name" prop:textContent=name /> " " <small prop:textContent=remark />
            </span>
            {control}
        </div>
    })
}

#[component]
fn Field(scale: Memo<Option<Scale>>, position: Memo<usize>, is_idle: Memo<bool>) -> impl IntoView {
    let page = use_page();
    let field = NodeRef::new();
    let value = move || {
        let stop = scale.get().and_then(|scale| scale.stops.into_iter().nth(position.get()));
        stop.map(|stop| stop.label).unwrap_or_default()
    };
    let commit = move |text: String| {
        let Some(scale) = scale.get_untracked() else { return };
        page.update(|state| asking::type_value(state, &scale, &text));
    };
    bind_value(field, value, commit);
    let longest = move || {
        let stops = scale.get().map(|scale| scale.stops).unwrap_or_default();
        stops.iter().map(|stop| stop.label.chars().count()).max().unwrap_or(0).to_string()
    };
    view! {
        <input
            class="text"
            aria-label=move || scale.get().map(|scale| format!("{}, to type", scale.label))
            autocapitalize="off"
            spellcheck="false"
            style=("--characters", longest)
            disabled=is_idle
            node_ref=field
        />
    }
}

#[component]
fn Slider(
    name: Memo<String>,
    stops: Memo<Vec<Stop>>,
    position: Memo<usize>,
    is_idle: Memo<bool>,
    choose: impl Fn(usize) + 'static,
) -> impl IntoView {
    let page = use_page();
    let input = NodeRef::<html::Input>::new();
    let labels = move || stops.get().into_iter().map(|stop| stop.label).collect();
    bind_word_slider(input, labels, move || position.get(), choose);
    // Each drag is one step of Undo.
    let begin_drag = move |_| page.update(PageState::end_series);
    view! {
        <input
            type="range"
            aria-label=name
            disabled=is_idle
            node_ref=input
            on:pointerdown=begin_drag
        />
    }
}

#[component]
fn DropDown(
    name: Memo<String>,
    stops: Vec<Stop>,
    position: Memo<usize>,
    is_idle: Memo<bool>,
    choose: impl Fn(usize) + 'static,
) -> impl IntoView {
    let page = use_page();
    let option = move |(index, stop): (usize, Stop)| {
        let is_selected = move || position.get() == index;
        view! { <option value=index.to_string() prop:selected=is_selected>{stop.label}</option> }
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

fn has_effect(scale: &Scale, state: &PageState) -> bool {
    state.edited_extras().is_some_and(|run| scale.has_effect(run))
}
