//! Reads a figure back from any code that the editor gives, also after a site's build has minified
//! it.

use super::destinations::{Form, MarkdownPicture};
use super::draft::{Content, Options, Size};
use link::Link;
use link::frame::{self, Kind};
use teaching::{figure, formats};

const NO_FIGURE: &str = "This text has no figure. Paste the figure’s link, or its whole code. For \
                         a saved figure, paste the text of its file.";
const LESSON_IN_FILE: &str =
    "This code shows a lesson from a file. To edit the lesson, drop that file on this page.";
/// How a shortcode of Hugo begins.
const SHORTCODE: &str = "{{<";

/// Parses HTML, and returns the first element that matches a CSS selector.
pub type FindTag<'a> = &'a dyn Fn(&str, &str) -> Option<Tag>;

/// All that a code says besides its link.
#[derive(Clone, Debug, PartialEq)]
pub struct Published {
    pub options: Options,
    pub form: Form,
    /// The URL of the page that shows the figure. Empty if the code names none.
    pub page: String,
    /// The poster's URL, or empty.
    pub poster: String,
    pub has_moving_poster: bool,
    pub picture: MarkdownPicture,
}

/// The code may be a saved figure's file, the `<moving-parts>` element, an iframe, a link in HTML
/// or Markdown, or a bare address. `corrections` gives their number for a topic's slug.
pub fn read(
    text: &str,
    find: FindTag,
    corrections: fn(&str) -> usize,
) -> Result<(Link, Published), String> {
    let text = text.trim();
    let html = as_html(text);
    let href = find(&html, "a[href*='#/']").map(|tag| tag.text("href").to_string());
    let mut element = Tag(Vec::new());
    let (form, address, size) = if let Some(tag) = find(&html, "html[data-link]") {
        (Form::File, [tag.text("data-query"), tag.text("data-link")].concat(), Size::default())
    } else if let Some(tag) = find(&html, "moving-parts") {
        let form = if text.contains(SHORTCODE) { Form::Shortcode } else { Form::Element };
        let page = page_of(href.as_deref().unwrap_or_default());
        let found = (form, page.to_string() + &element_address(&tag)?, tag.size());
        element = tag;
        found
    } else if let Some(tag) = find(&html, "iframe[src*='#/']") {
        (Form::Iframe, tag.text("src").to_string(), tag.size())
    } else if text.starts_with("[![") {
        (Form::Markdown, href.unwrap_or_else(|| bare_address(text).into()), Size::default())
    } else {
        // A bare address says nothing about where the figure is to go.
        (Form::Element, href.unwrap_or_else(|| bare_address(text).into()), Size::default())
    };
    let (link, options) = link_and_options(&address, size, corrections)?;
    let published = Published {
        options,
        form,
        page: page_of(&address).into(),
        poster: element.text("poster").into(),
        has_moving_poster: element.get("poster-plays").is_some(),
        picture: markdown_picture(text),
    };
    Ok((link, published))
}

/// Reads the picture's URL in `[![title](picture)](link)`.
fn markdown_picture(text: &str) -> MarkdownPicture {
    match text.rsplit("](").nth(1).unwrap_or_default() {
        picture if picture.ends_with(".svg)") => MarkdownPicture::AnimatedSvg,
        picture if picture.contains("/cards/") => MarkdownPicture::Card,
        _ => MarkdownPicture::Png,
    }
}

/// An address without its query and fragment.
fn page_of(address: &str) -> &str {
    address.split(['?', '#']).next().unwrap_or_default()
}

fn link_and_options(
    address: &str,
    size: Size,
    corrections: fn(&str) -> usize,
) -> Result<(Link, Options), String> {
    let (page, fragment) = address.split_once("#/").ok_or(NO_FIGURE)?;
    let (link, link_mistakes) = formats::links::read(fragment, corrections);
    let (frame, frame_mistakes) = frame::read(page.split_once('?').map_or("", |(_, query)| query));
    if let Some(mistake) = link_mistakes.first().or(frame_mistakes.first()) {
        return Err(format!("{}: {}.", mistake.part, mistake.why));
    }
    if link.slug.is_empty() {
        return Err(NO_FIGURE.into());
    }
    if frame.kind != Kind::Embed {
        return Ok((link, Options::default()));
    }
    let content = if figure::is_in(&link) {
        Content::Figure
    } else if link.lesson.is_some() {
        Content::Lesson
    } else {
        Content::Simulator
    };
    // Without `fit`, the height of an iframe is only an estimate.
    let size = if frame.fit { size } else { Size { height: None, ..size } };
    Ok((link, Options { content, frame, size }))
}

