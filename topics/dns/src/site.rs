//! The names and zones of a run: the example's, or the ones in the reader's `dig` output.

use crate::model::{Data, Name, Record, Zone, Zones};

pub const FIRST_ADDRESS: &str = "192.0.2.7";
pub const SECOND_ADDRESS: &str = "203.0.113.9";
pub const HOUR: u32 = 3_600;
pub const TWO_DAYS: u32 = 172_800;
const ROOT_DOMAIN: &str = "example.org";
const CDN: &str = "cdn.example.net";

#[derive(Clone, Hash)]
pub struct Site {
    /// The world adds the record of `target`.
    pub zones: Zones,
    /// The names that the client can look up. All other resolvers ask for `name`, which is the
    /// first.
    pub names: Vec<Name>,
    pub name: Name,
    /// The name that has the site's address, at the end of any aliases.
    pub target: Name,
    /// The address of server A.
    pub address: Name,
}

pub fn zone(name: &str, referral_ttl: u32) -> Zone {
    Zone { name: name.into(), referral_ttl, negative_ttl: HOUR, is_down: false }
}

impl Site {
    pub fn example() -> Site {
        let above = ["", "org", "net"].map(|name| zone(name, TWO_DAYS));
        let domains = [ROOT_DOMAIN, "example.net"].map(|name| zone(name, HOUR));
        let record = |name: &str, data, ttl| Record { name: name.into(), data, ttl };
        let records = vec![
            record("mail.example.org", Data::Address("198.51.100.4".into()), HOUR),
            record("shop.example.org", Data::Alias(CDN.into()), HOUR),
            record(CDN, Data::Address("198.51.100.8".into()), 20),
        ];
        let name: Name = "www.example.org".into();
        Site {
            zones: Zones { zones: above.into_iter().chain(domains).collect(), records },
            names: vec![name.clone(), "mail.example.org".into(), "shop.example.org".into()],
            target: name.clone(),
            name,
            address: FIRST_ADDRESS.into(),
        }
    }

    /// The example, whose root domain also answers with the address and the TTL of the CDN's name.
    pub fn flattened_example() -> Site {
        let mut site = Site::example();
        if let Some(target) = site.zones.record(CDN).cloned() {
            site.zones.set(Record { name: ROOT_DOMAIN.into(), ..target });
            site.names.push(ROOT_DOMAIN.into());
        }
        site
    }
}
