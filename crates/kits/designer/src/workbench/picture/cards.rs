//! Draws one part as a card. From the top: its name, with a badge that links to its explainer; a
//! subtitle; an illustration of its machines, with the waiting requests as a pile of dots on the
//! left; and remarks such as “64% load”.

use super::Picture;
use super::close_up;
use super::databases;
use super::figures::{self, Machine};
use super::people::{self, Outcomes};
use super::words::Words;
use crate::model::{Design, Health, Key, Kind, Metric, Part, PartFigures, Role, Unit, WHOLE};
use crate::workbench::remarks::Remarks;
use crate::workbench::run::part_subject;
use blueprint::{LINK_BADGE_RADIUS, link_badge};
use draw::scene::{Ink, Token};
use explainer::words::count;
use sim::SECOND;
use sketch::sizes::{CARD_CORNER, HAIRLINE, MEDIUM, THIN};
use sketch::{Area, Em, Place, Size, Sketch, Style, Text, Track};

/// Into how many bars a large cache splits the keys.
const KEY_GROUPS: u32 = 10;
/// The least room of a cache for those bars.
const BARS_WIDTH: Em = Em(6.5);
const BARS_HEIGHT: Em = Em(5.0);
/// A narrower card has no link badge and no subtitle.
const ROOMY_WIDTH: Em = Em(5.6);
/// A lower card has no link badge.
const MIN_HEIGHT_FOR_LINK: Em = Em(6.0);
/// The height that a card keeps below its subtitle.
const UNDER_SUBTITLE: Em = Em(5.2);
/// The share of a card's inside that a pile of waiting requests takes.
const PILE_SHARE: f32 = 0.2;
/// Nothing is drawn in less room than this.
const SMALLEST_PX: f32 = 6.0;
/// The speed of the animation of a balancer.
const BRANCHES_A_SECOND: f32 = 3.0;
/// The speed of the gears of workers.
const TURNS_A_SECOND: f32 = 0.15;

pub fn corner(sketch: &Sketch, card: Area) -> f32 {
    (CARD_CORNER * sketch.em).min(card.h / 4.0)
}

fn fraction(millionths: u64) -> f32 {
    millionths as f32 / WHOLE as f32
}

/// Whether any part or replica is outside the default region.
pub fn has_regions(design: &Design) -> bool {
    design.parts.iter().any(|part| part.get(Key::Region) + part.get(Key::ReplicaRegion) > 0)
}

/// A part's kind and its main option, with shorter forms for a narrow card.
fn subtitle(design: &Design, part: &Part, machines: usize) -> Text {
    let show = |unit: Unit, key: Key| unit.show(part.get(key));
    let detail = match part.kind {
        Kind::Clients => format!("timeout {}", show(Unit::Time, Key::Timeout)),
        Kind::Cache | Kind::Cdn => {
            count((part.get(Key::Size) * part.machines()).min(1 << 31) as usize, "key")
        }
        Kind::Limiter => show(Unit::Count, Key::Limit) + "/s",
        Kind::Database if part.get(Key::Replicas) > 0 => {
            format!("{}, lag {}", part.word(Key::Commit), show(Unit::Time, Key::Lag))
        }
        Kind::Balancer => part.word(Key::Policy).into(),
        Kind::Store | Kind::Outside => show(Unit::Time, Key::Work) + " a call",
        Kind::Service | Kind::Database | Kind::Queue | Kind::Workers => count(machines, "machine"),
    };
    if has_regions(design)
        && let Some(first) = part.region_of(0)
        && let Some(second) = part.region_of(1)
    {
        let regions = if first == second {
            first.word().into()
        } else {
            format!("{} and {}", first.word(), second.word())
        };
        return Text::soft(&format!("{regions}: {detail}")).or(&regions).optional();
    }
    let long = match part.kind {
        Kind::Cache | Kind::Cdn => format!("room for {detail}"),
        kind => format!("{}, {detail}", kind.label()),
    };
    Text::soft(&long).or(&detail).optional()
}

