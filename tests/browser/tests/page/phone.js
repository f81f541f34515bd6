// Returns what a lesson's screen hides: each node, control or text that is covered or cut off, and a missing main button.
// With `mayScroll`, a picture at its smallest scale and an open panel may need scrolling, and a notice may need closing.
(mayScroll) => {
  const problems = [];
  const isShown = (it) => it.checkVisibility({ visibilityProperty: true }) && !it.closest(".unseen");
  const nameOf = (it) => it.dataset.node ?? (it.ariaLabel || it.textContent.trim().slice(0, 40));
  const card = document.querySelector(".lesson-card");
  const isReading = document.querySelector(".lesson").dataset.pane === "card";

  const parts = `[data-node], .say, .lesson :is(.button, .offer, .task-setting, .lamp button),
    .lesson-card :is(h2, h3, p, li, legend)`;
  for (const part of [...document.querySelectorAll(parts)].filter(isShown)) {
    if (mayScroll && part.closest(".toasts")) continue;
    // The text of a card may scroll, and so may a row of verbs.
    const isFixed = part.closest(".lesson-ways, [type=submit]");
    const scroller = part.closest(".verb-list, .presets") ?? (isReading && !isFixed && card.contains(part) && card);
    if (mayScroll && !card.contains(part)) part.scrollIntoView({ block: "center" });
    const { x, y, width, height } = part.getBoundingClientRect();
    const room = scroller ? scroller.getBoundingClientRect() : null;
    if (width < 2 || height < 2) continue;

    const heights = part.dataset.node ? [y + height / 2] : [y + 3, y + height - 3];
    for (const [px, py] of heights.map((it) => [x + width / 2, it])) {
      if (room && (py <= room.top + 16 || py >= room.bottom - 1 || px <= room.left || px >= room.right)) continue;
      const ignored = mayScroll ? "[data-hit], .toasts, .toasts *" : "[data-hit]";
      const top = document.elementsFromPoint(px, py).find((it) => !it.matches(ignored));
      // A node may have a smaller control of the picture on it.
      if (part.dataset.node && top?.closest("[data-stage]") && !top.dataset.node && top.matches("button")) continue;
      if (!part.contains(top) && !top?.contains(part)) {
        problems.push(`${nameOf(part)} is under ${top ? top.className.baseVal ?? top.className : "the edge"}`);
      } else if (part.dataset.node && top !== part) {
        problems.push(`${nameOf(part)} is cut off`);
      }
    }
  }

  const { scrollWidth, scrollHeight } = document.documentElement;
  if (scrollWidth > innerWidth || scrollHeight > innerHeight + 1) problems.push("the page scrolls");
  if (![...card.querySelectorAll(".lesson-ways .button")].some(isShown)) problems.push("no button leads on");
  return problems;
}
