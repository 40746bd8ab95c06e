//! Figures on npm's `serve`, which redirects `app.html?embed` to `app`. `docusaurus serve` uses the
//! same library.

use std::fs;
use std::io::{BufRead, BufReader, Cursor};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, ensure};

use super::export::{KEEP, kept};
use super::host::{Host, html, state};
use super::{figure_editor, poster};
use crate::page::{Page, equal};
use crate::{npm, setup};

crate::tests::tests![
    an_element_a_link_and_the_preview_survive_the_redirect on [Chromium, Firefox],
    the_single_file_alone_gives_light_figures,
];

const FIGURE: &str = "#/hash-ring?figure.caption=Monday&figure.control=vnodes=1..64&t=1";

struct Serve {
    process: Child,
    origin: String,
}

impl Serve {
    fn start(folder: &Path) -> Result<Serve> {
        let process = Command::new("node")
            .arg(npm::folder()?.join("serve/build/main.js"))
            .args(["--listen", "tcp://127.0.0.1:0", "--no-clipboard", "--no-request-logging"])
            .arg(folder)
            .env("NO_UPDATE_CHECK", "1")
            .stdout(Stdio::piped())
            .spawn()?;
        let mut serve = Serve { process, origin: String::new() };
        let output = BufReader::new(serve.process.stdout.as_mut().context("serve has no output")?);
        let origin = output
            .lines()
            .map_while(Result::ok)
            .find_map(|line| Some(line[line.find("http://")?..].to_string()));
        serve.origin = origin.context("serve has not started")?;
        Ok(serve)
    }
}

impl Drop for Serve {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn an_element_a_link_and_the_preview_survive_the_redirect(page: &mut Page) -> Result<()> {
    let serve = Serve::start(page.dist())?;
    let origin = &serve.origin;
    let element = format!("<moving-parts params=\"{FIGURE}\" theme=dark></moving-parts>");
    let _host =
        Host::open(page, &html(&format!("<script src=\"{origin}/embed.js\"></script>"), &element))?;
    state(page, "moving-parts")?;
    page.frame(Some("moving-parts"))?;
    page.wait_text("[data-theme=dark] figcaption", "Monday")?;
    equal("the path after the redirect", page.eval("location.pathname")?.as_str(), Some("/app"))?;
    page.frame(None)?;
    page.goto(&format!("{origin}/hash-ring.html?embed{FIGURE}"))?;
    page.wait_text("figcaption", "Monday")?;
    page.goto(&format!("{origin}/{FIGURE}"))?;
    figure_editor::open(page, "Edit")?;
    figure_editor::wait_in_preview(
        page,
        "querySelector('figcaption')?.textContent.includes('Monday')",
    )
}

/// An author without a toolchain publishes two figures, and unpacks one download over the other.
fn the_single_file_alone_gives_light_figures(page: &mut Page) -> Result<()> {
    let blog = Host::new(page, "")?;
    let quorum = "#/quorum?figure.caption=Tuesday&t=1";
    let mut codes = Vec::new();
    for (fragment, caption) in [(FIGURE, "Monday"), (quorum, "Tuesday")] {
        codes.push(download_figure(page, fragment, caption, &blog.folder)?);
    }
    fs::create_dir(blog.folder.join("posts"))?;
    for (name, code) in ["ring", "quorum"].iter().zip(&codes) {
        fs::write(blog.folder.join(format!("posts/{name}.html")), poster::post_with(code))?;
    }

    let serve = Serve::start(&blog.folder)?;
    for (name, caption) in [("ring", "Monday"), ("quorum", "Tuesday")] {
        page.goto(&format!("{}/posts/{name}", serve.origin))?;
        poster::assert_poster_gives_way(page)?;
        page.frame(Some("moving-parts"))?;
        page.wait_text("figcaption", caption)?;
        page.wait_for(".stage canvas[width]")?;
        // WebKit lists a preloaded file twice.
        let loaded = page.eval(
            "[...new Map(performance.getEntriesByType('resource')
                .map(file => [file.name, file.decodedBodySize])).values()]
                .reduce((sum, bytes) => sum + bytes, 0)",
        )?;
        let loaded = loaded.as_u64().unwrap_or_default();
        ensure!((500_000..2_500_000).contains(&loaded), "{name} has {loaded} bytes, uncompressed");
        page.frame(None)?;
    }
    Ok(())
}

/// Makes a figure in the single file, unpacks its download into `site`, and returns its code.
fn download_figure(page: &Page, fragment: &str, caption: &str, site: &Path) -> Result<String> {
    page.goto("about:blank")?;
    page.goto(&(setup::file_url(&page.dist().join("moving-parts.html"))? + fragment))?;
    page.wait_for(".stage canvas[width]")?;
    // A file that was built with `--url` leads to that site instead. The prebuilt one names none.
    page.run("document.querySelector('link[rel=canonical]')?.remove()", &[])?;
    page.run(KEEP, &[])?;
    figure_editor::open(page, "Code")?;
    figure_editor::wait_in_preview(page, &format!("textContent.includes('{caption}')"))?;
    figure_editor::wait_in_preview(page, "querySelector('.figure-bar button')")?;
    page.wait_text(".editor-advice", "add the files in its folder to /moving-parts/")?;
    page.press(".editor-foot", "Download the figure")?;
    let (name, _, archive) = kept(page, 0)?;
    page.wait_text(figure_editor::STATUS, &format!("The download of {name}"))?;
    zip::ZipArchive::new(Cursor::new(archive))?.extract(site)?;

    let code = figure_editor::code(page)?;
    let (_, poster) = code.split_once(" poster=\"/").context("the code names no poster")?;
    let (stem, _) = poster.split_once(".svg").context("the poster is no SVG")?;
    let in_download = fs::read_to_string(site.join(format!("{stem}.txt")))?;
    equal("the code in the download", in_download.trim_end(), code.as_str())?;
    Ok(code)
}
