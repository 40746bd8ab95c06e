//! Turns what the consoles of Kafka, ksqlDB and OpenTelemetry print into JSON lines that have both
//! times.

use std::borrow::Cow;

const OBSERVED: &str = "ObservedTimestamp: ";

pub enum Console {
    /// Kafka's console consumer: `CreateTime:1773482403000`, other columns, and the JSON.
    Kafka,
    /// ksqlDB's `PRINT`: `rowtime: …, key: …, value: {…}, partition: 0`.
    Ksql,
    /// The OpenTelemetry Collector's debug exporter, which has a line for each field.
    OpenTelemetry {
        /// The `ObservedTimestamp` of the current record, kept until its `Timestamp` line comes.
        observed: Option<String>,
    },
    /// Any other text. Its lines are passed on unchanged.
    Other,
}

impl Console {
    pub fn of(lines: &[&str]) -> Console {
        let has = |text: &str| lines.iter().any(|line| line.contains(text));
        if lines.iter().any(|line| kafka_record(line).is_some()) {
            Console::Kafka
        } else if lines.iter().any(|line| ksql_record(line).is_some()) {
            Console::Ksql
        } else if has("LogRecord #") && has(OBSERVED) {
            Console::OpenTelemetry { observed: None }
        } else {
            Console::Other
        }
    }

    /// The record that a line completes, if any.
    pub fn record<'a>(&mut self, line: &'a str) -> Option<Cow<'a, str>> {
        let or_unchanged = |json: Option<String>| json.map_or(line.into(), Cow::Owned);
        match self {
            Console::Kafka => Some(or_unchanged(kafka_record(line))),
            Console::Ksql => line.contains("rowtime: ").then(|| or_unchanged(ksql_record(line))),
            Console::OpenTelemetry { observed } => {
                let time = line.split_once("Timestamp: ")?.1.trim_ascii();
                if line.contains(OBSERVED) {
                    *observed = Some(time.into());
                    return None;
                }
                let observed = observed.take()?;
                let json = format!(r#"{{"ObservedTimestamp":"{observed}","Timestamp":"{time}"}}"#);
                Some(json.into())
            }
            Console::Other => Some(line.into()),
        }
    }

    pub fn records<'a>(mut self, lines: &[&'a str]) -> Vec<Cow<'a, str>> {
        lines.iter().filter_map(|line| self.record(line)).collect()
    }
}

/// Turns `CreateTime:17 {"ts":15}` into `{"CreateTime":17,"ts":15}`.
fn kafka_record(line: &str) -> Option<String> {
    let (name, rest) =
        line.split_once(':').filter(|(name, _)| matches!(*name, "CreateTime" | "LogAppendTime"))?;
    let (time, rest) = rest.split_once(['\t', ' '])?;
    let (_, members) = rest.rsplit('\t').next()?.split_once('{')?;
    Some(format!(r#"{{"{name}":{time},{members}"#))
}

/// Turns `rowtime: T, key: k, value: {"ts":15}, partition: 0` into `{"rowtime":"T","ts":15}`.
fn ksql_record(line: &str) -> Option<String> {
    let (time, rest) = line.trim_ascii_start().strip_prefix("rowtime: ")?.split_once(", key: ")?;
    let (members, _) = rest.split_once(", value: {")?.1.rsplit_once('}')?;
    Some(format!(r#"{{"rowtime":"{}",{members}}}"#, time.replace(" Z", "Z")))
}
