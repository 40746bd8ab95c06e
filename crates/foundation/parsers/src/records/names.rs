//! Infers what a field contains from its name: `remote_addr` is a client, and `latency_ms` a delay.
//!
//! Each [`Meaning`] lists the names that tools use for it, in lower case and without punctuation. A
//! name's *rank* says how sure its meaning is, so that the best of several fields can be chosen.
//! The lowest rank is the surest.

use crate::duration;

/// The names that fields with one meaning have. Each list is separated by spaces, the most reliable
/// name first.
pub struct Meaning {
    /// Whole names that reliably have this meaning.
    names: &'static str,
    /// Words that give a longer name this meaning if they end it, as `key` does in `sessionKey`.
    last_words: &'static str,
    /// Names that often mean something else.
    weak: &'static str,
}

/// The first rank of names that are recognised only by their last word. Lower ranks belong to
/// whole, reliable names.
pub const BY_LAST_WORD: usize = 100;
/// Ranks from this number on belong to names that often mean something else.
pub const WEAK: usize = 200;

/// When something happened.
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
/// Who has sent a request.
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
/// What a request asks for.
pub const KEY: Meaning = Meaning {
    names: "key cachekey keyname objectkey anonymizedkey hashedkey keys objid objectid object obj \
            url uri requesturi requesturl csuristem uristem path requestpath urlpath \
            hashedpathquery hashedhostpathquery pathquery",
    last_words: "key url uri path lbn lba",
    weak: "request resource route endpoint block blocknumber blockid sector page pageid offset \
           item itemid productid sku documentid docid file filename filepath asset assetid \
           contentid videoid query sql statement target hash keyid id name",
};
/// The primary key of a table's own rows.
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
/// How long a request took.
pub const DELAY: Meaning = Meaning {
    names: "timetotal requesttime upstreamresponsetime rt urt ttime responsetime latency \
            latencies duration durations delay delays rtt elapsed took timetaken service",
    last_words: "latency duration delay rtt elapsed took",
    weak: "metricvalue millis ms time",
};
/// The number of requests that a row represents.
pub const COUNT: Meaning = Meaning {
    names: "opcount count requests requestcount numrequests countofrecords doccount hits views \
            visits calls anzahl n cnt",
    last_words: "",
    weak: "total sum",
};
/// Further usual fields that are neither a key nor a client.
const OTHER: Meaning = Meaning {
    names: "code statuscode responsecode",
    last_words: "status taken ms seconds ttl ip addr address host port agent referer referrer \
                 session country region version protocol hit cached result count level message \
                 msg label server upstream backend pod stream",
    weak: "",
};

/// The words of a name such as `cache_key`, `cacheKey` or `cs(Host)`, in lower case.
pub fn words(name: &str) -> Vec<String> {
    const MOST_LETTERS: usize = 200;
    let mut words = Vec::new();
    let mut word = String::new();
    let mut is_after_lowercase = false;
    for letter in name.chars().take(MOST_LETTERS) {
        let ends_word = !letter.is_alphanumeric() || (letter.is_uppercase() && is_after_lowercase);
        if ends_word && !word.is_empty() {
            words.push(std::mem::take(&mut word));
        }
        if letter.is_alphanumeric() {
            word.push(letter.to_ascii_lowercase());
        }
        is_after_lowercase = letter.is_lowercase();
    }

    if !word.is_empty() {
        words.push(word);
    }
    words
}

/// Whether one of the words of `name` is in `list`, which is separated by spaces.
pub fn has_word(name: &str, list: &str) -> bool {
    words(name).iter().any(|word| position_in(list, word).is_some())
}

fn position_in(list: &str, word: &str) -> Option<usize> {
    list.split_ascii_whitespace().position(|entry| entry == word)
}

