//! Requests and responses.

pub const OK: u16 = 200;
pub const NOT_MODIFIED: u16 = 304;

/// Header fields in their order, with their names in lower case.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Headers(Vec<(String, String)>);

impl Headers {
    pub fn add(&mut self, name: &str, value: &str) {
        self.0.push((name.to_ascii_lowercase(), value.trim().into()));
    }

    /// `name` is in lower case, as in all methods that look a field up.
    pub fn remove(&mut self, name: &str) {
        self.0.retain(|(known, _)| known != name);
    }

    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(name, value)| (name.as_str(), value.as_str()))
    }

    pub fn all<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        self.iter().filter(move |(known, _)| *known == name).map(|(_, value)| value)
    }

    /// The first value of a field.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.iter().find(|(known, _)| *known == name).map(|(_, value)| value)
    }

    pub fn has(&self, name: &str) -> bool {
        self.get(name).is_some()
    }

    /// The names of the request headers on which a response depends.
    pub fn vary(&self) -> impl Iterator<Item = &str> {
        self.all("vary")
            .flat_map(|names| names.split(','))
            .map(str::trim)
            .filter(|name| !name.is_empty())
    }
}

/// A GET request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Request {
    pub url: String,
    pub headers: Headers,
}

impl Request {
    pub fn get(url: &str) -> Request {
        Request { url: url.into(), headers: Headers::default() }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Response {
    pub status: u16,
    pub headers: Headers,
    /// Stands for the content. A cache only passes it on.
    pub body: u64,
}

impl Response {
    pub fn new(status: u16, body: u64) -> Response {
        Response { status, headers: Headers::default(), body }
    }

    /// Turns the response into `304 Not Modified` if the request names its ETag.
    pub fn unless_known_to(self, request: &Request) -> Response {
        let etag = self.headers.get("etag");
        let is_known =
            self.status == OK && etag.is_some() && etag == request.headers.get("if-none-match");
        if is_known { Response { status: NOT_MODIFIED, ..self } } else { self }
    }
}
