//! A law over all topics: every file has the parts and the numbers of the live figure.

use super::*;
use crate::explainers::REGISTRY;
use crate::export::animated::{self, Plays, tests::assert_shows};
use crate::export::film::{VideoSegment, shots};
use crate::export::tables::Tables;
use crate::export::{NamedRun, PictureOptions, Subject, sheet};
use crate::state::readouts::shown_results;
use crate::state::tests::open;
use draw::scene::Shape;
use draw::sheet::Sheet;
use explainer::Entry;
use explainer::View;
use std::rc::Rc;
use teaching::figure::{readouts, suggested};
use teaching::handout;

const CAPTION: &str = "Ours & <yours>";

fn texts(scene: &Scene) -> Vec<String> {
    let text = |shape: &Shape| match shape {
        Shape::Text { text, .. } => Some(text.clone()),
        _ => None,
    };
    scene.shapes().filter_map(text).collect()
}

fn numbers(scene: &Scene) -> Vec<String> {
    let mut all = texts(scene);
    all.retain(|text| text.contains(|letter: char| letter.is_ascii_digit()));
    all.sort();
    all
}

/// A line may wrap at any space.
fn without_spaces(text: &str) -> String {
    text.replace(char::is_whitespace, "")
}

fn drawn(run: &mut dyn Player, options: &PictureOptions) -> Sheet {
    sheet(&mut [NamedRun { name: "", player: run }], options)
}

/// A figure of the topic's first question, with every part that the topic can have.
fn full_figure(entry: &'static Entry) -> String {
    let question = questions::of(entry).first();
    let pace = entry.meta.pace;
    let mut link = question.map_or(entry.meta.first_link(), |question| question.run.clone());
    link.slug = entry.meta.slug.into();
    let from = link.at.unwrap_or(0);
    link.at = Some(from + pace);
    let (run, _) = (entry.open)(&link);
    let figure = Figure {
        caption: CAPTION.into(),
        controls: suggested(&*run),
        readouts: readouts::offered(&*run).iter().take(2).map(|it| it.id().into()).collect(),
        chart: question.and_then(|it| Some(it.chart_name(it.charted_settings().next()?))),
        plays_from: from,
        ..Figure::default()
    };
    link::write(&figure.link(&link))
}

/// The live figure's picture at rest, and the words and numbers that the page puts below it.
fn live(fragment: &str) -> (Scene, Vec<String>) {
    let mut state = open(fragment);
    let figure = Figure::of(&state.link()).unwrap();
    let step = &*Box::leak(Box::new(figure.step(state.run())));
    state.show_own_figure(step);
    state.finish_work();
    handout::refine(&mut **state.runs.iter_mut().next().unwrap());

    let mut below = vec![figure.caption.clone()];
    let controls = crate::markup::controls::controls(step, state.run()).written();
    let values =
        controls.split("</b>").filter_map(|piece| piece.rsplit_once("<b ")?.1.split_once('>'));
    below.extend(values.map(|(_, value)| value.to_string()));
    let results = AuthorsResult::all(state.topic.entry().unwrap(), step, &figure.readouts);
    for result in shown_results(&state, &results) {
        below.extend([result.final_words(), result.now.value + result.now.unit]);
    }
    if let Some((question, setting)) =
        figure.chart.and_then(|name| own_figure::chart_named(state.topic.entry().unwrap(), &name))
        && let Some(scale) = Scale::of(question, setting, state.extras().unwrap())
        && let Some(plan) = Plan::new(question, setting, scale, state.extras().unwrap())
    {
        let chart = plan.compute(state.topic.entry().unwrap());
        below.push(chart.heading().replace("**", ""));
        below.extend(values_at_dot(&chart, state.extras().unwrap()));
    }

    let width = USUAL_WIDTH as f32 - 2.0 * picture_margin(USUAL_WIDTH as f32);
    let view = View {
        parts: state.parts(),
        follow: state.run().followed(),
        ..View::sized(width, own_figure::picture_height(width))
    };
    (state.runs.first_mut().scene(&view), below)
}

