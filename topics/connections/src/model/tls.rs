//! What an attacker (the "stranger") between a phone and a server can do to one message, with and
//! without TLS.

use super::cipher::Cipher;

pub const MESSAGE: &[u8] = b"pay 10";
/// The position of the “1” in the message.
pub const CHANGED_BYTE: usize = 4;

explainer::choice! {
    pub enum Tls {
        None = ("none", "None"),
        V12 = ("1.2", "TLS 1.2"),
        V13 = ("1.3", "TLS 1.3"),
    }
}

explainer::choice! {
    pub enum Stranger {
        Reads = ("reads", "Reads"),
        Changes = ("changes", "Changes a byte"),
        PosesAsServer = ("poses", "Poses as the server"),
    }
}

#[derive(Clone, Default, Hash)]
pub struct Exchange {
    /// The message as it leaves the stranger. Empty if the phone has refused to send it.
    pub at_stranger: Vec<u8>,
    /// Whether the stranger could read the message.
    pub is_read: bool,
    /// The message that the server accepts, if any.
    pub accepted: Option<Vec<u8>>,
}

impl Exchange {
    pub fn new(
        tls: Tls,
        stranger: Stranger,
        checks_certificate: bool,
        cipher: &Cipher,
    ) -> Exchange {
        let is_encrypted = tls != Tls::None;
        if is_encrypted && stranger == Stranger::PosesAsServer && checks_certificate {
            return Exchange::default();
        }

        let open =
            |record: &[u8]| if is_encrypted { cipher.open(record) } else { Some(record.to_vec()) };
        let mut record = if is_encrypted { cipher.seal(MESSAGE) } else { MESSAGE.to_vec() };
        if stranger == Stranger::PosesAsServer {
            // The phone has agreed on its key with the stranger, who passes the message on over a
            // second connection.
            let message = open(&record).unwrap_or_default();
            return Exchange {
                is_read: message == MESSAGE,
                at_stranger: message.clone(),
                accepted: Some(message),
            };
        }

        let is_read = record.starts_with(MESSAGE);
        if stranger == Stranger::Changes {
            // Flip the bits that turn “pay 10” into “pay 90”.
            record[CHANGED_BYTE] ^= b'1' ^ b'9';
        }
        Exchange { accepted: open(&record), at_stranger: record, is_read }
    }

    pub fn is_sent(&self) -> bool {
        !self.at_stranger.is_empty()
    }

    pub fn is_forged(&self) -> bool {
        self.accepted.as_ref().is_some_and(|message| message != MESSAGE)
    }
}
