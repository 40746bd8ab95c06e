//! Adds the duration to a WebM video. Chromium's recorder omits it, because it writes the header
//! before the recording ends. Without a duration, players show no seek bar.

const HEADER: u32 = 0x1a45_dfa3;
const SEGMENT: u32 = 0x1853_8067;
const INFO: u32 = 0x1549_a966;
const SCALE: u32 = 0x2a_d7b1;
const DURATION: u32 = 0x4489;

/// An EBML element: its ID, the byte offset of its content, and its end offset if known.
struct Element {
    id: u32,
    content: usize,
    end: Option<usize>,
}

/// Reads an EBML variable-length integer. Returns its raw value and its length in bytes, or `None`
/// if it is truncated or invalid.
fn number(bytes: &[u8], at: usize) -> Option<(u64, usize)> {
    let length = bytes.get(at)?.leading_zeros() as usize + 1;
    let all = bytes.get(at..at + length).filter(|_| length <= 8)?;
    Some((all.iter().fold(0, |value, byte| value << 8 | u64::from(*byte)), length))
}

fn element(bytes: &[u8], at: usize) -> Option<Element> {
    let (id, id_length) = number(bytes, at)?;
    let (size, length) = number(bytes, at + id_length)?;
    let content = at + id_length + length;
    // Mask off the size field's length marker (its highest set bit). A value of all ones means
    // "size unknown".
    let most = (1u64 << (7 * length)) - 1;
    let size = size & most;
    let end = (size != most).then(|| content.checked_add(usize::try_from(size).ok()?)).flatten();
    Some(Element { id: u32::try_from(id).ok()?, content, end })
}

/// The file with its duration added, in milliseconds. `None` if it has a duration already, or is
/// not a WebM file as Chromium writes it.
pub fn with_duration(bytes: &[u8], ms: f64) -> Option<Vec<u8>> {
    let header = element(bytes, 0).filter(|element| element.id == HEADER)?;
    let segment_at = header.end?;
    let segment = element(bytes, segment_at).filter(|element| element.id == SEGMENT)?;
    let info_at = segment.content;
    // Only patch files whose Segment starts with the Info element. If a seek index came first, all
    // its offsets would need updating.
    let info = element(bytes, info_at).filter(|element| element.id == INFO)?;
    let end = info.end?;
    let mut at = info.content;
    let mut scale = 1_000_000.0;
    while at < end {
        let part = element(bytes, at)?;
        let content = bytes.get(part.content..part.end?)?;
        match part.id {
            DURATION => return None,
            SCALE => {
                scale =
                    content.iter().fold(0u64, |value, byte| value << 8 | u64::from(*byte)) as f64
            }
            _ => {}
        }
        at = part.end?;
    }
    let mut content = bytes.get(info.content..end)?.to_vec();
    content.extend_from_slice(&[0x44, 0x89, 0x88]);
    content.extend_from_slice(&(ms * 1e6 / scale.max(1.0)).to_be_bytes());
    let mut out = bytes.get(..segment_at)?.to_vec();
    // Write the Segment header with "size unknown", as is usual for a stream.
    out.extend_from_slice(&[
        0x18, 0x53, 0x80, 0x67, 0x01, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff,
    ]);
    out.extend_from_slice(&[0x15, 0x49, 0xa9, 0x66]);
    out.extend_from_slice(&(1u64 << 56 | content.len() as u64).to_be_bytes());
    out.extend_from_slice(&content);
    out.extend_from_slice(bytes.get(end..)?);
    Some(out)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The start of a Chromium recording: the EBML header, a Segment of unknown size, Info with a
    /// timestamp scale, and Tracks.
    fn recorded() -> Vec<u8> {
        let mut file = vec![0x1a, 0x45, 0xdf, 0xa3, 0x84, 0x42, 0x86, 0x81, 0x01];
        file.extend([0x18, 0x53, 0x80, 0x67, 0x01, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff]);
        file.extend([0x15, 0x49, 0xa9, 0x66, 0x87, 0x2a, 0xd7, 0xb1, 0x83, 0x0f, 0x42, 0x40]);
        file.extend([0x16, 0x54, 0xae, 0x6b, 0x81, 0x07]);
        file
    }

    #[test]
    fn a_film_gets_its_length() {
        let file = recorded();
        let timed = with_duration(&file, 2_500.0).unwrap();
        let info = element(&timed, 21).unwrap();
        assert_eq!((info.id, info.end), (INFO, Some(info.content + 18)));
        let duration = element(&timed, info.content + 7).unwrap();
        assert_eq!(duration.id, DURATION);
        let value: [u8; 8] = timed[duration.content..duration.end.unwrap()].try_into().unwrap();
        assert_eq!(f64::from_be_bytes(value), 2_500.0);
        assert!(timed.ends_with(&[0x16, 0x54, 0xae, 0x6b, 0x81, 0x07]));
        assert_eq!(with_duration(&timed, 9.0), None, "it has one");
    }

    #[test]
    fn other_files_stay_as_they_are() {
        let file = recorded();
        for cut in 0..file.len() - 6 {
            assert_eq!(with_duration(&file[..cut], 1.0), None, "{cut}");
        }
        assert_eq!(with_duration(b"GIF89a", 1.0), None);
        assert_eq!(with_duration(&[0xff; 64], 1.0), None);
    }
}
