//! The text beside a step in the picture: its statement and its answer, in as much detail as there
//! is room for. Most lines have several wordings, of which the longest that fits is drawn.
//!
//! A *beat* is the moment at which a step is sent, or at which its delayed answer arrives. A
//! *plain* picture is the simplified one that lessons use.

use super::colour;
use super::layout::{Arrangement, Layout};
use crate::model::sql::{Expression, Operator, Query, Verb};
use crate::schedule::{Beat, Command, Outcome, Step, clauses, sql};
use crate::words;
use crate::world::World;
use draw::scene::Token;
use sketch::{Em, Look, Sketch, Text};

/// The room between two lines of a step's text.
const LEADING: Em = Em(0.27);

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Detail {
    /// The SQL, and the answer below it.
    Full,
    /// The statement on one line, and the answer below it.
    Brief,
    OneLine,
    /// What the session does, in a word or two without SQL.
    Verb,
}

/// A line with its wordings, the longest first.
fn line(wordings: &[&str], ink: Token) -> Text {
    let Some((longest, shorter)) = wordings.split_first() else { return Text::new("") };
    shorter.iter().fold(Text::new(longest), |text, words| text.or(words)).small().ink(ink)
}

/// An everyday word for an SQL keyword.
fn plain_verb(keyword: &str) -> &str {
    match keyword {
        "SELECT" | "lock" => "reads",
        "UPDATE" | "INSERT" => "writes",
        "COMMIT" => "commits",
        "ROLLBACK" => "rollback",
        other => other,
    }
}

/// The height of lines in a column of this width, with the room below the last.
pub fn height(sketch: &Sketch, lines: &[Text], width: f32) -> f32 {
    lines.iter().map(|line| sketch.height_of(line, width) + LEADING * sketch.em).sum()
}

/// The lines beside a step. Without a beat, the step is still to come.
pub fn lines(
    sketch: &Sketch,
    world: &World,
    layout: &Layout,
    step: u32,
    beat: Option<&Beat>,
) -> Vec<Text> {
    let schedule = &world.scenario.schedule;
    let names = &schedule.names;
    let Some(step) = schedule.steps.get(step as usize) else { return Vec::new() };
    let command = beat.and_then(|beat| beat.statement.as_ref()).unwrap_or(&step.command);
    let (brief, keyword) = words::brief(command, names);
    if layout.is_plain && keyword == "BEGIN" {
        return Vec::new();
    }
    let is_lock = matches!(command.query().map(|query| &query.verb), Some(Verb::Lock(..)));
    let verb = if is_lock { "lock" } else { keyword };
    let label = StepLabel { world, layout, step, brief, keyword, verb };
    let Some(beat) = beat else { return label.upcoming() };

    let answer = Answer::of(world, beat);
    let is_delayed_answer = beat.has_waited && layout.detail != Detail::Verb;
    if is_delayed_answer {
        return vec![line(&[&answer.long, answer.without_prefix(), &answer.short], answer.ink)];
    }
    match layout.detail {
        Detail::Verb => vec![label.without_sql(beat, &answer).bold()],
        Detail::OneLine => vec![label.on_one_line(beat, &answer)],
        Detail::Full | Detail::Brief => {
            let mut lines = label.statement_lines(sketch, beat);
            lines.extend(label.arithmetic_line(beat));
            lines.extend(label.answer_line(beat, &answer));
            lines
        }
    }
}

/// The wordings and the colour of a step's outcome.
struct Answer {
    long: String,
    short: String,
    ink: Token,
    /// Whether the step commits the booking of a session whose role is to book something.
    has_booked: bool,
}

impl Answer {
    fn of(world: &World, beat: &Beat) -> Answer {
        let names = &world.scenario.schedule.names;
        let has_booked = names.roles[usize::from(beat.session)].starts_with("books ")
            && world.scenario.commits_a_write(beat);
        let (long, short) = if has_booked {
            ("has booked".into(), "booked".into())
        } else {
            (words::answer(beat, names), words::short_answer(beat, names))
        };
        let ink = if beat.outcome == Outcome::Skipped {
            Token::Soft
        } else if beat.failure().is_some() {
            Token::Red
        } else {
            colour(beat.session)
        };
        Answer { long, short, ink, has_booked }
    }

    fn without_prefix(&self) -> &str {
        self.long.trim_start_matches("error: ")
    }
}

fn booked_tag(ink: Token) -> Text {
    Text::tag("booked", Look::Solid(ink))
}

/// A step with the wordings of its statement.
struct StepLabel<'a> {
    world: &'a World,
    layout: &'a Layout,
    step: &'a Step,
    brief: String,
    keyword: &'static str,
    /// The keyword, or “lock” for a locking read.
    verb: &'static str,
}

