//! Writes the site's pages, each from index.html with its own content, and the sitemap.

use explainer::Registration;
use moving_parts::article::{self, Pictures, Stills};
use moving_parts::explainers::{REGISTRY, TOPICS};
use moving_parts::front::page::{self as front_page, checked};
use moving_parts::markup::address::{self, CHECKED, FRONT};
use moving_parts::markup::escaped;
use moving_parts::prerender;
use std::fmt::Write;
use std::path::Path;
use std::{fs, io};
use teaching::lesson::Outline;
use teaching::lesson::{archive, library, repository};

/// The page without content, which `embed.js` opens.
const BARE: &str = "app.html";

const NO_REPOSITORY: &str = "<meta name=\"repository\" content=\"\">";

/// What a page shows before the program runs.
struct Content<'a> {
    name: &'a str,
    /// The style sheet's name for this kind of page.
    screen: &'static str,
    html: String,
}

/// The metadata for an HTML page's `<head>`.
struct HeadMetadata<'a> {
    title: &'a str,
    claim: &'a str,
    /// The page's file name. Empty for index.html.
    file: &'a str,
    /// The file name of the link preview image in `cards/`, without its extension.
    card: &'a str,
    /// The alt text of the link preview image.
    alt: &'a str,
}

/// Either may be empty.
pub struct Addresses<'a> {
    /// The site's own, with a slash at its end. Without it, addresses are relative.
    pub url: &'a str,
    pub repository: &'a str,
}

/// Writes every page into `dir`. The repository's index.html is the template of all.
pub fn write(dir: &Path, addresses: Addresses) -> io::Result<()> {
    let Addresses { url, repository: source_url } = addresses;
    let index = repository::read("index.html")?;
    let index = index.replacen(NO_REPOSITORY, &repository_meta(source_url), 1);
    let site = Site { index: &index, dir, url };

    fs::write(dir.join(BARE), page(&index, &HOME, url, None)?)?;
    site.write_front_pages(source_url)?;
    if !url.is_empty() {
        fs::write(dir.join("sitemap.xml"), sitemap(url))?;
    }
    for topic in TOPICS {
        site.copy_link_preview(topic.entry.meta.slug)?;
        site.write_article(topic)?;
    }
    Ok(())
}

const HOME: HeadMetadata = HeadMetadata {
    title: front_page::TITLE,
    claim: front_page::SENTENCE,
    file: "",
    card: "moving-parts",
    alt: "Six simulations of distributed systems",
};

/// What all pages of one build share.
struct Site<'a> {
    /// The text of index.html.
    index: &'a str,
    dir: &'a Path,
    url: &'a str,
}

impl Site<'_> {
    /// The front page, and the page on how the models are checked.
    fn write_front_pages(&self, repository: &str) -> io::Result<()> {
        let Site { index, dir, url } = *self;
        let html = with_pictures(dir, |pictures| prerender::page(FRONT, repository, pictures))??;
        let content = Content { name: FRONT, screen: "front", html };
        fs::write(dir.join(address::article(FRONT)), page(index, &HOME, url, Some(content))?)?;

        let file = address::article(CHECKED);
        let head =
            HeadMetadata { title: checked::TITLE, claim: checked::CLAIM, file: &file, ..HOME };
        let content = Content { name: CHECKED, screen: "front", html: checked::write(repository) };
        fs::write(dir.join(&file), page(index, &head, url, Some(content))?)
    }

    /// A new topic has no preview yet, and takes the site's.
    fn copy_link_preview(&self, slug: &str) -> io::Result<()> {
        let cards = [
            explainer::topic_folder(slug).join("card.png"),
            self.dir.join("cards/moving-parts.png"),
        ];
        if let Some(card) = cards.iter().find(|card| card.is_file()) {
            fs::create_dir_all(self.dir.join("cards"))?;
            fs::copy(card, self.dir.join(format!("cards/{slug}.png")))?;
        }
        Ok(())
    }

    fn write_article(&self, topic: &Registration) -> io::Result<()> {
        let Site { index, dir, url } = *self;
        let meta = topic.entry.meta;
        for written in with_pictures(dir, |pictures| article::write(topic, pictures))? {
            let title = format!("{} · Moving Parts", written.title);
            let file = address::article(&written.name);
            let head = HeadMetadata {
                title: &title,
                claim: &written.description,
                file: &file,
                card: meta.slug,
                alt: meta.question,
            };
            let end_of_head = format!("{}</head>", learning_resource(&written, meta.question, url));
            let content = Content { name: &written.name, screen: "article", html: written.html };
            let html = page(index, &head, url, Some(content))?;
            fs::write(dir.join(&file), html.replacen("</head>", &end_of_head, 1))?;
        }
        Ok(())
    }
}

fn repository_meta(repository: &str) -> String {
    NO_REPOSITORY.replace("\"\"", &format!("\"{}\"", escaped(repository)))
}

