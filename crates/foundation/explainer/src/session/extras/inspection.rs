//! Looks inside a session's run: at the objects in it, and at the single steps of its algorithm.

use crate::player::{Log, Stop, SubjectLists, Tracing};
use crate::session::Session;
use crate::{Explainer, NameGroup};
use draw::scene::Subject;
use sim::Micros;
use sim::trace::{self, Recording};

impl<E: Explainer> SubjectLists for Session<E> {
    fn name_groups(&self) -> Vec<NameGroup> {
        self.world.name_groups()
    }

    fn shop_words(&self) -> &'static [&'static str] {
        E::SHOP_WORDS
    }

    fn name_at_any_time(&self, subject: Subject) -> Option<String> {
        self.worlds().find_map(|world| world.name(subject))
    }

    fn followable(&self) -> Vec<Subject> {
        self.world.followable()
    }

    /// The state is sampled at each event in the log.
    fn state_history(&self, subject: Subject) -> Vec<(Micros, String)> {
        let mut times: Vec<Micros> = self.all_events().iter().map(|event| event.at).collect();
        times.dedup();

        let mut states: Vec<(Micros, String)> = Vec::new();
        let mut world = self.checkpoints.first().world.clone();
        let mut world_time = 0;
        let mut applied = 0;
        for at in times {
            // Jumping to a checkpoint saves simulating the time up to it.
            let nearest = self.checkpoints.before(at);
            if nearest.at > world_time {
                applied = nearest.applied;
                world = nearest.world.clone();
            }
            self.apply_recorded_actions(&mut world, &mut applied, at);
            world.advance(at);
            world_time = at;

            if let Some(state) = world.state(subject)
                && states.last().is_none_or(|(_, last)| *last != state)
            {
                states.push((at, state));
            }
        }
        states
    }
}

impl<E: Explainer> Tracing for Session<E> {
    fn trace(&self, until: Micros) -> Recording {
        trace::record(|| _ = self.simulate_anew(until))
    }

    fn seek_stop(&mut self, stop: Stop) -> Recording {
        self.finish();
        self.now = stop.at;
        self.stop = Some(stop);
        trace::record_part(stop.at, stop.events, || self.world = self.simulate_anew(stop.at))
    }

    fn refusal(&self, at: Micros, action: &str) -> Option<String> {
        let try_on_copy = || {
            let action = link::call::read::<E::Action>(action)?;
            self.check_moment(at)?;
            // The world at a stop has only some of the moment's events, and cannot be continued.
            let mut world = self.simulate_anew(self.now);
            world.advance(at);
            world.act(at, &action)
        };
        try_on_copy().err()
    }

    fn reason_to_wait(&self, action: &str) -> Option<String> {
        self.world.reason_to_wait(self.now, &link::call::read(action).ok()?)
    }
}

impl<E: Explainer> Session<E> {
    /// Starts with a new world, because a checkpoint would skip the turns before it.
    fn simulate_anew(&self, until: Micros) -> E {
        let mut world = E::named(&self.settings, self.seed, &self.data, &self.overlay.names);
        self.apply_recorded_actions(&mut world, &mut 0, until);
        world.advance(until);
        world
    }
}
