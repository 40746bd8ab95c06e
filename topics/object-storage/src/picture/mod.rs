//! The picture: one side of the store, over a sentence about what happens.

mod flows;
mod folder;
mod nines;
mod pixels;
mod prices;
mod race;
mod racks;
mod signed_link;
mod sum;
mod upload;

use crate::World;
use crate::settings::{Settings, Stage};
use crate::store::Store;
use crate::subjects::main_subject;
use draw::scene::Scene;
use explainer::{Drawing, Part, Parts, View};
use sim::Micros;
use sketch::{Area, Place, Size, Sketch, Text, Track};

explainer::parts! {
    pub enum Extra {
        Metadata = Part::button("metadata", "Metadata").shown_first(),
        Zones = Part::button("zones", "Zones"),
        Checksums = Part::button("checksums", "Checksums"),
        Writing = Part::for_steps("writing"),
        Reading = Part::for_steps("reading"),
        Spare = Part::for_steps("spare"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let moment = &self.moment();
        let mut sketch = Sketch::new(view);
        let store = moment.after;
        let lines =
            if sketch.size == Size::Phone && store.settings.stage != Stage::Sum { 2 } else { 1 };
        let [room, note] = sketch.stage().rows(sketch.em, [Track::rest(), sketch.note_row(lines)]);
        let mut target = None;
        match store.settings.stage {
            Stage::Racks => target = racks::draw(&mut sketch, room, moment, view),
            Stage::Sum => target = sum::draw(&mut sketch, room, moment),
            Stage::Race => target = race::draw(&mut sketch, room, moment),
            Stage::Nines => nines::draw(&mut sketch, room, store),
            Stage::Upload => upload::draw(&mut sketch, room, store),
            Stage::Link => signed_link::draw(&mut sketch, room, moment),
            Stage::Folder => folder::draw(&mut sketch, room, moment),
            Stage::Prices => prices::draw(&mut sketch, room, store),
        }

        // A lesson's step that shows only the reading and the metadata has its own note.
        let is_lookup = view.parts != Parts::ALL
            && [Extra::Reading, Extra::Metadata].into_iter().all(|part| view.parts.has(part));
        match target {
            Some(_) if is_lookup && !store.object.is_rack_dead.contains(&true) => sketch
                .label(Text::note("The metadata says which racks to ask."), Place::inside(note)),
            Some(target) => sketch.note(note, Text::note(&store.note), target),
            None => sketch.label(Text::note(&store.note), Place::inside(note)),
        }
        sketch.finish()
    }
}

fn mark_main_subject(sketch: &mut Sketch, area: Area, store: &Store) {
    let (subject, name) = main_subject(store.settings.stage);
    sketch.hit_area(area, subject, name);
}