/// The chart in a file has the values that the live chart has at its dot, at the time of `run`.
fn assert_dot_follows(figure: &Description, run: &dyn Player, fragment: &str) {
    let Some(chart) = figure.chart().filter(|chart| !chart.scale.is_choice()) else { return };
    let written = texts(&figure.chart_scene(run, USUAL_WIDTH as f32, None).unwrap());
    for value in values_at_dot(chart, run) {
        assert!(written.contains(&value), "{fragment} lacks {value} at {}", run.now());
    }
}

fn values_at_dot(chart: &questions::Chart, run: &dyn Player) -> Vec<String> {
    let dot = chart.scale.position(run);
    chart.series.iter().filter_map(|series| Some(series.text(dot?))).collect()
}

/// The CSV files have the figure's moment, numbers and chart, wherever its run is when they are
/// saved.
fn assert_tables_agree(figure: &Description, fragment: &str) {
    let mut runs = open(fragment).runs.copies();
    runs[0].seek(0);
    let tables = Tables::of_figure(figure, &[String::new()], &mut runs);
    let bare = |text: String| text.replace([' ', '\u{a0}', ','], "").replace('−', "-");

    let rows = &tables.readouts.rows;
    assert!(rows.iter().all(|row| row[0] == sim::time::seconds(figure.times.to)), "{fragment}");
    let shown: Vec<_> = rows.iter().filter(|row| row[1] == "shown").collect();
    assert_eq!(shown.len(), figure.controls.len() + figure.readouts.len(), "{fragment}");
    let in_picture = figure.numbers_scene(&*runs[0], 2_000.0).map(|scene| texts(&scene).concat());
    for row in shown {
        let number = bare(format!("{}{}{}", row[5], row[3], row[4]));
        assert!(bare(in_picture.clone().unwrap()).contains(&number), "{fragment} lacks {number}");
    }

    let mut of_chart = Vec::new();
    for series in figure.chart().iter().flat_map(|chart| &chart.series) {
        of_chart.extend((0..series.cells.len()).map(|stop| bare(series.text(stop))));
    }
    let in_table = tables.charts.rows.iter().map(|row| bare(format!("{}{}", row[3], row[5])));
    assert_eq!(in_table.collect::<Vec<_>>(), of_chart, "{fragment}");
}

#[test]
fn the_dot_moves_with_the_frames() {
    let entry = crate::explainers::find("kafka").unwrap();
    let question = questions::of(entry).iter().find(|it| it.name == "consumers").unwrap();
    let chart = question.chart_name(question.charted_settings().next().unwrap());
    let run = "partitions=4&consumers=2&do=1s:join;2s:join&t=20";
    let fragment = format!("#/kafka?{run}&figure.chart={chart}");
    let mut run = open(&fragment).runs.copies().remove(0);
    let figure = Describing::begin(&*run).finish();
    let dots = [0, figure.times.to].map(|at| {
        run.seek(at);
        assert_dot_follows(&figure, &*run, &fragment);
        figure.chart().unwrap().scale.position(&*run)
    });
    assert_ne!(dots[0], dots[1]);
}

