//! What a reader may change in a step, and the run with those changes.

use super::{SheetNumber, Stops};
use crate::{ActionButton, Kind, Player, SettingSpec};
use draw::scene::Scene;
use link::Link;
use sim::Micros;

/// After an action, a step plays for at most this many seconds of watching, unless it has the line
/// `After an action`.
pub(crate) const PLAYS_SECONDS: u64 = 8;

/// A line such as ``- Control: `rate=1..8` Requests a second``.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Control {
    /// A setting, perhaps with its range or its choices; an action, perhaps with `Stops` or a gap;
    /// a number of a sheet; or `HANDLES`.
    pub target: String,
    /// May be empty. The control takes the colour of the first thing that its label points at.
    pub label: String,
}

/// A control, as a run understands it.
#[derive(Debug, PartialEq)]
pub enum Input<'a> {
    /// The setting with this index in the schema. `spec` has the control's own range.
    Slider {
        index: usize,
        spec: SettingSpec,
    },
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
    Button {
        action: &'a str,
    },
    Stops(Stops<'a>),
    /// `SheetNumber::find` makes the slider, because its values depend on the run.
    SheetNumber {
        name: &'a str,
    },
    /// A field for the last argument of an action, which is written `search(_)`. `start` is all
    /// before the gap.
    Text {
        start: &'a str,
    },
    /// A list of what the picture's handles do, for keyboards.
    Handles,
}

impl Control {
    pub const HANDLES: &str = "handles";
    /// Stands before the name of a sheet's number.
    pub const SHEET: &str = "sheet:";

    /// Why the control does not fit a run.
    pub fn error(&self, run: &dyn Player) -> Option<String> {
        match self.input(run.schema()) {
            Err(why) => Some(why),
            Ok(Input::Handles) => None,
            Ok(Input::SheetNumber { name }) => SheetNumber::find(run, name).err(),
            Ok(Input::Stops(_)) if self.label.is_empty() => {
                Some("write the slider’s label after it".into())
            }
            Ok(Input::Stops(stops)) => {
                (0..=stops.last()).find_map(|it| run.action_syntax_error(&stops.action(it)))
            }
            Ok(Input::Text { .. }) if self.label.is_empty() => {
                Some("write the field’s label after it".into())
            }
            Ok(Input::Text { start }) => run.action_syntax_error(&with_typed(start, "1")),
            Ok(Input::Button { action }) => match run.action_syntax_error(action) {
                Some(why) => Some(format!("it is no setting, and as an action, {why}")),
                None if self.label.is_empty() => Some("write the button’s label after it".into()),
                None => None,
            },
            Ok(
                ref input @ (Input::Slider { index, spec }
                | Input::Choice { index, spec, .. }
                | Input::Toggle { index, spec, .. }),
            ) => {
                let value = spec.write(run.setting_value(index));
                (!input.can_set(spec.key, &value))
                    .then(|| format!("it must include the run’s own value, {value}"))
            }
        }
    }

