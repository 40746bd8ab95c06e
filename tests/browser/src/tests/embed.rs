//! Figures that are embedded in other sites' pages: with a strict security policy, in sandboxed
//! frames, in slides.

use std::fs;

use anyhow::{Context, Result, ensure};
use moving_parts::export::destinations::{DESTINATIONS, Form};
use serde_json::{Value, json};
use static_server::{Server, Site};

use super::figure_editor;
use super::host::{Host, SCRIPT, assert_only, html, state, wait_painted};
use crate::npm;
use crate::page::{Page, equal};

// WebKit's driver focuses every frame that it reads, so the focus tests skip WebKit.
crate::tests::tests![
    a_page_with_a_strict_policy,
    two_figures_are_independent on [Chromium, Firefox],
    properties_may_be_set_before_the_script_loads,
    a_plain_iframe_reports_its_height,
    a_sandboxed_frame_with_scripts_only,
    a_sandboxed_frame_names_the_missing_header on [Chromium, Firefox],
    a_slide_deck_keeps_its_keys on [Chromium, Firefox],
    a_figure_has_the_theme_of_the_page_around_it,
    a_plain_figure_loads_its_lessons_for_a_step,
    the_code_from_share_works,
    steps_are_chosen_in_share,
    only_the_chosen_controls_are_shown,
    an_invalid_query_is_named,
    a_paused_figure_describes_its_moment,
    the_code_for_a_slide_fits_below_a_heading,
];

fn a_page_with_a_strict_policy(page: &mut Page) -> Result<()> {
    let origin = page.url();
    let origin = origin.trim_end_matches('/');
    let rules = format!(
        "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; script-src \
         {origin}; frame-src {origin}; img-src {origin}\">{SCRIPT}"
    );
    let body = "<h1>Quorums</h1>
        <moving-parts id=a explainer=quorum params=\"w=1&amp;r=1&amp;do=1ms:write(1,x);12ms:read(2,x)&amp;t=5ms\"></moving-parts>
        <pre>PLACE</pre>
        <moving-parts id=far explainer=capacity></moving-parts>";
    let host = Host::open(page, &html(&rules, &body.replace("PLACE", &"\n".repeat(400))))?;
    let first = state(page, "#a")?;
    let link = first["link"].as_str().unwrap_or_default();
    ensure!(
        link.starts_with("#/quorum?")
            && link.contains("w=1&r=1&rev=12&do=0.001s:write(1,x);0.012s:read(2,x)&t=0.005"),
        "{link}"
    );
    equal("playing", first["playing"].clone(), json!(false))?;
    // The figure reports its content height to the host page, which cannot measure it.
    wait_painted(page, "#a")?;
    page.frame(Some("#a"))?;
    let inside =
        page.eval("document.querySelector('main').offsetHeight")?.as_f64().unwrap_or_default();
    page.frame(None)?;
    let outside = page.rect("#a")?[3];
    ensure!((inside - outside).abs() <= 1.0, "{inside} px inside, {outside} px outside");
    // A figure far below the screen is not loaded yet.
    equal(
        "far",
        page.eval("!document.querySelector('#far').shadowRoot.querySelector('iframe')")?,
        json!(true),
    )?;
    page.run(
        "window.heard = [];
        for (const kind of ['statechange', 'checkbroken'])
            document
                .querySelector('#a')
                .addEventListener(kind, e => heard.push([kind, e.detail]));
        document.querySelector('#a').play();",
        &[],
    )?;
    page.wait_until(
        "window.heard.some(
            ([kind, it]) => kind === 'statechange' && it.playing && it.time > 0.006
        )",
    )?;
    page.wait_until(
        "window.heard.some(
            ([kind, it]) => kind === 'statechange' && !it.playing && it.time >= it.end
        )",
    )?;
    page.run("document.querySelector('#a').seek(0.012)", &[])?;
    page.wait_until("window.heard.at(-1)[1].time === 0.012")?;
    page.run("document.querySelector('#far').scrollIntoView()", &[])?;
    ensure!(
        state(page, "#far")?["link"].as_str().is_some_and(|link| link.starts_with("#/capacity")),
        "no capacity"
    );
    assert_only(page, &host)
}

