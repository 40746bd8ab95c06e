use crate::records::{self, Picker, Records, Sample, find};
use explainer::own_data::Text;

#[test]
fn reads_the_delays_from_a_table_of_unknown_layout() {
    let paste = "path,status,latency_ms\n/cart,200,12\n/search,200,340\n/cart,500,7\n";
    let fields = "delay\t\tHow long the request took.";
    let text = Text::new(paste, fields);

    // The first lines show the format and the fields.
    let first_lines = records::first_lines(&text).unwrap();
    let sample = Sample::of(&first_lines);
    assert_eq!(sample.format_in_words(), "a table");

    // Guess which field is the delay. The picker would let a choice of the user overrule the guess.
    let mut picker = Picker::new(&sample, &text);
    let delay = picker.field("delay", &sample, find::delay(&sample)).unwrap();
    assert_eq!(delay.label, "column 3 (latency_ms)");

    // Read this field from every record. That also marks its values in the paste.
    let mut records = Records::new(&sample.layout, picker.roles());
    let mut delays = Vec::new();
    for line in text.lines() {
        let result = records.line(line, &mut |row| {
            delays.push(row.get(Some(&delay.place)).to_string());
            Ok(())
        });
        assert_eq!(result, Ok(()));
    }
    assert_eq!(delays, ["12", "340", "7"]);
}
