//! The control that saves the whole site for offline use. `assets/offline.js` does the work.

use wasm_bindgen::prelude::*;
use yew::prelude::*;

use faultline_sim::tr;

#[wasm_bindgen]
extern "C" {
    /// Fails where the browser can keep no offline copy.
    #[wasm_bindgen(js_namespace = offlineCopy, catch)]
    fn watch(callback: &JsValue) -> Result<(), JsValue>;
    #[wasm_bindgen(js_namespace = offlineCopy)]
    fn save();
    #[wasm_bindgen(js_namespace = offlineCopy)]
    fn remove();
}

#[component]
pub fn OfflineCopy() -> Html {
    let status = use_state(|| None);
    let set_status = status.setter();
    use_effect_with((), move |()| {
        let callback = Closure::<dyn Fn(String, u32, u32)>::new(move |state, percent, bytes| {
            set_status.set(Some((state, percent, bytes)))
        });
        _ = watch(callback.as_ref());
        move || {
            _ = watch(&JsValue::UNDEFINED);
            drop(callback);
        }
    });

    let Some((state, percent, bytes)) = &*status else { return Html::default() };
    let is_saving = state == "saving";
    let is_saved = state == "saved";
    let megabytes = bytes.div_ceil(1_000_000);
    let message: String = match state.as_str() {
        "saving" => tr!("About {megabytes} MB are being saved. You can use the site meanwhile."),
        "saved" => tr!(
            "Everything is saved. The copy is updated whenever you visit a newer version of the site."
        ).into(),
        "failed" => tr!(
            "The copy is incomplete. Check your connection and your free disk space, and try again."
        ).into(),
        _ => tr!("What you have opened works offline. The whole site is a download of about {megabytes} MB."),
    };

    html! {
        <>
            <h2>{ tr!("Offline use") }</h2>
            <p role="status" data-offline={state.clone()}>{ message }</p>
            <p class="row">
                <button
                    type="button"
                    class="button"
                    aria-disabled={is_saving.to_string()}
                    onclick={move |_| if is_saved { remove() } else { save() }}
                >
                    { if is_saved { tr!("Remove the offline copy") } else { tr!("Save everything for offline use") } }
                </button>
                if is_saving { <progress aria-label={tr!("Offline use")} max="100" value={percent.to_string()} /> }
            </p>
        </>
    }
}
