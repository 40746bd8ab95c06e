//! Macros that define two enums of a topic: its *checks* (the invariants that a run can violate)
//! and its kinds of *subject* (the objects in its picture, such as servers).
//!
//! Links, lessons and the web page identify both by a key in text. The macros generate the
//! conversions, so that a topic's own code never compares strings.

/// Defines the enum of a topic's checks. Each has a key, what is true while it holds, and what has
/// happened if it fails. A `Violations<Invariant>` records their failures.
///
/// ```text
/// checks! {
///     pub enum Invariant {
///         Durable = ("durable", "No write is lost", "A write was lost"),
///     }
/// }
/// ```
#[macro_export]
macro_rules! checks {
    ($(#[$meta:meta])* $vis:vis enum $name:ident {
        $($(#[$about:meta])* $variant:ident = ($key:literal, $promise:expr, $breach:expr $(,)?),)+
    }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        $vis enum $name { $($(#[$about])* $variant,)+ }

        #[allow(dead_code, reason = "a topic uses only some of these")]
        impl $name {
            $vis const ALL: &'static [$name] = &[$($name::$variant),+];

            /// All checks, for the constant `CHECKS` of a topic that is built on a kit.
            $vis const CLAIMS: &'static [$crate::report::Claim] = &[$($name::$variant.claim()),+];

            /// The check's key and wording.
            $vis const fn claim(self) -> $crate::report::Claim {
                use $crate::report::Claim;
                match self { $($name::$variant => Claim::new($key, $promise, $breach),)+ }
            }

            /// How links and lessons spell the check.
            $vis const fn key(self) -> &'static str {
                match self { $($name::$variant => $key,)+ }
            }

            /// The variant of a check that the page hands back.
            $vis fn of(check: &$crate::Check) -> Option<$name> {
                $name::ALL.iter().copied().find(|variant| variant.key() == check.key)
            }

            /// This check with a verdict, as `Readouts::checks` returns it.
            $vis fn judged(self, verdict: $crate::Verdict) -> $crate::Check {
                self.claim().judged(verdict)
            }
        }

        impl From<$name> for $crate::report::Claim {
            fn from(check: $name) -> Self {
                check.claim()
            }
        }
    };
}

/// Defines the enum of the kinds of objects in a topic's picture, and its constant `KEYS` for
/// `Subjects::KINDS`. The kinds under `not_in_links` can be pointed at, but no link or lesson can
/// name them.
///
/// ```text
/// subject_kinds! {
///     pub enum SubjectKind {
///         Server = "server",
///     }
///     not_in_links {
///         Bar = "bar",
///     }
/// }
/// ```
#[macro_export]
macro_rules! subject_kinds {
    (
        $(#[$meta:meta])*
        $vis:vis enum $name:ident { $($(#[$about:meta])* $variant:ident = $key:literal,)+ }
        $(not_in_links { $($(#[$local_about:meta])* $local:ident = $local_key:literal,)+ })?
    ) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        $vis enum $name { $($(#[$about])* $variant,)+ $($($(#[$local_about])* $local,)+)? }

        #[allow(dead_code, reason = "a topic uses only some of these")]
        impl $name {
            /// The keys of the kinds that links can name.
            $vis const KEYS: &'static [&'static str] = &[$($key),+];

            /// How links and lessons spell the kind: `server` in `server-3`.
            #[inline]
            $vis const fn key(self) -> &'static str {
                match self { $($name::$variant => $key,)+ $($($name::$local => $local_key,)+)? }
            }

            /// The object of this kind with this number.
            #[inline]
            $vis const fn subject(self, id: u32) -> ::draw::scene::Subject {
                ::draw::scene::Subject { kind: self.key(), id }
            }

            /// The kind of an object, or `None` if it is not one of this topic's.
            $vis fn of(subject: ::draw::scene::Subject) -> Option<$name> {
                match subject.kind {
                    $($key => Some($name::$variant),)+
                    $($($local_key => Some($name::$local),)+)?
                    _ => None,
                }
            }

            /// Whether an object is of this kind.
            $vis fn includes(self, subject: ::draw::scene::Subject) -> bool {
                $name::of(subject) == Some(self)
            }
        }
    };
}

#[cfg(test)]
mod tests {
    use crate::Verdict;
    use crate::report::Violations;
    use draw::scene::Subject;

    checks! {
        enum Invariant {
            Durable = ("durable", "No write is lost", "A write was lost"),
            Fresh = ("fresh", "No read is stale", "A read was stale"),
        }
    }

    subject_kinds! {
        enum SubjectKind {
            Server = "server",
            Key = "key",
        }
        not_in_links {
            Bar = "bar",
        }
    }

    #[test]
    fn a_check_keeps_its_first_violation_under_its_key() {
        let mut violations = Violations::default();
        violations.add_with(Invariant::Fresh, 1, || "first".into());
        violations.add_with(Invariant::Fresh, 2, || "second".into());

        let fresh = violations.check(Invariant::Fresh);
        assert_eq!(fresh.key, "fresh");
        assert_eq!(fresh.finding(), "A read was stale");
        assert_eq!(fresh.verdict, Verdict::Broken(1, "first".into()));
        assert_eq!(Invariant::of(&fresh), Some(Invariant::Fresh));
        assert_eq!(violations.check(Invariant::Durable).finding(), "No write is lost");
    }

    #[test]
    fn a_link_names_only_the_listed_kinds() {
        assert_eq!(Subject::read("key-3", SubjectKind::KEYS), Some(SubjectKind::Key.subject(3)));
        assert_eq!(Subject::read("bar-3", SubjectKind::KEYS), None);
        assert!(SubjectKind::Bar.includes(SubjectKind::Bar.subject(3)));
        assert!(!SubjectKind::Server.includes(SubjectKind::Key.subject(3)));
        assert_eq!(SubjectKind::of(Subject { kind: "rack", id: 1 }), None);
    }
}
