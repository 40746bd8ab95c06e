//! A session as the page sees it.

use super::{LEFT_OUT, SEED, Session, SessionOpening, owned};
use crate::extras::{early_meta, extras};
use crate::lesson::library;
use crate::page::{KnownName, KnownNumber, Worksheet};
use crate::player::*;
use crate::settings::SettingKey;
use crate::*;
use draw::chart::Chart;
use draw::scene::{Scene, Subject, Token};
use link::{Complaint, Link, call};
use sim::Micros;
use sim::history::History;
use std::rc::Rc;

/// How long it takes to watch an action, in seconds of playback.
const WATCHED: u64 = 3;

impl<E: Explainer> Player for Session<E> {
    fn meta(&self) -> &'static Meta {
        extras::<E>().map_or(early_meta::<E>(), |extras| extras.meta)
    }
    fn lessons(&self) -> &'static [Lesson] {
        library::of::<E>()
    }
    fn related(&self) -> Vec<RelatedLink> {
        extras::<E>().map(|extras| (extras.related)(&self.world)).unwrap_or_default()
    }
    fn link(&self) -> Link {
        let mut parts: Vec<(String, String)> = E::Settings::SCHEMA
            .iter()
            .enumerate()
            .filter(|(i, spec)| self.settings.get(*i) != spec.default)
            .map(|(i, spec)| (spec.key.to_string(), spec.write(self.settings.get(i))))
            .collect();
        let (own, left_out) = self.data.to_link();
        parts.extend(own.into_iter().map(|(key, value)| (key.to_string(), value)));
        parts.extend(left_out.map(|_| (LEFT_OUT.to_string(), "1".to_string())));
        if let Some(value) = &self.pasted {
            parts.push((pasted::KEY.into(), value.clone()));
        }
        parts.extend(self.overlay.to_link());
        parts.extend_from_slice(&self.figure_parts);
        Link {
            slug: E::META.slug.into(),
            parts,
            seed: (self.seed != SEED).then_some(self.seed),
            at: (self.now > 0).then_some(self.now),
            actions: self.actions.iter().map(|(at, action)| (*at, action.to_link())).collect(),
            follow: self.follow.filter(|subject| self.has(*subject)).map(Subject::word),
            ..Link::default()
        }
    }
    fn begin_beside(&self, link: &Link) -> Box<dyn Opening> {
        let mut data = self.data.clone();
        let mut link = link.clone();
        // Treat each setting that differs in the comparison run as a user's choice, which may
        // discard user-supplied data in that run.
        for (i, spec) in E::Settings::SCHEMA.iter().enumerate() {
            let given = link.parts.iter().rfind(|(key, _)| key == spec.key);
            if given.is_some_and(|(_, value)| *value != spec.write(self.settings.get(i))) {
                data.setting_chosen(spec);
            }
        }
        let own = self.data.to_link().0;
        let left = data.to_link().0;
        let gone = |(key, value): &(String, String)| {
            own.iter().any(|it| it.0 == key && it.1 == *value) && left.iter().all(|it| it.0 != key)
        };
        link.parts.retain(|part| !gone(part));
        Box::new(SessionOpening::<E>::new(&link, data))
    }
    fn version(&self) -> Option<Version> {
        extras::<E>().map(|extras| (extras.version)(self))
    }
    fn begin_restore(&mut self, version: &Version, at: Micros) {
        if let Some(extras) = extras::<E>() {
            (extras.begin_restore)(self, version, at);
        }
    }
    fn digest(&self) -> u64 {
        extras::<E>().map_or(0, |extras| (extras.digest)(&self.world))
    }
    #[cfg(not(target_arch = "wasm32"))]
    fn duplicate(&self) -> Box<dyn Player> {
        Box::new(Session::<E> {
            settings: self.settings.clone(),
            data: self.data.clone(),
            data_identity: self.data_identity.clone(),
            overlay: self.overlay.clone(),
            figure_parts: self.figure_parts.clone(),
            pasted: self.pasted.clone(),
            history: self.history.clone(),
            actions: self.actions.clone(),
            original_settings: self.original_settings.clone(),
            world: self.world.clone(),
            checkpoints: self.checkpoints.clone(),
            view_cache: E::ViewCache::default(),
            pending: None,
            ..*self
        })
    }
}

