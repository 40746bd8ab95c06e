//! Renders scenes as SVG, for snapshot tests, posters and printing. The output is deterministic.

use std::fmt::Write;

use super::scene::{
    Anchor, Cloud, Face, Ink, Layer, REGULAR, Scene, Seg, Shape, Stroke, Token, on_circle,
};
use super::sheet::Sheet;
use super::theme::Theme;
use sim::order;

/// Writes one picture as an SVG file.
pub fn svg(scene: &Scene, theme: Theme, title: &str) -> String {
    let mut writer = Writer { text: String::with_capacity(4096), theme, night_theme: theme };
    writer.begin((scene.width, scene.height), (scene.width, scene.height), title);
    writer.scene(scene);
    writer.put("</svg>\n");
    writer.text
}

/// Writes several pictures on one sheet.
pub fn sheet(sheet: &Sheet, theme: Theme, title: &str) -> String {
    write_sheet(Writer { text: String::new(), theme, night_theme: theme }, sheet, title)
}

/// A light sheet that turns dark in a dark page. Its style sheet finds the shapes by their light
/// colours.
pub fn sheet_in_both_themes(sheet: &Sheet) -> String {
    let writer = Writer { text: String::new(), theme: Theme::Light, night_theme: Theme::Dark };
    let picture = write_sheet(writer, sheet, "");

    // One rule for each colour that is used, such as `[fill="#0072b2"]{fill:#5ab4ee}`.
    let mut rules = String::new();
    for token in Token::ALL.into_iter().filter(|token| *token != Token::Night) {
        let light = Theme::Light.css(token.into());
        let dark = Theme::Dark.css(token.into());
        for property in ["fill", "stroke"] {
            let attribute = format!("{property}=\"{light}\"");
            if picture.contains(&attribute) {
                let _ = write!(rules, "[{attribute}]{{{property}:{dark}}}");
            }
        }
    }

    let style = format!("<style>@media(prefers-color-scheme:dark){{{rules}}}</style>");
    picture.replacen("<title></title>", &style, 1)
}

fn write_sheet(mut writer: Writer, sheet: &Sheet, title: &str) -> String {
    let width = sheet.width as f32;
    let height = sheet.height as f32;
    writer.begin((width, height), (width / sheet.scale, height / sheet.scale), title);

    // Each picture is a nested `<svg>`, which moves it and clips it.
    for part in &sheet.parts {
        writer.put("<svg");
        writer.attribute("x", part.x);
        writer.attribute("y", part.y);
        writer.attribute("width", part.scene.width);
        writer.attribute("height", part.scene.height);
        writer.put(">\n");
        writer.scene(&part.scene);
        writer.put("</svg>\n");
    }
    writer.put("</svg>\n");
    writer.text
}

/// The font families of a typeface, as in the page's style sheet. Names are in single quotes,
/// because the list is written into an attribute with double quotes.
pub fn font_stack(face: Face) -> &'static str {
    match face {
        Face::Sans => "system-ui,-apple-system,'Segoe UI',Roboto,'DejaVu Sans',sans-serif",
        Face::Serif => {
            "'Iowan Old Style',Charter,'Bitstream Charter','Source Serif 4','DejaVu \
             Serif',Georgia,serif"
        }
        Face::Mono => "ui-monospace,'SF Mono',Menlo,'DejaVu Sans Mono',monospace",
    }
}

/// The direction of an arc. The values are those of SVG's sweep flag.
#[derive(Clone, Copy)]
enum Sweep {
    Anticlockwise = 0,
    Clockwise = 1,
}

/// An SVG file that is being written. Writing to a `String` cannot fail, so the results of `write!`
/// are ignored.
struct Writer {
    text: String,
    theme: Theme,
    /// The theme for `Token::Night` alone. In the light theme it has the same colour as `Ink`, so
    /// the style sheet of [`sheet_in_both_themes`] would turn it white along with `Ink`.
    night_theme: Theme,
}

impl Writer {
    fn put(&mut self, text: &str) {
        self.text.push_str(text);
    }

    /// Writes the `<svg>` tag, the title and the background. The first size is in pixels, and the
    /// second is the size of the `viewBox`.
    fn begin(
        &mut self,
        (width, height): (f32, f32),
        (view_width, view_height): (f32, f32),
        title: &str,
    ) {
        self.put("<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\"");
        self.attribute("width", width);
        self.attribute("height", height);
        self.put(" viewBox=\"0 0 ");
        self.numbers(&[view_width, view_height]);
        let fonts = font_stack(Face::Sans);
        let _ = write!(self.text, "\" font-family=\"{fonts}\" stroke-linejoin=\"round\">");

        self.put("<title>");
        self.escaped(title);
        self.put("</title>");

        self.put("<rect");
        self.attribute("width", view_width);
        self.attribute("height", view_height);
        self.ink("fill", Token::Card.into());
        self.put("/>\n");
    }

    fn scene(&mut self, scene: &Scene) {
        self.layer(&scene.base, scene);
        self.layer(&scene.live, scene);
    }

