// The saved theme, the manual's search field and a chapter's copy button. The figures need only `embed.js`.

try {
  const theme = localStorage.getItem("theme");
  if (theme && theme !== "auto") document.documentElement.dataset.theme = theme;
} catch {
  // Without access to the storage, the system's theme applies.
}

addEventListener("submit", (event) => {
  const form = /** @type {HTMLFormElement} */ (event.target);
  event.preventDefault();
  location.assign(`${form.action}#/?q=${encodeURIComponent(String(new FormData(form).get("q")))}`);
});

addEventListener("DOMContentLoaded", () => {
  const [setup, source, button, status] = ["setup", "markdown", "copy", "copied"].map((id) => document.getElementById(id));
  if (!(setup && source instanceof HTMLTextAreaElement && button && status)) return;
  const site = new URL("../../", location.href).href;
  setup.textContent = (setup.textContent ?? "").replace("https://HOST/", site);
  button.hidden = false;
  button.addEventListener("click", async () => {
    // The copy will be on another site, so its links to the labs and to other chapters must be absolute.
    source.value = source.value.replaceAll("](../../", `](${site}`).replaceAll("](../", `](${site}read/`);
    try {
      await navigator.clipboard.writeText(source.value);
      status.textContent = "Copied.";
    } catch {
      source.select();
      status.textContent = "The browser does not allow copying. The text is selected, so that you can copy it yourself.";
    }
  });
});
