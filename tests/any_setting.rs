//! What the page shows must be true at the reader's settings, and not only at the author's.
//!
//! Every question and every figure of an article is tried with random settings and actions.
//! `DRAWS=20` tries each of them 20 times, `DRAW_SEED=7` draws other cases, and
//! `DRAW_TOPICS=kafka,raft` leaves out the other topics.

use explainer::{Entry, Kind, Player, SettingSpec};
use moving_parts::explainers::REGISTRY;
use moving_parts::state::PageState;
use moving_parts::state::explore::demonstration;
use moving_parts::state::explore::story;
use moving_parts::state::steps::attempt;
use moving_parts::state::steps::run_on;
use moving_parts::state::steps::run_on::{StepResult, awaited_results};
use moving_parts::state::tests::open;
use questions::{Plan, Question, Scale, roles};
use sim::random::{Stream, stream};
use teaching::lesson::{Input, Outline, Variation};
use teaching::{Lesson, Step, handout};
use testkit::tier;

/// A drawn number is at most this many times the author's, so that the runs stay quick.
const MOST_GROWTH: i64 = 5;

fn variable(name: &str, default: u64) -> u64 {
    std::env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(default)
}

fn topics() -> impl Iterator<Item = &'static Entry> {
    let wanted = std::env::var("DRAW_TOPICS").ok();
    REGISTRY.iter().filter(move |entry| {
        wanted.as_ref().is_none_or(|list| list.split(',').any(|slug| slug == entry.meta.slug))
    })
}

/// A stream for each trial of the question or figure with this address.
fn draws(address: &str) -> impl Iterator<Item = Stream> {
    let seed = variable("DRAW_SEED", 1);
    (0..variable("DRAWS", 1)).map(move |draw| stream(seed, &format!("{address} {draw}")))
}

fn pick<T: Clone>(random: &mut Stream, items: &[T]) -> Option<T> {
    items.get(random.below(items.len().max(1) as u32) as usize).cloned()
}

/// Another legal value: any option, the lowest number, or one near the present one.
fn other_value(random: &mut Stream, spec: &SettingSpec, present: i64) -> Option<i64> {
    let (min, max) = spec.range();
    let mut values = match spec.kind {
        Kind::Choice(_) => (min..=max).collect(),
        Kind::Number { .. } => {
            let large = present.max(2).saturating_mul(MOST_GROWTH);
            vec![min, present / 2, present - 1, present + 1, present.saturating_mul(2), large]
        }
    };
    values.iter_mut().for_each(|value| *value = spec.clamp(*value));
    values.retain(|value| *value != present);
    pick(random, &values)
}

fn change_a_setting(random: &mut Stream, state: &mut PageState) {
    let run = state.extras().unwrap();
    let effective: Vec<_> = (0..run.schema().len()).filter(|it| run.setting_matters(*it)).collect();
    let main: Vec<_> = effective.iter().copied().filter(|it| !run.is_setting_folded(*it)).collect();
    let offered = if random.below(3) == 0 || main.is_empty() { effective } else { main };
    let Some(index) = pick(random, &offered) else { return };
    let spec = run.schema()[index].limited_to(run.setting_limit(index));
    if let Some(value) = other_value(random, &spec, run.setting_value(index)) {
        demonstration::choose_setting(state, index, value);
        state.end_series();
    }
}

fn press_a_button(random: &mut Stream, state: &mut PageState) {
    state.pause_at(state.runs.now() + u64::from(random.below(3)) * state.pace());
    if let Some(button) = pick(random, &state.run().action_buttons()) {
        state.act(&button.act);
        // A topic may offer a button in order to explain why it is impossible.
        state.messages.clear();
    }
}

