//! Where links and figures go, and which form of them works there.

use sim::decimal::grouped;

/// A form in which a run can be put into another page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// The script `embed.js` and its element.
    Element,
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

impl Form {
    /// Whether readers can play the figure in the other page.
    pub fn is_live(self) -> bool {
        matches!(self, Form::Element | Form::Iframe | Form::File | Form::Address)
    }
}

pub struct Destination {
    pub name: &'static str,
    pub form: Form,
    /// What the author has to do there.
    pub advice: &'static str,
}

pub const DESTINATIONS: [Destination; 9] = [
    Destination {
        name: "My own site (HTML, MkDocs, Astro, slides)",
        form: Form::Element,
        advice: "Paste the code into the page. The figure sets its own height, and loads when it comes near the screen.",
    },
    Destination {
        name: "A file of my own, for any host or a disk",
        form: Form::File,
        advice: "The file has about 1 MB, needs no other site, and never changes. Open it as it is, or put it beside \
                 your page and paste the code.",
    },
    Destination {
        name: "WordPress",
        form: Form::Element,
        advice: "Paste the code into a Custom HTML block. If WordPress removes it when you save, your role or plan \
                 allows no scripts or frames: choose “Slides, mail or anywhere else”.",
    },
    Destination {
        name: "Ghost",
        form: Form::Element,
        advice: "Paste the code into an HTML card. An address alone becomes a link, not a figure.",
    },
    Destination {
        name: "Canvas, or another site that allows only frames",
        form: Form::Iframe,
        advice: "Such a site removes scripts, so this code has none. Paste it in the editor’s HTML view.",
    },
    Destination {
        name: "Notion",
        form: Form::Address,
        advice: "Type /embed, and paste this address. Then drag the frame until the whole figure fits.",
    },
    Destination {
        name: "dev.to",
        form: Form::Markdown,
        advice: "dev.to allows neither scripts nor frames, so this is a picture that links to your run. Save the \
                 picture, upload it there, and put its address in place of the file name.",
    },
    Destination {
        name: "A README, or other Markdown",
        form: Form::Markdown,
        advice: "This is a picture that links to your run. Save the picture beside your text.",
    },
    Destination {
        name: "Slides, mail or anywhere else",
        form: Form::PictureAndLink,
        advice: "Save a picture, or make a film below. Insert it there, and give it this link.",
    },
];

/// The longest link that each takes, in characters, from the longest limit to the shortest.
const LINK_LIMITS: [(usize, &str); 3] =
    [(8_000, "Discord, Slack and some mail programs"), (4_000, "Discord and Slack"), (2_000, "Discord")];

/// A sentence that says where an address is too long. `None` if it fits everywhere.
pub fn too_long_for(address: &str) -> Option<String> {
    let (_, places) = LINK_LIMITS.iter().find(|(limit, _)| address.len() > *limit)?;
    Some(format!("This link has {} characters, which is too long for {places}.", grouped(address.len() as i64)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_link_is_told_where_it_does_not_fit() {
        let warning = |length| too_long_for(&"a".repeat(length));
        assert_eq!(warning(2_000), None);
        assert_eq!(warning(2_001).unwrap(), "This link has 2,001 characters, which is too long for Discord.");
        assert!(warning(4_001).unwrap().ends_with("Discord and Slack."));
        assert!(warning(9_000).unwrap().contains("mail"));
    }
}
