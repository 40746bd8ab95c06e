//! The questions that the reader can ask, and the interviewer's answers. A *useful* question fixes
//! a requirement, and its answer goes on the whiteboard. The others only cost time.

use super::decisions::{DecisionKind, content_of};
use super::estimates::{bytes, rounded};
use super::facts::Facts;
use super::problem::{Problem, Profile};
use crate::model::versions::InterviewRules;
use sim::random::stream;

/// The interviewer has time for all questions that matter, and for this many more.
const SPARE_QUESTIONS: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Question {
    Users,
    Writes,
    Reads,
    Peak,
    Size,
    Retention,
    Popularity,
    Latency,
    Failures,
    Freshness,
    Durability,
    Budget,
    Language,
    Cloud,
    Containers,
    Encoding,
    Team,
    Solution,
    /// From here on, each problem has its own words.
    Api,
    Keys,
    Dive,
    FirstAside,
    SecondAside,
}

/// A column of the whiteboard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    Load,
    Data,
    Goals,
}

impl Theme {
    pub const ALL: [Theme; 3] = [Theme::Load, Theme::Data, Theme::Goals];

    pub fn title(self, rules: InterviewRules) -> &'static str {
        match self {
            Theme::Load => "Load",
            Theme::Data if rules.has_decisions => "Data and use",
            Theme::Data => "Data",
            Theme::Goals => "Goals",
        }
    }

    pub fn questions(self, rules: InterviewRules) -> impl Iterator<Item = Question> {
        Question::all(rules).filter(move |question| question.theme() == Some(self))
    }
}

use Question::*;

impl Question {
    pub const ALL: [Question; 23] = [
        Users,
        Writes,
        Reads,
        Peak,
        Size,
        Retention,
        Popularity,
        Latency,
        Failures,
        Freshness,
        Durability,
        Budget,
        Language,
        Cloud,
        Containers,
        Encoding,
        Team,
        Solution,
        Api,
        Keys,
        Dive,
        FirstAside,
        SecondAside,
    ];

