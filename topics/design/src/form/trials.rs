//! The tab “Test” of the form. It searches for the design's highest load, crashes each part in turn
//! to find single points of failure, and follows one request. It also runs the judge of a
//! challenge.

use crate::model::{
    Analysis, BreakEach, Breakage, Design, Ending, FindLimit, Judge, Kind, Op, Outcome, Trace,
    Trouble, Unit, Verdict, WHOLE,
};
use crate::workbench::{Action, request_subject, with_rate};
use crate::world::World;
use draw::scene::Subject;
use explainer::LinkAction;
use explainer::form::{Button, Cell, Control, Effect, Reveal, Select, TextStyle};

/// The sorts of request that the reader can follow: the word in the command, and the label.
const REQUESTS: [(&str, &str); 5] = [
    ("read", "A read"),
    ("write", "A write"),
    ("slowest", "The slowest"),
    ("failed", "A failed one"),
    ("stale", "A stale read"),
];

/// If more than this share of requests (1%) still fails in a trial's last second, the design has
/// not been seen to recover from the crash.
const MAX_ERRORS_AFTER_RECOVERY: u64 = WHOLE / 100;

/// The analyses that have been asked for. They belong to one design.
#[derive(Default)]
pub struct Trials {
    /// The `identity` of the design that they belong to.
    design_identity: u64,
    limit: Option<FindLimit>,
    breaks: Option<BreakEach>,
    judge: Option<Judge>,
}

/// A hash of everything that the analyses depend on.
fn identity(world: &World) -> u64 {
    sim::digest(&(world.run.written(), world.run.brief(), world.run.seed(), world.load_percent))
}

/// The reader's design under the chosen load.
fn design(world: &World) -> Design {
    with_rate(world.run.written(), world.run.written().rate() * u64::from(world.load_percent) / 100)
}

fn progress(label: &str, analysis: &dyn Analysis) -> Control {
    Control::Progress { label: label.into(), percent: (100.0 * analysis.progress()) as u8 }
}

/// A button that plays the run of an analysis: the reader's design, with the rate and the crash
/// that were tried.
pub fn play_button(world: &World, outcome: &Outcome, label: &str) -> Button {
    let readers_design = design(world);
    let tried = &outcome.design;
    let keeps_faults = tried.faults.starts_with(&readers_design.faults);
    let mut actions = Vec::new();
    if !keeps_faults || tried.rate() != readers_design.rate() {
        actions.push(format!("0s:{}", Action::Rate(tried.rate() as u32).to_link()));
    }
    let shared_faults = if keeps_faults { readers_design.faults.len() } else { 0 };
    for fault in tried.faults.iter().skip(shared_faults) {
        if let Trouble::Crash(target) = &fault.trouble {
            let crash = Action::Crash(target.name.clone()).to_link();
            actions.push(format!("{}:{crash}", sim::time::with_unit(fault.at)));
        }
    }
    Button::new(&format!("play/{}", actions.join(";")), label)
}

impl Trials {
    /// These analyses, unless the design has changed since.
    fn current(&self, world: &World) -> Option<&Trials> {
        (self.design_identity == identity(world)).then_some(self)
    }

    fn forget_other_design(&mut self, world: &World) {
        if self.current(world).is_none() {
            let judge = world
                .run
                .brief()
                .map(|brief| Judge::new(world.run.written(), brief, world.run.seed()));
            *self = Trials { design_identity: identity(world), judge, ..Trials::default() };
        }
    }

    /// The verdict on a challenge, once it is known.
    pub fn verdict(&self, world: &World) -> Option<Verdict> {
        if !world.run.can_run() {
            return None;
        }
        self.current(world)?.judge.as_ref()?.verdict()
    }