    /// Writes a number with at most one decimal. A tenth of a pixel cannot be seen.
    fn number(&mut self, value: f32) {
        let tenths = if value.is_finite() { (f64::from(value) * 10.0).round() as i64 } else { 0 };
        let whole = tenths.unsigned_abs() / 10;
        let decimal = tenths.unsigned_abs() % 10;
        if tenths < 0 {
            self.text.push('-');
        }
        let _ = match decimal {
            0 => write!(self.text, "{whole}"),
            _ => write!(self.text, "{whole}.{decimal}"),
        };
    }

    /// Writes numbers with spaces between them.
    fn numbers(&mut self, values: &[f32]) {
        for (index, value) in values.iter().enumerate() {
            if index > 0 {
                self.text.push(' ');
            }
            self.number(*value);
        }
    }

    /// Writes a command of a path, such as `M10 20`.
    fn command(&mut self, letter: char, arguments: &[f32]) {
        self.text.push(letter);
        self.numbers(arguments);
    }

    fn attribute(&mut self, name: &str, value: f32) {
        let _ = write!(self.text, " {name}=\"");
        self.number(value);
        self.text.push('"');
    }

    /// Writes colour and opacity as separate attributes, because some programs do not support
    /// `#rrggbbaa`.
    fn ink(&mut self, name: &str, ink: Ink) {
        let theme = if ink.token == Token::Night { self.night_theme } else { self.theme };
        let colour = theme.css(ink.token.into());
        let _ = write!(self.text, " {name}=\"{colour}\"");
        self.opacity(&format!("{name}-opacity"), ink.alpha);
    }

    fn opacity(&mut self, name: &str, alpha: u8) {
        if alpha < 255 {
            let percent = (u32::from(alpha) * 100 + 127) / 255;
            let _ = write!(self.text, " {name}=\"{percent}%\"");
        }
    }

    fn paint(&mut self, fill: Option<Ink>, stroke: Option<Stroke>) {
        match fill {
            Some(ink) => self.ink("fill", ink),
            None => self.put(" fill=\"none\""),
        }
        if let Some(stroke) = stroke {
            self.stroke(stroke);
        }
    }

    fn stroke(&mut self, stroke: Stroke) {
        self.ink("stroke", stroke.ink);
        self.attribute("stroke-width", stroke.width);
        if let Some((on, off)) = stroke.dash {
            self.put(" stroke-dasharray=\"");
            self.numbers(&[on, off]);
            self.put("\"");
        }
    }

    /// Writes a text with markup escaped, without the characters that XML does not allow.
    fn escaped(&mut self, text: &str) {
        for character in text.chars() {
            match character {
                '&' => self.put("&amp;"),
                '<' => self.put("&lt;"),
                '>' => self.put("&gt;"),
                '"' => self.put("&quot;"),
                '\'' => self.put("&#39;"),
                '\t' | '\n' | '\r' => self.text.push(' '),
                other if other.is_control() || matches!(other, '\u{fffe}' | '\u{ffff}') => {
                    self.text.push('\u{fffd}')
                }
                other => self.text.push(other),
            }
        }
    }

    fn layer(&mut self, layer: &Layer, scene: &Scene) {
        if let Some(cloud) = &layer.cloud {
            self.cloud(cloud, scene);
        }
        for shape in layer.shapes() {
            self.shape(shape);
        }
    }

    /// Writes a cloud of points as one path per colour, with a square for each point. More opaque
    /// colours lie on top, as on the canvas.
    fn cloud(&mut self, cloud: &Cloud, scene: &Scene) {
        let half = cloud.size / 2.0;
        for index in order::sorted_by_key(0..cloud.inks.len(), |ink| cloud.inks[*ink].alpha.into())
        {
            let mut is_path_open = false;
            for (&[x, y], ink) in cloud.xy.as_chunks().0.iter().zip(cloud.ink.iter()) {
                let is_visible = x + half > 0.0
                    && x - half < scene.width
                    && y + half > 0.0
                    && y - half < scene.height;
                if usize::from(*ink) != index || !is_visible {
                    continue;
                }
                if !is_path_open {
                    self.put("<path d=\"");
                    is_path_open = true;
                }
                self.command('M', &[x - half, y - half]);
                self.command('h', &[cloud.size]);
                self.command('v', &[cloud.size]);
                self.command('h', &[-cloud.size]);
                self.put("z");
            }
            if is_path_open {
                self.put("\"");
                self.ink("fill", cloud.inks[index]);
                self.put("/>\n");
            }
        }
    }

