//! Runs a schedule on a database engine, and records what happens as a list of *beats*.
//!
//! In each *turn*, one step is taken. That gives one beat for the step itself, and one for each
//! waiting statement that it frees. The later steps of a waiting session are put off until it is
//! free. Behind each session is an `Application`, which fills in variables from earlier answers.

use super::{Command, Numbering, Product, SESSIONS, Schedule, Step, letter};
use crate::model::sql::{
    Aggregate, Cells, Datum, Expression, Plan, Query, Record, Schema, SqlEngine, Variable, Verb,
};
use crate::model::{
    Answer, EngineState, Failure, Id, Level, MariaDb, Postgres, Row, Session, Statement,
};
use std::sync::Arc;

#[derive(Clone, Debug, Default, Hash)]
pub struct Run {
    /// The engine's state before the first step.
    pub first: EngineState,
    /// The cells of each version, by its number.
    contents: Vec<Option<Cells>>,
    pub beats: Vec<Beat>,
    /// In the order in which they began.
    pub transactions: Vec<Transaction>,
    /// The steps that were never sent, because their session never stopped waiting.
    pub unsent: Vec<u32>,
}

/// A step is sent, or the answer to a step that has waited arrives.
#[derive(Clone, Debug, Hash)]
pub struct Beat {
    /// An index into `Schedule::steps`.
    pub step: u32,
    pub session: Session,
    /// How many steps were taken before the one that has caused this beat.
    pub turn: u32,
    /// Whether this is the delayed answer to a step that was sent in an earlier turn.
    pub has_waited: bool,
    /// `None` if the application has skipped the step.
    pub statement: Option<Command>,
    pub plan: Option<Arc<Plan>>,
    /// The lines that `SELECT` or `RETURNING` has returned.
    pub result: Vec<Record>,
    pub outcome: Outcome,
    /// The value of the variable from which the application has computed the value that it writes.
    pub computed_from: Option<Datum>,
    /// An index into `Run::transactions`.
    pub transaction: Option<u32>,
    /// The numbers of the versions that have appeared with this beat.
    pub written: Vec<u32>,
    /// The engine's state after this beat.
    pub state: EngineState,
    pub committed_rows: Vec<Record>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    Skipped,
    Waits,
    Answered(Answer),
}

#[derive(Clone, Debug, Hash)]
pub struct Transaction {
    pub session: Session,
    /// `A`, and `A2` for the session's second transaction.
    pub name: String,
    /// The turn in which it has committed.
    pub committed: Option<u32>,
    /// Whether it could still commit when the schedule ends.
    pub is_open: bool,
}

impl Beat {
    pub fn answer(&self) -> Option<&Answer> {
        if let Outcome::Answered(answer) = &self.outcome { Some(answer) } else { None }
    }

    /// The rows that it has read, each with the number of its version.
    pub fn read(&self) -> Option<&[(Row, u32)]> {
        if let Answer::Rows(rows) = self.answer()? { Some(rows) } else { None }
    }

    pub fn matched(&self) -> Option<u32> {
        if let Answer::Changed { matched, .. } = self.answer()? { Some(*matched) } else { None }
    }

    pub fn failure(&self) -> Option<Failure> {
        if let Answer::Failed(failure) = self.answer()? { Some(*failure) } else { None }
    }

    pub fn query(&self) -> Option<&Query> {
        self.statement.as_ref()?.query()
    }

    pub fn is_plain_read(&self) -> bool {
        self.query().is_some_and(|query| query.verb == Verb::Read)
    }

    /// The row that it asks for by its key, or the first one that it inserts.
    pub fn id(&self) -> Option<Id> {
        let plan = self.plan.as_ref()?;
        plan.wanted_id().or(plan.new_ids().next())
    }
}

/// The program behind a session.
#[derive(Clone, Default)]
struct Application {
    /// The variables that its last `SELECT` has given a value.
    read: Vec<(Variable, Datum)>,
    matched: u32,
    transaction: Option<u32>,
    /// The beat of the step that has no answer yet.
    sent: Option<Beat>,
}

