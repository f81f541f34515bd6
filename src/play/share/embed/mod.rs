//! Embedding Faultline in another page: URL options, the message protocol and embed snippets.
//!
//! ```text
//! #/embed/lab/raft?seed=42&f=k1@1000~r1@2500&ui=min&actions=kill,cut&theme=light
//! ```

pub mod generators;
pub mod goals;
pub mod messages;
pub mod options;
pub mod snippets;

pub use goals::goals;
pub use messages::{FrameRequest, Notice, Public};
pub use options::{Embed, Keys, Motion, ParsedOptions, Theme, Ui};
pub use snippets::{Frame, SNIPPETS, Snippet};