impl Picture<'_> {
    /// The machines of a part, as they are drawn. In a design that cannot run, all are idle.
    pub(super) fn machines(&self, index: usize) -> Vec<Machine> {
        let part = &self.run.design().parts[index];
        let states =
            if self.run.can_run() { self.run.engine().machines(index) } else { Vec::new() };
        let copies = 1 + part.get(Key::Replicas) as usize;
        let machine = |number: usize| match states.get(number) {
            Some(state) => Machine {
                load: fraction(state.load),
                is_down: state.health == Health::Crashed,
                is_slow: state.health == Health::Slow,
                is_primary: matches!(state.role, Role::Primary { .. }),
                slots: part.get(Key::Slots),
            },
            None => Machine {
                is_primary: number.is_multiple_of(copies),
                slots: part.get(Key::Slots),
                ..Machine::default()
            },
        };
        (0..states.len().max(part.machines() as usize)).map(machine).collect()
    }

    /// The shares of these clients' requests that fail or read stale values.
    fn outcomes(&self, clients: usize) -> Outcomes {
        let mut wires = self.run.design().wires.iter().zip(&self.recent.wires);
        let is_reading = wires.any(|(wire, traffic)| wire.from == clients && traffic.reads > 0);
        let figures = self.recent.parts.get(clients).copied().unwrap_or_default();
        let failing = figures.refused as f32 / (figures.refused + figures.answered).max(1) as f32;
        Outcomes {
            failing,
            stale: if is_reading {
                fraction(self.run.engine().totals().get(Metric::Stale))
            } else {
                0.0
            },
        }
    }

    /// A part's remarks. Those of clients also say why some of the people have a colour.
    pub(super) fn remarks(
        &self,
        index: usize,
        figures: &PartFigures,
        wanted: Remarks,
    ) -> Vec<String> {
        let mut remarks = self.run.remarks(index, figures, wanted);
        let is_only_clients = self.run.design().clients().eq([index]);
        if is_only_clients {
            let Outcomes { failing, stale } = self.outcomes(index);
            let (share, word) = if failing >= figures::MIN_SHARE_SHOWN {
                (failing, "fail")
            } else {
                (stale, "stale")
            };
            if share >= figures::MIN_SHARE_SHOWN {
                remarks.push(format!("{}% {word}", (100.0 * share).round() as u32));
            }
        }
        remarks
    }

    pub(super) fn draw_card(&self, sketch: &mut Sketch, index: usize, is_trouble: bool) {
        let em = sketch.em;
        let place = self.plan.places[index];
        let part = &self.run.design().parts[index];
        let figures = self.recent.parts.get(index).copied().unwrap_or_default();
        let is_roomy = place.w >= ROOMY_WIDTH * em;
        let has_queue = matches!(part.kind, Kind::Service | Kind::Database);
        self.draw_frame(sketch, index, is_trouble);

        let remarks = self.remarks(index, &figures, Remarks::All);
        let mut words = Words::new(sketch, place, part, remarks.len());
        if is_roomy && place.h >= MIN_HEIGHT_FOR_LINK * em {
            self.draw_link_badge(sketch, index, &mut words.name);
        }
        words.write(
            sketch,
            &part.name,
            &remarks,
            if is_trouble { Token::Red } else { Token::Soft },
        );

        let has_subtitle =
            is_roomy && (sketch.size != Size::Phone || has_regions(self.run.design()));
        let tracks = [
            sketch.lines(1).optional().only_if(has_subtitle),
            Track::rest().at_least(UNDER_SUBTITLE * em),
        ];
        let [caption, mut inside] = words.inside.rows(0.0, tracks);
        sketch.label(
            subtitle(self.run.design(), part, self.machines(index).len()),
            Place::aligned_in(place.in_row(caption).padded(sketch.space.small, 0.0), 0.5, 0.0),
        );

        let ink = if figures.busiest >= WHOLE { Token::Red } else { Token::Soft };
        let is_jammed = part.kind != Kind::Queue && figures.busiest >= WHOLE && figures.waiting > 0;
        if has_queue || is_jammed {
            // Services and databases always have room for their pile, so that their machines stay
            // in place.
            let (pile, machines) = inside.split_left(PILE_SHARE * inside.w);
            if pile.w >= SMALLEST_PX / 2.0 && pile.h >= SMALLEST_PX && figures.waiting > 0 {
                figures::pile(sketch, pile, figures.waiting, ink);
            }
            inside = machines;
        }
        if inside.shorter_side() >= SMALLEST_PX {
            self.draw_inside(sketch, inside, index, &figures);
        }
    }

    fn draw_frame(&self, sketch: &mut Sketch, index: usize, is_trouble: bool) {
        let place = self.plan.places[index];
        let plain = Style::filled(Ink::with_alpha(Token::Wash, 150));
        let style = if is_trouble {
            Style::filled(Ink::with_alpha(Token::Red, 22)).outlined(Token::Red, MEDIUM)
        } else if self.run.problems().iter().any(|problem| problem.part == Some(index)) {
            plain.outlined(Token::Gold, MEDIUM).dashed()
        } else if sketch.is_lit(part_subject(index)) {
            plain.outlined(Token::Ink, THIN)
        } else {
            plain.outlined(Ink::with_alpha(Token::Soft, 90), HAIRLINE)
        };
        sketch.hit_area(place, part_subject(index), self.run.part_name(index));
        sketch.rect(place, corner(sketch, place), Style::filled(Token::Card));
        sketch.rect(place, corner(sketch, place), style);
    }

    /// Draws the illustration of a part's kind.
    pub(super) fn draw_inside(
        &self,
        sketch: &mut Sketch,
        area: Area,
        index: usize,
        figures: &PartFigures,
    ) {
        let part = &self.run.design().parts[index];
        let machines = self.machines(index);
        let first = machines.first().copied().unwrap_or_default();
        let seconds = self.at as f32 / SECOND as f32;
        // The clock of the animations, which stand still while no calls arrive.
        let moving = (self.run.can_run() && figures.calls > 0).then_some(seconds);
        let hit_ratio = fraction(figures.hit_ratio().unwrap_or(0));

        match part.kind {
            Kind::Clients => {
                let rate = if figures.calls > 0 { figures.calls } else { part.get(Key::Rate) };
                // Half as much again keeps a round rate, such as 1,000, from flickering between two
                // crowds.
                people::crowd(sketch, area, 1.5 * rate as f64, self.outcomes(index));
            }
            Kind::Cdn => {
                let area = self.draw_key_bars(sketch, area, index, figures);
                let inside = figures::hit_ring(sketch, area.inset(1.0), hit_ratio);
                figures::globe(sketch, inside, first);
            }
            Kind::Cache => {
                let area = self.draw_key_bars(sketch, area, index, figures);
                let icon = figures::beside_machines(sketch, area, &machines);
                let inside = figures::hit_ring(sketch, icon, hit_ratio);
                figures::entries(sketch, inside, &machines);
            }
            Kind::Balancer => {
                let targets =
                    self.run.design().wires_from(index).flat_map(|wire| self.machines(wire.to));
                let icon = figures::beside_machines(sketch, area, &machines);
                let is_running = machines.iter().any(|machine| !machine.is_down);
                let turn = if is_running {
                    moving.map(|seconds| BRANCHES_A_SECOND * seconds)
                } else {
                    None
                };
                let targets: Vec<_> = targets.collect();
                figures::fan(sketch, icon, &targets, turn);
            }
            Kind::Limiter => {
                let icon = figures::beside_machines(sketch, area, &machines);
                let refused = figures.refused as f32 / figures.calls.max(1) as f32;
                figures::funnel(sketch, icon.fitted(1.0), refused, seconds);
            }
            Kind::Service => {
                let is_drawn = figures::open_racks(sketch, area, &machines, seconds);
                if !is_drawn {
                    figures::racks(sketch, area, &machines);
                }
            }
            Kind::Database => {
                let copies = 1 + part.get(Key::Replicas) as usize;
                let mut wires = self.run.design().wires.iter().zip(&self.recent.wires);
                let is_written =
                    wires.any(|(wire, traffic)| wire.to == index && traffic.writes > 0);
                let phase = if is_written { moving.map(f32::fract) } else { None };
                databases::shards(sketch, area, &machines, copies, phase);
            }
            Kind::Queue => {
                let icon = figures::beside_machines(sketch, area, &machines);
                figures::pipe(sketch, icon.fitted(1.0), figures.waiting);
            }
            Kind::Workers => {
                figures::gears(sketch, area, &machines, TURNS_A_SECOND * moving.unwrap_or(0.0))
            }
            Kind::Store => figures::bucket(sketch, area.fitted(1.0), first),
            Kind::Outside => figures::cloud(sketch, area.fitted(1.0), first),
        }
    }

    /// On a large card, draws which keys a cache holds. Returns the room that is left for its icon.
    fn draw_key_bars(
        &self,
        sketch: &mut Sketch,
        area: Area,
        index: usize,
        figures: &PartFigures,
    ) -> Area {
        let is_large = area.w >= BARS_WIDTH * sketch.em && area.h >= BARS_HEIGHT * sketch.em;
        if !is_large || !self.run.can_run() {
            return area;
        }
        let mut groups = self.run.engine().key_groups(index, KEY_GROUPS);
        if groups.is_empty() {
            return area;
        }

        // Until reads arrive, the bars would give the hit ratio away.
        if figures.calls == 0 {
            groups.iter_mut().for_each(|group| group.held = 0);
        }
        close_up::popularity(sketch, area.flattened_to(1.6 * area.w), &groups)
    }

    /// Draws the badge that links to the part's explainer: inside the card if the name can make
    /// room for it, and else on its corner.
    fn draw_link_badge(&self, sketch: &mut Sketch, index: usize, name: &mut Area) {
        let Some(link) = self.run.explainer_links(index).into_iter().next() else { return };
        let radius = LINK_BADGE_RADIUS * sketch.em;
        let corner = self.plan.places[index].top_right();
        let margin = radius + sketch.space.small;
        let needed =
            sketch.width_of(&Text::name(self.run.part_name(index))) + 2.0 * sketch.space.small;
        let (beside, _) = name.split_right(margin + radius);
        let centre = if beside.w >= needed {
            *name = name.narrowed_to(needed).moved_into(beside);
            corner.left(margin).down(margin)
        } else {
            corner.left(sketch.space.small).up(sketch.space.tiny)
        };
        link_badge(sketch, centre, link.label, &format!("#/{}", link.link));
    }
}