fn two_figures_are_independent(page: &mut Page) -> Result<()> {
    let one = |id: &str| {
        format!(
            "<moving-parts id={id} explainer=hash-ring params=\"lesson=join-leave\" steps=2-4 \
             loading=eager></moving-parts>"
        )
    };
    let host = Host::open(page, &html(SCRIPT, &[one("a"), one("b")].concat()))?;
    let a = state(page, "#a")?;
    let b = state(page, "#b")?;
    equal("first steps", (&a["step"], &b["step"]), (&json!(2), &json!(2)))?;
    page.run(
        "window.heard = [];
        document
            .querySelector('#a')
            .addEventListener('stepchange', e => heard.push(e.detail.step));
        document.querySelector('#a').step('next');",
        &[],
    )?;
    page.wait_until("window.heard.at(-1) === 3")?;
    page.run("document.querySelector('#a').step = 4", &[])?;
    page.wait_until("window.heard.at(-1) === 4")?;
    // The figure shows only the steps 2 to 4 of its lesson and is at step 4. So the commands for
    // the next step and for step 5 do nothing.
    page.run(
        "document.querySelector('#a').step('next'); document.querySelector('#a').step(5)",
        &[],
    )?;
    equal("at the end", state(page, "#a")?["step"].clone(), json!(4))?;
    equal("the other", state(page, "#b")?["step"].clone(), json!(2))?;
    equal("reflected", page.attribute("#a", "step")?, Some("4".into()))?;
    page.run("document.querySelector('#a').theme = 'dark'", &[])?;
    page.frame(Some("#a"))?;
    page.wait_until("document.documentElement.dataset.theme === 'dark'")?;
    page.frame(None)?;
    page.frame(Some("#b"))?;
    equal("its theme", page.eval("document.documentElement.dataset.theme")?, json!("light"))?;
    page.frame(None)?;
    // Until the reader clicks into a figure, key presses go to the host page and do not change the
    // figure.
    page.key("ArrowRight")?;
    equal("untouched", state(page, "#b")?["link"].clone(), b["link"].clone())?;
    assert_only(page, &host)
}

fn properties_may_be_set_before_the_script_loads(page: &mut Page) -> Result<()> {
    let body = "<script>const it = document.createElement('moving-parts'); it.id = 'a'; it.explainer = 'quorum';
        it.lesson = 'overlap'; it.steps = '1-3'; it.step = 2; it.autoplay = false; it.controls = 'caption';
        document.body.append(it)</script><script src=\"FIGURES/embed.js\"></script>";
    let entry = moving_parts::explainers::find("quorum").context("no quorum")?;
    let slug = teaching::lessons_of(entry)[1].slug;
    let host = Host::open(page, &html("", &body.replace("overlap", slug)))?;
    let first = state(page, "#a")?;
    equal("step", (&first["lesson"], &first["step"]), (&json!(slug), &json!(2)))?;
    equal("controls", page.attribute("#a", "controls")?, Some("caption".into()))?;
    page.run(
        "document.querySelector('#a').explainer = 'hash-ring';
        document.querySelector('#a').lesson = null;
        document.querySelector('#a').steps = '';
        document.querySelector('#a').step = null;",
        &[],
    )?;
    page.wait_until(
        "document
            .querySelector('#a')
            .state()
            .then(it => it && it.link.startsWith('#/hash-ring'))",
    )?;
    assert_only(page, &host)
}

fn a_plain_iframe_reports_its_height(page: &mut Page) -> Result<()> {
    let body =
        "<script>window.told = []; addEventListener('message', (e) => told.push(e.data))</script>
        <iframe src=\"FIGURES/?embed#/hash-ring\" width=600 height=200 title=ring></iframe>";
    let host = Host::open(page, &html("", body))?;
    let forms = [
        "it.sentinel === 'amp' && it.type === 'embed-size' && it.height > 300",
        "it.context === 'iframe.resize' && it.src.includes('#/hash-ring') && it.height > 300",
        "it.subject === 'lti.frameResize' && it.height > 300",
    ];
    for form in forms {
        page.wait_until(&format!("window.told.some((it) => {form})"))
            .with_context(|| form.to_string())?;
    }
    assert_only(page, &host)
}

