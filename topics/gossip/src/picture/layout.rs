//! Decides which panels are shown, and divides the picture. The note (one explanatory sentence) is
//! at the top. Below it is the ring of nodes, with the optional panels to its right or below it.

use super::Extra;
use super::beliefs::{Focus, focus};
use crate::World;
use crate::settings::Method;
use explainer::View;
use sketch::{Area, Em, Size, Sketch, Track};

/// A cluster of at most this size can be flattened, so that a phone has the whole width for a panel
/// below it.
const MAX_FLAT: usize = 6;
/// On a phone, a flat cluster is drawn above its panel if there is this much height.
const MIN_STACK_HEIGHT: Em = Em(19.0);
/// In less width, the note has two lines.
const WIDTH_OF_ONE_LINE: Em = Em(55.0);
/// The steps of a probe are a strip below the other panels, if the picture is at least this wide
/// and high.
const MIN_WIDTH_WITH_STRIP: Em = Em(48.0);
const MIN_HEIGHT_ABOVE_STRIP: Em = Em(18.4);
const STRIP_HEIGHT: Em = Em(3.0);
const MIN_STEPS_WIDTH: Em = Em(9.4);
const MAX_STEPS_WIDTH: Em = Em(16.0);
/// The cluster's width is at most this many times its height, if a panel can use the rest.
const CLUSTER_ASPECT: f32 = 1.35;

#[derive(Clone, Copy, PartialEq)]
pub enum Panel {
    /// The four steps of a SWIM probe.
    Steps,
    /// Who told whom. It has no time axis of its own if the curve is below it.
    History {
        has_axis: bool,
    },
    /// The number of informed nodes over time.
    Curve,
    /// All member lists, as a table.
    Lists,
    Phi,
    /// Messages per node and second.
    Load,
}

impl Panel {
    /// Spare room is shared in the same proportion.
    fn least_height(self) -> Em {
        if self == Panel::Curve { Em(6.0) } else { Em(9.5) }
    }
}

/// Where the panels are.
enum Arrangement {
    ClusterAlone,
    Stacked,
    /// The steps need less width than the other panels.
    BesideSteps,
    SideBySide,
}

pub struct Layout {
    pub note: Area,
    pub cluster: Area,
    pub panels: Vec<(Panel, Area)>,
}

/// Whether the history takes the cluster's place.
pub fn is_history_alone(world: &World, view: &View) -> bool {
    let shows = |part| view.parts.has(part);
    shows(Extra::HistoryAlone)
        && !shows(Extra::History)
        && !matches!(focus(world), Focus::Routine | Focus::Partition)
}

/// The panels that have something to show, the most important first. If there is no news, the
/// member lists replace the history.
fn wanted_panels(world: &World, view: &View) -> Vec<Panel> {
    let has_news = !matches!(focus(world), Focus::Routine | Focus::Partition);
    let shows = |part| view.parts.has(part);
    let all = [
        (Panel::Phi, shows(Extra::Phi)),
        (Panel::Load, shows(Extra::Load)),
        (Panel::Lists, shows(Extra::Table) || (shows(Extra::History) && !has_news)),
        (Panel::History { has_axis: true }, shows(Extra::History) && has_news),
        (Panel::Curve, shows(Extra::Curve) && has_news),
    ];
    all.into_iter().filter(|(_, is_wanted)| *is_wanted).map(|(panel, _)| panel).collect()
}

/// Stacks as many panels as fit into an area.
fn stack(sketch: &Sketch, wanted: &[Panel], area: Area) -> Vec<(Panel, Area)> {
    let mut tracks = Vec::new();
    for panel in wanted {
        let least = panel.least_height() * sketch.em;
        let track = Track::share(panel.least_height().0).at_least(least);

        // All panels but the first are left out if there is no room.
        tracks.push(if tracks.is_empty() { track } else { track.optional() });
    }
    let rows = wanted.iter().copied().zip(area.rows_of(sketch.space.medium, tracks));
    let mut panels: Vec<_> = rows.filter(|(_, row)| !row.is_empty()).collect();

    // The history shares the time axis of a curve directly below it.
    if let [.., (Panel::History { has_axis }, _), (Panel::Curve, _)] = &mut panels[..] {
        *has_axis = false;
    }
    panels
}

impl Arrangement {
    fn of(sketch: &Sketch, world: &World, wanted: &[Panel], body: Area) -> Arrangement {
        const UPRIGHT_ASPECT: f32 = 0.9;
        let has_only_steps = wanted == [Panel::Steps];
        let can_flatten = world.count() <= MAX_FLAT && body.h > MIN_STACK_HEIGHT * sketch.em;
        let is_upright = body.w < UPRIGHT_ASPECT * body.h;
        if wanted.is_empty() {
            Arrangement::ClusterAlone
        } else if sketch.size == Size::Phone && (can_flatten || is_upright) {
            Arrangement::Stacked
        } else if has_only_steps {
            Arrangement::BesideSteps
        } else {
            Arrangement::SideBySide
        }
    }
}

impl Layout {
    pub fn new(sketch: &Sketch, world: &World, view: &View) -> Layout {
        let Sketch { em, space, .. } = *sketch;
        let stage = sketch.stage();
        let note = sketch.note_row(if stage.w > WIDTH_OF_ONE_LINE * em { 1 } else { 2 });
        let [note, body] = stage.rows(space.large, [note, Track::rest()]);

        let mut wanted = wanted_panels(world, view);

        // The steps of a probe are a strip below the other panels, or a column if there is no
        // other.
        let has_probes = world.settings.method == Method::Swim
            && matches!(focus(world), Focus::Routine | Focus::Member);
        let wants_steps = view.parts.has(Extra::Probe) && has_probes && sketch.size != Size::Phone;
        let wants_strip = wants_steps && !wanted.is_empty() && body.w > MIN_WIDTH_WITH_STRIP * em;
        let strip = Track::fixed(STRIP_HEIGHT * em).optional().only_if(wants_strip);
        let [body, strip] =
            body.rows(space.small, [Track::rest().at_least(MIN_HEIGHT_ABOVE_STRIP * em), strip]);
        if wants_steps && wanted.is_empty() {
            wanted.push(Panel::Steps);
        }

        let [cluster, rest] = match Arrangement::of(sketch, world, &wanted, body) {
            Arrangement::ClusterAlone => [body, Area::default()],
            Arrangement::Stacked => body.rows(space.tiny, [Track::share(11.0), Track::share(9.0)]),
            Arrangement::BesideSteps => {
                let steps =
                    Track::share(3.0).at_least(MIN_STEPS_WIDTH * em).at_most(MAX_STEPS_WIDTH * em);
                body.columns(space.large, [Track::share(7.0), steps])
            }
            Arrangement::SideBySide => body.columns(
                space.medium,
                [Track::share(9.0).at_most(CLUSTER_ASPECT * body.h), Track::share(8.0)],
            ),
        };
        let mut panels = stack(sketch, &wanted, rest);
        if !strip.is_empty() {
            panels.push((Panel::Steps, strip));
        }
        Layout { note, cluster, panels }
    }
}
