//! Generates the HTML and Markdown snippets for embedding a figure in another page.

use super::figure::{CONTROL_KEY, READOUT_KEY};
use super::frame::{self, Frame, Show};
use draw::theme::Theme;

/// The element in a Hugo shortcode that passes on all its parameters. Their values may have any
/// characters.
pub const HUGO_SHORTCODE_BODY: &str = "<moving-parts {{ range $name, $value := .Params }}{{ printf `%s=\"%s\" ` (replace $name \
     `controls` `show`) (htmlEscape $value) | safeHTMLAttr }}{{ end }}></moving-parts>";

/// The height of a plain iframe with an author's own figure. It cannot grow, so it has room for a
/// phone's layout, in which the controls and the caption wrap.
const OWN_FIGURE_HEIGHT: u32 = 640;
/// What each of the figure's controls and readouts adds to that.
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
    match (parts.any(Show::LESSON), parts.any(Show::TEXT)) {
        (true, _) => 840,
        (_, true) => 1_240,
        _ => 700,
    }
}

impl Figure<'_> {
    /// The URL of the page's directory, with a trailing `/`.
    fn folder(&self) -> &str {
        self.page.rsplit_once('/').map_or("", |(folder, _)| &self.page[..folder.len() + 1])
    }

    fn is_authors_own(&self) -> bool {
        crate::figure::is_in(&crate::parse(self.fragment).0)
    }

    fn estimated_height(&self) -> u32 {
        if !self.is_authors_own() {
            return usual_height(self.parts);
        }
        let link = crate::parse(self.fragment).0;
        let controls =
            link.parts.iter().filter(|(key, _)| key == CONTROL_KEY || key == READOUT_KEY).count();
        OWN_FIGURE_HEIGHT + CONTROL_HEIGHT * controls as u32
    }

    /// The URL that opens this run on the full page.
    pub fn address(&self) -> String {
        format!("{}{}", self.page, self.fragment)
    }

    /// The URL to which readers are sent. The full page would show an author's own figure without
    /// caption and controls.
    pub fn live_address(&self) -> String {
        if self.is_authors_own() {
            Figure { height: None, ..*self }.source()
        } else {
            self.address()
        }
    }

    fn query(&self) -> String {
        frame::write(&Frame { fit: self.height.is_some(), ..self.frame.clone() })
    }

    /// The URL that shows only the embedded figure.
    pub fn source(&self) -> String {
        [self.page, &self.query(), self.fragment].concat()
    }

    /// The figure as HTML for pages that allow no scripts. Without a fixed width, it is valid MDX
    /// and JSX, too.
    pub fn iframe(&self) -> String {
        self.iframe_with(if self.width.is_some() { " style=\"max-width: 100%\"" } else { "" })
    }

    /// An iframe for a file that limits its frame's width itself. It is always valid MDX and JSX.
    pub fn iframe_of_file(&self) -> String {
        self.iframe_with("")
    }

    fn iframe_with(&self, style: &str) -> String {
        let width = self.width.map_or("100%".to_string(), |width| width.to_string());
        // `boot.js` takes the query from the name if a redirect has dropped it.
        let name = match self.frame.kind {
            frame::Kind::Embed => format!(" name=\"{}\"", escaped(&self.query())),
            _ => String::new(),
        };
        format!(
            "<iframe src=\"{}\"{name} title=\"{}\" width=\"{width}\" height=\"{}\" \
             loading=\"lazy\" allow=\"fullscreen\" frameBorder=\"0\"{style}></iframe>",
            escaped(&self.source()),
            escaped(self.title),
            self.height.unwrap_or_else(|| self.estimated_height()),
        )
    }

    /// The figure as HTML for pages that may load `embed.js`. It has no `style`, so it is valid MDX
    /// and JSX, too.
    pub fn element(&self) -> String {
        let params = self.fragment.split_once('?').map_or("", |(_, params)| params);
        let mut parts = vec![("explainer", self.slug.to_string())];
        let frame = self.frame;
        if !params.is_empty() {
            parts.push(("params", params.into()));
        }
        if frame.show != Show::USUAL {
            // Not `controls`, whose value some minifiers drop.
            parts.push(("show", frame::words(frame.show)));
        }
        if let Some(theme) = frame.theme {
            parts.push(("theme", if theme == Theme::Dark { "dark" } else { "light" }.into()));
        }
        parts.extend(frame.accent.iter().map(|accent| ("accent", accent.clone())));
        parts.extend(frame.steps.map(|(first, last)| ("steps", format!("{first}-{last}"))));
        parts.extend(self.width.map(|width| ("width", width.to_string())));
        parts.extend(self.height.map(|height| ("height", height.to_string())));
        let mut attributes: String =
            parts.iter().map(|(name, value)| format!(" {name}=\"{}\"", escaped(value))).collect();
        for (name, on) in [("autoplay", frame.autoplay), ("loop", frame.again)] {
            if on {
                attributes += &format!(" {name}");
            }
        }
        let folder = escaped(self.folder());
        // In feeds, and in browsers without scripts, people see a link to the run. Our picture
        // would misrepresent any but our own.
        let title = escaped(self.title);
        let fallback = if !params.is_empty() {
            escaped_content(self.title)
        } else {
            format!(
                "<img src=\"{folder}cards/{}.png\" alt=\"{title}\" width=\"100%\" />",
                self.slug
            )
        };
        format!(
            "<script src=\"{folder}embed.js\" async></script>\n<moving-parts{attributes}>\
             <a href=\"{}\">{fallback}</a></moving-parts>",
            escaped(&self.live_address()),
        )
    }

    /// The figure as a Markdown image that links to the run. `picture` names an image file next to
    /// the Markdown file; `None` uses the explainer's preview image on this site.
    pub fn markdown(&self, picture: Option<&str>) -> String {
        let title: String =
            self.title.chars().filter(|letter| !"[]\\`".contains(*letter)).collect();
        // Escape parentheses and spaces, which would end the URL in a Markdown link.
        let address =
            self.live_address().replace('(', "%28").replace(')', "%29").replace(' ', "%20");
        let card = || format!("{}cards/{}.png", self.folder(), self.slug);
        format!("[![{title}]({})]({address})", picture.map_or_else(card, String::from))
    }
}

