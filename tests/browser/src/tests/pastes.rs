//! Data that is pasted or dropped anywhere reaches the explainer that reads it.

use anyhow::Result;
use serde_json::json;

use super::own_lessons::drop_files;
use crate::page::{Page, equal};

crate::tests::tests![
    the_front_page_takes_any_data,
    a_paste_is_shown_back_and_explained,
    a_risky_step_is_a_decision_with_its_procedure,
    a_calm_answer_lists_its_checks_and_totals,
    a_configuration_is_one_press_from_the_search_for_failures,
    a_client_is_asked_for_and_its_defaults_decide,
    the_wrong_topic_passes_data_on,
    a_token_is_decoded_and_kept_nowhere,
    file_sync_reads_every_byte_of_a_file
];

const HEADERS: &str = "HTTP/2 200\ncache-control: max-age=900\ncf-cache-status: DYNAMIC\n";

fn paste_into(page: &Page, fragment: &str, text: &str) -> Result<()> {
    page.open(fragment)?;
    page.wait_for(".stage canvas[width]")?;
    page.menu("Your data")?;
    page.wait_for("dialog[open] textarea")?;
    page.run("document.querySelector('dialog textarea').value = arguments[0]", &[json!(text)])?;
    page.click("dialog .row .primary")
}

fn the_front_page_takes_any_data(page: &mut Page) -> Result<()> {
    page.open("")?;
    page.wait_for(".headline canvas[width]")?;
    page.click(".to-data")?;
    page.wait_for(".data-door[open]")?;
    page.key("Escape")?;
    page.wait_gone(".data-door")?;
    equal(
        "the focus is back",
        page.eval("document.activeElement.matches('.to-data')")?,
        json!(true),
    )?;

    let paste = "\
        const event = new ClipboardEvent('paste', {
            clipboardData: new DataTransfer(),
            bubbles: true
        });
        event.clipboardData.setData('text', arguments[0]);
        document.body.dispatchEvent(event);";
    page.run(paste, &[json!(HEADERS)])?;
    page.wait_until("document.activeElement.matches('.data-offers button')")?;
    page.key("Enter")?;
    page.wait_text("dialog .found", "DYNAMIC")?;
    page.key("Escape")?;

    drop_files(
        page,
        &[("mine.txt", "# A shop\nbuyers: clients writes=0% -> till\ntill: service\n")],
    )?;
    page.wait_text(".data-offers", "Your own design")?;
    page.click(".data-offers button")?;
    page.wait_until("location.hash.startsWith('#/design') && location.hash.includes('design=')")?;
    page.wait_text("main", "till")?;

    page.open("#/hash-ring?servers=3")?;
    page.wait_for("canvas[width]")?;
    page.run(paste, &[json!("sessions-fra-01\nsessions-fra-02\nsessions-ams-01\n")])?;
    page.wait_text(".data-offers li:nth-child(2)", "Servers")?;
    page.click(".data-offers li:nth-child(2) button")?;
    page.wait_text("dialog .found", "3 servers")?;
    page.assert_clean()
}

fn a_paste_is_shown_back_and_explained(page: &mut Page) -> Result<()> {
    let runs =
        include_str!("../../../../topics/kafka/tests/pastes/kafka/lag-grows-between-two-runs.txt");
    let text = format!("Why is it <i>slow</i>?\n\n{runs}");
    paste_into(page, "#/kafka", &text)?;
    page.wait_text(".finding[aria-pressed=true]", "from 41,000 to 49,500")?;
    page.wait_gone("dialog progress")?;
    equal("lines", page.count(".echo-line")?, text.lines().count() as u64)?;
    page.wait_text(".echo .is-unjudged", "<i>slow</i>")?;
    page.click(".echo [data-quoted]")?;
    page.wait_text(".meaning code", "LAG")?;
    page.wait_for(".meaning a[href*=kafka]")?;
    page.key("ArrowLeft")?;
    page.wait_text(".meaning code", "LOG-END-OFFSET")?;
    page.click(".finding[aria-pressed=false]")?;
    page.wait_gone(".echo b[data-lit]")?;
    page.click(".edit-paste")?;
    page.wait_until("document.activeElement.value?.startsWith('Why is it')")?;
    page.assert_clean()
}

