// Part of `cargo xtask serve` only: reloads the page after a rebuild, and shows the state of that build.

/**
 * The content of `status.json`.
 * @typedef {{ build: string, state: "ready" | "building" | "failed" }} Status
 */

const POLL_MS = 500;

const MESSAGES = {
  ready: "",
  building: "Rebuilding…",
  failed: "The build failed: see the terminal. This is the last page that built.",
};

const ownBuild = new URL(import.meta.url).searchParams.get("build");

const banner = document.createElement("p");
banner.role = "status";
banner.style.cssText =
  "position:fixed;z-index:1000;left:12px;bottom:12px;padding:8px 12px;border-radius:6px;color:#fff;pointer-events:none";

/** @param {Status} status */
function show({ build, state }) {
  if (build !== ownBuild) {
    location.reload();
  } else if (state === "ready") {
    banner.remove();
  } else if (banner.textContent !== MESSAGES[state] || !banner.isConnected) {
    banner.textContent = MESSAGES[state];
    banner.style.background = state === "failed" ? "#b3261e" : "#333";
    document.body.append(banner);
  }
}

async function poll() {
  try {
    const response = await fetch(new URL("status.json", import.meta.url));
    show(await response.json());
  } catch {
    // The server is stopped, or is replacing the page: try again.
  }
  setTimeout(poll, POLL_MS);
}

poll();
