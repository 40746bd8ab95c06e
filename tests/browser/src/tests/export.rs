//! Exports: pictures, films, figures, and the link as a QR code. The tests read the files that the
//! page offers for saving.

use anyhow::{Context, Result, bail, ensure};
use base64::Engine;
use serde_json::json;

use super::figure_editor;
use crate::page::{Page, equal};

crate::tests::tests![
    a_picture_has_the_size_that_was_chosen,
    a_picture_has_the_pages_pictures_and_question,
    a_gif_is_as_announced_and_always_the_same,
    a_film_is_cancelled,
    a_film_that_is_too_long_is_refused,
    a_range_is_typed,
    markdown_has_the_picture_of_this_moment,
    a_picture_is_copied,
    a_video_plays,
    exported_figures_equal_those_on_the_page,
    a_csv_can_have_semicolons_and_decimal_commas,
    an_export_frees_its_canvas,
    the_link_as_a_qr_code,
    a_refusal_by_the_browser_has_a_message,
];

/// A script that keeps every file that the page offers for saving: its name, its type and its
/// bytes.
pub const KEEP: &str = "\
    window.kept = [];
    const blobs = new Map(),
        was = URL.createObjectURL;
    URL.createObjectURL = blob => {
        const url = was.call(URL, blob);
        blobs.set(url, blob);
        return url;
    };
    HTMLAnchorElement.prototype.click = function () {
        const name = this.download,
            blob = blobs.get(this.href);
        const reader = new FileReader();
        reader.onload = () =>
            window.kept.push([name, blob.type, reader.result.split(',')[1] ?? '']);
        reader.readAsDataURL(blob);
    };";

const RUN: &str = "#/quorum?w=1&r=1&do=1ms:write(1,x);12ms:read(2,x)&t=12.4ms";

fn open(page: &Page, fragment: &str, tab: &str) -> Result<()> {
    page.before_load(KEEP);
    page.open(fragment)?;
    page.press("header", "Share")?;
    press(page, tab)
}

/// Presses the button in the dialog whose text is exactly `says`.
fn press(page: &Page, says: &str) -> Result<()> {
    let button = format!(
        "[...document.querySelectorAll('dialog button')].find(it => it.textContent === '{says}')"
    );
    page.wait_until(&button)?;
    page.run(&format!("{button}.click()"), &[]).map(drop)
}

pub fn choose(page: &Page, field: &str, option: &str) -> Result<()> {
    let list = format!("document.querySelector('dialog select[aria-label=\"{field}\"]')");
    page.wait_until(&format!(
        "{list} && [...{list}.options].some(it => it.text.startsWith('{option}'))"
    ))?;
    page.run(
        &format!(
            "const list = {list};
             list.selectedIndex = [...list.options].findIndex(it => it.text.startsWith('{option}'));
             list.dispatchEvent(new Event('change', {{ bubbles: true }}));"
        ),
        &[],
    )
    .map(drop)
}

fn tick(page: &Page, label: &str) -> Result<()> {
    page.run(
        &format!("document.querySelector('dialog input[aria-label=\"{label}\"]').click()"),
        &[],
    )
    .map(drop)
}

/// Waits for the saved file with index `n`, and returns its name, type and bytes.
pub fn kept(page: &Page, n: usize) -> Result<(String, String, Vec<u8>)> {
    page.wait_until(&format!("window.kept.length > {n}"))?;
    let (name, kind, text): (String, String, String) =
        serde_json::from_value(page.eval(&format!("window.kept[{n}]"))?)?;
    Ok((name, kind, base64::engine::general_purpose::STANDARD.decode(text)?))
}

/// Reads the width and height of a PNG from its header.
fn png_size(bytes: &[u8]) -> Result<(u32, u32)> {
    ensure!(bytes.starts_with(b"\x89PNG\r\n\x1a\n"), "the file is not a PNG");
    let number = |from: usize| {
        bytes.get(from..from + 4).and_then(|b| b.try_into().ok()).map(u32::from_be_bytes)
    };
    number(16).zip(number(20)).context("a PNG without a size")
}

