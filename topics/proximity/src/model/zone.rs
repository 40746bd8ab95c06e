//! Whether a point lies in a polygon, by ray casting.

/// A point on a flat map.
pub type Corner = (i64, i64);

/// Where a ray to the east crosses the polygon's edges, nearest first. An odd number of them means
/// “inside”.
pub fn crossings(polygon: &[Corner], (x, y): Corner) -> Vec<f64> {
    let mut found: Vec<f64> = Vec::new();
    for (from, to) in polygon.iter().zip(polygon.iter().cycle().skip(1)) {
        // A corner on the ray counts as below it, so that its two edges do not both count where the
        // outline passes.
        if (from.1 > y) != (to.1 > y) {
            let at =
                from.0 as f64 + ((y - from.1) * (to.0 - from.0)) as f64 / (to.1 - from.1) as f64;
            if at > x as f64 {
                found.insert(found.partition_point(|nearer| *nearer < at), at);
            }
        }
    }
    found
}
