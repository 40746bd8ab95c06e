//! The reader's own name, from the output of `dig`. The run gets its zones, its aliases, its
//! address and its TTLs.

mod chain;
mod comments;
mod diagnosis;
mod dig;
mod lookups;
mod other_tools;
mod rules;

use crate::site::Site;
use chain::Chain;
use dig::{Entry, Output};
use explainer::own_data::{Fit, Import, InputMode, OwnData};
use lookups::read;
use std::any::Any;
use std::rc::Rc;

/// Parts of lines that only `dig` and its relatives print.
const MARKS: [&str; 6] =
    ["<<>> DiG", "->>HEADER<<-", "SECTION:", ";; Received ", "; EDE: ", ";; flags: "];

#[derive(Clone, Default)]
pub struct Pasted {
    pub site: Option<Rc<Site>>,
    /// The lines that the run needs, as a link has them.
    lines: Rc<str>,
}

impl Pasted {
    fn of(chain: &Chain) -> Pasted {
        Pasted { site: Some(Rc::new(chain.site())), lines: chain.lines().join(",").into() }
    }
}

/// How sure it is that a text is the output of `dig`.
fn fit(text: &str) -> Fit {
    let is_record = |line: &str| {
        line.split_whitespace().nth(2) == Some("IN") && Entry::of(&dig::words(line)).is_ok()
    };
    let lines = || text.lines().map(str::trim).filter(|line| !line.is_empty());
    let is_error = |line: &str| {
        (line.starts_with(";;") || line.starts_with("dig:")) && Output::default().read_error(line)
    };
    let is_marked = |line: &str| {
        is_error(line) || (line.starts_with(';') && MARKS.iter().any(|mark| line.contains(mark)))
    };
    let has_record = lines().any(|line| is_record(line) && line.contains('.'));
    if lines().any(is_marked) || (has_record && lines().all(is_record)) {
        Fit::Certain
    } else if has_record || text.contains("->>HEADER<<-") {
        Fit::Likely
    } else {
        Fit::Possible.only_if(lines().any(|line| other_tools::program(line).is_some()))
    }
}

impl OwnData for Pasted {
    const IMPORTS: &'static [Import] = &[Import {
        key: "dig",
        kind: "dig",
        title: "Output of dig",
        hint: "Paste the output of “dig NAME” or “dig +trace NAME”, also if it failed. Up to 8 \
               lookups are compared. The run then has your zones, aliases and TTLs. A made-up \
               address stands for records such as MX, TXT or NS. Up to 6 aliases, 500 records and \
               1 MB are read.",
        example: ";; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: 4711\n\
                  ;; flags: qr rd ra; QUERY: 1, ANSWER: 2, AUTHORITY: 0, ADDITIONAL: 1\n\
                  \n;; QUESTION SECTION:\n\
                  ;app.example.com.\t\tIN\tA\n\
                  \n;; ANSWER SECTION:\n\
                  app.example.com.\t3600\tIN\tCNAME\tlb.example.net.\n\
                  lb.example.net.\t\t45\tIN\tA\t198.51.100.20\n\
                  \n;; Query time: 24 msec\n",
        fit,
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Whole,
        most_bytes: 1 << 20,
        read,
    }];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(pasted) = made.downcast::<Pasted>() {
            *self = *pasted;
        }
    }

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let mut parameters = Vec::new();
        if self.site.is_some() {
            parameters.push(("dig", self.lines.to_string()));
        }
        (parameters, None)
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        (key == "dig").then(|| {
            let mut output = Output::default();
            for line in value.split(',').filter(|line| !line.trim().is_empty()) {
                output.add(Entry::of(&dig::words(line))?)?;
            }
            *self = Pasted::of(&Chain::of(&output)?);
            Ok(())
        })
    }
}