fn a_picture_has_the_size_that_was_chosen(page: &mut Page) -> Result<()> {
    open(page, RUN, "Picture")?;
    choose(page, "Size", "Slide")?;
    press(page, "Save PNG")?;
    let (name, kind, bytes) = kept(page, 0)?;
    equal("name", name.as_str(), "quorum-w-1-r-1-write-read-12.4ms.png")?;
    equal("kind", kind.as_str(), "image/png")?;
    equal("size", png_size(&bytes)?, (1280, 720))?;
    tick(page, "PNG twice as sharp")?;
    choose(page, "Colours", "Dark")?;
    press(page, "Save PNG")?;
    equal("twice", png_size(&kept(page, 1)?.2)?, (2560, 1440))?;
    choose(page, "Size", "Another")?;
    let field = |label: &str| format!("dialog input[aria-label='{label}']");
    for (label, value) in [("Width", "777"), ("Height", "555")] {
        page.clear(&field(label))?;
        page.type_into(&field(label), value)?;
        page.key("Tab")?;
    }
    tick(page, "PNG twice as sharp")?;
    press(page, "Save PNG")?;
    equal("typed", png_size(&kept(page, 2)?.2)?, (777, 555))?;
    page.clear(&field("Width"))?;
    page.type_into(&field("Width"), "99999")?;
    page.key("Tab")?;
    page.wait_text("dialog", "from 160 to 4096")?;
    // The dialog can also save the picture as SVG, with the question, the timestamp and the link
    // below it.
    tick(page, "Question, moment and link below the picture")?;
    press(page, "Save SVG")?;
    let (name, kind, bytes) = kept(page, 3)?;
    let text = String::from_utf8(bytes)?;
    equal("name", name.as_str(), "quorum-w-1-r-1-write-read-12.4ms.svg")?;
    equal("kind", kind.as_str(), "image/svg+xml")?;
    ensure!(
        text.contains("width=\"777\" height=\"555\"") && text.contains("12.4 ms · http"),
        "{}",
        &text[..300]
    );
    ensure!(text.contains("#1a1d22"), "the picture is not dark");
    page.assert_clean()
}

fn a_picture_has_the_pages_pictures_and_question(page: &mut Page) -> Result<()> {
    for topic in ["quorum", "kafka", "cache", "hash-ring?explore=hot-key"] {
        open(page, &format!("#/{topic}"), "Picture")?;
        tick(page, "Question, moment and link below the picture")?;
        press(page, "Save SVG")?;
        let svg = String::from_utf8(kept(page, 0)?.2)?;
        let question = page.text(".question-head h1")?;
        ensure!(svg.contains(question.trim()), "{topic} lacks “{question}”");
        // The sheet, the page's one picture, and the caption.
        equal(topic, svg.matches("<svg").count(), 3)?;
    }
    page.assert_clean()
}

/// Returns a GIF's frame count and its duration in hundredths of a second.
fn gif_frames(bytes: &[u8]) -> Result<(usize, usize)> {
    ensure!(bytes.starts_with(b"GIF89a"), "the file is not a GIF");
    const EXTENSION: u8 = 0x21;
    /// The extension with a frame's delay.
    const GRAPHIC_CONTROL: u8 = 0xf9;
    const IMAGE: u8 = 0x2c;
    const TRAILER: u8 = 0x3b;

    // The length of the colour table that follows a descriptor with these flags.
    let table = |flags: u8| if flags & 0x80 != 0 { 3usize << ((flags & 7) + 1) } else { 0 };
    let byte = |at: usize| bytes.get(at).copied().context("the file ends in the middle");

    // The first block follows a header of 13 bytes and the global colour table.
    let mut at = 13 + table(byte(10)?);
    let mut frames = 0;
    let mut hundredths = 0;
    loop {
        match byte(at)? {
            EXTENSION => {
                if byte(at + 1)? == GRAPHIC_CONTROL {
                    hundredths += usize::from(byte(at + 4)?) + 256 * usize::from(byte(at + 5)?);
                }
                at += 2;
            }
            IMAGE => {
                frames += 1;
                at += 10 + table(byte(at + 9)?) + 1;
            }
            TRAILER => return Ok((frames, hundredths)),
            other => anyhow::bail!("no block begins with {other:#x}"),
        }
        // Skip the block's data: pieces that each begin with their length, up to an empty one.
        while byte(at)? != 0 {
            at += usize::from(byte(at)?) + 1;
        }
        at += 1;
    }
}

