//! Parses servers described by named properties (host, port, weight) in YAML, JSON, TOML and
//! settings files.

use explainer::own_data::{Line, Span};
use parsers::cells::Separator;

/// The property and column names that hold a server's name or address.
pub const NAMES: [&str; 13] = [
    "name", "names", "server", "servers", "host", "hostname", "node", "address", "ip", "url",
    "uri", "endpoint", "addr",
];
/// The property names that hold a host, which may need a port to identify a server uniquely.
const HOSTS: [&str; 6] = ["host", "hostname", "address", "ip", "addr", "server"];
/// The property and column names that hold a server's weight.
pub const WEIGHTS: [&str; 2] = ["weight", "weights"];

/// The properties parsed so far for one server.
#[derive(Default)]
pub struct Entry {
    name: Option<String>,
    host: Option<String>,
    port: Option<String>,
    pub weight: Option<String>,
    pub at: Span,
    /// Whether the properties come from a list item, and so describe a server rather than general
    /// program settings.
    pub is_listed: bool,
}

/// Whether a name means a port, such as `port` or `port_value`.
pub fn is_port(name: &str) -> bool {
    name.split(['_', '-']).next() == Some("port")
}

/// Joins a host and a port, as in `10.0.0.1:6379`. `host` may already include a port.
pub fn with_port(host: &str, port: &str) -> String {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    // A spreadsheet may have added a decimal point.
    let port = port.strip_suffix(".0").unwrap_or(port);
    let has_port =
        host.rsplit_once(':').is_some_and(|(host, port)| !host.contains(':') && is_number(port));
    if has_port || host.contains('/') || !is_number(port) {
        return host.into();
    }
    let is_bare_ipv6 = host.contains(':') && !host.starts_with('[');
    if is_bare_ipv6 { format!("[{host}]:{port}") } else { format!("{host}:{port}") }
}

impl Entry {
    /// The field that stores property `key`, if it is a property of a server.
    fn field_for(&mut self, key: &str) -> Option<&mut Option<String>> {
        if is_port(key) {
            Some(&mut self.port)
        } else if WEIGHTS.contains(&key) {
            Some(&mut self.weight)
        } else if HOSTS.contains(&key) {
            Some(&mut self.host)
        } else if NAMES.contains(&key) {
            Some(&mut self.name)
        } else {
            None
        }
    }

    /// Whether property `key` is already set. A repeated key marks the start of the next server.
    pub fn has(&mut self, key: &str) -> bool {
        self.field_for(key).is_some_and(|field| field.is_some())
    }

    /// Sets a property. Returns `false` if `key` is not a known server property.
    pub fn set(&mut self, line: Line, key: &str, value: &str) -> bool {
        let Some(stored) = self.field_for(key) else { return false };
        *stored = Some(value.into()).filter(|value: &String| !value.is_empty());
        let field = if is_port(key) { "Port" } else { "Server" };
        self.at = line.mark(value, if WEIGHTS.contains(&key) { "Weight" } else { field });
        true
    }

    /// The server’s explicit name, or else its host and port. `None` if the properties do not
    /// describe a server.
    pub fn server(&self) -> Option<String> {
        match (&self.name, &self.host, &self.port) {
            (Some(name), ..) if self.is_listed => Some(name.clone()),
            (_, Some(host), Some(port)) => Some(with_port(host, port)),
            (_, Some(host), None) if self.is_listed => Some(host.clone()),
            _ => None,
        }
    }
}

/// Splits a line such as `host: 10.0.0.1`, `"host":"10.0.0.1",` or `host = "10.0.0.1"`. `None`: the
/// line is something else.
pub fn property(text: &str) -> Option<(&str, &str)> {
    let (key, value) = match text.strip_prefix('"') {
        Some(quoted) => quoted.split_once("\":").or_else(|| quoted.split_once("\" :"))?,
        None => text
            .split_once(": ")
            .or_else(|| text.split_once(" = "))
            .or_else(|| prefixed_property(text))?,
    };
    let key = key.trim().trim_matches(['"', '\'', '`']);
    (!key.is_empty() && !key.contains(' ')).then_some((key, value.trim()))
}

/// Splits a host or port of a settings file, which has the program's name in front:
/// `redis.host=10.0.0.1`, `REDIS_PORT=6379`.
fn prefixed_property(text: &str) -> Option<(&str, &str)> {
    let (full_key, value) = text.split_once('=')?;
    let (_, key) = full_key.rsplit_once(['.', '_'])?;
    let is_known = matches!(key.to_lowercase().as_str(), "host" | "port");
    (is_known && !full_key.contains(' ')).then_some((key, value))
}

/// The properties of each object in a line such as `{"host": "10.0.0.1", "port": 6379}, {"host":
/// "10.0.0.2"}`.
pub fn objects(line: Line, text: &str) -> impl Iterator<Item = Entry> {
    text.split('{').skip(1).map(move |object| {
        let mut entry = Entry { is_listed: true, ..Entry::default() };
        for field in Separator::Byte(b',').split(object.split('}').next().unwrap_or_default()) {
            if let Some((key, value)) = field.split_once([':', '=']) {
                entry.set(
                    line,
                    &key.trim().trim_matches('"').to_lowercase(),
                    value.trim().trim_matches(['"', '\'']),
                );
            }
        }
        entry
    })
}