/// Blog engines often put unknown content into a frame without storage, history and origin. In
/// WebKit, `'self'` then matches nothing, so the figures' policy must name their own site, as a
/// build with `--url` does.
fn a_sandboxed_frame_with_scripts_only(page: &mut Page) -> Result<()> {
    if page.browser() == crate::browser::Browser::Webkit {
        page.name_site();
    }
    let body = "<script>window.told = []; addEventListener('message', (e) => told.push(e.data))</script>
        <iframe id=f sandbox=allow-scripts src=\"FIGURES/?embed&controls=all#/hash-ring?do=1s:add\" width=900 height=900 title=ring></iframe>";
    let host = Host::open(page, &html("", body))?;
    page.wait_until("window.told.some((it) => it.event === 'ready')")?;
    page.frame(Some("#f"))?;
    page.wait_text(".caption", "1,000 keys on 5 servers")?;
    page.click(".transport .play")?;
    page.wait_until(
        "document.querySelector('.transport .t').textContent.includes('10.0') &&
            !document.querySelector('[aria-label=Pause]')",
    )?;
    // The button that opens a lesson is below the visible part of the window, where not every
    // driver can click. So a script clicks it.
    page.wait_for(".chapter")?;
    page.run("document.querySelector('.chapter').click()", &[])?;
    page.wait_for(".steps")?;
    page.frame(None)?;
    // A frame without an origin cannot start a worker. The browser may report that as an error, but
    // the figure works without a worker.
    let foreign = page.foreign_requests()?;
    ensure!(
        foreign.iter().all(|url| url.starts_with(&host.server.origin())),
        "requests to other servers: {foreign:?}"
    );
    let errors = page.errors()?;
    ensure!(errors.iter().all(|error| error.contains("worker")), "{errors:?}");
    Ok(())
}

fn a_sandboxed_frame_names_the_missing_header(page: &mut Page) -> Result<()> {
    let figures = Server::start(Site { allows_any_origin: false, ..Site::new(page.dist()) }, 0)?;
    let frame = format!(
        "<iframe id=f sandbox=allow-scripts src=\"{}?embed#/quorum\" title=q></iframe>",
        figures.url()
    );
    let _host = Host::open(page, &html("", &frame))?;
    page.frame(Some("#f"))?;
    page.wait_text("#loading", "sends the header Access-Control-Allow-Origin")?;
    page.frame(None)
}