impl Application {
    /// The value of an expression that is a variable, if the variable has a value.
    fn variable(&self, part: &Expression) -> Option<Datum> {
        match part {
            Expression::Variable(Variable::Changed) => Some((self.matched as i32).into()),
            Expression::Variable(wanted) => self
                .read
                .iter()
                .find(|(variable, _)| variable == wanted)
                .map(|(_, value)| value.clone()),
            _ => None,
        }
    }

    /// The branch of a step's `IF` that applies.
    fn command<'a>(&self, step: &'a Step) -> Option<&'a Command> {
        let holds = step
            .condition
            .as_ref()
            .is_none_or(|condition| condition.filled(&|part| self.variable(part)).holds(&[]));
        if holds { Some(&step.command) } else { step.otherwise.as_ref() }
    }

    /// The command with its level and variables filled in. `None` if a variable has no value.
    fn statement(&self, command: &Command, level: Level) -> Option<Command> {
        Some(match command {
            Command::Begin(own) => Command::Begin(own.or(Some(level))),
            Command::Query(query) => {
                Command::Query(query.filled(&|part| self.variable(part))?.into())
            }
            other => other.clone(),
        })
    }

    fn remember(&mut self, answer: &Answer) {
        match answer {
            Answer::Changed { matched, .. } => self.matched = *matched,
            Answer::Failed(_) => {
                self.read = Vec::new();
                self.matched = 0;
            }
            Answer::Begun => self.matched = 0,
            Answer::Rows(_) | Answer::Committed | Answer::RolledBack => {}
        }
    }

    /// `:seen` and `:sum` are about the first selected column beside the key. For `*`, that is
    /// `main_column`.
    fn remember_rows(&mut self, plan: &Plan, found: &[Record], main_column: usize) {
        let output = &plan.query.output;
        let result = plan.result(found);
        let place = if output.is_empty() {
            main_column
        } else {
            output.iter().position(|item| !plan.schema.is_key(item)).unwrap_or(0)
        };
        let values: Vec<_> =
            result.iter().filter_map(|(_, cells)| cells.get(place).cloned()).collect();
        let rows = if plan.query.aggregates() { found } else { &result };
        let first = rows.first().and_then(|(first, _)| found.iter().find(|(id, _)| id == first));
        let key = first.and_then(|(_, cells)| cells.get(plan.schema.key.unwrap_or(0)));
        self.read = vec![
            (Variable::Count, (rows.len() as i32).into()),
            (Variable::Sum, Aggregate::Sum.of(&values).unwrap_or(0.into())),
        ];
        if let Some(value) = values.first() {
            self.read.push((Variable::Seen, value.clone()));
        }
        if let Some(key) = key {
            self.read.push((Variable::Id, key.clone()));
        }
    }
}

struct Runner {
    engine: Box<dyn SqlEngine>,
    product: Product,
    schema: Arc<Schema>,
    main_column: usize,
    numbering: Numbering,
    level: Level,
    applications: [Application; SESSIONS],
    run: Run,
}

impl Run {
    /// `level` applies to every `BEGIN` that names no level.
    pub fn new(schedule: &Schedule, product: Product, level: Level) -> Run {
        let engine: Box<dyn SqlEngine> = match product {
            Product::Postgres => Box::new(Postgres::with_records(&schedule.rows)),
            Product::MariaDb => Box::new(MariaDb::with_records(&schedule.rows)),
        };
        let run = Run { first: engine.state(), contents: engine.contents(), ..Run::default() };
        let mut runner = Runner {
            engine,
            product,
            schema: schedule.names.schema.clone().into(),
            main_column: schedule.names.shown.first().copied().unwrap_or(0),
            numbering: schedule.numbering,
            level,
            applications: Default::default(),
            run,
        };

        let mut left: Vec<_> = (0..).zip(&schedule.steps).collect();
        let mut turn = 0;
        while let Some(next) =
            left.iter().position(|(index, step)| runner.can_take(*index, step, &left))
        {
            let (index, step) = left.remove(next);
            runner.take(index, step, turn);
            turn += 1;
        }
        Run { unsent: left.iter().map(|(index, _)| *index).collect(), ..runner.run }
    }

