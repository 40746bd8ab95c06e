//! After any press in Explore, the page shows what its own link shows when it is loaded afresh.

use super::walk::{Press, Tab};
use super::{assert_no_faults, random_for, topics};
use explainer::View;
use moving_parts::state::PageState;
use moving_parts::state::explore::{action_buttons, asking, demonstration, planning, sizing};
use moving_parts::state::tests::open;
use teaching::snapshots::Screen;
use testkit::tier;

const PRESSES: usize = 30;

/// All that Explore reads to draw itself, apart from what `docs/architecture.md` allows to differ.
fn screen(state: &mut PageState) -> Vec<(&'static str, String)> {
    state.runs.iter_mut().for_each(|run| while run.refine() {});
    let name = |question: Option<&questions::Question>| format!("{:?}", question.map(|it| it.name));
    let leftovers = demonstration::leftovers(state).into_iter().map(|it| it.spec.key);
    let mut screen = vec![
        ("the link", link::write(&state.own_address())),
        ("the question", name(state.question())),
        ("the chart's question", name(state.charted_question())),
        ("the way back", name(state.latest_question())),
        ("the chart's setting", charted_setting(state)),
        ("the unusual settings", leftovers.collect::<Vec<_>>().join(" ")),
        ("the estimate", format!("{:?}", sizing::origin(state))),
        ("the diagram", state.has_diagram().to_string()),
        ("the edited run", format!("{:?}", state.edited_side)),
        ("the runs' titles", state.run_titles().join("; ")),
        ("the buttons", format!("{:?}", action_buttons::current_buttons(state.run()))),
        ("the plan", format!("{:?}", planning::rehearsal(state))),
    ];
    let parts = state.parts();
    for run in state.runs.iter_mut() {
        let view = View { parts, follow: run.followed(), ..Screen::EXPLORE.view() };
        let settings: Vec<_> = (0..run.schema().len()).map(|it| run.setting_value(it)).collect();
        let scene = run.scene(&view);
        // The revision only tells the painter when to paint again.
        let picture =
            format!("{scene:?}").replace(&format!("revision: {},", scene.base.revision), "");
        screen.extend([
            ("the settings", format!("{settings:?}")),
            ("the text", run.annotated_text().text),
            ("the readouts", format!("{:?}", run.extras().unwrap().readouts())),
            ("the description", run.describe()),
            ("the picture", picture),
        ]);
    }
    screen
}

fn charted_setting(state: &PageState) -> String {
    let settings = state.charted_question().into_iter().flat_map(|it| it.charted_settings());
    let charted = settings.min_by_key(|setting| setting.key != asking::charted_key(state));
    charted.map_or("", |setting| setting.key).into()
}

/// Both texts from a little before the place where they begin to differ.
fn difference(clicked: &str, loaded: &str) -> String {
    let same = clicked.chars().zip(loaded.chars()).take_while(|(one, other)| one == other).count();
    let [clicked, loaded] = [clicked, loaded]
        .map(|text| text.chars().skip(same.saturating_sub(60)).take(160).collect::<String>());
    format!("clicked: {clicked}\n    loaded:  {loaded}")
}

fn first_fault(slug: &str) -> Option<String> {
    let random = &mut random_for(slug);
    let mut tab = Tab::open(&format!("#/{slug}"));
    for number in 0..PRESSES {
        let press = tab.press_something(random, &format!("line {number}"));
        let fragment = tab.fragment();
        let mut pairs = screen(&mut tab.state).into_iter().zip(screen(&mut open(&fragment)));
        // Latency's picture keeps the request from before an edit, dashed, until another run opens.
        let may_differ =
            |what| slug == "latency" && what == "the picture" && press != Press::Question;
        let differing = pairs.find(|(one, other)| one != other && !may_differ(one.0));
        if let Some(((what, clicked), (_, loaded))) = differing {
            let difference = difference(&clicked, &loaded);
            return Some(format!(
                "{slug}: {what}, after {:?}\n    {fragment}\n    {difference}",
                tab.presses
            ));
        }
    }
    None
}

#[test]
fn clicked_equals_loaded() {
    let faults = tier::sample(topics()).filter_map(|entry| first_fault(entry.meta.slug));
    assert_no_faults(&faults.collect::<Vec<_>>());
}
