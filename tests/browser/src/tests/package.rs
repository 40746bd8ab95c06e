//! The npm package, installed as the author of a blog would do it.

use std::fs;
use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};

use super::Skipped;
use super::host::{Host, state};
use super::poster::{assert_poster_gives_way, post_with, save_poster};
use crate::npm;
use crate::page::{Page, equal};
use crate::version::files_in;

crate::tests::tests![an_installed_package_shows_a_figure on [Chromium]];

fn output(command: &mut Command) -> Result<String> {
    let output = command.output().with_context(|| format!("could not start {command:?}"))?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(String::from_utf8(output.stdout)?)
}

fn an_installed_package_shows_a_figure(page: &mut Page) -> Result<()> {
    output(npm::command("npm").arg("--version"))
        .map_err(|_| Skipped("npm is not installed".into()))?;
    let blog = Host::new(page, "my own page")?;
    let run = |program: &str, arguments: &[&str]| {
        output(npm::command(program).args(arguments).current_dir(&blog.folder))
    };
    let xtask = format!("../xtask/xtask{}", std::env::consts::EXE_SUFFIX);
    let mut pack = Command::new(std::env::current_exe()?.with_file_name(xtask));
    let archives =
        output(pack.args(["package", "--from"]).arg(page.dist()).arg("--out").arg(&blog.folder))?;
    run(
        "npm",
        &[
            "install",
            "--offline",
            "--prefix",
            ".",
            archives.lines().next().context("no archive was made")?,
        ],
    )?;

    let copy_to =
        |folder| run("npx", &["--offline", "--no-install", "moving-parts", "copy", folder]);
    ensure!(
        copy_to(".").is_err_and(|why| why.to_string().contains("other files")),
        "a full folder was not refused"
    );
    equal(
        "the blog's page",
        fs::read_to_string(blog.folder.join("index.html"))?,
        "my own page".into(),
    )?;
    let to_paste: String =
        copy_to("figures")?.lines().filter(|line| line.starts_with('<')).collect();
    ensure!(
        fs::read_to_string(blog.folder.join("figures/licences.txt"))?.contains("plotters v"),
        "a notice is missing"
    );
    ensure!(
        blog.folder.join("figures/figures.txt").is_file(),
        "the sizes for the Share dialog are missing"
    );
    fs::write(
        blog.folder.join("index.html"),
        format!("<!doctype html><title>A post</title>{to_paste}"),
    )?;
    page.goto(&blog.server.url())?;
    let shown = state(page, "moving-parts")?;
    ensure!(
        shown["link"].as_str().is_some_and(|link| link.contains("hash-ring")),
        "the figure shows {shown}"
    );

    some_figures_can_be_copied(page, &blog, |arguments| {
        run("npx", &[&["--offline", "--no-install", "moving-parts", "copy"], arguments].concat())
    })?;

    let poster = save_poster(page, &format!("{}figures/", blog.server.url()))?;
    fs::write(blog.folder.join(poster.name), poster.svg)?;
    fs::write(blog.folder.join("poster.html"), post_with(&poster.code))?;
    page.goto(&format!("{}poster.html", blog.server.url()))?;
    assert_poster_gives_way(page)?;

    let mut serve = Command::new("node");
    serve.arg(blog.folder.join("node_modules/moving-parts/package/cli.mjs"));
    let mut server = serve.args(["serve", "--port", "0"]).stdout(Stdio::piped()).spawn()?;
    let said = server
        .stdout
        .take()
        .and_then(|out| BufReader::new(out).lines().next()?.ok())
        .unwrap_or_default();
    let front =
        page.goto(said.trim_start_matches("Serving on ")).and_then(|()| page.wait_for(".card"));
    server.kill()?;
    server.wait()?;
    front
}

fn some_figures_can_be_copied(
    page: &Page,
    blog: &Host,
    copy: impl Fn(&[&str]) -> Result<String>,
) -> Result<()> {
    for (arguments, why) in
        [(["few", "--only=kafak"], "no topic “kafak”"), (["figures", "--only=raft"], "whole site")]
    {
        ensure!(
            copy(&arguments).is_err_and(|error| error.to_string().contains(why)),
            "{arguments:?} was not refused"
        );
    }
    let said = copy(&["docs/few", "--only", "kafka"])?;
    ensure!(
        said.contains("src=\"/few/embed.js\""),
        "MkDocs serves its folder docs at the root: {said}"
    );
    // A later copy keeps the earlier figures.
    copy(&["docs/few", "--only", "quorum,capacity"])?;
    let folder = blog.folder.join("docs/few");
    let files = files_in(&folder, "")?;
    // Each of the three topics brings its archive, which an old post may need.
    let archives = files.iter().filter(|name| name.contains("--archive-")).count();
    ensure!(archives == 3 && files.len() - archives < 54, "{files:?}");
    for name in files.iter().filter(|name| name.ends_with(".html")) {
        let text = fs::read_to_string(folder.join(name))?;
        let names_file = |value: &&str| value.contains('.') && !value.contains(' ');
        // Every second piece between quotation marks is an attribute's value.
        let missing = text
            .split('"')
            .skip(1)
            .step_by(2)
            .filter(names_file)
            .find(|value| !value.contains(':') && !folder.join(value).is_file());
        equal(&format!("a missing file in {name}"), missing, None)?;
    }
    let figures = "<moving-parts id=a explainer=kafka controls=all></moving-parts>
        <moving-parts id=b explainer=quorum lesson=replicas></moving-parts>
        <moving-parts id=c explainer=capacity controls=all></moving-parts>";
    fs::write(
        blog.folder.join("index.html"),
        format!("<!doctype html><script src=docs/few/embed.js></script>{figures}"),
    )?;
    blog.server.take_served();
    page.goto(&blog.server.url())?;
    for id in ["#a", "#b", "#c"] {
        page.scroll_to(id)?;
        state(page, id)?;
        page.frame(Some(id))?;
        page.wait_for(".stage canvas[width]")?;
        let leads_inside = "[...document.links].some((it) => it.origin === location.origin)";
        equal("links into the copy", page.eval(leads_inside)?, false.into())?;
        page.frame(None)?;
    }
    page.goto(&format!("{}docs/few/quorum.html", blog.server.url()))?;
    page.wait_text(".credit", "Quorum")?;
    let missing = blog.server.take_served().into_iter().find(|served| served.status == 404);
    equal("a missing file", missing.map(|served| served.path), None)
}
