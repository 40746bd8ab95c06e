//! Reads a pasted configuration of nginx. The rules look for mistakes in its `location` blocks, and
//! the blocks of its main server become the routes of the picture.

mod journey;
mod pattern;
mod rules;
pub mod servers;
mod site;

use crate::model::routing::Location;
use crate::settings::Setting;
use explainer::own_data::{
    Finding, Fit, Import, Imported, InputMode, OwnData, Reading, Text, judge,
};
use explainer::words::count;
use parsers::proxy::{self, Product};
use servers::{NO_LOCATION, TOO_MANY, UNFILLED};
use site::Site;
use std::any::Any;
use std::rc::Rc;

const MOST_BYTES: usize = 1 << 20;
const MOST_BYTES_IN_LINK: usize = 2_000;

#[derive(Clone, Default)]
pub struct Pasted(pub Rc<Vec<Location>>);

impl OwnData for Pasted {
    const IMPORTS: &'static [Import] = &[Import {
        key: "locations",
        kind: "locations",
        title: "nginx location blocks",
        hint: "The location blocks of a gateway, alone or in the output of nginx -T. Then type a \
               path to see which block takes it, and which path the service receives. Up to 1 MB, \
               and 100 blocks in a server.",
        example: "location / { proxy_pass http://monolith; }\n\
                  location /orders { proxy_pass http://orders/; }\n\
                  location ~* \\.png$ { proxy_pass http://photos; }\n",
        fit: |text| {
            Fit::Certain
                .only_if(Product::of(text) == Some(Product::Nginx) && text.contains("location"))
        },
        fields: proxy::FIELDS,
        input_mode: InputMode::Whole,
        most_bytes: MOST_BYTES,
        read,
    }];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(pasted) = made.downcast::<Pasted>() {
            *self = *pasted;
        }
    }

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let text = servers::write(&self.0);
        match text.len() {
            0 => (Vec::new(), None),
            1..=MOST_BYTES_IN_LINK => (vec![("locations", text)], None),
            _ => (Vec::new(), Some(format!("your {}", count(self.0.len(), "location block")))),
        }
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != "locations" {
            return None;
        }
        Some(servers::read(value).map(|(server, _)| self.0 = Rc::new(server.locations)))
    }
}

fn read(text: &Text) -> Result<Reading, String> {
    let (blocks, open_quote) = proxy::nginx_blocks(text.as_str());
    let (played, mistake) = match servers::all_servers(&blocks, open_quote) {
        Ok(all) => (servers::main_server(all).ok(), None),
        Err(mistake) => (None, Some(mistake)),
    };
    proxy::mark(text, Product::Nginx);
    let site = Site::new(text, blocks, mistake);
    if let Some(why) = refusal(&site) {
        return Err(why);
    }

    let summary = count(site.routes.len() + site.unread, "location block");
    let mut imported = Imported::new("Your nginx routes", summary, judge(&site, rules::RULES))
        .checked_for(rules::CHECKED);
    if let Some((server, others)) = played {
        if others > 0 {
            let name = server.name.map(|name| format!("has “{name}”, and ")).unwrap_or_default();
            let words = format!(
                "The run {name}leaves out the locations of {}.",
                count(others, "other server")
            );
            imported.findings.push(Finding::limit(words));
        }
        imported = imported.playing(
            Pasted(Rc::new(server.locations)),
            vec![(Setting::Show.key(), "locations".into())],
        );
    }
    Ok(Reading::Done(imported))
}

/// The error message, if there is nothing to judge.
fn refusal(site: &Site) -> Option<String> {
    if let Some((line, why)) = &site.mistake
        && (site.routes.is_empty() || why == UNFILLED || why == TOO_MANY)
    {
        return Some(format!("These routes cannot be run: in line {line}, {why}."));
    }
    if !site.routes.is_empty() {
        return None;
    }
    Some(match &site.logged_error {
        Some(error) => {
            format!("This text has an error message, but no location block. {}", error.words())
        }
        None => format!("These routes cannot be run: {NO_LOCATION}."),
    })
}
