//! Signed links, by AWS Signature Version 4.

use hashes::hmac_sha256;
use sha2::{Digest, Sha256};

/// Everything that the signature of a link covers.
#[derive(Clone, Copy)]
pub struct Grant<'a> {
    pub method: &'a str,
    pub host: &'a str,
    pub key: &'a str,
    pub region: &'a str,
    pub signer: &'a str,
    /// Such as `20260301T120000Z`.
    pub signed_at: &'a str,
    pub valid_seconds: u32,
}

impl Grant<'_> {
    pub fn signature(self, secret: &str) -> String {
        let Grant { method, host, key, region, signer, signed_at, valid_seconds } = self;
        let scope =
            [signed_at.get(.."YYYYMMDD".len()).unwrap_or_default(), region, "s3", "aws4_request"];
        let signer = percent_encode(signer).replace('/', "%2F");
        let query = format!(
            "X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential={signer}%2F{}&\
             X-Amz-Date={signed_at}&X-Amz-Expires={valid_seconds}&X-Amz-SignedHeaders=host",
            scope.join("%2F")
        );
        let request = format!(
            "{method}\n/{}\n{query}\nhost:{host}\n\nhost\nUNSIGNED-PAYLOAD",
            percent_encode(key)
        );
        let message = format!(
            "AWS4-HMAC-SHA256\n{signed_at}\n{}\n{}",
            scope.join("/"),
            hex(&Sha256::digest(request))
        );

        // The signing key is derived from the secret through each part of the scope in turn.
        let mut signing_key = format!("AWS4{secret}").into_bytes();
        for part in scope {
            signing_key = hmac_sha256(&signing_key, part.as_bytes()).to_vec();
        }
        hex(&hmac_sha256(&signing_key, message.as_bytes()))
    }
}

fn percent_encode(key: &str) -> String {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~/".contains(&byte);
    key.bytes()
        .map(|byte| if is_plain(byte) { char::from(byte).into() } else { format!("%{byte:02X}") })
        .collect()
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}
