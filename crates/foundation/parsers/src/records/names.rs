//! What the name of a field says about its content. Names are compared in lower case and without
//! punctuation.

use crate::duration;

/// The names that fields with one meaning have. Each list is separated by spaces, the most reliable
/// name first.
pub struct Meaning {
    names: &'static str,
    /// Words that give a longer name this meaning if they end it, as `key` does in `sessionKey`.
    last_words: &'static str,
    /// Names that often mean something else.
    weak: &'static str,
}

/// Ranks below this number are those of whole, reliable names.
pub const BY_LAST_WORD: usize = 100;
/// Ranks from this number on are those of names that often mean something else.
pub const WEAK: usize = 200;

pub const TIME: Meaning = Meaning {
    names: "arrival arrivaltime arrivedat starttime startedat starteddatetime startutc start \
            edgestarttimestamp requestedat timestamp ts time datetime timeiso8601 timelocal msec \
            eventtime timegenerated realtimetimestamp createdat created date t clock epoch \
            unixtime relativeunix optime when at zeit zeitstempel uhrzeit datum heure fecha hora",
    last_words: "timestamp datetime date at ts",
    weak: "offset elapsed second seconds sec secs s ms millis milliseconds minute minutes sekunde \
           sekunden",
};
/// The time since the request before.
pub const GAP: Meaning = Meaning {
    names: "interarrival interarrivaltime iat deltatime",
    last_words: "gap gaps delta interval",
    weak: "",
};
pub const CLIENT: Meaning = Meaning {
    names: "clientip cip remoteaddr remoteip remoteaddress clientaddr clientaddress \
            clientipaddress clienthost realip xrealip cfconnectingip trueclientip xforwardedfor \
            httpxforwardedfor forwardedfor xff fwd sourceip sourceipaddress srcip src \
            calleripaddress callerip remotehost remote downstreamremoteaddress idorigh client ip \
            ipaddress user userid username remoteuser csusername clientid apikey customer \
            customerid tenant tenantid account accountid caller consumer email nutzer benutzer \
            kunde utilisateur usuario",
    last_words: "user client",
    weak: "threadname thread vu session sessionid who",
};
pub const KEY: Meaning = Meaning {
    names: "key cachekey keyname objectkey anonymizedkey hashedkey keys objid objectid object obj \
            url uri requesturi requesturl csuristem uristem path requestpath urlpath \
            hashedpathquery hashedhostpathquery pathquery",
    last_words: "key url uri path lbn lba",
    weak: "request resource route endpoint block blocknumber blockid sector page pageid offset \
           item itemid productid sku documentid docid file filename filepath asset assetid \
           contentid videoid query sql statement target hash keyid id name",
};
/// The key of a table's own rows. `KEY` is what a request asks for.
pub const ROW_KEY: Meaning = Meaning {
    names: "key rowkey partitionkey primarykey pk id uuid guid ulid rowid keys ids",
    last_words: "key",
    weak: "",
};
pub const SIZE: Meaning = Meaning {
    names: "size valuesize objsize objectsize valsize bytes scbytes bodybytessent bytessent \
            responsesize responsebytes edgeresponsebytes contentlength bodysize length len",
    last_words: "size bytes",
    weak: "",
};
pub const OPERATION: Meaning = Meaning {
    names: "op operation command cmd method verb opcode optype iotype reqtype requesttype",
    last_words: "method",
    weak: "action type event",
};
pub const DELAY: Meaning = Meaning {
    names: "timetotal requesttime upstreamresponsetime rt urt ttime responsetime latency \
            latencies duration durations delay delays rtt elapsed took timetaken service",
    last_words: "latency duration delay rtt elapsed took",
    weak: "metricvalue millis ms time",
};
/// The number of requests that a row stands for.
pub const COUNT: Meaning = Meaning {
    names: "opcount count requests requestcount numrequests countofrecords doccount hits views \
            visits calls anzahl n cnt",
    last_words: "",
    weak: "total sum",
};
/// Fields that are neither a key nor a client.
const OTHER: Meaning = Meaning {
    names: "code statuscode responsecode",
    last_words: "status taken ms seconds ttl ip addr address host port agent referer referrer \
                 session country region version protocol hit cached result count level message \
                 msg label server upstream backend pod stream",
    weak: "",
};

