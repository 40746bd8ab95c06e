//! Figures on npm's `serve`, which redirects `app.html?embed` to `app`. `docusaurus serve` uses the
//! same library.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, ensure};

use super::figure_editor;
use super::host::{Host, html, state};
use crate::page::{Page, equal};
use crate::{npm, setup};

crate::tests::tests![
    an_element_a_link_and_the_preview_survive_the_redirect on [Chromium, Firefox],
    the_single_file_alone_gives_a_live_figure on [Chromium],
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

fn the_single_file_alone_gives_a_live_figure(page: &mut Page) -> Result<()> {
    let file = page.dist().join("moving-parts.html");
    page.goto(&(setup::file_url(&file)? + FIGURE))?;
    page.press("header", "Share")?;
    page.click(".to-editor")?;
    page.wait_text(".editor-advice", "Publish this HTML file as /moving-parts.html")?;
    let advice = page.text(".editor-advice")?;
    let (before_unit, _) = advice.split_once(" MB").context("no size")?;
    let stated: f64 = before_unit.rsplit(' ').next().unwrap_or_default().parse()?;
    ensure!((stated - file.metadata()?.len() as f64 / 1e6).abs() < 0.1, "{advice}");
    // Follow the advice: publish the file beside a page with the editor's code.
    let blog = Host::new(page, &html("", &figure_editor::code(page)?))?;
    std::fs::copy(&file, blog.folder.join("moving-parts.html"))?;
    let serve = Serve::start(&blog.folder)?;
    page.goto(&format!("{}/", serve.origin))?;
    let frame = "document.querySelector('iframe')";
    page.wait_until(&format!(
        "{frame}.contentDocument.querySelector('.figure-page')?.offsetHeight === \
         {frame}.offsetHeight"
    ))?;
    page.frame(Some("iframe"))?;
    page.wait_text("figcaption", "Monday")?;
    page.wait_for(".figure-bar input[type=range]")?;
    page.frame(None)
}
