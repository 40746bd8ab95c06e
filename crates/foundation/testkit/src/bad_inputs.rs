//! Compares the messages for bad inputs with the approved ones in a topic's `tests/bad_inputs.txt`.
//! Read new messages as a reader would.
//!
//! A line has the kind of input, ` | `, and the input. Its messages follow, indented by four
//! spaces. The kinds are `link`, `action`, `actions`, `field KEY`, `paste KEY`, `text` (a
//! calculator's) and `guess`.

use crate::files;
use explainer::{Player, Registration};
use link::Complaint;
use parsers::paste;
use practice::typed::{self, Field};

const FILE: &str = "tests/bad_inputs.txt";

/// Decodes an input from `bad_inputs.txt`: `\n`, `\t`, `\\`, `\xff` for a byte, and `*1000(text)`
/// for repetitions.
fn bytes(text: &str) -> Vec<u8> {
    let mut out = Vec::new();
    let mut rest = text;
    while let Some(next) = rest.chars().next() {
        let hex = |text: &str| u8::from_str_radix(text.get(2..4)?, 16).ok();
        if let Some((times, what, after)) = repetition(rest) {
            out.extend(bytes(what).repeat(times));
            rest = after;
        } else if rest.starts_with("\\x") {
            out.push(hex(rest).unwrap_or_else(|| panic!("{text}")));
            rest = &rest[4..];
        } else if let Some(after) = rest.strip_prefix("\\n") {
            out.push(b'\n');
            rest = after;
        } else if let Some(after) = rest.strip_prefix("\\t") {
            out.push(b'\t');
            rest = after;
        } else {
            out.extend(next.to_string().bytes());
            rest = &rest[next.len_utf8()..];
        }
    }
    out
}

/// Splits `*3(ab)rest` into 3, `ab` and `rest`.
fn repetition(text: &str) -> Option<(usize, &str, &str)> {
    let (times, text) = text.strip_prefix('*')?.split_once('(')?;
    let (repeated, after) = text.split_once(')')?;
    Some((times.parse().ok()?, repeated, after))
}

/// Writes the invisible characters of a message as escapes such as `\x07`, as they are in
/// `bad_inputs.txt`.
fn printable(message: &str) -> String {
    let shown =
        |c: char| if c.is_control() { format!("\\x{:02x}", u32::from(c)) } else { c.to_string() };
    message.chars().map(shown).collect()
}

fn as_lines(bad: Vec<Complaint>) -> Vec<String> {
    bad.into_iter().map(|bad| format!("{}: {}", bad.part, bad.why)).collect()
}

/// The messages for an input, produced by the same functions as on the page.
fn answer(topic: &Registration, kind: &str, input: &str) -> Vec<String> {
    let open = || crate::steps::open(topic, "").0;
    let data = bytes(input);
    let text = String::from_utf8_lossy(&data).into_owned();
    let words: Vec<&str> = kind.split(' ').collect();
    match words.as_slice() {
        ["link"] => {
            let (link, mut bad) = link::parse(&text);
            bad.extend((topic.entry.open)(&link).1);
            as_lines(bad)
        }
        ["action"] => open().act(&text).err().into_iter().collect(),
        // The input has several actions. All but the last must succeed, and the answer says why the
        // last one is refused.
        ["actions"] => {
            let mut player = open();
            let mut all = text.split(';').collect::<Vec<_>>();
            let last = all.pop().expect("an action");
            for act in all {
                player.act(act).unwrap_or_else(|why| panic!("{kind}, {act}: {why}"));
            }
            player.act(last).err().into_iter().collect()
        }
        ["field", key] => {
            let player = open();
            let spec = player.schema().iter().find(|spec| spec.key == *key).expect("a setting");
            let read = spec.typed(&text);
            if read.value.is_some() {
                Vec::new()
            } else {
                vec![format!("{}: {}", link::typed(spec.label, &text), read.message)]
            }
        }
        ["paste", key] => {
            let import = topic.imports.iter().find(|import| import.key == *key).expect("an import");
            let answer = paste::read(import, &data).analysed();
            let mut out: Vec<_> = answer.words().lines().map(String::from).collect();
            if let Ok(imported) = answer.result {
                out.extend(as_lines(open().use_imported_data(imported)));
            }
            out
        }
        ["text"] => calculator_messages(&mut *open(), &text),
        ["guess"] => {
            let steps = teaching::lessons_of(topic.entry).iter().flat_map(|lesson| lesson.steps);
            let ask = steps
                .filter_map(|step| step.ask.as_ref())
                .find(|ask| ask.guess.is_some())
                .expect("a guess");
            typed::read(&text, &Field::of_prediction(ask, &[])).err().into_iter().collect()
        }
        _ => panic!("no kind of input is called “{kind}”"),
    }
}

/// The errors and warnings that a calculator shows beside the lines of this text.
fn calculator_messages(player: &mut dyn Player, text: &str) -> Vec<String> {
    player.set_text(text);
    let page = player.annotated_text();

    let mut messages = Vec::new();
    for (number, (note, line)) in (1..).zip(page.notes.iter().zip(text.split('\n'))) {
        if let Some(error) = &note.error {
            let cause = line.get(error.from..error.to.min(line.len())).unwrap_or_default().trim();
            let quote = if cause.is_empty() { String::new() } else { format!(", “{cause}”") };
            messages.push(format!("line {number}{quote}: {}", error.why));
        }
        if let Some(why) = &note.doubt {
            messages.push(format!("line {number}, please check: {why}"));
        }
    }
    messages
}

pub fn every_bad_input_has_its_message(topic: &Registration) {
    let list = files::read(topic, FILE);
    let mut answered = String::new();
    let mut kinds = Vec::new();
    for line in list.lines().filter(|line| !line.starts_with("    ")) {
        answered += &format!("{line}\n");
        if line.starts_with('#') {
            continue;
        }
        let Some((kind, input)) = line.split_once(" | ") else { continue };

        let messages = answer(topic, kind, input);
        assert!(!messages.is_empty(), "{line}: there is no message");
        for message_line in messages.iter().flat_map(|message| message.split('\n')) {
            answered += &format!("    {}\n", printable(message_line));
        }
        kinds.push(kind);
    }
    assert!(!kinds.is_empty(), "{FILE} has no input; add a line such as “action | fly”");
    for import in topic.imports {
        let paste = format!("paste {}", import.key);
        assert!(kinds.contains(&&*paste), "{FILE} has no input of the kind “{paste}”");
    }
    files::assert_approved(topic, FILE, &answered, "bad_inputs");
}