/// The last unit of time in a name such as `time_ms` or `Latency (s)`, in µs.
pub fn unit(name: &str) -> Option<f64> {
    /// These abbreviations mean too many other things.
    const AMBIGUOUS_UNITS: [&str; 4] = ["m", "h", "hr", "min"];
    let words = words(name);
    let unambiguous = words.iter().filter(|word| !AMBIGUOUS_UNITS.contains(&word.as_str()));
    unambiguous.rev().find_map(|word| duration::unit(word))
}

impl Meaning {
    /// How surely a name has this meaning; 0 is the surest. A nested name such as
    /// `request.remote_ip` counts with and without its outer parts, and a unit at the end is
    /// ignored.
    pub fn rank(&self, name: &str) -> Option<usize> {
        let inner_names = name.match_indices('.').map(|(dot, _)| &name[dot + 1..]);
        let variants = std::iter::once(name).chain(inner_names);
        variants.filter_map(|variant| self.rank_of_words(&words(variant))).min()
    }

    fn rank_of_words(&self, words: &[String]) -> Option<usize> {
        let (last_word, other_words) = words.split_last()?;
        let whole_name = words.concat();
        if let Some(rank) = position_in(self.names, &whole_name) {
            return Some(rank);
        }

        // `time in s` ranks like `time`.
        let is_suffix =
            duration::unit(last_word).is_some() || matches!(last_word.as_str(), "utc" | "in");
        if is_suffix && let Some(rank) = self.rank_of_words(other_words) {
            return Some(rank);
        }

        if let Some(position) = position_in(self.last_words, last_word) {
            return Some(BY_LAST_WORD + position);
        }
        position_in(self.weak, &whole_name).map(|position| WEAK + position)
    }

    /// Whether a name can have this meaning.
    pub fn fits(&self, name: &str) -> bool {
        self.rank(name).is_some()
    }

    /// Whether a name is one of the whole, reliable names for this meaning.
    pub(super) fn is_exact_name(&self, name: &str) -> bool {
        self.rank(name).is_some_and(|rank| rank < BY_LAST_WORD)
    }

    /// Whether a name has this meaning, and rarely another.
    pub fn fits_well(&self, name: &str) -> bool {
        self.rank(name).is_some_and(|rank| rank < WEAK)
    }
}

/// Whether a name stands for a time, a size, a status or something else that is neither a key nor a
/// client.
pub fn is_other(name: &str) -> bool {
    [TIME, GAP, SIZE, OPERATION, DELAY, COUNT, OTHER].iter().any(|meaning| meaning.fits(name))
}

/// Whether a text is a usual name of a field.
pub fn is_known(name: &str) -> bool {
    let has_form_of_name = name.len() < 40 && !name.contains([':', '=']);
    has_form_of_name && (is_other(name) || KEY.fits(name) || CLIENT.fits(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clearer_name_has_a_lower_rank() {
        for (better, worse) in [
            ("key", "id"),
            ("obj_id", "id"),
            ("URL", "name"),
            ("Cache Key", "path"),
            ("key", "appKey"),
        ] {
            assert!(KEY.fits(better) && KEY.rank(better) < KEY.rank(worse), "{better} {worse}");
        }
    }

    #[test]
    fn case_punctuation_units_and_outer_names_are_ignored() {
        for name in ["value size", "sc-bytes", "responseSize"] {
            assert!(SIZE.fits(name), "{name}");
        }
        for name in ["@timestamp", "startedDateTime", "Time (ms)", "time in s"] {
            assert!(TIME.fits_well(name), "{name}");
        }
        assert!(CLIENT.fits("httpRequest.remoteIp"));
    }

    #[test]
    fn similar_names_of_other_fields_do_not_fit() {
        for name in ["key size", "status", "client_ip", "ttl", "user_id", "latency"] {
            assert_eq!(KEY.rank(name), None, "{name}");
        }
        for name in ["ttl", "request_time", "time-taken"] {
            assert!(!TIME.fits(name), "{name}");
        }
        for name in ["user_agent", "s-ip"] {
            assert!(!CLIENT.fits(name), "{name}");
        }
    }
}
