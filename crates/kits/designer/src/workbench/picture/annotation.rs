//! The sentence at the top of the picture: chooses what matters most now, and points a line at the
//! part that it is about.

use super::{Picture, cards};
use crate::model::{
    Bottleneck, Health, Key, Kind, Metric, Part, Symptom, Trace, Unit, WHOLE, whole_percent,
};
use blueprint::layout::Direction;
use draw::scene::Token;
use sketch::sizes::{HAIRLINE, THICK, THIN};
use sketch::{Area, Em, Place, Point, Sketch, Style, Text};

/// How far from a part the line runs, on its way round the end of the design.
const DETOUR: Em = Em(0.85);
/// Where the line meets the top of a card, as a share of its width. The link badge is on the right.
const NOTE_TARGET: f32 = 0.3;

/// What the annotation says.
#[derive(Default)]
pub(super) struct News {
    text: String,
    /// The part that it is about.
    pub part: Option<usize>,
    /// Whether that part is drawn in red.
    pub is_trouble: bool,
}

impl News {
    fn about(part: Option<usize>, text: String) -> News {
        News { text, part, is_trouble: false }
    }
}

impl Picture<'_> {
    /// A part in trouble comes first, then a problem in the text, then other harm, and last the
    /// busiest part.
    pub(super) fn news(&self) -> News {
        let is_running = self.run.can_run() && self.at > 0;
        let bottleneck = if is_running { self.run.engine().bottleneck() } else { None };
        match (self.run.problems().first(), bottleneck) {
            (_, Some(worst)) if worst.is_trouble => self.cause(&worst).unwrap_or(News {
                text: worst.sentence,
                part: Some(worst.part),
                is_trouble: true,
            }),
            (Some(problem), _) => News::about(problem.part, problem.sentence.clone()),
            (None, Some(busiest)) => {
                let has_headroom = busiest.load < WHOLE * 9 / 10;
                let other =
                    if has_headroom { self.harm().or_else(|| self.crash_or_hits()) } else { None };
                other.unwrap_or(News::about(Some(busiest.part), busiest.sentence))
            }
            (None, None) => News::default(),
        }
    }

    /// For a small design without cards: the cause of its trouble, if the cause says more than the
    /// load.
    fn cause(&self, trouble: &Bottleneck) -> Option<News> {
        if !self.plan.is_open {
            return None;
        }
        let part = self.run.design().parts.get(trouble.part)?;
        let name = &part.name;
        let mostly_queues_here = |trace: &Trace| {
            let total = trace.spans.first().map_or(0, |span| span.ended.saturating_sub(span.began));
            trace
                .spans
                .iter()
                .any(|span| span.part == trouble.part && span.started > span.began + total / 2)
        };

        if trouble.symptom == Symptom::Down {
            let text =
                format!("Calls fail, because they still go to a crashed machine of “{name}”.");
            return Some(News::about(Some(trouble.part), text));
        }
        if self.trace.is_some_and(mostly_queues_here) {
            let text = format!("The request below spends most of its time queueing for “{name}”.");
            return Some(News::about(Some(trouble.part), text));
        }
        if trouble.symptom == Symptom::Overloaded && part.kind == Kind::Database {
            let cache = self.only(&|_, part| part.kind == Kind::Cache)?;
            if self.machines(cache).iter().all(|machine| machine.is_down) {
                let text = format!("The cache is down, so every read lands on “{name}”.");
                return Some(News::about(Some(cache), text));
            }
        }
        None
    }

    /// The part with a crashed machine, if there is exactly one.
    fn crashed_part(&self) -> Option<usize> {
        self.only(&|index, _| {
            self.run
                .engine()
                .machines(index)
                .iter()
                .any(|machine| machine.health == Health::Crashed)
        })
    }

    /// Lost writes, lost updates, or many stale reads.
    fn harm(&self) -> Option<News> {
        let totals = self.run.engine().totals();
        if totals.lost > 0 {
            let number = Unit::Count.show(totals.lost);
            let writes = if totals.lost == 1 { "write is" } else { "writes are" };
            let text = format!("{number} confirmed {writes} lost, and no client was told.");
            return Some(News::about(self.crashed_part(), text));
        }
        if totals.clashes > 0 {
            let number = Unit::Count.show(totals.clashes);
            let text = format!("Lost updates, where one write overwrote another: {number}.");
            return Some(News::about(self.only(&|_, part| part.get(Key::Hold) > 0), text));
        }
        let stale = totals.get(Metric::Stale);
        if stale >= WHOLE / 5 {
            let has_copies = |_, part: &Part| {
                matches!(part.kind, Kind::Cache | Kind::Cdn | Kind::Queue)
                    || part.get(Key::Replicas) > 0
            };
            let share = Unit::Share.show(stale);
            let text =
                format!("So far, {share} of the reads were stale: a copy gave them an old value.");
            return Some(News::about(self.only(&has_copies), text));
        }
        None
    }

    /// A crash, or else the hit ratio of a small design's cache.
    fn crash_or_hits(&self) -> Option<News> {
        if let Some(part) = self.crashed_part() {
            return Some(self.crash_news(part));
        }
        if !self.plan.is_open {
            return None;
        }
        let cache = self.only(&|_, part| part.kind == Kind::Cache)?;
        let hits = whole_percent(self.recent.parts.get(cache)?.hit_ratio()?);
        let text = format!("The cache answers {hits}% of the reads from memory.");
        Some(News::about(Some(cache), text))
    }

    fn crash_news(&self, part: usize) -> News {
        let design = self.run.design();
        let is_balanced =
            design.wires_to(part).any(|wire| design.parts[wire.from].kind == Kind::Balancer);
        let has_failed_over = design.parts[part].get(Key::Shards) == 1
            && self
                .machines(part)
                .iter()
                .skip(1)
                .any(|machine| machine.is_primary && !machine.is_down);
        let sequel = if is_balanced {
            ": the balancer steers around it"
        } else if has_failed_over {
            ": a replica has become the primary"
        } else {
            ", and is still down"
        };
        let name = self.run.part_name(part);
        News::about(Some(part), format!("A machine of “{name}” has crashed{sequel}."))
    }

    /// Draws the annotation in `band`. If no line can reach its part, the part gets a frame
    /// instead.
    pub(super) fn draw_note(&self, sketch: &mut Sketch, band: Area, news: &News) {
        let first_sentence = news.text.split_inclusive(". ").next().unwrap_or_default().trim_end();
        let first_clause = first_sentence
            .split_once(": ")
            .map_or(String::new(), |(clause, _)| format!("{clause}."));
        let text = Text::note(&news.text).or(first_sentence).or(&first_clause);

        if let Some(part) = news.part
            && let Some(&place) = self.plan.places.get(part)
        {
            if let Some(end) = self.prepare_line(sketch, band, part, place) {
                return sketch.note(band, text, end);
            }
            // A part in trouble has a red frame already.
            if !news.is_trouble {
                sketch.rect(place, cards::corner(sketch, place), Style::line(Token::Ink, THIN));
            }
        }
        sketch.label(text, Place::aligned_in(band, 0.0, 0.0));
    }

    /// Where the annotation's line ends. It comes straight from above, or else down the right end
    /// of the design, where this draws the last piece to the part. Any other line would cross
    /// streams.
    fn prepare_line(
        &self,
        sketch: &mut Sketch,
        band: Area,
        part: usize,
        place: Area,
    ) -> Option<Point> {
        if self.plan.direction != Direction::Right {
            return None;
        }

        let above = Area::between(Point::new(place.x, band.y), place.top_right()).padded(-1.0, 1.0);
        let is_covered = self.plan.places.iter().any(|other| above.contains(other.middle()))
            || self.plan.stations.iter().flatten().any(|point| above.contains(*point));
        if !is_covered {
            return Some(if self.plan.is_open {
                self.shoulder(sketch, part)
            } else {
                place.point(NOTE_TARGET, 0.0)
            });
        }

        let is_last = self.plan.places.iter().all(|other| other.x < place.right());
        let beside = place.right_middle().right(DETOUR * sketch.em);
        let beside = Point { x: beside.x.min(band.right() + sketch.space.tiny), ..beside };
        if is_last && beside.x > place.right() {
            sketch.line(
                beside,
                place.right_middle().left(THICK),
                Style::line(Token::Ink, HAIRLINE),
            );
            return Some(beside);
        }
        None
    }
}
