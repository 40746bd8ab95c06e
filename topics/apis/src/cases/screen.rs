//! REST, GraphQL and RPC. An app fetches a user's order to fill its screen, one round trip in each
//! step.

use super::{Case, Script};
use crate::model::styles::{Order, RoundTrip, Style};
use crate::settings::Settings;
use sketch::Product;

const PRICES: [u32; 5] = [12, 30, 8, 45, 19];

pub fn order(settings: &Settings) -> Order<'static> {
    let products = Product::ALL.into_iter().map(Product::name).zip(PRICES);
    Order { user: "Ada", products: products.take(settings.products).collect() }
}

#[derive(Clone, Default, Hash)]
pub struct Screen {
    pub trips: Vec<RoundTrip>,
    pub is_complete: bool,
}

impl Screen {
    pub fn run(&mut self, settings: &Settings, script: &mut Script) {
        let trips = order(settings).fetch(settings.style);
        for (index, trip) in trips.iter().enumerate() {
            self.trips.push(trip.clone());
            self.is_complete = self.trips.len() == trips.len();
            let note = match (settings.style, index) {
                (Style::Rest, 0) => "The first response names Ada’s order.",
                (Style::Rest, 1) => "The order names its products.",
                (Style::Rest, _) => "The products come only with the third round trip.",
                (Style::Graphql, _) => "One response holds just what the query named.",
                (Style::Rpc, _) => "The server has a function for exactly this screen.",
            };
            script.push((Case::Screen(self.clone()), note.into()));
        }
    }

    pub fn bytes(&self) -> usize {
        self.trips.iter().map(RoundTrip::bytes).sum()
    }

    pub fn requests(&self) -> usize {
        self.trips.iter().map(|trip| trip.answers.len()).sum()
    }
}
