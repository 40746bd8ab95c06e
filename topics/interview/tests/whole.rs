//! Tests of whole interviews. A [`Candidate`] presses the controls of the form by their keys, such
//! as `ask/users`, and reads the form back as text.

use super::judging::latest;
use super::runs;
use explainer::form::{Cell, Command, Control, Words};
use explainer::{Drawn, Gesture, Parts, Player, View};
use interview::model::estimates::Quantity;
use interview::model::facts::Facts;
use interview::model::problem::Problem;
use interview::model::question::Question;
use interview::model::reference;
use interview::model::trial::Trial;
use interview::model::versions;
use testkit::steps::assert_legible;

/// One server and one database, so that each crash is an outage.
const FRAGILE: &str = "users: clients -> app\napp: service machines=1 -> db\ndb: database\n";

/// A reader in an interview, with a clock that the test advances by hand.
struct Candidate {
    player: Box<dyn Player>,
    clock_s: u64,
}

impl Candidate {
    fn new(link: &str) -> Candidate {
        Candidate { player: runs::run(link), clock_s: 1_800_000_000 }
    }

    fn has_control(&self, key: &str) -> bool {
        self.player.form().unwrap().commands().iter().any(|command| command.key == key)
    }

    /// Sends a command, whether or not the form has a control for it.
    fn try_to(&mut self, key: &str, value: &str) -> Result<(), String> {
        self.player
            .command(&Command { clock_s: self.clock_s, ..Command::new(key, value) })
            .map(drop)
    }

    /// Sends a command for which the form must have a control.
    fn enter(&mut self, key: &str, value: &str) {
        assert!(self.has_control(key), "the form does not offer {key}:\n{}", self.page());
        self.try_to(key, value).unwrap();
    }

    fn press(&mut self, keys: &[&str]) {
        keys.iter().for_each(|key| self.enter(key, ""));
    }

    /// Plays the run to its end, and returns the share of failed requests as it is shown.
    fn watch(&mut self) -> String {
        self.player.seek(self.player.end());
        self.player.readouts().into_iter().find(|readout| readout.key == "failed").unwrap().text
    }

    fn link(&self) -> String {
        link::write(&self.player.link()).replacen("#/", "", 1)
    }

    /// The form as text. Words that are not plain have their style in front, as in `[Bad] missed`.
    fn page(&self) -> String {
        let words = |words: &Words| {
            format!("[{:?}] {}", words.text_style, words.text).replace("[Plain] ", "")
        };
        let cell = |cell: &Cell| match cell {
            Cell::Words(text) => words(text),
            Cell::Links(links) => links.iter().map(|(_, url)| url.clone()).collect(),
            Cell::Button(button) => button.label.clone(),
        };
        let row = |row: &Vec<Cell>| row.iter().map(cell).collect::<Vec<_>>().join(" | ") + "\n";
        let line = |control: &Control| match control {
            Control::Title(text) | Control::Heading(text) => format!("# {text}\n"),
            Control::Text(text) => words(text) + "\n",
            Control::Table { rows, .. } => rows.iter().map(row).collect(),
            _ => String::new(),
        };
        self.player
            .form()
            .unwrap()
            .controls
            .iter()
            .map(line)
            .collect::<String>()
            .replace('\u{a0}', " ")
    }

    fn assert_says(&self, phrases: &[&str]) {
        let page = self.page();
        phrases
            .iter()
            .for_each(|phrase| assert!(page.contains(phrase), "no “{phrase}” in:\n{page}"));
    }
}

#[test]
fn an_interview_of_format_1_ends_in_its_released_report() {
    let mut you = Candidate::new("interview?record=1&problem=shortener&since=1800000000");
    let facts = Facts::new(Problem::Shortener, 1, versions::rules_of("1").unwrap());
    you.press(&["ask/users", "ask/cloud", "ask/writes", "ask/reads", "ask/size", "ask/failures"]);
    you.clock_s += 300;
    you.press(&["on/estimate"]);
    you.enter("estimate/writes", &Quantity::Writes.working(&facts));
    you.enter("estimate/reads", &(Quantity::Reads.working(&facts) + " / 5"));
    you.enter("estimate/storage", "3 GB/s");
    you.clock_s += 200;
    you.press(&["hand-in", "step/ask", "ask/peak"]);
    you.clock_s += 30;
    // Build a fragile design, and predict its server crash wrongly.
    you.press(&["step/build"]);
    you.player.set_text(FRAGILE);
    you.clock_s += 600;
    you.press(&["on/break", "predict/few"]);
    let fragile = you.watch();
    you.assert_says(&[&format!("[Bad] You predicted under 1%, and {fragile} failed.")]);
    // Mend the design, and predict its database crash rightly.
    you.press(&["on/build"]);
    you.player.set_text(&reference::text(&facts));
    you.clock_s += 120;
    you.press(&["on/break"]);
    let mended = you.watch();
    you.press(&["next/database", "predict/some"]);
    let failover = you.watch();
    you.clock_s += 240;
    you.press(&["step/report"]);

    you.assert_says(&[
        "Useful questions asked: 6 of 12. Good estimates: 1 of 4.",
        "Right predictions: 1 of 4.",
        "[Doubtful] asked after the estimates",
        "fix no requirement: Which cloud provider do we use?",
        "[Doubtful] 5 × too low",
        "[Bad] wrong unit",
        "[Bad] not estimated",
        "machines (you did not ask) | [Good]",
        &format!("Server crash | [Bad] under 1% | {fragile} with the design at that time. "),
        &format!("With your final design: {mended}\n"),
        &format!("Database crash | [Good] 1% to 50% | {failover}. For a while: "),
        "Tenfold load | [Soft] no prediction",
        "Ask | 5 min 30 s",
        "Build | 12 min",
        "In all | 24 min 50 s",
    ]);
    assert_eq!(Candidate::new(&you.link()).page(), you.page(), "the shared report differs");
    testkit::files::assert_approved(
        &interview::REGISTRATION,
        "tests/report.txt",
        &you.page(),
        "whole",
    );
}

