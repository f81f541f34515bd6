//! Code splitting: parts of the program that are downloaded on demand.
//!
//! With the `split` feature, `cargo xtask build` creates a separate file for each `chunk!`, with all the code and data
//! that are reachable only from that chunk. Without that feature, the program is one file and every chunk loads
//! immediately.
//!
//! Wrap a view that needs chunks in [`lazy_view`], which shows a loading indicator or a download error.

use std::future::Future;
use std::pin::Pin;
use std::rc::Rc;
use std::sync::OnceLock;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::{Callback, Component, Context, Html, MouseEvent, Properties, html};

use faultline_sim::{msg, tr};

use super::{browser, focus};

/// A lazily loaded part of the program. Once loaded, it provides a `T`, such as a table of functions.
pub struct Chunk<T: 'static> {
    value: OnceLock<T>,
    fetch: fn() -> FetchFuture<Option<T>>,
}

/// A download in progress. A failed download leaves no state behind, so it can be retried.
pub type FetchFuture<T> = Pin<Box<dyn Future<Output = T>>>;

impl<T: Copy> Chunk<T> {
    pub const fn new(fetch: fn() -> FetchFuture<Option<T>>) -> Chunk<T> {
        Chunk { value: OnceLock::new(), fetch }
    }

    /// Returns the chunk's value.
    ///
    /// # Panics
    ///
    /// Panics if the chunk has not loaded. Call this inside a [`lazy_view`] that lists the chunk.
    pub fn get(&self) -> T {
        *self.value.get().expect("a chunk is only used after it has loaded")
    }
}

/// Error message for an action whose chunk failed to load.
pub const LOAD_ERROR_MESSAGE: &str = msg!("a part of the page could not be fetched: try again");

/// Selector of the field to focus once a dialog's content has loaded.
pub const AUTOFOCUS_SELECTOR: &str = "dialog[open] [autofocus]";

/// A chunk with its value type erased.
pub trait AnyChunk: Sync {
    /// Returns whether the chunk has loaded.
    fn is_loaded(&self) -> bool;

    /// Downloads the chunk. Resolves to `false` on failure.
    fn fetch(&'static self) -> FetchFuture<bool>;
}

impl<T: Copy + Send + Sync> AnyChunk for Chunk<T> {
    fn is_loaded(&self) -> bool {
        self.value.get().is_some()
    }

