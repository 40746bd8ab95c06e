//! A form as plain data, with which the user builds something, such as a system design, or answers
//! questions.
//!
//! A topic that has a form implements [`Workbench`]. It describes its [`Form`] as a list of
//! [`Control`]s, which the page shows in the first tab of the side column. When the user presses a
//! button or edits a field, the page sends a [`Command`] back. The topic applies it to its data,
//! and returns an [`Effect`] that says what the page should do next.

use crate::{Explainer, View};
use draw::scene::Subject;

/// Describes a topic's form, and carries out its commands. Name the implementation in
/// `Explainer::WORKBENCH`.
pub trait Workbench<E: Explainer> {
    /// One word, for the tab.
    fn label(&self) -> &'static str;
    /// The current form. The page asks again after each command, and twice a second while the run
    /// plays. `follow` is the object that the user has selected in the picture.
    fn form(&self, world: &E, view_cache: &E::ViewCache, follow: Option<Subject>) -> Form;
    /// Carries a command out. `context.data` is a copy, which is kept only if the result is `Ok`.
    /// An error tells the user what to do instead. If the data's encoding in a link has changed,
    /// the run is computed anew, and Undo brings the old data back.
    fn command(&self, context: CommandContext<E>, command: &Command) -> Result<Effect, String>;
    /// The command for a `Tool` with this key that the reader has dragged to a point of the
    /// picture.
    fn dropped(&self, _world: &E, _view: &View, _key: &str, _point: (f32, f32)) -> Option<Command> {
        None
    }
    /// Spends a few milliseconds on results that need many runs. Returns `false` if no work was
    /// left.
    fn work(&self, _world: &E, _view_cache: &mut E::ViewCache) -> bool {
        false
    }
}

/// What a command can read and change.
pub struct CommandContext<'a, E: Explainer> {
    pub world: &'a E,
    /// The object that the user has selected in the picture.
    pub follow: Option<Subject>,
    pub data: &'a mut E::Data,
    /// State that is not worth storing in a link, such as open sections and work in progress. It
    /// outlives changes of the data.
    pub view_cache: &'a mut E::ViewCache,
}

/// What the user has done with one control of the form.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Command {
    /// The `key` of the control, such as `add/cache`.
    pub key: String,
    /// The text of a field, the value of the chosen option, `on` or `off` for a tick box. Empty for
    /// a button.
    pub value: String,
    /// The reader's clock, in seconds since 1970. Only a form with a `Control::Clock` has a use for
    /// it.
    pub clock_s: u64,
}

impl Command {
    pub fn new(key: &str, value: &str) -> Command {
        Command { key: key.into(), value: value.into(), clock_s: 0 }
    }
}

/// What the page does after a command. By default: nothing more.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Effect {
    pub select: Select,
    /// Replaces the run's actions, and plays it from its start. They are written as after `do=` in
    /// a link, such as `2s:crash(db)`, and may be empty. Without this, a change of the data drops
    /// all actions.
    pub play: Option<String>,
    pub reveal: Reveal,
}

/// What the page scrolls to, if it is out of sight.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Reveal {
    #[default]
    Nothing,
    Picture,
    /// `Board::options`, which also get the focus.
    Options,
}

/// Which object of the picture is selected after a command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Select {
    #[default]
    Same,
    Nothing,
    Subject(Subject),
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Form {
    pub room: Room,
    pub controls: Vec<Control>,
    pub board: Option<Board>,
}

/// Makes the picture a drawing board, which the reader can pan and zoom (`View::camera`).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Board {
    pub palette: Vec<Tool>,
    /// The controls of the selected object. They open beside it.
    pub options: Vec<Control>,
    /// The key of the command that removes the selected object.
    pub removal: Option<String>,
}

/// A button that adds an object to a [`Board`]. It can also be dragged into the picture.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Tool {
    pub key: String,
    pub label: &'static str,
    pub help: &'static str,
    /// An SVG path of lines, in a square of 24 by 24 units.
    pub icon: &'static str,
}

/// How much space the form gets on the page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Room {
    /// A column of about 420 px. On a phone, it is below the picture.
    #[default]
    Beside,
    /// The form matters more than the picture: it has about 620 px, and on a phone it comes first.
    /// Only such a form is printed.
    Leading,
}

/// One element of a form. The page rebuilds a control whenever it has changed, so keep changing
/// numbers out of controls that take input.
#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Control {
    /// The name of the form's present page. When it changes, the form scrolls to its top.
    Title(String),
    Heading(String),
    Text(Words),
    /// A row that wraps.
    Buttons(Vec<Button>),
    /// Buttons below each other, for long labels such as questions.
    Menu(Vec<Button>),
    /// Fields and lists with their labels above them, two or three in a row.
    Inputs(Vec<Input>),
    /// Tick boxes under one label. Each box is a `Button`, which is ticked if its style is
    /// `Style::Pressed`.
    Ticks(String, Vec<Button>),
    Table {
        head: Vec<String>,
        rows: Vec<Vec<Cell>>,
    },
    /// Links within the site, each with its text and its URL fragment.
    Links(Vec<(String, String)>),
    Progress {
        label: String,
        percent: u8,
    },
    /// Counts down to `ends_s`, a time on the clock of `Command::clock_s`, and then shows the
    /// overtime.
    Clock {
        ends_s: u64,
    },
    /// The buttons “Print” and “Share”.
    PrintAndShare,
}