fn a_slide_deck_keeps_its_keys(page: &mut Page) -> Result<()> {
    let reveal = npm::folder()?.join("reveal.js/dist");
    let deck = "<div class=reveal><div class=slides>
        <section><h2>One</h2></section>
        <section><moving-parts id=a explainer=hash-ring lesson=join-leave steps=2-4 height=420></moving-parts>
            <p><span class=fragment data-figure=\"#a\" data-step=3>then</span> <span class=fragment data-figure=\"#a\" data-step=4>and then</span></p></section>
        <section><h2>Three</h2></section></div></div>
        <script src=reveal.js></script>
        <script>Reveal.initialize({ transition: 'none', hash: false });
        const drive = (e, back) => { for (const it of e.fragments) if (it.dataset.figure)
            document.querySelector(it.dataset.figure).step = Number(it.dataset.step) - (back ? 1 : 0); };
        Reveal.on('fragmentshown', (e) => drive(e, false)); Reveal.on('fragmenthidden', (e) => drive(e, true));</script>";
    let host =
        Host::new(page, &html(&format!("<link rel=stylesheet href=reveal.css>{SCRIPT}"), deck))?;
    for file in ["reveal.js", "reveal.css"] {
        fs::copy(reveal.join(file), host.folder.join(file))?;
    }
    page.goto(&host.server.url())?;
    page.wait_until("window.Reveal && Reveal.isReady()")?;
    // Firefox's driver sends no keys to this page before a click.
    page.click("h2")?;
    page.key("ArrowRight")?;
    page.wait_until("Reveal.getIndices().h === 1")?;
    equal("first", state(page, "#a")?["step"].clone(), json!(2))?;
    // After a click in the figure, keyboard focus returns to the slide deck, even if the deck has
    // not yet sent the figure a command.
    let released = "document.querySelector('#a').shadowRoot.activeElement?.tagName === 'SPAN'";
    // The click is aimed from outside the frame. From inside, Firefox's driver misses on a slide
    // that is scaled.
    page.click("#a")?;
    page.wait_until(released)?;
    // The slide has fragments, which the presenter shows one after the other. Each fragment moves
    // the figure to another step.
    page.key("ArrowRight")?;
    page.wait_until("document.querySelector('#a').state().then((it) => it.step === 3)")?;
    page.key("ArrowRight")?;
    page.wait_until("document.querySelector('#a').state().then((it) => it.step === 4)")?;
    page.key("ArrowLeft")?;
    page.wait_until("document.querySelector('#a').state().then((it) => it.step === 3)")?;
    // A click in the figure leaves the keyboard focus with the slides. If the figure gets the
    // focus, Esc returns it.
    page.frame(Some("#a"))?;
    // The figure fits into the height that it has on the slide, because nobody scrolls a slide.
    page.wait_until(
        "document.querySelector('.stage-card').getBoundingClientRect().bottom <= innerHeight + 1",
    )?;
    page.frame(None)?;
    page.run("document.querySelector('#a').shadowRoot.activeElement.blur()", &[])?;
    page.click("#a")?;
    page.wait_until(released)?;
    page.frame(Some("#a"))?;
    page.run("window.focus()", &[])?;
    page.key("End")?;
    page.wait_until(
        "document.querySelector('input[aria-label=Moment]').value ===
            document.querySelector('input[aria-label=Moment]').max",
    )?;
    page.key("Escape")?;
    page.frame(None)?;
    page.wait_until(&format!("{released} && document.hasFocus()"))?;
    equal("the deck stayed", page.eval("Reveal.getIndices().h")?, json!(1))?;
    page.key("ArrowRight")?;
    page.key("ArrowRight")?;
    page.wait_until("Reveal.getIndices().h === 2")?;
    assert_only(page, &host)
}

fn a_figure_has_the_theme_of_the_page_around_it(page: &mut Page) -> Result<()> {
    let body =
        "<style>.night, [data-md-color-scheme=slate] { background: #15171c; color: #eee }</style>
        <script>document.body.className = 'night'</script>
        <moving-parts id=a explainer=hash-ring lesson=join-leave loading=eager></moving-parts>";
    let host = Host::open(page, &html(SCRIPT, body))?;
    let themed = |page: &mut Page, theme: &str| -> Result<()> {
        state(page, "#a")?;
        page.frame(Some("#a"))?;
        page.wait_until(&format!("document.documentElement.dataset.theme === '{theme}'"))?;
        page.frame(None)
    };
    themed(page, "dark")?;
    page.run("document.body.className = ''", &[])?;
    themed(page, "light")?;
    // MkDocs Material
    page.run("document.body.dataset.mdColorScheme = 'slate'", &[])?;
    themed(page, "dark")?;
    // Another style sheet, while the figure is on a hidden slide
    page.run("document.body.hidden = true; document.styleSheets[0].disabled = true", &[])?;
    page.settle()?;
    page.run("document.body.hidden = false", &[])?;
    themed(page, "light")?;
    assert_only(page, &host)
}

fn a_plain_figure_loads_its_lessons_for_a_step(page: &mut Page) -> Result<()> {
    let host =
        Host::open(page, &html(SCRIPT, "<moving-parts id=a explainer=hash-ring></moving-parts>"))?;
    equal("the step at first", state(page, "#a")?["step"].clone(), Value::Null)?;
    page.run("const a = document.querySelector('#a'); a.step(2); a.step('next')", &[])?;
    equal("the step after both calls", state(page, "#a")?["step"].clone(), json!(3))?;
    page.frame(Some("#a"))?;
    page.wait_step(3)?;
    page.frame(None)?;
    assert_only(page, &host)
}

