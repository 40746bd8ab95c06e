//! The many spellings that configurations and programs have for one name or one value.
//!
//! `max.poll.records`, `MAX_POLL_RECORDS` and `spring.kafka.consumer.max-poll-records` are the same
//! setting, and `300000`, `5 * 60 * 1000` and `Duration.ofMinutes(5)` the same time. Names are
//! compared in a *normalised* form: in lower case and without punctuation.

use quantity::{Notation, Unit};

/// Words that may precede a setting's name. Any other word makes it another setting, as in
/// `zookeeper.session.timeout.ms`.
const NAMESPACES: &str = "kafka cfg conf config configuration configs consumer producer \
                          properties props options opts settings override streams connect binder \
                          cassandra redis valkey cache caffeine hikari builder set with kgo \
                          cluster session query statement stmt profile self this";
/// Blocks whose settings have familiar names, but are another program's.
const FOREIGN_BLOCKS: [&str; 5] = ["healthcheck", "zookeeper", "servlet", "rabbitmq", "tomcat"];
/// The words with which programming languages write a constant, or convert it to another type.
const SYNTAX_WORDS: &str = "duration of time unit span from string value integer int to in as \
                            total box some timer timedelta std java lang boolean bool str";
/// Begins a spelling that counts after any prefix, so that `*acks` also matches
/// `orders.sender.acks`.
const ANY_PREFIX: char = '*';

/// Splits a name into words in lower case. `MAX_POLL_RECORDS`, `max-poll-records` and
/// `maxPollRecords` all have the words max, poll and records.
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

/// The normalised form of a name. It keeps a `*`, so that it can be compared with the `readings` of
/// a key.
pub fn normalised(name: &str) -> String {
    let joined = words(name).concat();
    if name.contains(ANY_PREFIX) { format!("{ANY_PREFIX}{joined}") } else { joined }
}

/// The normalised names that a key within the blocks `parents` may mean, the longest first.
///
/// `kafka.acks` gives `kafkaacks` and `acks`, because `kafka` is a namespace. Then come all its
/// endings with a `*` in front: `*kafkaacks` and `*acks`.
pub fn readings(parents: &[String], key: &str) -> Vec<String> {
    if parents.iter().any(|parent| FOREIGN_BLOCKS.contains(&parent.as_str())) {
        return Vec::new();
    }
    let mut path = words(&parents.join("."));
    let key_start = path.len();
    // Kafka's Java constants end like `ACKS_CONFIG`.
    path.extend(words(key.trim_end_matches("_CONFIG")));

    let mut readings = Vec::new();
    for start in 0..path.len() {
        if start == key_start || may_precede_name(&path[..start]) {
            readings.push(path[start..].concat());
        }
    }
    for start in 0..path.len() {
        readings.push(format!("{ANY_PREFIX}{}", path[start..].concat()));
    }
    readings
}

/// Whether a setting's name can follow these words without becoming another setting.
fn may_precede_name(prefix: &[String]) -> bool {
    match prefix {
        [] => true,
        // MicroProfile writes `mp.messaging.incoming.CHANNEL.acks`.
        [.., direction, _channel] if direction == "incoming" || direction == "outgoing" => true,
        // A single letter is taken for a variable, as in `c.acks`.
        [.., last] => last.len() == 1 || NAMESPACES.split(' ').any(|namespace| namespace == last),
    }
}

/// The unit with this name, if it is a unit of time.
pub fn time_unit(word: &str) -> Option<Unit> {
    let unit = if word == "millis" { Unit::MILLISECOND } else { Unit::named(word)? };
    let is_time = unit.convert(1.0, Unit::SECOND).is_some();
    is_time.then_some(unit)
}

fn is_syntax(word: &str) -> bool {
    SYNTAX_WORDS.split(' ').any(|syntax| syntax == word)
}

/// `30_000` gives `30000`, and `from_secs` stays as it is.
fn without_digit_separators(value: &str) -> String {
    let mut kept = String::new();
    for letter in value.chars() {
        let is_separator = letter == '_' && kept.ends_with(|last: char| last.is_ascii_digit());
        if !is_separator {
            kept.push(letter);
        }
    }
    kept
}

/// Reads `30_000`, `45s`, `PT5M`, `5 * 60 * 1000` or `Duration.ofMinutes(5)`, and converts it to
/// the unit `wanted`. A value that names no unit has `bare_unit`.
pub fn amount(value: &str, bare_unit: Unit, wanted: Unit) -> Option<f64> {
    const NOTATION: Notation = Notation::printed(&[("m", Unit::MINUTE), ("d", Unit::DAY)]);
    let value = match value.strip_prefix("PT") {
        Some(iso_duration) => iso_duration.to_ascii_lowercase(),
        None => without_digit_separators(value),
    };
    // Negative numbers, sums and variables are not evaluated.
    if value.contains(['-', '+', '$']) {
        return None;
    }

    if let Ok(quantity) = NOTATION.parse(&value.to_ascii_lowercase())
        && quantity.noun.is_none()
    {
        return quantity.unit.unwrap_or(bare_unit).convert(quantity.number.value, wanted);
    }
    amount_of_expression(&value, bare_unit, wanted)
}

/// Evaluates source code that multiplies whole numbers, and perhaps a unit of time.
fn amount_of_expression(expression: &str, bare_unit: Unit, wanted: Unit) -> Option<f64> {
    let mut unit = None;
    let mut factors = Vec::new();
    let mut previous_word = "";
    for word in &words(expression) {
        let is_target_of_conversion = ["to", "in", "as", "total"].contains(&previous_word);
        previous_word = word;
        if is_syntax(word) {
            continue;
        }

        // Java ends a long integer with `L`.
        if let Ok(factor) = word.trim_end_matches('l').parse::<u32>() {
            factors.push(f64::from(factor));
        } else if unit.is_none() {
            unit = Some(time_unit(word)?);
        } else {
            // A second unit must convert to the one that the setting expects, as in
            // `MINUTES.toMillis(5)`.
            let is_bare_unit = time_unit(word)?.convert(1.0, bare_unit) == Some(1.0);
            if !is_target_of_conversion || !is_bare_unit {
                return None;
            }
        }
    }

    // `words` has dropped the operators, so make sure that the numbers were only multiplied.
    let most_factors = expression.matches('*').count() + 1;
    let is_product = (1..=most_factors).contains(&factors.len());
    let has_decimals = expression.split('.').skip(1).any(|rest| rest.starts_with(char::is_numeric));
    if !is_product || has_decimals || expression.contains('/') {
        return None;
    }
    unit.unwrap_or(bare_unit).convert(factors.iter().product(), wanted)
}

/// Reads a boolean such as `on`, `True`, `Boolean.FALSE` or `String.valueOf(true)`.
pub fn switch(value: &str) -> Option<bool> {
    let mut words = words(value);
    words.retain(|word| !is_syntax(word));
    let is_negated_or_variable = value.contains(['!', '$']);
    if let [word] = &words[..]
        && !is_negated_or_variable
        && let Ok(constant) = word.parse::<bool>()
    {
        return Some(constant);
    }

    match value.to_ascii_lowercase().as_str() {
        "true" | "on" | "yes" | "1" => Some(true),
        "false" | "off" | "no" | "0" => Some(false),
        _ => None,
    }
}
