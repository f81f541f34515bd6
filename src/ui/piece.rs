//! Pieces of the page that only draw.
//!
//! A [`Piece`] draws what it was given and keeps nothing. It renders again only when it is given
//! something else. All of them are one Yew component: each component of its own would add its whole
//! machinery to the download.

use std::any::Any;
use std::rc::Rc;

use yew::prelude::*;

/// What a piece draws, and how. Compared to know whether to draw it again.
pub trait Piece: PartialEq + 'static {
    fn html(&self) -> Html;
}

/// A piece whose type is no longer known.
trait AnyPiece {
    fn html(&self) -> Html;
    fn is(&self, other: &dyn AnyPiece) -> bool;
    fn as_any(&self) -> &dyn Any;
}

impl<T: Piece> AnyPiece for T {
    fn html(&self) -> Html {
        Piece::html(self)
    }

    fn is(&self, other: &dyn AnyPiece) -> bool {
        other.as_any().downcast_ref::<T>().is_some_and(|other| self == other)
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}

#[derive(Properties)]
struct FrameProps {
    piece: Rc<dyn AnyPiece>,
}

impl PartialEq for FrameProps {
    fn eq(&self, other: &FrameProps) -> bool {
        Rc::ptr_eq(&self.piece, &other.piece) || self.piece.is(other.piece.as_ref())
    }
}

/// The one component that draws every piece.
struct Frame;

impl Component for Frame {
    type Message = ();
    type Properties = FrameProps;

    fn create(_ctx: &Context<Frame>) -> Frame {
        Frame
    }

    fn view(&self, ctx: &Context<Frame>) -> Html {
        ctx.props().piece.html()
    }
}

/// Puts a piece into the page.
pub fn piece(piece: impl Piece) -> Html {
    framed(Rc::new(piece))
}

/// Not generic, so that it is compiled once.
#[inline(never)]
fn framed(piece: Rc<dyn AnyPiece>) -> Html {
    html! { <Frame {piece} /> }
}

/// Puts a piece into a list, where `key` tells it from the others.
pub fn keyed(key: impl ToString, piece: impl Piece) -> Html {
    framed_by_key(key.to_string(), Rc::new(piece))
}

#[inline(never)]
fn framed_by_key(key: String, piece: Rc<dyn AnyPiece>) -> Html {
    html! { <Frame {key} {piece} /> }
}

/// A piece under a line of words that unfolds it. While it is folded, nobody has the trouble to draw it.
/// The words may be said of several things: `of` tells by ear which.
pub fn folded(summary: &'static str, of: &'static str, piece: impl Piece) -> Html {
    html! { <Folded {summary} {of} piece={Rc::new(piece) as Rc<dyn AnyPiece>} /> }
}

struct Folded {
    open: bool,
}

#[derive(Properties)]
struct FoldedProps {
    summary: &'static str,
    of: &'static str,
    piece: Rc<dyn AnyPiece>,
}

impl PartialEq for FoldedProps {
    fn eq(&self, other: &FoldedProps) -> bool {
        self.summary == other.summary && self.of == other.of && self.piece.is(other.piece.as_ref())
    }
}

impl Component for Folded {
    /// It is to be folded, or unfolded.
    type Message = ();
    type Properties = FoldedProps;

    fn create(_ctx: &Context<Folded>) -> Folded {
        Folded { open: false }
    }

    fn changed(&mut self, _ctx: &Context<Folded>, _old: &FoldedProps) -> bool {
        self.open
    }

    fn update(&mut self, _ctx: &Context<Folded>, _msg: ()) -> bool {
        self.open = !self.open;
        true
    }

    fn view(&self, ctx: &Context<Folded>) -> Html {
        let turn = ctx.link().callback(|event: MouseEvent| event.prevent_default());
        let FoldedProps { summary, of, .. } = ctx.props();
        let name = (!of.is_empty()).then(|| format!("{summary}: {of}"));
        html! {
            <details class="as-table" open={self.open}>
                <summary onclick={turn} aria-label={name}>{ *summary }</summary>
                if self.open { { ctx.props().piece.html() } }
            </details>
        }
    }
}
