//! A [`Run`] plays one design in simulated time. It wraps the engine, turns what happens into the
//! events that the page shows as captions, and names and describes the objects in the picture (its
//! *subjects*).

use crate::model::{
    self, Arrangement, Brief, Design, Engine, ExplainerLink, Fault, Figures, GoalResult, Key, Kind,
    Metric, Op, Problem, Trace, Unit, WHOLE,
};
use crate::workbench::remarks::Remarks;
use derive_where::derive_where;
use draw::scene::Subject;

use explainer::words::{capitalised, count};
use explainer::{Event, RelatedLink, Tone};
use sim::{Micros, SECOND};
use std::rc::Rc;

/// The latest moment for an action.
pub const LATEST: Micros = 60 * SECOND;
/// How long a run goes on after an action.
const AFTERMATH: Micros = 7 * SECOND;
/// The session lets a run go on for this long after it has settled.
const TAIL: Micros = 2 * SECOND;

/// What is the same at every moment of a run.
#[derive(Hash)]
struct Source {
    text: String,
    design: Design,
    arrangement: Arrangement,
    problems: Vec<Problem>,
    brief: Option<Brief>,
    seed: u64,
}

#[derive(Clone)]
#[derive_where(Hash)]
pub struct Run {
    source: Rc<Source>,
    pub(super) engine: Engine,
    /// The clients send this percentage of their rate.
    pub(super) load_percent: u32,
    /// The reader's actions so far, as they are written in a link.
    pub(super) actions: Vec<(Micros, String)>,
    /// What they have done, as faults that the design keeps when it is changed.
    pub(super) caused: Vec<Fault>,
    events: Vec<Event>,
    /// How many entries of the engine's log have become events.
    logged: usize,
    /// What the last caption about a second has said. A fault clears it.
    #[derive_where(skip)]
    condition: String,
    /// The results of the goals at the run's end, once that is reached.
    pub(super) final_goals: Option<Vec<GoalResult>>,
}

explainer::subject_kinds! {
    pub enum SubjectKind {
        Part = "part",
        Request = "request",
        Note = "note",
        Wire = "wire",
    }
}

/// The kinds of subjects, for `Subjects::KINDS`.
pub const KINDS: [&str; 4] = [
    SubjectKind::Part.key(),
    SubjectKind::Request.key(),
    SubjectKind::Note.key(),
    SubjectKind::Wire.key(),
];

/// The subject of a part: `part-1` is the first of the text.
pub fn part_subject(part: usize) -> Subject {
    SubjectKind::Part.subject(part as u32 + 1)
}

/// The subject of one of `Engine::traces`. The picture shows the followed one as a waterfall.
pub fn request_subject(trace: usize) -> Subject {
    SubjectKind::Request.subject(trace as u32 + 1)
}

pub fn note_subject(note: usize) -> Subject {
    SubjectKind::Note.subject(note as u32 + 1)
}

pub fn wire_subject(wire: usize) -> Subject {
    SubjectKind::Wire.subject(wire as u32 + 1)
}

/// The index, from 0, of a subject of this kind.
fn index_of(subject: Option<Subject>, kind: SubjectKind) -> Option<usize> {
    let subject = subject.filter(|subject| kind.includes(*subject))?;
    (subject.id as usize).checked_sub(1)
}

/// The design with the rates of its clients changed in proportion, so that they add up to about
/// `rate`.
pub fn with_rate(design: &Design, rate: u64) -> Design {
    let mut changed = design.clone();
    let most = Kind::Clients.spec(Key::Rate).map_or(1, |spec| spec.most);
    for part in changed.parts.iter_mut().filter(|part| part.kind == Kind::Clients) {
        part.set(Key::Rate, (part.get(Key::Rate) * rate / design.rate().max(1)).clamp(1, most));
    }
    changed
}

impl Run {
    /// A text that cannot run still has a run, in which nothing moves.
    pub fn new(text: &str, brief: Option<&Brief>, seed: u64) -> Run {
        Run::under_load(text, brief, seed, 100)
    }

