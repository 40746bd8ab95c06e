use practice::{Answer, library, typed};

#[test]
fn an_exercise_is_solved_by_simulation_and_judges_a_typed_answer() {
    // The first exercise about quorums asks how many lost disks a write survives.
    let exercises = library::of("quorum").unwrap();
    let seed = 7;
    let variant = exercises[0].variant(&quorum::ENTRY, seed).unwrap();
    let Answer::Number(disks) = variant.right.answer else { panic!("it asks for a number") };

    // A student may type a calculation.
    let reading = typed::read(&format!("({disks} + 1) * 2 / 2 - 1"), &variant.field()).unwrap();

    assert!(variant.accepts(Answer::Number(reading.value().unwrap())));
    assert!(!variant.accepts(Answer::Number(disks + 1.0)));
}
