//! The site: where its users are, what they ask for, and what its origin answers.

use crate::model::{OK, Request, Response};
use crate::settings::{Login, Page, Restriction, Settings, Vary};
use sim::{MS, Micros, SECOND};

pub struct Region {
    pub name: &'static str,
    /// The round trip to the origin in Frankfurt: a round figure of a usual size.
    pub round_trip: Micros,
}

pub const REGIONS: [Region; 4] = [
    Region { name: "Sydney", round_trip: 280 * MS },
    Region { name: "Tokyo", round_trip: 230 * MS },
    Region { name: "São Paulo", round_trip: 200 * MS },
    Region { name: "San Francisco", round_trip: 150 * MS },
];
pub const EDGE_ROUND_TRIP: Micros = 10 * MS;
pub const SHIELD_ROUND_TRIP: Micros = 2 * MS;
/// Two users in each region have a name and a browser cache. Higher numbers are visitors who come
/// once.
pub const NAMED_USERS: u32 = 8;

pub fn region(index: u32) -> &'static Region {
    &REGIONS[index as usize % REGIONS.len()]
}

pub fn home_of(user: u32) -> u32 {
    user / 2
}

pub fn user_name(user: u32) -> &'static str {
    ["A", "B", "C", "D", "E", "F", "G", "H"].get(user as usize).unwrap_or(&"a visitor")
}

struct Language {
    code: &'static str,
    name: &'static str,
}

fn language_of(user: u32) -> Language {
    if user.is_multiple_of(2) {
        Language { code: "en", name: "English" }
    } else {
        Language { code: "de", name: "German" }
    }
}

/// What a response contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Content {
    /// The file's rank in popularity, from 1.
    pub file: u16,
    pub version: u16,
    /// The user whose account it shows, or the first user who reads its language.
    pub audience: u32,
}

impl Content {
    pub fn for_user(settings: &Settings, file: u16, version: u16, user: u32) -> Content {
        let audience = match settings.page {
            Page::File => 0,
            Page::Translated => user % 2,
            Page::Account => user,
        };
        Content { file, version, audience }
    }

    /// Unpacks what `body` has packed.
    pub fn of(response: &Response) -> Content {
        let body = response.body;
        Content { file: (body >> 48) as u16, version: (body >> 32) as u16, audience: body as u32 }
    }

    /// The three fields packed into the one number that is a response's body in the model.
    fn body(self) -> u64 {
        u64::from(self.file) << 48 | u64::from(self.version) << 32 | u64::from(self.audience)
    }

    pub fn file_name(self, settings: &Settings) -> String {
        let version =
            if settings.is_versioned { format!(".v{}", self.version) } else { String::new() };
        match (settings.page, self.file) {
            (Page::File, 1) => format!("app{version}.js"),
            (Page::File, file) => format!("{file}{version}.jpg"),
            (Page::Translated, 1) => "news".into(),
            (Page::Account, 1) => "account".into(),
            (_, file) => format!("page{file}"),
        }
    }

    /// What tells this content from others under the same name, in a word or two.
    pub fn tag(self, settings: &Settings) -> String {
        match settings.page {
            Page::File => format!("v{}", self.version),
            Page::Translated => language_of(self.audience).code.into(),
            Page::Account if self.audience < NAMED_USERS => {
                format!("{}’s", user_name(self.audience))
            }
            Page::Account => format!("#{}", self.audience),
        }
    }

    pub fn in_words(self, settings: &Settings) -> String {
        match settings.page {
            Page::File => format!("version {}", self.version),
            Page::Translated => format!("the {} page", language_of(self.audience).name),
            Page::Account => format!("{}’s account", user_name(self.audience)),
        }
    }

    pub fn url(self, settings: &Settings) -> String {
        format!("/{}", self.file_name(settings))
    }
}

pub fn request(settings: &Settings, content: Content, user: u32) -> Request {
    let mut request = Request::get(&content.url(settings));
    request.headers.add("accept-language", language_of(user).code);
    let has_token = settings.page == Page::Account && settings.login == Login::Authorization;
    request.headers.add(if has_token { "authorization" } else { "cookie" }, &user.to_string());
    request
}

pub fn cache_control(settings: &Settings) -> String {
    let mut text = String::from(match settings.restriction {
        Restriction::NoCache => return "no-cache".into(),
        Restriction::NoStore => return "no-store".into(),
        Restriction::Private => "private, ",
        Restriction::Absent => "",
    });
    text += &format!("max-age={}", settings.max_age.micros() / SECOND);
    for (name, time) in [
        ("s-maxage", settings.shared_max_age),
        ("stale-while-revalidate", settings.stale_while_revalidate),
        ("stale-if-error", settings.stale_if_error),
    ] {
        if time.micros() > 0 {
            text += &format!(", {name}={}", time.micros() / SECOND);
        }
    }
    text
}

pub fn vary(settings: &Settings) -> Option<&'static str> {
    match settings.vary {
        Vary::Absent => None,
        Vary::Language => Some("Accept-Language"),
        Vary::Cookie => Some("Cookie"),
    }
}

pub fn response(settings: &Settings, content: Content) -> Response {
    let mut response = Response::new(OK, content.body());
    response.headers.add("cache-control", &cache_control(settings));
    if settings.has_etag {
        response.headers.add("etag", &format!("\"{}\"", content.body()));
    }
    if let Some(name) = vary(settings) {
        response.headers.add("vary", name);
    }
    response
}