    /// `None` if the version deletes its row.
    pub fn cells(&self, version: u32) -> Option<&Cells> {
        self.contents.get(version as usize)?.as_ref()
    }

    /// The database after this many beats.
    pub fn state_after(&self, beats: usize) -> &EngineState {
        beats
            .checked_sub(1)
            .and_then(|last| self.beats.get(last))
            .map_or(&self.first, |beat| &beat.state)
    }

    /// The beat with which a version has appeared. `None` for the rows with which the table began.
    pub fn origin(&self, version: u32) -> Option<usize> {
        self.beats.iter().position(|beat| beat.written.contains(&version))
    }
}

/// The rows that a beat has read, or has written with `RETURNING`.
fn returned_rows(beat: &Beat, run: &Run, engine: &dyn SqlEngine) -> Option<Vec<Record>> {
    let record = |id: Id, version: u32| Some((id, run.cells(version)?.clone()));
    if let Some(read) = beat.read() {
        return read.iter().map(|((id, _), version)| record(*id, *version)).collect();
    }

    let has_returning = !beat.query()?.output.is_empty();
    if !has_returning {
        return None;
    }
    // The statement has written the session's newest versions.
    let written = beat.matched()? as usize;
    let newest_first = engine.state().versions.into_iter().enumerate().rev();
    let own = newest_first.filter(|(_, version)| version.writer == Some(beat.session));
    own.take(written).map(|(number, version)| record(version.id, number as u32)).collect()
}

impl Runner {
    fn can_take(&self, index: u32, step: &Step, left: &[(u32, &Step)]) -> bool {
        let is_next_of_session = left
            .iter()
            .all(|(other_index, other)| other.session != step.session || *other_index >= index);
        let is_free = !self.engine.is_waiting(step.session);
        is_next_of_session && (is_free || step.command == Command::Timeout)
    }

    /// Plays one turn: sends a step, and records its beat and the beats of the sessions that it
    /// frees.
    fn take(&mut self, index: u32, step: &Step, turn: u32) {
        let before = self.engine.state();
        let mut own = self.prepare(index, step, turn);
        if own.statement.is_some() {
            self.applications[usize::from(step.session)].sent = Some(own.clone());
        }
        let answers = self.send(&own, step.level);
        self.run.contents = self.engine.contents();

        let mut freed = Vec::new();
        for (session, answer) in answers {
            let Some(beat) = self.receive(session, answer, turn) else { continue };
            if session == step.session {
                own = beat;
            } else {
                freed.push(Beat { has_waited: true, ..beat });
            }
        }
        let mut beats = vec![own];
        beats.append(&mut freed);
        self.record(beats, &before);
    }

    /// Decides what the application sends for a step, and returns its beat, still without an
    /// answer.
    fn prepare(&mut self, index: u32, step: &Step, turn: u32) -> Beat {
        let session = step.session;
        let application = &mut self.applications[usize::from(session)];
        let command = application.command(step);
        let statement = command.and_then(|command| application.statement(command, self.level));
        // A timeout is skipped unless the session waits.
        let statement = statement
            .filter(|statement| *statement != Command::Timeout || self.engine.is_waiting(session));
        let computed_from = match command.and_then(Command::query).map(Query::assignments) {
            Some([(_, Expression::Apply(_, operands))]) => {
                operands.first().and_then(|operand| application.variable(operand))
            }
            _ => None,
        };

        let can_begin = !matches!(statement, None | Some(Command::Commit | Command::Rollback));
        if can_begin && application.transaction.is_none() {
            let transactions = &mut self.run.transactions;
            let nth = 1 + transactions.iter().filter(|earlier| earlier.session == session).count();
            let name =
                if nth == 1 { letter(session).into() } else { format!("{}{nth}", letter(session)) };
            application.transaction = Some(transactions.len() as u32);
            transactions.push(Transaction { session, name, committed: None, is_open: true });
        }
        let transaction = application.transaction;

        let query = statement.as_ref().and_then(Command::query);
        let plan = query.map(|query| self.plan(query, transaction));
        let outcome = if statement.is_some() { Outcome::Waits } else { Outcome::Skipped };
        Beat {
            step: index,
            session,
            turn,
            has_waited: false,
            statement,
            plan,
            result: Vec::new(),
            outcome,
            computed_from,
            transaction,
            written: Vec::new(),
            state: EngineState::default(),
            committed_rows: Vec::new(),
        }
    }

