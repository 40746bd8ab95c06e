//! Encodes imported keys and servers as URL parameters, and decodes them.

use super::{Data, ImportedData, KeyList, OwnServer, ServerList, adopt};
use crate::import;
use crate::model::SLOTS;
use crate::settings::Setting;
use explainer::words::count;
use explainer::{Import, OwnData, SettingSpec};
use link::{decode, encode, shorten};
use std::rc::Rc;

/// The limit on both the bytes per URL parameter and the number of keys in a URL.
const MAX_IN_LINK: usize = 1_500;

impl OwnData for Data {
    const IMPORTS: &'static [Import] = import::IMPORTS;

    fn adopt(&mut self, made: Box<dyn std::any::Any>) {
        import::adopt(self, made);
    }

    /// Encodes the imported data as URL parameters. Also returns a description of any data too
    /// large for a URL.
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let mut parts = Vec::new();
        let mut out = Vec::new();
        if let Some(keys) = &self.keys {
            let text: Vec<String> = keys
                .iter()
                .take(MAX_IN_LINK)
                .map(|key| encode(&String::from_utf8_lossy(key)))
                .collect();
            let text = text.join(",");
            // A link is text, so it cannot carry keys that are not valid UTF-8.
            let is_text = keys.iter().all(|key| std::str::from_utf8(key).is_ok());
            if is_text && keys.len() <= MAX_IN_LINK && text.len() <= MAX_IN_LINK {
                parts.push(("own-keys", text));
            } else {
                out.push(format!("your {}", count(keys.len(), "key")));
            }
        }
        if let Some(servers) = &self.servers {
            let tokens = servers.iter().any(|server| !server.tokens.is_empty());
            let one = |server: &OwnServer| {
                // A star separates the name from the weight, so stars in a name are encoded.
                let name = encode(&server.name).replace('*', "%2A");
                if server.weight == 100 { name } else { format!("{name}*{}", server.weight) }
            };
            let text = servers.iter().map(one).collect::<Vec<_>>().join(",");
            let layout = match &self.slots {
                Some(slots) => Some(("own-slots", slot_runs(slots))),
                None => tokens.then(|| ("own-tokens", token_lists(servers))),
            };
            if text.len() <= MAX_IN_LINK
                && layout.as_ref().is_none_or(|(_, text)| text.len() <= MAX_IN_LINK)
            {
                parts.push(("own-servers", text));
                parts.extend(layout);
                if self.rack_count().is_some() {
                    let racks: Vec<_> =
                        servers.iter().map(|server| (server.rack + 1).to_string()).collect();
                    parts.push(("own-racks", racks.join(",")));
                }
                let down = servers.iter().zip(1..).filter(|(server, _)| server.down);
                let down: Vec<String> =
                    down.map(|(_, number): (_, u32)| number.to_string()).collect();
                if !down.is_empty() {
                    parts.push(("own-down", down.join(",")));
                }
            } else {
                out.push(format!("the layout of your {}", count(servers.len(), "server")));
            }
        }
        (parts, (!out.is_empty()).then(|| out.join(" and ")))
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        let change = |data: &mut Data, read: fn(&str, &mut [OwnServer]) -> Result<(), String>| {
            let mut servers = data.servers.as_deref().cloned().unwrap_or_default();
            read(value, &mut servers).map(|()| data.servers = Some(Rc::new(servers)))
        };
        Some(match key {
            "own-keys" => {
                let mut keys = KeyList::default();
                value.split(',').try_for_each(|key| keys.add(decode(key).as_bytes())).map(|()| {
                    if !keys.keys.is_empty() {
                        self.keys = Some(Rc::new(keys.keys));
                    }
                })
            }
            "own-servers" => read_servers(value).map(|list| {
                if !list.servers.is_empty() {
                    adopt(self, Box::new(ImportedData::Servers(Rc::new(list.servers))));
                }
            }),
            "own-slots" => {
                read_slots(value, self.servers.as_ref().map_or(0, |servers| servers.len()))
                    .map(|slots| self.slots = Some(Rc::new(slots)))
            }
            "own-tokens" => change(self, read_tokens),
            "own-racks" => change(self, read_racks),
            "own-down" => change(self, read_down),
            _ => return None,
        })
    }

    /// Whether the reader's own data replaces a setting, so that the setting has no effect.
    fn replaces(&self, setting: &SettingSpec) -> bool {
        if setting.is(Setting::Servers) || setting.is(Setting::Sample) {
            self.servers.is_some()
        } else if setting.is(Setting::Racks) {
            self.rack_count().is_some()
        } else if setting.is(Setting::Keys) {
            self.keys.is_some()
        } else if setting.is(Setting::Vnodes) {
            self.servers
                .as_ref()
                .is_some_and(|all| all.iter().any(|server| !server.tokens.is_empty()))
        } else {
            false
        }
    }
}

