//! Layout and SVG, without a browser. See [`faultline_draw`].

pub use faultline_draw::*;
#[doc(hidden)]
pub use faultline_draw::{
    ActionField as ActField, ArrowEnd as SlantEnd, BarFill as Ink, ChartLabel as Words,
    DataMiniature as Newest, DensityBin as Heap, Direction as Toward, MessageArrow as Slant,
    RingLink as Tie, SingleMessage as Single, VerticalLine as Upright, action_fields as act_fields,
    action_text as act_words, count_call_results as passages, describe_panel as chart_name,
    loss_label_and_fraction as loss_at, message_path as way, short_badge as in_brief,
};

/// Layout and painting of a lab's stage. See [`faultline_draw::stage`].
pub mod stage {
    pub use faultline_draw::stage::*;
    #[doc(hidden)]
    pub use faultline_draw::stage::{
        ClickAction as Touch, Headline as Saying, MarkShape as Ink, PartKind as What,
        PictureScale as Grain, Priority as Weight, StepArrow as Way, SuggestedAction as Act,
        TimelineInterval as Stretch, TimelineMarker as Post, ZOOM_MIN as SHRINKS_TO,
    };
}

/// The message diagram as a standalone image. See [`faultline_draw::svg`].
pub mod svg {
    pub use faultline_draw::svg::*;
    #[doc(hidden)]
    pub use faultline_draw::svg::{
        DiagramOptions as Sheet, most_informative_window as telling_part,
    };
}

/// Printable worksheets. See [`faultline_draw::worksheet`].
pub mod worksheet {
    #[doc(hidden)]
    pub use faultline_draw::worksheet::Edition as Copy;
    pub use faultline_draw::worksheet::*;
}

/// The image in a link preview. See [`faultline_draw::preview`].
pub mod preview {
    #[doc(hidden)]
    pub use faultline_draw::preview::initial_picture as first;
    pub use faultline_draw::preview::*;
}
