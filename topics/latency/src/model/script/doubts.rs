//! Warnings (*doubts*) about lines that are valid, but may not mean what the user wants: steps that
//! are added although their words suggest otherwise, and numbers that nothing uses.

use super::{Entry, Role, Script, UNBOUNDED, labels};
use crate::model::read::{self, Step, Value, vocabulary::ROUND_TRIP};
use estimate::notepad::{says, says_only};

impl Entry {
    /// Whether the line is a time or has one in its text. A line has no value if its time varies or
    /// is not understood.
    fn has_time(&self) -> bool {
        self.value.as_ref().is_none_or(|value| value.is_time() || !self.source.times.is_empty())
    }
}

impl Script {
    /// Marks the values that no line uses, unless they are results: a time, a value that is
    /// calculated from a time, or any calculation in a sheet without steps.
    pub(super) fn doubt_unused_values(&mut self) {
        let has_steps = self.has_step();
        let mut depends_on_time: Vec<bool> = Vec::new();
        let mut are_used = vec![false; self.entries.len()];
        for used in self.entries.iter().flat_map(|entry| &entry.uses) {
            are_used[*used] = true;
        }
        for (entry, is_used) in self.entries.iter_mut().zip(are_used) {
            let is_timed = entry.has_time() || entry.uses.iter().any(|used| depends_on_time[*used]);
            depends_on_time.push(is_timed);
            let is_result = is_timed || (!has_steps && !entry.uses.is_empty());
            if !matches!(entry.role, Role::Value) || is_used || is_result {
                continue;
            }

            let is_share = entry.value.as_ref().is_some_and(|value| value.is_percent);
            let for_cache =
                if is_share { " For a cache, write “cache 1 ms, hit 90%, else:”." } else { "" };
            entry.words = "not used".into();
            entry.unused_ns = Some(UNBOUNDED);
            entry.doubt =
                Some(format!("No line uses this number: write its name in a step.{for_cache}"));
        }
    }

    /// Marks the parts whose time varies, if the request's time does not.
    pub(super) fn doubt_varying_parts(&mut self) {
        let varies = |entry: &Entry| entry.value.as_ref().is_some_and(Value::varies);
        if self.entries.iter().any(|entry| entry.step().is_some() && varies(entry)) {
            return;
        }
        for entry in &mut self.entries {
            if matches!(entry.role, Role::Part) && varies(entry) {
                let why = "This spread is not used: give one to the step that includes this part.";
                entry.doubt = Some(why.into());
                entry.unused_ns = Some(UNBOUNDED);
            }
        }
    }

    /// Why a step may not be meant to add to those above. The first reason that applies is
    /// returned.
    pub(super) fn doubt_about_step(&self, entry: &Entry) -> Option<&'static str> {
        let step = entry.step()?;
        let text = entry.source.text.as_str();
        let remark = &entry.source.typed[read::without_remark(&entry.source.typed).len()..];
        let label = entry.source.label();
        let has_step_above = self.has_step();
        let has_one_number = step.reading.operands.len() == 1;
        let heading = self.entries.last().filter(|above| matches!(above.role, Role::Text));

        // Words that contradict adding the step.
        if labels::is_aside(text) {
            return Some("This is added: begin the line with # if it is off the critical path.");
        }
        let is_saving = says(label, "saves saved saving savings shaves") || says(text, "faster");
        if has_step_above && is_saving {
            return Some("This is added: to subtract it, begin the line with “minus”.");
        }
        if has_one_number && says(label, "ttl every interval give gives") {
            return Some(
                "This time is waited out in full: begin the line with # if the request does not \
                 wait for it.",
            );
        }
        let is_version = |label: &str, names: &str| says(label, names) && says_only(label, names);
        let is_parallel_version = is_version(label, "parallel concurrent")
            && self
                .entries
                .last()
                .is_some_and(|above| is_version(&above.name, "sequential serial"));
        if is_parallel_version || (has_one_number && self.is_other_case_of_line_above(text)) {
            return Some(
                "This is added to the line above: if only one of them applies, begin the other \
                 with #.",
            );
        }
        if step.opens_group && step.is_plain_group() && text.contains('%') {
            return Some(
                "Every request runs this group: for a share, write “cache 1 ms, hit 90%, else:”.",
            );
        }
        if let Some(doubt) =
            self.doubt_about_variables(entry).or_else(|| doubt_about_known_name(entry, step))
        {
            return Some(doubt);
        }
        if step.is_only_timeout && !labels::is_waited(text) {
            return Some(
                "This timeout is waited out in full: to cap a step, write it in that step’s line.",
            );
        }

