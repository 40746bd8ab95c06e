//! The names of keys, as WebDriver takes them.

use anyhow::{Result, bail};

/// A script that moves the caret to the end of the focused field. The keys for that differ between
/// systems.
pub const CARET_TO_END: &str =
    "const field = document.activeElement; field.selectionStart = field.value.length";
/// A script that selects the text of the focused field, as Control+A does everywhere but on macOS.
pub const SELECT_ALL: &str = "document.activeElement.select()";

/// The character that stands for a key in WebDriver. Keys such as Tab have private-use characters.
pub fn key_value(name: &str) -> Result<String> {
    let code = match name {
        "Backspace" => '\u{e003}',
        "Tab" => '\u{e004}',
        "Enter" => '\u{e007}',
        "Shift" => '\u{e008}',
        "Control" => '\u{e009}',
        "Alt" => '\u{e00a}',
        "Meta" => '\u{e03d}',
        "Escape" => '\u{e00c}',
        "Space" => ' ',
        "PageUp" => '\u{e00e}',
        "PageDown" => '\u{e00f}',
        "End" => '\u{e010}',
        "Home" => '\u{e011}',
        "ArrowLeft" => '\u{e012}',
        "ArrowUp" => '\u{e013}',
        "ArrowRight" => '\u{e014}',
        "ArrowDown" => '\u{e015}',
        "Delete" => '\u{e017}',
        single if single.chars().count() == 1 => return Ok(single.into()),
        _ => bail!("no key is called \"{name}\""),
    };
    Ok(code.into())
}
