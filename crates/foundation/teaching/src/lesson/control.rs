//! The controls with which a reader changes the simulation of a lesson's step, and the run with
//! those changes.
//!
//! A lesson's file describes a [`Control`] in text. [`Control::input`] interprets its target, given
//! the topic's settings:
//!
//! | target | [`Input`] |
//! | --- | --- |
//! | `rate`, `rate=1..8` | `Slider` |
//! | `algorithm`, `algorithm=gcra,fixed-window:Window` | `Choice` |
//! | `r=2\|3` | `Toggle` |
//! | `burst(8)` | `Button` |
//! | `set(users,_)=100k,*1M,10M` | `Stops` |
//! | `search(_)` | `Text` |
//! | `sheet:daily users` | `SheetNumber` |
//! | `handles` | `Handles` |

use super::{SheetNumber, Stops};
use draw::scene::Scene;
use explainer::player::Stop;
use explainer::{ActionButton, Entry, Kind, PlainPlayer, Player, SettingSpec};
use link::Link;
use sim::Micros;

/// After an action, a step plays for at most this many seconds of playback, unless it has the line
/// `After an action`.
pub(crate) const PLAYS_SECONDS: u64 = 8;

/// A line such as ``- Control: `rate=1..8` Requests a second``.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Control {
    /// What the control changes. The table at the top of this file lists the forms.
    pub target: String,
    /// May be empty. If it links to objects in the picture, the control takes the colour of the
    /// first one.
    pub label: String,
}