/// Escapes a text for HTML. In MDX and in templates, braces would begin code.
fn escaped(text: &str) -> String {
    let html =
        text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;").replace('>', "&gt;");
    html.replace('{', "&#123;").replace('}', "&#125;")
}

/// Escapes the text between two tags, which Markdown and MDX would search for their own markup.
fn escaped_content(text: &str) -> String {
    // MDX would make an address a link within ours, even an escaped one.
    let html = escaped(text)
        .replace("://", ":<wbr />//")
        .replace("www.", "www<wbr />.")
        .replace('@', "<wbr />@");
    "*_`[]\\~$"
        .chars()
        .fold(html, |html, sign| html.replace(sign, &format!("&#{};", u32::from(sign))))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::frame::Kind;

    fn frame() -> Frame {
        Frame { kind: Kind::Embed, show: Show::USUAL, theme: Some(Theme::Dark), ..Frame::default() }
    }

    #[test]
    fn an_own_figure_falls_back_on_its_caption() {
        let frame = Frame { show: Show::PLAY, ..frame() };
        let fragment = "#/quorum?figure=moment";
        let title = "<Ours> {x}";
        let parts = frame.show;
        let figure = Figure {
            page: "",
            slug: "quorum",
            fragment,
            title,
            frame: &frame,
            height: None,
            parts,
            width: None,
        };
        let code = figure.element();
        assert!(
            code.ends_with(">&lt;Ours&gt; &#123;x&#125;</a></moving-parts>")
                && code.contains(" show=\"play\""),
            "{code}"
        );
    }

    #[test]
    fn code_has_no_style_no_foreign_picture_and_links_to_the_figure() {
        let frame = frame();
        let run = Figure {
            page: "/a.html",
            slug: "quorum",
            fragment: "#/quorum?w=1",
            title: "*A*",
            frame: &frame,
            height: Some(480),
            parts: frame.show,
            width: Some(720),
        };
        for code in [run.element(), run.iframe_of_file(), Figure { width: None, ..run }.iframe()] {
            assert!(!code.contains("style=") && !code.contains("<img"), "{code}");
        }
        assert!(run.element().contains("<a href=\"/a.html#/quorum?w=1\">&#42;A&#42;</a>"));
        let own = Figure { fragment: "#/quorum?figure=start", ..run };
        assert!(own.markdown(None).ends_with("(/a.html?embed&theme=dark#/quorum?figure=start)"));
    }

    #[test]
    fn nothing_in_a_link_ends_its_attribute() {
        let frame = frame();
        let figure = Figure {
            page: "https://example.org/parts/quorum.html",
            slug: "quorum",
            fragment: "#/quorum?n=3&do=1s:write(1,\"><script>)",
            title: "R & W \"<b>",
            frame: &frame,
            height: Some(400),
            parts: Show::USUAL,
            width: None,
        };
        for code in [figure.iframe(), figure.element()] {
            assert!(!code.contains("><script>"), "{code}");
            assert!(code.contains("&amp;do=1s:write(1,&quot;&gt;&lt;script&gt;)"), "{code}");
        }
        assert!(figure.iframe().contains(
            "src=\"https://example.org/parts/quorum.html?embed&amp;theme=dark&amp;fit#/quorum"
        ));
        assert!(
            figure.element().starts_with(
                "<script src=\"https://example.org/parts/embed.js\" async></script>\n"
            )
        );
        assert!(figure.element().contains(" explainer=\"quorum\" params=\"n=3&amp;"));
        assert!(!figure.element().contains(" style="), "MDX allows no style");
        for picture in [None, Some("quorum-5.0ms.png")] {
            let code = figure.markdown(picture);
            assert_eq!(code.matches(')').count(), 2, "{code}");
            assert!(
                code.contains(picture.unwrap_or("(https://example.org/parts/cards/quorum.png)")),
                "{code}"
            );
        }
    }
}
