//! Adds the duration to a WebM video. Chromium's recorder omits it, because it writes the header
//! before the recording ends. Without a duration, players show no seek bar.
//!
//! WebM is written in EBML, a tree of elements that each have an ID, a size and content. A file is
//! an EBML header followed by a Segment, and the duration belongs in the Segment's Info element.

// The IDs of elements.
const EBML_HEADER: u32 = 0x1a45_dfa3;
const SEGMENT: u32 = 0x1853_8067;
const INFO: u32 = 0x1549_a966;
const TIMESTAMP_SCALE: u32 = 0x2a_d7b1;
const DURATION: u32 = 0x4489;

/// The ID of Duration, and the size 8.
const DURATION_HEADER: [u8; 3] = [0x44, 0x89, 0x88];
/// The leading 1 that says that a size field is eight bytes long.
const EIGHT_BYTE_MARKER: u64 = 1 << 56;
/// A size of all ones means “unknown”.
const UNKNOWN_SIZE: u64 = EIGHT_BYTE_MARKER - 1;
const NANOSECONDS_PER_MS: f64 = 1e6;

/// An EBML element: its ID, the byte offset of its content, and its end offset if known.
struct Element {
    id: u32,
    content: usize,
    end: Option<usize>,
}

/// Reads an EBML variable-length integer. Returns its raw value and its length in bytes, or `None`
/// if it is truncated or invalid.
fn read_varint(bytes: &[u8], at: usize) -> Option<(u64, usize)> {
    // Each leading zero of the first byte means one more byte.
    let length = bytes.get(at)?.leading_zeros() as usize + 1;
    if length > 8 {
        return None;
    }
    Some((big_endian(bytes.get(at..at + length)?), length))
}

fn big_endian(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0, |value, byte| (value << 8) | u64::from(*byte))
}

fn read_element(bytes: &[u8], at: usize) -> Option<Element> {
    let (id, id_length) = read_varint(bytes, at)?;
    let (raw_size, size_length) = read_varint(bytes, at + id_length)?;
    let content = at + id_length + size_length;

    // Mask off the size field's length marker (its highest set bit).
    let all_ones = (1u64 << (7 * size_length)) - 1;
    let size = raw_size & all_ones;
    let end = if size == all_ones {
        None
    } else {
        usize::try_from(size).ok().and_then(|size| content.checked_add(size))
    };
    Some(Element { id: u32::try_from(id).ok()?, content, end })
}

/// Writes an element's ID, which has four bytes, and its size in eight.
fn write_header(file: &mut Vec<u8>, id: u32, size: u64) {
    file.extend_from_slice(&id.to_be_bytes());
    file.extend_from_slice(&(EIGHT_BYTE_MARKER | size).to_be_bytes());
}

/// The file with its duration added, in milliseconds. `None` if it has a duration already, or is
/// not a WebM file as Chromium writes it.
pub fn with_duration(bytes: &[u8], ms: f64) -> Option<Vec<u8>> {
    let header = read_element(bytes, 0).filter(|element| element.id == EBML_HEADER)?;
    let segment_start = header.end?;
    let segment = read_element(bytes, segment_start).filter(|element| element.id == SEGMENT)?;
    // Only patch files whose Segment starts with the Info element. If a seek index came first, all
    // its offsets would need updating.
    let info = read_element(bytes, segment.content).filter(|element| element.id == INFO)?;
    let info_end = info.end?;

    // The duration is counted in ticks, whose length is among the children of Info.
    let mut nanoseconds_per_tick = NANOSECONDS_PER_MS;
    let mut at = info.content;
    while at < info_end {
        let child = read_element(bytes, at)?;
        let content = bytes.get(child.content..child.end?)?;
        match child.id {
            DURATION => return None,
            TIMESTAMP_SCALE => nanoseconds_per_tick = big_endian(content) as f64,
            _ => {}
        }
        at = child.end?;
    }

    let ticks = ms * NANOSECONDS_PER_MS / nanoseconds_per_tick.max(1.0);
    let mut new_info = bytes.get(info.content..info_end)?.to_vec();
    new_info.extend_from_slice(&DURATION_HEADER);
    new_info.extend_from_slice(&ticks.to_be_bytes());

    // The Segment's size is left unknown, as is usual for a stream.
    let mut file = bytes.get(..segment_start)?.to_vec();
    write_header(&mut file, SEGMENT, UNKNOWN_SIZE);
    write_header(&mut file, INFO, new_info.len() as u64);
    file.extend_from_slice(&new_info);
    file.extend_from_slice(bytes.get(info_end..)?);
    Some(file)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The start of a Chromium recording: the EBML header, a Segment of unknown size, Info with a
    /// timestamp scale, and Tracks.
    fn chromium_file() -> Vec<u8> {
        let mut file = vec![0x1a, 0x45, 0xdf, 0xa3, 0x84, 0x42, 0x86, 0x81, 0x01];
        file.extend([0x18, 0x53, 0x80, 0x67, 0x01, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff]);
        file.extend([0x15, 0x49, 0xa9, 0x66, 0x87, 0x2a, 0xd7, 0xb1, 0x83, 0x0f, 0x42, 0x40]);
        file.extend([0x16, 0x54, 0xae, 0x6b, 0x81, 0x07]);
        file
    }

    #[test]
    fn a_video_gets_its_duration() {
        let file = chromium_file();
        let timed = with_duration(&file, 2_500.0).unwrap();
        // Info begins at byte 21. It has 7 bytes for the timestamp scale, and now 11 more.
        let info = read_element(&timed, 21).unwrap();
        assert_eq!((info.id, info.end), (INFO, Some(info.content + 18)));
        let duration = read_element(&timed, info.content + 7).unwrap();
        assert_eq!(duration.id, DURATION);
        let value: [u8; 8] = timed[duration.content..duration.end.unwrap()].try_into().unwrap();
        assert_eq!(f64::from_be_bytes(value), 2_500.0);
        assert!(timed.ends_with(&[0x16, 0x54, 0xae, 0x6b, 0x81, 0x07]));
        assert_eq!(with_duration(&timed, 9.0), None, "it has one");
    }

    #[test]
    fn truncated_and_foreign_files_are_refused() {
        let file = chromium_file();
        // The last 6 bytes come after Info, and are not needed.
        for cut in 0..file.len() - 6 {
            assert_eq!(with_duration(&file[..cut], 1.0), None, "{cut}");
        }
        assert_eq!(with_duration(b"GIF89a", 1.0), None);
        assert_eq!(with_duration(&[0xff; 64], 1.0), None);
    }
}
