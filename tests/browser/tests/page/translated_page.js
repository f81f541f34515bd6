// Operates the page without reading its labels, and collects the texts that it shows on the way.
(() => {
  // These quote a protocol's messages, timers and rules, which stay English, in a text that cannot hold markup.
  const QUOTES_PROTOCOL = ".message-spot, .caption[role=status], :is(.slant, .point) > title";
  // A dialog is rendered first, and opened in a later step.
  const UNSETTLED = "#loading, .later[role=status], [aria-busy=true], dialog:not([open])";
  const DIALOGS_IN_MENUS = 9;
  const texts = new Map();
  const all = (selector) => [...document.querySelectorAll(selector)];
  const find = (selector) => all(selector).find((it) => it.checkVisibility() && !it.disabled);
  const describe = (element) => [element.localName, ...element.classList].join(".");

  function record(element, source, text) {
    // A message's contents follow its kind and route. An option cannot mark a `name=value` as code.
    if (element.matches(".part-spot[data-hit]")) text = text?.split(": ")[0];
    if (element.matches(".search-target option")) text = text?.replace(/\w+=\w+/g, "");
    if (!text?.trim() || texts.has(text) || element.closest(QUOTES_PROTOCOL)) return;
    if (element.closest("[lang=en], [translate=no], code, script, style, noscript")) return;
    // The commands in a log and the names of messages are the protocol's own words.
    if (element.closest("[data-part$=entries], [data-part=message] > [paint-order]")) return;
    const parent = element.parentElement.closest("[class]") ?? document.body;
    texts.set(text, `${source} of ${describe(parent)} ${describe(element)}`);
  }

  async function waitUntil(what, isReady) {
    const end = performance.now() + 60_000;
    do {
      if (performance.now() > end) throw new Error(`timed out waiting for ${what}`);
      // After a slow render, Yew leaves the rest of its work to a timer, which can fire after the next frame.
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    } while (!isReady() || all(UNSETTLED).length);
  }

  async function waitFor(selector) {
    await waitUntil(selector, () => find(selector));
    return find(selector);
  }

  async function look(selector = "body") {
    await waitFor(selector);
    for (const element of all("body *")) {
      for (const name of ["aria-label", "title", "placeholder"]) {
        record(element, name, element.getAttribute(name));
      }
      for (const node of element.childNodes) {
        if (node instanceof Text) record(element, "text", node.data);
      }
    }
  }

  async function press(selector) {
    (await waitFor(selector)).click();
    await look();
  }

  async function closeDialog() {
    find("dialog")?.close();
    // The page learns of this through an event, which must not hit the next dialog.
    await waitUntil("the dialog's removal", () => !all("dialog").length);
    await look();
  }

  async function setMenu(button, isOpen) {
    const isSet = () => button.ariaExpanded === String(isOpen);
    if (!isSet()) button.click();
    await waitUntil(`a menu to ${isOpen ? "open" : "close"}`, isSet);
    await look();
  }

  async function lab() {
    await look(".stage text");
    await press(find(".dock .break") ? ".dock .break" : ".transport .play");
  }

  // Chooses every item that is a button, and returns the number of dialogs that opened.
  async function exploreMenu(button) {
    let dialogs = 0;
    for (let index = 0; ; index++) {
      await setMenu(button, true);
      const items = button.parentElement.querySelectorAll("button.item:not(.languages *, .questions *)");
      if (index >= items.length) break;
      if (!items[index].checkVisibility()) continue;
      items[index].click();
      await look();
      if (find("dialog")) dialogs++;
      for (const tab of all("dialog [role=tab]")) {
        tab.click();
        await look();
      }
      await closeDialog();
    }
    await setMenu(button, false);
    return dialogs;
  }

  async function menus() {
    await look(".stage text");
    let dialogs = 0;
    for (const button of all(".menu-anchor > button").filter((it) => it.checkVisibility())) {
      if (button.matches(".bar :not(.picker) > *, .what-if > *")) {
        dialogs += await exploreMenu(button);
      } else {
        await setMenu(button, true);
        await setMenu(button, false);
      }
    }
    if (dialogs < DIALOGS_IN_MENUS) throw new Error(`only ${dialogs} dialogs opened`);
  }

  async function lesson() {
    // The first of these that exists leads on.
    const controls = [
      ".lesson-ways button.main",
      ".lesson-ask [type=submit]",
      ".offer input",
      ".hints button",
      ".lesson-ask > [role=status] + button",
      ".lesson-ways .spread ~ button",
      ".goals-row button",
    ];
    for (let presses = 0; presses < 100 && !find(".ending"); presses++) {
      // On a busy machine, the ending may appear only now.
      await look([...controls, ".ending"].join());
      if (find(".ending")) break;
      const control = find(controls.find(find));
      const startsRun = control.matches(".goals-row *");
      control.click();
      await look(startsRun ? controls[0] : "body");
    }
    await look(".ending");
  }

  async function shift() {
    await press(".pager .main");
    await look("dialog");
    await closeDialog();
    await press(".operation");
    await press("[aria-describedby=operation-details]");
    await press(".shift .play + button");
    await press(".bar > .raised, .pager .row .main");
    if (!find("dialog input")) await press("dialog .main");
    while (find("dialog fieldset:not(:has(:checked))")) {
      await press("dialog fieldset:not(:has(:checked)) label");
    }
    await press("dialog [type=submit]");
    await look(".debrief .reviews");
    await press(".run-summary");
    await look(".shift-replay .shift-track");
  }

  return async (tour) => {
    const error = await { look, lab, menus, lesson, shift }[tour]().catch(String);
    return [[...texts], error ?? null];
  };
})();