/// Makes an element of a Hugo shortcode, and of an address that was copied from a page's source.
fn as_html(text: &str) -> String {
    let mut shortcodes = text.split(SHORTCODE).skip(1).map(str::trim_start);
    if let Some(shortcode) = shortcodes.find(|code| code.starts_with("moving-parts")) {
        format!("<{}", shortcode.replace('&', "&amp;"))
    } else if !text.contains(['<', '"']) && (text.contains("&amp;") || text.contains("&#")) {
        format!("<a href=\"{}\">", bare_address(text))
    } else {
        text.into()
    }
}

/// The target of a Markdown link, or else the text itself.
fn bare_address(text: &str) -> &str {
    if !text.starts_with('[') {
        return text;
    }
    text.rsplit_once("](").and_then(|(_, target)| target.strip_suffix(')')).unwrap_or(text)
}

/// The query and fragment that `embed.js` gives the element's frame.
fn element_address(tag: &Tag) -> Result<String, &'static str> {
    if tag.get("lesson-src").is_some() {
        return Err(LESSON_IN_FILE);
    }
    let mut query = String::from("?embed");
    for name in ["controls", "show", "theme", "accent", "steps"] {
        let key = if name == "show" { "controls" } else { name };
        if !tag.text(name).is_empty() {
            query += &format!("&{key}={}", link::encode(tag.text(name)));
        }
    }
    for (name, flag) in [("autoplay", "&autoplay"), ("loop", "&loop"), ("height", "&fit")] {
        if tag.get(name).is_some() {
            query += flag;
        }
    }
    let (slug, params) = match tag.text("params").split_once("#/") {
        Some((_, link)) => link.split_once('?').unwrap_or((link, "")),
        None => ("", tag.text("params").trim_start_matches('?')),
    };
    let step = tag.get("step").or_else(|| tag.get("steps")?.split('-').next()).unwrap_or("1");
    let lesson =
        tag.get("lesson").map(|lesson| format!("lesson={lesson}.{step}&")).unwrap_or_default();
    Ok(format!("{query}#/{}?{lesson}{params}", tag.get("explainer").unwrap_or(slug)))
}

/// The attributes of an element.
pub struct Tag(pub Vec<(String, String)>);

impl Tag {
    fn get(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|(known, _)| *known == name).map(|(_, value)| value.as_str())
    }

    fn text(&self, name: &str) -> &str {
        self.get(name).unwrap_or_default()
    }

    fn size(&self) -> Size {
        let pixels = |text: &str| text.split("px").next()?.trim().parse().ok();
        let most_width =
            self.text("style").split_once("max-width:").and_then(|(_, width)| pixels(width));
        Size {
            width: pixels(self.text("width")).or(most_width),
            height: pixels(self.text("height")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Reads a text in which the browser has found this element.
    fn read_element(attributes: &[(&str, &str)]) -> Result<(Link, Options), String> {
        let tag =
            || Tag(attributes.iter().map(|&(name, value)| (name.into(), value.into())).collect());
        let found = read("", &|_, selector| (selector == "moving-parts").then(tag), |_| 0);
        found.map(|(link, published)| (link, published.options))
    }

    #[test]
    fn attributes_become_a_link_and_options() {
        let attributes = [
            ("explainer", "quorum"),
            ("lesson", "majority"),
            ("steps", "2-4"),
            ("controls", ""),
            ("loop", ""),
        ];
        let (link, options) = read_element(&attributes).unwrap();
        assert_eq!((link.lesson, options.content), (Some(("majority".into(), 2)), Content::Lesson));
        assert_eq!(frame::write(&options.frame), "?embed&steps=2-4&loop");
        for width in [("width", "720"), ("style", "max-width: 720px")] {
            let (_, options) =
                read_element(&[("explainer", "quorum"), ("height", "480"), width]).unwrap();
            assert_eq!(options.size, Size { width: Some(720), height: Some(480) });
        }
    }

    #[test]
    fn shortcodes_and_escaped_addresses_become_html() {
        assert_eq!(
            as_html("{{< moving-parts params=\"a&b\" >}}"),
            "<moving-parts params=\"a&amp;b\" >}}"
        );
        assert_eq!(as_html("#/quorum?w=1&#x26;r=1"), "<a href=\"#/quorum?w=1&#x26;r=1\">");
    }

    #[test]
    fn other_texts_get_a_message() {
        assert_eq!(read("quorum.html", &|_, _| None, |_| 0), Err(NO_FIGURE.into()));
        assert_eq!(read_element(&[]), Err(NO_FIGURE.into()));
        assert_eq!(read_element(&[("lesson-src", "a.md")]), Err(LESSON_IN_FILE.into()));
        assert!(
            read("#/quorum?t=soon", &|_, _| None, |_| 0)
                .unwrap_err()
                .starts_with("t=soon: write a time")
        );
    }
}
