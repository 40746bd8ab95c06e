//! Tests of the distances and round trips between cities.

use latency::model::cities::*;

#[test]
fn distances_are_those_of_the_globe() {
    let km = |a: &str, b: &str| distance_km(find(a).expect(a), find(b).expect(b));
    // The expected great-circle distances between cities in km, exact to 1%.
    for (a, b, wanted) in [
        ("London", "New York", 5_570.0),
        ("Amsterdam", "San Francisco", 8_790.0),
        ("Sydney", "Singapore", 6_300.0),
        ("Paris", "paris", 0.0),
    ] {
        assert!((km(a, b) - wanted).abs() <= 0.01 * wanted + 1e-6, "{a} – {b}: {}", km(a, b));
        assert!((km(a, b) - km(b, a)).abs() < 1e-9);
    }
    let quarter = City { name: "", north: 90.0, east: 0.0, region: Region::Elsewhere };
    let equator = City { name: "", north: 0.0, east: 77.0, region: Region::Elsewhere };
    let exact = RADIUS_KM * std::f64::consts::FRAC_PI_2;
    assert!((distance_km(&quarter, &equator) - exact).abs() < 1e-6);
    assert!((light_ns(FIBRE_KM_S) - 1e9).abs() < 1e-3);
}

/// No measured round trip is faster than light.
#[test]
fn nothing_measured_beats_light() {
    let mut seen = 0;
    for a in CITIES {
        for b in CITIES {
            if let Some((ns, who)) = measured(a, b) {
                let least = 2.0 * light_ns(distance_km(a, b));
                assert!(ns > least, "{} – {}: {who} {ns}, light {least}", a.name, b.name);
                seen += 1;
            }
        }
    }
    assert!(seen > 20);
}
