//! The page “Test”: the limit, the single points of failure, and one request.

use crate::model::{
    Analysis, BreakEach, Breakage, Design, Ending, FindLimit, Judge, Kind, Op, Outcome, Trace,
    Trouble, Unit, Verdict, WHOLE,
};
use crate::workbench::{Action, request_subject, with_rate};
use crate::world::World;
use draw::scene::Subject;
use explainer::LinkAction;
use explainer::form::{Button, Cell, Control, Effect, Reveal, Select, TextStyle};

const REQUESTS: [(&str, &str); 5] = [
    ("read", "A read"),
    ("write", "A write"),
    ("slowest", "The slowest"),
    ("failed", "A failed one"),
    ("stale", "A stale read"),
];

/// The analyses that have been asked for. They belong to one design.
#[derive(Default)]
pub struct Trials {
    /// See `identity`.
    of: u64,
    limit: Option<FindLimit>,
    breaks: Option<BreakEach>,
    judge: Option<Judge>,
}

fn identity(world: &World) -> u64 {
    sim::digest(&(world.run.written(), world.run.brief(), world.run.seed(), world.load_percent))
}

fn design(world: &World) -> Design {
    with_rate(world.run.written(), world.run.written().rate() * u64::from(world.load_percent) / 100)
}

fn progress(label: &str, analysis: &dyn Analysis) -> Control {
    Control::Progress { label: label.into(), percent: (100.0 * analysis.progress()) as u8 }
}

/// A button that plays the run of an analysis: the reader's design, with the rate and the crash
/// that were tried.
pub fn play_button(world: &World, outcome: &Outcome, label: &str) -> Button {
    let own = design(world);
    let tried = &outcome.design;
    let keeps_faults = tried.faults.starts_with(&own.faults);
    let mut actions = Vec::new();
    if !keeps_faults || tried.rate() != own.rate() {
        actions.push(format!("0s:{}", Action::Rate(tried.rate() as u32).to_link()));
    }
    for fault in tried.faults.iter().skip(if keeps_faults { own.faults.len() } else { 0 }) {
        if let Trouble::Crash(target) = &fault.trouble {
            let crash = Action::Crash(target.name.clone()).to_link();
            actions.push(format!("{}:{crash}", sim::time::with_unit(fault.at)));
        }
    }
    Button::new(&format!("play/{}", actions.join(";")), label)
}

impl Trials {
    fn current(&self, world: &World) -> Option<&Trials> {
        (self.of == identity(world)).then_some(self)
    }

    fn forget_other_design(&mut self, world: &World) {
        if self.current(world).is_none() {
            let judge = world
                .run
                .brief()
                .map(|brief| Judge::new(world.run.written(), brief, world.run.seed()));
            *self = Trials { of: identity(world), judge, ..Trials::default() };
        }
    }

    /// The verdict on a challenge, once it is known.
    pub fn verdict(&self, world: &World) -> Option<Verdict> {
        self.current(world)?.judge.as_ref()?.verdict().filter(|_| world.run.can_run())
    }

    /// Returns whether there was work to do.
    pub fn work(&mut self, world: &World) -> bool {
        self.forget_other_design(world);
        let analyses: [Option<&mut dyn Analysis>; 3] = [
            self.judge.as_mut().map(|it| it as _),
            self.limit.as_mut().map(|it| it as _),
            self.breaks.as_mut().map(|it| it as _),
        ];
        analyses.into_iter().flatten().any(|analysis| {
            let before = analysis.progress();
            // The step that finishes an analysis is work too: the page shows results only after
            // work.
            !analysis.step() || before < 1.0
        })
    }

    pub fn command(
        &mut self,
        world: &World,
        follow: Option<Subject>,
        verb: &str,
        object: &str,
    ) -> Result<Effect, String> {
        self.forget_other_design(world);
        match verb {
            "limit" | "break" | "follow" if !world.run.can_run() => {
                return Err("Finish the design first.".into());
            }
            "limit" => self.limit = Some(FindLimit::new(&design(world), world.run.seed())),
            "break" => self.breaks = Some(BreakEach::new(&design(world), world.run.seed())),
            "follow" => {
                return Ok(Effect {
                    select: Select::Subject(request(world, follow, object)?),
                    play: None,
                    reveal: Reveal::Picture,
                });
            }
            _ => return Err("There is no such command.".into()),
        }
        Ok(Effect::default())
    }