fn the_code_from_share_works(page: &mut Page) -> Result<()> {
    page.open("#/quorum?w=1&r=1&do=1ms:write(1,x);12ms:read(2,x)&t=12.4ms")?;
    page.press("header", "Share")?;
    page.wait_for(".to-editor")?;
    let link = page.eval("document.querySelector('.copy input').value")?;
    page.click(".to-editor")?;
    figure_editor::go_back_to(page, "12.4")?;
    page.press(".editor-tabs", "More")?;
    page.press(".figure-editor", "Simulator")?;
    page.wait_text(".weight", " KB with gzip")?;
    let code = |page: &Page, destination: &str| -> Result<String> {
        super::export::choose(page, "Where it goes", destination)?;
        figure_editor::code(page)
    };
    let element = code(page, "WordPress")?;
    let frame = code(page, "Canvas")?;
    let markdown = code(page, "dev.to")?;
    ensure!(!frame.contains("<script") && !markdown.contains('<'), "{frame} {markdown}");
    // A saved file has the run inside.
    for destination in DESTINATIONS.iter().filter(|it| it.form != Form::File) {
        let code = code(page, destination.name)?;
        ensure!(
            code.contains("0.012s:read"),
            "the code for {} loses the run: {code}",
            destination.name
        );
    }
    ensure!(
        markdown.starts_with("[![How many replicas")
            && markdown.contains("](quorum-w-1-r-1-write-read-12.4ms.png)](http"),
        "{markdown}"
    );
    let host = Host::open(page, &html("", &element))?;
    let shown = state(page, "moving-parts")?;
    let same =
        |shown: &Value| shown["link"].as_str().map(|it| it.split('?').nth(1).map(str::to_string));
    equal(
        "of the element",
        same(&shown),
        Some(link.as_str().and_then(|it| it.split('?').nth(1)).map(str::to_string)),
    )?;
    assert_only(page, &host)?;
    let script =
        "<script>window.told = []; addEventListener('message', (e) => told.push(e.data))</script>";
    let _host = Host::open(page, &html("", &[script, &frame].concat()))?;
    page.wait_until("window.told.some((it) => it.event === 'ready')")?;
    let ready = page.eval("window.told.find((it) => it.event === 'ready').detail.link")?;
    equal("of the frame", ready, shown["link"].clone())?;
    equal("errors", page.errors()?, vec![])
}

fn steps_are_chosen_in_share(page: &mut Page) -> Result<()> {
    page.open("#/quorum?lesson=levels.2")?;
    page.wait_for(".lesson h1")?;
    figure_editor::open(page, "More")?;
    page.press(".figure-editor", "Whole lesson")?;
    let code = "document.querySelector('textarea[aria-label=Code]').value";
    ensure!(
        page.eval(code)?.as_str().is_some_and(|code| !code.contains("steps=")),
        "the code lists steps although all are chosen"
    );
    super::export::choose(page, "Last step", "4")?;
    super::export::choose(page, "First step", "2")?;
    let element = figure_editor::code(page)?;
    ensure!(element.contains("steps=\"2-4\""), "{element}");
    let host = Host::open(page, &html("", &element))?;
    let shown = state(page, "moving-parts")?;
    equal("its step", shown["step"].clone(), json!(2))?;
    assert_only(page, &host)
}

fn only_the_chosen_controls_are_shown(page: &mut Page) -> Result<()> {
    let has = |page: &Page, query: &str| -> Result<Vec<u64>> {
        page.goto(&format!("{}?embed{query}#/hash-ring", page.url()))?;
        page.wait_for(if query.contains("actions") { ".actions" } else { ".stage-card" })?;
        [
            ".caption",
            ".transport",
            ".transport .play",
            ".scrub",
            ".actions",
            ".credit",
            "header, footer, .claim",
        ]
        .iter()
        .map(|css| page.count(css))
        .collect()
    };
    equal("usual", has(page, "")?, vec![0, 1, 1, 1, 0, 1, 0])?;
    // The ring says in a note what happens, so only an author who asks gets a caption as well.
    equal("a caption", has(page, "&controls=caption")?, vec![1, 0, 0, 0, 0, 0, 0])?;
    equal("none", has(page, "&controls=none")?, vec![0, 0, 0, 0, 0, 0, 0])?;
    equal("some", has(page, "&controls=scrub,actions")?, vec![0, 1, 0, 1, 1, 0, 0])?;
    page.assert_clean()
}