impl StepLabel<'_> {
    /// The statement on one line.
    fn statement(&self, ink: Token) -> Text {
        let StepLabel { layout, brief, keyword, verb, .. } = self;
        // “UPDATE mugs by −3” can be shortened to “mugs −3”, or to the amount alone.
        let change = &brief.trim_start_matches("UPDATE ").replace(" by ", " ");
        if layout.detail == Detail::Verb {
            line(&[brief.split_once(" by ").map_or(plain_verb(verb), |(_, amount)| amount)], ink)
        } else if layout.is_plain && brief.contains(" by ") {
            line(&[change, keyword, verb], ink)
        } else {
            line(&[brief, change, keyword, verb], ink)
        }
    }

    /// The condition under which the step is sent. A plain picture leaves it out.
    fn condition(&self) -> Option<String> {
        if self.layout.is_plain {
            return None;
        }
        let condition =
            sql(self.step.condition.as_ref()?, &self.world.scenario.schedule.names.schema);
        Some(words::plain(&format!("if {condition}")))
    }

    /// The grey lines of a step that is still to come.
    fn upcoming(&self) -> Vec<Text> {
        let mut lines = vec![self.statement(Token::Soft)];
        if self.layout.detail != Detail::OneLine
            && let Some(condition) = self.condition()
        {
            lines.push(line(&[&condition], Token::Soft).wrapping());
        }
        lines
    }

    fn without_sql(&self, beat: &Beat, answer: &Answer) -> Text {
        let short = &answer.short;
        let ink = answer.ink;
        if answer.has_booked {
            booked_tag(ink)
        } else if beat.outcome == Outcome::Skipped {
            line(&["no write"], ink)
        } else if beat.read().is_some() {
            line(&[&format!("sees {}", short.trim_end_matches(" rows")), short], ink)
        } else if answer.long.is_empty() || beat.matched() > Some(0) {
            self.statement(ink)
        } else if self.keyword == "COMMIT" && beat.failure().is_none() {
            line(&[short, "aborted"], ink)
        } else {
            line(&[short], ink)
        }
    }

    fn on_one_line(&self, beat: &Beat, answer: &Answer) -> Text {
        if answer.long.is_empty() || beat.matched() > Some(0) {
            return self.statement(answer.ink);
        }
        let answered = |statement: &str| format!("{statement}: {}", answer.short);
        line(
            &[&answered(&self.brief), &answered(self.keyword), &answered(self.verb), &answer.short],
            answer.ink,
        )
    }

    fn statement_lines(&self, sketch: &Sketch, beat: &Beat) -> Vec<Text> {
        let StepLabel { world, layout, .. } = self;
        let fits = |text: &Text| sketch.width_of(text) <= layout.text_width();
        let mut lines = Vec::new();
        match &beat.statement {
            Some(command)
                if layout.detail == Detail::Full && !matches!(command, Command::Begin(_)) =>
            {
                for clause in
                    clauses(command, &world.scenario.schedule.names, world.settings.product)
                {
                    let is_long = !fits(&line(&[&clause], Token::Ink));
                    // A long condition is broken before BETWEEN or AND.
                    let line_break =
                        if is_long { clause.find("BETWEEN").or(clause.find("AND")) } else { None };
                    let (first, second) = clause.split_at(line_break.unwrap_or(clause.len()));
                    for part in
                        [first.trim_end(), second].into_iter().filter(|part| !part.is_empty())
                    {
                        lines.push(line(&[part], Token::Ink).wrapping());
                    }
                }
            }
            // Where the sessions share one column of text, only the colour tells them apart.
            Some(_) if layout.arrangement == Arrangement::OneSide => {
                lines.push(self.statement(colour(beat.session)))
            }
            Some(_) => lines.push(self.statement(Token::Ink)),
            None if layout.is_plain => lines.push(line(&[self.keyword], Token::Soft)),
            None => lines.push(self.statement(Token::Soft)),
        }
        // A statement that is sent begins in bold, unless that alone would make it too wide.
        if beat.statement.is_some()
            && let Some(first) = lines.first_mut()
        {
            let bold = first.clone().bold();
            if fits(&bold) || !fits(first) {
                *first = bold;
            }
        }
        lines
    }

    /// How the session has computed the value that it writes, such as “worked out as 10 − 3”.
    fn arithmetic_line(&self, beat: &Beat) -> Option<Text> {
        if self.layout.detail != Detail::Full || self.step.otherwise.is_some() {
            return None;
        }
        let base = beat.computed_from.as_ref()?;
        let [(_, Expression::Apply(operator, operands))] =
            self.step.command.query().map(Query::assignments)?
        else {
            return None;
        };
        let [_, Expression::Constant(amount)] = &operands[..] else { return None };
        let sign = match operator {
            Operator::Add => '+',
            Operator::Subtract => '−',
            _ => return None,
        };
        let sum = format!("worked out as {base} {sign} {amount}");
        Some(line(&[&sum, sum.trim_start_matches("worked out ")], Token::Soft))
    }

    fn answer_line(&self, beat: &Beat, answer: &Answer) -> Option<Text> {
        let Answer { long, short, .. } = answer;
        if answer.has_booked && self.layout.is_plain {
            return Some(booked_tag(answer.ink));
        }
        // A new version says by itself that a row has changed.
        let has_new_version = !beat.written.is_empty() && beat.matched().is_some();
        if long.is_empty() || has_new_version {
            return None;
        }
        let longest = match self.condition() {
            Some(condition) if beat.statement.is_none() => {
                condition.replacen("if", "not sent: needs", 1)
            }
            _ => long.clone(),
        };
        let seen = if beat.read().is_some() { format!("sees {short}") } else { short.clone() };
        Some(line(&[&longest, long, answer.without_prefix(), &seen, short], answer.ink))
    }
}
