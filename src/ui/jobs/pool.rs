//! A pool of Web Workers. Tasks and their outputs are exchanged with the workers as JSON.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Array;
use wasm_bindgen::JsCast;
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};
use yew::prelude::Callback;

use super::TaskKind;
use crate::{browser, language};

/// File name of the workers' script, which is in the same folder as the Wasm program.
const WORKER_SCRIPT: &str = "jobs.js";
/// Maximum number of workers. Each has its own copy of the program's memory.
const WORKERS_MAX: usize = 16;
/// Maximum number of tasks per worker: one running and one queued, so that the worker does not idle while the page
/// renders.
const TASKS_PER_WORKER: usize = 2;

/// Identifies a task that was sent to a worker.
pub type TaskId = u32;

pub struct WorkerPool {
    /// URL of the workers' script.
    script_url: String,
    max_workers: usize,
    workers: Vec<PoolWorker>,
    last_task_id: TaskId,
    inbox: Rc<Inbox>,
}

struct Inbox {
    /// The id and the output of each finished task. The output is `None` if the worker could not load the task's code
    /// or parse the task.
    replies: RefCell<Vec<(TaskId, Option<String>)>>,
    has_failed: Cell<bool>,
    on_wake: Callback<()>,
}

struct PoolWorker {
    worker: Worker,
    /// Ids of this worker's unfinished tasks.
    pending_task_ids: Vec<TaskId>,
    _listeners: [EventListener; 2],
}

impl Drop for PoolWorker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

impl WorkerPool {
    pub fn new(wake: Callback<()>) -> WorkerPool {
        let window = browser::window();
        let url = browser::build_file_url(WORKER_SCRIPT);
        // The single-file build has no worker script, and a sandboxed frame may not start a worker from its own site.
        let has_failed = Cell::new(url == WORKER_SCRIPT || window.origin() == "null");
        let max_workers =
            (window.navigator().hardware_concurrency() as usize).clamp(1, WORKERS_MAX);
        let inbox = Rc::new(Inbox { replies: RefCell::default(), has_failed, on_wake: wake });
        WorkerPool { script_url: url, max_workers, workers: Vec::new(), last_task_id: 0, inbox }
    }

    /// Returns the maximum number of workers.
    pub fn max_workers(&self) -> usize {
        self.max_workers
    }

    /// Returns whether workers cannot be used.
    pub fn has_failed(&self) -> bool {
        self.inbox.has_failed.get()
    }

    /// Stops using workers.
    pub fn mark_failed(&mut self) {
        self.inbox.has_failed.set(true);
        self.workers.clear();
    }

    /// Returns whether a task can be sent now.
    pub fn has_capacity(&self) -> bool {
        let tasks: usize = self.workers.iter().map(|member| member.pending_task_ids.len()).sum();
        !self.has_failed() && tasks < self.max_workers * TASKS_PER_WORKER
    }

    /// Sends a task to the least busy worker, or to a new worker. Marks the pool as failed if the task cannot be sent.
    pub fn send(&mut self, handler: TaskKind, labs: &[&str], task: &str) -> TaskId {
        self.last_task_id += 1;
        if self.workers.len() < self.max_workers
            && self.workers.iter().all(|member| !member.pending_task_ids.is_empty())
        {
            self.workers.extend(self.start_worker());
        }

        let request = Array::of4(
            &self.last_task_id.into(),
            &(handler as u8).into(),
            &labs.join(" ").into(),
            &task.into(),
        );

        match self.workers.iter_mut().min_by_key(|member| member.pending_task_ids.len()) {
            Some(member) if member.worker.post_message(&request).is_ok() => {
                member.pending_task_ids.push(self.last_task_id)
            }
            _ => self.mark_failed(),
        }
        self.last_task_id
    }

    pub fn take_replies(&mut self) -> Vec<(TaskId, Option<String>)> {
        let replies = self.inbox.replies.take();
        for member in &mut self.workers {
            member
                .pending_task_ids
                .retain(|ticket| replies.iter().all(|(answered, _)| answered != ticket));
        }

        if self.has_failed() {
            self.workers.clear();
        }
        replies
    }

    /// Cancels all tasks. Idle workers are kept for the next job.
    pub fn stop_busy_workers(&mut self) {
        self.take_replies();
        self.workers.retain(|member| member.pending_task_ids.is_empty());
    }

    fn start_worker(&self) -> Option<PoolWorker> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options(&self.script_url, &options).ok()?;
        if let Some(packed) = language::packed_catalogue() {
            worker.post_message(&packed.into()).ok()?;
        }

        let inbox = self.inbox.clone();
        let on_message = EventListener::new(&worker, "message", move |event| {
            let reply = Array::from(&event.unchecked_ref::<MessageEvent>().data());
            let ticket = reply.get(0).as_f64().unwrap_or_default() as TaskId;
            inbox.replies.borrow_mut().push((ticket, reply.get(1).as_string()));
            inbox.on_wake.emit(());
        });

        let inbox = self.inbox.clone();
        let cancelable = EventListenerOptions::enable_prevent_default();
        let on_error =
            EventListener::new_with_options(&worker, "error", cancelable, move |event| {
                // Prevent the browser from also reporting the worker's error as an error of the page.
                event.prevent_default();
                inbox.has_failed.set(true);
                inbox.on_wake.emit(());
            });

        Some(PoolWorker {
            worker,
            pending_task_ids: Vec::new(),
            _listeners: [on_message, on_error],
        })
    }
}