fn an_invalid_query_is_named(page: &mut Page) -> Result<()> {
    page.goto(&format!(
        "{}?embed&controls=fly&theme=<b>&accent=url(x)#/hash-ring?servers=x",
        page.url()
    ))?;
    for part in ["controls=fly", "theme=<b>", "accent=url(x)", "servers=x"] {
        page.wait_text(".notes", part)?;
    }
    page.wait_text(".stage-card canvas.live, body", "")?;
    page.assert_clean()
}

fn a_paused_figure_describes_its_moment(page: &mut Page) -> Result<()> {
    let description = "document.querySelector('.stage .live').getAttribute('aria-label')";
    page.open("?embed&autoplay#/kafka?seed=1")?;
    page.wait_until("parseFloat(document.querySelector('.transport .t')?.textContent) > 1")?;
    page.click(".transport .play")?;
    page.wait_until(&format!(
        "{description}.includes(`lag at ${{document.querySelector('.transport .t').textContent}}`)"
    ))
}

/// The code that Share gives for this size. `content` is a choice of “What to embed”.
pub fn code_from_share(page: &Page, content: &str, size: &str) -> Result<String> {
    figure_editor::open(page, "More")?;
    page.press(".figure-editor", content)?;
    super::export::choose(page, "Size of the figure", size)?;
    let code = figure_editor::code(page)?;
    page.key("Escape")?;
    page.wait_gone("dialog[open]")?;
    Ok(code)
}

/// Fails if a figure hides a part of itself, or has to be scrolled.
pub fn assert_whole(page: &Page, figure: &str) -> Result<()> {
    const CUT_OFF: &str = "\
        [document.documentElement, ...document.querySelectorAll('body, body *')]
            .filter(it => {
                const clips =
                    it === document.documentElement ||
                    getComputedStyle(it).overflow !== 'visible';
                return (
                    clips &&
                    it.querySelector('canvas, button') &&
                    it.clientHeight > 1 &&
                    (it.scrollHeight > it.clientHeight + 1 ||
                        it.scrollWidth > it.clientWidth + 1)
                );
            })
            .map(
                it =>
                    `${it.className || it.tagName}: ${it.scrollWidth} × ${it.scrollHeight} in ${it.clientWidth} × ${it.clientHeight}`
            )";
    page.scroll_to(figure)?;
    state(page, figure)?;
    page.frame(Some(figure))?;
    page.wait_for(".stage canvas[width]")?;
    page.settle()?;
    let whole = page.wait_until(&format!("{CUT_OFF}.length === 0"));
    let cut_off = page.eval(CUT_OFF)?;
    page.frame(None)?;
    whole.with_context(|| format!("cut off: {cut_off}"))
}

fn the_code_for_a_slide_fits_below_a_heading(page: &mut Page) -> Result<()> {
    let reveal = npm::folder()?.join("reveal.js/dist");
    for (fragment, content) in [
        ("#/kafka", "Figure"),
        ("#/kafka", "Simulator"),
        ("#/capacity", "Simulator"),
        ("#/quorum?lesson=majority.2", "Whole lesson"),
    ] {
        page.open(fragment)?;
        let figure = code_from_share(page, content, "on a slide of reveal.js")?;
        let deck = format!(
            "<div class=reveal><div class=slides><section><h2>A heading</h2>{figure}</section></div></div>
             <script src=reveal.js></script><script>Reveal.initialize()</script>"
        );
        let host = Host::new(
            page,
            &html(
                "<link rel=stylesheet href=reveal.css><link rel=stylesheet href=theme.css>",
                &deck,
            ),
        )?;
        for file in ["reveal.js", "reveal.css"] {
            fs::copy(reveal.join(file), host.folder.join(file))?;
        }
        fs::copy(reveal.join("theme/serif.css"), host.folder.join("theme.css"))?;
        page.goto(&host.server.url())?;
        assert_whole(page, "moving-parts").context(fragment)?;
        page.wait_until(
            "document.querySelector('section').offsetHeight <= Reveal.getConfig().height",
        )?;
    }
    Ok(())
}
