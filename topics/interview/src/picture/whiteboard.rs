//! The picture of the step “Ask”. From the top: the reader and the interviewer with speech bubbles;
//! racks of servers that show how uncertain the load still is; and a sticky note for each useful
//! answer so far.

use super::note_row;
use crate::model::estimates::Quantity;
use crate::model::facts::Facts;
use crate::model::question::{Question, Theme};
use crate::model::record::Step;
use crate::world::{ANSWER_TIME, World, question_subject};
use draw::motion::{between, ease, lerp};
use draw::scene::{Ink, Token};
use sim::Micros;
use sketch::sizes::{LINE_HEIGHT, MARK_ARM, THIN};
use sketch::{Area, Em, Look, Path, Place, Size, Sketch, Style, Text, Track, faded};
use std::ops::Range;

const LOWEST_TALK: Em = Em(5.6);
const HIGHEST_TALK: Em = Em(6.4);
const SPEAKER_HEIGHT: Em = Em(2.8);
/// How far a bubble stays away from the listener, as a share of its width.
const BUBBLE_INDENT: f32 = 0.08;
const SPEECH_SCALE: f32 = 1.25;
const LEAST_DOUBT: Em = Em(10.0);
const SERVER_ROWS: usize = 10;
const LOWEST_STICKY: Em = Em(2.3);
/// On a larger sticky note than this, the value grows.
const STICKY_WIDTH: Em = Em(8.0);
const STICKY_HEIGHT: Em = Em(3.0);
const LARGEST_VALUE: f32 = 1.45;
const STICKY_CORNER: Em = Em(0.35);

pub fn colour(theme: Theme) -> Token {
    match theme {
        Theme::Load => Token::Blue,
        Theme::Data => Token::Pink,
        Theme::Goals => Token::Orange,
    }
}

/// The two speakers, the servers that are still in doubt, and the answers so far, which take their
/// room first.
pub fn draw(sketch: &mut Sketch, world: &World, facts: &Facts, at: Micros) {
    let em = sketch.em;
    let answers: Vec<_> =
        world.record.questions().filter(|question| question.theme().is_some()).collect();
    let columns = if sketch.size == Size::Phone || answers.len() <= 6 {
        answers.len().clamp(1, 3)
    } else {
        5
    };
    let rows = answers.len().div_ceil(columns);
    let talk = Track::content(LOWEST_TALK * em, HIGHEST_TALK * em).optional();
    // A single answer is already shown in its bubble.
    let is_repeated = answers.len() == 1 && answers.last().copied() == world.latest_question();
    let board = Track::content(LOWEST_STICKY * em * rows as f32, STICKY_HEIGHT * em * rows as f32);
    let tracks = [
        talk,
        Track::rest().at_least(LEAST_DOUBT * em).optional(),
        board.only_if(rows > 0 && !is_repeated),
    ];
    let [talk, doubt, board] = sketch.stage().rows(sketch.space.medium, tracks);
    if !talk.is_empty() {
        draw_talk(sketch, world, facts, talk);
    }
    if !doubt.is_empty() {
        draw_uncertainty(sketch, doubt, world, facts, at);
    }
    if !board.is_empty() {
        for (question, place) in
            answers.into_iter().zip(board.grid(columns, rows, sketch.space.small).cells())
        {
            draw_sticky(sketch, facts, question, place);
        }
    }
}

/// An answer on a sticky note.
pub fn draw_sticky(sketch: &mut Sketch, facts: &Facts, question: Question, area: Area) {
    let em = sketch.em;
    let (value, label) = question.note(facts);
    sketch.hit_area(area, question_subject(question), &format!("{value} {label}"));
    sketch.rect(
        area,
        STICKY_CORNER * em,
        Look::Tinted(question.theme().map_or(Token::Soft, colour)).style(),
    );

    let scale =
        (area.h / (STICKY_HEIGHT * em)).min(area.w / (STICKY_WIDTH * em)).min(LARGEST_VALUE);
    let line = |scale: f32| Track::content(em - 1.0, LINE_HEIGHT * (scale * em));
    let [first, second] = area
        .padded(sketch.space.small, THIN)
        .rows(0.0, [line(scale.max(1.0)), line(1.0).optional()]);
    sketch.label(Text::name(&value).scaled(scale).shrinking(), Place::inside(first));
    let shortest = match question {
        Question::Writes => "writes/user/day",
        Question::Reads => "reads/user/day",
        Question::Latency => "at p99",
        _ => "",
    };
    let meaning =
        Text::new(&label).or(&label.replace(" per user and day", "/user/day")).or(shortest);
    sketch.label(meaning.small(), Place::inside(second));
}

