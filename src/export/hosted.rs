//! The address at which an author's copy of Moving Parts will be published.

/// The page that `embed.js` opens unless the element names another.
const SITE_PAGE: &str = "app.html";
/// How the name of a download's page begins. The rest is a hash of the build.
const DOWNLOADED_PAGE: &str = "figure-";
/// The folder in a download.
pub const FOLDER: &str = "moving-parts";

/// What the author uploads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Upload {
    Site,
    /// A folder that the single file's editor gives as a download, with the name of its page.
    Download(&'static str),
}

/// The part of an address up to its last slash.
pub fn folder_of(address: &str) -> &str {
    address.trim_end_matches(|letter| letter != '/')
}

/// Whether an address is that of a download's page.
pub fn is_downloaded_page(address: &str) -> bool {
    let name = &address[folder_of(address).len()..];
    name.starts_with(DOWNLOADED_PAGE) && name.ends_with(".html")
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

    let folder = address.trim_end_matches("/embed.js").trim_end_matches('/');
    match upload {
        Upload::Site if address.ends_with(".html") => Ok(address),
        Upload::Site => Ok(format!("{folder}/{SITE_PAGE}")),
        // The code of an earlier figure names the page of its own build.
        Upload::Download(page) if is_downloaded_page(&address) => {
            Ok(format!("{}{page}", folder_of(&address)))
        }
        Upload::Download(_) if address.ends_with(".html") => {
            Err("write the address of the folder, not of a page")
        }
        Upload::Download(page) => Ok(format!("{folder}/{page}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_gets_its_page_and_a_bare_host_a_message() {
        for typed in ["/figures", " /figures/ ", "/figures/embed.js", "/figures/app.html"] {
            assert_eq!(page(Upload::Site, typed).unwrap(), "/figures/app.html");
        }
        for typed in ["example.org/figures", "https://", "C:\\figures", "/a?b"] {
            assert!(page(Upload::Site, typed).is_err(), "{typed}");
        }
    }

    #[test]
    fn a_download_has_the_page_of_this_build() {
        let download = Upload::Download("figure-2222.html");
        for typed in ["/my parts", "/my parts/embed.js", "/my%20parts/figure-1111.html"] {
            assert_eq!(page(download, typed).unwrap(), "/my%20parts/figure-2222.html");
        }
        assert!(page(download, "/moving-parts.html").is_err());
    }
}
