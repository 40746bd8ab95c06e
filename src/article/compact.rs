//! Makes the site's pictures small. It rewrites what `draw::svg` has written, which has an element
//! on each line: invisible shapes are dropped, each distinct style becomes a CSS class, and a shape
//! that occurs several times is defined once and placed with `<use>`.

use crate::export::path_data::{self, Tenths, number};
use crate::export::xml;
use draw::scene::Token;
use draw::sheet::Sheet;
use draw::svg;
use draw::theme::Theme;

/// The attributes that say where a shape is and which form it has. All others say how it is
/// painted.
const GEOMETRY: [&str; 9] = ["x", "y", "cx", "cy", "width", "height", "r", "rx", "d"];

/// A shape without its place.
struct Form {
    tag: String,
    class: usize,
    /// The letters of a path.
    commands: String,
    /// The points of a path, counted from its first one; or the lengths of another shape.
    numbers: Vec<Tenths>,
    /// How often it occurs in the picture.
    count: usize,
}

/// An element of the picture.
enum Line {
    /// A shape at a point. `form` is an index into `Picture::forms`.
    Placed { form: usize, at: [Tenths; 2] },
    /// Markup that is written as it is.
    Other(String),
}

#[derive(Default)]
struct Picture {
    /// The declarations of each class.
    classes: Vec<String>,
    forms: Vec<Form>,
}

/// A light sheet that turns dark in a dark page.
pub fn svg_in_both_themes(sheet: &Sheet) -> String {
    let plain = svg::sheet_in_both_themes(sheet).replace("</style>", "</style>\n");
    let (head, body) = plain.split_once("<style>").unwrap_or_default();
    let mut picture = Picture::default();
    let lines: Vec<_> = body.lines().skip(1).filter_map(|line| picture.read(line)).collect();
    let mut out = format!("{head}<style>{}</style><defs>", picture.style());
    for (index, form) in picture.forms.iter().enumerate().filter(|(_, form)| form.count > 1) {
        out += &form.written(&format!(" id=\"{}\"", name(index)), [0, 0]);
    }
    out += "</defs>";
    for line in lines {
        out += &match line {
            Line::Other(text) => text,
            Line::Placed { form, at } if picture.forms[form].count == 1 => {
                picture.forms[form].written("", at)
            }
            Line::Placed { form, at: [x, y] } => {
                format!("<use href=\"#{}\" x=\"{}\" y=\"{}\"/>", name(form), number(x), number(y))
            }
        };
    }
    out
}

impl Picture {
    /// Reads a line such as `<circle cx="5" cy="6" r="2" fill="#0072b2"/>`, and remembers its class
    /// and form. `None` for a shape that paints nothing.
    fn read(&mut self, line: &str) -> Option<Line> {
        let (start, rest) = line.split_once('>')?;
        let Some((tag, attributes)) = start[1..].split_once(' ').filter(|(tag, _)| *tag != "svg")
        else {
            return Some(Line::Other(line.into()));
        };
        let (geometry, paint): (Vec<_>, Vec<_>) =
            xml::attributes(attributes).partition(|(name, _)| GEOMETRY.contains(name));

        let has_stroke = paint.iter().any(|(name, _)| *name == "stroke");
        if paint.contains(&("fill-opacity", "0%")) && !has_stroke {
            return None;
        }
        let declarations: Vec<_> = paint.into_iter().map(declaration).collect();
        let class = self.class_with(declarations.join(";"));

        if let Some((at, form)) = Form::read(tag, class, &geometry) {
            return Some(Line::Placed { form: self.count_form(form), at });
        }
        let geometry: String =
            geometry.iter().map(|(name, value)| format!(" {name}=\"{value}\"")).collect();
        let end = if start.ends_with('/') { "/>" } else { ">" };
        let class = name(class);
        Some(Line::Other(format!("<{tag}{geometry} class=\"{class}\"{end}{rest}")))
    }

    /// The index of the class with these declarations, which is added if it is new.
    fn class_with(&mut self, declarations: String) -> usize {
        self.classes.iter().position(|known| *known == declarations).unwrap_or_else(|| {
            self.classes.push(declarations);
            self.classes.len() - 1
        })
    }

    /// Counts one more occurrence of a form, and returns its index.
    fn count_form(&mut self, form: Form) -> usize {
        let index =
            self.forms.iter().position(|known| known.looks_like(&form)).unwrap_or_else(|| {
                self.forms.push(form);
                self.forms.len() - 1
            });
        self.forms[index].count += 1;
        index
    }

    /// The style sheet: each theme's values of the colour variables in use, and then the classes.
    fn style(&self) -> String {
        let mut rules = String::new();
        for (index, declarations) in self.classes.iter().enumerate() {
            rules += &format!(".{}{{{declarations}}}", name(index));
        }

        let is_used = |token: &Token| rules.contains(&format!("({})", variable(*token)));
        let variables = |theme: Theme| -> String {
            let used = Token::ALL.into_iter().filter(is_used);
            used.map(|token| format!("{}:{};", variable(token), theme.css(token.into()))).collect()
        };
        let light = variables(Theme::Light);
        let dark = variables(Theme::Dark);
        format!(":root{{{light}}}@media(prefers-color-scheme:dark){{:root{{{dark}}}}}{rules}")
    }
}

