//! Generates the HTML and Markdown snippets for embedding a figure in another page.
//!
//! A figure is a simulation inside someone else's page. There are three ways to embed it: a plain
//! `<iframe>`, the `<moving-parts>` element that `embed.js` defines, or a Markdown image that links
//! to it. A *custom* figure has a caption and controls that its author chose; see
//! [`figure`].

use super::figure::{CONTROL_KEY, READOUT_KEY};
use super::frame::{self, Frame, Show};
use super::{Link, figure};

/// The element in a Hugo shortcode that passes on all its parameters. Their values may have any
/// characters.
pub const HUGO_SHORTCODE_BODY: &str = "<moving-parts {{ range $name, $value := .Params }}\
    {{ printf `%s=\"%s\" ` (replace $name `controls` `show`) (htmlEscape $value) | safeHTMLAttr }}\
    {{ end }}></moving-parts>";

/// The height of a plain iframe with a custom figure. It cannot grow, so it has room for a phone's
/// layout, in which the controls and the caption wrap.
const CUSTOM_FIGURE_HEIGHT: u32 = 640;
/// The height that each control or readout of a custom figure adds.
const CONTROL_HEIGHT: u32 = 60;

/// A figure that an author embeds in another page.
pub struct Figure<'a> {
    /// The page's URL, without query string or fragment.
    pub page: &'a str,
    pub slug: &'a str,
    /// The URL fragment that encodes the run, including the `#`.
    pub fragment: &'a str,
    pub title: &'a str,
    pub frame: &'a Frame,
    /// The fixed height in CSS pixels; `None` if the figure is as high as its content.
    pub height: Option<u32>,
    /// The full set of controls and panels that the figure shows, even when `frame` abbreviates the
    /// defaults as `Show::USUAL`.
    pub parts: Show,
    /// The fixed width in CSS pixels; `None` if the figure is as wide as the page allows.
    pub width: Option<u32>,
}

/// The approximate height of a figure that is 720 px wide, depending on whether it shows a lesson,
/// a calculator's text, or only a run. Keep in sync with `embed.js`.
fn usual_height(parts: Show) -> u32 {
    if parts.any(Show::LESSON) {
        840
    } else if parts.any(Show::TEXT) {
        1_240
    } else {
        700
    }
}