impl<E: Explainer> SettingsAccess for Session<E> {
    fn schema(&self) -> &'static [SettingSpec] {
        E::Settings::SCHEMA
    }
    fn setting_value(&self, i: usize) -> i64 {
        self.settings.get(i)
    }
    fn set_setting(&mut self, i: usize, value: i64) {
        self.change(Change::Setting(i, value));
    }
    fn setting_matters(&self, i: usize) -> bool {
        let is_replaced = E::Settings::SCHEMA.get(i).is_some_and(|spec| self.data.replaces(spec));
        !is_replaced
            && <E::Settings as SettingsSchema>::Setting::ALL
                .get(i)
                .is_none_or(|setting| self.settings.matters(*setting))
    }
    fn setting_limit(&self, i: usize) -> Option<i64> {
        self.settings.limit(*<E::Settings as SettingsSchema>::Setting::ALL.get(i)?)
    }
    fn is_setting_folded(&self, i: usize) -> bool {
        E::Settings::SCHEMA.get(i).is_some_and(|spec| spec.is_among(E::Settings::FOLDED))
    }
    fn is_setting_overridden(&self, i: usize) -> bool {
        // To test whether user-supplied data overrides this setting, choose the setting on a copy
        // of the data and see whether that discards the data.
        let mut left = self.data.clone();
        if let Some(spec) = E::Settings::SCHEMA.get(i) {
            left.setting_chosen(spec);
        }
        self.has_own_data() && !owned::<E>(&left)
    }
    fn present_values(&self) -> Vec<crate::Assignment> {
        extras::<E>().map(|extras| (extras.present_values)(&self.world)).unwrap_or_default()
    }
    fn setting_help(&self, i: usize) -> &'static str {
        extras::<E>().and_then(|extras| extras.help.get(i).copied()).unwrap_or_default()
    }
    fn has_use_for(&self, name: &str) -> bool {
        self.settings.has_use_for(name)
    }
    fn caveats(&self) -> Vec<String> {
        self.settings.caveats().into_iter().map(|(_, why)| why).collect()
    }
    fn real_defaults_for(&self, values: &[i64]) -> RealDefaults {
        let mut settings = self.settings.clone();
        for (index, value) in values.iter().enumerate() {
            settings.set(index, *value);
        }
        settings.real_defaults()
    }
    fn real_names(&self) -> Vec<RealName> {
        extras::<E>().map(|extras| (extras.real_names)()).unwrap_or_default()
    }
    fn is_one_sample(&self) -> bool {
        self.settings.is_one_sample()
    }
    fn shared_parameters(&self) -> Vec<(String, String)> {
        extras::<E>().map(|extras| (extras.shared_parameters)(self)).unwrap_or_default()
    }
    fn seed(&self) -> u64 {
        self.seed
    }
    fn set_seed(&mut self, seed: u64) {
        self.change(Change::Seed(seed));
    }
    fn parameter_error(&self, key: &str, value: &str) -> Option<String> {
        match E::Settings::SCHEMA.iter().find(|spec| spec.key == key) {
            Some(spec) => spec.read(value).err().map(|(_, why)| why),
            None if overlay::is_key(key) => (link_parsers::installed().overlay)(
                &mut Overlay::default(),
                key,
                value,
                E::NAME_GROUPS,
            )
            .err(),
            None => match self.data.clone().read_link(key, value) {
                Some(read) => read.err(),
                None => Some(format!("there is no setting called “{key}” here")),
            },
        }
    }
    fn suggested_comparison(&self) -> Comparison {
        Comparison { second_run: E::Settings::versus(), both_runs: E::Settings::for_both_runs() }
    }
}