    /// Sends a beat's statement to the engine, and returns the answers that arrive because of it.
    fn send(&mut self, beat: &Beat, level: Option<Level>) -> Vec<(Session, Answer)> {
        if let Some(plan) = &beat.plan {
            return self.engine.submit(beat.session, plan.clone(), level);
        }
        let statement = match beat.statement {
            Some(Command::Begin(Some(level))) => Statement::Begin(level),
            Some(Command::Commit) => Statement::Commit,
            Some(Command::Rollback) => Statement::Rollback,
            Some(Command::Timeout) => Statement::Timeout,
            _ => return Vec::new(),
        };
        self.engine.execute(beat.session, statement)
    }

    fn plan(&mut self, query: &Query, transaction: Option<u32>) -> Arc<Plan> {
        let is_for_mariadb = self.product == Product::MariaDb;
        // An aborted transaction draws no serial numbers.
        let transaction = transaction.and_then(|index| self.run.transactions.get(index as usize));
        let is_open = transaction.is_some_and(|transaction| transaction.is_open);
        let rows = if is_open { query.inserted() } else { &[] };
        let new_rows = rows
            .iter()
            .map(|row| self.numbering.record(&self.schema, row, is_for_mariadb))
            .collect();
        Arc::new(Plan {
            schema: self.schema.clone(),
            query: query.clone(),
            new_rows,
            is_for_mariadb,
        })
    }

    /// Hands an answer to its application, and returns the completed beat of the answered step.
    fn receive(&mut self, session: Session, answer: Answer, turn: u32) -> Option<Beat> {
        let application = self.applications.get_mut(usize::from(session))?;
        application.remember(&answer);
        let has_ended = !self.engine.is_in_transaction(session);
        let has_failed = matches!(answer, Answer::Failed(_));
        if let Some(index) = application.transaction
            && let Some(transaction) = self.run.transactions.get_mut(index as usize)
        {
            let is_aborted = has_failed && self.product == Product::Postgres;
            if has_ended || is_aborted {
                transaction.is_open = false;
            }
            let has_committed = has_ended && !has_failed && answer != Answer::RolledBack;
            transaction.committed = has_committed.then_some(turn);
        }
        if has_ended {
            application.transaction = None;
        }

        let mut beat =
            Beat { turn, outcome: Outcome::Answered(answer), ..application.sent.take()? };
        if let (Some(plan), Some(found)) =
            (&beat.plan, returned_rows(&beat, &self.run, &*self.engine))
        {
            application.remember_rows(plan, &found, self.main_column);
            beat.result = plan.result(&found);
        }
        Some(beat)
    }

    /// Adds the beats of one turn. The engine has done the whole turn at once, so in each beat's
    /// state, the sessions whose beats come later get their earlier locks and waits back.
    fn record(&mut self, mut beats: Vec<Beat>, before: &EngineState) {
        let after = self.engine.state();
        let sessions: Vec<_> = beats.iter().map(|beat| beat.session).collect();
        for (number, version) in (0..).zip(&after.versions).skip(before.versions.len()) {
            let writer = sessions.iter().position(|session| Some(*session) == version.writer);
            beats[writer.unwrap_or(0)].written.push(number);
        }

        for (nth, beat) in beats.into_iter().enumerate() {
            let later = &sessions[nth + 1..];
            let mut state = after.clone();
            state.locks.retain(|lock| !later.contains(&lock.session));
            state.locks.extend(before.locks.iter().filter(|lock| later.contains(&lock.session)));
            state.waits.extend(before.waits.iter().filter(|wait| later.contains(&wait.session)));
            self.run.beats.push(Beat {
                state,
                committed_rows: self.engine.committed_records(),
                ..beat
            });
        }
    }
}