#[derive(Clone, Copy)]
enum Speaker {
    You,
    Interviewer,
}

impl Speaker {
    fn name(self) -> Text {
        match self {
            Speaker::You => Text::name("You"),
            Speaker::Interviewer => Text::name("Interviewer"),
        }
    }

    fn colour(self) -> Token {
        match self {
            Speaker::You => Token::Blue,
            Speaker::Interviewer => Token::Soft,
        }
    }
}

/// The latest question and its answer, or else the problem.
fn draw_talk(sketch: &mut Sketch, world: &World, facts: &Facts, area: Area) {
    let size = SPEAKER_HEIGHT * sketch.em;
    let has_names = sketch.size != Size::Phone;
    let column = |speaker: Speaker| {
        Track::fixed(if has_names { sketch.width_of(&speaker.name()).max(size) } else { size })
    };
    let tracks = [column(Speaker::You), Track::rest(), column(Speaker::Interviewer)];
    let [you, bubbles, interviewer] = area.columns(sketch.space.large, tracks);
    for (speaker, place) in [(Speaker::You, you), (Speaker::Interviewer, interviewer)] {
        let [person, name] = place
            .rows(sketch.space.small, [Track::fixed(size), sketch.lines(1).only_if(has_names)]);
        sketch.person(person.middle(), size, speaker.colour());
        if has_names {
            sketch.label(speaker.name(), Place::inside(name));
        }
    }
    let prompt = match world.record.step {
        Step::Decide => world.record.decision_kind.decision(facts.problem).title,
        _ => facts.problem.profile().prompt,
    };
    let [asked, answered] = bubbles.rows(sketch.space.small, [Track::rest(); 2]);
    let width = if has_names { (1.0 - BUBBLE_INDENT) * bubbles.w } else { bubbles.w };
    match world.latest_question() {
        None => draw_bubble(sketch, bubbles, prompt, Speaker::Interviewer),
        Some(question) => {
            if question.theme().is_some() {
                sketch.hit_area(
                    answered.right_part(width),
                    question_subject(question),
                    &question.answer(facts),
                );
            }
            draw_bubble(
                sketch,
                asked.left_part(width),
                &question.words(facts.problem),
                Speaker::You,
            );
            draw_bubble(
                sketch,
                answered.right_part(width),
                &question.answer(facts),
                Speaker::Interviewer,
            );
        }
    }
}

fn draw_bubble(sketch: &mut Sketch, area: Area, words: &str, speaker: Speaker) {
    let arm = MARK_ARM * sketch.em;
    let side = match speaker {
        Speaker::You => 0.0,
        Speaker::Interviewer => 1.0,
    };
    let root = area.point(side, 0.5);
    let tail =
        Path::through([root.up(arm), root.towards(area.middle(), -2.0 * arm), root.down(arm)]);
    sketch.path(&tail.close(), Style::filled(speaker.colour()));
    sketch.rect(
        area,
        sketch.space.medium,
        Style::filled(Token::Card).outlined(speaker.colour(), THIN),
    );
    let text = Text::new(words)
        .scaled(if sketch.size == Size::Phone { 1.0 } else { SPEECH_SCALE })
        .wrapping()
        .shrinking();
    sketch.label(text, Place::inside(area.padded(sketch.space.medium, THIN)));
}

