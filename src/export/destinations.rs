//! Where links and figures go, and which form of them works there.

use super::placeholder::Placeholder;
use link::frame::Frame;
use link::snippet::Figure;
use sim::decimal::grouped;

/// A form in which a run can be put into another page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// The script `embed.js` and its element.
    Element,
    /// The element's attributes in a shortcode for Hugo, which leaves HTML out of Markdown by
    /// default.
    Shortcode,
    Iframe,
    /// The figure as one file, and a frame that shows it.
    File,
    /// The address of the figure alone, for a site that makes the frame itself.
    Address,
    /// A picture that links to the run.
    Markdown,
    /// The run's link, to put on a saved picture or film.
    PictureAndLink,
}

/// The picture that a Markdown code shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MarkdownPicture {
    #[default]
    Png,
    AnimatedSvg,
    /// The topic's card on this site, which needs no file.
    Card,
}

impl Form {
    /// Whether readers can play the figure in the other page.
    pub fn is_live(self) -> bool {
        !matches!(self, Form::Markdown | Form::PictureAndLink)
    }

    /// What the author pastes. `file_stem` names the saved figure or picture, without its
    /// extension.
    pub fn code(
        self,
        figure: &Figure,
        placeholder: &Placeholder,
        picture: MarkdownPicture,
        file_stem: &str,
    ) -> String {
        match self {
            Form::Element => placeholder.element(figure),
            Form::Shortcode => shortcode(figure, placeholder),
            Form::Iframe => placeholder.fit_iframe(figure.iframe(), figure),
            // The file has its run and its options inside.
            Form::File => {
                let page = &format!("{file_stem}.html");
                let in_file = Figure { page, fragment: "", frame: &Frame::default(), ..*figure };
                placeholder.fit_iframe(in_file.iframe_of_file(), figure)
            }
            Form::Address => figure.source(),
            Form::Markdown => match picture {
                MarkdownPicture::Png => figure.markdown(Some(&format!("{file_stem}.png"))),
                MarkdownPicture::AnimatedSvg => figure.markdown(Some(&format!("{file_stem}.svg"))),
                MarkdownPicture::Card => figure.markdown(None),
            },
            Form::PictureAndLink => figure.live_address(),
        }
    }
}

/// Takes the attributes of the `<moving-parts>` element, and writes them as a Hugo shortcode.
fn shortcode(figure: &Figure, placeholder: &Placeholder) -> String {
    let without_flags = Frame { autoplay: false, again: false, ..figure.frame.clone() };
    let element = placeholder.element(&Figure { frame: &without_flags, ..*figure });
    let attributes =
        element.split_once("<moving-parts").and_then(|(_, rest)| rest.split('>').next());
    let mut attributes = attributes.unwrap_or_default().replace("&amp;", "&");
    // Hugo does not take parameters with and without a value in one call.
    for (flag, is_set) in [("autoplay", figure.frame.autoplay), ("loop", figure.frame.again)] {
        if is_set {
            attributes += &format!(" {flag}=\"true\"");
        }
    }
    format!("{{{{< moving-parts{attributes} >}}}}")
}

pub struct Destination {
    pub name: &'static str,
    pub form: Form,
    /// What the author has to do there.
    pub advice: &'static str,
}

