//! The picture: replicas on a map, and below it their clients, a request's messages, or a table of
//! the designs.

mod designs;
mod guarantees;
mod history;
mod map;
mod network;
mod regions;
mod route;

use crate::record::{Call, assignment};
use crate::verdicts::{self, Guarantee};
use crate::{Settings, World, replicas, subjects};
use cluster::Places;
use draw::scene::Scene;
use explainer::words::milliseconds;
use explainer::{Drawing, Part, View};
use map::Map;
use sim::{MS, Micros};
use sketch::sizes::PILL_HEIGHT;
use sketch::{Area, Em, Place, Point, Size, Sketch, Text, Track};

const MIN_TABLE_HEIGHT: Em = Em(8.6);
const MIN_HISTORY_HEIGHT: Em = Em(5.6);
const MIN_SPEECH_HEIGHT: Em = Em(2.9);
/// From this height on, a phone has room for a note of two lines.
const TALL: Em = Em(22.0);

/// A part that is not shown has an empty area.
struct Layout {
    heading: Area,
    map: Map,
    people: Area,
    speech: Area,
    route: Area,
    note: Area,
    history: Area,
    guarantees: Area,
    designs: Area,
}

impl Layout {
    fn new(world: &World, view: &View, sketch: &Sketch) -> Layout {
        let has = |part| view.parts.has(part);
        let has_clients = !has(Extra::Designs) && !has(Extra::Route);
        let stage = sketch.stage();
        let em = sketch.em;
        let [heading, map, people, speech, route, _, note, history, guarantees, designs] = stage
            .rows(
                sketch.space.small,
                [
                    Track::fixed(PILL_HEIGHT * em)
                        .only_if(has_clients && !has(Extra::HideVerdicts)),
                    Track::rest().at_least(Map::MIN_HEIGHT * em),
                    Track::share(0.24).at_least(PILL_HEIGHT * em).only_if(has_clients),
                    Track::share(0.28)
                        .at_least(MIN_SPEECH_HEIGHT * em)
                        .only_if(has_clients && !has(Extra::History)),
                    Track::share(1.5).only_if(has(Extra::Route) && !has(Extra::Designs)),
                    Track::fixed(em / 2.0).only_if(!has(Extra::History)),
                    sketch
                        .note_row(if stage.h > TALL * em && sketch.size == Size::Phone {
                            2
                        } else {
                            1
                        })
                        .only_if(!has(Extra::Designs)),
                    Track::share(0.9)
                        .at_least(MIN_HISTORY_HEIGHT * em)
                        .only_if(has_clients && has(Extra::History)),
                    sketch.lines(2).only_if(has_clients && has(Extra::Guarantees)),
                    Track::rest().at_least(MIN_TABLE_HEIGHT * em).only_if(has(Extra::Designs)),
                ],
            );

        let mut map = Map::new(world, map, sketch);
        if !route.is_empty() {
            map.order_by_distance(world);
        }
        Layout { heading, map, people, speech, route, note, history, guarantees, designs }
    }
}

