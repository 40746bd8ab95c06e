//! Chooses a quality by the level of the buffer alone: BBA-0 of Huang and others (SIGCOMM 2014).

/// Where the marks of the lowest and the best quality are, in thousandths of the buffer. Section 4
/// of the paper has them at 90 and 216 of 240 seconds.
const LOWEST_MARK: u64 = 375;
const HIGHEST_MARK: u64 = 900;

/// The level that stands for each quality. `fullest` is the highest level at which a segment is
/// requested.
pub fn marks(ladder: &[u32], fullest: u64) -> Vec<u64> {
    let (Some(lowest), Some(best)) = (ladder.first(), ladder.last()) else { return Vec::new() };
    let reservoir = fullest * LOWEST_MARK / 1_000;
    let cushion = fullest * HIGHEST_MARK / 1_000 - reservoir;
    let span = u64::from(best - lowest).max(1);
    ladder.iter().map(|bitrate| reservoir + cushion * u64::from(bitrate - lowest) / span).collect()
}

/// The quality stays until the level passes the mark of another one, or reaches an outer mark:
/// Algorithm 1.
pub fn choose(marks: &[u64], level: u64, previous: usize) -> usize {
    if marks.first().is_none_or(|lowest| level <= *lowest) {
        return 0;
    }
    let Some(at_most) = marks.iter().position(|mark| *mark > level) else { return marks.len() - 1 };
    let at_least = marks.iter().rposition(|mark| *mark < level).unwrap_or(0);
    previous.max(at_least).min(at_most)
}
