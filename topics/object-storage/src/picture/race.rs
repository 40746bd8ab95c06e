//! Draws the race between failures and rebuilds: a bar through 72 hours for each shard, with a gap
//! from its loss to the end of its rebuild. Below them is the number of shards that are left.

use super::{mark_main_subject, pixels};
use crate::model::durability::{FAILURE_HOURS, RACE_HOURS};
use crate::store::Store;
use draw::scene::Token;
use sketch::sizes::{BADGE_RADIUS, MEDIUM};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text, Track, tint};
use steps::Moment;

const SIDE: Em = Em(3.6);
const BAR_HEIGHT: Em = Em(1.5);

/// Returns the point for the note, if the photo is lost.
pub fn draw(sketch: &mut Sketch, room: Area, moment: &Moment<Store>) -> Option<Point> {
    let store = moment.after;
    let race = store.settings.race();
    let now = store.race_hour;
    let [side, time, _margin] = room.columns(
        sketch.space.small,
        [Track::fixed(SIDE * sketch.em), Track::rest(), Track::fixed(sketch.em)],
    );
    let [axis, lanes, counts] =
        time.rows(sketch.space.small, [sketch.lines(1), Track::rest(), sketch.lines(3)]);
    let span = |row: Area, from: u32, to: u32| {
        let share = |hour: u32| hour.min(RACE_HOURS) as f32 / RACE_HOURS as f32;
        Area::between(row.point(share(from), 0.0), row.point(share(to), 1.0))
    };
    sketch.label(Text::soft("hour"), Place::inside(side.in_row(axis)));
    for hour in FAILURE_HOURS {
        sketch.label(Text::soft(&hour.to_string()), Place::at(span(axis, hour, hour).middle()));
    }

    let lost_at = race.lost_at().filter(|hour| *hour <= now);
    if let Some(hour) = lost_at {
        sketch.rect(span(lanes, hour, now), 0.0, Style::filled(tint(Token::Red)));
    }
    for shard in 0..store.written.len() {
        let lane = lanes.row(shard, store.written.len()).padded(0.0, sketch.space.tiny);
        pixels::draw_shard(
            sketch,
            side.in_row(lane).fitted(pixels::shard_aspect(store)),
            store,
            shard,
        );
        let bar = lane.flattened_to(BAR_HEIGHT * sketch.em);
        let colour = pixels::colour(store, shard);
        let gap = race.gap(shard as u32).unwrap_or(u32::MAX..u32::MAX);
        for (from, to) in
            [(0, gap.start.min(now)), (gap.end, now)].into_iter().filter(|(from, to)| from < to)
        {
            sketch.rect(span(bar, from, to), pixels::CORNER_PX, Style::filled(colour));
        }

        sketch.rect(span(bar, now, RACE_HOURS), 0.0, Style::filled(Token::Wash));
        let rebuilding_until = gap.start.saturating_add(race.rebuild_hours).min(now);
        let badge = BADGE_RADIUS * sketch.em;
        if gap.start < rebuilding_until {
            let area = span(bar, gap.start, rebuilding_until);
            let is_late = lost_at.is_some_and(|hour| hour < gap.end);
            let (ink, words) = if is_late {
                (Token::Red, "too late")
            } else if gap.end <= now {
                (Token::Green, "done")
            } else {
                (Token::Green, "running")
            };
            sketch.rect(
                area,
                pixels::CORNER_PX,
                Style::filled(Token::Card).outlined(ink, MEDIUM).dashed(),
            );
            sketch.label(
                Text::soft(&format!("rebuild {words}")).or(words).optional(),
                Place::inside(area.split_left(badge).1.padded(MEDIUM, 0.0)),
            );
        }

        if gap.start <= RACE_HOURS {
            sketch.failure_badge(span(bar, gap.start, gap.start).middle(), badge);
        }
    }

    mark_main_subject(sketch, counts, store);
    sketch.label(
        Text::soft(store.settings.noun(2)).over(Text::soft("left")),
        Place::inside(side.in_row(counts)),
    );
    let hourly: Vec<_> = (0..now).map(|hour| race.shards_at(hour)).collect();
    let mut from = 0;
    for run in hourly.chunk_by(|one, next| one == next) {
        let height = counts.h * run[0] as f32 / race.code.total() as f32;
        let area = span(counts.bottom_part(height), from, from + run.len() as u32);
        from += run.len() as u32;
        let look = if run[0] < race.code.data {
            Look::Tinted(Token::Red)
        } else {
            Look::Tinted(Token::Green)
        };
        sketch.card(area, pixels::CORNER_PX, look);
        sketch.label(Text::name(&run[0].to_string()).optional(), Place::inside(area));
    }
    lost_at.map(|hour| span(counts, hour, now).bottom_middle())
}
