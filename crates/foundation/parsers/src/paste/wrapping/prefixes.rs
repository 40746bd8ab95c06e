//! Finds and removes a prefix that every line of a paste has and that is not part of the data, such
//! as the `> ` of a quotation or the `kafka-1  | ` of docker compose.

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Prefix {
    /// `> `, which marks a quotation.
    Quote,
    /// `+`, from a diff that only adds lines.
    Added,
    /// The first column of a diff, which is `+`, `-` or a space.
    Diff,
    /// The name of a container: `kafka-1  | ` from docker compose, or `[pod/kafka-0/kafka] ` from
    /// kubectl. It is the same in every line.
    Container { bytes: usize },
    /// The nanosecond timestamp that docker and kubectl put before each log line.
    Timestamp,
    /// An indentation by this many spaces or tabs.
    Indent(usize),
}

impl Prefix {
    /// The outermost prefix that all lines have, apart from blank ones.
    pub fn common_to(lines: &[&[u8]]) -> Option<Prefix> {
        let lines: Vec<&[u8]> =
            lines.iter().copied().filter(|line| !line.trim_ascii().is_empty()).collect();
        let first = *lines.first()?;

        if lines.iter().all(|line| line.starts_with(b">")) {
            return Some(Prefix::Quote);
        }
        if lines.iter().all(|line| line.starts_with(b"+")) {
            let are_telephone_numbers =
                lines.iter().all(|line| line.get(1).is_some_and(u8::is_ascii_digit));
            if !are_telephone_numbers {
                return Some(Prefix::Added);
            }
        }
        let has_hunk_header = lines.iter().any(|line| line.starts_with(b"@@ -"));
        if has_hunk_header {
            return Some(Prefix::Diff);
        }

        // In a single line, a timestamp or a name may well be data.
        if lines.len() > 1 {
            if lines.iter().all(|line| timestamp_len(line).is_some()) {
                return Some(Prefix::Timestamp);
            }
            if let Some(bytes) = container_name_len(first)
                && lines.iter().all(|line| line.get(..bytes) == first.get(..bytes))
            {
                return Some(Prefix::Container { bytes });
            }
        }

        let least_indent = lines.iter().map(|line| indent_len(line)).min()?;
        if least_indent > 0 { Some(Prefix::Indent(least_indent)) } else { None }
    }

    /// The rest of a line. `None` if it is a header of a diff, or a line that the diff removes.
    pub fn remove_from(self, line: &[u8]) -> Option<&[u8]> {
        let skip = |bytes: usize| line.get(bytes..).unwrap_or_default();
        let rest = match self {
            Prefix::Quote => {
                let rest = line.strip_prefix(b">").unwrap_or(line);
                rest.strip_prefix(b" ").unwrap_or(rest)
            }
            Prefix::Added => line.strip_prefix(b"+").unwrap_or(line),
            Prefix::Diff => match line.first() {
                None => line,
                Some(b'+' | b' ') if !line.starts_with(b"+++ ") => skip(1),
                Some(_) => return None,
            },
            Prefix::Container { bytes } => skip(bytes),
            Prefix::Timestamp => skip(timestamp_len(line).unwrap_or(0)),
            Prefix::Indent(indent) => skip(indent.min(indent_len(line))),
        };
        Some(rest)
    }
}

fn indent_len(line: &[u8]) -> usize {
    line.iter().take_while(|byte| matches!(byte, b' ' | b'\t')).count()
}

/// The length in bytes of a leading timestamp such as `2024-05-01T10:00:00.123456789Z `, with its
/// space.
fn timestamp_len(line: &[u8]) -> Option<usize> {
    /// Applications log their own times with at most six decimals.
    const FEWEST_DECIMALS: usize = 7;
    let space = line.iter().position(|byte| *byte == b' ')?;
    let (date_and_time, fraction) = line[..space].split_at_checked("2024-05-01T10:00:00.".len())?;

    let has_shape =
        date_and_time[4] == b'-' && date_and_time[10] == b'T' && date_and_time.ends_with(b".");
    let decimals = fraction.iter().take_while(|byte| byte.is_ascii_digit()).count();
    (has_shape && decimals >= FEWEST_DECIMALS).then_some(space + 1)
}

/// The length in bytes of a container's name at the beginning of a line, up to and including the
/// space after its `]` or `|`.
fn container_name_len(line: &[u8]) -> Option<usize> {
    let with_delimiter_and_space = |delimiter: usize| (delimiter + 2).min(line.len());
    if line.starts_with(b"[pod/") {
        return line.iter().position(|byte| *byte == b']').map(with_delimiter_and_space);
    }

    let bar = line.iter().position(|byte| *byte == b'|')?;
    let name = line[..bar].trim_ascii_end();
    let is_name = !name.is_empty()
        && name.iter().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(byte));
    let has_space_before_bar = name.len() < bar;
    (is_name && has_space_before_bar).then_some(with_delimiter_and_space(bar))
}