    /// Its name in links.
    pub fn key(self) -> &'static str {
        match self {
            Users => "users",
            Writes => "writes",
            Reads => "reads",
            Peak => "peak",
            Size => "size",
            Retention => "retention",
            Popularity => "popularity",
            Latency => "latency",
            Failures => "failures",
            Freshness => "freshness",
            Durability => "durability",
            Budget => "budget",
            Language => "language",
            Cloud => "cloud",
            Containers => "containers",
            Encoding => "format",
            Team => "team",
            Solution => "solution",
            Api => "api",
            Keys => "keys",
            Dive => "dive",
            FirstAside => "aside1",
            SecondAside => "aside2",
        }
    }

    pub fn read(key: &str, rules: InterviewRules) -> Result<Question, String> {
        super::named(key, &Question::all(rules).collect::<Vec<_>>(), Question::key)
    }

    /// `None` for a question whose answer fixes no requirement.
    pub fn theme(self) -> Option<Theme> {
        match self {
            Users | Writes | Reads | Peak | Api => Some(Theme::Load),
            Size | Retention | Popularity | Keys | Dive => Some(Theme::Data),
            Latency | Failures | Freshness | Durability | Budget => Some(Theme::Goals),
            Language | Cloud | Containers | Encoding | Team | Solution | FirstAside
            | SecondAside => None,
        }
    }

    /// The questions that an interview with these rules offers.
    pub fn all(rules: InterviewRules) -> impl Iterator<Item = Question> {
        let is_offered =
            move |question: &Question| !rules.omitted_questions.contains(&question.key());
        Question::ALL.into_iter().filter(is_offered)
    }

    /// How many of them the reader may ask.
    pub fn max_asked(rules: InterviewRules) -> usize {
        Question::useful(rules).count() + SPARE_QUESTIONS
    }

    /// The questions whose answers fix a requirement.
    pub fn useful(rules: InterviewRules) -> impl Iterator<Item = Question> {
        Question::all(rules).filter(|question| question.theme().is_some())
    }

    /// All questions, in an order that does not tell which of them matter.
    pub fn menu(facts: &Facts) -> Vec<Question> {
        // A Fisher–Yates shuffle.
        let mut menu: Vec<_> = Question::all(facts.rules).collect();
        let mut random = stream(facts.variant.into(), "menu");
        for last in 1..menu.len() {
            menu.swap(last, random.below(last as u32 + 1) as usize);
        }
        menu
    }

    /// The question as the reader asks it.
    pub fn words(self, problem: Problem) -> String {
        let Profile { item, user_writes, user_reads, .. } = problem.profile();
        match self {
            Users => "How many people use it on one day?".into(),
            Writes => format!("How many {user_writes}?"),
            Reads => format!("How many {user_reads}?"),
            Peak => "How much busier is the busiest moment?".into(),
            Size => format!("How large is one {item}?"),
            Retention => format!("How long do we keep a {item}?"),
            Popularity => "Is some data read far more than the rest?".into(),
            Latency => "How fast must an answer come?".into(),
            Failures => "May requests fail when a machine does?".into(),
            Freshness => "May a read return an old value?".into(),
            Durability => format!("May a crash lose a confirmed {item}?"),
            Budget => "How many machines can we afford?".into(),
            Language => "Which programming language do we use?".into(),
            Cloud => "Which cloud provider do we use?".into(),
            Containers => "Should the services run in containers?".into(),
            Encoding => "Should the API use JSON or a binary format?".into(),
            Team => "How is the team organised?".into(),
            Solution => "Which database would you choose?".into(),
            Api => DecisionKind::Api.decision(problem).question.into(),
            Keys => DecisionKind::Keys.decision(problem).question.into(),
            Dive => DecisionKind::Dive.decision(problem).question.into(),
            FirstAside => content_of(problem).asides[0].into(),
            SecondAside => content_of(problem).asides[1].into(),
        }
    }

    pub fn answer(self, facts: &Facts) -> String {
        let (value, label) = self.note(facts);
        match self {
            Users | Writes | Reads => format!("About {value} {label}."),
            Peak => format!(
                "The peak is {} times the average, for reads and writes alike.",
                facts.peak_factor
            ),
            Size => format!("About {value}. A read returns one."),
            Retention => format!("For {value}."),
            Popularity if facts.has_hot_keys() => {
                "Yes. A small part of the data gets most of the reads.".into()
            }
            Popularity => "Hardly. The reads are spread over all of the data.".into(),
            Latency => {
                format!("At the peak, 99% of the answers must come within {} ms.", facts.p99_ms)
            }
            Failures => format!(
                "A few. In a 10 s run with a fault, at most {}% may fail.",
                facts.failed_percent
            ),
            Freshness if facts.may_be_stale => "Yes, an old value does no harm.".into(),
            Freshness => "No. A read must see every confirmed write.".into(),
            Durability if facts.may_lose_writes => {
                "Yes, the last moments before a crash may be lost.".into()
            }
            Durability => "No. What we have confirmed must survive a crash.".into(),
            Budget => format!("At most {} machines.", facts.machines),
            Language => "Whichever you like.".into(),
            Cloud => "Any of them has what you need.".into(),
            Containers | FirstAside => "That can be decided later.".into(),
            Encoding => "Either will do.".into(),
            Team | SecondAside => "That does not matter today.".into(),
            Solution => "That is what I want to hear from you.".into(),
            Api => DecisionKind::Api.case(facts).answer.into(),
            Keys => DecisionKind::Keys.case(facts).answer.into(),
            Dive => DecisionKind::Dive.case(facts).answer.into(),
        }
    }

    /// The answer as a note on the whiteboard: a value, and what it means. Empty for a question of
    /// little use.
    pub fn note(self, facts: &Facts) -> (String, String) {
        let profile = facts.problem.profile();
        let either = |is_first: bool, first: &str, second: &str| {
            if is_first { first } else { second }.to_string()
        };
        let decision_note = |decision_kind: DecisionKind| {
            (
                decision_kind.case(facts).note.into(),
                decision_kind.decision(facts.problem).note_label.into(),
            )
        };
        match self {
            Users => (rounded(facts.daily_users as f64), "users a day".into()),
            Writes if facts.daily_writes_per_100_users == 100 => {
                ("1".into(), format!("{} per user and day", profile.item))
            }
            Writes => {
                (facts.daily_writes_per_user(), format!("{} per user and day", profile.writes))
            }
            Reads => (
                facts.daily_reads_per_user.to_string(),
                format!("{} per user and day", profile.reads),
            ),
            Peak => (format!("{} × average", facts.peak_factor), "at the peak".into()),
            Size => (bytes(facts.item_bytes as f64), format!("per {}", profile.item)),
            Retention => (facts.time_kept(), "until deletion".into()),
            Popularity => {
                (either(facts.has_hot_keys(), "A few keys", "All keys"), "get the reads".into())
            }
            Latency => (format!("{} ms", facts.p99_ms), "for 99% of answers".into()),
            Failures => (format!("{}% may fail", facts.failed_percent), "during a fault".into()),
            Freshness => {
                ("Stale reads".into(), either(facts.may_be_stale, "are allowed", "are forbidden"))
            }
            Durability => (
                "Lost writes".into(),
                either(facts.may_lose_writes, "are allowed", "are forbidden"),
            ),
            Budget => (format!("{} machines", facts.machines), "at most".into()),
            Api => decision_note(DecisionKind::Api),
            Keys => decision_note(DecisionKind::Keys),
            Dive => decision_note(DecisionKind::Dive),
            Language | Cloud | Containers | Encoding | Team | Solution | FirstAside
            | SecondAside => Default::default(),
        }
    }

    /// The answers that the interviewer of a problem may give, as numbers.
    pub fn options(self, profile: &Profile) -> &'static [u64] {
        match self {
            Users => profile.daily_users,
            Writes => profile.daily_writes_per_100_users,
            Reads => profile.daily_reads_per_user,
            Peak => profile.peak_factor,
            Size => profile.item_bytes,
            Retention => profile.years_kept,
            Popularity => profile.skew,
            Latency => profile.p99_ms,
            Failures => profile.failed_percent,
            Freshness => profile.may_be_stale,
            Durability => profile.may_lose_writes,
            Budget => profile.spare_percent,
            Api | Keys | Dive => &[0, 1],
            Language | Cloud | Containers | Encoding | Team | Solution | FirstAside
            | SecondAside => &[],
        }
    }
}
