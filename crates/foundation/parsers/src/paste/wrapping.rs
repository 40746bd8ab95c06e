//! Removes what people copy along with their data: Markdown fences, the marks of quotes and diffs,
//! indentation, prompts and commands, and the prefixes of container logs.

/// A prefix that appears on every line and is not part of the data.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Mark {
    /// `> `, which marks a quote.
    Quote,
    /// `+`, from a diff that only adds lines.
    Added,
    /// The first column of a diff, which is `+`, `-` or a space.
    Diff,
    /// The name of a container, with its length in bytes: `kafka-1  | ` from docker compose, or
    /// `[pod/kafka-0/kafka] ` from kubectl. It is the same in every line.
    Source(usize),
    /// The nanosecond timestamp that docker and kubectl put before each log line.
    Moment,
    /// An indentation by this many spaces or tabs.
    Indent(usize),
}

/// The noise detected around pasted data: line prefixes, Markdown fences and shell commands.
#[derive(Clone, Debug, Default)]
pub struct Wrapping {
    /// The prefixes that every line has, the outermost first.
    marks: Vec<Mark>,
    /// Whether the text contains Markdown fences, shell commands or tool status messages.
    around: bool,
    /// Whether the line before was a command. If so, “OK” on the next line is not data.
    asked: bool,
    /// Whether the previous line was a shell command that ended in a line continuation.
    goes_on: bool,
}

pub const COMMAND: &str = "a command";
const FENCE: &str = "Markdown";
const MESSAGE: &str = "a message of a tool";

/// The beginnings of messages that tools print before the output of a command.
const CHATTER: [&str; 7] = [
    "Defaulted container ",
    "Defaulting debug container ",
    "Picked up JAVA_TOOL_OPTIONS",
    "Picked up _JAVA_OPTIONS",
    "Unable to use a TTY",
    "Warning: Using a password with ",
    "Warning: Permanently added ",
];

/// If a line begins with the name of one of these programs, it is a command.
const PROGRAMS: [&str; 12] = [
    "kafka-consumer-groups",
    "kafka-topics",
    "redis-cli",
    "valkey-cli",
    "nodetool",
    "kubectl",
    "docker",
    "docker-compose",
    "podman",
    "rpk",
    "memcached-tool",
    "sudo",
];

fn is_blank(line: &[u8]) -> bool {
    line.trim_ascii().is_empty()
}

/// The length in bytes of a leading timestamp such as `2024-05-01T10:00:00.123456789Z `.
fn timestamp_len(line: &[u8]) -> Option<usize> {
    let end = line.iter().position(|byte| *byte == b' ')?;
    let word = line.get(..end)?;
    let shape =
        word.get(4) == Some(&b'-') && word.get(10) == Some(&b'T') && word.get(19) == Some(&b'.');
    let digits = word.get(20..)?.iter().take_while(|byte| byte.is_ascii_digit()).count();
    (shape && digits >= 7).then_some(end + 1)
}

/// The length in bytes of a container's name at the beginning of a line.
fn source(line: &[u8]) -> Option<usize> {
    if line.starts_with(b"[pod/") {
        return line.iter().position(|byte| *byte == b']').map(|end| (end + 2).min(line.len()));
    }
    let bar = line.iter().position(|byte| *byte == b'|')?;
    let name = line.get(..bar)?.trim_ascii_end();
    let plain = |byte: &u8| byte.is_ascii_alphanumeric() || b"-_.".contains(byte);
    (!name.is_empty() && name.len() < bar && name.iter().all(plain))
        .then_some((bar + 2).min(line.len()))
}

/// The outermost prefix that all lines have in common, if there is one.
fn mark_of(lines: &[&[u8]]) -> Option<Mark> {
    let full = || lines.iter().copied().filter(|line| !is_blank(line));
    let first = full().next()?;
    let all = |holds: &dyn Fn(&[u8]) -> bool| full().all(holds);
    if all(&|line| line.starts_with(b">")) {
        return Some(Mark::Quote);
    }
    // If a digit follows the “+” in every line, the lines are telephone numbers and not a diff.
    if all(&|line| line.starts_with(b"+"))
        && !all(&|line| line.get(1).is_some_and(u8::is_ascii_digit))
    {
        return Some(Mark::Added);
    }
    if full().any(|line| line.starts_with(b"@@ -")) {
        return Some(Mark::Diff);
    }
    if full().nth(1).is_some() {
        if all(&|line| timestamp_len(line).is_some()) {
            return Some(Mark::Moment);
        }
        let same = |end: usize| all(&|line| line.get(..end) == first.get(..end));
        if let Some(end) = source(first).filter(|end| same(*end)) {
            return Some(Mark::Source(end));
        }
    }
    let indent = |line: &[u8]| line.iter().take_while(|byte| b" \t".contains(byte)).count();
    full().map(indent).min().filter(|least| *least > 0).map(Mark::Indent)
}