#[test]
fn the_picture_takes_clicks_and_drags() {
    let mut you = Candidate::new("interview?t=0");
    let view = View::sized(600.0, 540.0);
    let card = (100.0, 100.0);
    assert_eq!(you.player.gesture(&view, card), Some(Gesture::Click));
    let Ok(Drawn::Command(start)) = you.player.stroke(&view, card, card) else {
        panic!("the card starts nothing")
    };
    you.press(&[&start.key, "step/build"]);
    you.player.set_text(FRAGILE);
    let mut points = (0..30).flat_map(|x| (0..27).map(move |y| (20.0 * x as f32, 20.0 * y as f32)));
    assert!(
        points.any(|point| you.player.gesture(&view, point).is_some()),
        "no part can be dragged"
    );
}

#[test]
fn a_field_warns_of_a_mistake_in_its_unit() {
    let mut you = Candidate::new("interview?problem=feed&step=estimate&asked=users,size,budget");
    you.enter("estimate/reads", "5000");
    you.enter("estimate/storage", "8Tb");
    you.enter("estimate/bandwidth", "70");
    you.assert_says(&[
        "= 5,000/s",
        "gives 1 TB. A small b",
        "70, but the result must be a data rate",
        "lack 4",
    ]);
}

#[test]
fn runs_and_lessons_name_the_part_that_was_overloaded() {
    let mut you = Candidate::new(
        "interview?problem=tickets&variant=23&asked=failures&step=break&trial=database",
    );
    let design = "users: clients -> lb\nlb: balancer -> app\n\
                  app: service machines=4 -> db, pay\n\
                  db: database replicas=1 commit=sync\npay: outside";
    you.player.set_text(design);
    you.press(&["predict/some"]);
    you.watch();
    you.assert_says(&[
        "At the end: “db” is the bottleneck",
        "[Bad] At most 5% of the requests may fail",
    ]);
    assert!(
        !you.page().contains("No confirmed write"),
        "a goal that was not asked for is given away"
    );
    you.press(&["step/report"]);
    you.assert_says(&[
        "scale-out?lesson=reads.1 | “Survives faults” was missed",
        "For comparison, our design",
    ]);
    you.player.set_text(&design.replace("replicas=1", "shards=4"));
    you.assert_says(&["design?lesson=spares.1 | “Survives faults” was missed"]);
    you.player.set_text(&design.replace("machines=4", "machines=1"));
    you.assert_says(&["scale-out?lesson=servers.1 | “Carries the peak” was missed", "% get none"]);
}

#[test]
fn skipping_everything_scores_nothing() {
    let mut you = Candidate::new("interview?t=0");
    you.press(&["start/tickets", "step/report"]);
    you.assert_says(&[
        "asked: 0 of 15. Good estimates: 0 of 4. Decisions that work: 0 of 3. Goals met: 0 of",
        "predictions: 0 of 4",
        "not run",
    ]);
}

#[test]
fn what_is_done_after_the_report_does_not_count_or_is_named() {
    let mut you = Candidate::new("interview?t=0");
    you.press(&["start/shortener", "step/report", "step/ask", "ask/users", "step/estimate"]);
    assert!(you.try_to("estimate/writes", "5/s").is_err());
    you.press(&["step/break"]);
    assert!(you.try_to("predict/most", "").unwrap_err().starts_with("finish the design first"));
    you.player.set_text(FRAGILE);
    you.press(&["predict/most"]);
    assert!(you.try_to("predict/few", "").is_err());
    you.press(&["step/report"]);
    you.assert_says(&[
        "asked: 0 of 15",
        "asked only after the report",
        "predictions: 0 of 4",
        "50% or more, made too late",
        "You changed the design after you had seen this report.",
    ]);
}

#[test]
fn the_interviewer_has_time_for_only_some_questions() {
    let mut you = Candidate::new("interview?problem=chat");
    let answered = Question::ALL
        .iter()
        .filter(|question| you.try_to(&format!("ask/{}", question.key()), "").is_ok())
        .count();
    // Format 1 has 12 useful questions, and time for two more.
    assert_eq!(answered, 14);
    you.press(&["another"]);
    assert!(
        you.link().contains("record=2&problem=chat&variant=2") && !you.link().contains("asked")
    );
}

