//! Compares words regardless of letter case and typos.

pub trait Lowercase {
    /// Like `to_lowercase`. In a browser it calls JavaScript for text that is not ASCII, because
    /// Rust's Unicode tables would add 6 KB to the download.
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

/// Whether two words differ by at most one letter that is missing, added or wrong.
pub fn differs_by_one_letter(a: &str, b: &str) -> bool {
    let a: Vec<char> = a.chars().collect();
    let b: Vec<char> = b.chars().collect();
    let common_prefix = a.iter().zip(&b).take_while(|(a, b)| a == b).count();
    let common_suffix = a.iter().rev().zip(b.iter().rev()).take_while(|(a, b)| a == b).count();

    // Together, the prefix and the suffix must cover all but one letter of the longer word.
    let longer = a.len().max(b.len());
    a.len().abs_diff(b.len()) <= 1 && common_prefix + common_suffix + 1 >= longer
}

#[cfg(test)]
mod tests {
    use super::differs_by_one_letter;

    #[test]
    fn empty_words_can_be_compared() {
        assert!(differs_by_one_letter("", ""));
        assert!(differs_by_one_letter("", "a"));
        assert!(!differs_by_one_letter("ab", ""));
    }
}