impl Figure<'_> {
    /// The URL of the page's directory, with a trailing `/`.
    fn folder(&self) -> &str {
        match self.page.rfind('/') {
            Some(last_slash) => &self.page[..=last_slash],
            None => "",
        }
    }

    fn link(&self) -> Link {
        let (link, _complaints) = crate::parse(self.fragment);
        link
    }

    fn estimated_height(&self) -> u32 {
        let link = self.link();
        if !figure::is_in(&link) {
            return usual_height(self.parts);
        }
        let controls =
            link.parts.iter().filter(|(key, _)| key == CONTROL_KEY || key == READOUT_KEY).count();
        CUSTOM_FIGURE_HEIGHT + CONTROL_HEIGHT * controls as u32
    }

    /// The URL that opens this run on the full page.
    pub fn address(&self) -> String {
        format!("{}{}", self.page, self.fragment)
    }

    /// The URL to which readers are sent. That is the full page, except for a custom figure, which
    /// would lose its caption and controls there.
    pub fn live_address(&self) -> String {
        if figure::is_in(&self.link()) {
            Figure { height: None, ..*self }.source()
        } else {
            self.address()
        }
    }

    /// The query string with the display options.
    fn query(&self) -> String {
        frame::write(&Frame { fit: self.height.is_some(), ..self.frame.clone() })
    }

    /// The URL that shows only the embedded figure.
    pub fn source(&self) -> String {
        format!("{}{}{}", self.page, self.query(), self.fragment)
    }

    /// The figure as HTML for pages that allow no scripts. Without a fixed width, it is valid MDX
    /// and JSX, too.
    pub fn iframe(&self) -> String {
        self.iframe_with(if self.width.is_some() { " style=\"max-width: 100%\"" } else { "" })
    }

    /// An iframe for an exported file, which limits the width of its iframe itself. It needs no
    /// `style`, so it is always valid MDX and JSX.
    pub fn iframe_of_file(&self) -> String {
        self.iframe_with("")
    }

    fn iframe_with(&self, style_attribute: &str) -> String {
        let source = escape_html(&self.source());
        let title = escape_html(self.title);
        let width = self.width.map_or("100%".to_string(), |width| width.to_string());
        let height = self.height.unwrap_or_else(|| self.estimated_height());
        // `boot.js` takes the query from the iframe's name if a redirect has dropped it.
        let name_attribute = match self.frame.kind {
            frame::Kind::Embed => attribute("name", &self.query()),
            _ => String::new(),
        };
        format!(
            "<iframe src=\"{source}\"{name_attribute} title=\"{title}\" width=\"{width}\" \
             height=\"{height}\" loading=\"lazy\" allow=\"fullscreen\" frameBorder=\"0\"\
             {style_attribute}></iframe>"
        )
    }

    /// The figure as HTML for pages that may load `embed.js`. It has no `style`, so it is valid MDX
    /// and JSX, too.
    pub fn element(&self) -> String {
        let params = self.fragment.split_once('?').map_or("", |(_, params)| params);
        let attributes = self.element_attributes(params);
        let folder = escape_html(self.folder());
        let address = escape_html(&self.live_address());

        // In feeds, and in browsers without scripts, people see only the link inside the element.
        // The explainer's preview image shows its default run, so it would misrepresent any other.
        let fallback = if params.is_empty() {
            let slug = self.slug;
            let title = escape_html(self.title);
            format!("<img src=\"{folder}cards/{slug}.png\" alt=\"{title}\" width=\"100%\" />")
        } else {
            escaped_content(self.title)
        };
        format!(
            "<script src=\"{folder}embed.js\" async></script>\n<moving-parts{attributes}>\
             <a href=\"{address}\">{fallback}</a></moving-parts>"
        )
    }

    /// The attributes of the `<moving-parts>` element, each with a space before it. `params` is the
    /// part of the fragment after the `?`.
    fn element_attributes(&self, params: &str) -> String {
        let frame = self.frame;
        let mut html = attribute("explainer", self.slug);
        if !params.is_empty() {
            html += &attribute("params", params);
        }
        if frame.show != Show::USUAL {
            // It is not called `controls`, because some minifiers drop that attribute's value.
            html += &attribute("show", &frame::words(frame.show));
        }
        if let Some(theme) = frame.theme {
            html += &attribute("theme", frame::theme_name(theme));
        }
        if let Some(accent) = &frame.accent {
            html += &attribute("accent", accent);
        }
        if let Some((first, last)) = frame.steps {
            html += &attribute("steps", &format!("{first}-{last}"));
        }
        if let Some(width) = self.width {
            html += &attribute("width", &width.to_string());
        }
        if let Some(height) = self.height {
            html += &attribute("height", &height.to_string());
        }
        if frame.autoplay {
            html += " autoplay";
        }
        if frame.again {
            html += " loop";
        }
        html
    }

    /// The figure as a Markdown image that links to the run. `picture` names an image file next to
    /// the Markdown file; `None` uses the explainer's preview image on this site.
    pub fn markdown(&self, picture: Option<&str>) -> String {
        const MARKUP_IN_ALT_TEXT: &str = "[]\\`";
        let title: String =
            self.title.chars().filter(|letter| !MARKUP_IN_ALT_TEXT.contains(*letter)).collect();
        let image = match picture {
            Some(file) => file.to_string(),
            None => format!("{}cards/{}.png", self.folder(), self.slug),
        };
        // Escape parentheses and spaces, which would end the URL in a Markdown link.
        let address =
            self.live_address().replace('(', "%28").replace(')', "%29").replace(' ', "%20");
        format!("[![{title}]({image})]({address})")
    }
}

/// An HTML attribute, with a space before it.
fn attribute(name: &str, value: &str) -> String {
    format!(" {name}=\"{}\"", escape_html(value))
}

/// Escapes a text for HTML. In MDX and in templates, braces would begin code.
fn escape_html(text: &str) -> String {
    let html =
        text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;").replace('>', "&gt;");
    html.replace('{', "&#123;").replace('}', "&#125;")
}

