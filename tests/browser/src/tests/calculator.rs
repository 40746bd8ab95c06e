//! The capacity and latency calculators in the page: editing lines, measuring this machine,
//! exporting the sheet.

use anyhow::{Result, ensure};

use crate::page::{Page, equal};

const POSTS: &str = "#/capacity?preset=posts&show=quantities";

crate::tests::tests![
    sliders_and_sheet_are_one_text,
    a_phone_shows_picture_and_slider_together,
    a_line_is_added_and_used,
    mistakes_are_marked_and_kept,
    presets_replace_and_own_lines_come_back,
    undo_brings_back_the_sheet_before_a_preset,
    a_request_is_typed_in_the_first_view,
    a_role_is_changed_by_a_click,
    the_heading_follows_the_sheet,
    an_empty_sheet_is_one_press_away,
    the_caption_follows_each_typed_line,
    solving_backwards_waits_for_a_choice,
    two_sheets_are_compared,
    the_sheet_is_exported,
    any_text_is_accepted,
    a_long_text_survives_reload_back_and_a_new_visit,
    a_long_text_survives_a_reload_without_storage,
    an_oversized_paste_changes_nothing,
    every_letter_can_be_read,
    a_question_waits_for_its_answer,
    measured_on_this_machine,
    the_axis_is_narrowed,
    a_request_is_built_by_pressing_places,
    a_step_s_slider_changes_the_sheet,
];

const FIELD: &str = ".pad textarea";
const ROWS: &str = ".pad-row";

fn open_text(page: &Page) -> Result<()> {
    page.wait_for(FIELD)?;
    if page.count(".worksheet")? > 0 {
        return Ok(());
    }
    page.click(".tabs button:nth-child(2)")
}

/// Replaces the calculator's whole text, and sends the same event as typing or pasting does.
fn put(page: &Page, text: &str) -> Result<()> {
    open_text(page)?;
    page.run(
        "const field = document.querySelector(arguments[0]);
         field.focus();
         field.value = arguments[1];
         field.setSelectionRange(arguments[1].length, arguments[1].length);
         field.dispatchEvent(new InputEvent('input', { bubbles: true }));",
        &[FIELD.into(), text.into()],
    )?;
    Ok(())
}

/// The result that the page shows beside a line of the sheet, or what is wrong with the line.
fn result_of_line(page: &Page, line: usize) -> Result<String> {
    page.text(&format!("{ROWS}:nth-child({line}) .gives"))
}

fn sliders_and_sheet_are_one_text(page: &mut Page) -> Result<()> {
    let sheet_has = |part: &str| {
        page.wait_until(&format!("document.querySelector('{FIELD}').value.includes('{part}')"))
    };
    let enter = |text: &str| {
        page.run(
            "const field = document.querySelector('#number-0'); field.value = arguments[0];
             field.dispatchEvent(new Event('change'))",
            &[text.into()],
        )
    };
    page.open(POSTS)?;
    put(page, "kept = 5 years  # by law\nall = kept × 2 TB/yr")?;
    page.press(".tabs", "Sliders")?;
    let [x, y, w, h] = page.rect(".sliders [aria-label=kept]")?;
    page.drag((x + w / 2.0, y + h / 2.0), (x + w - 1.0, y + h / 2.0))?;
    sheet_has("kept = 10 years  # by law")?;
    enter("30y")?;
    page.numbers()?;
    page.wait_text(".figures", "60 TB")?;
    enter("3 GB")?;
    page.wait_text(".sliders .wrong", "not in bytes")?;
    sheet_has("kept = 30y")?;
    page.wait_until("/30y/.test(location.hash)")?;
    page.reload()?;
    page.wait_for(".sliders [aria-valuetext='30y']")?;
    page.assert_clean()
}

fn a_phone_shows_picture_and_slider_together(page: &mut Page) -> Result<()> {
    page.size(390, 844)?;
    page.open("#/capacity")?;
    for part in [".stage .live", ".asked [type=range]"] {
        page.wait_for(part)?;
        let [_, y, _, h] = page.rect(part)?;
        ensure!(y > 0.0 && h > 0.0 && y + h < 844.0, "{part} is at {y}");
    }
    page.assert_clean()
}

