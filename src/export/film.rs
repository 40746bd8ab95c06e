//! Plans an exported video: the run, simulation time and duration of each frame.

use crate::state::own_figure::Times;
use explainer::PlainPlayer;
use sim::{MS, Micros, SECOND, time};
use teaching::{Step, handout};

/// If a lesson's step would take more than this many seconds, the film shows it faster, as the page
/// does.
const MAX_STEP_SECONDS: u64 = 15;
/// How long the video holds a lesson step's last frame. Static steps are held longer, to allow time
/// for reading.
pub const REST: Micros = SECOND;
const READ: Micros = 3 * SECOND;

/// A video segment that shows one time interval of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VideoSegment {
    /// The index of the run shown in this segment.
    pub run: usize,
    pub from: Micros,
    pub to: Micros,
    /// How many microseconds of the run pass in one second of the film.
    pub rate: Micros,
    /// How long the film shows the last frame of this part, in microseconds.
    pub rest: Micros,
}

/// One frame of the film.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VideoFrame {
    pub run: usize,
    pub at: Micros,
    /// How long the film shows the frame, in microseconds.
    pub hold: Micros,
}

impl VideoFrame {
    /// Brings a run to this frame. Where a film rests, its sampled numbers are the page's.
    pub fn go_to(self, run: &mut dyn PlainPlayer) {
        run.seek(self.at);
        if self.hold >= REST {
            handout::refine(run);
        }
    }
}

impl VideoSegment {
    /// The film of an author's figure. `percent` is its speed, of which the live figure has 100.
    pub fn of_figure(Times { from, to, pace, .. }: Times, percent: u64) -> VideoSegment {
        VideoSegment { run: 0, from, to, rate: rate(pace, percent), rest: READ }
    }

    /// The part of a film that shows a lesson's step. `pace` is how many microseconds of the run
    /// pass in one second at normal speed. `percent` is the speed that the reader has chosen.
    pub fn of_step(
        run: usize,
        step: &Step,
        begins: Micros,
        end: Micros,
        pace: Micros,
        percent: u64,
    ) -> VideoSegment {
        let to = step.end().clamp(begins, end.max(begins));
        let speed_up = ((to - begins) / pace.max(1)).div_ceil(MAX_STEP_SECONDS).max(1);
        let rest = if to > begins { REST } else { READ };
        VideoSegment {
            run,
            from: begins,
            to,
            rate: rate(pace, percent).saturating_mul(speed_up),
            rest,
        }
    }

    /// The number of frames in this part of the film, without its last frame.
    fn steps(&self, per_second: u64) -> u64 {
        let per_frame = (self.rate / per_second.max(1)).max(1);
        self.to.saturating_sub(self.from).div_ceil(per_frame)
    }
}

/// How many microseconds of the run pass in one second of the film.
pub fn rate(pace: Micros, percent: u64) -> Micros {
    (pace.saturating_mul(percent) / 100).max(1)
}

/// The number of frames that a film has at a given number of frames per second.
pub fn count(segments: &[VideoSegment], per_second: u64) -> u64 {
    segments.iter().map(|segment| segment.steps(per_second) + 1).sum()
}

/// The length of the film in microseconds.
pub fn length(segments: &[VideoSegment], per_second: u64) -> Micros {
    let per_frame = SECOND / per_second.max(1);
    segments.iter().map(|segment| (segment.steps(per_second) + 1) * per_frame + segment.rest).sum()
}

/// All frames of the film. There may be very many, so call `count` first.
pub fn shots(segments: &[VideoSegment], per_second: u64) -> Vec<VideoFrame> {
    let per_frame = SECOND / per_second.max(1);
    let mut all = Vec::new();
    for segment in segments {
        let steps = segment.steps(per_second);
        for step in 0..steps {
            let elapsed =
                u128::from(segment.rate) * u128::from(step) / u128::from(per_second.max(1));
            let at = (segment.from + elapsed as u64).min(segment.to);
            all.push(VideoFrame { run: segment.run, at, hold: per_frame });
        }
        all.push(VideoFrame { run: segment.run, at: segment.to, hold: per_frame + segment.rest });
    }
    all
}

/// The index of the frame that the film shows at a moment. After the end of the film, it is the
/// last frame.
pub fn shot_at(shots: &[VideoFrame], moment: Micros) -> Option<usize> {
    let mut shot_end = 0;
    for (index, shot) in shots.iter().enumerate() {
        shot_end += shot.hold;
        if moment < shot_end {
            return Some(index);
        }
    }
    shots.len().checked_sub(1)
}

