/** Runs the lab's scenario on several seeds, and shows their spread. */

import { getById } from "./dom.ts";
import type { LabState } from "./lab-protocol.ts";
import { createWorkerClient } from "./playground-worker-client.ts";

const simulator = createWorkerClient<LabState, string>("spread");
const button = getById("lab-seeds");
const output = getById("lab-spread");
const idleLabel = button.textContent;
// The chart script is at the end of the page, so that the lab starts without it.
const pageLoad = new Promise((resolve) => addEventListener("DOMContentLoaded", resolve));
let isRunning = false;

export function clearSpread(): void {
  simulator.cancel();
  isRunning = false;
  button.textContent = idleLabel;
  output.replaceChildren();
}

/** Starts the runs, or cancels them if they are in progress. */
export async function toggleSpread(state: LabState): Promise<void> {
  if (isRunning) return clearSpread();
  isRunning = true;
  button.textContent = "Simulating… Cancel";
  const [reply] = await Promise.all([simulator.run(state), pageLoad]);
  if (reply === undefined || !isRunning) return;
  clearSpread();
  if (reply.error !== undefined) output.textContent = `Cannot run the seeds: ${reply.error}`;
  // The worker has escaped all text.
  else output.innerHTML = reply.value;
  const text = getById("study-script").textContent;
  if (output.querySelector("#study"))
    output.append(Object.assign(document.createElement("script"), { text }));
  output.focus();
}
