//! One spelling for each address, with the results of w3lib's `canonicalize_url`.

use super::escapes::{decode, encode};

/// Signs that a path may have without an escape.
const PATH_SIGNS: &[u8] = b":/?@!$&'()*+,;=%[]|";
/// The same for what follows a `;` in the path's last segment.
const PARAMETER_SIGNS: &[u8] = b":/?@!$&'()*+,;=%";
/// Signs that would mean something else if their escapes were undone.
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
        let (scheme, rest) = cut(text, '#').0.split_once("://")?;
        let scheme =
            ["http", "https"].into_iter().find(|known| known.eq_ignore_ascii_case(scheme))?;
        let (host, target) = rest.split_at(rest.find(['/', '?', '\\']).unwrap_or(rest.len()));
        Some(Address { scheme, host, target })
    }

    pub fn has_default_port(&self) -> bool {
        matches!((self.scheme, cut(self.host, ':').1), ("http", "80") | ("https", "443"))
    }
}

/// The text before and after the first `sign`.
pub fn cut(text: &str, sign: char) -> (&str, &str) {
    text.split_once(sign).unwrap_or((text, ""))
}

/// The normal form of an address, or what is wrong with it.
pub fn normalise(text: &str) -> Result<String, &'static str> {
    let address =
        Address::parse(text.trim_ascii()).ok_or("a URL must begin with http:// or https://")?;
    let (path, query) = cut(address.target, '?');
    let query = normal_query(query);
    let mark = if query.is_empty() { "" } else { "?" };
    Ok(format!(
        "{}://{}{}{mark}{query}",
        address.scheme,
        normal_host(address.host)?,
        normal_path(path)
    ))
}

fn normal_host(host: &str) -> Result<String, &'static str> {
    let (name, port) = cut(host, ':');
    if name.is_empty() || host.contains('@') || encode(name.as_bytes(), b"") != name {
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
            kept.push("");
        }
    }

    let (last, parameters) = cut(kept.pop().unwrap_or_default(), ';');
    kept.push(last);
    let path = encode(&decode(&kept.join("/"), SEPARATORS), PATH_SIGNS);
    let mark = if parameters.is_empty() { "" } else { ";" };
    format!("/{path}{mark}{}", encode(parameters.as_bytes(), PARAMETER_SIGNS))
}

fn normal_query(query: &str) -> String {
    let mut sorted: Vec<[Vec<u8>; 2]> = Vec::new();
    for field in query.replace('+', " ").split('&').filter(|field| !field.is_empty()) {
        let (key, value) = cut(field, '=');
        let pair = [decode(key, b""), decode(value, b"")];
        sorted.insert(sorted.partition_point(|earlier| *earlier <= pair), pair);
    }
    let fields =
        sorted.iter().map(|[key, value]| [encode(key, b" "), encode(value, b" ")].join("="));
    fields.into_iter().collect::<Vec<_>>().join("&").replace(' ', "+")
}
