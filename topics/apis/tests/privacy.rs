//! A pasted token stays out of runs and links, and is never vouched for.

use super::runs;
use apis::REGISTRATION;
use apis::cases::tokens::signing_key;
use apis::model::jwt;
use explainer::Fit;
use parsers::paste::Paste;

fn token(key: u32) -> String {
    jwt::sign(r#"{"sub":"user7","iat":1767258000,"exp":1767258420}"#, &signing_key(key), None)
}

/// All that the reader is told about a pasted text.
fn answer(text: &str) -> String {
    Paste::new(REGISTRATION.imports, 0).read(text.as_bytes()).words()
}

#[test]
fn no_paste_changes_the_run_or_its_link() {
    let mut understood = 0;
    let samples = testkit::pastes::samples(&REGISTRATION, "jwt");
    assert!(!samples.is_empty());
    for (_, bytes) in samples {
        let mut paste = Paste::new(REGISTRATION.imports, 0);
        paste.push(&bytes);
        let answer = paste.finish();
        let words = answer.words();
        let Ok(found) = answer.result else { continue };
        assert!(
            found.data.is_none() && found.set.is_empty() && answer.text.rejected().lines.is_empty()
        );
        assert!(
            found.summary.contains("not verified")
                && words.contains("Not verified")
                && !words.contains("valid")
        );
        understood += 1;

        let mut player = runs::run("apis?t=0");
        let before = (link::write(&player.link()), player.digest());
        player.use_imported_data(found);
        assert_eq!((link::write(&player.link()), player.digest()), before);
    }
    assert!(understood >= 10);
}

#[test]
fn a_forged_token_gets_the_same_answer_as_a_genuine_one() {
    assert!(answer(&token(1)).contains("7 minutes"));
    assert_eq!(answer(&token(1)), answer(&token(2)));
}

#[test]
fn a_token_is_not_echoed_wherever_it_is_cut_or_wrapped() {
    let token = token(1);
    for at in 3..token.len() {
        let said = answer(&token[..at]);
        assert!(token.split('.').all(|part| !said.contains(&part[..8])), "{said}");
        assert_eq!(
            answer(&[&token[..at], &token[at..]].join("\n")),
            answer(&token),
            "wrapped at {at}"
        );
    }
}

#[test]
fn a_lone_token_fits_for_certain_but_a_log_with_one_only_likely() {
    let fit = REGISTRATION.imports[0].fit;
    assert_eq!(fit(&token(1)), Fit::Certain);
    assert_eq!(fit(&("GET /products/1 200\n".repeat(99) + &token(1))), Fit::Likely);
    assert_eq!(fit("www.example.org eyJpZCI6N30"), Fit::No);
}

#[test]
fn a_paste_over_the_size_limit_is_refused() {
    assert!(answer(&"eyJ".repeat(100_000)).contains("at most 64 kB"));
}

#[test]
fn a_token_inside_a_claim_is_not_echoed() {
    let outer = jwt::sign(&format!(r#"{{"upstream":["{}"]}}"#, token(1)), &signing_key(2), None);
    assert!(answer(&outer).contains("upstream") && !answer(&outer).contains("eyJ"));
}
