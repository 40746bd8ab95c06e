//! A figure that an author makes for their own page: a run with the controls and readouts that they
//! have chosen, all stored in its link.

use explainer::{Player, View};
use link::Link;
use moving_parts::explainers::{REGISTRY, find};
use sim::SECOND;
use teaching::figure::readouts::{self, Reading};
use teaching::figure::{self, ControlKind, Figure, Opens, choice};
use teaching::lesson::{Control, SheetNumber};

/// Opens a link by way of its text.
fn open(link: &Link) -> Box<dyn Player> {
    let fragment = link::write(link);
    let (run, bad) = (find(&link.slug).unwrap().open)(&link::parse(&fragment).0);
    assert_eq!(bad, [], "{fragment}");
    run
}

fn run(fragment: &str) -> Box<dyn Player> {
    open(&link::parse(fragment).0)
}

#[test]
fn every_offered_control_fits_its_run_and_survives_its_link() {
    for entry in REGISTRY {
        let plain = open(&entry.meta.first_link());
        for offered in figure::offered(&*plain) {
            assert!(!offered.control.label.is_empty(), "{offered:?}");
            let figure = Figure { controls: vec![offered.control], ..Figure::default() };
            assert_eq!(figure.mistakes(&*plain), [], "{}", entry.meta.slug);
            assert_eq!(Figure::read(&figure.link(&Link::default())), (figure, Vec::new()));
        }
        let figure = Figure {
            caption: "Ours".into(),
            controls: figure::suggested(&*plain),
            ..Figure::default()
        };
        let own = open(&figure.link(&plain.link()));
        assert_eq!(own.digest(), plain.digest(), "{}", entry.meta.slug);
        assert_eq!(figure.step(&*own).controls.len(), figure.controls.len());
        assert_eq!(Figure::of(&own.link()), Some(figure));
    }
}

#[test]
fn a_figure_rests_at_the_authors_moment_or_after_all_actions() {
    let run = run("#/hash-ring?do=1s:add;20s:crash(2)&t=6");
    let step = Figure::default().step(&*run);
    assert_eq!((step.link().at, step.until, step.link().actions.len()), (None, 6 * SECOND, 1));
    let step = Figure { opens: Opens::Start, ..Figure::default() }.step(&*run);
    assert!(step.until > 20 * SECOND && step.link().actions.len() == 2);
}

#[test]
fn a_control_that_does_not_fit_is_named_and_left_out() {
    let run = run("#/hash-ring?servers=4&figure.control=fly&figure.control=servers=5..9&\
                   figure.control=vnodes");
    let figure = Figure::of(&run.link()).unwrap();
    let named: Vec<_> = figure.mistakes(&*run).into_iter().map(|mistake| mistake.part).collect();
    assert_eq!(named, ["figure.control=fly", "figure.control=servers=5..9"]);
    assert_eq!(
        figure.step(&*run).controls,
        [Control { target: "vnodes".into(), label: String::new() }]
    );
}

#[test]
fn a_slider_on_a_sheet_keeps_its_unit() {
    let capacity =
        "scans = 2,000,000 scans/day\nsize = 2 kB/scan\nstorage = scans × size × 30 days";
    let latency = "gateway 2.5 ms\ndb 3 × 20 ms\nsearch 10 ms p99 60 ms";
    for (start, text, names) in [
        ("#/capacity?sheet=", capacity, "scans, size, storage: duration"),
        (
            "#/latency?show=sheet&path=",
            latency,
            "gateway, db: count, db: time, search: time, search: p99",
        ),
    ] {
        let mut own = run(&format!("{start}{}&t=5", link::encode(text)));
        assert_eq!(SheetNumber::names(&*own).join(", "), names);
        assert_eq!(figure::offered(&*own)[0].kind, ControlKind::SheetInput);
        // Move each number's slider to both ends.
        let step = Figure::default().step(&*own);
        for name in names.split(", ") {
            let number = SheetNumber::find(&*own, name).unwrap();
            for position in [0, number.values.len() - 1] {
                let mut attempt = step.attempt();
                number.choose(position, &*own, &mut attempt).unwrap();
                let mut moved = open(&attempt.link_at(attempt.until));
                assert_eq!(number.position_in(&*moved), Some(position), "{name}");
                assert!(
                    moved.annotated_text().notes.iter().all(|note| note.error.is_none()),
                    "{name}"
                );
                let view = View::sized(760.0, 460.0);
                assert!(
                    !moved.scene(&view).shapes().eq(own.scene(&view).shapes()),
                    "{name} changes nothing"
                );
            }
        }
    }
}

#[test]
fn a_slider_stays_with_its_line_when_the_sheet_changes() {
    let with_path = |text| run(&format!("#/latency?show=sheet&path={}", link::encode(text)));
    let before = with_path("gateway 2 ms\ndb 20 ms\nsearch 7 ms");
    let number = SheetNumber::find(&*before, "db").unwrap();
    for after in ["db 20 ms\nsearch 7 ms", "gateway 2 × 2 ms\ndb 3 × 20 ms"] {
        assert_eq!(number.value_in(&*with_path(after)), number.value_in(&*before));
    }
    let mut attempt = Figure::default().step(&*before).attempt();
    assert!(number.choose(0, &*with_path("gateway 2 ms\nsearch 7 ms"), &mut attempt).is_err());
}

#[test]
fn a_readout_compares_the_readers_run_with_the_authors_at_their_moment() {
    let small = run("#/cache?capacity=4&t=0.3");
    let large = run("#/cache?capacity=20&t=0.3");
    let ratio = |run: &dyn Player| {
        run.readouts().into_iter().find(|readout| readout.key == "hits-overall").unwrap().text
    };
    let authors = readouts::find(&*small, "hits-overall").unwrap();
    let reading = Reading::of(&authors, &large.key_results());
    assert_eq!((reading.before, reading.value), (Some(ratio(&*small)), ratio(&*large)));
    assert_eq!(Reading::of(&authors, &small.key_results()).before, None);
    assert!(readouts::find(&*small, "joy").unwrap_err().contains("hits-overall"));
}

#[test]
fn one_press_narrows_a_choice_to_two_options() {
    let run = run("#/cache?rule=lru");
    // The control's target after the author has pressed an option's button.
    let pressed = |target: &str, label: &str| {
        let buttons =
            choice::buttons(&Control { target: target.into(), label: String::new() }, &*run);
        buttons.into_iter().find(|button| button.label.starts_with(label)).unwrap().target
    };
    assert_eq!(pressed("rule", "LFU").unwrap(), "rule=lru,lfu");
    assert_eq!(pressed("rule=lru:Ours,lfu", "FIFO").unwrap(), "rule=lru:Ours,lfu,fifo");
    assert_eq!(pressed("rule=lru,lfu", "LFU").unwrap(), "rule");
    assert_eq!(pressed("rule=lru,lfu", "LRU"), None);
}
