//! API keys with scopes and quotas.

use super::Status;

explainer::choice! {
    pub enum Scope {
        Read = ("read", "Read"),
        Order = ("order", "Order"),
        Refund = ("refund", "Refund"),
    }
}

#[derive(Clone, Hash)]
pub struct Account {
    pub scopes: Vec<Scope>,
    pub quota: u32,
    pub used: u32,
}

/// The accounts, by the number of their key.
#[derive(Clone, Hash)]
pub struct Gate {
    pub accounts: Vec<Account>,
}

impl Gate {
    pub fn call(&mut self, key: usize, needed: Scope) -> Status {
        match self.accounts.get_mut(key) {
            None => Status::Unauthorized,
            Some(account) if !account.scopes.contains(&needed) => Status::Forbidden,
            Some(account) if account.used >= account.quota => Status::TooManyRequests,
            Some(account) => {
                account.used += 1;
                Status::Ok
            }
        }
    }
}