/// The widget that a control's target describes. `index` is a setting's index in the topic's
/// schema.
#[derive(Debug, PartialEq)]
pub enum Input<'a> {
    /// A slider for a numeric setting. `spec` has the control's range, which may be narrower than
    /// the setting's.
    Slider { index: usize, spec: SettingSpec },
    /// A choice among some values of a setting.
    Choice {
        index: usize,
        spec: SettingSpec,
        /// Each value with its label.
        options: Vec<(i64, String)>,
    },
    /// One button that gives a setting each of some values in turn, and plays the step with it.
    Toggle {
        index: usize,
        spec: SettingSpec,
        /// Each value with the label of the button that leads to it.
        options: Vec<(i64, String)>,
    },
    /// A button that performs an action.
    Button { action: &'a str },
    /// A slider that chooses the last argument of an action.
    Stops(Stops<'a>),
    /// A slider for a number in a calculator's text. `SheetNumber::find` computes its values, which
    /// depend on the run.
    SheetNumber { name: &'a str },
    /// A text field for the last argument of an action. For `search(_)`, `start` is `search(`.
    Text { start: &'a str },
    /// A list of the actions that a click in the picture can trigger, for keyboard users.
    Handles,
}

impl Control {
    pub const HANDLES: &str = "handles";
    /// The prefix of a target that names a number in a calculator's text.
    pub const SHEET: &str = "sheet:";

    /// Why the control does not fit a run. `None` if it does.
    pub fn error(&self, run: &dyn PlainPlayer) -> Option<String> {
        let input = match self.input(run.schema()) {
            Ok(input) => input,
            Err(why) => return Some(why),
        };
        let lacks_label = self.label.is_empty();
        match &input {
            Input::Handles => None,
            Input::SheetNumber { name } => SheetNumber::find(run.extras()?, name).err(),
            Input::Stops(_) if lacks_label => Some("write the slider’s label after it".into()),
            Input::Stops(stops) => (0..=stops.last())
                .find_map(|position| run.action_syntax_error(&stops.action(position))),
            Input::Text { .. } if lacks_label => Some("write the field’s label after it".into()),
            // Any argument will do to check the rest of the action.
            Input::Text { start } => run.action_syntax_error(&with_typed(start, "1")),
            Input::Button { action } => match run.action_syntax_error(action) {
                Some(why) => Some(format!("it is no setting, and as an action, {why}")),
                None if lacks_label => Some("write the button’s label after it".into()),
                None => None,
            },
            Input::Slider { index, spec }
            | Input::Choice { index, spec, .. }
            | Input::Toggle { index, spec, .. } => {
                let value = spec.write(run.setting_value(*index));
                if input.can_set(spec.key, &value) {
                    None
                } else {
                    Some(format!("it must include the run’s own value, {value}"))
                }
            }
        }
    }

    /// Interprets the control's target for a topic with these settings.
    pub fn input(&self, schema: &[SettingSpec]) -> Result<Input<'_>, String> {
        if self.target == Control::HANDLES {
            return Ok(Input::Handles);
        }
        if let Some(name) = self.target.strip_prefix(Control::SHEET) {
            return Ok(Input::SheetNumber { name: name.trim() });
        }
        if let Some(start) = self.target.strip_suffix("_)")
            && start.ends_with(['(', ','])
        {
            return Ok(Input::Text { start });
        }
        if let Some(stops) = Stops::read(&self.target) {
            return stops.map(Input::Stops);
        }

        let (key, values) = setting_in(&self.target).unwrap_or((&self.target, ""));
        match schema.iter().enumerate().find(|(_, spec)| spec.key == key) {
            Some((index, spec)) => self.setting_input(index, *spec, values),
            None if values.is_empty() => Ok(Input::Button { action: &self.target }),
            None => Err(format!("there is no setting called “{}” here", link::shorten(key))),
        }
    }

    /// The widget for a setting. `values` is the target's text after `=`, and may be empty.
    fn setting_input(
        &self,
        index: usize,
        spec: SettingSpec,
        values: &str,
    ) -> Result<Input<'_>, String> {
        // After a colon, a bar belongs to the label of a choice.
        let is_toggle = values.contains('|') && !values.contains(':');
        if is_toggle {
            let options = read_toggle_options(&spec, values, &self.label)?;
            return Ok(Input::Toggle { index, spec, options });
        }

        match spec.kind {
            Kind::Choice(_) if values.is_empty() => {
                let (first, last) = spec.range();
                let options = (first..=last).map(|value| (value, spec.show(value))).collect();
                Ok(Input::Choice { index, spec, options })
            }
            Kind::Number { .. } if values.is_empty() => Ok(Input::Slider { index, spec }),
            Kind::Number { unit, measure, .. } if !values.contains(',') => {
                let Some((min, max)) = read_range(&spec, values) else {
                    let (least, most) = spec.range();
                    return Err(format!(
                        "write a range within {}..{}",
                        spec.write(least),
                        spec.write(most)
                    ));
                };
                // A linear slider stops only at whole numbers.
                let kind = Kind::Number { min, max, log: min % spec.scale() != 0, unit, measure };
                Ok(Input::Slider { index, spec: SettingSpec { kind, ..spec } })
            }
            _ => {
                let options = values.split(',').map(|text| read_option(&spec, text));
                Ok(Input::Choice { index, spec, options: options.collect::<Result<_, _>>()? })
            }
        }
    }
}

/// Reads `promise:Off`, or `promise`, which keeps the setting's own label for that value.
fn read_option(spec: &SettingSpec, text: &str) -> Result<(i64, String), String> {
    let (word, label) = text.split_once(':').unwrap_or((text, ""));
    let value = spec.read(word.trim()).map_err(|(_, why)| why)?;
    let label = label.trim();
    Ok((value, if label.is_empty() { spec.show(value) } else { label.into() }))
}

/// Pairs values such as `2|3` with labels such as `Wait for 2 | Wait for 3`.
fn read_toggle_options(
    spec: &SettingSpec,
    values: &str,
    labels: &str,
) -> Result<Vec<(i64, String)>, String> {
    if values.split('|').count() != labels.split('|').count() {
        return Err("write a label for each value after it, with | between them".into());
    }
    let mut options = Vec::new();
    for (text, label) in values.split('|').zip(labels.split('|')) {
        let (value, _usual_label) = read_option(spec, text)?;
        options.push((value, label.trim().into()));
    }
    Ok(options)
}

/// Reads `1..8`. `None` unless both ends are values of the setting, and the first is lower.
fn read_range(spec: &SettingSpec, text: &str) -> Option<(i64, i64)> {
    let (min, max) = text.split_once("..")?;
    let min = spec.read(min.trim()).ok()?;
    let max = spec.read(max.trim()).ok()?;
    (min < max).then_some((min, max))
}

impl Input<'_> {
    /// Whether the control can give the setting `key` this value.
    pub fn can_set(&self, key: &str, value: &str) -> bool {
        match self {
            Input::Slider { spec, .. } => spec.key == key && spec.read(value).is_ok(),
            Input::Choice { spec, options, .. } | Input::Toggle { spec, options, .. } => {
                let is_option = |wanted| options.iter().any(|(option, _)| *option == wanted);
                spec.key == key && spec.read(value).is_ok_and(is_option)
            }
            Input::Button { .. }
            | Input::Handles
            | Input::Stops(_)
            | Input::SheetNumber { .. }
            | Input::Text { .. } => false,
        }
    }
}

