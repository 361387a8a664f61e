//! `{{#edit FILE}}`: *Edit and run*, whose data come from the package `snippets`.

use anyhow::Result;
use notes::document::{Document, Edits};
use snippets::editable::guest::Guests;
use snippets::editable::{self, Placed, Widget};
use snippets::run_buttons::Buttons;

use super::{buttons, page_judge};
use crate::cache::{Cache, kept};
use crate::read::dialects::literal;

/// The replacement of a directive, or what is wrong with it.
struct Made {
    widget: Widget,
    mistake: Option<String>,
}

kept!(Made { widget, mistake });

/// Replaces each directive by its button, and marks the listings of its files. Each button is kept by itself, so that
/// an edit of the prose bundles nothing.
pub(super) fn edits(
    page: &Document,
    (guests, buttons): (&Guests<'_>, &Buttons<'_>),
    cache: &Cache<'_>,
    hides_solutions: bool,
) -> Result<Edits> {
    let mut edits = Edits::default();
    let mut widgets = Vec::new();
    for (number, Placed { bytes, editor }) in editable::editors(page).into_iter().enumerate() {
        let (name, asked) = (format!("editor {number} of {}", page.name()), format!("{editor:?}"));
        let Made { mut widget, mistake } =
            cache.get(&name, &[&asked, buttons.secrets_hash()], || {
                let opened = |file: &str| cache.depend_on(&[file]);
                let read = editor.and_then(|it| {
                    Ok((it.program(cache.project(), hides_solutions, &opened)?, it))
                });
                Ok(match read {
                    Ok((program, editor)) => {
                        let judge = page_judge::of(&editor, (guests, buttons), &program, cache)?;
                        let widget =
                            editable::widget(&editor, &program, page.name(), buttons, judge)?;
                        let sent: String = widget.files.iter().skip(1).map(|it| &*it.1).collect();
                        let sent = Some(&*sent).filter(|it| !it.is_empty());
                        buttons::depend_on_inputs(cache, &program.joined(), sent);
                        Made { widget, mistake: None }
                    }
                    Err(what) => {
                        let html = format!(
                            "<!-- editor --><p class=\"quiet-note\">{}</p>",
                            literal(&what)
                        );
                        Made { widget: Widget { html, ..Widget::default() }, mistake: Some(what) }
                    }
                })
            })?;
        if let Some(what) = mistake {
            edits.warn(bytes.start, what);
        }
        edits.replace(bytes.clone(), &widget.html);
        edits.files.append(&mut widget.files);
        widgets.push((bytes.start, widget));
    }
    edits.add(editable::mark_listings(page, &widgets));
    Ok(edits)
}
