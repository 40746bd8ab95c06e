//! Encodes imported keys and servers as URL parameters, and decodes them.
//!
//! For example, `own-servers=a,b*200&own-racks=1,2&own-down=2` has two servers in two racks, of
//! which the second has twice the weight and is down.

use super::{Data, ImportedData, KeyList, OwnServer, ServerList, adopt};
use crate::model::SLOTS;
use crate::settings::Setting;
use crate::{KeySet, import};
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
        let mut parameters = Vec::new();
        let mut left_out = Vec::new();
        if let Some(keys) = &self.keys {
            match encode_keys(keys) {
                Some(text) => parameters.push(("own-keys", text)),
                None => left_out.push(format!("your {}", count(keys.len(), "key"))),
            }
        }
        if let Some(servers) = &self.servers {
            match server_parameters(self, servers) {
                Some(encoded) => parameters.extend(encoded),
                None => {
                    left_out.push(format!("the layout of your {}", count(servers.len(), "server")));
                }
            }
        }

        let left_out = if left_out.is_empty() { None } else { Some(left_out.join(" and ")) };
        (parameters, left_out)
    }

    /// Reads one URL parameter. Returns `None` if it is not one of this topic's.
    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        let update_servers =
            |data: &mut Data, read: fn(&str, &mut [OwnServer]) -> Result<(), String>| {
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
            "own-tokens" => update_servers(self, read_tokens),
            "own-racks" => update_servers(self, read_racks),
            "own-down" => update_servers(self, read_down),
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

/// Returns `None` if the keys do not fit into a link.
fn encode_keys(keys: &KeySet) -> Option<String> {
    // A link is text, so it cannot carry keys that are not valid UTF-8.
    let is_text = keys.iter().all(|key| std::str::from_utf8(key).is_ok());
    if !is_text || keys.len() > MAX_IN_LINK {
        return None;
    }
    let encoded: Vec<_> = keys.iter().map(|key| encode(&String::from_utf8_lossy(key))).collect();
    Some(encoded.join(",")).filter(|text| text.len() <= MAX_IN_LINK)
}

/// The URL parameters that describe the servers, or `None` if they do not fit into a link.
fn server_parameters(data: &Data, servers: &[OwnServer]) -> Option<Vec<(&'static str, String)>> {
    let names: Vec<_> = servers.iter().map(name_and_weight).collect();
    let mut parameters = vec![("own-servers", names.join(","))];
    if let Some(slots) = &data.slots {
        parameters.push(("own-slots", slot_runs(slots)));
    } else if servers.iter().any(|server| !server.tokens.is_empty()) {
        parameters.push(("own-tokens", token_lists(servers)));
    }
    if parameters.iter().any(|(_, text)| text.len() > MAX_IN_LINK) {
        return None;
    }

    if data.rack_count().is_some() {
        let racks: Vec<_> = servers.iter().map(|server| (server.rack + 1).to_string()).collect();
        parameters.push(("own-racks", racks.join(",")));
    }

    let down = (1_u32..).zip(servers).filter(|(_, server)| server.down);
    let down: Vec<_> = down.map(|(number, _)| number.to_string()).collect();
    if !down.is_empty() {
        parameters.push(("own-down", down.join(",")));
    }
    Some(parameters)
}

fn name_and_weight(server: &OwnServer) -> String {
    // A star separates the name from the weight, so stars in a name are encoded.
    let name = encode(&server.name).replace('*', "%2A");
    if server.weight == 100 { name } else { format!("{name}*{}", server.weight) }
}

/// Run-length encodes the slot owners as `COUNT*SERVER`. Server numbers are 1-based; 0 means
/// unassigned.
fn slot_runs(slots: &[u16]) -> String {
    let runs = slots.chunk_by(|a, b| a == b);
    let encode_run =
        |run: &[u16]| format!("{}*{}", run.len(), run.first().map_or(0, |id| id.wrapping_add(1)));
    runs.map(encode_run).collect::<Vec<_>>().join(",")
}

/// The inverse of [`slot_runs`]. An unassigned slot becomes `u16::MAX`.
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
    let encode_tokens =
        |server: &OwnServer| server.tokens.iter().map(i64::to_string).collect::<Vec<_>>().join(",");
    servers.iter().map(encode_tokens).collect::<Vec<_>>().join("/")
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
        let Some(server) = server else {
            let number = shorten(number);
            return Err(format!(
                "there is no server “{number}”: the servers are numbered 1 to {n}"
            ));
        };
        server.down = true;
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
