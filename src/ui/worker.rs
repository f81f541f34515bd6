//! The program's entry point inside a Web Worker. The worker loads the same chunks as the page, so the chunks come from
//! the browser's cache.

use gloo_events::EventListener;
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

use faultline_sim::language::{self, Catalogue};
use faultline_translation::unpack;

use crate::chunk::{AnyChunk, Chunk};
use crate::fault_search::FAULT_SEARCH;
use crate::jobs::{TaskFn, TaskKind};
use crate::labs;
use crate::lesson::{GRADE, LESSON};
use crate::seeds::SEEDS;

/// The task kinds, indexed by their numbers in requests.
const TASK_KINDS: [TaskKind; 5] = [
    TaskKind::Search,
    TaskKind::DesignSearch,
    TaskKind::Seeds,
    TaskKind::Lesson,
    TaskKind::Grading,
];

async fn load_task_fn(handler: TaskKind) -> Option<TaskFn> {
    Some(match handler {
        TaskKind::Search => ensure_loaded(&FAULT_SEARCH).await?.run_task,
        TaskKind::DesignSearch => ensure_loaded(&FAULT_SEARCH).await?.run_design_task,
        TaskKind::Seeds => ensure_loaded(&SEEDS).await?.run_task,
        TaskKind::Lesson => ensure_loaded(&LESSON).await?.run_task,
        TaskKind::Grading => ensure_loaded(&GRADE).await?.run_task,
    })
}

async fn ensure_loaded<T: Copy + Send + Sync>(chunk: &'static Chunk<T>) -> Option<T> {
    (chunk.is_loaded() || chunk.fetch().await).then(|| chunk.get())
}

/// Answers each request `[ticket, handler, labs, task]` with `[ticket, output]`. A string is the page's catalogue.
pub fn serve() {
    let scope = || js_sys::global().unchecked_into::<DedicatedWorkerGlobalScope>();
    let listener = EventListener::new(&scope(), "message", move |event| {
        let data = event.unchecked_ref::<MessageEvent>().data();
        if let Some(packed) = data.as_string() {
            return language::set(unpack(&packed).map(Catalogue::leak));
        }

        let request = Array::from(&data);
        spawn_local(async move {
            let output = run_request(&request).await.map_or(JsValue::NULL, JsValue::from);
            scope()
                .post_message(&Array::of2(&request.get(0), &output))
                .expect("a number and a string can be sent");
        });
    });
    listener.forget();
}

async fn run_request(request: &Array) -> Option<String> {
    let answer = load_task_fn(*TASK_KINDS.get(request.get(1).as_f64()? as usize)?).await?;
    for lab in request.get(2).as_string()?.split_whitespace() {
        ensure_loaded(labs::find(lab)?).await?;
    }
    answer(&request.get(3).as_string()?)
}