    pub fn controls(&self, world: &World, follow: Option<Subject>) -> Vec<Control> {
        let current = self.current(world);
        let mut controls = vec![Control::Buttons(vec![
            Button::new("limit", "Find the limit"),
            Button::new("break", "Break each part"),
        ])];
        let limit = current.and_then(|it| it.limit.as_ref());
        let breaks = current.and_then(|it| it.breaks.as_ref());
        if limit.is_none() && breaks.is_none() {
            controls.push(TextStyle::Soft.text(
                "The first raises the load until a goal is missed. The second crashes one machine \
                 of each part in turn. To crash a part yourself, select it and use the buttons \
                 under the picture.",
            ));
        }
        controls.extend(limit.into_iter().flat_map(|search| limit_controls(world, search)));
        controls.extend(breaks.into_iter().flat_map(|breaks| break_controls(world, breaks)));

        controls.push(Control::Heading("Follow one request".into()));
        let mut buttons: Vec<_> = REQUESTS
            .map(|(word, label)| Button::new(&format!("follow/{word}"), label))
            .into_iter()
            .collect();
        buttons.extend(
            world.run.trace(follow).map(|_| Button::new("page/Test", "Back to the figures")),
        );
        controls.push(Control::Buttons(buttons));
        controls.push(TextStyle::Soft.text(
            "The picture shows its calls as a waterfall. A few requests of each second are kept.",
        ));
        controls
    }
}

fn limit_controls(world: &World, search: &FindLimit) -> Vec<Control> {
    let heading = Control::Heading("The limit".into());
    let Some(limit) = search.limit() else {
        return vec![heading, progress("Trying other loads", search)];
    };
    let play = |outcome: &Outcome| {
        play_button(world, outcome, &format!("Play {}", Unit::Rate.show(outcome.design.rate())))
    };
    let buttons = [&limit.held, &limit.missed].into_iter().flatten().map(play).collect();
    vec![heading, TextStyle::Plain.text(&limit.sentence()), Control::Buttons(buttons)]
}

fn break_controls(world: &World, breaks: &BreakEach) -> Vec<Control> {
    let results = breaks.results();
    let name =
        |part: usize| world.run.written().parts.get(part).map_or("", |part| part.name.as_str());
    let is_partner = |it: &&Breakage| {
        world.run.written().parts.get(it.part).is_some_and(|it| it.kind == Kind::Outside)
    };
    let single: Vec<_> =
        results.iter().filter(|it| it.is_single_point).map(|it| name(it.part)).collect();
    let partner_advice = match results.iter().filter(is_partner).find(|it| it.is_single_point) {
        Some(it) => format!(
            " You cannot add one to “{}”: its work must wait until it is back.",
            name(it.part)
        ),
        None => String::new(),
    };
    let is_unclear = |it: &&Breakage| !it.is_single_point && it.outcome.last_errors > WHOLE / 100;
    let unclear =
        results.iter().filter(is_unclear).map(|it| name(it.part)).collect::<Vec<_>>().join(", ");
    let single = single.join(", ");
    let summary = if breaks.progress() < 1.0 {
        progress("Crashing one machine of each part", breaks)
    } else if !unclear.is_empty() {
        TextStyle::Doubtful.text(&format!(
            "The test cannot tell whether these parts survive a crash: {unclear}. Mend what their \
             rows name, and test again."
        ))
    } else if single.is_empty() && results.iter().any(|it| it.outcome.figures.lost > 0) {
        TextStyle::Doubtful
            .text("No single point of failure was found, but a crash can lose confirmed writes.")
    } else if single.is_empty() {
        TextStyle::Plain.text("No single point of failure was found.")
    } else {
        TextStyle::Strong.text(&format!(
            "Single points of failure: {single}. Each needs a redundant machine or a replica that \
             gets the work, and has the headroom.{partner_advice}"
        ))
    };
    let row = |it: &Breakage| {
        let text_style =
            match (it.is_single_point, it.outcome.meets_goals() && it.outcome.figures.lost == 0) {
                (true, _) => TextStyle::Bad,
                (false, false) => TextStyle::Doubtful,
                (false, true) => TextStyle::Good,
            };
        let play = Cell::Button(play_button(world, &it.outcome, "Play"));
        vec![TextStyle::Strong.cell(name(it.part)), text_style.cell(&it.sentence), play]
    };
    let head = ["Part", "After the crash", "Run"].map(String::from).to_vec();
    vec![
        Control::Heading("One machine crashes".into()),
        summary,
        Control::Table { head, rows: results.iter().map(row).collect() },
    ]
}

/// The latest sampled request of a sort. Asking again goes back to the one before the followed one.
fn request(world: &World, follow: Option<Subject>, sort: &str) -> Result<Subject, String> {
    let ending = |trace: &Trace| trace.spans.first().map(|span| span.ending);
    let fits = |trace: &Trace| match sort {
        "read" => trace.op == Op::Read,
        "write" => trace.op == Op::Write,
        "stale" => trace.spans.iter().any(|span| span.ending == Ending::Stale),
        _ => ending(trace).is_some_and(Ending::is_failure),
    };
    let traces = world.run.engine().traces().iter().enumerate();
    let fitting: Vec<_> =
        traces.filter(|(_, trace)| fits(trace)).map(|(index, _)| request_subject(index)).collect();
    let before = fitting.iter().take_while(|subject| Some(**subject) != follow).last();
    let found = if sort == "slowest" {
        world.run.slowest_trace().map(request_subject)
    } else {
        before.or(fitting.last()).copied()
    };
    found.ok_or_else(|| {
        "No such request has been kept so far. Let the run play, and try again.".into()
    })
}
