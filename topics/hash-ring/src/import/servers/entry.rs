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
    match host.contains(':') {
        _ if has_port || host.contains('/') || !is_number(port) => host.into(),
        true if !host.starts_with('[') => format!("[{host}]:{port}"),
        _ => format!("{host}:{port}"),
    }
}

impl Entry {
    fn place(&mut self, key: &str) -> Option<&mut Option<String>> {
        Some(match key {
            _ if is_port(key) => &mut self.port,
            _ if WEIGHTS.contains(&key) => &mut self.weight,
            _ if HOSTS.contains(&key) => &mut self.host,
            _ if NAMES.contains(&key) => &mut self.name,
            _ => return None,
        })
    }

    /// Whether property `key` is already set. A repeated key marks the start of the next server.
    pub fn has(&mut self, key: &str) -> bool {
        self.place(key).is_some_and(|place| place.is_some())
    }

    /// Sets a property. Returns `false` if `key` is not a known server property.
    pub fn set(&mut self, line: Line, key: &str, value: &str) -> bool {
        let Some(place) = self.place(key) else { return false };
        *place = Some(value.into()).filter(|value: &String| !value.is_empty());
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
        None => text.split_once(": ").or_else(|| text.split_once(" = ")).or_else(|| {
            // Settings files prefix keys with the program name: `redis.host=10.0.0.1`,
            // `REDIS_PORT=6379`.
            let (key, value) = text.split_once('=')?;
            let last = key
                .rsplit(['.', '_'])
                .next()
                .filter(|last| last.len() < key.len() && !key.contains(' '))?;
            ["host", "port"].contains(&last.to_lowercase().as_str()).then_some((last, value))
        })?,
    };
    let key = key.trim().trim_matches(['"', '\'', '`']);
    (!key.is_empty() && !key.contains(' ')).then_some((key, value.trim()))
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
