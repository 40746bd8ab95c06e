//! The picture of a search whose posting lists are too long for a row each. All lists share one
//! track, which has a place for each document and wraps like text. A posting is a bead, which is
//! coloured once it has been read, and an arc shows where a skip pointer was followed.

use crate::engine::{Engine, Search};
use crate::model::{Read, best};
use crate::subjects::document_subject;
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::sizes::MEDIUM;
use sketch::{Area, Path, Place, Point, Sketch, Style, Text, Track, hue};

/// The height of a line, in distances between two beads.
const LINE_PITCH: f32 = 2.2;
const SMALL_BEAD: f32 = 0.3;
const LARGE_BEAD: f32 = 0.6;

/// `done` are the postings that have been read so far.
pub fn draw(
    sketch: &mut Sketch,
    area: Area,
    engine: &Engine,
    search: &Search,
    done: &[Read],
    has_scores: bool,
) {
    let [note, track, names] =
        area.rows(sketch.space.medium, [sketch.note_row(1), Track::rest(), sketch.lines(2)]);

    // Choose the number of lines so that the beads fill the track.
    let documents = engine.last_document().max(1) as usize;
    let lines = (documents as f32 * track.h / track.w / LINE_PITCH).sqrt().ceil().max(1.0) as usize;
    let columns = documents.div_ceil(lines);
    let cell = track.row(0, lines).column(0, columns);
    let point_of = |document: u32| {
        let index = document.saturating_sub(1) as usize;
        track.row(index / columns, lines).column(index % columns, columns).point(0.5, 0.75)
    };

    // The longest lists come first, with small beads, so that the beads of rarer terms lie on top.
    let longest = search.lists.iter().map(Vec::len).max().unwrap_or(0);
    for is_longest in [true, false] {
        for (row, (list, word)) in search.lists.iter().zip(&search.query.words).enumerate() {
            if (list.len() == longest) != is_longest {
                continue;
            }
            let radius = cell.w * if is_longest { SMALL_BEAD } else { LARGE_BEAD };
            let reads = || done.iter().filter(|read| read.word == row);
            sketch.dots(list.iter().map(|document| point_of(*document)), radius, Token::Line);
            for (from, to) in reads().filter_map(|read| Some((read.skipped_from?, read.document))) {
                sketch.path(
                    &jump(point_of(from), point_of(to), track, cell.h / 2.0),
                    Style::line(hue(row), MEDIUM),
                );
            }

            sketch.dots(reads().map(|read| point_of(read.document)), radius, hue(row));
            let share =
                Text::new(&format!("{} of {} read", number(reads().count()), number(list.len())));
            sketch.label(
                Text::name(&format!("“{}”", word.term)).ink(hue(row)).over(share),
                Place::inside(names.column(row, search.lists.len())),
            );
        }
    }

    // The note is about the best match, or else the first skip, or else the first match.
    let hits = search.hits(done.len());
    let first_jump =
        done.iter().find_map(|read| Some((point_of(read.skipped_from?), point_of(read.document))));
    let noted_hit = if has_scores { best(hits, 1).first().copied() } else { hits.first() };
    let Some(noted_hit) = noted_hit else { return };
    let bead = Area::of_disc(point_of(noted_hit.document), LARGE_BEAD * cell.w);
    sketch.hit_area(
        bead,
        document_subject(noted_hit.document),
        &format!("Document {}", noted_hit.document),
    );
    let (words, target) = if has_scores {
        let words =
            format!("Document {} is the best of {} scored.", noted_hit.document, hits.len());
        (words, bead.top_middle())
    } else if let Some((from, to)) = first_jump {
        let wraps = to.y > from.y;
        let target = if wraps { from } else { from.along(to, 0.5).up(cell.h / 2.0) };
        (format!("One skip goes {} ahead.", count(engine.settings.skip, "posting")), target)
    } else {
        ("Each match is reached step by step.".into(), bead.top_middle())
    };
    sketch.note(note, Text::note(&words), target);
}

/// An arc that may leave at the end of one line, and come back at the start of another.
fn jump(from: Point, to: Point, track: Area, rise: f32) -> Path {
    if to.y <= from.y {
        return Path::at(from).bend_to(from.along(to, 0.5).up(2.0 * rise), to);
    }
    let half_arc = |path: Path, bead: Point, x: f32| {
        let top = Point::new(x, bead.y - rise.min((x - bead.x).abs()));
        path.jump_to(bead).bend_to(Point::new(bead.x.midpoint(x), top.y), top)
    };
    let leaving = half_arc(Path::default(), from, track.right());
    half_arc(leaving, to, track.x)
}