pub const DESTINATIONS: [Destination; 16] = [
    Destination {
        name: "A blog or web page",
        form: Form::Element,
        advice: "Paste the two lines into HTML, Markdown, MDX or JSX.",
    },
    Destination {
        name: "A file, for any host or a disk",
        form: Form::File,
        advice: "The file needs no other site, and never changes. Open it as it is, or put it \
                 beside your page and paste the code.",
    },
    Destination {
        name: "Hugo",
        form: Form::Shortcode,
        advice: "Paste the shortcode into your post. The first time, also add the file that is \
                 shown under “Code”.",
    },
    Destination {
        name: "WordPress",
        form: Form::Element,
        advice: "Paste the code into a Custom HTML block. If WordPress removes it when you save, \
                 your role or plan allows no scripts or frames: choose “Mail, or anywhere else”.",
    },
    Destination {
        name: "Ghost",
        form: Form::Element,
        advice: "Paste the code into an HTML card. An address alone becomes a link, not a figure.",
    },
    Destination {
        name: "Medium",
        form: Form::PictureAndLink,
        advice: "Medium takes no embed code. Upload the picture or a GIF, and put the link to the \
                 live figure in its caption.",
    },
    Destination {
        name: "Substack",
        form: Form::PictureAndLink,
        advice: "Substack takes no embed code. Upload the picture or a GIF, and put the link to \
                 the live figure in its caption.",
    },
    Destination {
        name: "Confluence",
        form: Form::Address,
        advice: "In Confluence Cloud, insert the iFrame macro, paste the link as its URL, and set \
                 its height. If your site lacks that macro, use a picture.",
    },
    Destination {
        name: "Moodle",
        form: Form::Iframe,
        advice: "As a teacher, add a Page, and paste the code in the editor’s source code view. \
                 If your Moodle site removes the iframe, use a picture.",
    },
    Destination {
        name: "Canvas, or any iframe",
        form: Form::Iframe,
        advice: "This code is for sites that remove scripts. Paste it in the editor’s HTML view.",
    },
    Destination {
        name: "Notion",
        form: Form::Address,
        advice: "Type /embed, and paste the link. Then drag the frame until the whole figure fits.",
    },
    Destination {
        name: "dev.to",
        form: Form::Markdown,
        advice: "dev.to allows no frames. Upload the picture, or a GIF of at most 500 frames and \
                 25 MB, and put its address in place of the code’s file name.",
    },
    Destination {
        name: "A README, or other Markdown",
        form: Form::Markdown,
        advice: "This is a picture that links to your run. Save the picture beside your text. \
                 Under “Code”, you can choose one that moves.",
    },
    Destination {
        name: "Google Slides",
        form: Form::PictureAndLink,
        advice: "A slide cannot hold a live figure. Insert the picture or a GIF (not an SVG), and \
                 give it the link.",
    },
    Destination {
        name: "PowerPoint",
        form: Form::PictureAndLink,
        advice: "Insert the picture, and give it the link to the live figure. To show web content \
                 on a slide, PowerPoint uses add-ins.",
    },
    Destination {
        name: "Mail, or anywhere else",
        form: Form::PictureAndLink,
        advice: "Insert the picture or a GIF, and give it the link to the live figure.",
    },
];

/// Lengths in characters, each with the programs that refuse a longer link. The longest comes
/// first.
const LINK_LIMITS: [(usize, &str); 3] = [
    (8_000, "Discord, Slack and some mail programs"),
    (4_000, "Discord and Slack"),
    (2_000, "Discord"),
];

/// A sentence that says where an address is too long. `None` if it fits everywhere.
pub fn too_long_for(address: &str) -> Option<String> {
    let (_, places) = LINK_LIMITS.iter().find(|(limit, _)| address.len() > *limit)?;
    Some(format!(
        "This link has {} characters, which is too long for {places}.",
        grouped(address.len() as i64)
    ))
}

const DEV_TO_MOST_FRAMES: usize = 500;
const DEV_TO_MOST_MEGABYTES: u64 = 25;

/// A sentence that says where a GIF is rejected, and what to change.
pub fn gif_warning(frames: usize, bytes: u64) -> Option<String> {
    let (limit, remedy) = if frames > DEV_TO_MOST_FRAMES {
        (format!("{DEV_TO_MOST_FRAMES} frames"), "a higher speed")
    } else if bytes > DEV_TO_MOST_MEGABYTES * 1_000_000 {
        (format!("{DEV_TO_MOST_MEGABYTES} MB"), "a smaller width")
    } else {
        return None;
    };
    Some(format!(
        "dev.to rejects a GIF over {limit}: for that site, choose a shorter range or {remedy}."
    ))
}

/// Browsers read an SVG on the page's own thread. One of 13 MB has blocked a page for 2 s.
const LARGE_SVG_BYTES: u64 = 2_000_000;

/// A sentence that says why an animated SVG is too large for a page, and what to change.
pub fn svg_warning(bytes: u64) -> Option<&'static str> {
    (bytes > LARGE_SVG_BYTES).then_some(
        "An SVG of this size makes its page stall while it loads: choose a shorter range, a \
         higher speed or a video.",
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_gif_is_told_which_limit_it_exceeds() {
        assert_eq!(gif_warning(500, 25_000_000), None);
        assert!(gif_warning(501, 1).unwrap().contains("over 500 frames"));
        assert!(gif_warning(1, 25_000_001).unwrap().contains("over 25 MB"));
    }

    #[test]
    fn a_long_link_is_told_where_it_does_not_fit() {
        let warning = |length| too_long_for(&"a".repeat(length));
        assert_eq!(warning(2_000), None);
        assert_eq!(
            warning(2_001).unwrap(),
            "This link has 2,001 characters, which is too long for Discord."
        );
        assert!(warning(4_001).unwrap().ends_with("Discord and Slack."));
        assert!(warning(9_000).unwrap().contains("mail"));
    }
}