/// Escapes the text between two tags, which Markdown and MDX would search for their own markup.
fn escaped_content(text: &str) -> String {
    const MARKUP: &str = "*_`[]\\~$";

    // MDX would turn a URL or an email address into a link inside the element's link, even if it is
    // escaped. An invisible `<wbr />` in the middle hides it.
    let mut html = escape_html(text)
        .replace("://", ":<wbr />//")
        .replace("www.", "www<wbr />.")
        .replace('@', "<wbr />@");
    for sign in MARKUP.chars() {
        html = html.replace(sign, &format!("&#{};", u32::from(sign)));
    }
    html
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::frame::Kind;
    use draw::theme::Theme;

    fn dark_frame() -> Frame {
        Frame { kind: Kind::Embed, show: Show::USUAL, theme: Some(Theme::Dark), ..Frame::default() }
    }

    /// A figure of a run with one changed setting, and with a fixed size.
    fn quorum_figure(frame: &Frame) -> Figure<'_> {
        Figure {
            page: "/a.html",
            slug: "quorum",
            fragment: "#/quorum?w=1",
            title: "*A*",
            frame,
            height: Some(480),
            parts: frame.show,
            width: Some(720),
        }
    }

    /// A figure whose link and title have characters that mean something in HTML and Markdown.
    fn figure_with_markup(frame: &Frame) -> Figure<'_> {
        Figure {
            page: "https://example.org/parts/quorum.html",
            fragment: "#/quorum?n=3&do=1s:write(1,\"><script>)",
            title: "R & W \"<b>",
            height: Some(400),
            width: None,
            ..quorum_figure(frame)
        }
    }

    #[test]
    fn a_custom_figure_falls_back_on_its_escaped_title() {
        let frame = Frame { show: Show::PLAY, ..dark_frame() };
        let figure = Figure {
            page: "",
            fragment: "#/quorum?figure=moment",
            title: "<Ours> {x}",
            height: None,
            width: None,
            ..quorum_figure(&frame)
        };

        let code = figure.element();

        assert!(code.ends_with(">&lt;Ours&gt; &#123;x&#125;</a></moving-parts>"), "{code}");
        assert!(code.contains(" show=\"play\""), "{code}");
    }

    #[test]
    fn the_code_for_a_changed_run_has_no_style_and_no_preview_image() {
        let frame = dark_frame();
        let figure = quorum_figure(&frame);
        let full_width = Figure { width: None, ..figure };

        for code in [figure.element(), figure.iframe_of_file(), full_width.iframe()] {
            assert!(!code.contains("style=") && !code.contains("<img"), "{code}");
        }
    }

    #[test]
    fn a_run_links_to_the_full_page_and_a_custom_figure_to_the_embedded_view() {
        let frame = dark_frame();
        let run = quorum_figure(&frame);
        let custom = Figure { fragment: "#/quorum?figure=start", ..run };

        assert!(run.element().contains("<a href=\"/a.html#/quorum?w=1\">&#42;A&#42;</a>"));
        assert!(custom.markdown(None).ends_with("(/a.html?embed&theme=dark#/quorum?figure=start)"));
    }

    #[test]
    fn nothing_in_a_link_ends_its_html_attribute() {
        let frame = dark_frame();
        let figure = figure_with_markup(&frame);
        let iframe = figure.iframe();
        let element = figure.element();

        for code in [&iframe, &element] {
            assert!(!code.contains("><script>"), "{code}");
            assert!(code.contains("&amp;do=1s:write(1,&quot;&gt;&lt;script&gt;)"), "{code}");
        }

        let source = "https://example.org/parts/quorum.html?embed&amp;theme=dark&amp;fit#/quorum";
        assert!(iframe.contains(&format!("src=\"{source}")));

        let script = "<script src=\"https://example.org/parts/embed.js\" async></script>\n";
        assert!(element.starts_with(script));
        assert!(element.contains(" explainer=\"quorum\" params=\"n=3&amp;"));
        assert!(!element.contains(" style="), "MDX allows no style");
    }

    #[test]
    fn nothing_in_a_link_ends_its_markdown_link() {
        let frame = dark_frame();
        let figure = figure_with_markup(&frame);

        for (picture, expected_image) in [
            (None, "(https://example.org/parts/cards/quorum.png)"),
            (Some("quorum-5.0ms.png"), "quorum-5.0ms.png"),
        ] {
            let code = figure.markdown(picture);
            // One bracket ends the image's URL, and one the link's.
            assert_eq!(code.matches(')').count(), 2, "{code}");
            assert!(code.contains(expected_image), "{code}");
        }
    }
}