#[test]
fn every_file_has_the_parts_and_numbers_of_the_live_figure() {
    for entry in testkit::tier::sample(REGISTRY) {
        let fragment = full_figure(entry);
        let (picture, below) = live(&fragment);
        let mut run = open(&fragment).runs.copies().remove(0);
        let describe = |run: &dyn Player| Describing::begin(run).finish();
        let figure = Rc::new(describe(&*run));
        let frames =
            shots(&[VideoSegment::of_figure(figure.times, 100)], animated::FRAMES_PER_SECOND);
        assert_eq!(frames.last().unwrap().at, figure.times.to, "{fragment}");
        let recording = animated::of_figure(&mut *run, figure.clone(), USUAL_WIDTH);
        let svg = recording.svg("", Plays::InALoop, "");
        let file = roxmltree::Document::parse(&svg).unwrap();

        // A GIF has these frames, and a PNG the last one.
        let options = PictureOptions::of_figure(figure.clone(), USUAL_WIDTH);
        let mut ms = 0;
        for frame in frames {
            frame.go_to(&mut *run);
            assert_shows(&file, ms, &drawn(&mut *run, &options), &fragment);
            assert_dot_follows(&figure, &*run, &fragment);
            ms += frame.hold / sim::MS;
        }
        let still = drawn(&mut *run, &options);
        assert_eq!(numbers(&still.parts[0].scene), numbers(&picture), "{fragment}");

        assert_tables_agree(&figure, &fragment);

        let slide = PictureOptions { width: 1280, height: Some(720), ..options.clone() };
        let phone = PictureOptions { width: 360, ..options.clone() };
        for sheet in [still, drawn(&mut *run, &slide), drawn(&mut *run, &phone)] {
            let parts = sheet.parts[1..].iter().flat_map(|part| texts(&part.scene));
            let written = without_spaces(&parts.collect::<String>());
            for words in &below {
                assert!(written.contains(&without_spaces(words)), "{fragment} lacks {words}");
            }
            let bottom =
                sheet.parts.iter().map(|part| part.y + part.scene.height).fold(0.0, f32::max);
            assert!(bottom * sheet.scale <= sheet.height as f32 + 1.0, "{fragment} is cut off");
        }
    }
}

#[test]
fn pictures_and_tables_name_a_limit_of_the_simulator() {
    let state = open("#/cache?keys=50000&t=0.1");
    let mut run = state.runs.copies().remove(0);
    let limit = run.simulator_limits().remove(0);
    let of_page = Subject::Pictures { shown: Shown::Stage, parts: state.parts(), room: 400.0 };
    let of_figure = Subject::Figure(Rc::new(Describing::begin(&*run).finish()));
    for subject in [of_page, of_figure] {
        let options =
            PictureOptions { subject, width: 360, height: None, caption: Vec::new(), plain: false };
        let written: String =
            drawn(&mut *run, &options).parts.iter().flat_map(|part| texts(&part.scene)).collect();
        assert!(without_spaces(&written).contains(&without_spaces(&limit)), "{written}");
    }
    let readouts = Tables::of_runs(&[("", &*run)]).readouts;
    assert!(readouts.rows.iter().any(|row| row[1] == "limit" && row[5] == limit));
}

#[test]
fn a_file_has_no_buttons_and_no_passing_traffic() {
    for (fragment, words) in [
        ("#/latency", "Start anew"),
        ("#/kafka?t=5&picture.layers=coordinator", "+ add"),
        ("#/hash-ring?servers=4&lookups=600&t=2.8", "lookup"),
    ] {
        let mut state = open(fragment);
        let view = View { parts: state.parts(), ..View::sized(800.0, 500.0) };
        let run = state.runs.first_mut();
        assert!(texts(&run.scene(&view)).contains(&words.into()), "{fragment}");
        let in_file = run.scene(&View { is_export: true, ..view });
        assert!(!texts(&in_file).contains(&words.into()), "{fragment}");
    }
}

#[test]
fn a_figure_plays_from_its_start_to_its_moment_in_at_most_half_a_minute() {
    let times = |fragment: &str| {
        let state = open(fragment);
        Describing::begin(state.extras().unwrap()).finish().times
    };
    let second = sim::SECOND;
    assert_eq!(
        times("#/hash-ring?servers=4&do=4s:add&t=6&figure.from=3s"),
        Times { from: 3 * second, to: 6 * second, opening: 6 * second, pace: second }
    );
    let long = times("#/hash-ring?do=100s:add&figure=start&figure.from=3s");
    assert!(long.opening == long.from && long.to > 100 * second && long.pace == 4 * second);
}
