//! Embedding Faultline in another page: code blocks, URL options, the message protocol, embed snippets and course packages.
//!
//! ```text
//! #/embed/lab/raft?seed=42&f=k1@1000~r1@2500&ui=min&actions=kill,cut&theme=light
//! ```

pub mod block;
pub mod figure;
pub mod generators;
pub mod goals;
pub mod messages;
pub mod options;
pub mod package;
pub mod prose;
pub mod snippets;

pub use goals::goals;
pub use messages::{Notice, Public, Request};
pub use options::{Embed, Keys, Motion, ParsedOptions, Theme, Ui};
pub use package::{Package, Task};
pub use snippets::{Frame, SNIPPETS, Snippet};
