//! The dialog for own data shows which fields of a table it took, asks in doubt, and reads again
//! after a choice.

use anyhow::Result;
use serde_json::json;

use crate::page::{Page, equal};

crate::tests::tests![other_fields_can_be_chosen,];

const UNJUDGED: &str = "\
    [...document.querySelectorAll('[data-line=\"2\"] .is-unjudged')]
        .map(it => it.textContent)
        .join(' ')";

fn read(page: &Page, text: &str) -> Result<()> {
    page.run("document.querySelector('dialog textarea').value = arguments[0]", &[json!(text)])?;
    page.click("dialog .row .primary")
}

fn choose(page: &Page, role: &str, option: &str) -> Result<()> {
    let script = "\
        const list = document.querySelector(`dialog select[name=${arguments[0]}]`);
        list.focus();
        list.value = arguments[1];
        list.dispatchEvent(new Event('change', { bubbles: true }));";
    page.run(script, &[json!(role), json!(option)]).map(drop)
}

fn other_fields_can_be_chosen(page: &mut Page) -> Result<()> {
    let client = "document.querySelector('dialog select[name=client]').value";
    page.open("#/rate-limiting")?;
    page.wait_for(".stage canvas[width]")?;
    page.menu("Your data")?;
    page.wait_for("dialog[open] textarea")?;
    let table =
        "id,time,ip,tenant\n1,120,192.0.2.1,shop\n2,400,192.0.2.2,shop\n3,2300,192.0.2.3,app\n";
    read(page, table)?;
    page.wait_text("dialog .result", "3 requests from 3 users")?;
    equal("the client", page.eval(client)?, json!("column 3 (ip)"))?;
    equal("what is not judged", page.eval(UNJUDGED)?, json!("1 shop"))?;

    page.wait_text("dialog .asks", "unit")?;
    choose(page, "unit", "milliseconds")?;
    page.wait_text("dialog .result", "The busiest second has 2 requests")?;
    page.wait_gone("dialog .asks")?;

    // A second choice keeps the first one, and its list keeps the keyboard focus.
    choose(page, "client", "column 4 (tenant)")?;
    page.wait_text("dialog .result", "3 requests from 2 users")?;
    page.wait_text("dialog .result", "The busiest second has 2 requests")?;
    equal("what is not judged", page.eval(UNJUDGED)?, json!("1 192.0.2.1"))?;
    equal("the focus", page.eval("document.activeElement.name")?, json!("client"))?;

    // Choices belong to one text.
    page.click(".edit-paste")?;
    read(page, table)?;
    page.wait_text("dialog .result", "3 requests from 3 users")?;
    page.click("dialog .result .primary")?;
    page.wait_gone("dialog[open]")?;
    page.assert_clean()
}
