//! Whether a point lies in a polygon, by ray casting.

/// A point on a flat map.
pub type Corner = (i64, i64);

/// Where a ray to the east crosses the polygon's edges, nearest first. An odd number of them means
/// “inside”.
pub fn crossings(polygon: &[Corner], (x, y): Corner) -> Vec<f64> {
    let mut found: Vec<f64> = Vec::new();
    for (&(from_x, from_y), &(to_x, to_y)) in polygon.iter().zip(polygon.iter().cycle().skip(1)) {
        // A corner on the ray counts as below it, so that its two edges do not both count where the
        // outline passes.
        if (from_y > y) != (to_y > y) {
            let at =
                from_x as f64 + ((y - from_y) * (to_x - from_x)) as f64 / (to_y - from_y) as f64;
            if at > x as f64 {
                found.insert(found.partition_point(|nearer| *nearer < at), at);
            }
        }
    }
    found
}
