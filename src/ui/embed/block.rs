//! The page of a code block: a small figure, the block's error, or a redirection to the ordinary frame that shows it.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::{Html, html};

use faultline_controller::Shared;
use faultline_course::block::{Block, BlockKind};
use faultline_course::figure::Figure;
use faultline_kit::Lab;
use faultline_kit::words::capitalized;
use faultline_play::ScriptError;

use super::figure::FigurePage;
use crate::chunk::{AnyChunk, chunk, lazy_view};
use crate::lesson::LESSON;
use crate::{browser, labs};

chunk! {
    /// The chunk for code blocks and figures.
    pub BLOCK: BlockChunk = BlockChunk { render }, in block
}

/// Entry point of the chunk for code blocks.
#[derive(Clone, Copy)]
pub struct BlockChunk {
    /// Renders the block in a URL's query.
    pub render: fn(Vec<(String, String)>) -> Html,
}

fn render(query: Vec<(String, String)>) -> Html {
    let read = Block::from_query(&query).and_then(|block| Ok((block.lab_id()?, block)));
    let (lab, block) = match read {
        Ok((id, block)) => (labs::find(id).expect("the id is from the catalogue"), Rc::new(block)),
        Err(error) => return render_error(&error.to_string()),
    };

    let mut chunks: Vec<&'static dyn AnyChunk> = vec![lab];
    if block.kind == BlockKind::Lesson {
        chunks.push(&LESSON);
        chunks.extend(labs::of_lesson(&block.text).into_iter().map(|lab| lab as &dyn AnyChunk));
    }
    lazy_view(chunks, move || open(&block, lab.get()).unwrap_or_else(|why| render_error(&why)))
}

fn open(block: &Rc<Block>, lab: &'static Lab) -> Result<Html, String> {
    let describe = |error: ScriptError| error.to_string();
    if block.is_figure() {
        let figure = Shared::new(RefCell::new(Some(Figure::new(block, lab).map_err(describe)?)));
        // The key replaces the figure when the URL changes.
        return Ok(html! { <FigurePage key={browser::hash()} block={block.clone()} {figure} /> });
    }

    if block.kind == BlockKind::Lesson {
        (LESSON.get().load_custom)(&block.text)?;
    } else if block.has_script() {
        block.script(lab).map_err(describe)?;
    }

    let url = format!("#{}", block.route().map_err(describe)?);
    // Replacing the URL adds nothing to the host page's history. It fails only while the page is closing.
    let _ = browser::window().location().replace(&url);
    Ok(Html::default())
}

/// Renders an error. `assets/frame` passes its text on to the host.
fn render_error(why: &str) -> Html {
    html! { <p class="block-error" role="alert">{ capitalized(why) }</p> }
}