fn a_gif_is_as_announced_and_always_the_same(page: &mut Page) -> Result<()> {
    open(page, RUN, "Film")?;
    choose(page, "What", "From the start to now")?;
    choose(page, "Width", "480")?;
    choose(page, "Speed", "2 ×")?;
    // The film covers 12.4 ms of the run at 20 ms per second, with one frame every 2 ms. The last
    // frame is held for an extra second.
    page.wait_text("dialog", "1.8 seconds, 8 pictures of 480 × ")?;
    press(page, "Make the film")?;
    let (name, kind, first) = kept(page, 0)?;
    equal("name", name.as_str(), "quorum-w-1-r-1-write-read-12.4ms.gif")?;
    equal("kind", kind.as_str(), "image/gif")?;
    let (frames, hundredths) = gif_frames(&first)?;
    equal("hundredths of a second", hundredths, 180)?;
    ensure!((4..=8).contains(&frames), "{frames} different pictures, not 4 to 8");
    page.wait_text("dialog", &format!("{frames} pictures, "))?;
    press(page, "Make the film")?;
    ensure!(kept(page, 1)?.2 == first, "the same link gives another file");
    // The browser can show the GIF that was saved.
    page.run("window.seen = new Image(); seen.src = 'data:image/gif;base64,' + kept[0][2];", &[])?;
    page.wait_until("window.seen.naturalWidth === 480")?;
    // A film of a whole lesson shows each step from its beginning to its end.
    page.key("Escape")?;
    page.open("#/quorum?lesson=majority.1")?;
    page.press("header", "Share")?;
    press(page, "Film")?;
    choose(page, "What", "The whole lesson")?;
    choose(page, "Speed", "4 ×")?;
    choose(page, "Width", "480")?;
    page.wait_text("dialog", " pictures of 480")?;
    press(page, "Make the film")?;
    let (frames, hundredths) = gif_frames(&kept(page, 0)?.2)?;
    ensure!(frames > 10 && hundredths > 600, "{frames} pictures in {hundredths}/100 s");
    page.assert_clean()
}

fn a_film_is_cancelled(page: &mut Page) -> Result<()> {
    open(page, "#/hash-ring?do=2s:add;5s:crash(3)&t=9", "Film")?;
    choose(page, "What", "The whole run")?;
    choose(page, "Kind", "GIF, smoother")?;
    choose(page, "Width", "1280")?;
    choose(page, "Speed", "¼")?;
    page.wait_text("dialog", " seconds, ")?;
    page.run(
        "window.worst = 0;
        let last = performance.now();
        window.beat = setInterval(() => {
            const now = performance.now();
            worst = Math.max(worst, now - last);
            last = now;
        }, 1);",
        &[],
    )?;
    press(page, "Make the film")?;
    page.wait_until("document.querySelector('dialog progress')?.value > 0")?;
    let worst = page.eval("(clearInterval(beat), worst)")?;
    println!("    the page was busy for {worst} ms at most");
    press(page, "Cancel")?;
    page.wait_gone("dialog progress")?;
    page.wait_text("dialog", "Make the film")?;
    equal("files", page.eval("window.kept.length")?.as_u64(), Some(0))?;
    // Closing the dialog while a film is being made has the same effect as the button “Cancel”: no
    // file is saved.
    press(page, "Make the film")?;
    page.wait_for("dialog progress")?;
    page.key("Escape")?;
    page.wait_gone("dialog[open]")?;
    equal("files", page.eval("window.kept.length")?.as_u64(), Some(0))?;
    page.assert_clean()
}