fn a_line_is_added_and_used(page: &mut Page) -> Result<()> {
    page.open(POSTS)?;
    page.wait_for(&format!("{ROWS} .gives b"))?;
    ensure!(page.count(".timeline[hidden]")? == 1, "nothing plays here");
    put(page, "users = 10 M users\nposts = users × 2 posts/user/day in posts/s")?;
    page.wait_text(&format!("{ROWS}:nth-child(2)"), "231.5 posts/s")?;
    // Below the sheet, the line with the caret is calculated step by step. Units that cancel are
    // struck out.
    page.wait_text(".pad-under .whiteboard", "86,400")?;
    ensure!(
        page.count(".pad-under .whiteboard s")? >= 2,
        "no unit cancels: {}",
        page.text(".pad-under")?
    );
    // Types a new line at the end of the sheet.
    page.click(FIELD)?;
    page.run(crate::keys::CARET_TO_END, &[])?;
    page.type_into(FIELD, "\npeak = posts × 3")?;
    page.wait_text(&format!("{ROWS}:nth-child(3) .gives"), "694.4 posts/s")?;
    // The link has the whole sheet, so a reload keeps it.
    page.wait_until("/sheet=.*peak = posts × 3/s.test(decodeURIComponent(location.hash))")?;
    page.reload()?;
    open_text(page)?;
    page.wait_text(&format!("{ROWS}:nth-child(3) .gives"), "694.4 posts/s")?;
    page.assert_clean()
}

fn mistakes_are_marked_and_kept(page: &mut Page) -> Result<()> {
    page.open(POSTS)?;
    put(page, "disk = 3 TB\nrate = 5 requests/s\nsum = disk + rate")?;
    page.wait_for(&format!("{ROWS}:nth-child(3) .wrong"))?;
    let why = result_of_line(page, 3)?;
    ensure!(
        why.contains("bytes") && why.contains("requests per second"),
        "the message does not name both units: {why}"
    );
    ensure!(
        page.count(&format!("{ROWS}:nth-child(3) u"))? == 1,
        "the mistake is not marked in the line"
    );
    let shown = page.eval(&format!("document.querySelector('{FIELD}').value"))?;
    equal(
        "what was typed stays",
        shown.as_str(),
        Some("disk = 3 TB\nrate = 5 requests/s\nsum = disk + rate"),
    )?;
    put(page, "a = b + 1\nb = a × 2")?;
    page.wait_text(".pad", "a")?;
    page.wait_for(&format!("{ROWS}:nth-child(1) .wrong"))?;
    let why = result_of_line(page, 1)?;
    ensure!(why.contains('b'), "the message does not name the other line of the circle: {why}");
    page.assert_clean()
}

fn an_empty_sheet_is_one_press_away(page: &mut Page) -> Result<()> {
    page.open(POSTS)?;
    page.wait_for(FIELD)?;
    page.press(".question-head", "New sheet")?;
    page.wait_until(&format!("document.querySelector('{FIELD}:focus')?.value === ''"))?;
    page.type_into(FIELD, "mine = 6 * 7")?;
    page.wait_text(ROWS, "42")?;
    page.assert_clean()
}

fn the_caption_follows_each_typed_line(page: &mut Page) -> Result<()> {
    page.open(POSTS)?;
    put(page, "")?;
    page.type_into(FIELD, "rate = 50 GB/day\nstored = rate * 3")?;
    page.wait_text(".caption", "1.736 MB/s")?;
    // The headline, “2 quantities”, stays the same.
    page.type_into(FIELD, "0 days")?;
    page.wait_text(".caption", "1.5 TB")?;
    page.assert_clean()
}

fn solving_backwards_waits_for_a_choice(page: &mut Page) -> Result<()> {
    let has = |line: &str| format!("document.querySelector('{FIELD}')?.value.includes('{line}')");
    page.open(POSTS)?;
    page.more_actions()?;
    page.type_into(".give input", "stored = 54.75 PB")?;
    page.key("Enter")?;
    page.wait_text(".offers", "Set with media to")?;
    page.wait_until(&has("with_media = 10%"))?;
    page.press(".offers", "Set with media to")?;
    page.wait_until(&format!("!{} && {}", has("with_media = 10%"), has("users = 300 M users")))?;
    page.assert_clean()
}

