//! Parses a query in the syntax of SQLite's FTS5, such as `cat OR "hot dog" NOT (riv* AND old)`.
//! The text is split into symbols, which a recursive-descent parser turns into an [`Expression`].

use super::Tokenizer;
use std::iter::Peekable;
use std::ops::Range;

const MOST_CHARACTERS: usize = 200;
const MOST_WORDS: usize = 12;

/// A word of a query. Each has a posting list, and a cursor in it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Word {
    pub term: String,
    pub is_prefix: bool,
}

impl Word {
    pub fn fits(&self, term: &str) -> bool {
        if self.is_prefix { term.starts_with(&self.term) } else { term == self.term }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Expression {
    /// An index into `Query::phrases`.
    Phrase(usize),
    And(Box<Expression>, Box<Expression>),
    Or(Box<Expression>, Box<Expression>),
    Not(Box<Expression>, Box<Expression>),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Query {
    pub words: Vec<Word>,
    /// Runs of `words` that must follow each other in a document. A single word is a phrase too.
    pub phrases: Vec<Range<usize>>,
    pub expression: Expression,
}

#[derive(PartialEq)]
enum Symbol {
    Text(String),
    Operator(&'static str),
    Punctuation(char),
}

type Join = fn(Box<Expression>, Box<Expression>) -> Expression;
/// The operators, from the loosest to the tightest.
const OPERATORS: [(&str, Join); 3] =
    [("OR", Expression::Or), ("AND", Expression::And), ("NOT", Expression::Not)];

impl Query {
    pub fn parse(text: &str, tokenizer: Tokenizer) -> Result<Query, String> {
        if text.chars().count() > MOST_CHARACTERS {
            return Err(format!("a query may have at most {MOST_CHARACTERS} characters"));
        }
        let symbols = symbols(text)?.into_iter().peekable();
        let mut parser = Parser { symbols, tokenizer, words: Vec::new(), phrases: Vec::new() };
        let expression = parser.expression(0)?;
        match parser.symbols.next() {
            Some(symbol) => Err(misplaced_symbol_message(&symbol)),
            None if parser.words.len() > MOST_WORDS => {
                Err(format!("a query may have at most {MOST_WORDS} words"))
            }
            None => Ok(Query { words: parser.words, phrases: parser.phrases, expression }),
        }
    }

    /// The index of the phrase that contains the word with this index.
    pub fn phrase_of(&self, word: usize) -> usize {
        self.phrases.partition_point(|phrase| phrase.end <= word)
    }
}

/// Splits a query into words, quoted texts, operators and punctuation.
fn symbols(text: &str) -> Result<Vec<Symbol>, String> {
    let is_bare =
        |letter: &char| !letter.is_ascii() || letter.is_ascii_alphanumeric() || *letter == '_';
    // Phones type curly quotation marks.
    let mut letters = text
        .chars()
        .map(|letter| if matches!(letter, '“' | '”' | '„') { '"' } else { letter })
        .peekable();
    let mut symbols = Vec::new();
    while let Some(letter) = letters.next() {
        match letter {
            ' ' | '\t' | '\n' | '\r' => {}
            '(' | ')' | '*' | '+' => symbols.push(Symbol::Punctuation(letter)),
            '"' => symbols.push(Symbol::Text(quoted_text(&mut letters)?)),
            letter if is_bare(&letter) => {
                let mut word = String::from(letter);
                word.extend(std::iter::from_fn(|| letters.next_if(is_bare)));
                if word == "NEAR" && letters.clone().find(|next| *next != ' ') == Some('(') {
                    return Err(
                        "NEAR is not modelled; use a phrase in quotation marks, or AND".into()
                    );
                }
                symbols.push(match OPERATORS.iter().find(|(name, _)| *name == word) {
                    Some((name, _)) => Symbol::Operator(name),
                    None => Symbol::Text(word),
                });
            }
            _ => {
                return Err(format!(
                    "“{letter}” cannot stand in a bare word; put the word in quotation marks"
                ));
            }
        }
    }
    Ok(symbols)
}

/// Reads up to the closing quotation mark. Two marks in a row stand for one inside the text.
fn quoted_text(letters: &mut Peekable<impl Iterator<Item = char>>) -> Result<String, String> {
    let mut text = String::new();
    while let Some(letter) = letters.next() {
        if letter == '"' && letters.next_if_eq(&'"').is_none() {
            return Ok(text);
        }
        text.push(letter);
    }
    Err("a quotation mark is not closed; add \" after the phrase".into())
}

/// The message for a symbol that follows a complete expression.
fn misplaced_symbol_message(symbol: &Symbol) -> String {
    match symbol {
        Symbol::Punctuation(')') => "a closing bracket has no opening one; remove it",
        Symbol::Punctuation('*' | '+') => "* and + must follow a word, as in riv*",
        _ => "an operator is missing beside a bracket; write AND, OR or NOT there",
    }
    .into()
}

struct Parser {
    symbols: Peekable<std::vec::IntoIter<Symbol>>,
    tokenizer: Tokenizer,
    words: Vec<Word>,
    phrases: Vec<Range<usize>>,
}

impl Parser {
    /// Consumes the next symbol if it is the given one.
    fn accept(&mut self, symbol: Symbol) -> bool {
        self.symbols.next_if_eq(&symbol).is_some()
    }

    /// Parses an expression whose loosest operator is `OPERATORS[level]`.
    fn expression(&mut self, level: usize) -> Result<Expression, String> {
        let Some((name, join)) = OPERATORS.get(level) else { return self.operand() };
        let mut left = self.expression(level + 1)?;
        while self.accept(Symbol::Operator(name)) {
            left = join(left.into(), self.expression(level + 1)?.into());
        }
        Ok(left)
    }

    /// An expression in brackets, or phrases side by side, which all must match.
    fn operand(&mut self) -> Result<Expression, String> {
        if self.accept(Symbol::Punctuation('(')) {
            let inner = self.expression(0)?;
            return match self.symbols.next() {
                Some(Symbol::Punctuation(')')) => Ok(inner),
                Some(symbol) => Err(misplaced_symbol_message(&symbol)),
                None => Err("a bracket is not closed; add )".into()),
            };
        }
        let mut conjunction = self.phrase()?;
        while matches!(self.symbols.peek(), Some(Symbol::Text(_))) {
            conjunction = Expression::And(conjunction.into(), self.phrase()?.into());
        }
        Ok(conjunction)
    }

    /// Parses texts joined by `+`, which together make one phrase.
    fn phrase(&mut self) -> Result<Expression, String> {
        let first = self.words.len();
        self.text()?;
        while self.accept(Symbol::Punctuation('+')) {
            if !matches!(self.symbols.peek(), Some(Symbol::Text(_))) {
                return Err("+ joins two words to a phrase; put a word such as \"C++\" in \
                            quotation marks"
                    .into());
            }
            self.text()?;
        }
        self.phrases.push(first..self.words.len());
        Ok(Expression::Phrase(self.phrases.len() - 1))
    }

    /// Parses a word or a quoted text, with an optional `*`, and appends its terms to `words`.
    fn text(&mut self) -> Result<(), String> {
        let text = match self.symbols.next() {
            Some(Symbol::Text(text)) => text,
            Some(Symbol::Operator(name)) => {
                return Err(format!("{name} needs a word before it, as in cat {name} dog"));
            }
            Some(Symbol::Punctuation(sign)) => {
                return Err(format!("a word is missing before “{sign}”"));
            }
            None if self.words.is_empty() => {
                return Err("the query has no word; type one, such as cat".into());
            }
            None => {
                return Err("the query ends too early; add a word after the last operator".into());
            }
        };

        let tokens = self.tokenizer.tokens(&text);
        if tokens.is_empty() {
            return Err(format!(
                "“{text}” has no letters or digits, so no index holds it; remove it"
            ));
        }

        self.words
            .extend(tokens.into_iter().map(|token| Word { term: token.term, is_prefix: false }));
        let is_prefix = self.accept(Symbol::Punctuation('*'));
        if let Some(last) = self.words.last_mut() {
            last.is_prefix = is_prefix;
        }
        Ok(())
    }
}