    /// The same, with the rate of all clients at a percentage of what the text or the brief says.
    pub fn under_load(text: &str, brief: Option<&Brief>, seed: u64, percent: u32) -> Run {
        let model::Reading { design, arrangement, problems } = model::read(text);
        let design = brief.map(|brief| brief.impose(&design)).unwrap_or(design);
        let loaded = with_rate(&design, design.rate() * u64::from(percent) / 100);
        Run::start(
            Rc::new(Source {
                text: text.into(),
                design,
                arrangement,
                problems,
                brief: brief.cloned(),
                seed,
            }),
            &loaded,
        )
    }

    fn start(source: Rc<Source>, design: &Design) -> Run {
        let stop = source.problems.iter().find(|problem| problem.stops);
        let (head, text, tone) = match stop {
            Some(problem) => ("The design is not finished", problem.sentence.clone(), Tone::Warn),
            None => {
                let rate = Unit::Count.show(design.rate());
                let machines = count(design.machines() as usize, "machine");
                (
                    "The run begins",
                    format!("The clients send {rate} requests a second to {machines}."),
                    Tone::Plain,
                )
            }
        };
        let events = vec![Event { at: 0, head: head.into(), text, tone, subject: None }];
        Run {
            engine: Engine::new(design, source.seed),
            source,
            load_percent: 100,
            actions: Vec::new(),
            caused: Vec::new(),
            events,
            logged: 0,
            condition: String::new(),
            final_goals: None,
        }
    }

    /// Begins again without the design's faults, at this many requests a second.
    pub(super) fn restart_at_rate(&mut self, rate: u64) {
        let design = Design { faults: Vec::new(), ..with_rate(self.written(), rate) };
        *self = Run::start(self.source.clone(), &design);
    }

    pub fn text(&self) -> &str {
        &self.source.text
    }

    /// The design as the text and the brief have it.
    pub fn written(&self) -> &Design {
        &self.source.design
    }

    /// The design that runs: `written`, under this run's load.
    pub fn design(&self) -> &Design {
        self.engine.design()
    }

    pub fn arrangement(&self) -> &Arrangement {
        &self.source.arrangement
    }

    pub fn engine(&self) -> &Engine {
        &self.engine
    }

    pub fn brief(&self) -> Option<&Brief> {
        self.source.brief.as_ref()
    }

    pub fn seed(&self) -> u64 {
        self.source.seed
    }

    /// What is wrong with the text. Errors come before warnings.
    pub fn problems(&self) -> &[Problem] {
        &self.source.problems
    }

    pub fn can_run(&self) -> bool {
        !self.problems().iter().any(|problem| problem.stops)
    }

    /// A hash that is equal for two runs that will go the same way, however far each has advanced.
    pub fn identity(&self) -> u64 {
        sim::digest(&(
            self.written(),
            self.problems(),
            self.brief(),
            self.seed(),
            self.design(),
            &self.actions,
        ))
    }

    /// The moment at which the run ends, unless the reader acts again.
    pub fn end(&self) -> Micros {
        let after_actions =
            self.actions.last().map_or(0, |(at, _)| (at + AFTERMATH).next_multiple_of(SECOND));
        self.design().length().max(after_actions)
    }

    pub fn settled(&self) -> Micros {
        self.end() - TAIL
    }

    /// Traffic never ends, so playing stops when the effect of the last action has shown.
    pub fn played_until(&self) -> Option<Micros> {
        Some(self.end())
    }

    pub fn advance(&mut self, to: Micros) {
        while self.can_run() && self.engine.now() < to {
            let next_second = (self.engine.now() + 1).next_multiple_of(SECOND);
            self.engine.advance(next_second.min(to));
            // A second's event comes before the event of a fault at the second's end, because the
            // fault is newer.
            self.report_log(next_second - 1);
            if next_second <= to {
                self.report_second(next_second);
                if next_second == self.end() {
                    self.final_goals = Some(self.engine.goals());
                }
                self.report_log(next_second);
            }
        }
    }