    fn shape(&mut self, shape: &Shape) {
        match shape {
            Shape::Line { x1, y1, x2, y2, stroke } => {
                self.put("<path d=\"");
                self.command('M', &[*x1, *y1]);
                self.command('L', &[*x2, *y2]);
                self.put("\"");
                self.stroke(*stroke);
            }
            // Invisible shapes only react to the pointer, so a file does not need them.
            Shape::Circle { fill: None, stroke: None, .. }
            | Shape::Rect { fill: None, stroke: None, .. }
            | Shape::Path { fill: None, stroke: None, .. } => return,
            Shape::Circle { x, y, r, fill, stroke } => {
                self.put("<circle");
                self.attribute("cx", *x);
                self.attribute("cy", *y);
                self.attribute("r", r.max(0.0));
                self.paint(*fill, *stroke);
            }
            Shape::Rect { x, y, w, h, r, fill, stroke } => {
                self.put("<rect");
                self.attribute("x", *x);
                self.attribute("y", *y);
                self.attribute("width", w.max(0.0));
                self.attribute("height", h.max(0.0));
                if *r > 0.0 {
                    self.attribute("rx", *r);
                }
                self.paint(*fill, *stroke);
            }
            Shape::Path { segs, fill, stroke } => {
                self.put("<path d=\"");
                self.segs(segs);
                self.put("\"");
                self.paint(*fill, *stroke);
            }
            Shape::Arcs { x, y, inner, outer, spans, fill } => {
                self.put("<path d=\"");
                for &(from, to) in spans.iter() {
                    self.ring_segment((*x, *y), *inner, *outer, from, to);
                }
                self.put("\"");
                self.ink("fill", *fill);
            }
            Shape::Dots { at, r, fill } => {
                self.put("<path d=\"");
                // A line of length 0 with round ends is the shortest way to write a dot.
                for &(x, y) in at.iter() {
                    self.command('M', &[x, y]);
                    self.put("h0");
                }
                self.put("\" stroke-linecap=\"round\"");
                // The opacity is set for the whole element, because WebKit ignores the opacity of
                // the stroke if a line has no length.
                self.stroke(Stroke::new(fill.token, r * 2.0));
                self.opacity("opacity", fill.alpha);
            }
            Shape::Text { x, y, size, weight, face, anchor, fill, text } => {
                self.put("<text");
                self.attribute("x", *x);
                self.attribute("y", *y);
                self.attribute("font-size", *size);
                if *weight != REGULAR {
                    let _ = write!(self.text, " font-weight=\"{weight}\"");
                }
                if *face != Face::Sans {
                    let _ = write!(self.text, " font-family=\"{}\"", font_stack(*face));
                }
                self.put(match anchor {
                    Anchor::Start => "",
                    Anchor::Middle => " text-anchor=\"middle\"",
                    Anchor::End => " text-anchor=\"end\"",
                });
                self.ink("fill", *fill);
                self.put(">");
                self.escaped(text);
                self.put("</text>\n");
                return;
            }
        }
        self.put("/>\n");
    }

    fn segs(&mut self, segs: &[Seg]) {
        for seg in segs {
            match *seg {
                Seg::Move(x, y) => self.command('M', &[x, y]),
                Seg::Line(x, y) => self.command('L', &[x, y]),
                Seg::Cubic(x1, y1, x2, y2, x, y) => self.command('C', &[x1, y1, x2, y2, x, y]),
                Seg::Close => self.put("z"),
            }
        }
    }

    /// Writes the part of a ring between two angles, which are in turns.
    fn ring_segment(&mut self, (x, y): (f32, f32), inner: f32, outer: f32, from: f32, to: f32) {
        const MIN_GAP_PIXELS: f32 = 0.3;

        let to = if to < from { to + 1.0 } else { to };
        let turns = to - from;
        if !turns.is_finite() || turns <= 0.0 {
            return;
        }

        // Rounding can join the ends of a nearly whole arc, and SVG leaves such an arc out. So it
        // becomes a whole ring: two circles in opposite directions.
        let gap = (1.0 - turns) * std::f32::consts::TAU * outer;
        if gap < MIN_GAP_PIXELS {
            self.circle_path((x, y), outer, Sweep::Clockwise);
            self.circle_path((x, y), inner, Sweep::Anticlockwise);
            return;
        }

        // Go along the outer edge, and back along the inner one.
        let (start_x, start_y) = on_circle(x, y, outer, from);
        self.command('M', &[start_x, start_y]);
        self.arc(outer, turns, Sweep::Clockwise, on_circle(x, y, outer, to));
        let (inner_x, inner_y) = on_circle(x, y, inner, to);
        self.command('L', &[inner_x, inner_y]);
        self.arc(inner, turns, Sweep::Anticlockwise, on_circle(x, y, inner, from));
        self.put("z");
    }

    /// Writes a circle as two half arcs.
    fn circle_path(&mut self, (x, y): (f32, f32), r: f32, sweep: Sweep) {
        self.command('M', &[x, y - r]);
        self.arc(r, 0.5, sweep, (x, y + r));
        self.arc(r, 0.5, sweep, (x, y - r));
        self.put("z");
    }

    /// Writes an arc of this radius and angle, from the current point to (`x`, `y`).
    fn arc(&mut self, r: f32, turns: f32, sweep: Sweep, (x, y): (f32, f32)) {
        let large_arc_flag = u8::from(turns > 0.5);
        let sweep_flag = sweep as u8;
        self.command('A', &[r, r]);
        let _ = write!(self.text, " 0 {large_arc_flag} {sweep_flag} ");
        self.numbers(&[x, y]);
    }
}

#[cfg(test)]
mod tests;
