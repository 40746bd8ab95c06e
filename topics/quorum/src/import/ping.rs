//! The lines that `ping` prints on Linux, macOS and Windows. Every function takes a line in lower
//! case.

use parsers::duration::{self, MILLISECOND};

/// How the lines begin that are not replies.
const REMARKS: [&str; 15] = [
    "ping ",
    "pinging ",
    "--- ",
    "^c",
    "rtt min/avg",
    "round-trip min/avg",
    "request timeout",
    "request timed out",
    "no answer yet",
    "ping: ",
    "packets: sent",
    "approximate round trip",
    "minimum =",
    "from ",
    "reply from ",
];

/// Whether no other program prints such a line.
pub fn is_unmistakable(line: &str) -> bool {
    let signs = [
        " icmp_seq=",
        "for icmp_seq ",
        " packets transmitted, ",
        "packets: sent = ",
        " bytes of data:",
        "rtt min/avg/max",
    ];
    signs.iter().any(|sign| line.contains(sign))
        || (line.contains(" bytes from ") && line.contains("seq="))
        || (line.starts_with("reply from ") && line.contains("ttl="))
}

pub fn is_remark(line: &str) -> bool {
    REMARKS.iter().any(|words| line.starts_with(words)) || line.contains("packets transmitted")
}

pub fn is_reply(line: &str) -> bool {
    ["icmp_seq", "ttl=", " seq=", "% loss)", "pong from "].iter().any(|word| line.contains(word))
}

pub fn lost_percent(line: &str) -> Option<f64> {
    duration::number(
        line.split_once('%')
            .filter(|(_, rest)| rest.contains("loss"))?
            .0
            .rsplit([' ', '('])
            .next()?,
    )
}

pub fn is_loss(line: &str) -> bool {
    lost_percent(line) > Some(0.0)
        || ["timeout", "timed out", "unreachable"].iter().any(|word| line.contains(word))
}

pub fn mean_us(line: &str) -> Option<u32> {
    let (names, values) = line.rsplit_once(" = ")?;
    let mean = if names.ends_with("average") { values } else { values.split('/').nth(1)? };
    duration::micros(duration::read(mean, MILLISECOND)?.0)
}
