//! What an embed code says about the time before its figure has loaded: the poster, and the height
//! to reserve.

use super::hosted;
use link::snippet::Figure;

/// The widths of a post's column on a phone and on a laptop, in pixels.
const PHONE_WIDTH: u32 = 360;
const COLUMN_WIDTH: u32 = 720;
/// The widths at which a figure is measured, and for which its poster has a picture.
const WIDTHS: [u32; 5] = [PHONE_WIDTH, 390, 640, COLUMN_WIDTH, 824];
const ON_PHONE: &str = "(max-width: 560px)";
/// Feeds and readers without scripts never get the figure, so they need no room for it.
const WITH_SCRIPTS: &str = "(scripting)";
/// An empty image in the figures' folder.
const BLANK: &str = "posters/blank.svg";

/// `most_width` is the figure's attribute `width`.
pub fn widths(most_width: Option<u32>) -> Vec<u32> {
    let mut widths = Vec::from(WIDTHS.map(|width| width.min(most_width.unwrap_or(width))));
    widths.dedup();
    widths
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Placeholder {
    /// The poster's URL.
    pub poster: Option<String>,
    /// Whether the poster plays the figure once.
    pub is_moving: bool,
    /// The figure's height at each of its `widths`, in pixels. Empty if it has not been measured.
    pub heights: Vec<(u32, u32)>,
}

impl Placeholder {
    /// The figure's script and element. Until the script has run, and wherever it does not run,
    /// browsers show the element's content. MDX allows no `style`, so an image there is what
    /// reserves the height.
    pub fn element(&self, figure: &Figure) -> String {
        // The plain code ends with `<moving-parts …><a href="…">content</a></moving-parts>`.
        let code = figure.element();
        let Some((tag, link)) = code.split_once("><a ") else { return code };
        let Some((href, content)) = link.split_once('>') else { return code };
        let content = match &self.poster {
            Some(poster) => self.poster_picture(poster, figure) + "</a></moving-parts>",
            None if content.starts_with("<img") => content.into(),
            None => self.spacer(figure).unwrap_or_default() + content,
        };
        format!("{tag}{}><a {href}>{content}", self.attributes(figure))
    }

    /// Replaces the estimated height in the code of a plain iframe, which cannot grow, by the
    /// greatest one that was measured.
    pub fn fit_iframe(&self, code: String, figure: &Figure) -> String {
        let measured = self.heights.iter().map(|(_, height)| *height).max();
        let Some(height) = measured.filter(|_| figure.height.is_none()) else { return code };
        let Some((before, rest)) = code.split_once(" height=\"") else { return code };
        let after = rest.trim_start_matches(|letter: char| letter.is_ascii_digit());
        format!("{before} height=\"{height}{after}")
    }

    fn attributes(&self, figure: &Figure) -> String {
        let mut attributes = String::new();
        if hosted::is_downloaded_page(figure.page) {
            attributes += &format!(" src=\"{}\"", escape_attribute(figure.page));
        }
        if let Some(poster) = &self.poster {
            attributes += &format!(" poster=\"{}\"", escape_attribute(poster));
            // Hugo does not take parameters with and without a value in one call.
            attributes += if self.is_moving { " poster-plays=\"true\"" } else { "" };
        }
        if figure.height.is_none() && !self.heights.is_empty() {
            let pairs: Vec<_> =
                self.heights.iter().map(|(width, height)| format!("{width}:{height}")).collect();
            attributes += &format!(" heights=\"{}\"", pairs.join(" "));
        }
        attributes
    }

    /// The figure's width and height in a column of this width.
    fn size(&self, figure: &Figure, column: u32) -> Option<(u32, u32)> {
        let width = column.min(figure.width.unwrap_or(column));
        let measured =
            self.heights.iter().find(|(known, _)| *known == width).map(|(_, height)| *height);
        Some((width, figure.height.or(measured)?))
    }

    fn poster_picture(&self, poster: &str, figure: &Figure) -> String {
        let theme = match figure.frame.theme {
            Some(draw::theme::Theme::Light) => "#light",
            Some(draw::theme::Theme::Dark) => "#dark",
            None => "",
        };
        let url = escape_attribute(poster) + theme;
        let on_phone = self
            .size(figure, PHONE_WIDTH)
            .map(|size| source(ON_PHONE, &url, size))
            .unwrap_or_default();
        let size = self.size(figure, COLUMN_WIDTH).map(size_attributes).unwrap_or_default();
        format!(
            "<picture>{on_phone}<img src=\"{url}\" alt=\"{}\"{size} /></picture>",
            escape_attribute(figure.title)
        )
    }

    /// An invisible image as high as the figure will be.
    fn spacer(&self, figure: &Figure) -> Option<String> {
        let url = escape_attribute(hosted::folder_of(figure.page)) + BLANK;
        let (_, phone_height) = self.size(figure, PHONE_WIDTH)?;
        let (_, column_height) = self.size(figure, COLUMN_WIDTH)?;
        let on_phone = source(&format!("{WITH_SCRIPTS} and {ON_PHONE}"), &url, (1, phone_height));
        let in_column = source(WITH_SCRIPTS, &url, (1, column_height));
        Some(format!(
            "<picture>{on_phone}{in_column}<img src=\"{url}\" alt=\"\" width=\"0\" height=\"0\" \
             /></picture>"
        ))
    }
}

/// JSX needs the capital in `srcSet`, and HTML ignores it.
fn source(media: &str, url: &str, size: (u32, u32)) -> String {
    format!("<source media=\"{media}\" srcSet=\"{url}\"{} />", size_attributes(size))
}

fn size_attributes((width, height): (u32, u32)) -> String {
    format!(" width=\"{width}\" height=\"{height}\"")
}

/// Escapes an attribute's value. In MDX and in templates, braces would begin code.
fn escape_attribute(text: &str) -> String {
    let escape = |letter: char| {
        if "&\"<>{}".contains(letter) { format!("&#{};", u32::from(letter)) } else { letter.into() }
    };
    text.chars().map(escape).collect()
}

/// The URL of a file in a folder that an author has typed. Spaces would end it in `srcset`.
pub fn url_in(folder: &str, file: &str) -> String {
    let folder = folder.trim().replace(char::is_whitespace, "%20").replace('"', "%22");
    let slash = if folder.is_empty() || folder.ends_with('/') { "" } else { "/" };
    format!("{folder}{slash}{file}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use link::frame::{Frame, Show};

    fn code(poster: Option<&str>, height: Option<u32>) -> String {
        let figure = Figure {
            page: "/figures/app.html",
            slug: "quorum",
            fragment: "#/quorum?figure=moment",
            title: "\"><b>{x}",
            frame: &Frame { show: Show::USUAL, ..Frame::default() },
            height,
            parts: Show::USUAL,
            width: None,
        };
        let heights = vec![(360, 610), (720, 540)];
        Placeholder { poster: poster.map(String::from), is_moving: false, heights }.element(&figure)
    }

    #[test]
    fn a_poster_is_the_elements_content_too() {
        let code = code(Some("a.svg"), None);
        assert!(code.contains(" poster=\"a.svg\" heights=\"360:610 720:540\"><a href="), "{code}");
        assert!(code.contains("srcSet=\"a.svg\" width=\"360\" height=\"610\""), "{code}");
        let image = "<img src=\"a.svg\" alt=\"&#34;&#62;&#60;b&#62;&#123;x&#125;\" width=\"720\" \
                     height=\"540\" />";
        assert!(code.ends_with(&format!("{image}</picture></a></moving-parts>")), "{code}");
    }

    #[test]
    fn without_a_poster_the_caption_stays_and_the_height_is_reserved() {
        let free = code(None, None);
        assert!(
            free.contains("srcSet=\"/figures/posters/blank.svg\" width=\"1\" height=\"540\""),
            "{free}"
        );
        assert!(
            free.ends_with("&#123;x&#125;</a></moving-parts>") && !free.contains("poster="),
            "{free}"
        );
        let fixed = code(None, Some(420));
        assert!(
            fixed.contains("width=\"1\" height=\"420\"") && !fixed.contains("heights="),
            "{fixed}"
        );
    }

    #[test]
    fn a_typed_folder_becomes_a_url() {
        assert_eq!(url_in(" ", "a.svg"), "a.svg");
        assert_eq!(url_in("/my images", "a.svg"), "/my%20images/a.svg");
    }
}