impl Mark {
    /// Removes the prefix from a line. `None`: the whole line is not data, such as the header of a
    /// diff.
    fn remove_prefix<'a>(&self, line: &'a [u8]) -> Option<&'a [u8]> {
        let after = |n: usize| line.get(n..).unwrap_or_default();
        Some(match self {
            Mark::Quote => {
                let rest = line.strip_prefix(b">").unwrap_or(line);
                rest.strip_prefix(b" ").unwrap_or(rest)
            }
            Mark::Added => line.strip_prefix(b"+").unwrap_or(line),
            Mark::Diff => match line.first() {
                Some(b'+' | b' ') if !line.starts_with(b"+++ ") => after(1),
                None => line,
                _ => return None,
            },
            Mark::Source(n) => after(*n),
            Mark::Moment => after(timestamp_len(line).unwrap_or(0)),
            Mark::Indent(n) => {
                after((*n).min(line.iter().take_while(|byte| b" \t".contains(byte)).count()))
            }
        })
    }
}

/// Whether a line is a command that somebody typed: it begins with a prompt or with the name of a
/// known program.
fn is_command(line: &str) -> bool {
    let line = line.trim();
    let program = |text: &str| {
        let word = text.split_whitespace().next().unwrap_or_default();
        let name = word.rsplit(['/', '\\']).next().unwrap_or_default();
        let name = name.trim_end_matches(".sh").trim_end_matches(".bat");
        PROGRAMS.contains(&name) && text.trim().len() > word.len()
    };
    if program(line)
        || ["$ ", "❯ ", "➜ "].iter().any(|sign| line.starts_with(sign))
        || line.strip_prefix("# ").is_some_and(program)
    {
        return true;
    }
    let Some(end) = line.find(['$', '#', '%', '>']) else { return false };
    let prompt = &line[..end];
    let rest = &line[end + 1..];
    if !(rest.is_empty() || rest.starts_with(' ')) || prompt.len() > 80 {
        return false;
    }
    if line[end..].starts_with('>') {
        // The prompts of Redis and PowerShell: `127.0.0.1:6379>`, `127.0.0.1:6379[3]>`, `redis>`,
        // `PS C:\work>`.
        let port = prompt.split('[').next().and_then(|prompt| prompt.rsplit_once(':'));
        let numbered = port.is_some_and(|(_, port)| {
            !port.is_empty() && port.bytes().all(|byte| byte.is_ascii_digit())
        });
        return (numbered && !prompt.contains(' '))
            || prompt == "redis"
            || prompt.starts_with("PS ");
    }
    // The prompts of Unix shells: `ann@host:~$`, `[root@host ~]#`.
    let inner = prompt.strip_prefix('[').and_then(|prompt| prompt.strip_suffix(']'));
    prompt.contains('@')
        && !inner.unwrap_or(prompt).trim_end().contains("  ")
        && (inner.is_some() || !prompt.contains(' '))
}

/// Strips Markdown bold or inline code delimiters from around a line.
fn plain(line: &[u8]) -> &[u8] {
    let text = line.trim_ascii();
    for sign in [&b"**"[..], b"`"] {
        if text.len() > 2 * sign.len()
            && let Some(inner) = text.strip_prefix(sign).and_then(|text| text.strip_suffix(sign))
            && !inner.starts_with(sign)
        {
            return inner;
        }
    }
    line
}

fn is_fence(line: &[u8]) -> bool {
    let line = line.trim_ascii();
    line.starts_with(b"```") || line.starts_with(b"~~~")
}

impl Wrapping {
    /// Detects prefixes, Markdown fences and shell commands from the first lines of a text.
    pub fn of(lines: &[&[u8]]) -> Wrapping {
        let mut marks = Vec::new();
        let mut lines: Vec<&[u8]> =
            lines.iter().map(|line| line.strip_suffix(b"\r").unwrap_or(line)).collect();
        // Prefixes can be nested, as in an indented quote of a quote, and fences may stand outside
        // or inside of them.
        let mut fenced = false;
        for _ in 0..8 {
            fenced |= lines.iter().any(|line| is_fence(line));
            lines.retain(|line| !is_fence(line));
            let Some(mark) = mark_of(&lines) else { break };
            lines = lines.into_iter().filter_map(|line| mark.remove_prefix(line)).collect();
            marks.push(mark);
        }
        let mut found = Wrapping { marks, ..Wrapping::default() };
        found.around = fenced || lines.iter().any(|line| found.inner(line) != Ok(*line));
        found.asked = false;
        found.goes_on = false;
        found
    }

    /// Leaves the timestamps before the lines in place, and all that follows them.
    pub fn keep_timestamps(&mut self) {
        self.marks.truncate(
            self.marks.iter().position(|mark| *mark == Mark::Moment).unwrap_or(self.marks.len()),
        );
    }

