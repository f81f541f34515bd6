//! The Web Workers of a runner. Tasks and outputs cross to them as JSON.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Array;
use wasm_bindgen::JsCast;
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};
use yew::prelude::Callback;

use super::TaskKind;
use crate::browser;

/// The workers' script, next to the program.
const WORKER_SCRIPT: &str = "jobs.js";
/// Maximum number of workers. Each has its own copy of the program's memory.
const WORKERS_MAX: usize = 16;
/// Maximum number of tasks per worker: one running and one queued, so that it does not idle while the page renders.
const TASKS_PER_WORKER: usize = 2;

/// Identifies a task that was sent.
pub type Ticket = u32;

pub struct Pool {
    /// The script's URL.
    url: String,
    size: usize,
    workers: Vec<PoolWorker>,
    last_ticket: Ticket,
    inbox: Rc<Inbox>,
}

struct Inbox {
    /// The output of each finished task, or `None` if the worker could not load or read it.
    replies: RefCell<Vec<(Ticket, Option<String>)>>,
    has_failed: Cell<bool>,
    wake: Callback<()>,
}

struct PoolWorker {
    worker: Worker,
    /// Tickets of this worker's unfinished tasks.
    tickets: Vec<Ticket>,
    _listeners: [EventListener; 2],
}

impl Drop for PoolWorker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

impl Pool {
    pub fn new(wake: Callback<()>) -> Pool {
        let (window, url) = (browser::window(), browser::build_file_url(WORKER_SCRIPT));
        // The single-file build has no worker script, and a sandboxed frame may not start a worker from its own site.
        let has_failed = Cell::new(url == WORKER_SCRIPT || window.origin() == "null");
        let size = (window.navigator().hardware_concurrency() as usize).clamp(1, WORKERS_MAX);
        let inbox = Rc::new(Inbox { replies: RefCell::default(), has_failed, wake });
        Pool { url, size, workers: Vec::new(), last_ticket: 0, inbox }
    }

    /// Returns the maximum number of workers.
    pub fn size(&self) -> usize {
        self.size
    }

    /// Returns whether workers cannot be used.
    pub fn has_failed(&self) -> bool {
        self.inbox.has_failed.get()
    }

    /// Stops using workers.
    pub fn fail(&mut self) {
        self.inbox.has_failed.set(true);
        self.workers.clear();
    }

    /// Returns whether a task can be sent now.
    pub fn has_capacity(&self) -> bool {
        let tasks: usize = self.workers.iter().map(|member| member.tickets.len()).sum();
        !self.has_failed() && tasks < self.size * TASKS_PER_WORKER
    }

    /// Sends a task to the least busy worker, or to a new one. If that is impossible, the pool has failed.
    pub fn send(&mut self, handler: TaskKind, labs: &[&str], task: &str) -> Ticket {
        self.last_ticket += 1;
        if self.workers.len() < self.size
            && self.workers.iter().all(|member| !member.tickets.is_empty())
        {
            self.workers.extend(self.start_worker());
        }
        let request = Array::of4(
            &self.last_ticket.into(),
            &(handler as u8).into(),
            &labs.join(" ").into(),
            &task.into(),
        );
        match self.workers.iter_mut().min_by_key(|member| member.tickets.len()) {
            Some(member) if member.worker.post_message(&request).is_ok() => {
                member.tickets.push(self.last_ticket)
            }
            _ => self.fail(),
        }
        self.last_ticket
    }

    pub fn take_replies(&mut self) -> Vec<(Ticket, Option<String>)> {
        let replies = self.inbox.replies.take();
        for member in &mut self.workers {
            member.tickets.retain(|ticket| replies.iter().all(|(answered, _)| answered != ticket));
        }
        if self.has_failed() {
            self.workers.clear();
        }
        replies
    }

    /// Cancels all tasks. Idle workers are kept for the next job.
    pub fn stop_busy_workers(&mut self) {
        self.take_replies();
        self.workers.retain(|member| member.tickets.is_empty());
    }

    fn start_worker(&self) -> Option<PoolWorker> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options(&self.url, &options).ok()?;
        let inbox = self.inbox.clone();
        let on_message = EventListener::new(&worker, "message", move |event| {
            let reply = Array::from(&event.unchecked_ref::<MessageEvent>().data());
            let ticket = reply.get(0).as_f64().unwrap_or_default() as Ticket;
            inbox.replies.borrow_mut().push((ticket, reply.get(1).as_string()));
            inbox.wake.emit(());
        });
        let (inbox, cancelable) =
            (self.inbox.clone(), EventListenerOptions::enable_prevent_default());
        let on_error =
            EventListener::new_with_options(&worker, "error", cancelable, move |event| {
                // Otherwise the browser reports it as an error of the page.
                event.prevent_default();
                inbox.has_failed.set(true);
                inbox.wake.emit(());
            });
        Some(PoolWorker { worker, tickets: Vec::new(), _listeners: [on_message, on_error] })
    }
}
