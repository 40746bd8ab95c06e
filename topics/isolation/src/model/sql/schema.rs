//! The columns of the table, and the values that they allow.

use super::datum::{DECIMALS, ONE};
use super::{Cells, Datum, Expression};
use crate::model::{Failure, Id};

/// A column's SQL type.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    Integer {
        bits: u32,
        is_unsigned: bool,
    },
    Decimal {
        digits: u32,
        places: u32,
    },
    Boolean,
    Text {
        most_letters: Option<u32>,
    },
    /// A date or a time, as text in ISO form. Holds the name of the type.
    Time(&'static str),
}

impl Kind {
    pub const INT: Kind = Kind::Integer { bits: 32, is_unsigned: false };
    pub const TEXT: Kind = Kind::Text { most_letters: None };
    pub const NUMERIC: Kind = Kind::Decimal { digits: 24, places: DECIMALS };

    pub fn is_text(self) -> bool {
        matches!(self, Kind::Text { .. } | Kind::Time(_))
    }

    /// A value as a column of this kind stores it. `None` if it does not fit.
    pub fn stored(self, datum: &Datum) -> Option<Datum> {
        // Rounds half away from zero, to this many decimal places.
        let rounded = |places: u32| {
            let number = datum.millionths()?;
            let unit = 10_i128.pow(DECIMALS.saturating_sub(places));
            Some(number.checked_add(number.signum() * (unit / 2))? / unit * unit)
        };
        match (self, datum) {
            (_, Datum::Null) | (Kind::Time(_), Datum::Text(_)) => Some(datum.clone()),
            (Kind::Text { most_letters }, Datum::Text(text)) => {
                let fits = most_letters.is_none_or(|most| text.chars().count() <= most as usize);
                fits.then(|| datum.clone())
            }
            (Kind::Text { .. } | Kind::Time(_), _) => None,
            (Kind::Boolean, _) => match datum.int()? {
                0 => Some(Datum::Boolean(false)),
                1 => Some(Datum::Boolean(true)),
                _ => None,
            },
            (Kind::Integer { bits, is_unsigned }, _) => {
                let span = ONE << bits;
                let allowed = if is_unsigned { 0..span } else { -span / 2..span / 2 };
                rounded(0).filter(|number| allowed.contains(number)).map(Datum::Number)
            }
            (Kind::Decimal { digits, places }, _) => {
                let limit = 10_i128.saturating_pow(digits.saturating_sub(places));
                rounded(places).filter(|number| (number / ONE).abs() < limit).map(Datum::Number)
            }
        }
    }
}

#[derive(Clone, Debug, Hash)]
pub struct Column {
    pub name: String,
    pub kind: Kind,
    pub is_required: bool,
    pub default: Datum,
}

impl Column {
    pub fn new(name: &str, kind: Kind) -> Column {
        Column { name: name.into(), kind, is_required: false, default: Datum::Null }
    }
}

#[derive(Clone, Debug, Hash)]
pub struct Schema {
    pub columns: Vec<Column>,
    /// Without a primary key, the rows are numbered as they are inserted.
    pub key: Option<usize>,
    /// The column that is `serial` or `AUTO_INCREMENT`.
    pub serial: Option<usize>,
    pub checks: Vec<Expression>,
    /// Every text of the schedule, in order. The `Id` of a text key is its place here.
    pub texts: Vec<Datum>,
}

impl Default for Schema {
    /// `(id int PRIMARY KEY, value int NOT NULL)`
    fn default() -> Schema {
        let columns = ["id", "value"]
            .map(|name| Column { is_required: true, ..Column::new(name, Kind::INT) });
        Schema {
            columns: columns.into(),
            key: Some(0),
            serial: None,
            checks: Vec::new(),
            texts: Vec::new(),
        }
    }
}

impl Schema {
    /// Whether the table has just an `int` key and an `int` value.
    pub fn is_pair(&self) -> bool {
        self.key == Some(0) && self.columns.iter().map(|column| column.kind).eq([Kind::INT; 2])
    }

    pub fn name(&self, column: usize) -> &str {
        self.columns.get(column).map_or("", |column| &column.name)
    }

    pub fn kind(&self, column: usize) -> Kind {
        self.columns.get(column).map_or(Kind::INT, |column| column.kind)
    }

    pub fn is_key(&self, expression: &Expression) -> bool {
        self.key.is_some_and(|key| *expression == Expression::Column(key))
    }

    /// The id of the row with this key: the number itself, or a text's index in `texts`.
    pub fn id(&self, key: &Datum) -> Option<Id> {
        key.int()
            .or_else(|| self.texts.iter().position(|text| text == key).map(|place| place as Id))
    }

    /// A row as the table stores it. Fails if a value breaks a type, `NOT NULL` or a `CHECK`.
    pub fn stored(&self, row: &[Datum]) -> Result<Cells, Failure> {
        let stored = |(column, datum): (&Column, &Datum)| {
            column.kind.stored(datum).filter(|stored| !column.is_required || *stored != Datum::Null)
        };
        let cells: Option<Cells> = self.columns.iter().zip(row).map(stored).collect();
        let passes = |cells: &Cells| {
            self.checks.iter().all(|check| check.value(cells).truth() != Some(false))
        };
        cells.filter(passes).ok_or(Failure::OutOfRange)
    }
}
