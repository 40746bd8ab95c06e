//! The meaning of a record's fields, whatever names a tool gives them: `process`, `client` or
//! `Thread ID`; `:f` or `"op"`; `start`, `call` or `invoke_time`.

use super::form::Form;

/// What a field of a record means, whatever name a tool gives it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Name {
    Process,
    Client,
    Thread,
    /// `f`: what the operation does to the register, such as `read` or `write`.
    Function,
    Operation,
    Method,
    /// `type`: the kind of event, or of operation.
    Type,
    Status,
    Ok,
    Result,
    Value,
    Argument,
    Input,
    Output,
    /// `return`: either the value that was returned, or the time at which the operation returned.
    Return,
    Key,
    From,
    To,
    Start,
    End,
    Time,
    Index,
    Id,
    Error,
    /// `valid?`: marks the record as a checker's result rather than part of a history.
    Valid,
    Other,
}

/// The status that a record reports for its operation: invoked, succeeded, failed or unknown.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Phase {
    Invoke,
    Ok,
    Fail,
    Info,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Function {
    Read,
    Write,
    Cas,
    Delete,
    /// An operation on a data type other than a register, such as `enqueue`. Holds a phrase for the
    /// error message, such as "uses a queue".
    Foreign(&'static str),
}

/// The first 24 letters and digits of a word, in lower case.
/// Every field of every record is looked up, so this avoids an allocation.
struct Plain {
    bytes: [u8; 24],
    length: usize,
}

impl Plain {
    fn of(text: &str) -> Plain {
        let mut plain = Plain { bytes: [0; 24], length: 0 };
        for (slot, byte) in
            plain.bytes.iter_mut().zip(text.bytes().filter(u8::is_ascii_alphanumeric))
        {
            *slot = byte.to_ascii_lowercase();
            plain.length += 1;
        }
        plain
    }

    fn text(&self) -> &[u8] {
        self.bytes.get(..self.length).unwrap_or_default()
    }
}

fn start_or_end(word: &[u8]) -> Option<Name> {
    match word {
        b"start" | b"started" | b"begin" | b"began" | b"call" | b"called" | b"invoke"
        | b"invoked" | b"invocation" | b"inv" | b"t0" => Some(Name::Start),
        b"end" | b"ended" | b"finish" | b"finished" | b"complete" | b"completed"
        | b"completion" | b"stop" | b"stopped" | b"done" | b"t1" => Some(Name::End),
        _ => None,
    }
}

pub fn name(key: &str) -> Name {
    let plain = Plain::of(key);
    match plain.text() {
        b"process" | b"processid" | b"proc" => Name::Process,
        b"client" | b"clientid" | b"clientname" => Name::Client,
        b"thread" | b"threadid" | b"tid" | b"worker" | b"workerid" | b"session" | b"sessionid"
        | b"pid" => Name::Thread,
        b"f" | b"fn" | b"func" | b"function" => Name::Function,
        b"op" | b"operation" | b"optype" | b"opname" | b"operationtype" => Name::Operation,
        b"method" | b"cmd" | b"command" | b"action" => Name::Method,
        b"type" | b"kind" | b"event" | b"eventtype" | b"phase" => Name::Type,
        b"status" | b"state" | b"outcome" | b"success" => Name::Status,
        b"ok" => Name::Ok,
        b"result" | b"res" => Name::Result,
        b"value" | b"val" | b"v" => Name::Value,
        b"arg" | b"args" | b"argument" | b"arguments" => Name::Argument,
        b"input" | b"in" | b"request" | b"req" => Name::Input,
        b"output" | b"out" | b"response" | b"resp" | b"reply" | b"returned" | b"returnvalue" => {
            Name::Output
        }
        b"return" | b"ret" => Name::Return,
        b"key" | b"k" | b"register" | b"reg" | b"object" | b"obj" => Name::Key,
        b"from" | b"old" | b"oldvalue" | b"expected" | b"expect" => Name::From,
        b"to" | b"new" | b"newvalue" => Name::To,
        b"time" | b"ts" | b"timestamp" | b"t" => Name::Time,
        b"index" | b"idx" => Name::Index,
        b"id" | b"opid" | b"callid" => Name::Id,
        b"error" | b"err" => Name::Error,
        b"valid" => Name::Valid,
        word => {
            // Strips time suffixes from field names such as `start_time_ms`, `endedAt` and
            // `return_ts`.
            let mut word = word;
            for suffix in
                [&b"ns"[..], b"us", b"ms", b"seconds", b"timestamp", b"time", b"ts", b"at"]
            {
                word = word.strip_suffix(suffix).filter(|rest| !rest.is_empty()).unwrap_or(word);
            }
            match word {
                b"return" | b"ret" | b"response" => Name::End,
                word => start_or_end(word).unwrap_or(Name::Other),
            }
        }
    }
}

pub fn phase(word: &str) -> Option<Phase> {
    Some(match Plain::of(word).text() {
        b"invoke" | b"invoked" | b"invocation" | b"inv" | b"call" | b"callevent" | b"begin"
        | b"start" | b"request" => Phase::Invoke,
        b"ok" | b"return" | b"returned" | b"returnevent" | b"response" | b"end" | b"success"
        | b"succeeded" | b"complete" | b"completed" | b"done" | b"finish" | b"finished" => {
            Phase::Ok
        }
        b"fail" | b"failed" | b"failure" | b"rejected" => Phase::Fail,
        // After an error or a timeout, it is unknown whether the operation took effect.
        b"info" | b"timeout" | b"timedout" | b"unknown" | b"error" | b"indeterminate"
        | b"crashed" => Phase::Info,
        _ => return None,
    })
}

pub fn function(word: &str) -> Option<Function> {
    Some(match Plain::of(word).text() {
        b"read" | b"r" | b"get" | b"load" => Function::Read,
        b"write" | b"w" | b"put" | b"set" | b"store" => Function::Write,
        b"cas" | b"compareandset" | b"compareandswap" | b"casregister" => Function::Cas,
        b"delete" | b"del" => Function::Delete,
        b"add" => Function::Foreign("adds to a set or a counter"),
        b"inc" | b"incr" | b"increment" | b"dec" | b"decr" | b"decrement" => {
            Function::Foreign("changes a counter")
        }
        b"enqueue" | b"dequeue" | b"drain" | b"push" | b"pop" | b"poll" | b"offer" | b"send"
        | b"publish" | b"consume" => Function::Foreign("uses a queue"),
        b"txn" | b"transaction" | b"tx" => Function::Foreign("has transactions"),
        b"append" | b"prepend" => Function::Foreign("appends to lists"),
        b"transfer" => Function::Foreign("moves money between accounts"),
        b"acquire" | b"release" | b"lock" | b"unlock" => Function::Foreign("takes a lock"),
        b"generate" => Function::Foreign("generates ids"),
        b"broadcast" | b"echo" => Function::Foreign("sends messages"),
        b"insert" | b"upsert" => Function::Foreign("inserts rows"),
        _ => return None,
    })
}

/// A record's fields, each with its meaning. The fields of an inner map, such as `input`, come
/// after the record's own.
pub struct Fields<'a>(Vec<(Name, &'a Form)>);

