//! A step's table of alternatives.

use teaching::lesson::alternatives::{Alternatives, cell_text};
use teaching::lesson::{Attempt, StepRun, parse, write};
use teaching::prose::with_unit;

const LESSON: &str = "# A

- Format: 2

## B

- Run: `#/cache?rate=0&warm=0&read=through&write=through&do=1ms:write(1,1)`
- Until: 80ms
- Row: `write=through` Write-through
- Row: `write=back&flush=200` Write-back
- Column: `write-mean` Write latency
- Column: `lost` Writes lost
- Fault: `db=10&do=60ms:crash(1)` Crash the cache

Write-back loses {lost@2+fault}.";

#[test]
fn a_table_is_written_back() {
    let read = parse(LESSON, "").unwrap();
    assert_eq!(read.steps[0].metadata.table.rows.len(), 2);
    assert_eq!(parse(&write(&read), "").unwrap(), read);
}

#[test]
fn each_cell_has_the_number_of_its_own_run() {
    let step = parse(LESSON, "").unwrap().steps.remove(0);
    let table = Alternatives::read(&step.metadata.table).unwrap().unwrap();
    let mut attempt = Attempt::new(step.link(), step.until);
    attempt.set("hop", "3");
    table.switch_fault(true, &mut attempt.link, &step.link());

    let rows = table.all_cells(&cache::ENTRY, &attempt);
    for (cells, strategy) in rows.iter().zip(["write=through", "write=back&flush=200"]) {
        let by_hand = format!(
            "#/cache?rate=0&warm=0&read=through&hop=3&db=10&{strategy}\
             &do=1ms:write(1,1);60ms:crash(1)&t=80ms"
        );
        let readouts = (cache::ENTRY.open)(&link::parse(&by_hand).0).0.readouts();
        let expected = ["write-mean", "lost"]
            .map(|key| with_unit(readouts.iter().find(|it| it.key == key).unwrap()));
        assert_eq!(cells.iter().map(cell_text).collect::<Vec<_>>(), expected);
    }
    assert_eq!((cell_text(&rows[0][1]), cell_text(&rows[1][1])), ("0".into(), "1".into()));
}

#[test]
fn choosing_a_row_or_the_fault_can_be_undone() {
    let step = parse(&LESSON.replace("rate=0&", "rate=0&db=30&"), "").unwrap().steps.remove(0);
    let table = Alternatives::read(&step.metadata.table).unwrap().unwrap();
    let original = step.link();
    let mut run = original.clone();
    table.choose_row(1, &mut run);
    table.switch_fault(true, &mut run, &original);
    assert_eq!(table.row_of(&run), Some(1));

    table.choose_row(0, &mut run);
    table.switch_fault(false, &mut run, &original);
    let mut expected = original;
    expected.parts.sort();
    run.parts.sort();
    assert_eq!(run, expected);
}

#[test]
fn a_table_that_cannot_work_is_named() {
    let faults = |text: &str| {
        let step = parse(text, "").unwrap().steps.remove(0);
        StepRun::new(&cache::ENTRY, &step).faults(&step).concat()
    };
    assert_eq!(faults(LESSON), "");
    for (right, wrong, says) in [
        ("- Row: `write=back&flush=200` Write-back\n", "", "write 2 to 8 lines"),
        ("`write=back&", "`write=bak&", "“Write-back” has write=bak"),
        ("`write=through` Write", "`write=around` Write", "the parameters of one row"),
        ("`write-mean`", "`write-min`", "no readout “write-min”"),
        ("Until: 80ms", "Until: 5ms", "choose a later Until"),
        ("60ms:crash(1)", "60ms:crash(9)", "with the fault"),
        ("{lost@2+fault}", "{lost@3}", "no cell “lost@3”"),
    ] {
        let said = faults(&LESSON.replace(right, wrong));
        assert!(said.contains(says), "{wrong}: {said}");
    }
}
