//! The strips above the nodes: the points at which a node can crash, and what the transaction has
//! cost.

use super::Stage;
use super::layout::Halves;
use crate::model::{COORDINATOR, Point};
use crate::record;
use crate::settings::Action;
use cluster::NodeId;
use draw::scene::Token;
use sketch::sizes::THIN;
use sketch::{Area, Look, Place, Sketch, Style, Text, Track, WIRE};

/// The width of a line of crash points, as a multiple of its title's share of the width.
const POINTS_TO_TITLE: f32 = 6.0;

/// A long and a short label for a crash point.
fn wordings(point: Point) -> [&'static str; 2] {
    match point {
        Point::Never => ["never", "never"],
        Point::Start => ["at the start", "start"],
        Point::AskedOne => ["asked B", "asked B"],
        Point::Asked => ["asked all", "asked"],
        Point::Voted => ["has all votes", "all votes"],
        Point::PrecommittedOne => ["pre-commit to B", "pre B"],
        Point::Precommitted => ["all pre-committed", "pre all"],
        Point::Decided => ["has decided", "decided"],
        Point::ToldOne => ["told B", "told B"],
        Point::Together => ["B crashes too", "B too"],
        Point::Told => ["told all", "told"],
        Point::Unprepared => ["before its log write", "unprepared"],
        Point::Prepared => ["before its vote", "prepared"],
        Point::Answered => ["after its vote", "voted"],
        Point::Ended => ["after the outcome", "ended"],
    }
}

/// The two halves of a strip. Side by side, the first is `ratio` times as wide as the second.
fn halves(sketch: &Sketch, stage: &Stage, strip: Area, ratio: f32) -> [Area; 2] {
    match stage.layout.halves {
        Halves::Stacked => strip.rows(sketch.space.tiny, [Track::rest(); 2]),
        Halves::SideBySide => {
            strip.columns(sketch.space.large, [Track::share(ratio), Track::rest()])
        }
    }
}

/// A line of points for the coordinator, and one for the last participant.
pub fn draw_points(sketch: &mut Sketch, stage: &Stage) {
    if stage.layout.points.is_empty() {
        return;
    }

    // The half with the chosen point needs room for its words.
    let ratio =
        if stage.world.record.crash.is_some_and(Point::is_of_participant) { 1.1 } else { 3.4 };
    let lines = halves(sketch, stage, stage.layout.points, ratio);
    for (id, line) in [COORDINATOR, stage.setup.participants].into_iter().zip(lines) {
        let name = stage.world.name(id);
        let short = match stage.layout.halves {
            Halves::SideBySide if id != COORDINATOR => name.clone(),
            _ => format!("Crash {name}"),
        };
        let title = Text::name(&format!("Crash {name} here")).or(&short).small();
        let caption = Track::rest()
            .at_least(sketch.width_of(&Text::name(&short).small()))
            .at_most(sketch.width_of(&title));
        let [caption, line] =
            line.columns(sketch.space.small, [caption, Track::share(POINTS_TO_TITLE)]);
        sketch.label(title, Place::left_in(caption));
        draw_points_of(sketch, stage, id, line);
    }
}

/// Draws a node's crash points as pills that can be clicked. Those that it has passed are coloured.
fn draw_points_of(sketch: &mut Sketch, stage: &Stage, id: NodeId, line: Area) {
    let record = &stage.world.record;
    let is_own = |point: Point| {
        point != Point::Never && point.is_of_participant() == stage.is_participant(id)
    };
    let points: Vec<_> =
        stage.world.settings.points().filter(|(point, ..)| is_own(*point)).collect();
    let track = |point: Point| {
        let [long, short] =
            wordings(point).map(|words| sketch.width_of(&Text::tag(words, Look::Plain)));
        match stage.layout.halves {
            Halves::SideBySide if record.crash != Some(point) => Track::share(line.h),
            _ => Track::share(long).at_least(short),
        }
    };

    let pills = line
        .columns_of(sketch.space.tiny, points.iter().map(|(point, ..)| track(*point)).collect());
    sketch.line(line.left_middle(), line.right_middle(), Style::line(WIRE, THIN));
    for ((point, word, label), pill) in points.into_iter().zip(pills) {
        let is_chosen = record.crash == Some(point);
        let look = if is_chosen {
            Look::Solid(Token::Red)
        } else if record.has_passed(point) {
            Look::Tinted(Token::Blue)
        } else {
            Look::Down
        };
        let [long, short] = wordings(point);
        sketch.action_button(pill, &format!("Crash: {label}"), &Action::Again(word.to_string()));
        sketch.pill(pill, look, Text::new(long).or(short).optional_if(!is_chosen));
    }
}

/// Each cost as a number, and as dots if it has a line of its own.
pub fn draw_costs(sketch: &mut Sketch, stage: &Stage) {
    /// The radius of a dot, as a share of the distance to the next.
    const DOT_SHARE: f32 = 0.35;
    if stage.layout.costs.is_empty() {
        return;
    }

    let costs = [
        ("messages", record::messages(stage.world), Token::Blue),
        ("forced log writes", stage.world.record.forced_writes, Token::Orange),
    ];
    let widest = sketch.width_of(&Text::name("forced log writes: 888").small());
    for ((name, count, colour), line) in
        costs.into_iter().zip(halves(sketch, stage, stage.layout.costs, 1.0))
    {
        let (words, dots) = line.split_left(widest);
        sketch.label(Text::name(&format!("{name}: {count}")).small(), Place::left_in(words));
        if stage.layout.halves == Halves::Stacked {
            let shown = count.min((dots.w / dots.h) as u32);
            let places =
                (0..shown).map(|dot| dots.left_part(dots.h).middle().right(dots.h * dot as f32));
            sketch.dots(places, DOT_SHARE * dots.h, colour);
        }
    }
}
