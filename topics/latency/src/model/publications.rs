//! The lists and measurements from which the table of latency numbers quotes its times.

/// A source that publishes latency numbers.
pub struct Publication {
    /// The short name of the source, with the year: “Dean 2010”.
    pub name: &'static str,
    pub what: &'static str,
    pub url: &'static str,
}

impl Publication {
    /// The year of the quoted version, which is the first number in its name or description.
    pub fn year(&self) -> Option<u16> {
        self.name.split(' ').chain(self.what.split([' ', ':'])).find_map(|word| word.parse().ok())
    }
}

pub const PUBLICATIONS: &[Publication] = &[
    Publication {
        name: "Dean 2007",
        what: "Jeff Dean, Software Engineering Advice from Building Large-Scale Distributed \
               Systems, about 2007",
        url: "https://static.googleusercontent.com/media/research.google.com/en//people/jeff/stanford-295-talk.pdf",
    },
    Publication {
        name: "Dean 2010",
        what: "Jeff Dean, Building Software Systems at Google and Lessons Learned, Stanford 2010",
        url: "https://static.googleusercontent.com/media/research.google.com/en//people/jeff/Stanford-DL-Nov-2010.pdf",
    },
    Publication {
        name: "Norvig",
        what: "Peter Norvig, Teach Yourself Programming in Ten Years, as it stood in 2016",
        url: "https://norvig.com/21-days.html#answers",
    },
    Publication {
        name: "Bonér 2012",
        what: "Jonas Bonér, Latency Numbers Every Programmer Should Know, about 2012",
        url: "https://gist.github.com/jboner/2841832",
    },
    Publication {
        name: "Primer",
        what: "The System Design Primer, as of 2026: Dean’s numbers as they are passed around",
        url: "https://github.com/donnemartin/system-design-primer",
    },
    Publication {
        name: "ByteByteGo 2022",
        what: "ByteByteGo, Which latency numbers should you know?, 2022",
        url: "https://blog.bytebytego.com/p/ep22-latency-numbers-you-should-know",
    },
    Publication {
        name: "napkin-math March 2026",
        what: "Simon Eskildsen, napkin-math as it stood on 21 March 2026; later versions have \
               other figures",
        url: "https://github.com/sirupsen/napkin-math/blob/aae5832/README.md",
    },
    Publication {
        name: "napkin-math Nov 2026",
        what: "napkin-math as it stood in November 2026, measured anew on machines of Google Cloud \
               and AWS",
        url: "https://github.com/sirupsen/napkin-math/blob/0089ec8/README.md",
    },
];

// Indices into `PUBLICATIONS`.
pub(super) const DEAN_2007: u8 = 0;
pub(super) const DEAN_2010: u8 = 1;
pub(super) const NORVIG: u8 = 2;
pub(super) const BONER: u8 = 3;
pub(super) const PRIMER: u8 = 4;
pub(super) const BYTEBYTEGO: u8 = 5;
pub(super) const NAPKIN_MARCH: u8 = 6;
pub(super) const NAPKIN_NOVEMBER: u8 = 7;