    pub fn input(&self, schema: &[SettingSpec]) -> Result<Input<'_>, String> {
        if self.target == Control::HANDLES {
            return Ok(Input::Handles);
        }
        if let Some(name) = self.target.strip_prefix(Control::SHEET) {
            return Ok(Input::SheetNumber { name: name.trim() });
        }
        if let Some(start) =
            self.target.strip_suffix("_)").filter(|start| start.ends_with(['(', ',']))
        {
            return Ok(Input::Text { start });
        }
        if let Some(stops) = Stops::read(&self.target) {
            return stops.map(Input::Stops);
        }
        let (key, values) = setting_in(&self.target).unwrap_or((&self.target, ""));
        let Some((index, &spec)) = schema.iter().enumerate().find(|(_, spec)| spec.key == key)
        else {
            return match values {
                "" => Ok(Input::Button { action: &self.target }),
                _ => Err(format!("there is no setting called “{}” here", link::shorten(key))),
            };
        };
        // After a colon, a bar belongs to the label of a choice.
        if values.contains('|') && !values.contains(':') {
            if values.split('|').count() != self.label.split('|').count() {
                return Err("write a label for each value after it, with | between them".into());
            }
            let option = |(value, label): (&str, &str)| {
                Ok((read_option(&spec, value)?.0, label.trim().into()))
            };
            let options: Result<_, String> =
                values.split('|').zip(self.label.split('|')).map(option).collect();
            return Ok(Input::Toggle { index, spec, options: options? });
        }
        let (least, most) = spec.range();
        match spec.kind {
            Kind::Choice(_) if values.is_empty() => Ok(Input::Choice {
                index,
                spec,
                options: (least..=most).map(|it| (it, spec.show(it))).collect(),
            }),
            Kind::Number { .. } if values.is_empty() => Ok(Input::Slider { index, spec }),
            Kind::Number { unit, measure, .. } if !values.contains(',') => {
                let end = |text: &str| spec.read(text.trim()).ok();
                let ends = values.split_once("..").and_then(|(min, max)| end(min).zip(end(max)));
                let (min, max) = ends
                    .filter(|(min, max)| min < max)
                    .ok_or(format!("write a range within {least}..{most}"))?;
                let kind = Kind::linear(min, max).with_unit(unit).measuring(measure);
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

impl Input<'_> {
    /// Whether the control can give the setting `key` this value.
    pub fn can_set(&self, key: &str, value: &str) -> bool {
        match self {
            Input::Slider { spec, .. } => spec.key == key && spec.read(value).is_ok(),
            Input::Choice { spec, options, .. } | Input::Toggle { spec, options, .. } => {
                spec.key == key
                    && spec
                        .read(value)
                        .is_ok_and(|it| options.iter().any(|(offered, _)| *offered == it))
            }
            Input::Button { .. }
            | Input::Handles
            | Input::Stops(_)
            | Input::SheetNumber { .. }
            | Input::Text { .. } => false,
        }
    }
}

/// The option to which an `Input::Toggle` leads from a value.
pub fn option_after(options: &[(i64, String)], value: i64) -> Option<&(i64, String)> {
    options.iter().skip_while(|(known, _)| *known != value).nth(1).or(options.first())
}

/// The action of an `Input::Text`. Whatever the reader has typed is one argument.
pub fn with_typed(start: &str, typed: &str) -> String {
    format!("{start}{})", link::encode(typed.trim()))
}

/// Splits `burst=9`. `None` for an action, which may have `=` between its brackets.
pub fn setting_in(text: &str) -> Option<(&str, &str)> {
    text.split_once('=')
        .filter(|(key, _)| !key.contains('('))
        .map(|(key, value)| (key.trim(), value.trim()))
}

/// What the handles of a picture do now. Each label names its thing.
pub fn handles(player: &dyn Player, scene: &Scene) -> Vec<ActionButton> {
    let mut all: Vec<ActionButton> = Vec::new();
    for mut offer in player.action_buttons() {
        let Some((_, handle)) = scene.hits().find(|(_, hit)| hit.act.as_ref() == Some(&offer.act))
        else {
            continue;
        };
        if all.iter().all(|known| known.act != offer.act) {
            // An offer about a thing may say only “Deliver it”, but its handle names the thing.
            if offer.subject.is_some() {
                offer.label = handle.label.clone();
            }
            all.push(offer);
        }
    }
    all
}

/// A step's run with the reader's changes.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempt {
    pub link: Link,
    /// The moment at which it comes to rest, and a task is judged.
    pub until: Micros,
}

impl Attempt {
    pub fn new(link: Link, until: Micros) -> Attempt {
        Attempt { until: until.max(link.at.unwrap_or(0)), link }
    }

    pub fn set(&mut self, key: &str, value: &str) {
        self.link.parts.retain(|(known, _)| known != key);
        self.link.parts.push((key.into(), value.into()));
    }

    /// The reader's action must come after those of the step, or it would take them out of the run.
    pub fn earliest_action(&self) -> Micros {
        self.link.actions.last().map_or(0, |(at, _)| *at)
    }

    /// Notes the action that `player` has just done. `plays` is `Step::after_action`.
    pub fn acted(&mut self, player: &dyn Player, action: &str, plays: Option<Micros>) {
        let now = player.now();
        let rests = plays
            .map_or(player.settled_at().min(now + PLAYS_SECONDS * player.meta().pace), |plays| {
                now + plays
            });
        self.link.actions.push((now, action.into()));
        self.until = self.until.max(rests).min(player.end());
    }

    /// The link that opens the run at a moment.
    pub fn link_at(&self, at: Micros) -> Link {
        Link { at: Some(at), ..self.link.clone() }
    }
}