impl<E: Explainer> Timeline for Session<E> {
    fn is_playable(&self) -> bool {
        self.settings.plays()
    }
    fn now(&self) -> Micros {
        self.now
    }
    fn end(&self) -> Micros {
        self.checkpoints.last().at
    }
    fn settled_at(&self) -> Micros {
        if let Some(until) = self.world.played_until() {
            return until.max(self.now);
        }
        // Events may cause other events, so the end of the run is found by computing the complete
        // run.
        let told = self.all_events().last().map_or(0, |event| event.at);
        E::settled(self.last()).max(told).max(self.now)
    }
    fn still_until(&self) -> Micros {
        self.world.still_until(self.now)
    }
    fn seek(&mut self, to: Micros) {
        self.change(Change::Seek(to));
    }
    fn begin(&mut self, change: Change) -> Result<(), String> {
        self.begin_change(change)
    }
    fn work(&mut self) -> bool {
        self.step(&mut Vec::new())
    }
    fn progress(&self) -> f64 {
        self.share_done()
    }
}

impl<E: Explainer> ActionAccess for Session<E> {
    fn act(&mut self, action: &str) -> Result<(), String> {
        self.begin_change(Change::Act(action))?;
        self.finish();
        Ok(())
    }
    fn ready_at(&self, action: &str) -> Micros {
        let ready =
            call::read(action).map_or(self.now, |action| self.world.ready_at(self.now, &action));
        let ready = ready.min(self.end()).max(self.now);
        let latest = E::latest(&self.settings);
        // A run may end after the last moment for actions. Going back a little leaves time to see
        // the effect.
        if ready > latest { latest.saturating_sub(WATCHED * E::META.pace) } else { ready }
    }
    fn action_syntax_error(&self, action: &str) -> Option<String> {
        call::read::<E::Action>(action).err()
    }
    fn skipped_actions(&self) -> usize {
        self.skipped_action_count()
    }
    fn action_buttons(&self) -> Vec<ActionButton> {
        self.world.action_buttons().into_iter().map(ActionButton::spelt).collect()
    }
    fn text_actions(&self) -> &'static [TextAction] {
        E::TEXT_ACTIONS
    }
    fn text_fields(&self) -> Vec<crate::TextField> {
        self.world.text_fields()
    }
    fn branches(&self) -> Vec<BranchLine> {
        extras::<E>().map(|extras| (extras.branches)(self)).unwrap_or_default()
    }
    fn switch_branch(&mut self, branch: usize) {
        self.change(Change::Branch(branch));
    }
    fn undo(&mut self) -> bool {
        let has_actions = !self.actions.is_empty();
        self.change(Change::Undo);
        has_actions
    }
    fn reset(&mut self) {
        self.change(Change::Reset);
    }
}

impl<E: Explainer> Pictures for Session<E> {
    fn scene(&mut self, view: &View) -> Scene {
        let note = &self.overlay.note;
        note.add_to(self.world.scene(self.now, &note.view_above(view), &mut self.view_cache), view)
    }
    fn overlay(&self) -> &Overlay {
        &self.overlay
    }
    fn name_groups(&self) -> Vec<NameGroup> {
        extras::<E>().map(|extras| (extras.name_groups)(&self.world)).unwrap_or_default()
    }
    fn shop_words(&self) -> &'static [&'static str] {
        E::SHOP_WORDS
    }
    fn describe(&self) -> String {
        self.world.describe(self.now)
    }
    fn parts(&self) -> &'static [Part] {
        E::PARTS
    }
    fn first_parts(&self) -> Parts {
        Parts::first(E::PARTS)
    }
    fn gesture(&self, view: &View, point: (f32, f32)) -> Option<crate::Gesture> {
        let strokes = E::STROKES.filter(|strokes| !strokes.hint(&self.settings).is_empty())?;
        strokes.gesture(&self.world, self.now, &self.overlay.note.view_above(view), point)
    }
    fn stroke(&self, view: &View, from: (f32, f32), to: (f32, f32)) -> Result<Drawn, &'static str> {
        let view = self.overlay.note.view_above(view);
        E::STROKES.ok_or("")?.stroke(&self.world, self.now, &view, from, to).map(Drawn::spelt)
    }
    fn stroke_hint(&self) -> &'static str {
        E::STROKES
            .filter(|strokes| strokes.shows_hint(&self.world))
            .map_or("", |strokes| strokes.hint(&self.settings))
    }
}

