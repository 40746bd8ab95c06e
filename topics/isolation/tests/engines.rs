//! Sends both engines random statements that no recording has (many sessions, mixed levels and
//! extreme numbers), and checks their invariants.

use isolation::model::{
    Answer, Engine, Failure, IfLocked, Level, MariaDb, Mode, Postgres, Row, Rows, Statement, Target,
};
use sim::random::{Stream, stream};

const SESSIONS: u8 = 8;
const TABLE: [Row; 3] = [(10, 100), (20, 200), (30, i32::MAX)];

fn one_of<T: Copy>(random: &mut Stream, choices: &[T]) -> T {
    choices[random.below(choices.len() as u32) as usize]
}

fn any_statement(random: &mut Stream) -> Statement {
    // A choice that is listed twice is twice as likely.
    let ids = [i32::MIN, 10, 10, 15, 20, 20, 30, i32::MAX];
    let id = one_of(random, &ids);
    let other = one_of(random, &ids);
    let value = one_of(random, &[i32::MIN, -1, 0, 100, 200, i32::MAX]);
    let by_id = [Rows::Id(id), Rows::Id(id), Rows::IdAndValue(id, value), Rows::Between(id, other)];
    let rows =
        [one_of(random, &by_id), one_of(random, &by_id), Rows::ValueAtLeast(value), Rows::First];
    let rows = one_of(random, &rows);
    let level = one_of(
        random,
        &[Level::ReadUncommitted, Level::ReadCommitted, Level::RepeatableRead, Level::Serializable],
    );
    let mode = one_of(random, &[Mode::Share, Mode::Update]);
    let if_locked =
        one_of(random, &[IfLocked::Wait, IfLocked::Wait, IfLocked::Fail, IfLocked::Skip]);
    let statements = [
        Statement::Begin(level),
        Statement::Begin(level),
        Statement::Read(rows),
        Statement::Lock(rows, mode, if_locked),
        Statement::Set(rows, value),
        Statement::Add(rows, value),
        Statement::Insert(id, value),
        Statement::Delete(rows),
        Statement::Commit,
        Statement::Rollback,
        Statement::Timeout,
    ];
    one_of(random, &statements)
}

/// Checks that each waiting session waits behind another, that an exclusive row lock has one
/// holder, and that the rows are in the order of their ids.
fn assert_sound(engine: &impl Engine, seed: u64) {
    let state = engine.state();
    for session in 0..SESSIONS {
        let waits = state
            .waits
            .iter()
            .filter(|wait| wait.session == session && wait.behind != session)
            .count();
        assert_eq!(waits, usize::from(engine.is_waiting(session)), "seed {seed}");
    }
    let row_locks = state.locks.iter().filter(|lock| matches!(lock.target, Target::Row(_)));
    for lock in row_locks.filter(|lock| lock.mode == Mode::Update) {
        let holders = state.locks.iter().filter(|other| other.target == lock.target).count();
        assert_eq!(holders, 1, "seed {seed}: {:?}", state.locks);
    }
    assert!(engine.committed_rows().is_sorted_by(|(id, _), (next, _)| id < next), "seed {seed}");
}

fn stays_sound_and_comes_to_an_end<E: Engine>(new: fn(&[Row]) -> E) {
    for seed in 0..400 {
        let mut engine = new(&TABLE);
        let mut random = stream(seed, "statements");
        for _ in 0..80 {
            let session = random.below(SESSIONS.into()) as u8;
            engine.execute(session, any_statement(&mut random));
            assert_sound(&engine, seed);
        }
        // Each round frees at least one session, unless a deadlock has gone unnoticed.
        for session in (0..=SESSIONS).flat_map(|_| 0..SESSIONS) {
            engine.execute(session, Statement::Commit);
        }
        let state = engine.state();
        assert_eq!((state.waits, state.locks), (Vec::new(), Vec::new()), "seed {seed}");
    }
}

#[test]
fn mariadb_stays_sound_and_comes_to_an_end() {
    stays_sound_and_comes_to_an_end(MariaDb::new);
}

#[test]
fn postgresql_stays_sound_and_comes_to_an_end() {
    stays_sound_and_comes_to_an_end(Postgres::new);
}

#[test]
fn mariadb_undoes_only_the_statement_that_overflows() {
    let mut engine = MariaDb::new(&TABLE);
    engine.execute(0, Statement::Begin(Level::RepeatableRead));
    engine.execute(0, Statement::Set(Rows::Id(10), 1));
    let answers = engine.execute(0, Statement::Add(Rows::ValueAtLeast(0), 1));
    assert_eq!(answers, [(0, Answer::Failed(Failure::OutOfRange))]);
    engine.execute(0, Statement::Commit);
    assert_eq!(engine.committed_rows(), [(10, 1), (20, 200), (30, i32::MAX)]);
}

#[test]
fn mariadb_shows_the_gap_for_which_an_insert_waits() {
    let mut engine = MariaDb::new(&TABLE);
    engine.execute(0, Statement::Begin(Level::RepeatableRead));
    engine.execute(0, Statement::Lock(Rows::Id(15), Mode::Update, IfLocked::Wait));
    assert_eq!(engine.execute(1, Statement::Insert(12, 1)), []);
    let state = engine.state();
    let gap = Target::Gap { after: Some(10), before: Some(20) };
    assert_eq!(
        state.locks.iter().map(|lock| (lock.session, lock.target)).collect::<Vec<_>>(),
        [(0, gap)]
    );
    assert_eq!(
        state.waits.iter().map(|wait| (wait.session, wait.target, wait.behind)).collect::<Vec<_>>(),
        [(1, gap, 0)]
    );
}
