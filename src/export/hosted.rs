//! The address at which an author's copy of Moving Parts will be published.

const SINGLE_FILE: &str = "moving-parts.html";
const FIGURE_PAGE: &str = "app.html";

/// What the author uploads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Upload {
    Site,
    /// The whole app in one file, which has no `embed.js` beside it.
    SingleFile,
}

/// The page that shows figures, from the address that the author has typed for their upload.
pub fn page(upload: Upload, typed: &str) -> Result<String, &'static str> {
    let address = typed.trim().replace(' ', "%20");
    let after_scheme = address.strip_prefix("https://").or(address.strip_prefix("http://"));
    let has_host = after_scheme.is_some_and(|rest| !rest.is_empty());
    let is_path = ["/", "./", "../"].iter().any(|start| address.starts_with(start));
    if !has_host && !is_path {
        return Err(
            "begin the address with https:// and a host, or with / for a path on your own site",
        );
    }
    if address.contains(['?', '#']) {
        return Err("write the address without ? and #");
    }
    let is_folder = address.ends_with('/') || after_scheme.is_some_and(|rest| !rest.contains('/'));
    let folder = address.trim_end_matches("/embed.js").trim_end_matches('/');
    Ok(match upload {
        Upload::SingleFile if is_folder => format!("{folder}/{SINGLE_FILE}"),
        Upload::Site if !address.ends_with(".html") => format!("{folder}/{FIGURE_PAGE}"),
        _ => address,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_gets_its_page_and_a_bare_host_a_message() {
        for typed in ["/figures", " /figures/ ", "/figures/embed.js", "/figures/app.html"] {
            assert_eq!(page(Upload::Site, typed).unwrap(), "/figures/app.html");
        }
        assert_eq!(
            page(Upload::SingleFile, "https://example.org").unwrap(),
            "https://example.org/moving-parts.html"
        );
        assert_eq!(page(Upload::SingleFile, "/my parts.html").unwrap(), "/my%20parts.html");
        for typed in ["example.org/figures", "https://", "C:\\figures", "/a?b"] {
            assert!(page(Upload::Site, typed).is_err(), "{typed}");
        }
    }
}
