//! Compares words regardless of letter case and typos.

pub trait Lowercase {
    /// Like `to_lowercase`. The page lets the browser convert, because Rust's Unicode tables add 6
    /// KB to a figure.
    fn lowercase(&self) -> String;
}

impl Lowercase for str {
    fn lowercase(&self) -> String {
        #[cfg(all(target_arch = "wasm32", feature = "browser"))]
        return if self.is_ascii() {
            self.to_ascii_lowercase()
        } else {
            js_sys::JsString::from(self).to_lower_case().into()
        };
        #[cfg(not(all(target_arch = "wasm32", feature = "browser")))]
        self.to_lowercase()
    }
}

/// Whether two words differ by one letter that is missing, added or wrong.
pub fn differs_by_one_letter(a: &str, b: &str) -> bool {
    let a: Vec<char> = a.chars().collect();
    let b: Vec<char> = b.chars().collect();
    let first = a.iter().zip(&b).take_while(|(a, b)| a == b).count();
    let last = a.iter().rev().zip(b.iter().rev()).take_while(|(a, b)| a == b).count();
    let longer = a.len().max(b.len());
    a.len().abs_diff(b.len()) <= 1 && first + last >= longer - 1
}
