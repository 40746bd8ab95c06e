//! Percolator: the client on the left, and a row for each database with its data, lock and write
//! columns. The newest version is at the top of a cell, and each version may begin with its
//! timestamp.

use super::{Stage, parts};
use crate::model::{BALANCE, COORDINATOR, FIRST_PARTICIPANT as PRIMARY, Outcome, State};
use crate::record;
use crate::server::Node;
use crate::subjects::{IN_DOUBT, outcome_colour};
use cluster::NodeId;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, MARK_ARM, MEDIUM};
use sketch::{Area, Em, Look, Path, Place, Point, Shackle, Sketch, Style, Text, Track};

/// The room that the words of a lock keep, before it gets a padlock and a timeout.
const LOCK_WORDS: Em = Em(6.0);
/// The direction of an arrowhead, in turns from the top.
const RIGHTWARDS: f32 = 0.25;

/// Each column has its newer and its older version.
struct Cells {
    name: Area,
    data: [Area; 2],
    lock: [Area; 2],
    write: [Area; 2],
}

/// The pointers run in this gap.
fn between_columns(sketch: &Sketch, stage: &Stage) -> f32 {
    stage.layout.padding + sketch.space.small
}

fn cells(sketch: &Sketch, stage: &Stage, id: NodeId) -> Cells {
    let inner = stage.layout.card(id).inset(stage.layout.padding);
    let column = Track::share(2.4);
    let [name, data, lock, write] =
        inner.columns(between_columns(sketch, stage), [Track::rest(), column, column, column]);
    let [data, lock, write] =
        [data, lock, write].map(|cell| cell.rows(sketch.space.tiny, [Track::rest(); 2]));
    Cells { name, data, lock, write }
}

pub fn draw_client(sketch: &mut Sketch, stage: &Stage) {
    let card = stage.layout.card(COORDINATOR);
    let [figure, words] = card.rows(0.0, [Track::rest(), sketch.lines(2)]);
    let figure = figure.inset(sketch.space.small);
    let is_up = stage.world.is_up(COORDINATOR);
    sketch.person(figure.middle(), figure.h, if is_up { Token::Blue } else { Token::Soft });
    if !is_up {
        parts::draw_crash_badge(sketch, figure.row(1, 2).column(2, 3));
    }
    let fault = stage.world.fault_label(COORDINATOR);
    let status = fault.map_or(Text::soft("client"), |fault| Text::soft(&fault).ink(Token::Red));
    sketch.label(Text::name("A"), Place::inside(words.row(0, 2)));
    sketch.label(status, Place::at(words.row(1, 2).middle()));
}

pub fn draw_row(sketch: &mut Sketch, stage: &Stage, id: NodeId, node: &Node) {
    let Cells { name, data: [data, old_data], lock: [lock, queue], write: [write, old_write] } =
        cells(sketch, stage, id);
    parts::draw_card(sketch, stage, id, (id == PRIMARY).then_some(Token::Blue));
    if id == PRIMARY {
        for (cell, heading) in [(data, "data"), (lock, "lock"), (write, "write")] {
            sketch.label(Text::name(heading), Place::above(cell.in_row(stage.layout.card(id))));
        }
    }

    parts::draw_database(
        sketch,
        stage,
        id,
        name,
        if stage.world.is_up(id) { Look::Plain } else { Look::Down },
    );
    for cell in [data, lock, write] {
        parts::draw_empty_cell(sketch, cell);
    }

    // The old value was written at timestamp 5 and committed at 6, the new one at 7 and 8.
    let (old, new) = if stage.shows_timestamps { ("5", "7") } else { ("old", "new") };
    let (old_record, new_record) = if stage.shows_timestamps {
        (Text::name("6: data at 5").or("6: at 5"), Text::name("8: data at 7").or("8: at 7"))
    } else {
        (Text::new("use old").or("old"), Text::new("use new").or("new"))
    };
    let balance = |version: &str, amount: String| {
        Text::new(&format!("{version}: {amount}")).or(&format!("{version} {amount}")).or(&amount)
    };
    parts::draw_cell(sketch, old_data, Look::Plain, balance(old, BALANCE.to_string()));
    parts::draw_cell(sketch, old_write, Look::Plain, old_record);

    let new = balance(new, stage.setup.new_balance(id).to_string());
    match node.state() {
        State::Working => {}
        State::Prepared | State::Precommitted => {
            parts::draw_cell(sketch, data, Look::Tinted(IN_DOUBT), new);
            draw_lock(sketch, stage, id, lock);
        }
        State::Ended(outcome @ Outcome::Commit) => {
            parts::draw_cell(sketch, data, Look::Tinted(outcome_colour(outcome)), new);
            parts::draw_cell(sketch, write, Look::Solid(outcome_colour(outcome)), new_record);
        }
        State::Ended(outcome) => {
            parts::draw_cell(
                sketch,
                write,
                Look::Solid(outcome_colour(outcome)),
                with_timestamp(stage, "rollback"),
            );
        }
    }
    parts::draw_queue(sketch, stage, id, queue);
}

/// Words of the transaction, after the timestamp of its start.
fn with_timestamp(stage: &Stage, words: &str) -> Text {
    if stage.shows_timestamps {
        Text::name(&format!("7: {words}")).or(words)
    } else {
        Text::name(words)
    }
}

fn draw_lock(sketch: &mut Sketch, stage: &Stage, id: NodeId, area: Area) {
    let (look, text) = match id {
        PRIMARY => (Look::Solid(IN_DOUBT), with_timestamp(stage, "primary")),
        _ => (Look::Tinted(IN_DOUBT), with_timestamp(stage, "see B")),
    };
    sketch.card(area, parts::corner_radius(sketch, area), look);
    let sign = Track::fixed(sketch.em).optional();
    let tracks = [sign, Track::rest().at_least(LOCK_WORDS * sketch.em), sign];
    let [padlock, words, ring] =
        area.padded(sketch.space.small, 0.0).columns(sketch.space.tiny, tracks);
    sketch
        .label(parts::scale_to_height(sketch, text.ink(look.text()), words), Place::inside(words));
    if !padlock.is_empty() {
        sketch.padlock(padlock, look.text(), Shackle::Closed);
    }

    // A lock’s time limit matters only to the readers that wait for it.
    if stage.shows_queues {
        parts::draw_timeout_ring(sketch, ring, parts::patience(stage, id));
    }
}

/// An arrow from each secondary lock to the place of the primary lock.
pub fn draw_pointers(sketch: &mut Sketch, stage: &Stage) {
    let lock_of = |sketch: &Sketch, id| cells(sketch, stage, id).lock[0].left_middle();
    let to = lock_of(sketch, PRIMARY);
    let x = to.x - between_columns(sketch, stage) / 2.0;
    for id in record::participants_that(stage.world, State::is_in_doubt)
        .into_iter()
        .filter(|id| *id != PRIMARY)
    {
        let from = lock_of(sketch, id);
        let route = Path::rounded(
            &[from, Point { x, ..from }, Point { x, ..to }, to],
            CELL_CORNER * sketch.em,
        );
        sketch.path(&route, Style::line(IN_DOUBT, MEDIUM));
        sketch.chevron(to, MARK_ARM * sketch.em, RIGHTWARDS, IN_DOUBT);
    }
}
