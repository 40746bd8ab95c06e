//! Warnings about steps that are added, although their words suggest otherwise, and about unused
//! numbers.

use super::totals::{agree, is_same};
use super::{Entry, Role, Script, labels};
use crate::model::read::{
    self,
    vocabulary::{FAN_OUT, ROUND_TRIP},
};
use estimate::notepad::says;

impl Entry {
    /// Whether the line is a time or has one in its text. A line has no value if its time varies or
    /// is not understood.
    fn has_time(&self) -> bool {
        self.value
            .as_ref()
            .is_none_or(|it| it.is_time() || !read::times(&self.source.text).is_empty())
    }
}

impl Script {
    /// Marks the values that no line uses, unless they are results: a time, a value that is
    /// calculated from a time, or any calculation in a sheet without steps.
    pub(super) fn doubt_unused_values(&mut self) {
        let has_steps = self.entries.iter().any(|it| it.step().is_some());
        let mut depends_on_time: Vec<bool> = Vec::new();
        for line in 0..self.entries.len() {
            let is_used = self.entries.iter().any(|it| it.uses.contains(&line));
            let entry = &mut self.entries[line];
            depends_on_time
                .push(entry.has_time() || entry.uses.iter().any(|used| depends_on_time[*used]));
            let is_result = depends_on_time[line] || (!has_steps && !entry.uses.is_empty());
            if !matches!(entry.role, Role::Value) || is_used || is_result {
                continue;
            }

            let is_share = entry.value.as_ref().is_some_and(|it| it.is_percent);
            let for_cache =
                if is_share { " For a cache, write “cache 1 ms, hit 90%, else:”." } else { "" };
            entry.words = "not used".into();
            entry.doubt =
                Some(format!("No line uses this number: write its name in a step.{for_cache}"));
        }
    }

    /// Why a step may not be meant to add to those above.
    pub(super) fn doubt_about_step(&self, entry: &Entry) -> Option<&'static str> {
        let step = entry.step()?;
        let text = entry.source.text.as_str();
        let remark = &entry.source.typed[read::without_remark(&entry.source.typed).len()..];
        let above = self.steps(0..self.entries.len()).len();
        let heading = self.entries.last().filter(|it| matches!(it.role, Role::Text));
        let follows = |first: &str, second: &str| {
            step.reading.operands.len() == 1
                && says(text, second)
                && self.entries.last().is_some_and(|it| {
                    it.step().is_some_and(|step| !step.head) && says(&it.source.text, first)
                })
        };
        let has_variable_step = |test: &dyn Fn(&Entry) -> bool| {
            self.entries
                .iter()
                .any(|it| it.step().is_some() && test(it) && it.source.is_assignment())
        };
        let is_last_sum = above > 2
            && !entry.source.is_above_line
            && agree(entry.value.as_ref(), self.time_of(0..self.entries.len()).as_ref(), is_same);
        Some(if labels::is_aside(text) {
            "This is added: begin the line with # if it is off the critical path."
        } else if above > 0
            && (says(entry.source.label(), "saves saved saving savings shaves")
                || says(text, "faster"))
        {
            "This is added: to subtract it, begin the line with “minus”."
        } else if step.reading.operands.len() == 1
            && says(entry.source.label(), "ttl every interval give gives")
        {
            "This time is waited out in full: begin the line with # if the request does not wait \
             for it."
        } else if follows("hit", "miss") || follows("cold", "warm") || follows("way", "trip rtt") {
            "This is added to the line above: if only one of them applies, begin the other with #."
        } else if step.head && step.is_plain_group() && text.contains('%') {
            "Every request runs this group: for a share, write “cache 1 ms, hit 90%, else:”."
        } else if entry.source.is_assignment() && has_variable_step(&|it| it.name == entry.name) {
            "This is added to the earlier line of this name: give each step its own name and \
             duration."
        } else if !entry.source.is_above_line
            && !entry.uses.is_empty()
            && read::after_label(text) == 0
            && has_variable_step(&|it| it.uses.is_empty())
        {
            "Variables that this line does not use are added to it: if it is the whole request, \
             begin it with “total =”."
        } else if step.reading.known.is_some()
            && says(text, "handshake")
            && !says(text, ROUND_TRIP)
            && !text.contains(['+', ':'])
        {
            "This is only the computing: add the handshake’s round trip, such as “+ 4G round trip”."
        } else if step.reading.known.is_none()
            && !step.head
            && text.split([',', ';', '+', '>', '→']).any(read::is_new_name)
            && entry.uses.is_empty()
        {
            "A known name is only a label here: to add its time, give it a line of its own."
        } else if step.is_only_timeout && !labels::is_waited(text) {
            "This timeout is waited out in full: to cap a step, write it in that step’s line."
        } else if is_last_sum || (above > 0 && labels::is_result(&entry.name)) {
            "This is added like any other step: call it “total” if it is the whole request."
        } else if above > 0
            && [Some(entry), heading]
                .into_iter()
                .flatten()
                .any(|it| labels::is_alternative(it.source.label()))
        {
            "This is added to the steps above: give an alternative a sheet of its own."
        } else if (step.is_plain_group()
            && heading.is_some_and(|it| {
                it.source.indent == 0 && says(&it.source.text, "parallel concurrently")
            }))
            || (step.is_plain_group()
                && step.reading.operands.len() == 1
                && [text, remark]
                    .iter()
                    .any(|it| says(it, "parallel concurrently meanwhile overlaps overlapped")))
            || (step.head && step.is_plain_group() && says(text, FAN_OUT))
        {
            "This runs in series: indent parallel steps under “all of:”."
        } else if entry.source.named_unit().is_some()
            && !entry.uses.is_empty()
            && text.contains("1000")
        {
            "Times keep their units: leave out a factor that only converts them."
        } else {
            return None;
        })
    }
}