#[test]
fn true_values_unasked_goals_and_faults_stay_hidden_until_their_time() {
    let facts = latest(Problem::Feed, 1);
    let shown = |you: &mut Candidate| {
        let scene = you.player.scene(&View { parts: Parts::ALL, ..View::sized(802.0, 586.0) });
        let picture = draw::svg::svg(&scene, draw::theme::Theme::Light, "");
        format!("{} {picture} {} {:?}", you.page(), you.player.describe(), you.player.readouts())
            .replace('\u{a0}', " ")
    };
    let mut you = Candidate::new("interview?problem=feed&step=estimate&sheet=reads=1/s");
    for truth in
        Quantity::ALL.map(|quantity| quantity.shown(quantity.truth(&facts)).replace('\u{a0}', " "))
    {
        assert!(!shown(&mut you).contains(&truth), "{truth}");
    }
    you.press(&["step/build"]);
    you.player.set_text(&reference::text(&facts));
    assert!(!shown(&mut you).contains(&format!("{} machines", facts.machines)));
    you.press(&["step/break", "trial/tenfold"]);
    assert_eq!(you.watch(), "0%", "the fault happens without a prediction");
}

#[test]
fn every_step_of_every_problem_can_be_drawn_and_built_with_buttons() {
    for problem in testkit::tier::sample(Problem::ALL) {
        let mut you = Candidate::new(&format!(
            "interview?record=2&problem={}&asked=users,reads,budget,api,keys,dive",
            problem.profile().key
        ));
        let assert_drawn_legibly = |you: &mut Candidate| {
            you.player.seek(you.player.end());
            for (width, height) in
                [(320.0, 240.0), (390.0, 282.0), (620.0, 500.0), (1_240.0, 800.0)]
            {
                assert_legible(
                    &you.player.scene(&View { parts: Parts::ALL, ..View::sized(width, height) }),
                    &you.link(),
                );
            }
        };
        for key in [
            "ask/freshness",
            "step/estimate",
            "hand-in",
            "step/decide",
            "pick/a",
            "next/keys",
            "pick/b",
            "next/dive",
            "pick/c",
            "on/build",
        ] {
            you.press(&[key]);
            assert_drawn_legibly(&mut you);
        }
        let commands = you.player.form().unwrap().commands();
        let add = commands.iter().find(|command| command.key.ends_with("add/service")).unwrap();
        you.press(&[&add.key]);
        assert!(you.player.annotated_text().text.contains("service"));
        you.player.set_text(&reference::text(&latest(problem, 1)));
        you.press(&["step/break", &format!("trial/{}", Trial::Special.key()), "predict/some"]);
        assert_drawn_legibly(&mut you);
        you.press(&["step/report"]);
        assert_drawn_legibly(&mut you);
    }
}

#[test]
fn the_text_names_each_line_that_the_problem_overrules() {
    let mut you = Candidate::new("interview?problem=shortener&step=build");
    let warned = |you: &Candidate| {
        you.player
            .annotated_text()
            .notes
            .iter()
            .map(|note| note.doubt.is_some())
            .collect::<Vec<_>>()
    };
    you.player.set_text(&reference::text(&latest(Problem::Shortener, 1)));
    assert!(!warned(&you).contains(&true));
    you.player.set_text(
        "users: clients rate=1/s -> app\n\
         app: service machines=2 -> db\n\
         db: database\n\
         goal p99 <= 9s",
    );
    assert_eq!(warned(&you), [true, false, false, true]);
}

#[test]
fn a_newer_record_is_refused_whole() {
    let (player, complaints) =
        testkit::steps::open(&interview::REGISTRATION, "problem=chat&record=3&step=report&more=1");
    assert_eq!(complaints.len(), 1);
    assert!(player.link().parts.is_empty());
}

#[test]
fn only_the_first_choice_counts_and_the_link_keeps_it() {
    let mut you = Candidate::new("interview?t=0");
    you.press(&[
        "start/tickets",
        "ask/keys",
        "on/estimate",
        "hand-in",
        "on/decide",
        "decision/dive",
    ]);
    you.assert_says(&["an answer that you lack"]);
    you.press(&["pick/a"]);
    you.watch();
    you.assert_says(&["You did not ask: Do all buyers", "[Bad] "]);
    you.press(&["pick/b"]);
    you.watch();
    you.assert_says(&["[Good] It meets its goals."]);
    assert!(
        !you.player.annotated_text().text.contains("guard"),
        "the editor has another design than the reader's"
    );
    you.clock_s += 90;
    you.press(&["decision/keys", "pick/c", "step/ask"]);
    assert!(you.try_to("ask/dive", "").is_err());
    you.press(&["step/report", "step/decide", "next/api", "pick/b", "step/report"]);
    you.assert_says(&[
        "work: 1 of 3",
        "[Bad] Check, then write",
        "[Good] A seat",
        "too late",
        "Decide | 1 min 30 s",
    ]);
    assert_eq!(Candidate::new(&you.link()).page(), you.page(), "the shared report differs");
}
