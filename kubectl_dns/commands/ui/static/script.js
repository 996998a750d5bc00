// Adds copy buttons, and says when the page is out of date. The pages work without it.
"use strict";

const POLL_MILLISECONDS = 5000;

for (const box of document.querySelectorAll(".copy")) {
  const button = Object.assign(document.createElement("button"), { type: "button", textContent: "Copy" });
  button.ariaLive = "polite";
  button.onblur = () => (button.textContent = "Copy");
  button.onclick = () =>
    navigator.clipboard.writeText(box.querySelector("pre").textContent).then(
      () => (button.textContent = "Copied"),
      () => (button.textContent = "Not copied"),
    );
  box.append(button);
}

// Back and Forward can bring a page out of the browser's memory, with a state and buttons that are no longer true.
addEventListener("pageshow", (event) => event.persisted && location.reload());

// The content is never replaced, so nothing moves the focus or changes a list that is about to be confirmed.
async function watch(age, news) {
  let readAt = Date.now() - age.textContent * 1000;
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLISECONDS));
    if (document.hidden) continue;
    const status = await fetch("status")
      .then((response) => response.json())
      .catch(() => ({ problem: "The console has stopped, so this page may be out of date." }));
    const isCurrent = status.version === age.dataset.version;
    if (isCurrent) readAt = Date.now() - status.age * 1000;
    age.textContent = Math.round((Date.now() - readAt) / 1000);
    const text = status.problem ?? (isCurrent ? "" : "Something has changed.");
    if (news.textContent !== text) news.textContent = text;
  }
}

if (document.getElementById("age")) watch(document.getElementById("age"), document.getElementById("news"));