explainer::parts! {
    pub enum Extra {
        History = Part::button("history", "History of requests"),
        Guarantees = Part::button("guarantees", "Guarantees"),
        Trips = Part::button("trips", "Round trips").shown_first(),
        Route = Part::button("route", "The last request’s messages, in place of the history"),
        Designs = Part::button("designs", "All designs, in place of the history"),
        Sequence = cluster::SEQUENCE,
        Doubt = Part::for_steps("doubt"),
        HideVerdicts = Part::for_steps("hide-verdicts"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let layout = Layout::new(self, view, &sketch);
        let map = &layout.map;
        map.draw(&mut sketch);
        regions::draw_majority(&mut sketch, self, map);
        network::draw_links(&mut sketch, self, map);
        for (id, replica) in self.nodes() {
            regions::draw_replica(&mut sketch, self, map, id, replica);
        }

        if view.parts.has(Extra::Doubt) {
            regions::draw_doubt(&mut sketch, self, map);
        }
        network::label_cuts(&mut sketch, self, map);
        if layout.route.is_empty() {
            network::draw_messages(&mut sketch, self, map);
        }
        if view.parts.has(Extra::Trips) {
            network::label_round_trips(&mut sketch, self, map);
        }

        // The note is about the reader's own action, or else a request that went wrong, or else the
        // last one that has ended.
        let went_wrong = if layout.route.is_empty() { noted_call(self) } else { None };
        let noted = went_wrong.or(self.record.calls.last().filter(|call| call.ended().is_some()));
        let action = action_note(self);
        let noted = action.as_ref().map_or(noted, |(_, call)| *call);
        let mut target = None;
        if !layout.people.is_empty() {
            target = draw_clients(&mut sketch, self, &layout, noted);
        }

        if !layout.route.is_empty() {
            target = route::draw(&mut sketch, self, map, layout.route);
        }
        if layout.designs.is_empty() {
            match action {
                Some((text, _)) => place_note(&mut sketch, layout.note, text, target),
                None => draw_note(&mut sketch, self, layout.note, noted, target),
            }
        } else {
            designs::draw(&mut sketch, self, layout.designs);
        }
        sketch.finish()
    }
}

pub fn places(world: &World, view: &View) -> Places {
    Layout::new(world, view, &Sketch::new(view))
        .map
        .replicas
        .iter()
        .map(|area| Some(area.middle().into()))
        .collect()
}

/// The clients' requests, and the verdicts on them. Returns the place of the request `noted`.
fn draw_clients(
    sketch: &mut Sketch,
    world: &World,
    layout: &Layout,
    noted: Option<&Call>,
) -> Option<Point> {
    if !layout.heading.is_empty() {
        let name = subjects::design_name(world.settings.design());
        sketch.label(
            Text::name(name).or(&subjects::short_name(name)),
            Place::left_in(layout.heading.left_part(0.4 * layout.heading.w)),
        );
        guarantees::draw_heading_badges(
            sketch,
            world,
            layout.heading,
            layout.guarantees.is_empty(),
        );
    }

    if !layout.guarantees.is_empty() {
        guarantees::draw(sketch, world, layout.guarantees);
    }
    let mut target = None;
    for client in 0..world.settings.replicas() {
        let last = regions::draw_client(
            sketch,
            world,
            &layout.map,
            [layout.people, layout.speech],
            client,
        );
        if noted.is_some_and(|call| call.client == client) {
            target = last;
        }
    }

    if layout.history.is_empty() {
        target
    } else {
        history::draw(sketch, world, layout.history, noted)
    }
}

/// Follows the user's action among the automatic requests. Also returns the request to point at.
fn action_note(world: &World) -> Option<(Text, Option<&Call>)> {
    if !world.settings.has_traffic {
        return None;
    }
    let Some((client, earlier)) = world.record.own_request else {
        return Some((Text::note(&world.fresh_action()?.head), None));
    };
    let mut calls = world.record.calls_of(client).skip(earlier);
    let Some(call) = calls.next() else {
        let words = format!("Client {} first finishes its earlier request.", client + 1);
        return Some((Text::note(&words), world.record.last_call_of(client)));
    };
    let sentence = subjects::sentence(world, call);
    let with =
        |more: String| Text::note(&format!("{sentence}, {more}.")).or(&format!("{sentence}."));
    let text = match (call.ended(), call.latency()) {
        (None, _) => with(format!("and waits for {}", subjects::awaited_party(world, call))),
        (Some(at), _) if !world.is_news(at) => return None,
        (_, Some(wait @ 1..)) if world.record.verdicts.broken_by(call).is_none() => {
            with(format!("after {}", milliseconds(wait)))
        }
        _ => outcome(world, call),
    };
    // A client shows only its latest request.
    Some((text, if calls.next().is_none() { Some(call) } else { None }))
}

/// What has become of a request that has ended.
fn outcome(world: &World, call: &Call) -> Text {
    let number = call.client + 1;
    let sentence = subjects::sentence(world, call);
    let awaited = subjects::awaited_party(world, call);
    let broken = if call.is_write() { None } else { world.record.verdicts.broken_by(call) };
    let Some(wait) = call.latency() else {
        return Text::note(&format!("Client {number} waits in vain for {awaited}."));
    };

    if let Some(guarantee) = broken {
        let reads_stale = format!("Client {number} reads the stale {}", call.content());
        return match guarantee {
            Guarantee::Linearizable => Text::note(&(reads_stale + ", after a newer write.")),
            _ => Text::note(&(sentence + ".")).or(&(reads_stale + ".")),
        };
    }
    if call.request.operation.is_claim() {
        Text::note(&(sentence + "."))
    } else if wait == 0 {
        Text::note(&(sentence + " at once, at its own replica."))
    } else {
        Text::note(&format!("Client {number} waits {} for {awaited}.", milliseconds(wait)))
    }
}

/// The last request that went wrong, until others have ended well after it.
fn noted_call(world: &World) -> Option<&Call> {
    const NOTED_FOR: Micros = 100 * MS;
    let calls = &world.record.calls;
    let since = calls.iter().filter_map(Call::ended).max()?.saturating_sub(NOTED_FOR);
    let went_wrong =
        |call: &&Call| call.has_timed_out() || world.record.verdicts.broken_by(call).is_some();
    calls
        .iter()
        .filter(went_wrong)
        .max_by_key(|call| call.ended())
        .filter(|call| call.ended() >= Some(since))
}

/// Says why a write is held back, or points at a request, or else states the design's rule.
fn draw_note(
    sketch: &mut Sketch,
    world: &World,
    area: Area,
    noted: Option<&Call>,
    target: Option<Point>,
) {
    let held = world.running().find_map(|(id, replica)| Some((id, replica.held().first()?)));
    let has_diverged = verdicts::is_broken(world, Guarantee::Eventual) && !replicas::agree(world);
    let decision = subjects::staleness_decision(world);
    let text = if let Some((id, update)) = held {
        let write = assignment(update.request.key, update.version.value);
        let name = world.name(id);
        Text::note(&format!("Replica {name} holds {write} back until its cause arrives."))
    } else if let Some(decision) = decision {
        Text::note(&decision)
    } else if has_diverged {
        Text::note("The replicas differ, and nothing resends the write.")
    } else if let Some(call) = noted {
        outcome(world, call)
    } else {
        let rule = subjects::rule(world);
        Text::note(rule).or(&rule.replace("Any replica answers reads", "Reads are local"))
    };
    let is_about_replicas = held.is_some() || has_diverged;
    place_note(sketch, area, text, if is_about_replicas { None } else { target });
}

fn place_note(sketch: &mut Sketch, area: Area, text: Text, target: Option<Point>) {
    match target {
        Some(target) => sketch.note(area, text, target),
        None => sketch.label(text, Place::aligned_in(area, 0.0, 0.0)),
    }
}
