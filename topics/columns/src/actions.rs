//! The reader’s actions and their buttons.

use crate::model::table::{Cell, Column, Kind, Query};
use crate::settings::Action;
use crate::subjects::{SubjectKind, subject};
use crate::words::brief;
use crate::world::World;
use explainer::words::{listed, no_such, number};
use explainer::{ActionButton, Actions, TextAction};
use sim::Micros;

const MAX_CITY_BYTES: usize = 10;
/// Prices whose lengths differ in Protobuf.
const PRICES: [i64; 5] = [300, 70_000, -1, 0, 7];
/// `next` crosses the values of a column in about this many steps.
const STEPS_ACROSS: usize = 10;

impl Actions for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[
        TextAction { label: "Ask for a value", hint: "3", act: "find", is_main: false },
        TextAction { label: "Set the price", hint: "128", act: "price", is_main: false },
        TextAction { label: "Set the city", hint: "Lima", act: "city", is_main: false },
    ];

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        match action {
            Action::Ask(name, value) => self.ask(self.column_named(name)?, value)?,
            Action::Find(value) => self.ask(self.filter, value)?,
            Action::Next => self.query = Query::Where(self.filter, self.next_value()),
            Action::Total => self.query = Query::Total,
            Action::Fetch(position) => {
                let rows = self.store.table.rows();
                let row = (*position as usize).checked_sub(1).filter(|row| *row < rows);
                self.query = Query::Row(row.ok_or_else(|| no_such("row", *position, rows))?);
            }
            Action::Price(_) | Action::City(_) if self.own_record.is_some() => {
                return Err("this is your own record; change its values and paste it again".into());
            }
            Action::Price(price) => {
                let price = price.trim().replace('−', "-").parse::<i32>();
                self.sale.price = price
                    .map_err(|_| "write the price as a whole number of up to 9 digits")?
                    .into();
            }
            Action::City(city)
                if city.len() > MAX_CITY_BYTES || city.contains(char::is_control) =>
            {
                return Err(format!("write a city of up to {MAX_CITY_BYTES} bytes, on one line"));
            }
            Action::City(city) => self.sale.city = city.clone(),
            Action::Again => {}
        }
        self.begin_pass(at);
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let show = self.settings.show;
        if !show.has_query() {
            let mut buttons = Vec::new();
            if show.has_record() && self.own_record.is_none() {
                buttons.push(self.price_button());
            }
            buttons.push(ActionButton::new("Encode it again", Action::Again, 'a'));
            return buttons;
        }

        let mut buttons = vec![self.next_button()];
        if !self.has_own_table {
            buttons.push(match self.filter {
                crate::model::sales::CITY => {
                    ActionButton::new("Ask for day 5", Action::Ask("day".into(), "5".into()), 'c')
                }
                _ => ActionButton::new(
                    "Ask for Lima",
                    Action::Ask("city".into(), "Lima".into()),
                    'c',
                ),
            });
            buttons.push(ActionButton::new("Add up all prices", Action::Total, 'a'));
        }

        buttons.push(ActionButton::new(
            "Fetch one row",
            Action::Fetch(self.store.table.rows() as u32 / 2 + 1),
            'o',
        ));
        if !show.is_layout() {
            return buttons;
        }

        for (index, column) in self.store.table.columns.iter().enumerate() {
            for value in column.values.iter() {
                let button = value_button(column, value).about(subject(SubjectKind::Column, index));
                if buttons.iter().all(|known| known.act != button.act) {
                    buttons.push(button);
                }
            }
        }
        buttons
    }
}

pub fn value_button(column: &Column, value: &Cell) -> ActionButton<Action> {
    let name = &column.name;
    let value = column.written(value);
    ActionButton {
        label: format!("Ask for {name} {value}"),
        act: Action::Ask(name.clone(), value),
        subject: None,
        key: None,
    }
}

impl World {
    pub fn next_button(&self) -> ActionButton<Action> {
        ActionButton::new(
            &format!("Ask for another {}", brief(&self.store.table.columns[self.filter].name)),
            Action::Next,
            'n',
        )
    }

    pub fn price_button(&self) -> ActionButton<Action> {
        let next = PRICES
            .iter()
            .position(|price| *price == self.sale.price)
            .map_or(0, |at| (at + 1) % PRICES.len());
        ActionButton::new(
            &format!("Set the price to {}", number(PRICES[next])),
            Action::Price(PRICES[next].to_string()),
            'n',
        )
    }

    fn column_named(&self, name: &str) -> Result<usize, String> {
        let columns = &self.store.table.columns;
        columns.iter().position(|column| column.name == name).ok_or_else(|| {
            let names: Vec<_> = columns.iter().map(|column| brief(&column.name)).collect();
            format!("there is no column “{}”: the columns are {}", brief(name), listed(&names))
        })
    }

    fn ask(&mut self, filter: usize, value: &str) -> Result<(), String> {
        let column = &self.store.table.columns[filter];
        let name = brief(&column.name);
        let example = column.written(
            column
                .values
                .first()
                .ok_or_else(|| format!("“{name}” is empty; ask about another column"))?,
        );

        let why = || match column.kind {
            Kind::Integer => format!("“{name}” holds numbers; write one such as {example}"),
            _ => format!("write a value of “{name}” as it stands in your table, such as {example}"),
        };
        self.query = Query::Where(filter, column.parse(value.trim()).ok_or_else(why)?);
        self.filter = filter;
        Ok(())
    }

    fn next_value(&self) -> Cell {
        let values = &self.store.table.columns[self.filter].values;
        let next = match &self.query {
            Query::Where(_, value) => {
                values.partition_point(|other| other < value) + values.len().div_ceil(STEPS_ACROSS)
            }
            _ => 0,
        };
        values[next % values.len()].clone()
    }
}
