//! Tests of joining the lines of a paste that a terminal has wrapped.

use cache::import::wrapped::*;

#[test]
fn commands_are_the_same_at_every_width() {
    let commands = [
        r#"1339518083.107412 [0 127.0.0.1:60866] "get" "user:1""#,
        r#"1339518087.877697 [0 127.0.0.1:60866] "set" "user:1" "{\"name\": \"Ann  B.\"}""#,
        r#"1339518090.420270 [0 127.0.0.1:60866] "mget" "a b" "c" "d""#,
    ];
    // Below 20 columns, wrapping would split the timestamp prefix that identifies a new
    // command.
    for width in 20..60 {
        let parts: Vec<&[u8]> =
            commands.iter().flat_map(|command| command.as_bytes().chunks(width)).collect();
        let lines: Vec<&str> =
            parts.iter().map(|part| str::from_utf8(part).unwrap().trim_end()).collect();
        let mut wrapped = Wrapped::of(&lines).unwrap();
        let mut found: Vec<String> = lines.iter().filter_map(|line| wrapped.take(line)).collect();
        found.extend(wrapped.finish());
        assert_eq!(found, commands, "{width}");
    }
    assert_eq!(Wrapped::of(&commands), None);
}