fn presets_replace_and_own_lines_come_back(page: &mut Page) -> Result<()> {
    page.open(POSTS)?;
    put(page, "mine = 6 × 7")?;
    page.wait_text(ROWS, "42")?;
    // The reader has changed the preset's text. So the list of presets shows “Custom”, and the
    // reader can choose the preset again.
    page.wait_until(
        "document.querySelector('#knob-preset').selectedOptions[0]?.textContent === 'Custom'",
    )?;
    page.run(
        "const select = document.querySelector('#knob-preset');
         select.selectedIndex = 0;
         select.dispatchEvent(new Event('change', { bubbles: true }));",
        &[],
    )?;
    page.wait_until(&format!("!document.querySelector('{FIELD}').value.includes('mine')"))?;
    page.press(".latest-work", "mine = 6 × 7")?;
    page.wait_until(&format!("document.querySelector('{FIELD}').value === 'mine = 6 × 7'"))?;
    page.assert_clean()
}

fn undo_brings_back_the_sheet_before_a_preset(page: &mut Page) -> Result<()> {
    let is_mine = format!("(document.querySelector('{FIELD}').value === 'mine = 6 * 7')");
    page.open(POSTS)?;
    put(page, "")?;
    page.type_into(FIELD, "mine = 6 * 7")?;
    page.wait_text(ROWS, "42")?;
    page.run(
        "const select = document.querySelector('#knob-preset');
         select.selectedIndex = 2;
         select.dispatchEvent(new Event('change', { bubbles: true }));",
        &[],
    )?;
    page.wait_until(&format!("!{is_mine}"))?;
    page.key("Control+z")?;
    page.wait_until(&is_mine)?;
    page.key("Control+y")?;
    page.wait_until(&format!("!{is_mine}"))?;
    page.assert_clean()
}

fn a_request_is_typed_in_the_first_view(page: &mut Page) -> Result<()> {
    page.size(390, 844)?;
    page.open("#/latency")?;
    page.wait_for(ROWS)?;
    let [_, y, _, h] = page.rect(ROWS)?;
    ensure!(y > 0.0 && y + h < 844.0, "the first line is at {y}");
    page.size(1280, 900)?;
    // Outside a question, typing brings a picture with one row for each line.
    page.open("#/latency?request=trips&show=journey")?;
    page.press(".question-head", "New sheet")?;
    page.wait_until(&format!("document.querySelector('{FIELD}:focus')?.value === ''"))?;
    page.type_into(FIELD, "3 round trips x 70 ms\ncache 20")?;
    page.wait_text(ROWS, "3 × 70 ms")?;
    page.wait_text(".pad-total", "without “cache 20”")?;
    page.press(".pad-question", "20 ms")?;
    page.wait_text(".pad-total", "230 ms")?;
    page.click(".pad-known button:last-child")?;
    page.wait_text(".pad-total", "380 ms")?;
    page.wait_until("/show=sheet/.test(location.hash) && /ocean/.test(location.hash)")?;
    page.reload()?;
    page.wait_text(".pad-total", "380 ms")?;
    let [_, top, _, height] = page.rect(".pad")?;
    let [_, y, _, h] = page.rect(".pictures")?;
    equal("the picture is level with the lines", (y, h), (top, height))?;
    page.assert_clean()
}

fn a_role_is_changed_by_a_click(page: &mut Page) -> Result<()> {
    page.open("#/latency?show=sheet")?;
    put(page, "users 20ms\norders 35ms")?;
    page.wait_text(".pad-total", "55 ms")?;
    page.press(".pad-roles", "parallel")?;
    page.wait_text(&format!("{ROWS}:nth-child(2) .pad-role"), "parallel")?;
    page.wait_text(".pad-total", "35 ms")?;
    page.assert_clean()
}

fn the_heading_follows_the_sheet(page: &mut Page) -> Result<()> {
    page.open("#/capacity?explore=kafka")?;
    page.wait_text("h1", "a Kafka cluster")?;
    put(page, "orders = 5000 requests/s")?;
    page.wait_text("h1", "Your estimate")?;
    page.assert_clean()
}

