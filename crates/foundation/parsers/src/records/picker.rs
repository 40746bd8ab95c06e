//! Settles what each role is read from: the user's choice if there is one, or else the guess. Keeps
//! the record of these decisions that the user is shown.

use super::filter::Filter;
use super::row::Place;
use super::sample::{Field, Sample};
use explainer::own_data::{Choice, Interpretation, Pick, Text};
use link::shorten;
use std::cell::RefCell;
use std::rc::Rc;

/// How many records are shown.
const SHOWN_ROWS: usize = 3;
const NONE: &str = "none";

/// A guess, and what to ask the user if it is doubtful.
pub struct Guess<T> {
    pub value: T,
    pub question: Option<String>,
}

impl<T> Guess<T> {
    pub fn sure(value: T) -> Guess<T> {
        Guess { value, question: None }
    }

    pub fn asking_if(is_doubtful: bool, value: T, question: &str) -> Guess<T> {
        Guess { value, question: is_doubtful.then(|| question.into()) }
    }
}

pub struct Picker {
    choices: Vec<Choice>,
    shown: Rc<RefCell<Interpretation>>,
    roles: Vec<(&'static str, Place)>,
}

impl Picker {
    /// The user is shown the decisions of the last picker of a text, even if the text is then
    /// refused.
    pub fn new(sample: &Sample, text: &Text) -> Picker {
        let shown =
            Interpretation { format: sample.format_in_words(), ..Interpretation::default() };
        text.interpretation.replace(shown);
        Picker {
            choices: text.choices.clone(),
            shown: text.interpretation.clone(),
            roles: Vec::new(),
        }
    }

    /// Settles which of some options a role has, and returns its index.
    pub fn option(
        &mut self,
        role: &'static str,
        options: Vec<String>,
        guess: Guess<usize>,
    ) -> usize {
        let mut pick = Pick { role, options, chosen: guess.value, question: guess.question };
        if let Some(choice) = self.choices.iter().rfind(|choice| choice.role == role) {
            // From a shell, “2” and “timestamp” are enough to choose “column 2 (timestamp)”.
            let is_meant = |option: &String| {
                let (place, name) = option
                    .strip_suffix(')')
                    .and_then(|it| it.split_once(" ("))
                    .unwrap_or((option, option));
                [place, name, place.trim_start_matches("column ")].contains(&choice.option.as_str())
            };
            let exact = pick.options.iter().position(|option| *option == choice.option);
            match exact.or_else(|| pick.options.iter().position(is_meant)) {
                Some(chosen) => (pick.chosen, pick.question) = (chosen, None),
                None => {
                    pick.question = Some(format!(
                        "There is no “{}” here. What did you mean?",
                        shorten(&choice.option)
                    ))
                }
            }
        }
        let chosen = pick.chosen;
        self.shown.borrow_mut().picks.push(pick);
        chosen
    }

    /// Settles the field of a role.
    pub fn field<'s>(
        &mut self,
        role: &'static str,
        sample: &'s Sample,
        guess: Guess<Option<&Field>>,
    ) -> Option<&'s Field> {
        let is_guess = |field: &Field| guess.value.is_some_and(|guess| guess.place == field.place);
        let offered: Vec<&Field> = sample
            .fields
            .iter()
            .filter(|it| is_guess(it) || it.filled().next().is_some())
            .collect();
        let label = |field: &&Field| match (&field.place, field.filled().next()) {
            (Place::Part(super::Part::Word(_)), Some(example)) => {
                format!("{} ({})", field.label, brief(example, 24))
            }
            _ => field.label.clone(),
        };
        let options = offered.iter().map(label).chain([NONE.into()]).collect();
        let guessed = offered.iter().position(|field| is_guess(field)).unwrap_or(offered.len());
        let field = *offered.get(self.option(
            role,
            options,
            Guess { value: guessed, question: guess.question },
        ))?;
        self.roles.push((role, field.place.clone()));
        self.shown.borrow_mut().columns.push((
            role,
            field.values.iter().take(SHOWN_ROWS).map(|value| brief(value, 40)).collect(),
        ));
        Some(field)
    }

    /// Settles whether a filter is used. The user is told of it only if it leaves out some of the
    /// first records.
    pub fn filter<'a>(&mut self, sample: &Sample<'a>, filter: Filter) -> (Sample<'a>, Filter) {
        let kept = sample.filtered(&filter);
        let is_same = kept.texts == sample.texts
            && kept
                .fields
                .iter()
                .map(|it| &it.values)
                .eq(sample.fields.iter().map(|it| &it.values));
        if is_same
            || self.option("rows", vec![filter.label(), Filter::All.label()], Guess::sure(0)) == 0
        {
            return (kept, filter);
        }
        (sample.filtered(&Filter::All), Filter::All)
    }

    /// The fields that are settled so far, for `Records::new`.
    pub fn roles(&self) -> Vec<(&'static str, Place)> {
        self.roles.clone()
    }
}

fn brief(text: &str, most: usize) -> String {
    let shown = text.chars().take(most).map(|c| if c.is_control() { ' ' } else { c });
    shown.chain(text.chars().nth(most).map(|_| '…')).collect()
}
