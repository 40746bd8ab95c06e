//! Records a video with the browser's `MediaRecorder`. The film's frames are played in real time on
//! a hidden canvas, whose stream the recorder encodes.

use super::{Film, FilmError, NO_ROOM, Plan, VIDEO_RATE, impossible};
use crate::export::film::shot_at;
use crate::web::dom::browser;
use crate::web::tools::export::hidden_canvas::HiddenCanvas;
use draw::sheet::Sheet;
use draw::webm;
use gloo_events::EventListener;
use gloo_timers::future::TimeoutFuture;
use sim::Micros;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Blob, BlobEvent, MediaRecorder, MediaRecorderOptions};

const NO_RECORDER: &str = "This browser could not record a video. Choose a GIF instead.";
/// The pause between two paints, a little shorter than one frame of the video.
const PAINT_INTERVAL_MS: u32 = 28;
/// How long to wait for the recorder's last data.
const STOP_TIMEOUT_MS: f64 = 5_000.0;

/// Bits per second for a video of thin lines and small text that changes little.
pub fn video_bits(width: u32, height: u32) -> u64 {
    (u64::from(width) * u64::from(height) * 5).clamp(1_000_000, 8_000_000)
}

/// The MIME type and file extension of a video format that this browser can record.
pub fn video_kind() -> Option<(&'static str, &'static str)> {
    // In browsers without `MediaRecorder`, any use of it would throw.
    let recorder_class = js_sys::Reflect::get(&js_sys::global(), &"MediaRecorder".into());
    if !recorder_class.is_ok_and(|class| class.is_function()) {
        return None;
    }
    // Slides and chats take H.264 most readily. An MP4 file with any other codec is of less use
    // than WebM.
    let kinds = [
        ("video/mp4;codecs=avc1", "mp4"),
        ("video/webm;codecs=vp9", "webm"),
        ("video/webm;codecs=vp8", "webm"),
        ("video/webm", "webm"),
        ("video/mp4", "mp4"),
    ];
    kinds.into_iter().find(|(kind, _)| MediaRecorder::is_type_supported(kind))
}

/// Adds the duration to the video's metadata if `MediaRecorder` omitted it.
async fn with_duration(blob: Blob, ms: f64, options: &web_sys::BlobPropertyBag) -> Blob {
    let bytes = gloo_file::futures::read_as_bytes(&gloo_file::Blob::from(blob.clone()))
        .await
        .unwrap_or_default();
    let Some(timed) = webm::with_duration(&bytes, ms) else { return blob };
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(&*timed));
    Blob::new_with_u8_array_sequence_and_options(&parts, options).unwrap_or(blob)
}

/// Records a video. It takes as long as the video lasts, because recorders work in real time.
pub async fn record(mut plan: Plan, on_progress: &dyn Fn(f64) -> bool) -> Result<Film, FilmError> {
    let (mime_type, extension) = video_kind().ok_or_else(|| impossible(NO_RECORDER))?;
    let (width, height) = plan.size;
    let canvas = HiddenCanvas::new(width, height).ok_or_else(|| impossible(NO_ROOM))?;
    let recorder = recorder_of(&canvas, mime_type, video_bits(width, height))
        .ok_or_else(|| impossible(NO_RECORDER))?;

    // A clone of a JavaScript array refers to the same array.
    let chunks = js_sys::Array::new();
    let received_chunks = chunks.clone();
    let _on_data = EventListener::new(&recorder, "dataavailable", move |event| {
        if let Some(blob) = event.dyn_ref::<BlobEvent>().and_then(|event| event.data()) {
            received_chunks.push(&blob);
        }
    });
    let has_stopped = Rc::new(Cell::new(false));
    let stop_flag = has_stopped.clone();
    let _on_stop = EventListener::new(&recorder, "stop", move |_| stop_flag.set(true));

    recorder.start_with_time_slice(1_000).map_err(|_| impossible(NO_RECORDER))?;
    let length_ms = plan.length as f64 / 1e3;
    let played = play(&mut plan, length_ms, &canvas, &recorder, on_progress).await;
    let _ = recorder.stop();

    // The last data arrives after the recorder has stopped. If that takes too long, the film ends
    // without this data.
    let stop_ms = browser::now_ms();
    while !has_stopped.get() && browser::now_ms() - stop_ms < STOP_TIMEOUT_MS {
        TimeoutFuture::new(10).await;
    }
    let pictures = played?;

    let options = web_sys::BlobPropertyBag::new();
    options.set_type(mime_type.split(';').next().unwrap_or(mime_type));
    let blob = Blob::new_with_blob_sequence_and_options(&chunks, &options)
        .map_err(|_| impossible(NO_RECORDER))?;
    let blob = with_duration(blob, length_ms, &options).await;
    if blob.size() < 1.0 {
        return Err(impossible(NO_RECORDER));
    }
    Ok(Film { blob, extension, pictures })
}

fn recorder_of(
    canvas: &HiddenCanvas,
    mime_type: &str,
    bits_per_second: u64,
) -> Option<MediaRecorder> {
    let stream = canvas.canvas.capture_stream_with_frame_request_rate(VIDEO_RATE as f64).ok()?;
    let options = MediaRecorderOptions::new();
    options.set_mime_type(mime_type);
    options.set_video_bits_per_second(bits_per_second as u32);
    MediaRecorder::new_with_media_stream_and_media_recorder_options(&stream, &options).ok()
}

/// Paints the film's frames on the canvas in real time. Returns how many different frames it has
/// shown, since a slow computer skips some.
async fn play(
    plan: &mut Plan,
    length_ms: f64,
    canvas: &HiddenCanvas,
    recorder: &MediaRecorder,
    on_progress: &dyn Fn(f64) -> bool,
) -> Result<usize, FilmError> {
    let mut start_ms = browser::now_ms();
    let mut shown_index = None;
    let mut pictures = 0;
    let mut sheet = Sheet::default();
    loop {
        if browser::is_hidden() {
            start_ms += pause_while_hidden(recorder, on_progress).await;
        }

        let elapsed_ms = browser::now_ms() - start_ms;
        let due_index = shot_at(&plan.shots, (elapsed_ms.max(0.0) * 1e3) as Micros);
        if due_index != shown_index
            && let Some(&shot) = due_index.and_then(|index| plan.shots.get(index))
        {
            sheet = plan.runs.sheet(shot, &plan.options);
            shown_index = due_index;
            pictures += 1;
        }
        // A recorder gets a frame only when the canvas is painted. So the picture is painted again,
        // even if it is the same.
        canvas.draw(&sheet, plan.request.theme);

        if !on_progress((elapsed_ms / length_ms).min(1.0)) {
            return Err(FilmError::Cancelled);
        }
        if elapsed_ms >= length_ms {
            return Ok(pictures);
        }
        TimeoutFuture::new(PAINT_INTERVAL_MS).await;
    }
}

/// Browsers throttle background tabs, so recording pauses while the page is hidden. Returns the
/// length of the pause in milliseconds.
async fn pause_while_hidden(recorder: &MediaRecorder, on_progress: &dyn Fn(f64) -> bool) -> f64 {
    let start_ms = browser::now_ms();
    let _ = recorder.pause();
    // A negative progress is not shown. The call only asks whether the user has cancelled.
    while browser::is_hidden() && on_progress(-1.0) {
        TimeoutFuture::new(200).await;
    }
    let _ = recorder.resume();
    browser::now_ms() - start_ms
}