fn a_film_that_is_too_long_is_refused(page: &mut Page) -> Result<()> {
    open(page, "#/hash-ring?do=400s:add&t=401", "Film")?;
    choose(page, "What", "The whole run")?;
    page.wait_text("dialog", "the most is 1500 pictures")?;
    press(page, "Make the film")?;
    page.wait_text("dialog", "Choose a shorter range")?;
    equal("files", page.eval("window.kept.length")?.as_u64(), Some(0))?;
    page.assert_clean()
}

fn a_range_is_typed(page: &mut Page) -> Result<()> {
    open(page, RUN, "Film")?;
    choose(page, "What", "From …")?;
    choose(page, "Width", "480")?;
    let range = |from: &str, to: &str| -> Result<()> {
        for (label, text) in [("From", from), ("To", to)] {
            page.run(
                "const field = document.querySelector(`.take input[aria-label=${arguments[0]}]`);
                 field.value = arguments[1]; field.dispatchEvent(new Event('change'));",
                &[label.into(), text.into()],
            )?;
        }
        Ok(())
    };
    for (from, to, says) in [
        ("soon", "8 ms", "“soon” is no time; one is written 30 ms or 0.4 s"),
        ("8", "4", "A film has to begin before it ends"),
        ("0", "1 GB", "“1 GB” is no time"),
        ("0", "1 h", "The run ends at"),
        ("0", "3600 s", "The run ends at"),
    ] {
        range(from, to)?;
        page.wait_text(".take", says)?;
        press(page, "Make the film")?;
        page.wait_text(".take", says)?;
    }
    equal("files", page.eval("window.kept.length")?.as_u64(), Some(0))?;
    // The film covers 8 ms of the run at 10 ms per second, with one frame per millisecond. The last
    // frame is held for an extra second.
    range("4", "0,012 s")?;
    page.wait_text(".take", "1.9 seconds, 9 pictures of 480 × ")?;
    press(page, "Make the film")?;
    let (_, hundredths) = gif_frames(&kept(page, 0)?.2)?;
    equal("hundredths of a second", hundredths, 190)?;
    // In a lesson, the dialog proposes the time range of the current step for the film.
    page.key("Escape")?;
    page.open("#/hash-ring?lesson=join-leave.2")?;
    page.press("header", "Share")?;
    press(page, "Film")?;
    choose(page, "What", "From …")?;
    let ends = page
        .eval("[...document.querySelectorAll('.take input.text')].map((it) => it.value).join()")?;
    equal("the step's ends", ends.as_str(), Some(STEP))?;
    page.assert_clean()
}

/// The time range of the second step of `join-leave`, as the fields of the dialog show it.
const STEP: &str = "0.9 s,4.0 s";

fn markdown_has_the_picture_of_this_moment(page: &mut Page) -> Result<()> {
    page.open(RUN)?;
    page.wait_for(".stage canvas[width]")?;
    page.run(KEEP, &[])?;
    figure_editor::open(page, "Edit")?;
    figure_editor::go_back_to(page, "12.4")?;
    page.press(".editor-tabs", "Code")?;
    choose(page, "Where it goes", "A README")?;
    let code = "document.querySelector('textarea[aria-label=Code]').value";
    let said = page.eval(code)?;
    ensure!(
        said.as_str()
            .is_some_and(|it| it.contains("](quorum-w-1-r-1-write-read-12.4ms.png)](http")),
        "{said}"
    );
    press(page, "Save the picture")?;
    let (name, kind, bytes) = kept(page, 0)?;
    equal(
        "name",
        (name.as_str(), kind.as_str()),
        ("quorum-w-1-r-1-write-read-12.4ms.png", "image/png"),
    )?;
    ensure!(png_size(&bytes)?.0 > 1000, "{:?} is not twice as sharp", png_size(&bytes)?);
    page.wait_text(figure_editor::STATUS, "quorum-w-1-r-1-write-read-12.4ms.png has started")?;
    page.wait_text(".editor-advice", "Save the picture beside your text")?;
    choose(page, "Picture", "the topic’s card")?;
    page.wait_until(&format!("{code}.includes('/cards/quorum.png)](http')"))?;
    page.assert_clean()
}

