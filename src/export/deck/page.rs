//! A slide with everything in its place. The PDF and the PowerPoint file only write it down.

use super::text::Paragraph;
use crate::slides::{PICTURE_AT, PROMPT_PX, SIZE, TITLE_PX};
use draw::scene::{Anchor, Face, Token};

/// The size of a page. All lengths are CSS pixels.
pub const WIDTH: f32 = SIZE.0;
pub const HEIGHT: f32 = SIZE.1;
pub const MARGIN: f32 = PICTURE_AT.0;
pub const TEXT_WIDTH: f32 = WIDTH - 2.0 * MARGIN;

/// How much wider than its text an option or a table's cell is.
pub const PADDING: f32 = 16.0;
/// Above and below the text of a cell, as a multiple of the font size.
pub const CELL_PADDING: f32 = 0.3;
pub const FRAME_RADIUS: f32 = 12.0;
pub const FRAME_WIDTH: f32 = 2.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Area {
    pub x: f32,
    pub y: f32,
    pub width: f32,
    pub height: f32,
}

impl Area {
    /// An area from the left margin to the right one.
    pub const fn across(y: f32, height: f32) -> Area {
        Area { x: MARGIN, y, width: TEXT_WIDTH, height }
    }

    pub fn bottom(self) -> f32 {
        self.y + self.height
    }
}

/// The usual place and font size of a text. PowerPoint calls this a placeholder.
#[derive(Clone, Copy)]
pub struct Slot {
    pub area: Area,
    pub size: f32,
}

pub const TITLE: Slot = Slot { area: Area::across(20.0, 60.0), size: TITLE_PX };
pub const BODY: Slot = Slot { area: Area::across(112.0, 568.0), size: 40.0 };
pub const QUESTION: Slot = Slot { area: Area::across(604.0, 84.0), size: PROMPT_PX };
pub const LARGE_TITLE: Slot = Slot { area: Area::across(170.0, 240.0), size: 64.0 };
pub const SUBTITLE: Slot = Slot { area: Area::across(420.0, 240.0), size: 32.0 };
pub const LIVE_LINK: Slot =
    Slot { area: Area { x: MARGIN, y: 692.0, width: 240.0, height: 22.0 }, size: 14.0 };
pub const NUMBER: Slot = Slot {
    area: Area { x: WIDTH - MARGIN - 80.0, y: 692.0, width: 80.0, height: 22.0 },
    size: 14.0,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layout {
    Title,
    Text,
    Picture,
    /// A picture with a question below it.
    Question,
}

impl Layout {
    pub const ALL: [Layout; 4] = [Layout::Title, Layout::Text, Layout::Picture, Layout::Question];

    pub fn title(self) -> Slot {
        if self == Layout::Title { LARGE_TITLE } else { TITLE }
    }

    pub fn body(self) -> Option<Slot> {
        match self {
            Layout::Title => Some(SUBTITLE),
            Layout::Text => Some(BODY),
            Layout::Picture => None,
            Layout::Question => Some(QUESTION),
        }
    }
}

/// How an option of a question is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    Open,
    Right,
    Wrong,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Title,
    /// The text that the layout has a place for.
    Body,
    /// Text that goes on after a table.
    MoreText,
    Option(Mark),
    LiveLink,
    Number,
}

impl Role {
    pub fn face(self) -> Face {
        match self {
            Role::Title | Role::Body | Role::MoreText => Face::Serif,
            Role::Option(_) | Role::LiveLink | Role::Number => Face::Sans,
        }
    }

    pub fn ink(self) -> Token {
        match self {
            Role::Option(Mark::Right) => Token::Green,
            Role::Option(Mark::Wrong) | Role::Number => Token::Soft,
            _ => Token::Ink,
        }
    }

    pub fn frame(self) -> Option<Token> {
        match self {
            Role::Option(Mark::Right) => Some(Token::Green),
            Role::Option(_) => Some(Token::Line),
            _ => None,
        }
    }

    pub fn anchor(self) -> Anchor {
        match self {
            Role::Option(_) => Anchor::Middle,
            Role::Number => Anchor::End,
            _ => Anchor::Start,
        }
    }

    pub fn alignment(self, layout: Layout) -> Alignment {
        match (self, layout) {
            (Role::Title, Layout::Title) => Alignment::Bottom,
            (Role::Body | Role::MoreText, Layout::Title | Layout::Text) => Alignment::Top,
            _ => Alignment::Middle,
        }
    }
}

/// The vertical position of a text in its area.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Alignment {
    Top,
    Middle,
    Bottom,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TextBox {
    pub role: Role,
    pub area: Area,
    pub size: f32,
    pub paragraphs: Vec<Paragraph>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    pub area: Area,
    pub size: f32,
    pub column_widths: Vec<f32>,
    pub rows: Vec<Row>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub height: f32,
    /// One for each column.
    pub cells: Vec<Paragraph>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Picture<Content> {
    pub area: Area,
    pub description: String,
    pub content: Content,
}

/// `Content` is what its picture consists of: shapes, or a file.
#[derive(Clone, Debug, PartialEq)]
pub struct Page<Content> {
    pub layout: Layout,
    /// In reading order.
    pub texts: Vec<TextBox>,
    pub tables: Vec<Table>,
    pub picture: Option<Picture<Content>>,
    pub notes: Vec<Paragraph>,
}

impl<Content> Page<Content> {
    /// The same page with another form of its picture.
    pub fn with_content<Other>(self, content: Option<Other>) -> Page<Other> {
        let Page { layout, texts, tables, picture, notes } = self;
        let picture = picture.zip(content).map(|(Picture { area, description, .. }, content)| {
            Picture { area, description, content }
        });
        Page { layout, texts, tables, picture, notes }
    }
}
