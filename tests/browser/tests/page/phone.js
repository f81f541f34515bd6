// Returns what a lesson's screen hides: each node, control or text that is covered or cut off, and a missing main button.
() => {
  const problems = [];
  const isShown = (it) => it.checkVisibility({ visibilityProperty: true }) && !it.closest(".unseen");
  const nameOf = (it) => it.dataset.node ?? (it.ariaLabel || it.textContent.trim().slice(0, 40));
  const card = document.querySelector(".lesson-card");

  const parts = `[data-node], .say, .lesson :is(.button, .offer, .task-setting, .lamp button),
    .lesson-card :is(h2, h3, p, li, legend)`;
  for (const part of [...document.querySelectorAll(parts)].filter(isShown)) {
    // A notice takes the place of the top bar, and of nothing else.
    if (part.closest("header.bar") && document.querySelector(".toasts .notice")) continue;
    // The text of a card may scroll, and so may a panel and a row of actions.
    const isFixed = part.closest(".lesson-ways, [type=submit]");
    const scroller = part.closest(".verb-list, .presets, .offers, .panel") ?? (!isFixed && card.contains(part) && card);
    const { x, y, width, height } = part.getBoundingClientRect();
    const room = scroller ? scroller.getBoundingClientRect() : null;
    if (width < 2 || height < 2) continue;

    const heights = part.dataset.node ? [y + height / 2] : [y + 3, y + height - 3];
    for (const [px, py] of heights.map((it) => [x + width / 2, it])) {
      if (room && (py <= room.top + 16 || py >= room.bottom - 1 || px <= room.left || px >= room.right)) continue;
      const top = document.elementsFromPoint(px, py).find((it) => !it.matches("[data-hit]"));
      // A node may have a smaller control of the picture on it.
      if (part.dataset.node && top?.closest("[data-stage]") && !top.dataset.node && top.matches("button")) continue;
      if (!part.contains(top) && !top?.contains(part)) {
        problems.push(`${nameOf(part)} is under ${top ? top.className.baseVal ?? top.className : "the edge"}`);
      } else if (part.dataset.node && top !== part) {
        problems.push(`${nameOf(part)} is cut off`);
      }
    }
  }

  const stage = document.querySelector("[data-pane=stage] .stage");
  if (stage?.matches(".parts-stage:not(.is-whole)")) problems.push("the picture scrolls");

  const { scrollWidth, scrollHeight } = document.documentElement;
  if (scrollWidth > innerWidth || scrollHeight > innerHeight + 1) problems.push("the page scrolls");
  if (![...card.querySelectorAll(".lesson-ways .button")].some(isShown)) problems.push("no button leads on");
  return problems;
}