fn a_risky_step_is_a_decision_with_its_procedure(page: &mut Page) -> Result<()> {
    let nodes = include_str!("../../../../topics/hash-ring/tests/pastes/redis/r8-no-majority.txt");
    paste_into(page, "#/hash-ring", nodes)?;
    page.wait_text(".advice code", "pgrep")?;
    page.wait_text(".advice", "Your decision")?;
    page.wait_text(".advice", "lose their keys")?;
    page.wait_text(".advice a[href^='https://redis.io/'][target=_blank]", "redis.io")?;
    page.wait_text(".finding-card > a[href^='#/redis/']", "See it move")?;
    page.assert_clean()
}

fn a_calm_answer_lists_its_checks_and_totals(page: &mut Page) -> Result<()> {
    let group =
        include_str!("../../../../topics/kafka/tests/pastes/kafka/each-topic-on-one-member.txt");
    paste_into(page, "#/kafka", group)?;
    page.wait_text(".no-all-clear", "partitions without a consumer")?;
    page.wait_text(".totals th", "Consumer")?;
    page.wait_text(".totals tbody tr", "6,356,554")?;
    page.assert_clean()
}

fn a_configuration_is_one_press_from_the_search_for_failures(page: &mut Page) -> Result<()> {
    paste_into(
        page,
        "#/kafka",
        "bootstrap.servers=kafka:9092\nacks=1\nssl.key.password=hunter2\n",
    )?;
    page.wait_text("dialog .totals", "Acknowledgements: 1, the leader")?;
    page.click(".to-simulator button:not(.primary)")?;
    page.wait_text(".breaking", "No acknowledged record is lost")?;
    page.wait_until("location.hash.includes('acks=1')")?;
    let is_kept =
        "JSON.stringify([location.href, localStorage, sessionStorage]).includes('hunter2')";
    equal("the password is kept", page.eval(is_kept)?, json!(false))?;
    page.assert_clean()
}

fn a_client_is_asked_for_and_its_defaults_decide(page: &mut Page) -> Result<()> {
    paste_into(page, "#/kafka", "replication.factor=3\nmin.insync.replicas=2\n")?;
    page.wait_text("dialog .pick", "Which client")?;
    page.click("select[name=client] option[value=sarama]")?;
    page.wait_text("dialog .found", "default of sarama")?;
    page.click(".to-simulator button:not(.primary)")?;
    page.wait_text(".guarantees button:first-child", "broken by 1 fault")?;
    page.wait_text(".guarantees button:first-child", "Assumed: acks=1 (WaitForLocal)")?;
    page.wait_text(".guarantees", "not judged")?;
    page.assert_clean()
}

fn the_wrong_topic_passes_data_on(page: &mut Page) -> Result<()> {
    paste_into(page, "#/hash-ring", HEADERS)?;
    page.wait_text("dialog .result", "another kind of data")?;
    page.press("dialog .result", "Read it here anyway")?;
    page.wait_text("dialog .found", "3 keys")?;
    page.click(".edit-paste")?;
    page.click("dialog .row .primary")?;
    page.click(".data-offers button")?;
    page.wait_text("dialog .found", "DYNAMIC")?;
    page.assert_clean()
}

fn a_token_is_decoded_and_kept_nowhere(page: &mut Page) -> Result<()> {
    let command = "$ curl -H 'Authorization: Bearer \
                   eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJyZWFkZXI0MiJ9.c2lnbmVk' localhost";
    paste_into(page, "#/hash-ring", command)?;
    page.wait_text("dialog .result", "as good as a password")?;
    equal("ways to go on", page.count("dialog .result button")?, 1)?;
    page.click(".data-offers button")?;
    page.wait_text("dialog .result", "reader42")?;
    page.wait_text("dialog .result", "Not verified")?;
    page.key("Escape")?;
    let kept = "JSON.stringify([location.href, history.state, localStorage, sessionStorage])";
    equal("the token is kept", page.eval(&format!("/eyJ|reader42/.test({kept})"))?, json!(false))?;
    page.assert_clean()
}

fn file_sync_reads_every_byte_of_a_file(page: &mut Page) -> Result<()> {
    let file = crate::setup::shared_with_browser("version.txt")?;
    let content = format!("\u{feff}```\n{HEADERS}```\r\n");
    std::fs::write(&file, &content)?;
    page.open("#/file-sync")?;
    page.wait_for(".stage canvas[width]")?;
    page.menu("Your data")?;
    page.wait_for("dialog[open] textarea")?;
    page.type_into("dialog input[type=file]", &file.display().to_string())?;
    page.wait_text("dialog .result .found", &format!("One file of {} bytes", content.len()))?;
    std::fs::remove_file(file)?;
    page.assert_clean()
}