/// An article as schema.org describes it to search engines.
fn learning_resource(page: &article::Page, question: &str, url: &str) -> String {
    let duration = format!("PT{}M", page.minutes);
    let address = format!("{url}{}", address::article(&page.name));
    let mut facts = vec![
        ("@context", "https://schema.org"),
        ("@type", "LearningResource"),
        ("name", &page.title),
        ("description", &page.description),
        ("teaches", question),
        ("learningResourceType", "interactive article"),
        ("interactivityType", "mixed"),
        ("inLanguage", "en"),
        ("timeRequired", &duration),
    ];
    if !url.is_empty() {
        facts.push(("url", &address));
    }

    // Escaping `<` keeps a text from ending the script element.
    let json = |text: &str| {
        text.replace('\\', "\\\\").replace('"', "\\\"").replace('<', "\\u003c").replace('\n', " ")
    };
    let facts: String =
        facts.iter().map(|(name, text)| format!("\"{name}\":\"{}\",", json(text))).collect();
    format!(
        "<script type=\"application/ld+json\">{{{facts}\"isAccessibleForFree\":true}}</script>\n"
    )
}

/// Returns what `write` makes, and saves its pictures.
fn with_pictures<T>(dir: &Path, write: impl FnOnce(&mut Pictures) -> T) -> io::Result<T> {
    let mut pictures = Pictures { stills: Stills::Drawn, files: Vec::new() };
    let html = write(&mut pictures);
    for (name, picture) in pictures.files {
        super::write_file(&dir.join(name), &picture)?;
    }
    Ok(html)
}

/// A sitemap must have full addresses.
fn sitemap(url: &str) -> String {
    let mut files = vec![String::new(), address::article(CHECKED)];
    for entry in REGISTRY {
        let slug = entry.meta.slug;
        let deeper = Outline::of(teaching::lessons_of(entry)).deeper.iter();
        files.push(address::article(slug));
        files.extend(deeper.map(|lesson| address::article(&address::page_of(slug, lesson))));
    }
    let lines: String = files
        .iter()
        .map(|file| format!("<url><loc>{}{file}</loc></url>\n", escaped(url)))
        .collect();
    let head = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>";
    format!(
        "{head}\n<urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{lines}</urlset>\n"
    )
}

/// The template `index` with a page's own head and content.
fn page(
    index: &str,
    words: &HeadMetadata,
    url: &str,
    content: Option<Content>,
) -> io::Result<String> {
    const STYLE: &str = "<link rel=\"stylesheet\"";
    let index = with_site_in_policy(index, url);
    let index =
        replace_between(&index, "<title>", "<meta name=\"color-scheme\"", &head(words, url))?;
    let Some(Content { name, screen, html }) = content else { return Ok(index) };
    let index = index
        .replacen(
            "<html lang=\"en\"",
            &format!("<html lang=\"en\" data-page=\"{name}\" data-screen=\"{screen}\""),
            1,
        )
        .replacen(STYLE, &format!("<script src=\"first-screen.js\"></script>\n{STYLE}"), 1);
    let body = format!("<noscript>{STYLE} href=\"plain.css\"></noscript>\n{html}\n");
    replace_between(&index, "<noscript>", "</body>", &body)
}

/// Adds the site's origin to the Content Security Policy. In a sandboxed iframe, Safari matches no
/// URL against `'self'`.
fn with_site_in_policy(index: &str, url: &str) -> String {
    let origin: String = url.split('/').take(3).collect::<Vec<_>>().join("/");
    let letters = |c: char| c.is_ascii_alphanumeric() || ":/.-[]".contains(c);
    // The site's address is left out if it has any unusual character. A semicolon, for example,
    // could add rules of its own to the policy.
    if origin.starts_with("http") && origin.chars().all(letters) {
        index.replace("'self'", &format!("'self' {origin}"))
    } else {
        index.to_string()
    }
}

/// Replaces the part of `text` from the marker `start` (inclusive) to the marker `end` (exclusive).
fn replace_between(text: &str, start: &str, end: &str, with: &str) -> io::Result<String> {
    let missing = || io::Error::other(format!("index.html must have {start} and, after it, {end}"));
    let from = text.find(start).ok_or_else(missing)?;
    let to = from + text.get(from..).and_then(|rest| rest.find(end)).ok_or_else(missing)?;
    Ok([text.get(..from), Some(with), text.get(to..)].into_iter().flatten().collect())
}