    fn fetch(&'static self) -> FetchFuture<bool> {
        let fetching = (self.fetch)();
        Box::pin(
            async move { fetching.await.map(|value| self.value.get_or_init(|| value)).is_some() },
        )
    }
}

/// Declares a chunk: `chunk!(NAME: TYPE = VALUE, in FILE)`. Code and data that are reachable only from `VALUE` go into
/// `FILE.wasm`.
macro_rules! chunk {
    ($(#[$doc:meta])* $visible:vis $name:ident: $type:ty = $value:expr, in $file:ident) => {
        $(#[$doc])*
        $visible static $name: $crate::chunk::Chunk<$type> = $crate::chunk::Chunk::new(
            $crate::fetch!($type = $value, in $file)
        );
    };
}

/// Expands to the function that downloads the value of a chunk.
#[cfg(feature = "split")]
#[doc(hidden)]
#[macro_export]
macro_rules! fetch {
    ($type:ty = $value:expr, in $file:ident) => {{
        #[$crate::chunk::splitter::wasm_split($file, fallible, wasm_split_path = $crate::chunk::splitter)]
        fn value() -> Result<$type, $crate::chunk::splitter::SplitLoaderError> {
            Ok($value)
        }
        || Box::pin(async { value().await.ok() })
    }};
}

/// Expands to a function that returns the value of a chunk at once.
#[cfg(not(feature = "split"))]
#[doc(hidden)]
#[macro_export]
macro_rules! fetch {
    ($type:ty = $value:expr, in $file:ident) => {
        || Box::pin(async { Some::<$type>($value) })
    };
}

pub(super) use chunk;
#[cfg(feature = "split")]
pub use wasm_split_helpers as splitter;

/// Loading state of the chunks that a [`lazy_view`] needs.
#[derive(Clone, Copy, PartialEq)]
enum LoadState {
    Loaded,
    Loading,
    Failed,
}

#[derive(Properties)]
struct LazyViewProps {
    chunks: Vec<&'static dyn AnyChunk>,
    render: Rc<dyn Fn() -> Html>,
}

/// These properties never compare equal, because the closure may render something different each time.
impl PartialEq for LazyViewProps {
    fn eq(&self, _other: &LazyViewProps) -> bool {
        false
    }
}

/// The component behind [`lazy_view`].
struct LazyView {
    state: LoadState,
    /// Id of the latest request, used to ignore the results of earlier requests.
    request_id: u32,
    /// Whether the next render is the first since the chunks loaded.
    just_loaded: bool,
}

enum LazyViewMsg {
    /// A download has finished: the request's id, and whether it succeeded.
    FetchFinished(u32, bool),
    Retry,
}

impl Component for LazyView {
    type Message = LazyViewMsg;
    type Properties = LazyViewProps;

    fn create(ctx: &Context<LazyView>) -> LazyView {
        let mut view = LazyView { state: LoadState::Loaded, request_id: 0, just_loaded: false };
        view.fetch_missing(ctx);
        view
    }

    fn changed(&mut self, ctx: &Context<LazyView>, _old: &LazyViewProps) -> bool {
        self.fetch_missing(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<LazyView>, msg: LazyViewMsg) -> bool {
        match msg {
            LazyViewMsg::FetchFinished(request_id, succeeded) => {
                let current = request_id == self.request_id && self.state == LoadState::Loading;
                let all = ctx.props().chunks.iter().all(|part| part.is_loaded());
                self.state = match (current, succeeded) {
                    (false, _) => return false,
                    (true, false) => LoadState::Failed,
                    (true, true) if all => LoadState::Loaded,
                    (true, true) => return false,
                };
                self.just_loaded = self.state == LoadState::Loaded;
            }
            LazyViewMsg::Retry => self.fetch_missing(ctx),
        }
        true
    }

    fn rendered(&mut self, _ctx: &Context<LazyView>, _first: bool) {
        // The dialog opened before its fields had loaded, so the browser focused another element. Focus the intended
        // field now.
        if std::mem::take(&mut self.just_loaded) && !browser::is_typing() {
            focus::offer(AUTOFOCUS_SELECTOR);
        }
        focus::settle();
    }

    fn view(&self, ctx: &Context<LazyView>) -> Html {
        match self.state {
            LoadState::Loaded => (ctx.props().render)(),
            LoadState::Loading => loading_view(),
            LoadState::Failed => {
                let onclick = ctx.link().callback(|_: MouseEvent| LazyViewMsg::Retry);
                load_error_view(onclick)
            }
        }
    }
}

impl LazyView {
    /// Starts downloading the chunks that have not loaded yet.
    fn fetch_missing(&mut self, ctx: &Context<LazyView>) {
        self.request_id += 1;
        self.state = LoadState::Loaded;
        for part in ctx.props().chunks.iter().filter(|part| !part.is_loaded()) {
            self.state = LoadState::Loading;
            let link = ctx.link().clone();
            let request_id = self.request_id;
            let fetching = part.fetch();
            spawn_local(async move {
                let succeeded = fetching.await;
                link.send_message(LazyViewMsg::FetchFinished(request_id, succeeded));
            });
        }
    }
}

pub fn loading_view() -> Html {
    html! {
        <div class="later" role="status"><p>{ tr!("Loading…") }</p><div class="later-bar" aria-hidden="true" /></div>
    }
}

fn load_error_view(on_retry: Callback<MouseEvent>) -> Html {
    html! {
        <div class="later" role="alert">
            <h2>{ tr!("This part could not be fetched") }</h2>
            <p>
                { tr!("The connection may be down. If trying again does not help, the site may have been updated: reload the page.") }
            </p>
            <p><button type="button" class="button main" onclick={on_retry}>{ tr!("Try again") }</button></p>
        </div>
    }
}

/// Returns a view that downloads `chunks` when first shown, and calls `render` once they have loaded.
pub fn lazy_view(chunks: Vec<&'static dyn AnyChunk>, render: impl Fn() -> Html + 'static) -> Html {
    let render: Rc<dyn Fn() -> Html> = Rc::new(render);
    html! { <LazyView {chunks} {render} /> }
}

/// Renders a view from a single chunk: `renderer` selects the chunk's render function, which is called with `argument`.
pub fn lazy_render<C: Copy + Send + Sync, T: Clone + 'static>(
    chunk: &'static Chunk<C>,
    renderer: fn(C) -> fn(T) -> Html,
    argument: T,
) -> Html {
    lazy_view(vec![chunk], move || renderer(chunk.get())(argument.clone()))
}