/// Run-length encodes the slot owners as `COUNT*SERVER`. Server numbers are 1-based; 0 means
/// unassigned.
fn slot_runs(slots: &[u16]) -> String {
    let runs = slots.chunk_by(|a, b| a == b);
    let one =
        |run: &[u16]| format!("{}*{}", run.len(), run.first().map_or(0, |id| id.wrapping_add(1)));
    runs.map(one).collect::<Vec<_>>().join(",")
}

fn read_slots(text: &str, servers: usize) -> Result<Vec<u16>, String> {
    let mut slots = Vec::new();
    for run in text.split(',') {
        let parts = run
            .split_once('*')
            .and_then(|(n, id)| Some((n.parse::<usize>().ok()?, id.parse::<u16>().ok()?)));
        match parts {
            Some((n, id)) if usize::from(id) <= servers && n <= SLOTS as usize - slots.len() => {
                slots.extend(std::iter::repeat_n(id.wrapping_sub(1), n));
            }
            Some((_, id)) if usize::from(id) > servers => {
                return Err(format!(
                    "“{}” gives slots to server {id}, but the link lists {}: list the servers, \
                     such as own-servers=a,b",
                    shorten(run),
                    count(servers, "server")
                ));
            }
            _ => {
                return Err(format!(
                    "“{}” cannot be read: write SLOTS*SERVER, such as 5461*1 for 5461 slots on \
                     server 1, and 16384 slots in all",
                    shorten(run)
                ));
            }
        }
    }
    if slots.len() == SLOTS as usize {
        Ok(slots)
    } else {
        Err(format!("the slots add up to {}, but a Redis Cluster has 16384", slots.len()))
    }
}

/// Encodes each server's tokens, with `/` between servers, in the order of the `own-servers` URL
/// parameter.
fn token_lists(servers: &[OwnServer]) -> String {
    let one =
        |server: &OwnServer| server.tokens.iter().map(i64::to_string).collect::<Vec<_>>().join(",");
    servers.iter().map(one).collect::<Vec<_>>().join("/")
}

fn read_tokens(text: &str, servers: &mut [OwnServer]) -> Result<(), String> {
    let lists: Vec<&str> = text.split('/').collect();
    if lists.len() != servers.len() {
        return Err(format!(
            "there are {}, but {} of tokens: put “/” between the lists of two servers, such as \
             1,2/3,4",
            count(servers.len(), "server"),
            count(lists.len(), "list")
        ));
    }
    for (server, list) in servers.iter_mut().zip(lists) {
        for token in list.split(',').filter(|token| !token.is_empty()) {
            let token = token.parse().map_err(|_| {
                format!(
                    "“{}” is not a token: Murmur3 tokens are whole numbers of up to 64 bits",
                    shorten(token)
                )
            })?;
            server.tokens.push(token);
        }
    }
    Ok(())
}

/// `text` has the rack of each server, counted from 1.
fn read_racks(text: &str, servers: &mut [OwnServer]) -> Result<(), String> {
    let n = servers.len();
    let rack = |number: &str| {
        number.parse::<u16>().ok().filter(|rack| usize::from(*rack) <= n)?.checked_sub(1)
    };
    let racks =
        text.split(',').map(rack).collect::<Option<Vec<u16>>>().filter(|racks| racks.len() == n);
    let racks = racks.ok_or_else(|| {
        format!(
            "each of the {} needs the number of its rack, from 1 to {n}, such as 1,2,1",
            count(n, "server")
        )
    })?;
    for (server, rack) in servers.iter_mut().zip(racks) {
        server.rack = rack;
    }
    Ok(())
}

/// Marks servers as down. `text` contains the numbers of these servers, counted from 1.
fn read_down(text: &str, servers: &mut [OwnServer]) -> Result<(), String> {
    let n = servers.len();
    for number in text.split(',') {
        let index = number.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
        let server = index.and_then(|index| servers.get_mut(index));
        server
            .ok_or_else(|| {
                format!(
                    "there is no server “{}”: the servers are numbered 1 to {n}",
                    shorten(number)
                )
            })?
            .down = true;
    }
    Ok(())
}

fn read_servers(text: &str) -> Result<ServerList, String> {
    let mut list = ServerList::default();
    for text in text.split(',').filter(|text| !text.is_empty()) {
        let (name, percent) = text.rsplit_once('*').unwrap_or((text, "100"));
        let weight = percent.parse::<u32>().ok().filter(|weight| (10..=1_000).contains(weight));
        let weight = weight.ok_or_else(|| {
            format!(
                "the weight of a server must be from 10 to 1000 per cent, not “{}”",
                shorten(percent)
            )
        })?;
        list.add(&decode(name), weight)?;
    }
    Ok(list)
}