fn a_picture_is_copied(page: &mut Page) -> Result<()> {
    open(page, RUN, "Picture")?;
    // The system's clipboard is shared by all tests, and reading it needs a permission.
    page.run(
        "window.ClipboardItem = class { constructor(types) { this.types = types } };
         const write = async ([item]) => { window.copiedBlob = await item.types['image/png'] };
         Object.defineProperty(navigator, 'clipboard', { value: { write } });",
        &[],
    )?;
    press(page, "Copy the picture")?;
    page.wait_text("dialog", "The picture is copied")?;
    equal(
        "a PNG",
        page.eval("copiedBlob.type === 'image/png' && copiedBlob.size > 1000")?,
        json!(true),
    )?;
    page.assert_clean()
}

/// A JavaScript expression that is true if the browser can record a canvas. WebKitGTK may claim
/// support but produce an empty file.
const RECORDS: &str = "(async () => {
    const canvas = document.createElement('canvas'), context = canvas.getContext('2d');
    const recorder = new MediaRecorder((context.fillRect(0, 0, 9, 9), canvas.captureStream(30)));
    let bytes = 0;
    recorder.ondataavailable = ({ data }) => { bytes += data.size; };
    const stopped = new Promise(done => { recorder.onstop = done; });
    recorder.start();
    for (let n = 0; n < 40; n++) {
        context.fillRect(n, n, 9, 9);
        await new Promise(done => setTimeout(done, 28));
    }
    recorder.stop();
    await stopped;
    return bytes > 0;
})()";

fn a_video_plays(page: &mut Page) -> Result<()> {
    open(page, RUN, "Film")?;
    let records = page.eval(RECORDS)? == json!(true);
    choose(page, "What", "From the start to now")?;
    let has_h264 =
        page.eval("MediaRecorder.isTypeSupported('video/mp4;codecs=avc1')")? == json!(true);
    choose(page, "Kind", "Video")?;
    choose(page, "Speed", "4 ×")?;
    page.wait_text("dialog", "Recording takes as long as the film")?;
    press(page, "Make the film")?;
    if !records {
        page.wait_text("dialog", "This browser could not record a video. Choose a GIF instead.")?;
        return page.assert_clean();
    }
    let (name, kind, bytes) = kept(page, 0)?;
    match name.as_str() {
        "quorum-w-1-r-1-write-read-12.4ms.webm" => {
            ensure!(!has_h264, "the video is WebM, although the browser can record MP4");
            equal("kind", kind.as_str(), "video/webm")?;
            ensure!(bytes.starts_with(&[0x1a, 0x45, 0xdf, 0xa3]), "the file is not WebM");
        }
        "quorum-w-1-r-1-write-read-12.4ms.mp4" => {
            equal("kind", kind.as_str(), "video/mp4")?;
            ensure!(bytes.get(4..8) == Some(b"ftyp"), "the file is not MP4");
        }
        other => bail!("a video is called {other}"),
    }
    page.assert_clean()?;
    // The page's security policy forbids videos, so an empty page without this policy plays the
    // saved video.
    let text = page.eval("window.kept[0][2]")?;
    page.goto("about:blank")?;
    page.run(
        "const video = window.video = document.createElement('video');
         video.muted = true;
         video.src = `data:${arguments[1]};base64,${arguments[0]}`;
         video.onloadedmetadata = () => video.currentTime = 1e6;",
        &[text, kind.into()],
    )?;
    // A recorded video has no duration until the browser seeks to its end.
    page.wait_until(
        "video.videoWidth === 640 && video.videoHeight > 200 && Number.isFinite(video.duration)",
    )?;
    let seconds = page.eval("video.duration")?.as_f64().context("no duration")?;
    // A film normally shows 10 ms of the run in each second. Here it is four times as fast, so 12.4
    // ms take 0.31 s, and the last frame is held for a second.
    ensure!((0.8..4.0).contains(&seconds), "{seconds} s");
    Ok(())
}