/// The least and the most that the peak of reads can still be, as multiples of the lightest that
/// the problem has.
fn load_range(facts: &Facts, is_known: &dyn Fn(Question) -> bool) -> [f32; 2] {
    let factors = [
        (Question::Users, facts.daily_users),
        (Question::Reads, facts.daily_reads_per_user),
        (Question::Peak, facts.peak_factor),
    ];
    let mut least = 1.0;
    for (question, value) in factors.into_iter().filter(|(question, _)| is_known(*question)) {
        let lowest = *question.options(facts.problem.profile()).iter().min().unwrap_or(&1);
        least *= value as f32 / lowest as f32;
    }
    [least, least * facts.remaining_factor(Quantity::Reads, is_known) as f32]
}

/// Servers that are drawn alike.
struct ServerGroup {
    servers: Range<usize>,
    fill: Ink,
    label: &'static str,
    label_colour: Token,
    /// Where the label goes, from 0 on the left to 1 on the right.
    label_position: f32,
}

/// Draws a server for each multiple of the problem's lightest load: those that are surely needed,
/// those in doubt, and those that the answers have ruled out. Rates would give the estimate away.
fn draw_uncertainty(sketch: &mut Sketch, area: Area, world: &World, facts: &Facts, at: Micros) {
    let (_, area) = area.split_top(sketch.space.medium);
    let [note, room, names] =
        area.rows(sketch.space.medium, [note_row(sketch), Track::rest(), sketch.lines(1)]);
    // While the latest answer arrives, the range moves from what it was before.
    let arrived =
        world.arriving.map_or(1.0, |(_, since)| ease(between(at, since, since + ANSWER_TIME)));
    let latest = world.arriving.map(|(question, _)| question);
    let before =
        load_range(facts, &|question| world.record.has_asked(question) && Some(question) != latest);
    let after = load_range(facts, &|question| world.record.has_asked(question));
    let [least, most] = [0, 1].map(|end| (lerp(before[end], after[end], arrived) + 0.5) as usize);
    let all = (facts.remaining_factor(Quantity::Reads, &|_| false) + 0.5) as usize;

    let (_, room) = room.split_top(sketch.space.small);
    let racks = room.grid(all.div_ceil(SERVER_ROWS), 1, sketch.space.large);
    for (index, rack) in racks.cells().enumerate() {
        let frame = if index * SERVER_ROWS < most { Token::Soft } else { Token::Line };
        sketch.rect(rack, sketch.space.small, Style::line(frame, THIN));
    }
    let groups = [
        ServerGroup {
            servers: 0..least,
            fill: Token::Blue.into(),
            label: "needed",
            label_colour: Token::Blue,
            label_position: 0.0,
        },
        ServerGroup {
            servers: least..most,
            fill: faded(Token::Orange),
            label: "in doubt",
            label_colour: Token::Orange,
            label_position: if most < all { 0.33 } else { 0.5 },
        },
        ServerGroup {
            servers: most..all,
            fill: Token::Wash.into(),
            label: "ruled out",
            label_colour: Token::Soft,
            label_position: 1.0,
        },
    ];
    for group in groups.into_iter().filter(|group| !group.servers.is_empty()) {
        let label = Text::name(&format!("{} {}", group.servers.len(), group.label));
        let place = Place::aligned_in(names, group.label_position, 0.5).or(Place::inside(names));
        sketch.label(label.ink(group.label_colour), place);
        for server in group.servers {
            draw_server(sketch, racks.cell(server / SERVER_ROWS), server % SERVER_ROWS, group.fill);
        }
    }

    let range = if least == most { format!("{most}") } else { format!("{least} to {most}") };
    let words = format!("If the lightest load needs one server, yours may need {range}.");
    sketch.note(
        note,
        Text::note(&words),
        racks.cell((least + most).saturating_sub(1) / 2 / SERVER_ROWS).top_middle(),
    );
}

/// Draws a server in a rack. `level` counts from the bottom.
fn draw_server(sketch: &mut Sketch, rack: Area, level: usize, fill: Ink) {
    let slot = rack.inset(sketch.space.tiny + THIN).row(SERVER_ROWS - 1 - level, SERVER_ROWS);
    sketch.rect(slot.padded(0.0, slot.h / 10.0), THIN, Style::filled(fill));
    sketch.circle(slot.point(0.15, 0.5), slot.shorter_side() / 7.0, Style::filled(Token::Card));
}
