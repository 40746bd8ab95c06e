//! Builds HTML. Texts and the values of attributes are always escaped, so nothing that a user
//! writes becomes markup.

use super::handle::{Class, Data};
use draw::scene::{Scene, Token};
use draw::theme::Theme;

/// Void elements, which have no end tag.
const WITHOUT_END: [&str; 4] = ["br", "img", "input", "source"];

#[derive(Clone, Default)]
pub struct Html {
    /// Empty for several elements without one around them.
    name: &'static str,
    classes: String,
    attributes: String,
    content: String,
}

pub fn tag(name: &'static str) -> Html {
    Html { name, ..Html::default() }
}

pub fn fragment() -> Html {
    Html::default()
}

pub fn div(class: &str) -> Html {
    tag("div").class(class)
}

pub fn link(address: &str) -> Html {
    tag("a").attr("href", address)
}

pub fn button(class: &str) -> Html {
    tag("button").attr("type", "button").class(class)
}

/// A line icon, from an SVG path in a square of 24 × 24.
pub fn icon(path: &str) -> Html {
    tag("svg")
        .class("glyph")
        .attr("viewBox", "0 0 24 24")
        .attr("aria-hidden", "true")
        .child(tag("path").attr("d", path))
}

pub fn thumbnail(file: &str) -> Html {
    tag("img").class("thumbnail").attr("loading", "lazy").attr("src", file).attr("alt", "")
}

/// A picture within the page, in the colours of the page's theme.
pub fn drawing(scene: &Scene, description: &str) -> Html {
    let mut content = draw::svg::svg(scene, Theme::Light, description);
    for token in Token::ALL {
        let variable = format!("=\"var(--{token:?})\"").to_ascii_lowercase();
        content = content.replace(&format!("=\"{}\"", Theme::Light.css(token.into())), &variable);
    }
    Html { content, ..fragment() }
}

pub fn escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            _ => out.push(letter),
        }
    }
    out
}

impl Html {
    pub fn attr(mut self, name: &'static str, value: &str) -> Html {
        self.attributes += &format!(" {name}=\"{}\"", escaped(value));
        self
    }

    /// An attribute without a value, such as `selected`.
    pub fn flag(self, name: &'static str, is_set: bool) -> Html {
        if is_set { self.attr(name, "") } else { self }
    }

    /// Adds classes that only style sheets use.
    pub fn class(mut self, names: &str) -> Html {
        self.classes.push(' ');
        self.classes += names;
        self
    }

    /// Adds a class by which the app finds the element.
    pub fn is(self, class: Class) -> Html {
        self.class(class.0)
    }

    /// Sets an attribute that the app reads.
    pub fn data(self, attribute: Data, value: &str) -> Html {
        self.attr(attribute.name(), value)
    }

    pub fn label(self, text: &str) -> Html {
        self.attr("aria-label", text)
    }

    pub fn text(mut self, text: &str) -> Html {
        self.content += &escaped(text);
        self
    }

    pub fn child(mut self, child: Html) -> Html {
        self.content += &child.written();
        self
    }

    pub fn children(self, children: impl IntoIterator<Item = Html>) -> Html {
        children.into_iter().fold(self, Html::child)
    }

    pub fn written(mut self) -> String {
        let classes = std::mem::take(&mut self.classes);
        if !classes.trim().is_empty() {
            self = self.attr("class", classes.trim());
        }
        match self.name {
            "" => self.content,
            name if WITHOUT_END.contains(&name) => format!("<{name}{}>", self.attributes),
            name => format!("<{name}{}>{}</{name}>", self.attributes, self.content),
        }
    }
}
