//! The ways in which configurations and programs spell one name or one number.

use quantity::{Notation, Unit};

/// Words that may stand before a name. Any other makes it another setting, as in
/// `zookeeper.session.timeout.ms`.
const NAMESPACES: &str = "kafka cfg conf config configuration configs consumer producer \
                          properties props options opts settings override streams connect binder \
                          cassandra redis valkey cache caffeine hikari builder set with kgo \
                          cluster session query statement stmt profile self this";
/// Blocks whose settings have familiar names, but are another program's.
const FOREIGN_BLOCKS: [&str; 5] = ["healthcheck", "zookeeper", "servlet", "rabbitmq", "tomcat"];

/// `MAX_POLL_RECORDS`, `max-poll-records` and `maxPollRecords` all have the words max, poll and
/// records.
pub fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut previous = ' ';
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && previous.is_ascii_lowercase() {
            spaced.push(' ');
        }
        spaced.push(if letter.is_ascii_alphanumeric() { letter.to_ascii_lowercase() } else { ' ' });
        previous = letter;
    }
    spaced.split_whitespace().map(String::from).collect()
}

/// Begins a spelling that counts after any prefix, so that `*acks` is also `orders.sender.acks`.
pub const ANY_PREFIX: &str = "*";

/// The form in which a dialect's spelling is among the `readings` of a key.
pub fn joined(spelling: &str) -> String {
    [if spelling.contains(ANY_PREFIX) { ANY_PREFIX } else { "" }, &words(spelling).concat()]
        .concat()
}

/// The names that a key may stand for, each as its joined words, the longest first. Those after any
/// prefix come last.
pub fn readings(parents: &[String], name: &str) -> Vec<String> {
    if parents.iter().any(|parent| FOREIGN_BLOCKS.contains(&parent.as_str())) {
        return Vec::new();
    }
    let mut all = words(&parents.join("."));
    let own_start = all.len();
    all.extend(words(name.trim_end_matches("_CONFIG")));
    let may_begin = |start: &usize| match &all[..*start] {
        // MicroProfile puts the name of a channel there.
        [.., direction, _] if direction == "incoming" || direction == "outgoing" => true,
        [.., last] => {
            *start == own_start || last.len() == 1 || NAMESPACES.split(' ').any(|it| it == last)
        }
        [] => true,
    };
    let in_namespace = (0..all.len()).filter(may_begin).map(|start| all[start..].concat());
    in_namespace
        .chain((0..all.len()).map(|start| [ANY_PREFIX, &all[start..].concat()].concat()))
        .collect()
}

pub fn time_unit(word: &str) -> Option<Unit> {
    let unit = if word == "millis" { Unit::MILLISECOND } else { Unit::named(word)? };
    unit.convert(1.0, Unit::SECOND).and(Some(unit))
}

/// The words with which programming languages write a constant, or convert it to another type.
const SYNTAX: &str = "duration of time unit span from string value integer int to in as total box \
                      some timer timedelta std java lang boolean bool str";

fn is_syntax(word: &str) -> bool {
    SYNTAX.split(' ').any(|it| it == word)
}

/// `30_000` gives `30000`, and `from_secs` stays as it is.
fn without_digit_separators(value: &str) -> String {
    let mut joined = String::new();
    for sign in value.chars() {
        if sign != '_' || !joined.ends_with(|it: char| it.is_ascii_digit()) {
            joined.push(sign);
        }
    }
    joined
}

/// Reads `30_000`, `45s`, `PT5M`, `5 * 60 * 1000` or `Duration.ofMinutes(5)`, as a number of
/// `wanted`.
pub fn amount(value: &str, bare_unit: Unit, wanted: Unit) -> Option<f64> {
    const NOTATION: Notation = Notation::printed(&[("m", Unit::MINUTE), ("d", Unit::DAY)]);
    let value = value
        .strip_prefix("PT")
        .map_or_else(|| without_digit_separators(value), str::to_ascii_lowercase);
    if value.contains(['-', '+', '$']) {
        return None;
    }
    if let Some(quantity) =
        NOTATION.parse(&value.to_ascii_lowercase()).ok().filter(|it| it.noun.is_none())
    {
        return quantity.unit.unwrap_or(bare_unit).convert(quantity.number.value, wanted);
    }
    let mut unit = None;
    let mut factors = Vec::new();
    let mut previous = "";
    for word in &words(&value) {
        let converts = ["to", "in", "as", "total"].contains(&previous);
        previous = word;
        if is_syntax(word) {
            continue;
        }
        match word.trim_end_matches('l').parse::<u32>() {
            Ok(factor) => factors.push(f64::from(factor)),
            Err(_) if unit.is_none() => unit = Some(time_unit(word)?),
            // As in `MINUTES.toMillis(5)`.
            Err(_) if converts && time_unit(word)?.convert(1.0, bare_unit) == Some(1.0) => {}
            Err(_) => return None,
        }
    }
    let is_product = (1..=value.matches('*').count() + 1).contains(&factors.len());
    let has_fraction =
        value.contains('/') || value.split('.').skip(1).any(|it| it.starts_with(char::is_numeric));
    if !is_product || has_fraction {
        return None;
    }
    unit.unwrap_or(bare_unit).convert(factors.iter().product(), wanted)
}

/// Reads `on`, `True`, `Boolean.FALSE` or `String.valueOf(true)`.
pub fn switch(value: &str) -> Option<bool> {
    let mut words = words(value);
    words.retain(|word| !is_syntax(word));
    let word = match &words[..] {
        [word] if ["true", "false"].contains(&&**word) && !value.contains(['!', '$']) => {
            word.clone()
        }
        _ => value.to_ascii_lowercase(),
    };
    match &*word {
        "true" | "on" | "yes" | "1" => Some(true),
        "false" | "off" | "no" | "0" => Some(false),
        _ => None,
    }
}
