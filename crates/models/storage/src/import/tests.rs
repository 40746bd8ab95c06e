//! Tests of pasting keys and operations. Results are compared in the form that a link has:
//! `7.g7.d7` is a put, a get and a delete of key 7.

use super::*;
use parsers::paste::{self, Answer};

fn import(text: &str) -> Answer {
    paste::read(&OPERATIONS, text.as_bytes())
}

/// The operations of a paste in which every line is understood, as a link has them.
fn operations(text: &str) -> String {
    let imported = import(text);
    assert_eq!(imported.text.rejected().lines, [], "{text}");
    let data = imported.result.expect(text).data.expect(text);
    encode(data.downcast::<OwnOperations>().unwrap().list())
}

#[test]
fn lists_commands_and_tables_give_the_same_keys() {
    for text in [
        "31\n5\n53\n",
        "id\n31\n5\n53\n",
        "31, 5, 53",
        "[31, 5, 53]",
        "put 31\nSET 5 \"a value\"\ninsert 53;\n",
        "# my writes\nput(31)\nput(5, 'x')\nput('53')\n",
        "id,name,url\n31,a,/x\n5,b,/y\n53,c,/z\n",
        " id \n----\n 31\n  5\n 53\n(3 rows)\n",
        "+----+\n| id |\n+----+\n| 31 |\n|  5 |\n| 53 |\n+----+\n3 rows in set (0.00 sec)\n",
        "order_no\n31\n5\n53\n",
        "{\"id\":31,\"name\":\"a\"}\n{\"id\":5,\"name\":\"b\"}\n{\"id\":53,\"name\":\"c\"}\n",
        "1) \"31\"\n2) \"5\"\n3) \"53\"\n",
    ] {
        assert_eq!(operations(text), "31.5.53", "{text}");
    }
}

#[test]
fn reads_and_deletes_are_distinguished_from_writes() {
    for text in [
        "put 7\nget 7\ndel 7\nget 2\n",
        "PUT\t7\tx\nGET\t7\nDELETE\t7\nGET\t2\n",
        "op,key\nwrite,7\nread,7\ndelete,7\nread,2\n",
        "put,7\nget,7\ndel,7\nget,2\n",
        "time;id;action\n1;7;insert\n2;7;select\n3;7;delete\n4;2;select\n",
    ] {
        assert_eq!(operations(text), "7.g7.d7.g2", "{text}");
    }
}

#[test]
fn other_keys_are_numbered_in_their_order() {
    assert_eq!(operations("pear\napple\nfig\napple\n"), "3.1.2.1");
    assert_eq!(operations("user:9\nuser:10\n"), "2.1");
    assert_eq!(operations("put \"a b\" 1\nget \"a b\"\nput a 2\n"), "2.g2.1");
    assert_eq!(operations("1773480000000000001\n1773480000000000000\n999\n"), "3.2.1");
    assert_eq!(operations("-1.5\n-1\n-0.5\n0.25\n0.3\n-2\n"), "2.3.4.5.6.1");
    let uuids = "f47ac10b-58cc-4372-a567-0e02b2c3d479\n\
                 0190163d-8694-739b-aea5-966c26f8ad91\n\
                 9b2e1c52-7a1d-4c1e-9f00-3b1f6d2a8e11\n";
    assert_eq!(operations(uuids), "3.1.2");
    assert_eq!(operations(&format!("uuid\n{uuids}")), "3.1.2");
}

#[test]
fn the_first_sentence_says_where_the_writes_land() {
    let first_finding = |keys: &mut dyn Iterator<Item = u32>| {
        let text: String = keys.map(|key| format!("{key}\n")).collect();
        import(&text).findings()[0].words()
    };
    assert!(first_finding(&mut (0..500).map(|key| key * 7)).starts_with("Your keys ascend. 100"));
    // Reversed within each group of four, which is still nearly ascending.
    assert!(first_finding(&mut (0..500).map(|key| key ^ 3)).starts_with("Your keys ascend"));
    assert!(first_finding(&mut (0..500).rev()).starts_with("Your keys descend"));
    assert!(
        first_finding(&mut (0..500).map(|key| key * 193 % 500))
            .starts_with("Your keys are scattered")
    );
    assert!(first_finding(&mut (0..500).map(|key| key % 50)).starts_with("90% of your writes"));
}

#[test]
fn other_text_is_refused_with_a_reason() {
    for (text, cause) in [
        ("UPDATE t SET a = 1;\nDELETE FROM t WHERE a = 2;\n", "SQL"),
        ("1339518083.107412 [0 127.0.0.1:60866] \"set\" \"a\" \"1\"\n", "redis-cli monitor"),
        ("It was a dark and stormy night.\nThe rain fell in torrents.\n", "No keys"),
        ("Add some salt and pepper.\nSet the oven to a high heat.\n", "No keys"),
    ] {
        assert!(import(text).result.is_err_and(|why| why.contains(cause)), "{text}");
    }
}

#[test]
fn lines_that_are_left_out_are_reported() {
    let rejected = |text: &str| import(text).text.rejected().lines.clone();

    let unknown_command = rejected("put 1\nscan 1 9\nput 2\n");
    assert_eq!(unknown_command, [(2, "put, get or del and a key were expected".into())]);

    let several_keys = rejected("put 4\ndel 4 5 6\nMSET a 1 b 2\nget(4, 5)\n");
    assert_eq!(several_keys.len(), 3);

    let unknown_operations = rejected("op,key\nschreiben,1\nlesen,1\nput,2\n");
    assert_eq!(unknown_operations.len(), 2);

    let (_, reason) = &rejected("1.77348E+18\n1.77348E+18\n")[0];
    assert!(reason.contains("rounded"));
    assert!(import("1\n2\n3\n4\nn/a\n5\n6\n7\n").words().contains("“n/a” is left out"));
}

#[test]
fn a_link_carries_the_operations() {
    let mut own = OwnOperations::default();
    assert_eq!(own.read_link(OWN_OPERATIONS, "31.g31.d0"), Some(Ok(())));
    assert_eq!(own.to_link(), (vec![(OWN_OPERATIONS, "31.g31.d0".into())], None));
    for bad in ["", "x1", "1..2", "1000001", "é", &["1"; 1_001].join(".")] {
        assert!(own.read_link(OWN_OPERATIONS, bad).is_some_and(|read| read.is_err()), "{bad}");
    }
}
