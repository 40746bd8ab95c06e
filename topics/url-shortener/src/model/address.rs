//! Reads the address that somebody wants to shorten. It stays a text, and is never opened.

/// The shortener's own host.
pub const DOMAIN: &str = "s.example";
const MAX_LENGTH: usize = 2_000;

/// The address as it is stored, or what is wrong with it. One without a scheme gets `https://`.
pub fn read_address(typed: &str) -> Result<String, String> {
    let typed = typed.trim();
    if typed.chars().count() > MAX_LENGTH {
        return Err("this URL has more than 2,000 characters; use a shorter one".into());
    }

    if typed.contains(|character: char| character.is_whitespace() || character.is_control()) {
        return Err("a URL has no spaces or line breaks; write a space as %20".into());
    }

    // Take `scheme://host:port/path` apart. A `://` later on, as in a query, ends no scheme.
    let is_word = |scheme: &str| scheme.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let with_scheme = typed.split_once("://").filter(|(scheme, _)| is_word(scheme));
    let (scheme, rest) = with_scheme.unwrap_or(("https", typed));
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let without_port = authority
        .rsplit_once(':')
        .filter(|(_, port)| port.bytes().all(|byte| byte.is_ascii_digit()));
    let host = without_port.map_or(authority, |(host, _)| host);

    // Without a scheme, the text must look like a domain name.
    let is_allowed = |character: char| character.is_alphanumeric() || "-._".contains(character);
    let is_host = match with_scheme {
        Some(_) => !host.is_empty(),
        None => host.contains('.') && host.chars().all(is_allowed),
    };
    let is_web = scheme.eq_ignore_ascii_case("http") || scheme.eq_ignore_ascii_case("https");
    if !is_host || !is_web {
        return Err(
            "this is not the URL of a web page; write one such as https://example.com/page".into(),
        );
    }

    if host.eq_ignore_ascii_case(DOMAIN) {
        return Err("this is already a short link, and links to links can form a loop; use the \
                    long URL"
            .into());
    }
    Ok(format!("{scheme}://{rest}"))
}