        // The line may be about the whole request.
        if has_step_above && labels::is_result(&entry.name) {
            return Some(
                "This is added like any other step: call it “total” if it is the whole request.",
            );
        }
        if has_step_above && labels::is_alternative(label) {
            return Some(
                "This is added to the steps above: give an alternative a sheet of its own.",
            );
        }

        // The line may be meant to run in parallel.
        let is_under_parallel_heading = heading.is_some_and(|heading| {
            heading.words.is_empty() && says(&heading.source.text, "parallel concurrently")
        });
        let says_parallel =
            |words| says(words, "parallel concurrently meanwhile overlaps overlapped");
        let sounds_parallel = is_under_parallel_heading
            || (has_one_number && (says_parallel(text) || says_parallel(remark)));
        if step.is_plain_group()
            && sounds_parallel
            && !entry.source.has_children
            && !entry.source.overlaps_above
        {
            return Some("This runs in series: indent parallel steps under “all of:”.");
        }

        // As in `delay_ms = wait * 1000`.
        if !entry.uses.is_empty() && text.contains("1000") && entry.source.named_unit().is_some() {
            return Some("Times keep their units: leave out a factor that only converts them.");
        }
        None
    }

    /// Whether this line and the step above it are two cases, such as a hit and a miss, or
    /// “Resize (small)” and “Resize (large)”.
    fn is_other_case_of_line_above(&self, text: &str) -> bool {
        let Some(above) = self.entries.last() else { return false };
        let cases = [("hit", "miss"), ("cold", "warm"), ("way", "trip rtt")];
        let is_variant = above.name.split_once(" (").is_some_and(|(name, _)| {
            text.strip_prefix(name).is_some_and(|rest| rest.starts_with(" ("))
        });
        let is_pair =
            |(first, second): &(&str, &str)| says(&above.source.text, first) && says(text, second);
        above.step().is_some_and(|step| !step.opens_group)
            && (is_variant || cases.iter().any(is_pair))
    }

    /// A line such as `db = 5 ms` is a step unless another line uses it, which can surprise.
    fn doubt_about_variables(&self, entry: &Entry) -> Option<&'static str> {
        let variable_steps = || {
            self.entries
                .iter()
                .filter(|above| above.step().is_some() && above.source.is_assignment())
        };
        let namesake = self.names.at_start(&entry.name).map(|(line, _)| &self.entries[line]);
        let is_repeated = namesake.is_some_and(|above| {
            above.name == entry.name && above.step().is_some() && above.source.is_assignment()
        });
        if is_repeated && entry.source.is_assignment() {
            return Some(
                "This is added to the earlier line of this name: give each step its own name and \
                 duration.",
            );
        }

        let is_final_formula = !entry.source.has_line_below
            && !entry.uses.is_empty()
            && read::after_label(&entry.source.text) == 0;
        if is_final_formula && variable_steps().any(|above| above.uses.is_empty()) {
            return Some(
                "Variables that this line does not use are added to it: if it is the whole \
                 request, begin it with “total =”.",
            );
        }
        None
    }
}

/// The name of a known latency number may add less time than the user expects.
fn doubt_about_known_name(entry: &Entry, step: &Step) -> Option<&'static str> {
    let text = entry.source.text.as_str();
    if step.reading.known.is_some() {
        let is_bare_handshake =
            says(text, "handshake") && !says(text, ROUND_TRIP) && !text.contains(['+', ':']);
        return is_bare_handshake.then_some(
            "This is only the computing: add the handshake’s round trip, such as “+ 4G round \
             trip”.",
        );
    }

    const SEPARATORS: [char; 5] = [',', ';', '+', '>', '→'];
    let has_known_label = !step.opens_group
        && text.contains(SEPARATORS)
        && text.split(SEPARATORS).any(read::is_new_name)
        && entry.uses.is_empty();
    has_known_label
        .then_some("A known name is only a label here: to add its time, give it a line of its own.")
}
