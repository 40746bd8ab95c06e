//! One screen, fetched in three styles. The answers are really encoded, so that their bytes can be
//! counted.

use derive_where::derive_where;

explainer::choice! {
    pub enum Style {
        Rest = ("rest", "REST"),
        Graphql = ("graphql", "GraphQL"),
        Rpc = ("rpc", "RPC"),
    }
}

/// What the screen shows: a user's name, and the name and price of each product. No name needs
/// escaping in JSON.
pub struct Order<'a> {
    pub user: &'a str,
    pub products: Vec<(&'a str, u32)>,
}

#[derive(Clone, Hash)]
pub struct Answer {
    pub body: Vec<u8>,
    /// The bytes of fields that the app neither shows nor follows.
    pub unused: usize,
}

/// Requests that travel side by side, because none needs the answer to another.
#[derive(Clone)]
#[derive_where(Hash)]
pub struct RoundTrip {
    pub request: String,
    /// What the app learns from the answers.
    #[derive_where(skip)]
    pub gist: String,
    pub answers: Vec<Answer>,
}

impl RoundTrip {
    pub fn bytes(&self) -> usize {
        self.answers.iter().map(|answer| answer.body.len()).sum()
    }
}

impl Order<'_> {
    /// The round trips that the screen needs, in order.
    pub fn fetch(&self, style: Style) -> Vec<RoundTrip> {
        let (request, body) = match style {
            Style::Rest => return self.rest_round_trips(),
            Style::Graphql => {
                ("{me{name order{products{name price}}}}", self.graphql_response().into_bytes())
            }
            Style::Rpc => ("GetOrderScreen()", self.protobuf()),
        };
        vec![RoundTrip {
            request: request.into(),
            gist: "the whole screen".into(),
            answers: vec![Answer { body, unused: 0 }],
        }]
    }

    fn product_fields(&self) -> impl Iterator<Item = String> {
        self.products.iter().map(|(name, price)| format!(r#""name":"{name}","price":{price}"#))
    }

    /// REST needs three round trips, because each response names the next resources. Each resource
    /// also has fields that the screen does not use.
    fn rest_round_trips(&self) -> Vec<RoundTrip> {
        let answer = |used: String, unused: &str| Answer {
            body: format!("{{{used}{unused}}}").into(),
            unused: unused.len(),
        };
        let ids: Vec<_> = (1..=self.products.len()).map(|id| id.to_string()).collect();
        let user = answer(
            format!(r#""name":"{}","order":7"#, self.user),
            r#","language":"en","joined":"2024-03-01""#,
        );
        let order = answer(
            format!(r#""products":[{}]"#, ids.join(",")),
            r#","status":"paid","placed":"2026-01-01""#,
        );
        let products = self
            .product_fields()
            .map(|used| answer(used, r#","stock":120,"grams":350,"reviews":48"#));
        vec![
            RoundTrip {
                request: "GET /me".into(),
                gist: format!("{} has order 7", self.user),
                answers: vec![user],
            },
            RoundTrip {
                request: "GET /orders/7".into(),
                gist: format!("products {}", ids.join(", ")),
                answers: vec![order],
            },
            RoundTrip {
                request: format!("GET /products/{}", ids.join(", /")),
                gist: "names and prices".into(),
                answers: products.collect(),
            },
        ]
    }

    /// The GraphQL response, which has only the fields that the query selects.
    fn graphql_response(&self) -> String {
        let products: Vec<_> =
            self.product_fields().map(|fields| format!("{{{fields}}}")).collect();
        let order = format!(r#"{{"products":[{}]}}"#, products.join(","));
        let me = format!(r#"{{"name":"{}","order":{order}}}"#, self.user);
        format!(r#"{{"data":{{"me":{me}}}}}"#)
    }

    /// The RPC response in Protocol Buffers, for these messages:
    /// `Screen { string name = 1; repeated Product products = 2; }`, `Product { string name = 1;
    /// uint32 price = 2; }`
    fn protobuf(&self) -> Vec<u8> {
        // A tag is the field's number times 8, plus its wire type: 0 for a number, 2 for bytes.
        const NAME: u8 = 1 << 3 | 2;
        const PRODUCT: u8 = 2 << 3 | 2;
        const PRICE: u8 = 2 << 3;
        let with_length =
            |tag, bytes: &[u8]| [&tagged_varint(tag, bytes.len() as u32), bytes].concat();
        let mut screen = with_length(NAME, self.user.as_bytes());
        for &(name, price) in &self.products {
            let mut product = with_length(NAME, name.as_bytes());

            // Protocol Buffers leave out a field that has its default value.
            if price > 0 {
                product.extend(tagged_varint(PRICE, price));
            }
            screen.extend(with_length(PRODUCT, &product));
        }
        screen
    }
}

/// A tag and a number, in groups of 7 bits from the lowest. A set top bit means that more follow.
fn tagged_varint(tag: u8, mut number: u32) -> Vec<u8> {
    let mut bytes = vec![tag];
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
    bytes
}