fn two_sheets_are_compared(page: &mut Page) -> Result<()> {
    let field = || page.eval(&format!("document.querySelector('{FIELD}').value"));
    let mine = "disk = 3 TB\nfull = disk × 70%";
    page.open(POSTS)?;
    put(page, mine)?;
    page.numbers()?;
    page.wait_text(".figures", "2.1 TB")?;
    page.menu("Compare")?;
    page.press(".stage-side + .stage-side", "Change run 2")?;
    page.wait_text(".pad-head", "Sheet: B")?;
    equal("B begins as A", field()?.as_str(), Some(mine))?;
    put(page, "disk = 4 TB\nfull = disk × 70%")?;
    page.wait_text(".figures", "2.8 TB")?;
    page.wait_text(".figures", "2.1 TB")?;
    page.press(".which-row", "Change both")?;
    page.wait_text(".pad-head", "Sheet: A")?;
    equal("A is as it was", field()?.as_str(), Some(mine))?;
    // The link contains the sheets of both compared runs, so a reload keeps them.
    page.wait_until("/vs.sheet=.*4 TB/s.test(decodeURIComponent(location.hash))")?;
    page.reload()?;
    page.wait_text(".strip", "2.1 TB")?;
    page.wait_text(".strip", "2.8 TB")?;
    page.assert_clean()
}

fn the_sheet_is_exported(page: &mut Page) -> Result<()> {
    page.before_load(
        "window.saved = [];
         const was = URL.createObjectURL;
         URL.createObjectURL = blob => {
             blob.text().then(text => window.saved.push([blob.type, text]));
             return was.call(URL, blob);
         };",
    );
    page.open(POSTS)?;
    put(page, "disk = 3 TB\nfull = disk × 70%")?;
    page.wait_text(&format!("{ROWS}:nth-child(2)"), "2.1 TB")?;
    page.press("header", "Share")?;
    page.wait_text("dialog[open]", "Export")?;
    for (tab, buttons) in
        [("Picture", vec!["Save SVG"]), ("Readouts", vec!["Save Markdown", "Save CSV"])]
    {
        press(page, tab)?;
        for button in buttons {
            press(page, button)?;
        }
    }
    page.wait_until("window.saved.length === 3")?;
    let saved: Vec<(String, String)> = serde_json::from_value(page.eval("window.saved")?)?;
    for (kind, part) in
        [("image/svg+xml", "<svg"), ("text/markdown", "| --- |"), ("text/csv", "2.1 TB")]
    {
        ensure!(
            saved.iter().any(|(is, text)| is == kind && text.contains(part)),
            "no {kind} with {part}: {saved:?}"
        );
    }
    page.assert_clean()
}

/// Presses the button in the dialog whose text is exactly `says`.
fn press(page: &Page, says: &str) -> Result<()> {
    let button = format!(
        "[...document.querySelectorAll('dialog button')].find(it => it.textContent === '{says}')"
    );
    page.wait_until(&button)?;
    page.run(&format!("{button}.click()"), &[]).map(drop)
}

/// Each calculator, with a line and its result.
const CALCULATORS: [(&str, &str, &str); 2] =
    [(POSTS, "mine = 6 × 7", "42"), ("#/latency", "mine: 6 × 7 ms", "42")];

/// Types a text that no link can hold, and waits until the address has followed.
fn put_long_text(page: &Page, line: &str) -> Result<String> {
    let text = line.to_string() + &format!("\n# {}", "remark ".repeat(30)).repeat(30);
    put(page, &text)?;
    page.wait_until("location.hash.includes('left-out')")?;
    Ok(text)
}

fn wait_for_text(page: &Page, text: &str) -> Result<()> {
    page.wait_until(&format!(
        "document.querySelector('{FIELD}')?.value === {}",
        serde_json::to_string(text)?
    ))
}

