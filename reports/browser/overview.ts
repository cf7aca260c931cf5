/** Reruns a scenario of the overview in a worker when one of its controls changes. */

import { onAddressChange } from "./address.ts";
import { getById, readJson, selectAll } from "./dom.ts";
import { readAddress, updateLinks, writeAddress } from "./overview-address.ts";
import { markChanges } from "./overview-changes.ts";
import { createWorkerClient, type WorkerClient } from "./playground-worker-client.ts";

/** The values of the controls that differ from the page's own run, as a query string. */
type Selection = string;

interface RerunRequest {
  readonly id: string;
  readonly source: unknown;
  readonly values: Readonly<Record<string, string>>;
}

let simulator: Promise<WorkerClient<RerunRequest, string>> | undefined;

async function startSimulator() {
  const bytes = Uint8Array.from(atob(getById("simulator").textContent), (it) => it.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  const script = await new Response(stream).blob();
  const client = createWorkerClient<RerunRequest, string>("rerun", script);
  client.start();
  return client;
}

const getSimulator = () => (simulator ??= startSimulator());

/** The sections take turns, because a new worker would lose its compiled code. */
let queue = Promise.resolve();

const findResult = (root: ParentNode) => root.querySelector("[data-part]")!;

/** Returns a function that shows the result of the selected values. */
function enableControls(panel: HTMLElement): () => void {
  const section = panel.closest("section")!;
  const find = (selector: string) => panel.querySelector<HTMLElement>(selector)!;
  const [reset, status, alert] = [find("button"), find("[role=status]"), find("[role=alert]")];
  const inputs = selectAll<HTMLInputElement>("input", panel);
  const source = readJson(`${section.id}-source`);
  const results = new Map<Selection, string>([["", section.innerHTML]]);
  let shown: Selection = "";
  let isRunning = false;

  const readSelection = (): Selection =>
    String(
      new URLSearchParams(
        inputs
          .filter(({ checked, defaultChecked }) => checked && !defaultChecked)
          .map(({ dataset, value }) => [dataset.name!, value]),
      ),
    );

  function select(selection: Selection): void {
    const values = new URLSearchParams(selection);
    const focused = inputs.find((input) => input === document.activeElement);
    for (const input of inputs) {
      const value = values.get(input.dataset.name!);
      input.checked = value === null ? input.defaultChecked : input.value === value;
      if (input.checked && input.name === focused?.name) input.focus({ preventScroll: true });
    }
  }

  function show(selection: Selection): void {
    const { top } = panel.getBoundingClientRect();
    // The worker has escaped all text.
    const template = document.createElement("template");
    template.innerHTML = results.get(selection)!;
    markChanges(section, template.content);
    findResult(section).replaceWith(findResult(template.content));
    shown = selection;
    section.toggleAttribute("data-changed", selection !== "");
    // The controls stay under the pointer, even if text above them has changed.
    scrollBy(0, panel.getBoundingClientRect().top - top);
  }

  function update(error = ""): void {
    const selection = readSelection();
    const isReady = results.has(selection);
    if (isReady && selection !== shown) show(selection);
    updateLinks();
    section.toggleAttribute("data-running", !isReady);
    reset.hidden = selection === "";
    alert.textContent = error;
    const answer = selectAll(".lesson p, .result p, .case-note", section).map(
      (line) => line.textContent,
    );
    status.textContent = error ? "" : isReady ? answer.join(" ") : "Simulating…";
    if (!isReady) queue = queue.then(rerun);
  }

  /** Runs the latest selection, so that quick changes do not wait for the ones in between. */
  async function rerun(): Promise<void> {
    const selection = readSelection();
    if (results.has(selection)) return;
    const values = Object.fromEntries(new URLSearchParams(selection));
    isRunning = true;
    const reply = await getSimulator()
      .then((client) => client.run({ id: section.id, source, values }))
      .catch((error) => ({ error: `the simulator could not start: ${error}` }));
    isRunning = false;
    if (reply === undefined) return;
    if (reply.error === undefined) results.set(selection, reply.value);
    if (selection !== readSelection()) return;
    if (reply.error === undefined) return update();
    select(shown);
    writeAddress(section.id);
    const settings = Object.entries(values).map((entry) => entry.join("="));
    update(`Cannot run ${settings.join(", ")}: ${reply.error}`);
  }

  panel.addEventListener("change", () => {
    update();
    writeAddress(section.id);
  });
  // `rerun` reports a failure to start.
  for (const type of ["pointerenter", "focusin"])
    panel.addEventListener(type, () => void getSimulator().catch(() => {}));
  reset.addEventListener("click", () => {
    if (isRunning) void getSimulator().then((client) => client.cancel());
    inputs[0]!.focus({ preventScroll: true });
    select("");
    update();
    writeAddress(section.id);
  });
  panel.hidden = false;
  return () => {
    if (readSelection() !== shown || section.hasAttribute("data-running")) update();
  };
}

if ("DecompressionStream" in window) {
  const updates = selectAll(".try").map(enableControls);
  const followAddress = () => {
    readAddress();
    updateLinks();
    for (const update of updates) update();
  };
  onAddressChange(followAddress);
  followAddress();
}