    /// Whether the text consists of data alone.
    pub fn is_plain(&self) -> bool {
        self.marks.is_empty() && !self.around
    }

    /// The data in a line whose prefixes have been removed. The error says what else the line is.
    fn inner<'a>(&mut self, line: &'a [u8]) -> Result<&'a [u8], &'static str> {
        let asked = std::mem::take(&mut self.asked);
        if is_fence(line) {
            return Err(FENCE);
        }
        // The first 400 bytes are enough to recognise a command. Invalid UTF-8 is decoded lossily.
        let short = line.get(..line.len().min(400)).unwrap_or_default();
        let text = String::from_utf8_lossy(short);
        if std::mem::take(&mut self.goes_on) || is_command(&text) {
            self.asked = true;
            // Detect the line continuation characters of Unix shells, PowerShell and cmd.exe.
            self.goes_on = [&b" \\"[..], b" `", b" ^"]
                .iter()
                .any(|sign| line.trim_ascii_end().ends_with(sign));
            return Err(COMMAND);
        }
        if CHATTER.iter().any(|said| text.starts_with(said)) {
            self.asked = asked;
            return Err(MESSAGE);
        }
        if asked && text.trim() == "OK" {
            return Err(MESSAGE);
        }
        Ok(plain(line))
    }

    /// The data in a line. The error says what else the line is.
    pub fn data_in<'a>(&mut self, line: &'a str) -> Result<&'a str, &'static str> {
        if self.is_plain() {
            return Ok(line);
        }
        let mut rest = line.as_bytes();
        for mark in &self.marks {
            if is_fence(rest) {
                return Err(FENCE);
            }
            rest = mark.remove_prefix(rest).ok_or("no part of the diff’s result")?;
        }
        Ok(std::str::from_utf8(self.inner(rest)?).unwrap_or(line))
    }

    /// Strips the wrapping from `text`. Lines without data become empty, which preserves line
    /// numbers.
    pub fn unwrap(mut self, text: &str) -> String {
        let lines = text
            .split('\n')
            .map(|line| self.data_in(line.trim_end_matches('\r')).unwrap_or_default());
        lines.into_iter().collect::<Vec<_>>().join("\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn unwrapped(text: &str) -> String {
        let lines: Vec<&[u8]> = text.as_bytes().split(|byte| *byte == b'\n').collect();
        Wrapping::of(&lines).unwrap(text)
    }

    #[test]
    fn what_stands_around_data_is_taken_off() {
        for (wrapped, data) in [
            ("a\nb", "a\nb"),
            ("```\na\nb\n```", "\na\nb\n"),
            ("```csv\r\na\r\nb\r\n```\r\n", "\na\nb\n\n"),
            ("> a\n>\n> b", "a\n\nb"),
            ("> > a\n> > b", "a\nb"),
            ("> ```\n> a\n> ```", "\na\n"),
            ("    a\n      b\n", "a\n  b\n"),
            ("+a\n+b\n", "a\nb\n"),
            ("+4915\n+4916", "+4915\n+4916"),
            ("diff --git a/x b/x\n@@ -1 +1,2 @@\n a\n-c\n+b", "\n\na\n\nb"),
            ("redis-1  | a 1\nredis-1  | b 2", "a 1\nb 2"),
            ("[pod/kafka-0/kafka] a\n[pod/kafka-0/kafka] b", "a\nb"),
            ("2024-05-01T10:00:00.123456789Z a\n2024-05-01T10:00:01.123456789Z b", "a\nb"),
            ("127.0.0.1:6379> monitor\nOK\na", "\n\na"),
            ("$ redis-cli monitor\nOK\nOK", "\n\nOK"),
            ("ann@host:~$ nodetool ring\na", "\na"),
            ("[root@host ~]# nodetool ring\na", "\na"),
            ("PS C:\\kafka> .\\bin\\kafka-topics.bat --list\na", "\na"),
            ("bin/kafka-topics.sh --describe\na", "\na"),
            ("$ kubectl exec cassandra-0 -- \\\n  nodetool \\\n  ring\na", "\n\n\na"),
            ("**a b**\nc", "a b\nc"),
        ] {
            assert_eq!(unwrapped(wrapped), data, "{wrapped:?}");
        }
    }

    #[test]
    fn data_that_looks_like_a_wrapping_stays() {
        for data in [
            "OK\nOK\nfine",
            "user:1 x\n$5\n#tag\nmail@example.com",
            " topic  | partition\n orders | 0",
            "| a | b |\n| 1 | 2 |",
            "a > b\nc # d",
            "2024-01-01T00:00:00Z user:1\n2024-01-01T00:00:01Z user:2",
            "- a\n- b",
            "docker\nredis-cli",
        ] {
            let kept = data.trim_start_matches(' ').to_string();
            let kept = if data.starts_with(' ') { kept.replace("\n ", "\n") } else { kept };
            assert_eq!(unwrapped(data), kept, "{data:?}");
        }
    }
}