fn a_long_text_survives_reload_back_and_a_new_visit(page: &mut Page) -> Result<()> {
    for (fragment, line, result) in CALCULATORS {
        page.open(fragment)?;
        let text = put_long_text(page, line)?;
        page.wait_text(".notes", "too long for a link: this browser keeps it")?;
        page.reload()?;
        wait_for_text(page, &text)?;
        page.follow("#/hash-ring")?;
        page.wait_gone(FIELD)?;
        page.back()?;
        wait_for_text(page, &text)?;
        page.open(fragment)?;
        page.click(".latest-work button")?;
        wait_for_text(page, &text)?;
        page.wait_text(ROWS, result)?;
        page.press("header", "Share")?;
        page.wait_text("dialog[open]", "Too large for a link")?;
        ensure!(!page.text("dialog[open]")?.contains("sees the same"), "Share promises too much");
    }
    page.assert_clean()
}

fn a_long_text_survives_a_reload_without_storage(page: &mut Page) -> Result<()> {
    page.before_load(
        "const store = Storage.prototype.setItem;
         Storage.prototype.setItem = function (key, value) {
             const full = new DOMException('full', 'QuotaExceededError');
             if (key.startsWith('moving-parts.')) throw full;
             store.call(this, key, value);
         };",
    );
    page.open(POSTS)?;
    let text = put_long_text(page, "mine = 1 GB")?;
    page.wait_text(".notes", "only this tab keeps it")?;
    page.reload()?;
    wait_for_text(page, &text)?;
    page.assert_clean()
}

fn an_oversized_paste_changes_nothing(page: &mut Page) -> Result<()> {
    for (fragment, line, result) in CALCULATORS {
        page.open(fragment)?;
        put(page, line)?;
        put(page, &("1\n".repeat(3_000) + line))?;
        page.wait_text(".notes", "Nothing was inserted: the text has 3,001 lines")?;
        wait_for_text(page, line)?;
        page.wait_text(ROWS, result)?;
    }
    page.assert_clean()
}

fn any_text_is_accepted(page: &mut Page) -> Result<()> {
    page.open(POSTS)?;
    let nonsense = [
        "",
        "\n\n\n",
        "= = =",
        "((((((((",
        "1e999 × 1e999 = x",
        "🦀 = 3 🦀/🦀",
        "a..b..c",
        "x = 1/0",
        "\u{0}\u{1}",
    ];
    for text in nonsense
        .iter()
        .map(|text| text.to_string())
        .chain([nonsense.join("\n"), "x = ".to_string() + &"(".repeat(5_000)])
    {
        put(page, &text)?;
        let shown = page.eval(&format!("document.querySelector('{FIELD}').value"))?;
        // A text field may replace null characters and lone carriage returns by other characters,
        // so only the lengths of the texts are compared.
        ensure!(
            shown.as_str().is_some_and(|shown| shown.len() == text.len()),
            "{text:?} was changed"
        );
    }
    put(page, "still = 1 + 1")?;
    page.wait_text(ROWS, "2")?;
    page.assert_clean()
}

/// The text in a calculator's field is invisible: the reader sees a copy of it behind the field.
/// Field and copy must break lines at the same characters, or the caret would be in the wrong
/// place. No line of the copy may be cut off, except on a phone, where a line and its result are in
/// two rows.
fn every_letter_can_be_read(page: &mut Page) -> Result<()> {
    // Returns the lines that are cut off, and both heights if they differ.
    let find_faults = format!(
        "(() => {{
            const field = document.querySelector('{FIELD}');
            const copy = document.querySelector('.pad-lines');
            const cut = [...copy.querySelectorAll('.code, .gives:not(:has(.wrong))')]
                .filter(line => line.scrollWidth > line.clientWidth + 1);
            const heights = `${{field.scrollHeight}} and ${{copy.offsetHeight}} px`;
            const differ = Math.abs(field.scrollHeight - copy.offsetHeight) > 1;
            return cut.map(line => line.textContent).join('; ') + (differ ? heights : '');
        }})()"
    );
    for fragment in [
        "#/capacity",
        "#/capacity?preset=comments",
        "#/capacity?preset=cassandra",
        "#/latency?request=page",
    ] {
        page.open(fragment)?;
        open_text(page)?;
        page.wait_for(&format!("{ROWS} .gives b"))?;
        for width in [1920, 1280, 1000, 700] {
            page.size(width, 900)?;
            let faults = page.eval(&find_faults)?;
            ensure!(faults == "", "{fragment} at {width} px: {faults}");
        }
    }
    // On a phone, too, the full message for a mistake is below the text.
    page.size(360, 740)?;
    page.open(POSTS)?;
    put(page, "disk = 3 TB\nrate = 5 requests/s\nsum = disk + rate\nx = disc × 2")?;
    page.run("document.activeElement.blur()", &[])?;
    for why in [
        "Line 3: bytes and requests per second cannot be added",
        "Line 4: no line is called “disc”",
    ] {
        page.wait_text(".pad-under", why)?;
    }
    page.assert_clean()
}

