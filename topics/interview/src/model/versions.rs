//! What the versions of an interview's record mean. An interview keeps the questions, steps and
//! goals with which it began, and so its marks; see `topics/interview/README.md`.

/// What an interview asks for and judges. Questions and problems are named by their keys in links.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct InterviewRules {
    /// The value of `record=` in the interview's link.
    pub version: u32,
    /// The version of the design with which the reader starts.
    pub design_version: u64,
    pub omitted_questions: &'static [&'static str],
    omitted_problems: &'static [&'static str],
    /// Whether there is a step “Decide”.
    pub has_decisions: bool,
    /// For the steps “Ask”, “Estimate”, “Decide”, “Build” and “Break”.
    pub planned_minutes: [u64; 5],
    /// Whether the problem “Tickets” has a goal against selling a seat twice.
    pub checks_double_booking: bool,
    /// Whether the data of the problem “Photos” never changes, so that no read is stale.
    pub has_immutable_photos: bool,
}

/// The rules of an interview that is begun now.
pub const TODAY: InterviewRules = InterviewRules {
    version: 2,
    design_version: 2,
    omitted_questions: &["containers", "format", "team"],
    omitted_problems: &[],
    has_decisions: true,
    planned_minutes: [6, 6, 9, 15, 9],
    checks_double_booking: true,
    has_immutable_photos: true,
};

const FORMAT_1: InterviewRules = InterviewRules {
    version: 1,
    design_version: 1,
    omitted_questions: &["api", "keys", "dive", "aside1", "aside2"],
    omitted_problems: &["payments", "rides", "video"],
    has_decisions: false,
    planned_minutes: [7, 6, 0, 20, 12],
    checks_double_booking: false,
    has_immutable_photos: false,
};

/// The rules of a link that states no version.
pub const UNSTATED: InterviewRules = FORMAT_1;

/// The rules for a value of `record=`.
pub fn rules_of(version: &str) -> Result<InterviewRules, &'static str> {
    match version {
        "1" => Ok(FORMAT_1),
        "2" => Ok(TODAY),
        _ => Err("write one of 1, 2"),
    }
}

impl InterviewRules {
    /// These rules, or today's if they do not have this problem.
    pub fn for_problem(self, problem: &str) -> InterviewRules {
        if self.omitted_problems.contains(&problem) { TODAY } else { self }
    }
}
