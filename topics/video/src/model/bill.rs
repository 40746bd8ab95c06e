//! A month's bill for a catalogue whose most popular films are kept in the CDN. All prices are
//! assumptions.

pub const FILMS: u32 = 100;
const HOURS_WATCHED: f64 = 100_000.0;
/// For each gigabyte to a viewer, and again for each from the origin.
const DOLLARS_PER_GB: f64 = 0.02;
/// Keeping an hour in the built-in qualities: 5 GB, in 50 places, at 10 cents.
const DOLLARS_PER_FILM: f64 = 25.0;
/// The mean bitrate for which `DOLLARS_PER_FILM` holds.
const USUAL_KBPS: f64 = 3_000.0;

/// The amounts are whole dollars.
#[derive(Clone, Copy, Default)]
pub struct Bill {
    /// The share of the views that the CDN serves by itself.
    pub hit_ratio: f64,
    pub delivery: u32,
    pub origin: u32,
    pub storage: u32,
}

impl Bill {
    pub fn total(&self) -> u32 {
        self.delivery + self.origin + self.storage
    }
}

/// The views of a film, as a share of the views of the most popular one, which is film 0.
pub fn popularity(film: u32, skew_percent: u32) -> f64 {
    libm::pow(f64::from(film + 1), -f64::from(skew_percent) / 100.0)
}

/// The bill for each number of kept films, from none to all.
pub fn bills(skew_percent: u32, mean_kbps: u32) -> Vec<Bill> {
    let mut views = 0.0;
    let mut views_of_kept = vec![views];
    for film in 0..FILMS {
        views += popularity(film, skew_percent);
        views_of_kept.push(views);
    }

    let gigabytes = HOURS_WATCHED * 3_600.0 * f64::from(mean_kbps) / 8e6;
    let delivery = gigabytes * DOLLARS_PER_GB;
    let per_film = DOLLARS_PER_FILM * f64::from(mean_kbps) / USUAL_KBPS;
    let bill = |(kept, hits): (u32, f64)| Bill {
        hit_ratio: hits / views,
        delivery: delivery.round() as u32,
        origin: (delivery * (1.0 - hits / views)).round() as u32,
        storage: (per_film * f64::from(kept)).round() as u32,
    };
    (0..).zip(views_of_kept).map(bill).collect()
}
