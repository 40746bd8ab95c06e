//! Each figure of an article comes alive with the moment, the readouts and the description from
//! which its still was drawn.

use super::{assert_no_faults, topics};
use explainer::Player;
use moving_parts::article::pictured_run;
use moving_parts::state::Place;
use moving_parts::state::steps::figure::Left;
use moving_parts::state::tests::open_figure;
use teaching::lesson::Outline;
use testkit::tier;

fn facts(run: &dyn Player) -> String {
    format!("at {} µs, {:?}: {} {:?}", run.now(), run.stop(), run.describe(), run.readouts())
}

#[test]
fn live_equals_prerendered() {
    let mut figures = Vec::new();
    for entry in topics() {
        let outline = Outline::of(teaching::lessons_of(entry));
        for lesson in outline.in_short.into_iter().chain(outline.main).chain(outline.deeper) {
            figures.extend(lesson.article_steps().into_iter().map(|step| (entry, lesson, step)));
        }
    }

    let mut faults = Vec::new();
    for (entry, lesson, step) in tier::sample(figures) {
        let live = open_figure(Place { lesson, step: step.name }, &Left::default());
        let (still, _) = pictured_run(entry, step);
        let [live, still] = [live.extras().unwrap(), &*still].map(facts);
        if live != still {
            let [live, still] = [live, still].map(|facts| link::shorten(&facts));
            let name = format!("#/{}/{}.{}", step.topic, lesson.slug, step.name);
            faults.push(format!("{name} is live {live}\n    and drawn {still}"));
        }
    }
    assert_no_faults(&faults);
}
