//! Records a video with the browser's `MediaRecorder`.

use super::{Film, FilmError, NO_ROOM, Plan, VIDEO_RATE, impossible};
use crate::export::film::shot_at;
use crate::web::dom::browser;
use crate::web::tools::export::hidden_canvas::HiddenCanvas;
use draw::sheet::Sheet;
use draw::webm;
use gloo_events::EventListener;
use gloo_timers::future::TimeoutFuture;
use sim::Micros;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, BlobEvent, MediaRecorder, MediaRecorderOptions};

/// Bits per second for a video of thin lines and small text that changes little.
pub fn video_bits(width: u32, height: u32) -> u64 {
    (u64::from(width) * u64::from(height) * 5).clamp(1_000_000, 8_000_000)
}

/// The MIME type and file extension of a video format that this browser can record.
pub fn video_kind() -> Option<(&'static str, &'static str)> {
    // In browsers without `MediaRecorder`, any use of it would throw.
    let there = |name: &str| {
        js_sys::Reflect::get(&js_sys::global(), &name.into()).is_ok_and(|it| it.is_function())
    };
    if !there("MediaRecorder") {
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
pub async fn record(mut plan: Plan, wanted: &dyn Fn(f64) -> bool) -> Result<Film, FilmError> {
    const NO_RECORDER: &str = "This browser could not record a video. Choose a GIF instead.";
    let (kind, ending) = video_kind().ok_or_else(|| impossible(NO_RECORDER))?;
    let canvas = HiddenCanvas::new(plan.size.0, plan.size.1).ok_or_else(|| impossible(NO_ROOM))?;
    let stream = canvas.canvas.capture_stream_with_frame_request_rate(VIDEO_RATE as f64);
    let stream = stream.map_err(|_| impossible(NO_RECORDER))?;
    let options = MediaRecorderOptions::new();
    options.set_mime_type(kind);
    options.set_video_bits_per_second(video_bits(plan.size.0, plan.size.1) as u32);
    let recorder =
        MediaRecorder::new_with_media_stream_and_media_recorder_options(&stream, &options);
    let recorder = recorder.map_err(|_| impossible(NO_RECORDER))?;
    let pieces = Rc::new(RefCell::new(js_sys::Array::new()));
    let stopped = Rc::new(std::cell::Cell::new(false));
    let received = pieces.clone();
    let ended = stopped.clone();
    let _data = EventListener::new(&recorder, "dataavailable", move |event| {
        if let Some(blob) = event.dyn_ref::<BlobEvent>().and_then(|event| event.data()) {
            received.borrow().push(&blob);
        }
    });
    let _stop = EventListener::new(&recorder, "stop", move |_| ended.set(true));
    recorder.start_with_time_slice(1_000).map_err(|_| impossible(NO_RECORDER))?;
    let mut begun = browser::now_ms();
    let mut shown = None;
    let mut pictures = 0;
    let mut paper = Sheet::default();
    let length = plan.length as f64 / 1e3;
    let cancelled = loop {
        if browser::is_hidden() {
            // Browsers throttle background tabs, so recording pauses while the page is hidden.
            let from = browser::now_ms();
            let _ = recorder.pause();
            while browser::is_hidden() && wanted(-1.0) {
                TimeoutFuture::new(200).await;
            }
            let _ = recorder.resume();
            begun += browser::now_ms() - from;
        }
        let passed = browser::now_ms() - begun;
        let at = shot_at(&plan.shots, (passed.max(0.0) * 1e3) as Micros);
        if let Some(shot) = at.filter(|_| at != shown).and_then(|i| plan.shots.get(i)).copied() {
            paper = plan.runs.sheet(shot, &plan.wish);
            shown = at;
            pictures += 1;
        }
        // A recorder gets a frame only when the canvas is painted. So the picture is painted again,
        // even if it is the same.
        canvas.draw(&paper, plan.order.theme);
        if !wanted((passed / length).min(1.0)) {
            break true;
        }
        if passed >= length {
            break false;
        }
        TimeoutFuture::new(28).await;
    };
    let _ = recorder.stop();
    // The last data arrives after the recorder has stopped. If that takes too long, the film ends
    // without this data.
    let since = browser::now_ms();
    while !stopped.get() && browser::now_ms() - since < 5_000.0 {
        TimeoutFuture::new(10).await;
    }
    if cancelled {
        return Err(FilmError::Cancelled);
    }
    let options = web_sys::BlobPropertyBag::new();
    options.set_type(kind.split(';').next().unwrap_or(kind));
    let all: JsValue = pieces.borrow().clone().into();
    let blob = Blob::new_with_blob_sequence_and_options(&all, &options)
        .map_err(|_| impossible(NO_RECORDER))?;
    let blob = with_duration(blob, length, &options).await;
    if blob.size() < 1.0 {
        return Err(impossible(NO_RECORDER));
    }
    Ok(Film { blob, ending, pictures })
}
