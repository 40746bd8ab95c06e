//! What the versions of a design's text mean. Both have the same syntax; see
//! `topics/design/FORMAT.md`.

/// The newest version, which a text states in the line `design 2`.
pub const VERSION: u64 = 2;

/// How a design is run and judged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct DesignRules {
    /// For writing the design as a text again.
    pub version: u64,
    /// Options whose default differs from today's, as `(name, value)`.
    pub defaults: &'static [(&'static str, &'static str)],
    /// Otherwise a crashed machine's work fails when it would have ended.
    pub crash_fails_work_at_once: bool,
    /// Otherwise a goal for errors limits only the errors of all requests together.
    pub limits_errors_of_each_client: bool,
    /// Whether the usual goals include one for stale reads.
    pub limits_stale_reads: bool,
}

const TODAY: DesignRules = DesignRules {
    version: VERSION,
    defaults: &[],
    crash_fails_work_at_once: true,
    limits_errors_of_each_client: true,
    limits_stale_reads: true,
};

const FORMAT_1: DesignRules = DesignRules {
    version: 1,
    defaults: &[("threads", "0"), ("spread", "modulo")],
    crash_fails_work_at_once: false,
    limits_errors_of_each_client: false,
    limits_stale_reads: false,
};

impl Default for DesignRules {
    fn default() -> DesignRules {
        TODAY
    }
}

/// The rules of a text that states this version, or none.
pub fn rules_of(version: Option<u64>) -> DesignRules {
    match version {
        None | Some(1) => FORMAT_1,
        Some(_) => TODAY,
    }
}
