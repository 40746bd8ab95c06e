//! A form as plain data, with which the reader builds something or answers questions. The page
//! shows it in the first tab of the side column, and sends back commands.

use crate::{Explainer, View};
use draw::scene::Subject;

/// Name the implementation in `Explainer::WORKBENCH`.
pub trait Workbench<E: Explainer> {
    /// One word, for the tab.
    fn label(&self) -> &'static str;
    /// The page asks again after each command, and twice a second while the run plays. `follow` is
    /// the thing that the reader has selected in the picture.
    fn form(&self, world: &E, view_cache: &E::ViewCache, follow: Option<Subject>) -> Form;
    /// Carries a command out. `data` is a copy, which counts only if the result is `Ok`; a refusal
    /// says what to do. If the data's link has changed, the run is computed anew, and Undo brings
    /// the old data back.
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
    pub follow: Option<Subject>,
    pub data: &'a mut E::Data,
    /// For what is not worth a link: open sections, and work in progress. It outlives changes of
    /// the data.
    pub view_cache: &'a mut E::ViewCache,
}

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
    /// The controls of the selected thing. They open beside it.
    pub options: Vec<Control>,
    /// The key of the command that removes the selected thing.
    pub removal: Option<String>,
}

/// A button that adds a thing. It can also be dragged into the picture.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Tool {
    pub key: String,
    pub label: &'static str,
    pub help: &'static str,
    /// An SVG path of lines, in a square of 24.
    pub icon: &'static str,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Room {
    /// A column of about 420 px. On a phone, it is below the picture.
    #[default]
    Beside,
    /// The form matters more than the picture: it has about 620 px, and on a phone it comes first.
    /// Only such a form is printed.
    Leading,
}

/// The page draws a control anew only if it has changed. So keep figures that change out of
/// controls that take input.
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
    /// Tick boxes under one label. A box is a `Button`, and ticked if that is `Style::Pressed`.
    Ticks(String, Vec<Button>),
    Table {
        head: Vec<String>,
        rows: Vec<Vec<Cell>>,
    },
    /// Links within the site, each with its text and its fragment.
    Links(Vec<(String, String)>),
    Progress {
        label: String,
        percent: u8,
    },
    /// Counts down to this moment of `Command::clock_s`, and then shows how far it is past.
    Clock {
        ends_s: u64,
    },
    /// The buttons “Print” and “Share”.
    PrintAndShare,
}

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

    /// A paragraph in this mood.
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
}

/// A field sends its command at Enter, or when the reader leaves it. After a refusal it keeps what
/// was typed.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Input {
    pub key: String,
    pub label: String,
    pub value: String,
    /// Each with its value and its label. Without options, the input is a text field.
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
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Cell {
    Words(Words),
    Button(Button),
    /// Links within the site, each with its text and its fragment.
    Links(Vec<(String, String)>),
}

impl Control {
    /// A command for each button, tick box and option, and for each field with its present text.
    pub fn commands(&self) -> Vec<Command> {
        let press = |button: &Button| Command::new(&button.key, "");
        let toggle = |it: &Button| {
            Command::new(&it.key, if it.style == Style::Pressed { "off" } else { "on" })
        };
        let entries = |input: &Input| {
            if input.options.is_empty() {
                vec![Command::new(&input.key, &input.value)]
            } else {
                input.options.iter().map(|(value, _)| Command::new(&input.key, value)).collect()
            }
        };
        let in_cell =
            |cell: &Cell| if let Cell::Button(button) = cell { Some(press(button)) } else { None };
        match self {
            Control::Buttons(all) | Control::Menu(all) => all.iter().map(press).collect(),
            Control::Ticks(_, all) => all.iter().map(toggle).collect(),
            Control::Inputs(all) => all.iter().flat_map(entries).collect(),
            Control::Table { rows, .. } => rows.iter().flatten().filter_map(in_cell).collect(),
            _ => Vec::new(),
        }
    }
}

impl Form {
    fn all_controls(&self) -> impl Iterator<Item = &Control> {
        self.controls.iter().chain(self.board.iter().flat_map(|board| &board.options))
    }

    pub fn commands(&self) -> Vec<Command> {
        let tools = self
            .board
            .iter()
            .flat_map(|board| &board.palette)
            .map(|tool| Command::new(&tool.key, ""));
        self.all_controls().flat_map(Control::commands).chain(tools).collect()
    }

    /// The fragment of each link.
    pub fn links(&self) -> Vec<&str> {
        let mut lists = Vec::new();
        for control in self.all_controls() {
            match control {
                Control::Links(links) => lists.push(links),
                Control::Table { rows, .. } => {
                    lists.extend(rows.iter().flatten().filter_map(|cell| match cell {
                        Cell::Links(links) => Some(links),
                        Cell::Words(_) | Cell::Button(_) => None,
                    }))
                }
                _ => {}
            }
        }
        lists.into_iter().flatten().map(|(_, fragment)| fragment.as_str()).collect()
    }
}
