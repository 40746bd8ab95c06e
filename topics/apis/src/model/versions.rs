//! An API that moves from whole dollars to cents, and the apps that read it.

pub const PRICE_CENTS: u32 = 1_200;

explainer::choice! {
    pub enum Change {
        None = ("none", "No change"),
        Rename = ("rename", "Replace the field"),
        Meaning = ("meaning", "Change its unit"),
        Add = ("add", "Add a field"),
        Version = ("version", "Add /v2"),
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum App {
    Old,
    New,
}

/// A path and the name of a field in its answer.
pub type Address = (&'static str, &'static str);

impl Change {
    /// The fields that the server returns after this change, with their values.
    pub fn served(self) -> Vec<(Address, u32)> {
        let old = (self.read_by(App::Old), PRICE_CENTS / 100);
        let new = (self.read_by(App::New), PRICE_CENTS);
        match self {
            Change::None => vec![old],
            Change::Rename | Change::Meaning => vec![new],
            Change::Add | Change::Version => vec![old, new],
        }
    }

    /// The field in which an app looks for the price.
    pub fn read_by(self, app: App) -> Address {
        match (app, self) {
            (App::Old, _) | (App::New, Change::Meaning) => ("/v1", "price"),
            (App::New, Change::Version) => ("/v2", "cents"),
            (App::New, _) => ("/v1", "cents"),
        }
    }

    /// The price that an app understands, in cents. It ignores fields that it does not know.
    pub fn understood_by(self, app: App) -> Option<u32> {
        let (_, value) =
            self.served().into_iter().find(|(address, _)| *address == self.read_by(app))?;
        Some(if app == App::Old { value * 100 } else { value })
    }
}
