//! The picture. Its upper part, the stage, depends on the latest action, and each kind of stage has
//! a module. Below it is the database table, drawn as a cloakroom rail with a ticket for each key.

mod crowd;
mod following;
mod guessing;
mod making;
mod naming;
mod parts;
pub mod plan;
mod sources;
mod space;
mod table;

use crate::site::{Site, Stage};
use crate::{Settings, World};
use draw::scene::Scene;
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::{Area, Em, Place, Point, Size, Sketch, Text, Track};
use steps::Moment;

const MIN_TABLE_HEIGHT: Em = Em(6.4);
/// What the stage and the table under it keep for themselves, before a note gets room.
const HEIGHT_OVER_NOTE: Em = Em(19.4);

/// What every stage is drawn from.
struct Context<'a> {
    site: &'a Site,
    moment: &'a Moment<'a, Site>,
    /// Whether a browser that has opened no page is left out.
    hides_idle: bool,
    shows_cache: bool,
    stage: Area,
    table: Area,
    /// The room for a note. A low picture has none.
    band: Area,
}

impl<'a> Context<'a> {
    fn of(sketch: &Sketch, moment: &'a Moment<'a, Site>, view: &View) -> Context<'a> {
        let site = moment.after;
        let is_about_table = matches!(site.stage, Stage::Making(_));
        let is_long = sketch.size == Size::Phone && !is_about_table;
        let note = sketch.note_row(if is_long { 2 } else { 1 }).optional();
        let both = Track::rest().at_least(HEIGHT_OVER_NOTE * sketch.em);
        let tracks = [note.only_if(!is_about_table), both, note.only_if(is_about_table)];
        let [above, both, below] = sketch.stage().rows(sketch.space.large, tracks);
        let table = Track::rest()
            .at_least(MIN_TABLE_HEIGHT * sketch.em)
            .only_if(!matches!(site.stage, Stage::Space(_)));
        let [stage, table] = both.rows(sketch.space.medium, [Track::share(2.1), table]);
        let band = if is_about_table { below } else { above };
        let shows_cache = site.settings.cache > 0 && !view.parts.has(Extra::NoCache);
        Context {
            site,
            moment,
            shows_cache,
            hides_idle: view.parts.has(Extra::NoIdle),
            stage,
            table,
            band,
        }
    }

    /// Writes a sentence of explanation, with a line to `target` if there is one.
    fn note(&self, sketch: &mut Sketch, words: &str, target: Option<Point>) {
        if self.band.is_empty() || words.is_empty() {
            return;
        }
        match target {
            Some(target) => sketch.note(self.band, Text::note(words), target),
            None => sketch.label(Text::note(words), Place::left_in(self.band)),
        }
    }
}

explainer::parts! {
    pub enum Extra {
        Requirements = blueprint::REQUIREMENTS,
        Estimate = blueprint::ESTIMATE,
        Map = blueprint::MAP,
        NoIdle = Part::for_steps("no-idle"),
        NoCache = Part::for_steps("no-cache"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let moment = self.moment();
        let context = Context::of(&sketch, &moment, view);
        let own = table::draw(&mut sketch, &context);
        match &context.site.stage {
            Stage::Making(making) => making::draw(&mut sketch, &context, making, own),
            Stage::Naming(naming) => naming::draw(&mut sketch, &context, naming),
            Stage::Following(trip) => following::draw(&mut sketch, &context, trip),
            Stage::Space(space) if !space.guesses.is_empty() => {
                guessing::draw(&mut sketch, &context, space)
            }
            Stage::Space(space) => space::draw(&mut sketch, &context, space),
            Stage::Crowd(crowd) => crowd::draw(&mut sketch, &context, crowd),
        }
        sketch.finish()
    }

    /// The second picture may move while the structure rests.
    fn still_until(&self, at: Micros) -> Micros {
        at
    }
}
