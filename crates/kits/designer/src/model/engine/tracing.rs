//! Records a trace of a few requests each second, as distributed tracing does: a span for each
//! call. The picture draws a trace as a waterfall.
//!
//! The methods take an `Option<SpanId>`, and do nothing for a request that is not traced.

use super::calls::Request;
use crate::model::report::{Ending, Span, Trace};
use sim::{CowVec, MS, Micros};

/// The time between two followed reads, and between two followed writes.
const INTERVAL: Micros = 200 * MS;
const MAX_SPANS: usize = 60;
const UNFINISHED: Micros = Micros::MAX;

#[derive(Clone, Copy, Hash)]
pub struct SpanId {
    trace: u32,
    span: u8,
}

#[derive(Clone, Default, Hash)]
pub struct Tracing {
    pub finished: CowVec<Trace>,
    open: Vec<(u32, Trace)>,
    count: u32,
    /// For reads and for writes.
    next_at: [Micros; 2],
}

fn span(part: usize, machine: usize, depth: usize, now: Micros) -> Span {
    Span {
        part,
        machine,
        depth,
        began: now,
        started: now,
        worked: now,
        ended: UNFINISHED,
        ending: Ending::TimedOut,
    }
}

fn close(span: &mut Span, now: Micros, ending: Ending) {
    if span.ended == UNFINISHED {
        *span = Span {
            started: span.started.min(now),
            worked: span.worked.min(now),
            ended: now,
            ending,
            ..*span
        };
    }
}

impl Tracing {
    fn spans(&mut self, id: SpanId) -> Option<&mut Vec<Span>> {
        self.open
            .iter_mut()
            .find(|(number, _)| *number == id.trace)
            .map(|(_, trace)| &mut trace.spans)
    }

    /// Begins to follow a new request, if it is time for one.
    pub fn follow(&mut self, request: &Request, clients: usize, now: Micros) -> Option<SpanId> {
        let next_at = &mut self.next_at[request.op as usize];
        if now < *next_at {
            return None;
        }
        *next_at = now + INTERVAL;
        self.count += 1;
        let trace = Trace {
            op: request.op,
            key: u64::from(request.key) + 1,
            spans: vec![span(clients, 0, 0, now)],
        };
        self.open.push((self.count, trace));
        Some(SpanId { trace: self.count, span: 0 })
    }

    /// Begins a span under its caller's span.
    pub fn begin(
        &mut self,
        caller: Option<SpanId>,
        part: usize,
        machine: usize,
        now: Micros,
    ) -> Option<SpanId> {
        let caller = caller?;
        let spans = self.spans(caller).filter(|spans| spans.len() < MAX_SPANS)?;
        spans.push(span(part, machine, spans[usize::from(caller.span)].depth + 1, now));
        Some(SpanId { span: spans.len() as u8 - 1, ..caller })
    }

    /// Marks a span as waiting for a thread or a connection, for a time that is not known yet.
    pub fn wait(&mut self, id: Option<SpanId>) {
        self.work(id, UNFINISHED, UNFINISHED);
    }

    /// Records when the work on a call starts and ends.
    pub fn work(&mut self, id: Option<SpanId>, started: Micros, worked: Micros) {
        if let Some(span) = id.and_then(|id| self.spans(id)?.get_mut(usize::from(id.span))) {
            span.started = started;
            span.worked = worked;
        }
    }

    /// Ends a span, unless its caller has given up before. The end of the first span ends the
    /// trace.
    pub fn end(&mut self, id: Option<SpanId>, now: Micros, ending: Ending) {
        let Some(id) = id else { return };
        let Some(index) = self.open.iter().position(|(number, _)| *number == id.trace) else {
            return;
        };
        let (_, trace) = &mut self.open[index];
        close(&mut trace.spans[usize::from(id.span)], now, ending);
        if id.span == 0 {
            let (_, mut trace) = self.open.remove(index);
            trace.spans.iter_mut().for_each(|span| close(span, now, Ending::TimedOut));
            self.finished.push(trace);
        }
    }
}
