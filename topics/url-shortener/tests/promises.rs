//! What theory and the design promise. Some tests give a run as a link: settings, then `do=` with
//! timed actions. Every run starts with one link of user A's.

use super::runs;
use unique_ids::birthday;
use url_shortener::model::{Design, Guard, Scheme, Shortener, read_address};
use url_shortener::settings::Settings;

/// The number of keys with two characters: 62 × 62.
const KEYS: f64 = 3_844.0;

fn service(scheme: Scheme, guard: Guard) -> Shortener {
    Shortener::new(
        Design {
            scheme,
            guard,
            length: 2,
            ..<Settings as explainer::SettingsSchema>::new().design()
        },
        1,
    )
}

#[test]
fn hashed_keys_collide_as_the_birthday_bound_says() {
    const TRIALS: usize = 600;
    for links in [30, 74, 120] {
        let collides = |trial: &usize| {
            let mut service = service(Scheme::Hash, Guard::Unique);
            for page in 0..links {
                let _ = service.shorten(&format!("https://example.com/{trial}/{page}"), 0);
            }
            service.tally.collisions > 0
        };
        let share = (0..TRIALS).filter(collides).count() as f64 / TRIALS as f64;
        assert!((share - birthday::chance(links.into(), KEYS)).abs() < 0.06, "{links}: {share}");
    }
}

#[test]
fn every_guarded_link_leads_to_its_own_address() {
    for scheme in [Scheme::Counter, Scheme::Hash, Scheme::Stock] {
        for guard in [Guard::Unique, Guard::Lookup, Guard::Filter] {
            let mut service = service(scheme, guard);
            let addresses: Vec<_> =
                (0..3_500).map(|page| format!("https://example.com/{page}")).collect();
            let keys: Vec<_> = addresses
                .iter()
                .map(|address| service.shorten(address, 0).unwrap().pop().unwrap().candidate.key)
                .collect();
            for (key, address) in keys.into_iter().zip(&addresses) {
                assert_eq!(service.follow(key, 0).as_deref(), Some(address.as_str()));
            }
            assert!(service.shorten("https://example.com/more", 0).unwrap_err().contains("3,500"));
        }
    }
}

#[test]
fn the_counter_skips_a_name_that_spells_its_next_number() {
    // A's first link is number 10, or “a”. User B then takes the alias “b”, which spells 11.
    let link = "url-shortener?start=10&links=0&do=0s:rival(b);0s:another";
    assert_eq!(runs::value_of(link, "collisions"), 1.0);
    assert!(runs::broken(link).is_empty());
}

#[test]
fn only_a_hash_gives_the_same_address_the_same_key() {
    let links = |keys| {
        runs::value_of(
            &format!(
                "url-shortener?keys={keys}&links=0&do=0s:shorten(a.example);0s:shorten(a.example)"
            ),
            "links",
        )
    };
    assert_eq!([links("hash"), links("counter"), links("stock")], [2.0, 3.0, 3.0]);
}

#[test]
fn a_remembered_redirect_ends_with_its_max_age() {
    let counted = |second| {
        runs::value_of(
            &format!("url-shortener?redirect=301-90s&do=0s:click(2);{second}s:click(2)"),
            "counted",
        )
    };
    assert_eq!([counted(89), counted(90)], [1.0, 2.0]);
}

#[test]
fn an_address_is_kept_as_it_was_typed() {
    for address in ["http://localhost:8000/a?b=<i>#c", "HTTPS://bücher.example/ä", "https://[::1]/"]
    {
        assert_eq!(read_address(address).as_deref(), Ok(address));
    }
    assert_eq!(
        read_address(" a.example/?to=http://b.example\n").as_deref(),
        Ok("https://a.example/?to=http://b.example")
    );
    assert!(
        read_address(&format!("a.example/{}", "x".repeat(2_000))).unwrap_err().contains("2,000")
    );
}