fn assert_no_faults(faults: &[String]) {
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

fn settings_of(run: &dyn Player) -> Vec<i64> {
    (0..run.schema().len()).map(|index| run.setting_value(index)).collect()
}

/// The main button is not refused, and takes nothing away without saying so.
fn story_faults(question: &Question, state: &mut PageState) -> Vec<String> {
    let Some(story) = &question.story else { return Vec::new() };
    let earlier = question.without_setup(&state.link().actions);
    let settings = settings_of(state.extras().unwrap());
    let before = link::write(&state.address());
    story::play_story(state);

    let mut faults: Vec<_> =
        state.messages.all().iter().map(|it| format!("{}: {}", it.part, it.why)).collect();
    let has_actions = !question.without_setup(&story.link.actions).is_empty();
    if has_actions && !question.is_story_in(state.extras().unwrap()) {
        faults.push("the story is missing".into());
    }
    let keeps_actions = earlier.iter().all(|action| state.link().actions.contains(action));
    let keeps_settings =
        settings == settings_of(state.extras().unwrap()) || !story.link.parts.is_empty();
    match story::overruled_notice(state) {
        // A role or a shorter story may make this unnecessary.
        Some(notice) => println!("{before}\n    {notice}"),
        None if keeps_actions && keeps_settings => {}
        None => faults.push(format!("the story silently changes {before}")),
    }
    faults
}

/// Each number at a chart's dot is the picture's, once the picture has played to its end.
fn chart_faults(question: &'static Question, state: &mut PageState) -> Vec<String> {
    if question.story.is_some() || question.run.play {
        state.pause_at(state.runs.end());
    }
    let entry = state.topic.entry().unwrap();
    handout::refine(&mut **state.runs.first_mut());
    let run = state.extras().unwrap();

    let mut faults = Vec::new();
    for setting in question.charted_settings() {
        let scale = Scale::of(question, setting, run, None);
        let Some(plan) = scale.and_then(|scale| Plan::new(question, setting, scale, run)) else {
            continue;
        };
        let Some(dot) = plan.scale.dot(run) else { continue };
        for (metric, trial) in plan.trials_at(dot).filter(|(it, _)| setting.is_of_picture(it)) {
            let (mut charted, refusals) = roles::open(entry, &trial.link(entry, 0));
            handout::refine(&mut *charted);
            let shown = |run: &dyn Player| Some(metric.unit.show(trial.read(run)?.value?));
            let in_chart = if refusals.is_empty() { shown(&*charted) } else { None };
            let in_picture = shown(run);
            if in_picture.is_some() && in_chart != in_picture {
                let name = metric.name;
                faults
                    .push(format!("“{name}”: the chart has {in_chart:?}, the run {in_picture:?}"));
            }
        }
    }
    faults
}

#[test]
fn every_question_holds_at_any_setting() {
    let mut faults = Vec::new();
    for question in tier::sample(topics().flat_map(questions::of)) {
        let address = format!("#/{}?explore={}", question.run.slug, question.name);
        for mut random in draws(&address) {
            let mut state = open(&address);
            for _ in 0..=random.below(2) {
                change_a_setting(&mut random, &mut state);
            }
            for _ in 0..random.below(4).saturating_sub(1) {
                press_a_button(&mut random, &mut state);
            }

            let mut found = story_faults(question, &mut state);
            found.extend(chart_faults(question, &mut state));
            change_a_setting(&mut random, &mut state);
            if question.story.is_none() || question.is_story_in(state.extras().unwrap()) {
                found.extend(chart_faults(question, &mut state));
            }
            let link = link::write(&state.address());
            faults.extend(found.into_iter().map(|fault| format!("{link}\n    {fault}")));
        }
    }
    assert_no_faults(&faults);
}

/// The figures of all articles, each with its address.
fn figures() -> Vec<(String, &'static Entry, &'static Step)> {
    let mut figures = Vec::new();
    for entry in topics() {
        let outline = Outline::of(teaching::lessons_of(entry));
        let lessons = outline.in_short.into_iter().chain(outline.main).chain(outline.deeper);
        for lesson @ Lesson { slug, .. } in lessons {
            for step in lesson.article_steps() {
                let address = format!("#/{}?lesson={slug}.{}", entry.meta.slug, step.name);
                figures.push((address, entry, step));
            }
        }
    }
    figures
}

fn open_figure(address: &str) -> PageState {
    let mut state = open(address);
    state.answer(Default::default());
    state.pause_at(state.lesson.step_end());
    state
}

/// Uses one of a step's controls, and lets the figure come to rest. Returns what it did.
fn use_a_control(random: &mut Stream, step: &Step, state: &mut PageState) -> Option<String> {
    let control = step.controls.get(random.below(step.controls.len() as u32) as usize)?;
    let mut set = |spec: SettingSpec, value| {
        state.attempt_setting(spec.key, &spec.write(value));
        format!("{}={}", spec.key, spec.write(value))
    };
    let done = match control.input(step_schema(step)).ok()? {
        Input::Slider { spec, .. } => {
            let (min, max) = spec.range();
            set(spec, pick(random, &[min, min.midpoint(max), max])?)
        }
        Input::Choice { spec, options, .. } | Input::Toggle { spec, options, .. } => {
            set(spec, pick(random, &options)?.0)
        }
        Input::Stops(stops) => {
            let position = random.below(stops.last() as u32 + 1) as usize;
            attempt::attempt_anew(state, &|attempt| stops.choose(position, attempt));
            stops.action(position)
        }
        Input::Button { action } => {
            state.act(action);
            // The page says why an action is impossible now, as a second crash of a server is.
            state.messages.clear();
            action.into()
        }
        Input::SheetNumber { .. } | Input::Text { .. } | Input::Handles => return None,
    };
    state.pause_at(state.lesson.step_end());
    Some(done)
}

fn step_schema(step: &Step) -> &'static [SettingSpec] {
    moving_parts::explainers::find(step.topic).unwrap().schema
}

