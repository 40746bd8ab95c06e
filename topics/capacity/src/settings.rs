//! The capacity explainer's settings: which example to load, what an order of machines has to
//! withstand, and which pictures to show.

use crate::order::Plan;
use crate::presets::Preset;
use crate::prices::PriceList;
use explainer::{Kind, Percent, RealDefaults, SettingRules};
use serde::{Deserialize, Serialize};

/// Actions on the sheet, besides editing its text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Sets the expression of a line by its name. A new name makes a new line.
    Set(String, String),
    /// Removes a line.
    Drop(String),
    /// Goal seek: adjusts an input so that a result reaches a target. The fields are the result's
    /// name, the target value and the input's name.
    Solve(String, String, String),
    /// Like `Solve`, but with all arguments in one string: `servers = 10 by users`. The input may
    /// be left out.
    Want(String),
    /// Hides the value of a line and of all lines that depend on it, so that readers can guess it.
    Hide(String),
    /// Shows the value of a hidden line and of all lines that it depends on.
    Show(String),
    /// Takes a request as `Want` does, but changes nothing: it offers a `Solve` for each input that
    /// reaches the goal.
    Goal(String),
    /// Writes all prices in euros. Their numbers stay.
    Euros,
    /// Writes all prices in dollars. Their numbers stay.
    Dollars,
    /// Multiplies an input, whatever its present value.
    Multiply(String, u32),
    /// Divides an input, whatever its present value.
    Divide(String, u32),
}

impl explainer::LinkAction for Action {}

explainer::choice! {
    /// Which pictures are shown.
    pub enum Pictures {
        Both = ("both", "Quantities and their sizes"),
        Quantities = ("quantities", "Quantities only"),
    }
}

explainer::choice! {
    /// Whether machines are ordered, and for which loss.
    pub enum Provision {
        Off = ("off", "No: show the minimum"),
        NoLoss = ("no-loss", "With headroom, but no spares"),
        OneMachine = ("1-spare", "To survive losing 1 machine (N+1)"),
        TwoMachines = ("2-spares", "To survive losing 2 machines (N+2)"),
        OneOfTwoZones = ("2-zones", "To survive losing 1 of 2 zones"),
        OneOfThreeZones = ("3-zones", "To survive losing 1 of 3 zones"),
        ZoneAndMachine = ("3-zones-1-spare", "To survive losing 1 of 3 zones and 1 machine"),
    }
}

explainer::settings! {
    /// Settings of the capacity calculator.
    pub struct Settings {
        /// The estimate to start from: a kind of service, or a worked example with its published
        /// results. Choosing one discards your edits to the sheet.
        #[setting("preset", "Kind of service")]
        preset: Preset = Preset::Posts,
        /// Whether to add a second picture that compares the sizes of all quantities. While you
        /// have a quantity selected, the picture explains that quantity instead.
        #[setting("show", "Pictures to show")]
        pictures: Pictures = Pictures::Both,
        /// Turns the sheet’s minimum into an order of machines, with headroom, with spares for the
        /// loss that you choose, and with database servers. A zone is a data centre that can fail
        /// as a whole.
        #[setting("order", "Order machines")]
        provision: Provision = Provision::Off,
        /// How much of its limits a machine may use at the peak, even after the loss. The limits
        /// are those in the sheet: if they already leave room, choose 100%.
        #[setting("utilisation", "Target utilisation at the peak", Kind::linear(10, 100))]
        utilisation: Percent = 70,
        /// Whose list prices the examples use. Your sheet can use them by name, such as
        /// egress_price or ssd_price. Prices that are written in the sheet stay as they are.
        #[setting("prices", "Price list")]
        prices: PriceList = PriceList::Own,
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[Setting::Pictures];

    fn matters(&self, setting: Setting) -> bool {
        setting != Setting::Utilisation || self.provision != Provision::Off
    }

    fn real_defaults(&self) -> RealDefaults {
        RealDefaults::OF_THE_MODEL.without_default_for(&[
            Setting::Preset,
            Setting::Pictures,
            Setting::Provision,
            Setting::Utilisation,
            Setting::Prices,
        ])
    }

    /// Days go by in the picture. An order is for the peak, so it stands still.
    fn plays(&self) -> bool {
        self.preset.plays() && self.provision == Provision::Off
    }
}

impl Settings {
    /// What the order has to withstand. `None` if only the minimum is shown.
    pub(crate) fn plan(&self) -> Option<Plan> {
        let (zones, failing_machines) = match self.provision {
            Provision::Off => return None,
            Provision::NoLoss => (None, 0),
            Provision::OneMachine => (None, 1),
            Provision::TwoMachines => (None, 2),
            Provision::OneOfTwoZones => (Some(2), 0),
            Provision::OneOfThreeZones => (Some(3), 0),
            Provision::ZoneAndMachine => (Some(3), 1),
        };
        Some(Plan { target: self.utilisation.0 as f64 / 100.0, zones, failing_machines })
    }

    /// Whether the second picture compares the sizes of all quantities.
    pub fn sizes(&self) -> bool {
        self.pictures == Pictures::Both
    }
}
