//! The store as a program meets it: uploads, signed links, folders and the bill.

use super::Store;
use crate::model::folder::{NEW, OLD};
use crate::model::photo::MEGABYTES;
use crate::model::prices::{CLASSES, cheapest};
use crate::model::{signing::Grant, upload::Upload};
use crate::readouts::Invariant;
use explainer::Tone;
use explainer::words::{count, number};
use steps::Story;

const BREAKS_AT_MB: u32 = 55;
const MB_A_TICK: u32 = 3;
const SIGNED_KEY: &str = "alps.jpg";
const OTHER_KEY: &str = "taxes.pdf";

#[derive(Clone, Copy, Hash, PartialEq)]
pub enum Answer {
    Photo,
    WrongSignature,
    Expired,
}

#[derive(Clone, Hash)]
pub struct SignedLink {
    pub key: &'static str,
    pub signature: String,
    pub age_minutes: u32,
    /// The signature that the store has computed, and its answer.
    pub checked: Option<(String, Answer)>,
}

impl SignedLink {
    pub fn new(valid_minutes: u32) -> SignedLink {
        SignedLink {
            key: SIGNED_KEY,
            signature: sign(SIGNED_KEY, valid_minutes),
            age_minutes: 0,
            checked: None,
        }
    }

    pub fn is_changed(&self) -> bool {
        self.key != SIGNED_KEY
    }

    pub fn tampered(&self) -> SignedLink {
        SignedLink { key: if self.is_changed() { SIGNED_KEY } else { OTHER_KEY }, ..self.clone() }
    }

    pub fn ten_minutes_later(&self) -> SignedLink {
        SignedLink { age_minutes: self.age_minutes + 10, ..self.clone() }
    }

    pub fn answer(&self) -> Option<Answer> {
        self.checked.as_ref().map(|(_, answer)| *answer)
    }
}

fn sign(key: &str, valid_minutes: u32) -> String {
    let grant = Grant {
        method: "GET",
        host: "photos.example",
        key,
        region: "us-east-1",
        signer: "EXAMPLE",
        signed_at: "20260301T120000Z",
        valid_seconds: 60 * valid_minutes,
    };
    grant.signature("example")
}

impl Store {
    fn send_until(&mut self, megabytes: u32, story: &mut Story<Store>) {
        self.is_disconnected = false;
        self.note = "The photo is on its way.".into();
        self.tick(story);
        while self.upload.held_mb < megabytes {
            self.upload.held_mb = (self.upload.held_mb + MB_A_TICK).min(megabytes);
            self.tick(story);
        }
    }

    pub fn begin_upload(&mut self, story: &mut Story<Store>) {
        self.upload = Upload::new(self.settings.upload_parts);
        self.send_until(BREAKS_AT_MB, story);
        self.upload.disconnect();
        self.is_disconnected = true;
        let note = format!(
            "The connection breaks after {BREAKS_AT_MB} MB. The store keeps {} MB.",
            self.upload.held_mb
        );
        self.say(story, Tone::Bad, "The upload stops", note);
    }

    pub fn resume(&mut self, story: &mut Story<Store>) {
        self.send_until(MEGABYTES, story);
        let note =
            format!("You have sent {} MB for a photo of {MEGABYTES} MB.", self.upload.sent_mb());
        self.say(story, Tone::Plain, "The upload is complete", note);
    }

    pub fn abort(&mut self, story: &mut Story<Store>) {
        if self.upload.is_complete() || self.upload.held_mb == 0 {
            return self.say(
                story,
                Tone::Plain,
                "Nothing to abort",
                "The store holds no unfinished upload.".into(),
            );
        }

        self.is_disconnected = false;
        self.upload.abort();
        self.say(
            story,
            Tone::Plain,
            "The upload is aborted",
            "The parts are deleted, and cost nothing more.".into(),
        );
    }

    pub fn open(&mut self, link: SignedLink, story: &mut Story<Store>) {
        self.link = SignedLink { checked: None, ..link };
        self.say(
            story,
            Tone::Plain,
            "The URL is opened",
            format!("The visitor asks the store for {}.", self.link.key),
        );
        let expected = sign(self.link.key, self.settings.valid_minutes);
        let (answer, tone, note) = if self.link.age_minutes > self.settings.valid_minutes {
            (Answer::Expired, Tone::Bad, "The URL has expired, so the store refuses.")
        } else if expected != self.link.signature {
            (Answer::WrongSignature, Tone::Bad, "The signatures differ, so the store refuses.")
        } else {
            (Answer::Photo, Tone::Plain, "The signatures match, so the store sends the photo.")
        };
        self.link.checked = Some((expected, answer));
        self.say(story, tone, "The store answers", note.into());
    }

    pub fn rename(&mut self, most_requests: u32, story: &mut Story<Store>) {
        self.folder = self.settings.folder();
        self.tick(story);
        while self.folder.files_in(OLD) > 0 {
            if self.folder.requests == most_requests {
                let old = count(self.folder.files_in(OLD), "photo");
                let new = self.folder.files_in(NEW);
                let note =
                    format!("The program crashes, and leaves {old} in {OLD} and {new} in {NEW}.");
                story.violate(Invariant::Together, note.clone());
                return self.say(story, Tone::Bad, "Half renamed", note);
            }

            self.folder.request();
            let note = format!(
                "{}, {} MB copied.",
                count(self.folder.requests, "request"),
                self.folder.copied * MEGABYTES
            );
            self.say(story, Tone::Plain, "Renaming", note);
        }
    }

    pub(super) fn bill_note(&self) -> String {
        format!(
            "With {} GB read, {} is cheapest.",
            number(self.billed_gb),
            CLASSES[cheapest(self.billed_gb)].name
        )
    }

    pub fn bill(&mut self, story: &mut Story<Store>) {
        const DAYS: u32 = 30;
        for day in 0..=DAYS {
            self.billed_gb = self.settings.read_gb * day / DAYS;
            self.note = self.bill_note();
            self.tick(story);
        }
        self.say(story, Tone::Plain, "The month ends", self.bill_note());
    }
}