    /// Returns whether there was work to do.
    pub fn work(&mut self, world: &World) -> bool {
        self.forget_other_design(world);
        let analyses: [Option<&mut dyn Analysis>; 3] = [
            self.judge.as_mut().map(|analysis| analysis as _),
            self.limit.as_mut().map(|analysis| analysis as _),
            self.breaks.as_mut().map(|analysis| analysis as _),
        ];
        analyses.into_iter().flatten().any(|analysis| {
            let was_unfinished = analysis.progress() < 1.0;
            let is_finished = analysis.step();
            // The step that finishes an analysis is work too: the page shows results only after
            // work.
            !is_finished || was_unfinished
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
        let limit = current.and_then(|trials| trials.limit.as_ref());
        let breaks = current.and_then(|trials| trials.breaks.as_ref());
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
        if world.run.trace(follow).is_some() {
            buttons.push(Button::new("page/Test", "Back to the figures"));
        }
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
    let summary = if breaks.progress() < 1.0 {
        progress("Crashing one machine of each part", breaks)
    } else {
        break_summary(world, &results)
    };

    let row = |result: &Breakage| {
        let style = if result.is_single_point {
            TextStyle::Bad
        } else if result.outcome.meets_goals() && result.outcome.figures.lost == 0 {
            TextStyle::Good
        } else {
            TextStyle::Doubtful
        };
        let play = Cell::Button(play_button(world, &result.outcome, "Play"));
        vec![
            TextStyle::Strong.cell(crashed_name(world, result)),
            style.cell(&result.sentence),
            play,
        ]
    };
    let head = ["Part", "After the crash", "Run"].map(String::from).to_vec();
    vec![
        Control::Heading("One machine crashes".into()),
        summary,
        Control::Table { head, rows: results.iter().map(row).collect() },
    ]
}

fn crashed_name<'a>(world: &'a World, result: &Breakage) -> &'a str {
    world.run.written().parts.get(result.part).map_or("", |part| &part.name)
}

/// Names the single points of failure, or says why that is not possible.
fn break_summary(world: &World, results: &[Breakage]) -> Control {
    let names = |is_listed: &dyn Fn(&Breakage) -> bool| {
        let listed = results.iter().filter(|result| is_listed(result));
        let names: Vec<_> = listed.map(|result| crashed_name(world, result)).collect();
        names.join(", ")
    };

    let unclear = names(&|result| {
        !result.is_single_point && result.outcome.last_errors > MAX_ERRORS_AFTER_RECOVERY
    });
    if !unclear.is_empty() {
        return TextStyle::Doubtful.text(&format!(
            "The test cannot tell whether these parts survive a crash: {unclear}. Mend what their \
             rows name, and test again."
        ));
    }

    let single = names(&|result| result.is_single_point);
    if single.is_empty() {
        return if results.iter().any(|result| result.outcome.figures.lost > 0) {
            TextStyle::Doubtful.text(
                "No single point of failure was found, but a crash can lose confirmed writes.",
            )
        } else {
            TextStyle::Plain.text("No single point of failure was found.")
        };
    }

    let mut text = format!(
        "Single points of failure: {single}. Each needs a redundant machine or a replica that gets \
         the work, and has the headroom."
    );
    let parts = &world.run.written().parts;
    let is_outside = |index: usize| parts.get(index).is_some_and(|part| part.kind == Kind::Outside);
    if let Some(partner) =
        results.iter().find(|result| result.is_single_point && is_outside(result.part))
    {
        let name = crashed_name(world, partner);
        text += &format!(" You cannot add one to “{name}”: its work must wait until it is back.");
    }
    TextStyle::Strong.text(&text)
}

/// The latest traced request of a sort (see `REQUESTS`). Asking again steps back to the one before
/// the followed one.
fn request(world: &World, follow: Option<Subject>, sort: &str) -> Result<Subject, String> {
    let ending = |trace: &Trace| trace.spans.first().map(|span| span.ending);
    let fits = |trace: &Trace| match sort {
        "read" => trace.op == Op::Read,
        "write" => trace.op == Op::Write,
        "stale" => trace.spans.iter().any(|span| span.ending == Ending::Stale),
        // This is for “failed”. The slowest request is looked up below, without this filter.
        _ => ending(trace).is_some_and(Ending::is_failure),
    };
    let traces = world.run.engine().traces().iter().enumerate();
    let fitting: Vec<_> =
        traces.filter(|(_, trace)| fits(trace)).map(|(index, _)| request_subject(index)).collect();
    let before_followed = fitting.iter().take_while(|subject| Some(**subject) != follow).last();
    let found = if sort == "slowest" {
        world.run.slowest_trace().map(request_subject)
    } else {
        before_followed.or(fitting.last()).copied()
    };
    found.ok_or_else(|| {
        "No such request has been kept so far. Let the run play, and try again.".into()
    })
}