/// The option to which an `Input::Toggle` leads from a value. After the last one, it starts again.
pub fn option_after(options: &[(i64, String)], value: i64) -> Option<&(i64, String)> {
    let mut from_current = options.iter().skip_while(|(option, _)| *option != value);
    from_current.nth(1).or(options.first())
}

/// The action of an `Input::Text`. Whatever the reader has typed is one argument.
pub fn with_typed(start: &str, typed: &str) -> String {
    format!("{start}{})", link::encode(typed.trim()))
}

/// Splits `burst=9` into its key and value. `None` for an action, which may have `=` between its
/// brackets.
pub fn setting_in(text: &str) -> Option<(&str, &str)> {
    let (key, value) = text.split_once('=')?;
    if key.contains('(') { None } else { Some((key.trim(), value.trim())) }
}

/// A button for each action that a *handle*, a clickable area of the scene, can trigger now. Each
/// label names the object that is affected.
pub fn handles(player: &dyn PlainPlayer, scene: &Scene) -> Vec<ActionButton> {
    let mut buttons: Vec<ActionButton> = Vec::new();
    for mut button in player.action_buttons() {
        let handle = scene.hits().find(|(_, hit)| hit.act.as_ref() == Some(&button.act));
        let Some((_, handle)) = handle else { continue };
        if buttons.iter().any(|earlier| earlier.act == button.act) {
            continue;
        }

        // The button of a selected object may say only “Deliver it”, but its handle names the
        // object.
        if button.subject.is_some() {
            button.label = handle.label.clone();
        }
        buttons.push(button);
    }
    buttons
}

/// A step's run with the reader's changes.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempt {
    pub link: Link,
    /// The simulated time at which playback stops, and a task is judged.
    pub until: Micros,
    /// Whether the changes are those of the step's guess, and not the reader's own.
    pub is_guess: bool,
    /// What each of the reader's actions has replaced, for Undo. The latest is last.
    pub presses: Vec<Press>,
}

/// How a step was before the reader pressed one of its buttons.
#[derive(Clone, Debug, PartialEq)]
pub struct Press {
    pub actions: Vec<(Micros, String)>,
    pub until: Micros,
    pub shown_at: Micros,
    pub shown_stop: Option<Stop>,
}

impl Attempt {
    pub fn new(link: Link, until: Micros) -> Attempt {
        Attempt {
            until: until.max(link.at.unwrap_or(0)),
            link,
            is_guess: false,
            presses: Vec::new(),
        }
    }

    /// Gives the link's parameter `key`, such as a setting, a new value.
    pub fn set(&mut self, key: &str, value: &str) {
        self.link.parts.retain(|(old_key, _)| old_key != key);
        self.link.parts.push((key.into(), value.into()));
    }

    /// The earliest time at which the reader can act. An action removes all later ones from a run,
    /// so it must not come before the step's own actions.
    pub fn earliest_action(&self) -> Micros {
        self.link.actions.last().map_or(0, |(at, _)| *at)
    }

    /// Records the action that `player` has just performed, and extends the playback to show its
    /// effect. `play_time` is `Step::after_action`.
    pub fn acted(&mut self, player: &dyn PlainPlayer, action: &str, play_time: Option<Micros>) {
        let now = player.now();
        let stop = match play_time {
            Some(play_time) => now + play_time,
            None => player.settled_at().min(now + PLAYS_SECONDS * player.meta().pace),
        };
        self.link.actions.push((now, action.into()));
        self.until = self.until.max(stop).min(player.end());
    }

    /// The link that opens the run at a moment.
    pub fn link_at(&self, at: Micros) -> Link {
        Link { at: Some(at), ..self.link.clone() }
    }

    /// Simulates the run up to the time at which its playback stops.
    pub(crate) fn open_at_end(&self, entry: &Entry) -> Box<dyn Player> {
        let (player, _complaints) = (entry.open)(&self.link_at(self.until));
        player
    }
}
