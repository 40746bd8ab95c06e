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

/// The 25 of “4 packets transmitted, 3 received, 25% packet loss”.
pub fn lost_percent(line: &str) -> Option<f64> {
    let (before, after) = line.split_once('%')?;
    if !after.contains("loss") {
        return None;
    }
    duration::number(before.rsplit([' ', '(']).next()?)
}

pub fn is_loss(line: &str) -> bool {
    lost_percent(line) > Some(0.0)
        || ["timeout", "timed out", "unreachable"].iter().any(|word| line.contains(word))
}

/// The mean in “rtt min/avg/max/mdev = 0.8/1.2/3.7/0.4 ms”, or in Windows's “…, average = 12ms”.
pub fn mean_us(line: &str) -> Option<u32> {
    let (names, values) = line.rsplit_once(" = ")?;
    let mean = if names.ends_with("average") { values } else { values.split('/').nth(1)? };
    duration::micros(duration::read(mean, MILLISECOND)?.0)
}