impl<E: Explainer> DiagramAccess for Session<E> {
    fn has_diagram(&self) -> bool {
        E::DIAGRAM.is_some_and(|diagram| diagram.exists(&self.settings))
    }
    fn diagram(&self, view: &View) -> Option<Scene> {
        let view = View { end: view.end.max(self.end()), ..self.overlay.note.second_view(view) };
        E::DIAGRAM?.draw(&self.world, self.now, &view)
    }
    fn diagram_alone(&self, view: &View) -> Option<Scene> {
        let note = &self.overlay.note;
        Some(note.add_to(self.diagram(&note.view_above(view))?, view))
    }
    fn diagram_placeholder(&self) -> &'static str {
        E::DIAGRAM.map_or("", |diagram| diagram.placeholder())
    }
    fn diagram_description(&self) -> &'static str {
        E::DIAGRAM.map_or("", |diagram| diagram.description())
    }
    fn diagram_caption(&self, parts: &[&str]) -> Option<(&'static str, &'static str)> {
        E::DIAGRAM?.caption(parts)
    }
    fn is_diagram_below(&self) -> bool {
        E::DIAGRAM.is_some_and(|diagram| diagram.is_below())
    }
    fn is_diagram_hidden(&self) -> bool {
        self.follow.is_none() && E::DIAGRAM.is_some_and(|diagram| diagram.is_on_request())
    }
}

impl<E: Explainer> SubjectAccess for Session<E> {
    fn parse_subject(&self, word: &str) -> Option<Subject> {
        E::subject(word)
    }
    fn subject_name(&self, subject: Subject) -> Option<String> {
        self.world.name(subject)
    }
    fn subject_colour(&self, subject: Subject) -> Option<Token> {
        self.world.ink(subject)
    }
    fn subject_state(&self, subject: Subject) -> Option<String> {
        self.world.state(subject)
    }
    fn state_history(&self, subject: Subject) -> Vec<(Micros, String)> {
        extras::<E>().map(|extras| (extras.state_history)(self, subject)).unwrap_or_default()
    }
    fn describe_subject(&self, subject: Subject) -> Option<String> {
        self.world.about(subject)
    }
    fn followable(&self) -> Vec<Subject> {
        extras::<E>().map(|extras| (extras.followable)(&self.world)).unwrap_or_default()
    }
    fn followed(&self) -> Option<Subject> {
        self.follow
    }
    fn set_follow(&mut self, subject: Option<Subject>) {
        self.follow = subject.filter(|subject| self.world.name(*subject).is_some());
    }
}

impl<E: Explainer> Results for Session<E> {
    fn events(&self) -> &[Event] {
        self.world.events()
    }
    fn all_events(&self) -> &[Event] {
        E::events(self.last())
    }
    fn checks(&self) -> Vec<Check> {
        self.world.checks()
    }
    fn pending_reason(&self, check: &Check) -> Option<String> {
        if check.verdict != Verdict::Holds {
            return None;
        }
        (extras::<E>()?.pending_reason)(&self.world, check)
    }
    fn all_checks(&self) -> Vec<Check> {
        E::checks(self.last())
    }
    fn readouts(&self) -> Vec<Readout> {
        extras::<E>().map(|extras| (extras.readouts)(&self.world)).unwrap_or_default()
    }
    fn key_results(&self) -> Vec<KeyResult> {
        extras::<E>().map(|extras| (extras.key_results)(&self.world)).unwrap_or_default()
    }
    fn final_results(&self) -> Vec<KeyResult> {
        extras::<E>().map(|extras| (extras.key_results)(self.last())).unwrap_or_default()
    }
    fn charts(&self) -> Vec<Chart> {
        extras::<E>().map(|extras| (extras.charts)(&self.world)).unwrap_or_default()
    }
    fn studies(&self) -> Vec<Box<dyn Study>> {
        let run = Run {
            settings: &self.settings,
            seed: self.seed,
            data: &self.data,
            actions: &self.actions,
            end: self.end(),
            follow: self.follow,
        };
        extras::<E>()
            .and_then(|extras| extras.studies)
            .map(|studies| studies.studies(&run))
            .unwrap_or_default()
    }
}