/// A text with its style.
#[derive(Clone, Debug, Default, PartialEq, Hash)]
pub struct Words {
    pub text: String,
    pub text_style: TextStyle,
}

/// The page puts a sign before `Good`, `Doubtful` and `Bad`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum TextStyle {
    #[default]
    Plain,
    Soft,
    Strong,
    Good,
    Doubtful,
    Bad,
    /// Fixed width, with its line breaks.
    Code,
}

impl TextStyle {
    pub fn words(self, text: &str) -> Words {
        Words { text: text.into(), text_style: self }
    }

    /// A paragraph in this style.
    pub fn text(self, text: &str) -> Control {
        Control::Text(self.words(text))
    }

    pub fn cell(self, text: &str) -> Cell {
        Cell::Words(self.words(text))
    }
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Button {
    pub key: String,
    pub label: String,
    pub style: Style,
}

/// How a button looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Style {
    Plain,
    /// The usual next step. A form has at most one.
    Primary,
    /// A switch that is on, or the chosen one of several.
    Pressed,
    /// A switch that is off.
    Released,
}

impl Button {
    pub fn new(key: &str, label: &str) -> Button {
        Button { key: key.into(), label: label.into(), style: Style::Plain }
    }

    pub fn primary(self) -> Button {
        Button { style: Style::Primary, ..self }
    }

    pub fn switch(self, is_on: bool) -> Button {
        Button { style: if is_on { Style::Pressed } else { Style::Released }, ..self }
    }

    fn press_command(&self) -> Command {
        Command::new(&self.key, "")
    }

    /// The command that switches a tick box to its other state.
    fn toggle_command(&self) -> Command {
        let new_state = if self.style == Style::Pressed { "off" } else { "on" };
        Command::new(&self.key, new_state)
    }
}

/// A text field or a drop-down list. A field sends its command when the user presses Enter or
/// leaves it. If the command is refused, the field keeps what was typed.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Input {
    pub key: String,
    pub label: String,
    pub value: String,
    /// The entries of a drop-down list, each with its value and its label. Without options, the
    /// input is a text field.
    pub options: Vec<(String, String)>,
    /// A few words below the input.
    pub hint: String,
}

impl Input {
    pub fn field(key: &str, label: &str, value: &str) -> Input {
        Input {
            key: key.into(),
            label: label.into(),
            value: value.into(),
            options: Vec::new(),
            hint: String::new(),
        }
    }

    /// A command for each option of a list, or one with the present text of a field.
    fn commands(&self) -> Vec<Command> {
        if self.options.is_empty() {
            return vec![Command::new(&self.key, &self.value)];
        }
        self.options.iter().map(|(value, _)| Command::new(&self.key, value)).collect()
    }
}

/// A cell of a `Control::Table`.
#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Cell {
    Words(Words),
    Button(Button),
    /// Links within the site, each with its text and its URL fragment.
    Links(Vec<(String, String)>),
}

impl Cell {
    fn button(&self) -> Option<&Button> {
        match self {
            Cell::Button(button) => Some(button),
            Cell::Words(_) | Cell::Links(_) => None,
        }
    }
}

impl Control {
    /// A command for each button, tick box and option, and for each field with its present text.
    pub fn commands(&self) -> Vec<Command> {
        match self {
            Control::Buttons(buttons) | Control::Menu(buttons) => {
                buttons.iter().map(Button::press_command).collect()
            }
            Control::Ticks(_, boxes) => boxes.iter().map(Button::toggle_command).collect(),
            Control::Inputs(inputs) => inputs.iter().flat_map(Input::commands).collect(),
            Control::Table { rows, .. } => {
                let buttons = rows.iter().flatten().filter_map(Cell::button);
                buttons.map(Button::press_command).collect()
            }
            _ => Vec::new(),
        }
    }
}

impl Form {
    /// The form's own controls, followed by the controls of the board's selected object.
    fn all_controls(&self) -> impl Iterator<Item = &Control> {
        let board_options = self.board.iter().flat_map(|board| &board.options);
        self.controls.iter().chain(board_options)
    }

    /// Every command that the user can send with this form.
    pub fn commands(&self) -> Vec<Command> {
        let mut commands: Vec<Command> = self.all_controls().flat_map(Control::commands).collect();
        if let Some(board) = &self.board {
            commands.extend(board.palette.iter().map(|tool| Command::new(&tool.key, "")));
        }
        commands
    }

    /// The URL fragment of each link in the form.
    pub fn links(&self) -> Vec<&str> {
        let mut all_links = Vec::new();
        for control in self.all_controls() {
            match control {
                Control::Links(links) => all_links.extend(links),
                Control::Table { rows, .. } => {
                    for cell in rows.iter().flatten() {
                        if let Cell::Links(links) = cell {
                            all_links.extend(links);
                        }
                    }
                }
                _ => {}
            }
        }
        all_links.into_iter().map(|(_, fragment)| fragment.as_str()).collect()
    }
}
