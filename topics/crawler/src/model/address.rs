//! URL normalisation, so that different spellings of one URL compare equal. For example,
//! `https://SHOP.test/sale/../tea#price` becomes `https://shop.test/tea`. The results match
//! `canonicalize_url` in w3lib, which Scrapy uses.

use super::escapes::{decode, encode};

/// Characters that a path may have without an escape.
const SAFE_IN_PATH: &[u8] = b":/?@!$&'()*+,;=%[]|";
/// The same for what follows a `;` in the path's last segment.
const SAFE_IN_PARAMETERS: &[u8] = b":/?@!$&'()*+,;=%";
/// Characters that would mean something else if their escapes were undone.
const SEPARATORS: &[u8] = b"%/;?";

pub struct Address<'a> {
    pub scheme: &'a str,
    /// With its port, if it has one.
    pub host: &'a str,
    /// The path and the query: what the host is asked for.
    pub target: &'a str,
}

impl Address<'_> {
    /// `None` unless the text begins with `http://` or `https://`.
    pub fn parse(text: &str) -> Option<Address<'_>> {
        let (without_fragment, _) = cut(text, '#');
        let (scheme, rest) = without_fragment.split_once("://")?;
        let scheme =
            ["http", "https"].into_iter().find(|known| known.eq_ignore_ascii_case(scheme))?;
        let (host, target) = rest.split_at(rest.find(['/', '?', '\\']).unwrap_or(rest.len()));
        Some(Address { scheme, host, target })
    }

    pub fn has_default_port(&self) -> bool {
        let (_, port) = cut(self.host, ':');
        matches!((self.scheme, port), ("http", "80") | ("https", "443"))
    }
}

/// The text before and after the first `separator`. Without one, the second part is empty.
pub fn cut(text: &str, separator: char) -> (&str, &str) {
    text.split_once(separator).unwrap_or((text, ""))
}

/// The normal form of an address, or what is wrong with it.
pub fn normalise(text: &str) -> Result<String, &'static str> {
    let address =
        Address::parse(text.trim_ascii()).ok_or("a URL must begin with http:// or https://")?;
    let (path, query) = cut(address.target, '?');

    let scheme = address.scheme;
    let host = normal_host(address.host)?;
    let path = normal_path(path);
    let query = normal_query(query);
    let mark = if query.is_empty() { "" } else { "?" };
    Ok(format!("{scheme}://{host}{path}{mark}{query}"))
}

fn normal_host(host: &str) -> Result<String, &'static str> {
    let (name, port) = cut(host, ':');
    let needs_escapes = encode(name.as_bytes(), b"") != name;
    if name.is_empty() || host.contains('@') || needs_escapes {
        return Err(
            "the host must have only ASCII letters, digits, dots and dashes, and no user name",
        );
    }
    let name = name.to_ascii_lowercase();
    if port.is_empty() {
        return Ok(name);
    }
    let port: u16 = port.parse().map_err(|_| "the port must be a number up to 65535")?;
    Ok(format!("{name}:{port}"))
}

/// Resolves the segments `.` and `..`, and spells escapes in one way.
fn normal_path(path: &str) -> String {
    let mut kept = Vec::new();
    let mut segments = path.split(['/', '\\']).skip(1).peekable();
    while let Some(segment) = segments.next() {
        let plain = decode(segment, b"");
        if plain == b".." {
            kept.pop();
        }
        if plain != b"." && plain != b".." {
            kept.push(segment);
        } else if segments.peek().is_none() {
            // A final `.` or `..` names a directory, so the path ends with a slash.
            kept.push("");
        }
    }

    let (last, parameters) = cut(kept.pop().unwrap_or_default(), ';');
    kept.push(last);
    let path = encode(&decode(&kept.join("/"), SEPARATORS), SAFE_IN_PATH);
    let mark = if parameters.is_empty() { "" } else { ";" };
    format!("/{path}{mark}{}", encode(parameters.as_bytes(), SAFE_IN_PARAMETERS))
}

/// Sorts the fields by key and value, and spells escapes in one way, with `+` for a space.
fn normal_query(query: &str) -> String {
    let mut sorted: Vec<[Vec<u8>; 2]> = Vec::new();
    for field in query.replace('+', " ").split('&').filter(|field| !field.is_empty()) {
        let (key, value) = cut(field, '=');
        let pair = [decode(key, b""), decode(value, b"")];
        sorted.insert(sorted.partition_point(|earlier| *earlier <= pair), pair);
    }

    let fields: Vec<_> = sorted
        .iter()
        .map(|[key, value]| [encode(key, b" "), encode(value, b" ")].join("="))
        .collect();
    fields.join("&").replace(' ', "+")
}