impl<E: Explainer> Editor for Session<E> {
    fn text_label(&self) -> &'static str {
        E::CALCULATOR.map_or("", |calculator| calculator.label())
    }
    fn text_link_key(&self) -> &'static str {
        E::CALCULATOR.map_or("", |calculator| calculator.link_key())
    }
    fn annotated_text(&self) -> Page {
        E::CALCULATOR
            .map(|calculator| calculator.page(&self.world, &self.view_cache))
            .unwrap_or_default()
    }
    fn line_details(&self, line: usize) -> Option<Note> {
        E::CALCULATOR?.line_details(&self.world, &self.view_cache, line)
    }
    fn set_text(&mut self, text: &str) {
        let Some(calculator) = E::CALCULATOR else { return };
        calculator.write(&self.settings, &mut self.data, text);
        self.data_identity = Rc::default();
        self.replace_history(History::default());
        self.replay_from_start();
        if calculator.jumps_to_end() {
            self.seek(self.end());
        }
        // Show the results that are still valid after the edit straight away.
        self.refine();
        self.follow = self.follow.filter(|subject| self.world.name(*subject).is_some());
    }
    fn is_text_collapsed(&self) -> bool {
        E::CALCULATOR.is_some_and(|calculator| calculator.is_collapsed())
    }
    fn worksheet(&self) -> Option<Worksheet> {
        E::CALCULATOR?.worksheet(&self.world)
    }
    fn known_numbers(&self) -> Vec<KnownNumber> {
        extras::<E>().map(|extras| (extras.known_numbers)(&self.world)).unwrap_or_default()
    }
    fn known_names(&self, line: usize) -> Vec<KnownName> {
        extras::<E>().map(|extras| (extras.known_names)(&self.world, line)).unwrap_or_default()
    }
    fn sliders(&self) -> Option<Vec<Slider>> {
        Some(extras::<E>()?.sliders?.sliders(&self.world))
    }
    fn slider_values(&self, nth: usize) -> Vec<String> {
        extras::<E>()
            .and_then(|extras| extras.sliders)
            .map(|it| it.stops(&self.world, nth))
            .unwrap_or_default()
    }
    fn text_with_slider_at(&self, nth: usize, value: &str) -> Result<String, String> {
        extras::<E>().and_then(|extras| extras.sliders).ok_or("there is no slider")?.text_with(
            &self.world,
            nth,
            value,
        )
    }
    fn refine(&mut self) -> bool {
        if E::CALCULATOR
            .is_some_and(|calculator| calculator.refine(&self.world, &mut self.view_cache))
        {
            return true;
        }
        Self::HAS_WORKBENCH
            && extras::<E>()
                .and_then(|extras| extras.workbench)
                .is_some_and(|workbench| workbench.work(&self.world, &mut self.view_cache))
    }
    fn table(&self) -> Option<Table> {
        (extras::<E>()?.table)(&self.world, &self.view_cache)
    }
    fn probes(&self) -> &'static [Probe] {
        extras::<E>().map_or(&[], |extras| (extras.probes)())
    }
    fn store_measurement(&mut self, key: &str, found: Measured) {
        if let Some(probes) = E::PROBES {
            probes.measured(&mut self.view_cache, key, found);
        }
    }
}

impl<E: Explainer> DataAccess for Session<E> {
    fn takes_data(&self) -> bool {
        const { !E::Data::IMPORTS.is_empty() }
    }
    fn use_imported_data(&mut self, imported: Imported) -> Vec<Complaint> {
        if let Some(made) = imported.data {
            self.data.adopt(made);
            self.data_identity = Rc::default();
        }
        self.pasted = imported
            .set
            .iter()
            .find(|(key, _)| *key == pasted::KEY)
            .map(|(_, value)| value.clone());
        for (key, value) in imported.set {
            if let Some(i) = E::Settings::SCHEMA.iter().position(|spec| spec.key == key)
                && let Ok(value) | Err((Some(value), _)) = E::Settings::SCHEMA[i].read(&value)
            {
                self.settings.set(i, value);
            }
        }
        self.replace_history(History::default());
        self.follow = None;
        self.now = 0;
        self.replay_from_start()
    }
    fn data_missing_from_link(&self) -> Option<String> {
        self.data.to_link().1
    }
    fn has_own_data(&self) -> bool {
        owned::<E>(&self.data)
    }
    fn data_plays_at_once(&self) -> bool {
        E::Data::PLAYS_AT_ONCE
    }
}