impl Form {
    /// The place and form of a rectangle, a circle, or a path of lines and curves.
    fn read(tag: &str, class: usize, geometry: &[(&str, &str)]) -> Option<([Tenths; 2], Form)> {
        let text = geometry.iter().map(|(_, value)| *value).collect::<Vec<_>>().join(" ");
        // The background begins with its width: it has no position.
        let (first_attribute, _) = geometry.first()?;
        if tag == "text" || *first_attribute == "width" {
            return None;
        }

        let (commands, numbers) = path_data::read(&text)?;
        let (at, lengths) = numbers.split_first_chunk::<2>()?;
        let numbers = match tag {
            "path" => {
                numbers.iter().zip(at.iter().cycle()).map(|(value, first)| value - first).collect()
            }
            _ => lengths.to_vec(),
        };
        Some((*at, Form { tag: tag.into(), class, commands, numbers, count: 0 }))
    }

    /// Rounding moves the points of the same path by a tenth of a pixel from place to place.
    fn looks_like(&self, other: &Form) -> bool {
        self.class == other.class
            && self.tag == other.tag
            && self.commands == other.commands
            && self.numbers.len() == other.numbers.len()
            && self.numbers.iter().zip(&other.numbers).all(|(a, b)| (a - b).abs() <= 1)
    }

    /// The SVG element at a point. `id` is a whole attribute, or empty.
    fn written(&self, id: &str, at: [Tenths; 2]) -> String {
        let attributes = |names: &[&str]| {
            let given =
                names.iter().zip(at.iter().chain(&self.numbers)).filter(|(_, value)| **value != 0);
            given.map(|(name, value)| format!(" {name}=\"{}\"", number(*value))).collect::<String>()
        };
        let geometry = match &*self.tag {
            "rect" => attributes(&["x", "y", "width", "height", "rx"]),
            "circle" => attributes(&["cx", "cy", "r"]),
            _ => format!(" d=\"{}\"", path_data::relative(&self.commands, &self.numbers, at)),
        };
        format!("<{}{id}{geometry} class=\"{}\"/>", self.tag, name(self.class))
    }
}

/// An attribute as CSS. A colour that follows the theme becomes a variable.
fn declaration((property, value): (&str, &str)) -> String {
    let mut themed = Token::ALL.into_iter().filter(|token| *token != Token::Night);
    let has_this_colour =
        |token: &Token| value.starts_with('#') && Theme::Light.css((*token).into()) == value;
    if let Some(token) = themed.find(has_this_colour) {
        return format!("{property}:var({})", variable(token));
    }
    let unit = if property == "font-size" { "px" } else { "" };
    format!("{property}:{value}{unit}")
}

fn variable(token: Token) -> String {
    format!("--{}", name(token as usize))
}

/// A short name for a class, id or variable: a, b, … z, ba, bb, …
fn name(index: usize) -> String {
    let first = if index < 26 { String::new() } else { name(index / 26) };
    format!("{first}{}", char::from(b'a' + (index % 26) as u8))
}

#[cfg(test)]
mod tests {
    use super::*;
    use draw::scene::{Ink, Scene, Seg, Shape};
    use draw::sheet::Placed;

    fn svg_of(shapes: impl IntoIterator<Item = Shape>) -> String {
        let mut scene = Scene { width: 100.0, height: 80.0, ..Scene::default() };
        shapes.into_iter().for_each(|shape| scene.live.add(shape));
        let parts = vec![Placed { x: 0.0, y: 0.0, scene }];
        let svg = svg_in_both_themes(&Sheet { width: 100, height: 80, scale: 1.0, parts });
        roxmltree::Document::parse(&svg).unwrap();
        svg
    }

    fn two_triangles(x: f32) -> Shape {
        let triangle =
            |y| [Seg::Move(x, y), Seg::Line(x + 4.03, y), Seg::Line(x, y - 3.0), Seg::Close];
        Shape::Path {
            segs: [triangle(10.0), triangle(20.0)].concat().into(),
            fill: Some(Token::Blue.into()),
            stroke: None,
        }
    }

    #[test]
    fn a_repeated_shape_is_defined_once() {
        let svg = svg_of([two_triangles(10.0), two_triangles(30.53)]);
        assert_eq!(svg.matches("<path").count(), 1, "{svg}");
        assert!(
            svg.contains(r##"<use href="#a" x="10" y="10"/><use href="#a" x="30.5" y="10"/>"##),
            "{svg}"
        );
        assert!(svg.contains(r#"d="m0 0l4 0l-4-3zm0 10l4 0l-4-3z""#), "{svg}");
    }

    #[test]
    fn colours_follow_the_theme_and_invisible_shapes_are_dropped() {
        let disc = |fill| Shape::Circle { x: 5.0, y: 6.0, r: 2.0, fill: Some(fill), stroke: None };
        let svg = svg_of([
            disc(Token::Blue.into()),
            disc(Ink::with_alpha(Token::Red, 0)),
            disc(Token::Night.into()),
        ]);
        assert_eq!(svg.matches(r#"<circle cx="5" cy="6" r="2""#).count(), 2, "{svg}");
        let (light, dark) = svg.split_once("@media").unwrap();
        assert!(light.contains("#0072b2") && dark.contains("#5ab4ee"), "{svg}");
        assert!(dark.contains(&format!("fill:{}", Theme::Dark.css(Token::Night.into()))), "{svg}");
    }
}