fn exported_figures_equal_those_on_the_page(page: &mut Page) -> Result<()> {
    open(page, RUN, "Readouts")?;
    page.run("document.querySelector('.numbers').open = true", &[])?;
    page.wait_for(".fig")?;
    for (n, button) in ["Readouts and checks", "What happened", "Charts"].iter().enumerate() {
        press(page, button)?;
        let (name, kind, bytes) = kept(page, n)?;
        ensure!(
            name.starts_with("quorum-w-1-r-1-write-read-12.4ms-") && name.ends_with(".csv"),
            "{name}"
        );
        equal("kind", kind.as_str(), "text/csv")?;
        let text = String::from_utf8(bytes)?;
        ensure!(text.lines().count() > 1, "{button} is empty");
        ensure!(text.lines().all(|line| !line.starts_with(['=', '+', '-', '@'])), "{text}");
        if n == 0 {
            let shown: Vec<(String, String)> = serde_json::from_value(page.eval(
                "[...document.querySelectorAll('.fig')].map(fig => [
                    fig.querySelector('.n').firstChild.data,
                    fig.querySelector('.l').textContent
                ])",
            )?)?;
            ensure!(!shown.is_empty(), "no figures on the page");
            for (value, label) in shown {
                let value = value.replace(',', "").replace('−', "-");
                let label = label.replace('"', "\"\"");
                let there = text.lines().any(|line| line.contains(&value) && line.contains(&label));
                ensure!(there, "{label}: {value} is not in\n{text}");
            }
        }
    }
    page.assert_clean()
}

fn a_csv_can_have_semicolons_and_decimal_commas(page: &mut Page) -> Result<()> {
    open(page, RUN, "Readouts")?;
    page.wait_for(".take .tick")?;
    tick(page, "CSV with semicolons and decimal commas")?;
    press(page, "Readouts and checks")?;
    let text = String::from_utf8(kept(page, 0)?.2)?;
    ensure!(
        text.starts_with("\u{feff}time_s;kind;") && text.contains("\r\n0,0124;figure;"),
        "{text}"
    );
    page.assert_clean()
}

fn an_export_frees_its_canvas(page: &mut Page) -> Result<()> {
    open(page, RUN, "Picture")?;
    page.run(
        "const toBlob = HTMLCanvasElement.prototype.toBlob;
        HTMLCanvasElement.prototype.toBlob = function (done) {
            window.exported = this;
            toBlob.call(this, done);
        };",
        &[],
    )?;
    press(page, "Save PNG")?;
    kept(page, 0)?;
    equal("the canvas's width", page.eval("window.exported.width")?, json!(0))
}

fn the_link_as_a_qr_code(page: &mut Page) -> Result<()> {
    open(page, RUN, "QR code")?;
    page.wait_for("dialog svg.qr path")?;
    let modules = page.attribute("dialog svg.qr", "viewBox")?.context("no size")?;
    ensure!(
        modules
            .split(' ')
            .next_back()
            .is_some_and(|side| side.parse::<u32>().is_ok_and(|side| side > 30)),
        "{modules}"
    );
    page.key("Escape")?;
    let lines = "users%20%3D%205%20M%20users%0A".repeat(60);
    open(page, &format!("#/capacity?sheet={lines}"), "QR code")?;
    page.wait_text("dialog[open]", "too long for a QR code")?;
    page.assert_clean()
}

fn a_refusal_by_the_browser_has_a_message(page: &mut Page) -> Result<()> {
    page.before_load(
        "HTMLCanvasElement.prototype.toBlob = function (done) {
            done(null);
        };
        delete window.MediaRecorder;",
    );
    open(page, RUN, "Picture")?;
    press(page, "Save PNG")?;
    page.wait_text("dialog", "The browser has no room for a picture of")?;
    press(page, "Film")?;
    page.wait_text("dialog", "GIF, smoother")?;
    ensure!(!page.text("dialog")?.contains("Video"), "a video is offered without a recorder");
    page.run("HTMLCanvasElement.prototype.getContext = () => null;", &[])?;
    press(page, "Make the film")?;
    page.wait_text("dialog", "no room for pictures of this size")?;
    page.assert_clean()
}
