//! Finds the HTTP request in a log's line, such as `"GET /a?b=1 HTTP/1.1" 200 12`.

const METHODS: [&str; 11] = [
    "GET", "HEAD", "POST", "PUT", "DELETE", "PATCH", "OPTIONS", "PURGE", "PROPFIND", "MKCOL",
    "REPORT",
];
/// The path is among this many words after the method. A scheme and a host may come first.
const MOST_WORDS_TO_PATH: usize = 3;

/// An HTTP request in a line of a log.
#[derive(Debug, PartialEq)]
pub struct Request<'a> {
    pub method: &'a str,
    /// The path and query string, or the full URL if it was logged.
    pub target: &'a str,
    /// The size of the response in bytes.
    pub(super) size: Option<&'a str>,
}

/// Whether a text is an absolute path or a URL.
pub fn is_path(text: &str) -> bool {
    text.starts_with('/') || text.starts_with("http://") || text.starts_with("https://")
}

/// Finds the first HTTP request in a line: a method, soon followed by a path or URL.
pub fn request(line: &str) -> Option<Request<'_>> {
    let mut words = line.split_ascii_whitespace();
    while let Some(word) = words.next() {
        let Some(method) = method_at_end(word) else { continue };
        let mut following = words.clone().map(without_punctuation);
        let target = following.by_ref().take(MOST_WORDS_TO_PATH).find(|word| is_path(word));
        if let Some(target) = target {
            return Some(Request { method, target, size: response_size(following) });
        }
    }
    None
}

/// The method in a word such as `GET`, `"GET` or `method=GET`, but not in `TARGET`.
fn method_at_end(word: &str) -> Option<&'static str> {
    let method = METHODS.into_iter().find(|method| word.ends_with(method))?;
    let before = &word[..word.len() - method.len()];
    if before.ends_with(char::is_alphanumeric) { None } else { Some(method) }
}

fn without_punctuation(word: &str) -> &str {
    word.trim_start_matches(['"', '\'', '(', '[']).trim_end_matches(['"', '\'', ')', ']', ','])
}

/// In the Common Log Format, the path is followed by the protocol, the status and the size.
fn response_size<'a>(mut words_after_path: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let protocol = words_after_path.next()?;
    let status: u32 = words_after_path.next()?.parse().ok()?;
    let size = words_after_path.next()?;
    let is_common_format = protocol.starts_with("HTTP/")
        && (100..600).contains(&status)
        && size.parse::<u32>().is_ok();
    is_common_format.then_some(size)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_are_found_in_the_logs_of_many_servers() {
        for (line, method, target, size) in [
            (
                r#"192.0.2.1 - - [10/Oct/2026:13:55:36 -0700] "GET /a?b=1 HTTP/1.1" 200 12"#,
                "GET",
                "/a?b=1",
                Some("12"),
            ),
            (
                concat!(
                    "a.example:443 192.0.2.1 - - [10/Oct/2026:13:55:36 -0700] ",
                    r#""POST /a HTTP/2.0" 204 -"#,
                ),
                "POST",
                "/a",
                None,
            ),
            (
                "1066036250.603 310 192.0.2.1 TCP_MISS/200 1234 GET http://a.example/ -",
                "GET",
                "http://a.example/",
                None,
            ),
            (r#"Started GET "/a" for 127.0.0.1 at 2026-10-10 13:55:36 +0000"#, "GET", "/a", None),
            ("GET /a 200 5.123 ms - 12", "GET", "/a", None),
            (r#"INFO:     127.0.0.1:52534 - "HEAD /a HTTP/1.1" 200 OK"#, "HEAD", "/a", None),
            (r#"200 - GET https a.example "/a" [Length 5]"#, "GET", "/a", None),
        ] {
            assert_eq!(request(line), Some(Request { method, target, size }), "{line}");
        }
    }

    #[test]
    fn a_request_needs_a_method_and_a_path() {
        for line in
            [r#"192.0.2.1 - - [10/Oct/2026:13:55:36 -0700] "-" 408 0"#, "GET user:1", "TARGET /a"]
        {
            assert_eq!(request(line), None, "{line}");
        }
    }
}
