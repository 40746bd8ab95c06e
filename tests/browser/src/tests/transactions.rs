//! What only the explainers of transactions do on the page.

use anyhow::Result;

use super::tour::looks_right;
use crate::page::Page;

crate::tests::tests![typed_sql_is_judged_at_once, a_cell_of_the_table_opens_its_schedule];

const WRITE_SKEW: &str = "INSERT INTO t VALUES (1, 1), (2, 1);\nA: BEGIN;\nB: BEGIN;\nA: SELECT * FROM t WHERE id = 2;\n\
                          B: SELECT * FROM t WHERE id = 1;\nA: UPDATE t SET value = 0 WHERE id = 1;\nB: UPDATE t SET value = 0 WHERE id = 2;\n\
                          A: COMMIT;\nB: COMMIT;";

fn typed_sql_is_judged_at_once(page: &mut Page) -> Result<()> {
    page.size(1280, 800)?;
    page.open("#/isolation?level=repeatable-read")?;
    page.tab("SQL")?;
    page.clear(".pad textarea")?;
    page.type_into(".pad textarea", WRITE_SKEW)?;
    page.wait_text(".caption", "Write skew")?;
    looks_right(page, "own SQL")?;
    page.wait_until("decodeURIComponent(location.hash).includes('B: COMMIT')")?;
    page.reload()?;
    page.wait_text(".caption", "Write skew")?;
    page.assert_clean()
}

fn a_cell_of_the_table_opens_its_schedule(page: &mut Page) -> Result<()> {
    page.size(1280, 800)?;
    page.open("#/isolation?show=table")?;
    page.tab("Settings")?;
    page.settle()?;
    let (x, y) = page.find(".stage", "MariaDB")?;
    // The tooltip begins just outside the top left corner of a cell.
    page.click_at(x + 20.0, y + 20.0)?;
    page.wait_until(
        "location.hash.includes('db=mariadb') && !location.hash.includes('show=table')",
    )?;
    page.assert_clean()
}