fn head(words: &HeadMetadata, url: &str) -> String {
    let mut out = String::new();
    let address = if url.is_empty() && words.file.is_empty() { "./" } else { words.file };
    let title = escaped(words.title);
    let claim = escaped(words.claim);
    let _ =
        writeln!(out, "<title>{title}</title>\n<meta name=\"description\" content=\"{claim}\">");
    let _ =
        writeln!(out, "<link rel=\"canonical\" href=\"{}\">", escaped(&format!("{url}{address}")));
    // Open Graph properties, for link previews.
    let image = format!("{url}cards/{}.png", words.card);
    for (property, content) in [
        ("type", "website"),
        ("site_name", "Moving Parts"),
        ("title", words.title),
        ("description", words.claim),
        ("url", &format!("{url}{address}")),
        ("image", &image),
        ("image:width", "1200"),
        ("image:height", "630"),
        ("image:alt", words.alt),
    ] {
        let _ = writeln!(out, "<meta property=\"og:{property}\" content=\"{}\">", escaped(content));
    }
    // The build adds a hash to the names of these files, so the app finds them here.
    for entry in REGISTRY.iter() {
        let slug = entry.meta.slug;
        let _ = writeln!(out, "<meta name=\"lessons-{slug}\" content=\"lessons/{slug}.txt\">");
        if repository::exists(&library::archive_folder(slug)) {
            let file = archive::site_file(slug);
            let _ = writeln!(out, "<meta name=\"archive-{slug}\" content=\"lessons/{file}\">");
        }
        if archive::lesson_named(entry, teaching::algorithm::CHAPTER).is_some() {
            let file = moving_parts::markup::algorithm::listings_file(slug);
            let _ = writeln!(out, "<meta name=\"rust-{slug}\" content=\"lessons/{file}\">");
        }
    }
    out.push_str("<meta name=\"twitter:card\" content=\"summary_large_image\">\n");
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    const INDEX: &str = "<html lang=\"en\">\n<title>x</title>\n\
                         <meta name=\"color-scheme\" content=\"light\">\n\
                         <script src=\"boot.js\"></script>\n<noscript><p>no</p></noscript></body>";

    #[test]
    fn a_page_has_its_own_words_and_escapes_them() {
        let words = HeadMetadata {
            title: "a <b> & \"c\"",
            claim: "d",
            file: "e.html",
            card: "e",
            alt: "f",
        };
        let content = Content { name: "e", screen: "article", html: "<p>body</p>".into() };
        let page = page(INDEX, &words, "https://x.org/y/", Some(content)).expect("a page");
        assert!(page.contains(
            "data-page=\"e\" data-screen=\"article\">\n\
             <title>a &lt;b&gt; &amp; &quot;c&quot;</title>"
        ));
        assert!(page.contains("<link rel=\"canonical\" href=\"https://x.org/y/e.html\">"));
        assert!(page.contains("content=\"https://x.org/y/cards/e.png\""));
        assert!(
            !page.contains("oembed"),
            "a static answer to oEmbed would lose the run in the fragment"
        );
        assert!(page.contains("<p>body</p>\n</body>") && !page.contains("<p>no</p>"));
        assert!(page.contains("<script src=\"boot.js\"></script>"));
        assert!(
            super::page("<html>", &words, "", None).is_err(),
            "an index.html without a title and a noscript element"
        );
    }

    #[test]
    fn the_sitemap_lists_the_front_page_and_every_article() {
        let text = sitemap("https://x.org/a&b/");
        let map = roxmltree::Document::parse(&text).expect("XML");
        let all: Vec<_> = map
            .descendants()
            .filter(|node| node.has_tag_name("loc"))
            .filter_map(|node| node.text())
            .collect();
        assert_eq!(all.iter().filter(|file| !file.contains("--")).count(), REGISTRY.len() + 2);
        assert!(all.contains(&"https://x.org/a&b/quorum--tail.html"));
        assert!(
            all.contains(&"https://x.org/a&b/") && all.contains(&"https://x.org/a&b/paxos.html")
        );
    }

    #[test]
    fn every_article_is_described_in_valid_json() {
        for entry in REGISTRY {
            let [name, title, description] =
                [entry.meta.slug, entry.meta.title, entry.meta.claim].map(String::from);
            let page = article::Page { name, title, description, minutes: 1, html: String::new() };
            let script = learning_resource(&page, entry.meta.question, "https://x.org/");
            let json = script.split_once('>').unwrap().1.split('<').next().unwrap();
            let data: serde_json::Value = serde_json::from_str(json).unwrap();
            assert_eq!(data["description"], entry.meta.claim);
            assert_eq!(data["url"], format!("https://x.org/{}.html", entry.meta.slug));
        }
    }

    #[test]
    fn a_policy_names_the_site() {
        let page = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'";
        let with = "default-src 'none'; script-src 'self' https://x.org:8443 'wasm-unsafe-eval'";
        assert_eq!(with_site_in_policy(page, "https://x.org:8443/y/"), with);
        for url in ["", "https://x.org; script-src */", "javascript://x/"] {
            assert_eq!(with_site_in_policy(page, url), page, "{url}");
        }
    }
}