    /// Turns the engine's log up to a moment into events.
    pub(super) fn report_log(&mut self, until: Micros) {
        while let Some((at, sentence)) =
            self.engine.log().get(self.logged).filter(|(at, _)| *at <= until)
        {
            let before = (at / SECOND)
                .checked_sub(1)
                .and_then(|second| self.engine.seconds().get(second as usize));
            let text = match before {
                Some(second) => format!("In the second before: {}", summary(&second.figures)),
                None => "The run has just begun.".into(),
            };
            let at = self.events.last().map_or(*at, |last| last.at.max(*at));
            let head = sentence.trim_end_matches('.').into();
            self.events.push(Event { at, head, text, tone: Tone::Warn, subject: None });
            self.logged += 1;
            self.condition.clear();
        }
    }

    /// Adds the event that sums up the second which ends at `at`.
    fn report_second(&mut self, at: Micros) {
        let Some(second) = self.engine.seconds().last().cloned() else { return };
        let figures = second.figures;
        let trouble = self.engine.bottleneck().filter(|bottleneck| bottleneck.is_trouble);
        let outcome = if figures.errors == 0 {
            "No request fails"
        } else if figures.get(Metric::Errors) < WHOLE * 9 / 10 {
            "Some requests fail"
        } else {
            "Nearly all requests fail"
        };
        let (head, tone) = match &trouble {
            Some(bottleneck) => {
                (format!("“{}” is in trouble", self.part_name(bottleneck.part)), Tone::Bad)
            }
            None if figures.errors > 0 => (outcome.into(), Tone::Warn),
            None if figures.lost > 0 => ("Confirmed writes are lost".into(), Tone::Bad),
            None if figures.clashes > 0 => ("Writes overwrite each other".into(), Tone::Bad),
            None => ("Every request is answered now".into(), Tone::Plain),
        };
        let detail = match &trouble {
            Some(_) if figures.errors == 0 => "But no request fails at present.".into(),
            Some(_) => format!("{outcome} as a result."),
            None if figures.errors > 0 => "No part is overloaded.".into(),
            None if figures.lost + figures.clashes > 0 => {
                "No request fails, so nobody notices.".into()
            }
            None => "No part is overloaded, and no request fails.".into(),
        };

        // A caption stays until the condition changes, so it has no figures. While the condition
        // lasts, each second is a minor event with figures, which only the log shows.
        let condition = format!("{head}{outcome}");
        let (text, tone) = if condition == self.condition {
            let end = at / SECOND;
            (format!("From {} to {end} s: {}", end - 1, summary(&figures)), Tone::Minor)
        } else {
            (detail, tone)
        };
        self.condition = condition;
        self.events.push(Event {
            at,
            head,
            text,
            tone,
            subject: trouble.map(|bottleneck| part_subject(bottleneck.part)),
        });
    }

    pub fn events(&self) -> &[Event] {
        &self.events
    }

    pub(super) fn part_name(&self, part: usize) -> &str {
        self.design().parts.get(part).map_or("", |part| &part.name)
    }

    /// The index of the part that a subject is, if it is one.
    pub fn part(&self, subject: Option<Subject>) -> Option<usize> {
        let index = index_of(subject, SubjectKind::Part)?;
        (index < self.design().parts.len()).then_some(index)
    }

    pub fn note(&self, subject: Option<Subject>) -> Option<usize> {
        (0..self.arrangement().notes.len()).find(|note| Some(note_subject(*note)) == subject)
    }

    pub fn wire(&self, subject: Option<Subject>) -> Option<&model::Wire> {
        self.design().wires.get(index_of(subject, SubjectKind::Wire)?)
    }

    pub fn trace(&self, subject: Option<Subject>) -> Option<&Trace> {
        self.engine.traces().get(index_of(subject, SubjectKind::Request)?)
    }

    /// The index of the sampled request that has taken longest so far.
    pub fn slowest_trace(&self) -> Option<usize> {
        let length =
            |trace: &Trace| trace.spans.first().map(|span| span.ended.saturating_sub(span.began));
        self.engine
            .traces()
            .iter()
            .enumerate()
            .max_by_key(|(_, trace)| length(trace))
            .map(|(index, _)| index)
    }