/// The page does not show the answer before the class has guessed.
fn a_question_waits_for_its_answer(page: &mut Page) -> Result<()> {
    page.open("#/latency?lesson=tail.2")?;
    equal("verdicts", page.count(".verdict")?, 0)?;
    page.press(".answers", "37%")?;
    page.wait_text(".verdict", "Right")?;
    page.assert_clean()
}

fn measured_on_this_machine(page: &mut Page) -> Result<()> {
    page.open("#/latency")?;
    page.numbers()?;
    page.wait_text("main", "Measure here")?;
    page.run(
        "[...document.querySelectorAll('main button')]
            .find(button => button.textContent === 'Measure here')
            .click()",
        &[],
    )?;
    // The test stops the measurement of this machine after the first four results.
    page.wait_until("document.querySelectorAll('.here dt').length >= 4")?;
    page.run(
        "[...document.querySelectorAll('main button')]
            .find(button => button.textContent === 'Stop')
            .click()",
        &[],
    )?;
    page.wait_text("main", "Measure again")?;
    let text = page.text(".here")?;
    ensure!(text.contains("ns") && !text.contains("NaN") && text.contains(" to "), "{text}");
    page.assert_clean()
}

/// The reader can zoom in on the latency axis by dragging along it or through the settings.
fn the_axis_is_narrowed(page: &mut Page) -> Result<()> {
    const PART: &str = "/from=/.test(location.hash)";
    const ALL: &str = "!/from=|to=/.test(location.hash)";
    page.open("#/latency?show=table")?;
    page.wait_text(".stroke-hint", "Draw a line to the right")?;
    let [x, y, w, _] = page.rect(".stage .live")?;
    page.drag((x + w * 0.88, y + 60.0), (x + w * 0.95, y + 70.0))?;
    page.wait_until(PART)?;
    page.drag((x + w * 0.9, y + 60.0), (x + w * 0.7, y + 60.0))?;
    page.wait_until(ALL)?;
    page.run(
        "const select = document.querySelector('#knob-from');
         select.value = [...select.options].find(it => it.textContent === '1 µs').value;
         select.dispatchEvent(new Event('change', { bubbles: true }));",
        &[],
    )?;
    page.wait_until(PART)?;
    // With `show=path`, the page shows only a request. Its picture has no axis of latencies, so
    // there is no hint to draw a line along one.
    page.open("#/latency?show=path")?;
    page.wait_for(".stage .live")?;
    equal("hints", page.text(".stroke-hint")?.contains("Draw a line"), false)?;
    page.assert_clean()
}

fn a_request_is_built_by_pressing_places(page: &mut Page) -> Result<()> {
    page.open("#/latency?request=trips&show=journey&do=0s:clear")?;
    page.wait_for(".stage canvas[width]")?;
    let (x, y) = page.find(".stage", "Add trips over the ocean")?;
    page.click_at(x, y)?;
    page.click_at(x, y)?;
    open_text(page)?;
    page.wait_text(".pad-lines", "2 × ocean")?;
    page.wait_text(".pad-lines", "300")?;
    page.assert_clean()
}

fn a_step_s_slider_changes_the_sheet(page: &mut Page) -> Result<()> {
    page.open("#/capacity?lesson=requests.1")?;
    let picture = "document.querySelector('.stage .live').ariaLabel";
    let [x, y, w, h] = page.rect(".controls [type=range]")?;
    let value = page.text(".controls .value")?;
    let described = page.eval(picture)?;
    page.click_at(x + w - 2.0, y + h / 2.0)?;
    page.wait_until(&format!("{picture} !== {described}"))?;
    ensure!(page.text(".controls .value")? != value, "the slider still says {value}");
    page.assert_clean()
}
