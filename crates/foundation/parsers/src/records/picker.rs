//! Makes the final decisions about how an input is read: by the user's choice if there is one, or
//! else by a guess. It records each decision, so that the page can show it as a list of options.
//!
//! A decision is named by its *role*, such as `time` for the field with the time, or `unit`.

use super::filter::Filter;
use super::log::Part;
use super::row::Place;
use super::sample::{Field, Sample};
use explainer::own_data::{Choice, Interpretation, Pick, Text};
use link::shorten;
use std::cell::RefCell;
use std::rc::Rc;

/// How many values of each chosen field are shown.
const PREVIEW_ROWS: usize = 3;
const PREVIEW_LETTERS: usize = 40;
/// How much of a word is shown in its option.
const EXAMPLE_LETTERS: usize = 24;
/// The option for reading no field.
const NO_FIELD: &str = "none";

/// A guess, and what to ask the user if it is doubtful.
pub struct Guess<T> {
    pub value: T,
    pub question: Option<String>,
}

impl<T> Guess<T> {
    pub fn sure(value: T) -> Guess<T> {
        Guess { value, question: None }
    }

    pub(super) fn doubtful(value: T, question: &str) -> Guess<T> {
        Guess { value, question: Some(question.into()) }
    }

    pub fn asking_if(is_doubtful: bool, value: T, question: &str) -> Guess<T> {
        if is_doubtful { Guess::doubtful(value, question) } else { Guess::sure(value) }
    }
}

pub struct Picker {
    /// What the user has chosen.
    choices: Vec<Choice>,
    /// The record of the decisions, which is shared with the paste.
    interpretation: Rc<RefCell<Interpretation>>,
    /// The fields that have been chosen.
    roles: Vec<(&'static str, Place)>,
}

impl Picker {
    /// Begins a new record of decisions. The user is shown the decisions of the last picker of a
    /// text, even if the text is then refused.
    pub fn new(sample: &Sample, text: &Text) -> Picker {
        let format = sample.format_in_words();
        text.interpretation.replace(Interpretation { format, ..Interpretation::default() });
        Picker {
            choices: text.choices.clone(),
            interpretation: text.interpretation.clone(),
            roles: Vec::new(),
        }
    }

    /// Decides among some options, and returns the index of the chosen one.
    pub fn option(
        &mut self,
        role: &'static str,
        options: Vec<String>,
        guess: Guess<usize>,
    ) -> usize {
        let mut pick = Pick { role, options, chosen: guess.value, question: guess.question };
        if let Some(choice) = self.choices.iter().rfind(|choice| choice.role == role) {
            if let Some(index) = find_option(&pick.options, &choice.option) {
                pick.chosen = index;
                pick.question = None;
            } else {
                let unknown = shorten(&choice.option);
                pick.question = Some(format!("There is no “{unknown}” here. What did you mean?"));
            }
        }

        let chosen = pick.chosen;
        self.interpretation.borrow_mut().picks.push(pick);
        chosen
    }

    /// Like `option`, for labels that each have a value. A guess that is not among the values falls
    /// back on the first.
    pub(super) fn choose<T: Copy + PartialEq>(
        &mut self,
        role: &'static str,
        options: &[(&str, T)],
        guess: Guess<T>,
    ) -> T {
        let labels = options.iter().map(|(label, _)| label.to_string()).collect();
        let guessed = options.iter().position(|(_, value)| *value == guess.value).unwrap_or(0);
        let chosen = self.option(role, labels, Guess { value: guessed, question: guess.question });
        let (_, value) = options[chosen];
        value
    }

    /// Decides which field has a role, if any.
    pub fn field<'s>(
        &mut self,
        role: &'static str,
        sample: &'s Sample,
        guess: Guess<Option<&Field>>,
    ) -> Option<&'s Field> {
        let is_guess = |field: &Field| guess.value.is_some_and(|guess| guess.place == field.place);
        let is_offered = |field: &&Field| is_guess(field) || field.filled().next().is_some();
        let offered: Vec<&Field> = sample.fields.iter().filter(is_offered).collect();

        let mut options: Vec<String> = offered.iter().map(|field| option_label(field)).collect();
        let index_of_no_field = options.len();
        options.push(NO_FIELD.into());
        let guessed = offered.iter().position(|field| is_guess(field)).unwrap_or(index_of_no_field);
        let chosen = self.option(role, options, Guess { value: guessed, question: guess.question });
        let field = *offered.get(chosen)?;

        self.roles.push((role, field.place.clone()));
        let first_values = field.values.iter().take(PREVIEW_ROWS);
        let preview = first_values.map(|value| excerpt(value, PREVIEW_LETTERS)).collect();
        self.interpretation.borrow_mut().columns.push((role, preview));
        Some(field)
    }

    /// Decides whether a filter is used, and returns the sample and the filter that result. The
    /// user is told of the filter only if it leaves out some of the first records.
    pub fn filter<'a>(&mut self, sample: &Sample<'a>, filter: Filter) -> (Sample<'a>, Filter) {
        let filtered = sample.filtered(&filter);
        if have_same_records(&filtered, sample) {
            return (filtered, filter);
        }

        let options = vec![filter.label(), Filter::All.label()];
        let is_filter_used = self.option("rows", options, Guess::sure(0)) == 0;
        if is_filter_used {
            (filtered, filter)
        } else {
            (sample.filtered(&Filter::All), Filter::All)
        }
    }

    /// The fields that have been chosen so far, for `Records::new`.
    pub fn roles(&self) -> Vec<(&'static str, Place)> {
        self.roles.clone()
    }
}

/// The index of the option that the user means. On the command line, “2”, “column 2” and
/// “timestamp” are each enough to choose “column 2 (timestamp)”.
fn find_option(options: &[String], wanted: &str) -> Option<usize> {
    let matches_in_part = |option: &String| {
        let parts = option.strip_suffix(')').and_then(|rest| rest.split_once(" ("));
        let (place, name) = parts.unwrap_or((option, option));
        wanted == place || wanted == name || wanted == place.trim_start_matches("column ")
    };
    let exact = options.iter().position(|option| option == wanted);
    exact.or_else(|| options.iter().position(matches_in_part))
}

/// A label such as “word 3” says little, so it gets an example.
fn option_label(field: &Field) -> String {
    match (&field.place, field.filled().next()) {
        (Place::Part(Part::Word(_)), Some(example)) => {
            format!("{} ({})", field.label, excerpt(example, EXAMPLE_LETTERS))
        }
        _ => field.label.clone(),
    }
}

fn have_same_records(left: &Sample, right: &Sample) -> bool {
    let left_values = left.fields.iter().map(|field| &field.values);
    let right_values = right.fields.iter().map(|field| &field.values);
    left.texts == right.texts && left_values.eq(right_values)
}

/// The first letters of a text, without control characters, and “…” if there are more.
fn excerpt(text: &str, most_letters: usize) -> String {
    let printable = |letter: char| if letter.is_control() { ' ' } else { letter };
    let mut excerpt: String = text.chars().take(most_letters).map(printable).collect();
    if text.chars().nth(most_letters).is_some() {
        excerpt.push('…');
    }
    excerpt
}
