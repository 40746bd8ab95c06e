//! The workers with the splits on their disks. A split reaches its map task from below, or through
//! the network.
//!
//! The network is a band at the top, and the workers are a row of cards below it. Each card has its
//! map task above its disk. Each split is stored twice, and is drawn as a numbered sheet of paper.

use super::{Moment, pieces};
use crate::model::Stage;
use crate::run::{Attempt, Harm, Run, holders};
use crate::subjects::{worker_name, worker_subject};
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{CARD_CORNER, DOT_RADIUS, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, tint};

const MOST_WORKERS: usize = 6;
const SHEET_WIDTH: Em = Em(2.4);
const MIN_DISK_HEIGHT: Em = Em(1.4);
const MAX_DISK_HEIGHT: Em = Em(2.8);

/// Whether the job is small enough for this view.
pub fn fits(run: &Run) -> bool {
    run.settings.workers <= MOST_WORKERS
        && run.plan.splits.len() <= run.settings.workers
        && run.file.records.len() <= super::flow::MOST_RECORDS
}

/// The layout of one worker's card. `case` is the whole of it.
struct Machine {
    case: Area,
    task: Area,
    disk: Area,
    name: Area,
}

impl Machine {
    fn new(sketch: &Sketch, case: Area) -> Machine {
        let disk = Track::rest()
            .at_least(MIN_DISK_HEIGHT * sketch.em)
            .at_most(MAX_DISK_HEIGHT * sketch.em);
        let tracks = [Track::share(2.0), Track::share(0.9), disk, sketch.lines(1)];
        let [task, _, disk, name] = case.inset(sketch.space.medium).rows(sketch.space.tiny, tracks);
        Machine { case, task, disk, name }
    }

    /// Where the first or the second replica of a split lies.
    fn sheet(&self, replica: usize, em: f32) -> Area {
        self.disk.column(replica, 2).narrowed_to((SHEET_WIDTH * em).min(0.45 * self.disk.w))
    }
}

pub fn draw(sketch: &mut Sketch, area: Area, moment: Moment) {
    let Moment { run, at, .. } = moment;
    let workers = run.settings.workers;
    let [network, row] = area.rows(
        sketch.space.medium,
        [Track::share(1.0).at_least(MAX_DISK_HEIGHT * sketch.em), Track::share(3.5)],
    );
    sketch.rect(network, CARD_CORNER * sketch.em, Style::filled(tint(Token::Sky)));
    let [title, wires] = network.rows(0.0, [sketch.lines(1), Track::rest()]);
    sketch.label(Text::name("Network"), Place::inside(title));
    let cases = row.padded(sketch.space.large, 0.0).grid(workers, 1, sketch.space.large);
    let machines: Vec<_> = cases.cells().map(|case| Machine::new(sketch, case)).collect();
    for (worker, machine) in machines.iter().enumerate() {
        let name = worker_name(worker, run);
        let is_down = run.is_down(worker, at);
        sketch.hit_area(machine.case, worker_subject(worker), &format!("Worker {name}"));
        sketch.card(
            machine.case,
            CARD_CORNER * sketch.em,
            if is_down { Look::Ghost(Token::Red) } else { Look::Plain },
        );
        sketch.label(Text::soft(&format!("disk of {name}")).or(&name), Place::inside(machine.name));
        pieces::harm_handle(sketch, machine.name, worker, Harm::Crash, moment);
    }

    let latest = |worker| {
        run.begun(at)
            .iter()
            .rfind(|attempt| attempt.worker == worker && attempt.task.stage == Stage::Map)
    };
    let attempts: Vec<_> = (0..workers).filter_map(latest).collect();

    // Each replica of each split, with a route to every task that reads it.
    for split in 0..run.plan.splits.len() {
        for (replica, holder) in holders(split, workers).into_iter().enumerate() {
            let sheet = machines[holder].sheet(replica, sketch.em);
            let reads = |attempt: &&Attempt| {
                at > attempt.start
                    && attempt.task.index == split
                    && replica_of(attempt, run) == Some(replica)
            };
            let readers: Vec<_> = attempts.iter().copied().filter(reads).collect();
            let look = readers.first().map_or(Look::Plain, |reader| Look::Tinted(colour(reader)));
            pieces::sheet(sketch, sheet, look);
            sketch.label(Text::name(&number(split + 1)).small(), Place::at(sheet.middle()));
            for reader in readers {
                let wire = wires.row(reader.worker, workers).middle().y;
                draw_route(
                    sketch,
                    sheet,
                    [&machines[holder], &machines[reader.worker]],
                    wire,
                    reader,
                    moment,
                );
            }
        }
    }

    // The map tasks, with the records that have reached them.
    for attempt in attempts {
        let area = machines[attempt.worker].task;
        let input = run.plan.input(attempt.task);
        pieces::task_box(sketch, area, attempt.task, Some(attempt), moment);
        let shown = if attempt.is_remote || at == 0 { attempt.fetched(at) } else { input.len() };
        pieces::records(
            sketch,
            area.inset(sketch.space.small),
            input,
            shown,
            Some(attempt),
            moment,
        );
        if shown == 0 {
            sketch.label(Text::soft("map task").optional(), Place::inside(area));
        }
        pieces::slow_handle(sketch, area, attempt, moment);
    }
}

fn colour(reader: &Attempt) -> Token {
    if reader.is_remote { Token::Orange } else { Token::Green }
}

/// Which replica an attempt reads: its worker's own, or else the first on a live worker.
fn replica_of(reader: &Attempt, run: &Run) -> Option<usize> {
    let serves = |holder| {
        if reader.is_remote { !run.is_down(holder, reader.start) } else { holder == reader.worker }
    };
    holders(reader.task.index, run.settings.workers).into_iter().position(serves)
}

/// An arrow from a split to its reader: straight up on the same machine, or else around the card,
/// along the network at the height `wire_y`, and down into the task.
fn draw_route(
    sketch: &mut Sketch,
    sheet: Area,
    [from, to]: [&Machine; 2],
    wire_y: f32,
    reader: &Attempt,
    moment: Moment,
) {
    let start = sheet.top_middle();
    let style = Style::line(colour(reader), THICK);
    if !reader.is_remote {
        return sketch.arrow(start, Point::new(start.x, to.task.bottom()), style);
    }

    let side = from.case.x - sketch.space.large / 2.0;
    let turn = (start.y + from.task.bottom()) / 2.0;
    let end = to.task.top_middle();
    let corners = [
        (start.x, start.y),
        (start.x, turn),
        (side, turn),
        (side, wire_y),
        (end.x, wire_y),
        (end.x, end.y),
    ];

    let route = Path::rounded(&corners.map(|(x, y)| Point::new(x, y)), sketch.space.small);
    sketch.arrow_along(&route, style);
    if moment.at < reader.fetch_end().min(reader.end) {
        let share = draw::motion::between(moment.at, reader.start, reader.fetch_end());
        sketch.circle(route.point_at(share), DOT_RADIUS * sketch.em, Style::filled(Token::Ink));
    }
}
