//! Tests that a pasted nginx `limit_req` treats a burst as nginx does.
//!
//! `value_of(link, key)` plays the run of a link and returns a readout; `good` counts the requests
//! that have passed. In a link, `do=1s:burst(30)` sends 30 requests at 1 s, and `t` is the time.

use super::runs::{run, value_of};
use parsers::paste::Paste;
use rate_limiting::REGISTRATION;

#[test]
fn a_burst_passes_waits_and_is_refused_as_in_nginx() {
    // Of 30 requests at once, at two a second: how many have passed at once, after 1.1 s, and in
    // the end.
    for (options, passed) in [
        ("", [1.0, 1.0, 1.0]),
        ("burst=5", [1.0, 3.0, 6.0]),
        ("burst=20 nodelay", [21.0, 21.0, 21.0]),
        ("burst=12 delay=8", [9.0, 11.0, 13.0]),
        ("burst=4 delay=9", [5.0, 5.0, 5.0]),
    ] {
        for rate in ["2r/s", "120r/m"] {
            let configuration = format!(
                "limit_req_zone $remote_addr zone=a:1m rate={rate};\nlimit_req zone=a {options};"
            );
            let mut paste = Paste::new(REGISTRATION.imports, 0);
            paste.push(configuration.as_bytes());
            let mut player = run("rate-limiting");
            assert_eq!(player.use_imported_data(paste.finish().result.unwrap()), []);

            // Play a burst with the settings that the paste has made.
            let parts: String =
                player.link().parts.iter().map(|(key, value)| format!("{key}={value}&")).collect();
            let good = |time| {
                value_of(
                    &format!("rate-limiting?{parts}arrivals=none&do=1s:burst(30)&t={time}"),
                    "good",
                )
            };
            assert_eq!(["1.1", "2.1", "15"].map(good), passed, "{rate} {options}");
        }
    }
}

#[test]
fn all_users_of_a_site_share_one_limit() {
    assert_eq!(
        value_of("rate-limiting?per=site&users=1000&arrivals=none&do=1s:burst(30)", "good"),
        5.0
    );
}

#[test]
fn no_figure_about_servers_is_shown() {
    let readouts = run("rate-limiting").readouts();
    let labels: Vec<_> = readouts.into_iter().map(|readout| readout.label).collect();
    let labels = labels.join("\n");
    assert!(
        labels.contains("goodput") && !labels.contains("utilisation") && !labels.contains("Little"),
        "{labels}"
    );
}