/// Parses the video's start and end times from user input such as `2.5`, `2,5 s` or `30 ms`. The
/// unit defaults to the page's time unit. Errors are messages for the user.
pub fn parse_time_range(
    from: &str,
    to: &str,
    end: Micros,
    pace: Micros,
) -> Result<(Micros, Micros), String> {
    let moment = |said: &str| {
        let at = link::parse_moment(said, if time::counts_in_ms(pace) { MS } else { SECOND });
        let such = if time::counts_in_ms(pace) { "30 ms or 0.4 s" } else { "2.5 s or 400 ms" };
        at.ok_or_else(|| format!("“{}” is no time; one is written {such}.", said.trim()))
    };
    let from = moment(from)?;
    let to = moment(to)?;
    // The page shows the end of the run as a rounded time. If the reader types this rounded time,
    // it counts as the exact end.
    let to = if to > end && time::label(to, pace) == time::label(end, pace) { end } else { to };
    if from.max(to) > end {
        return Err(format!("The run ends at {}.", time::label(end, pace)));
    }
    if from >= to { Err("A film has to begin before it ends.".into()) } else { Ok((from, to)) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn segment(from: Micros, to: Micros, rate: Micros) -> VideoSegment {
        VideoSegment { run: 0, from, to, rate, rest: 0 }
    }

    #[test]
    fn ten_seconds_at_ten_a_second() {
        let all =
            shots(&[VideoSegment { rest: REST, ..segment(2 * SECOND, 12 * SECOND, SECOND) }], 10);
        assert_eq!(all.len(), 101, "both ends");
        assert_eq!((all[0].at, all[1].at, all[100].at), (2_000_000, 2_100_000, 12_000_000));
        assert_eq!((all[99].hold, all[100].hold), (100_000, 1_100_000));
        assert_eq!(shot_at(&all, 0), Some(0));
        assert_eq!(shot_at(&all, 99_999), Some(0));
        assert_eq!(shot_at(&all, 100_000), Some(1));
        assert_eq!(shot_at(&all, 11 * SECOND), Some(100));
        assert_eq!(shot_at(&all, 99 * SECOND), Some(100), "after the end");
        assert_eq!(shot_at(&[], 0), None);
    }

    #[test]
    fn a_step_that_takes_long_goes_faster() {
        let lesson = "# A\n\
                      ## Slow\n\
                      - Name: 1\n\
                      - Run: `do=1s:add`\n\
                      - Until: 60s\n\n\
                      Text.\n\
                      ## Still\n\
                      - Name: 2\n\
                      - Run: `t=2`\n\n\
                      Text.";
        let [slow, still] =
            teaching::lesson::read("01-a.md", lesson, "hash-ring", None).unwrap().steps
        else {
            panic!("two steps")
        };
        let segment = VideoSegment::of_step(3, slow, SECOND, 70 * SECOND, SECOND, 100);
        assert_eq!(
            (segment.from, segment.to, segment.run, segment.rest),
            (SECOND, 60 * SECOND, 3, REST)
        );
        assert_eq!(segment.rate, 4 * SECOND, "fifteen seconds, not a minute");
        assert_eq!(
            VideoSegment::of_step(0, slow, SECOND, 70 * SECOND, SECOND, 200).rate,
            8 * SECOND
        );
        let segment = VideoSegment::of_step(0, still, 2 * SECOND, 10 * SECOND, SECOND, 100);
        assert_eq!(
            (segment.from, segment.to, segment.rest),
            (2 * SECOND, 2 * SECOND, READ),
            "time to read it"
        );
        // If a step would end after the end of the run, its film stops at the end of the run.
        assert_eq!(
            VideoSegment::of_step(0, slow, SECOND, 30 * SECOND, SECOND, 100).to,
            30 * SECOND
        );
    }

    #[test]
    fn a_range_is_typed_in_seconds_or_milliseconds() {
        let end = 12 * SECOND;
        let ms = 1_000;
        for (from, to, pace, found) in [
            ("2", "3.5", SECOND, (2 * SECOND, 3_500 * ms)),
            ("0,5 s", " 400ms ", SECOND, (500 * ms, 400 * ms)),
            ("5", "30", 10 * ms, (5 * ms, 30 * ms)),
            ("0", "1.5s", 10 * ms, (0, 1_500 * ms)),
            ("0", "12.0 s", SECOND, (0, end)),
        ] {
            let said = parse_time_range(from, to, end, pace);
            if found.0 < found.1 {
                assert_eq!(said, Ok(found), "{from} to {to}");
            } else {
                assert!(said.is_err_and(|why| why.contains("begin before")), "{from} to {to}");
            }
        }
        assert_eq!(
            parse_time_range("0", "12.04", end + 30 * ms, SECOND),
            Ok((0, end + 30 * ms)),
            "the end, as it is shown"
        );
        for (from, to, why) in [
            ("", "3", "“” is no time"),
            ("1", "soon", "“soon” is no time; one is written 2.5 s or 400 ms."),
            ("-1", "3", "“-1” is no time"),
            ("1", "1", "begin before"),
            ("1", "13", "The run ends at 12.0 s."),
            ("99999999999999999999", "3", "is no time"),
        ] {
            assert!(
                parse_time_range(from, to, end, SECOND).is_err_and(|said| said.contains(why)),
                "{from} to {to}"
            );
        }
    }

    proptest! {
        #[test]
        fn count_length_and_shots_agree(
            from in 0u64..10_000_000,
            long in 0u64..20_000_000,
            rate in 1_000u64..4_000_000,
            rest in 0u64..3_000_000,
            per_second in prop_oneof![Just(10u64), Just(20), Just(30)],
        ) {
            let moving = VideoSegment { rest, ..segment(from, from + long, rate) };
            let still = VideoSegment { run: 1, ..segment(5, 5, 1) };
            let segments = [moving, still];
            prop_assume!(count(&segments, per_second) < 100_000);

            let all = shots(&segments, per_second);
            prop_assert_eq!(all.len() as u64, count(&segments, per_second));
            let total: u64 = all.iter().map(|shot| shot.hold).sum();
            prop_assert_eq!(total, length(&segments, per_second));
            prop_assert!(all.is_sorted_by_key(|shot| (shot.run, shot.at)));
            let last_moving = all.iter().rfind(|shot| shot.run == 0).unwrap();
            prop_assert_eq!(last_moving.at, from + long);
        }
    }
}
