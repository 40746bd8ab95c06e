//! The details of leaving a classic group: whom a LeaveGroup names, and ids that are never used.

use super::Classic;
use crate::group::types::*;
use sim::Micros;

impl Classic {
    /// Answers a LeaveGroup request, which can name several members. Returns whether any has left.
    pub(super) fn remove_leaving_members(
        &mut self,
        from: Token,
        leaving: Vec<Leaving>,
        out: &mut Vec<Answer>,
    ) -> bool {
        let mut results = Vec::with_capacity(leaving.len());
        for member in leaving {
            let error = self.remove_leaving_member(&member, out);
            results.push((member, error));
        }
        let has_any_left = results.iter().any(|(_, error)| *error == Error::None);
        out.push((from, Response::LeaveGroup(Error::None, results)));
        has_any_left
    }

    fn remove_leaving_member(&mut self, leaving: &Leaving, out: &mut Vec<Answer>) -> Error {
        if self.pending_ids.contains(&leaving.member) {
            self.remove(&leaving.member);
            self.timers.cancel(&Timer::Heartbeat(leaving.member.clone()));
            return Error::None;
        }
        match self.identify_leaving_member(leaving) {
            Ok(id) => {
                self.timers.cancel(&Timer::Heartbeat(id.clone()));
                self.remove_and_refuse(&id, out);
                Error::None
            }
            Err(error) => error,
        }
    }

    fn identify_leaving_member(&self, leaving: &Leaving) -> Result<Id, Error> {
        // An administrator may name a static member by its instance id alone.
        if let Some(instance) = &leaving.instance
            && leaving.member.is_empty()
        {
            return self.member_of_instance(instance).cloned().ok_or(Error::UnknownMemberId);
        }
        match self.membership_error(&leaving.member, &leaving.instance) {
            Some(error) => Err(error),
            None => Ok(leaving.member.clone()),
        }
    }

    /// Forgets a member id that was issued, but not used to join within a session.
    pub(super) fn expire_pending_id(&mut self, now: Micros, id: &Id, out: &mut Vec<Answer>) {
        if self.pending_ids.contains(id) {
            self.remove(id);
            // The join phase may have been waiting only for this id.
            self.complete_if_all_joined(now, out);
        }
    }
}
