//! Follows some requests, for a waterfall.

use super::calls::Request;
use crate::model::report::{Ending, Span, Trace};
use sim::{CowVec, MS, Micros};

/// The time between two followed reads, and between two followed writes.
const INTERVAL: Micros = 200 * MS;
const MOST_SPANS: usize = 60;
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
        self.open.iter_mut().find(|open| open.0 == id.trace).map(|open| &mut open.1.spans)
    }

    /// Begins to follow a new request, if it is time for one.
    pub fn follow(&mut self, request: &Request, clients: usize, now: Micros) -> Option<SpanId> {
        let next_at =
            Some(&mut self.next_at[request.op as usize]).filter(|next_at| **next_at <= now)?;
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

    pub fn begin(
        &mut self,
        caller: Option<SpanId>,
        part: usize,
        machine: usize,
        now: Micros,
    ) -> Option<SpanId> {
        let caller = caller?;
        let spans = self.spans(caller).filter(|spans| spans.len() < MOST_SPANS)?;
        spans.push(span(part, machine, spans[usize::from(caller.span)].depth + 1, now));
        Some(SpanId { span: spans.len() as u8 - 1, ..caller })
    }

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
        let Some(index) = self.open.iter().position(|open| open.0 == id.trace) else { return };
        close(&mut self.open[index].1.spans[usize::from(id.span)], now, ending);
        if id.span == 0 {
            let (_, mut trace) = self.open.remove(index);
            trace.spans.iter_mut().for_each(|span| close(span, now, Ending::TimedOut));
            self.finished.push(trace);
        }
    }
}
