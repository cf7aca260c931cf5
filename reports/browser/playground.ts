/** Sends the playground's inputs to the simulator in a web worker, shows the result, and keeps the inputs in the URL. */

import { findEnclosing, getById, readJson, selectAll } from "./dom.ts";
import { enableTabs } from "./playground-tabs.ts";
import { createWorkerClient } from "./playground-worker-client.ts";

interface WorkerReply {
  readonly error?: string;
  readonly verdict: string;
  readonly sentence: string;
  readonly fingerprint: string;
  readonly replay: string;
  readonly question: string;
  /** Absent if the scenario's system has no leader lease. */
  readonly lease?: string;
  /** The animation, as HTML. */
  readonly film: string;
}

const scenario = getById<HTMLSelectElement>("scenario");
const seed = getById<HTMLInputElement>("seed");
const leaseSlider = getById<HTMLInputElement>("lease");
const status = getById("said");
const stage = getById("place");
const worker = createWorkerClient<object, WorkerReply>("lab");
const leaseLengths = ["250ms", "500ms", "1s", "2s", "3s", "4s", "6s", "8s"];
/** The zones that the reader has partitioned from the network, with the time in microseconds. */
let partitions: { readonly zone: string; readonly from: number }[] = [];
/** The selected lease length, or an empty string for the scenario's own lease. */
let lease = "";

function readUrl(): void {
  const query = Object.fromEntries(new URLSearchParams(location.hash.slice(1)));
  if ([...scenario.options].some(({ value }) => value === query.scenario))
    scenario.value = query.scenario!;
  if (/^\d{1,15}$/.test(query.seed ?? "")) seed.value = query.seed!;
  lease = leaseLengths.find((length) => length === query.lease) ?? "";
  partitions = (query.cuts ?? "")
    .split(",")
    .filter(Boolean)
    .map((text) => {
      const [zone = "", seconds] = text.split("@");
      return { zone, from: Math.max(0, Math.round(Number(seconds) * 1e6)) || 0 };
    });
}

function simulate(): void {
  const query = new URLSearchParams({ scenario: scenario.value, seed: seed.value });
  if (lease) query.set("lease", lease);
  if (partitions.length > 0)
    query.set("cuts", partitions.map(({ zone, from }) => `${zone}@${from / 1e6}`).join(","));
  if (getById("panel-lab").hidden) query.set("tab", "plan");
  history.replaceState(null, "", `#${query}`);
  document.body.dataset.state = "running";
  status.textContent = "Simulating …";
  void worker
    .run({
      scenario: scenario.value,
      seed: Number(seed.value),
      cuts: partitions,
      ...(lease && { lease }),
    })
    .then(
      (reply) =>
        reply && showReply(reply.error === undefined ? reply.value : (reply as WorkerReply)),
    );
}

function showPartitions(): void {
  const buttons = partitions.map(({ zone, from }, index) => {
    const button = document.createElement("button");
    button.type = "button";
    button.textContent = `zone ${zone} cut off at ${(from / 1e6).toFixed(3)} s ✕`;
    button.title = "Remove this network partition";
    button.addEventListener("click", () => {
      partitions.splice(index, 1);
      simulate();
    });
    return button;
  });
  getById("cuts").replaceChildren(...buttons);
}

function showReply(data: WorkerReply): void {
  showPartitions();
  if (data.error) {
    status.textContent = data.error;
    document.body.dataset.state = "refused";
    return;
  }
  status.textContent = `${data.verdict}: ${data.sentence}`;
  getById("facts").textContent = `fingerprint ${data.fingerprint} · ${data.replay}`;
  getById("question").textContent = data.question;
  getById("lease-part").hidden = data.lease === undefined;
  if (data.lease !== undefined) {
    getById("lease-text").textContent = data.lease;
    leaseSlider.value = String(Math.max(0, leaseLengths.indexOf(data.lease)));
  }
  // Insert the animation, whose text the worker has escaped. Browsers do not run a script that
  // innerHTML inserts, so the player script is added again.
  stage.innerHTML = data.film;
  for (const inert of selectAll("script", stage)) inert.remove();
  const player = document.createElement("script");
  player.textContent = readJson<string>("film-script");
  stage.append(player);
  document.body.dataset.fingerprint = data.fingerprint;
  document.body.dataset.state = "done";
}

stage.addEventListener("click", (event) => {
  const zone = findEnclosing(event, "[data-zone]")?.dataset.zone;
  if (zone === undefined) return;
  const clock = selectAll(".film-stage .film-clock", stage).find(
    (each) => getComputedStyle(each).visibility === "visible",
  )!;
  partitions.push({ zone, from: Math.round(Number.parseFloat(clock.textContent) * 1e6) });
  simulate();
});
leaseSlider.addEventListener("input", () => {
  getById("lease-text").textContent = leaseLengths[leaseSlider.valueAsNumber]!;
});
leaseSlider.addEventListener("change", () => {
  lease = leaseLengths[leaseSlider.valueAsNumber]!;
  simulate();
});
scenario.addEventListener("change", () => {
  partitions = [];
  lease = "";
  simulate();
});
seed.addEventListener("change", simulate);
getById("next").addEventListener("click", () => {
  seed.value = String(Number(seed.value) + 1);
  simulate();
});
getById("share").addEventListener("click", () => {
  const showStatus = (text: string) => (): void => {
    getById("share").textContent = text;
  };
  navigator.clipboard
    ?.writeText(location.href)
    .then(showStatus("Copied"), showStatus("Copy failed"));
});

enableTabs();
readUrl();
simulate();
