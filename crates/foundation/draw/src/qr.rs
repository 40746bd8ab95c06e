//! Encodes a text as a QR code (ISO/IEC 18004). Codes that would be too large to be scanned are
//! refused.

use qrcodegen_no_heap::{QrCode, QrCodeEcc, Version};

/// The largest QR version allowed: 117 × 117 modules, or about 1,200 characters. A phone can still
/// scan that from a screen a few metres away.
const MAX_VERSION: u8 = 25;
/// Width of the light border that the standard requires, in modules.
pub const QUIET: usize = 4;

/// A QR code as a square of modules, the small dark and light squares.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Modules {
    /// The number of modules on each side, without the light border.
    pub side: usize,
    /// Row by row.
    dark: Vec<bool>,
}

impl Modules {
    /// Encodes a text. `None` if the text is too long.
    pub fn of(text: &str) -> Option<Modules> {
        let largest = Version::new(MAX_VERSION);
        let mut scratch = vec![0; largest.buffer_len()];
        let mut output = vec![0; largest.buffer_len()];
        // The crate qrcodegen panics if the text does not fit into its buffers.
        if text.len() > scratch.len() {
            return None;
        }

        let automatic_mask = None;
        let raise_error_correction_if_it_fits = true;
        let code = QrCode::encode_text(
            text,
            &mut scratch,
            &mut output,
            QrCodeEcc::Low,
            Version::new(1),
            largest,
            automatic_mask,
            raise_error_correction_if_it_fits,
        )
        .ok()?;

        let side = code.size();
        let dark = (0..side)
            .flat_map(|y| (0..side).map(move |x| (x, y)))
            .map(|(x, y)| code.get_module(x, y))
            .collect();
        Some(Modules { side: usize::try_from(side).ok()?, dark })
    }

    /// Whether a module is dark. Those outside of the code are not.
    pub fn dark(&self, x: usize, y: usize) -> bool {
        x < self.side && self.dark.get(y * self.side + x) == Some(&true)
    }

    /// The dark modules as the data of an SVG path. A module is one unit, and the border is
    /// included. Neighbouring dark modules of a row are one rectangle.
    pub fn path(&self) -> String {
        let mut path = String::new();
        for y in 0..self.side {
            let mut x = 0;
            while x < self.side {
                let run = (x..self.side).take_while(|x| self.dark(*x, y)).count();
                if run > 0 {
                    path.push_str(&format!("M{} {}h{run}v1h-{run}z", x + QUIET, y + QUIET));
                }
                x += run.max(1);
            }
        }
        path
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Paints the code as a greyscale image, and decodes that with an independent scanner.
    fn read(code: &Modules) -> String {
        let scale = 4;
        let size = (code.side + 2 * QUIET) * scale;
        let mut image = rqrr::PreparedImage::prepare_from_greyscale(size, size, |x, y| {
            let x = x / scale;
            let y = y / scale;
            let dark = x >= QUIET && y >= QUIET && code.dark(x - QUIET, y - QUIET);
            if dark { 20 } else { 250 }
        });
        let grids = image.detect_grids();
        assert_eq!(grids.len(), 1, "one code is found");
        grids[0].decode().expect("it is read").1
    }

    #[test]
    fn a_scanner_reads_short_and_long_texts() {
        for text in [
            "https://example.org/",
            "HTTPS://EXAMPLE.ORG/123",
            "https://example.org/sub/?embed#/quorum?w=1&r=1&do=1ms:write(1,x);5ms:cut(AB);12ms:read(2,x)&t=30ms",
            "grüße → 日本",
        ] {
            assert_eq!(read(&Modules::of(text).expect("it fits")), text);
        }
        let long =
            "https://example.org/#/capacity?sheet=".to_string() + &"users%20%3D%205%20".repeat(60);
        assert!(long.len() > 1_000);
        assert_eq!(read(&Modules::of(&long).expect("it fits")), long);
    }

    #[test]
    fn a_text_that_is_too_long_has_no_code() {
        assert!(Modules::of(&"a".repeat(1_273)).is_some(), "the most that 117 modules hold");
        for length in [1_274, 1_500, 5_000, 1_000_000] {
            assert_eq!(Modules::of(&"a".repeat(length)), None, "{length}");
        }
    }

    #[test]
    fn the_svg_path_covers_exactly_the_dark_modules() {
        let code = Modules::of("https://example.org/").expect("it fits");

        // Each rectangle looks like `M4 4h7v1h-7z`, and begins with its x, y and width.
        let mut covered = vec![false; code.side * code.side];
        for rectangle in code.path().split('M').skip(1) {
            let mut numbers = rectangle.split([' ', 'h', 'v']);
            let mut next_number = || numbers.next().unwrap().parse::<usize>().unwrap();
            let x = next_number() - QUIET;
            let y = next_number() - QUIET;
            let width = next_number();
            let start = y * code.side + x;
            covered[start..start + width].fill(true);
        }

        for (index, is_covered) in covered.into_iter().enumerate() {
            assert_eq!(is_covered, code.dark(index % code.side, index / code.side), "{index}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(40))]
        #[test]
        fn a_scanner_reads_any_text(text in "[ -~]{1,300}") {
            prop_assert_eq!(read(&Modules::of(&text).expect("it fits")), text);
        }
    }
}