/// The words of a name such as `cache_key`, `cacheKey` or `cs(Host)`, in lower case.
pub fn words(name: &str) -> Vec<String> {
    let mut words = vec![String::new()];
    let mut after_lower = false;
    for c in name.chars().take(200) {
        if !c.is_alphanumeric() || (c.is_uppercase() && after_lower) {
            words.push(String::new());
        }
        after_lower = c.is_lowercase();
        if let Some(word) = words.last_mut().filter(|_| c.is_alphanumeric()) {
            word.push(c.to_ascii_lowercase());
        }
    }
    words.retain(|word| !word.is_empty());
    words
}

/// Whether one of the words of `name` is in `list`.
pub fn has_word(name: &str, list: &str) -> bool {
    words(name).iter().any(|word| position(list, word).is_some())
}

fn position(list: &str, name: &str) -> Option<usize> {
    list.split_ascii_whitespace().position(|known| known == name)
}

/// The unit of time that a name such as `time_ms` or `Latency (s)` has, in µs.
pub fn unit(name: &str) -> Option<f64> {
    // These abbreviations mean too many other things.
    words(name)
        .iter()
        .rev()
        .filter(|word| !["m", "h", "hr", "min"].contains(&word.as_str()))
        .find_map(|it| duration::unit(it))
}

impl Meaning {
    /// How strongly a name has this meaning; 0 is strongest. A nested name such as
    /// `request.remote_ip` counts with and without its outer parts, and a unit at the end is
    /// ignored.
    pub fn rank(&self, name: &str) -> Option<usize> {
        let tails =
            std::iter::once(name).chain(name.match_indices('.').map(|(at, _)| &name[at + 1..]));
        tails.filter_map(|tail| self.rank_of_words(&words(tail))).min()
    }

    fn rank_of_words(&self, words: &[String]) -> Option<usize> {
        let (last, before) = words.split_last()?;
        let has_suffix = duration::unit(last).is_some() || ["utc", "in"].contains(&last.as_str());
        let whole = words.concat();
        position(self.names, &whole)
            .or_else(|| self.rank_of_words(before).filter(|_| has_suffix))
            .or_else(|| Some(BY_LAST_WORD + position(self.last_words, last)?))
            .or_else(|| Some(WEAK + position(self.weak, &whole)?))
    }

    pub fn fits(&self, name: &str) -> bool {
        self.rank(name).is_some()
    }

    pub fn fits_well(&self, name: &str) -> bool {
        self.rank(name).is_some_and(|rank| rank < WEAK)
    }
}

/// Whether a name is that of a time, a size, a status or something else that is neither a key nor a
/// client.
pub fn is_other(name: &str) -> bool {
    [TIME, GAP, SIZE, OPERATION, DELAY, COUNT, OTHER].iter().any(|meaning| meaning.fits(name))
}

/// Whether a text is a usual name of a field.
pub fn is_known(name: &str) -> bool {
    name.len() < 40
        && !name.contains([':', '='])
        && (is_other(name) || KEY.fits(name) || CLIENT.fits(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_tell_what_a_field_is() {
        for (better, worse) in [
            ("key", "id"),
            ("obj_id", "id"),
            ("URL", "name"),
            ("Cache Key", "path"),
            ("key", "appKey"),
        ] {
            assert!(KEY.fits(better) && KEY.rank(better) < KEY.rank(worse), "{better} {worse}");
        }
        for other in ["key size", "status", "client_ip", "ttl", "user_id", "latency"] {
            assert_eq!(KEY.rank(other), None, "{other}");
        }
        assert!(["value size", "sc-bytes", "responseSize"].iter().all(|name| SIZE.fits(name)));
        assert!(
            ["@timestamp", "startedDateTime", "Time (ms)", "time in s"]
                .iter()
                .all(|name| TIME.fits_well(name))
        );
        assert!(["ttl", "request_time", "time-taken"].iter().all(|name| !TIME.fits(name)));
        assert!(
            CLIENT.fits("httpRequest.remoteIp")
                && !CLIENT.fits("user_agent")
                && !CLIENT.fits("s-ip")
        );
    }
}