impl<'a> Fields<'a> {
    pub fn of(form: &'a Form) -> Fields<'a> {
        let Form::Map(pairs) = form else { return Fields(Vec::new()) };
        let named = |(key, value): &'a (Form, Form)| (key.word().map_or(Name::Other, name), value);
        let mut fields = Fields(pairs.iter().map(named).collect());
        // The fields of `output` come before those of `input`, because `output` has the value that
        // a read returned.
        for outer in [Name::Output, Name::Input, Name::Operation] {
            let Some(Form::Map(inner)) = fields.get(&[outer]) else { continue };
            fields.0.retain(|(name, _)| *name != outer);
            fields.0.extend(inner.iter().map(named));
        }
        fields
    }

    /// Tries `names` in order, and returns the value of the first field that the record has.
    pub fn get(&self, names: &[Name]) -> Option<&'a Form> {
        names.iter().find_map(|wanted| self.values(*wanted).next())
    }

    fn values(&self, wanted: Name) -> impl Iterator<Item = &'a Form> {
        self.0.iter().filter(move |(name, _)| *name == wanted).map(|(_, value)| *value)
    }

    /// The values of these fields that are words.
    fn words(&self, names: &'static [Name]) -> impl Iterator<Item = &'a str> {
        names.iter().flat_map(|name| self.values(*name)).filter_map(Form::word)
    }

    pub fn phase(&self) -> Option<Phase> {
        self.words(&[Name::Type, Name::Status, Name::Ok, Name::Result]).find_map(phase)
    }

    pub fn function(&self) -> Option<Function> {
        self.words(&[Name::Function, Name::Operation, Name::Method, Name::Type]).find_map(function)
    }

    /// The name of the operation's function as the record has it, even if that function is not
    /// known.
    pub fn function_word(&self) -> Option<&'a str> {
        self.words(&[Name::Function, Name::Operation, Name::Method]).next()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_as_tools_write_them() {
        for (key, expected) in [
            ("process", Name::Process),
            ("ClientId", Name::Client),
            ("Thread ID", Name::Thread),
            ("start_time_ms", Name::Start),
            ("startedAt", Name::Start),
            ("Call", Name::Start),
            ("invoke-time", Name::Start),
            ("return_ts", Name::End),
            ("completed_at", Name::End),
            ("End", Name::End),
            ("return", Name::Return),
            ("status", Name::Status),
            ("a key that is longer than all others", Name::Other),
            ("", Name::Other),
            ("ms", Name::Other),
        ] {
            assert_eq!(name(key), expected, "{key}");
        }
        assert_eq!(
            (phase(":INVOKE"), phase("Timed out"), phase("what")),
            (Some(Phase::Invoke), Some(Phase::Info), None)
        );
        assert_eq!(function("compare-and-set"), Some(Function::Cas));
    }
}