/// A result that the figure shows without “at least” is not only the start of a larger one.
fn early_results(awaited: &[StepResult], state: &PageState) -> Vec<String> {
    let now = state.runs.now();
    let (mut run, _) = state.extras().unwrap().open_beside(&state.extras().unwrap().link());
    let next_action = run.link().actions.iter().map(|(at, _)| *at).find(|at| *at > now);
    let end = next_action.map_or(run.end(), |at| at - 1);

    let mut faults = Vec::new();
    for result in awaited.iter().filter(|result| !run_on::is_unfinished(state, **result)) {
        let mut values = Vec::new();
        for part in 0..=8 {
            run.seek(now + end.saturating_sub(now) * part / 8);
            values.push(result.value(&*run));
        }
        if values.is_sorted() && values.first() < values.last() {
            faults.push(format!(
                "{result:?} is shown as {:?}, and grows to {:?}",
                values[0], values[8]
            ));
        }
    }
    faults
}

#[test]
fn every_figure_holds_at_any_setting() {
    let mut faults = Vec::new();
    let with_controls = figures().into_iter().filter(|(_, _, step)| !step.controls.is_empty());
    for (address, entry, step) in tier::sparse_sample(with_controls) {
        let awaited = awaited_results(entry, step);
        for mut random in draws(&address) {
            let mut state = open_figure(&address);
            let mut moves = Vec::new();
            for _ in 0..=random.below(3) {
                let Some(done) = use_a_control(&mut random, step, &mut state) else { continue };
                moves.push(done);
                let refusals = state.messages.all().iter();
                let refusals = refusals.map(|message| format!("{}: {}", message.part, message.why));
                for fault in refusals.chain(early_results(&awaited, &state)) {
                    faults.push(format!("{address} after {}\n    {fault}", moves.join(", ")));
                }
            }
        }
    }
    assert_no_faults(&faults);
}

/// The article's reply to a guess and the text after a task are written with the results at
/// `Until`, so the figure must not run on to others.
#[test]
fn the_picture_of_each_row_has_the_numbers_of_its_cells() {
    for (address, entry, step) in figures() {
        let Some(table) = step.alternatives() else { continue };
        let mut state = open_figure(&address);
        attempt::switch_fault(&mut state, true);
        for (index, row) in table.rows.iter().enumerate() {
            attempt::show_row(&mut state, index);
            state.pause_at(state.lesson.step_end());
            handout::refine(&mut **state.runs.first_mut());
            let readouts = state.extras().unwrap().readouts();
            let pictured = table.columns.iter().map(|(key, _)| {
                let readout = readouts.iter().find(|readout| readout.key == key)?;
                Some(run_on::qualified(&state, readout.clone()))
            });
            let cells = table.cells(entry, index, state.lesson.attempt.as_ref().unwrap());
            assert_eq!(pictured.collect::<Vec<_>>(), cells, "{address}: {}", row.label);
        }
    }
}

#[test]
fn a_guess_and_a_solution_are_finished_when_their_text_reads_them() {
    let mut faults = Vec::new();
    for (address, entry, step) in tier::sample(figures()) {
        let guess = Variation::read(&step.metadata).unwrap();
        let guessed = guess.and_then(|guess| step.with_moves(entry, &guess.moves));
        for attempt in guessed.into_iter().chain(step.solution(entry)) {
            let mut state = open_figure(&address);
            let read_at = attempt.until;
            state.restart_step(Some(attempt));
            let finished_at = state.lesson.step_end();
            if finished_at > read_at {
                let [read_at, finished_at] = [read_at, finished_at].map(sim::time::with_unit);
                faults.push(format!("{address}: read at {read_at}, but finished at {finished_at}"));
            }
        }
    }
    assert_no_faults(&faults);
}