    pub fn followable(&self) -> Vec<Subject> {
        let notes = (0..self.arrangement().notes.len()).map(note_subject);
        (0..self.design().parts.len()).map(part_subject).chain(notes).collect()
    }

    pub fn name(&self, subject: Subject) -> Option<String> {
        if let Some(wire) = self.wire(Some(subject)) {
            return Some(format!(
                "Wire from {} to {}",
                self.part_name(wire.from),
                self.part_name(wire.to)
            ));
        }
        if self.note(Some(subject)).is_some() {
            return Some(format!("Note {}", subject.id));
        }
        let request =
            |trace: &Trace| if trace.op == Op::Read { "One read" } else { "One write" }.into();
        self.part(Some(subject))
            .map(|part| self.part_name(part).into())
            .or(self.trace(Some(subject)).map(request))
    }

    pub fn state(&self, subject: Subject) -> Option<String> {
        if let Some(note) = self.note(Some(subject)) {
            return Some(self.arrangement().notes[note].words.clone());
        }
        if let Some(trace) = self.trace(Some(subject)) {
            let call = |span: &model::Span| {
                let time = Unit::Time.show(span.ended.saturating_sub(span.began));
                format!("{} {time}, {}", self.part_name(span.part), span.ending.label())
            };
            let calls: Vec<_> = trace.spans.iter().map(call).collect();
            return Some(calls.join("; "));
        }
        let part = self.part(Some(subject))?;
        let figures = self.engine.recent().parts.get(part).copied().unwrap_or_default();
        Some(self.remarks(part, &figures, Remarks::All).join(", "))
    }

    pub fn describe(&self) -> String {
        let design = self.design();
        let recent = self.engine.recent();
        let mut sentences =
            vec![format!("The picture shows a design of {}.", count(design.parts.len(), "part"))];
        for (index, part) in design.parts.iter().enumerate() {
            let targets: Vec<_> =
                design.wires_from(index).map(|wire| self.part_name(wire.to)).collect();
            let sends = if targets.is_empty() {
                String::new()
            } else {
                format!("; sends to {}", targets.join(", "))
            };
            let state = self
                .remarks(index, &recent.parts.get(index).copied().unwrap_or_default(), Remarks::All)
                .join(", ");
            sentences.push(format!(
                "{} {}: {state}{sends}.",
                capitalised(part.kind.word()),
                part.name
            ));
        }
        sentences.extend(
            self.arrangement().notes.iter().map(|note| format!("A note says: “{}”.", note.words)),
        );
        sentences.extend(self.problems().first().map(|problem| problem.sentence.clone()));
        sentences.extend(self.engine.bottleneck().map(|bottleneck| bottleneck.sentence));
        sentences.join(" ")
    }

    /// The explainers of a part, with its settings and the calls of the run's first second.
    pub fn explainer_links(&self, part: usize) -> Vec<ExplainerLink> {
        let first = self.engine.seconds().get(0).and_then(|second| second.parts.get(part));
        model::doors(
            self.design(),
            part,
            first.map_or(self.design().rate(), |figures| figures.calls),
        )
    }

    /// Links to the explainers of all parts.
    pub fn related(&self) -> Vec<RelatedLink> {
        let link = |part: usize, explainer: ExplainerLink| {
            RelatedLink::Link(
                format!("{}: {}", self.part_name(part), explainer.label),
                format!("#/{}", explainer.link),
            )
        };
        let parts = 0..self.design().parts.len();
        parts
            .flat_map(|part| {
                self.explainer_links(part).into_iter().map(move |explainer| link(part, explainer))
            })
            .collect()
    }
}

fn summary(figures: &Figures) -> String {
    let answered = figures.reads + figures.writes;
    let failed = Unit::Count.show(figures.errors);
    if answered == 0 {
        return format!("no request succeeded, and {failed} failed.");
    }
    let answered = count(answered as usize, "request");
    let p99 = Unit::Time.show(figures.p99);
    format!("{answered} succeeded, 99% of them within {p99}, and {failed} failed.")
}
