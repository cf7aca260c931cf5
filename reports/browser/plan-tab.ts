/** Sends the plan tab's files and options to the worker, and shows the plan. */

import { onAddressChange, parseAddress, updateAddress } from "./address.ts";
import { findEnclosing, getById, selectAll } from "./dom.ts";
import {
  type DroppedFile,
  maxOptionCharacters,
  maxPlanFiles,
  maxPlanMegabytes,
  type PlanTabReply,
  type PlanTabRequest,
} from "./plan-tab-request.ts";
import { completePage } from "./playground-download.ts";
import { createWorkerClient } from "./playground-worker-client.ts";

const panel = getById("panel-plan");
const tableFiles = getById<HTMLInputElement>("plan-table");
const trafficFiles = getById<HTMLInputElement>("plan-traffic");
const tableName = getById<HTMLInputElement>("plan-name");
const options = getById<HTMLInputElement>("plan-options");
const download = getById<HTMLAnchorElement>("plan-download");
const client = createWorkerClient<PlanTabRequest, PlanTabReply>("plan");
/** Counts the plans that were started, so that a slow file read cannot overtake a later one. */
let latestPlanId = 0;

/** An earlier plan is removed at once, because it no longer describes the inputs. */
function showState(
  state: "empty" | "running" | "error" | "done",
  text = "",
  reply?: PlanTabReply,
): void {
  panel.dataset.state = state;
  getById("plan-status").textContent = state === "error" ? "" : text;
  getById("plan-error").textContent = state === "error" ? `Error: ${text}` : "";
  getById("plan-cancel").hidden = state !== "running";
  // The worker has escaped all text from the files.
  getById("plan-result").innerHTML = reply?.content ?? "";
  // The lab's script has the chart viewer.
  dispatchEvent(new Event("panelopen"));
  // On a phone, the form fills the first screen.
  panel.querySelector("header")?.scrollIntoView({ block: "nearest" });
  URL.revokeObjectURL(download.href);
  download.hidden = reply?.page === undefined;
  if (reply?.page !== undefined)
    void completePage(reply.page).then((file) => (download.href = URL.createObjectURL(file)));
}

const listFiles = (input: HTMLInputElement): File[] => [...(input.files ?? [])];

const readFiles = (input: HTMLInputElement): Promise<DroppedFile[]> =>
  Promise.all(
    listFiles(input).map(async (file) => {
      const buffer = await file.arrayBuffer().catch(() => {
        throw new Error(
          `cannot read ${file.name}: it is a folder, or it has changed; drop it again`,
        );
      });
      return { name: file.name, bytes: new Uint8Array(buffer) };
    }),
  );

function validateSizes(files: readonly File[]): void {
  const megabytes = files.reduce((sum, { size }) => sum + size, 0) / (1 << 20);
  if (megabytes > maxPlanMegabytes) {
    throw new Error(
      `the files have ${Math.ceil(megabytes)} MB: expected at most ${maxPlanMegabytes} MB; use quorate plan on the command line`,
    );
  }
  if (files.length > maxPlanFiles) {
    throw new Error(`${files.length} files were dropped: expected at most ${maxPlanFiles}`);
  }
  if (options.value.length + tableName.value.length > maxOptionCharacters) {
    throw new Error(`the options are too long: expected at most ${maxOptionCharacters} characters`);
  }
}

function stop(text = ""): void {
  latestPlanId += 1;
  client.cancel();
  showState("empty", text);
}

/** Dropped files stay in the browser, so a link has neither them nor the name of their table. */
const saveOptions = () => updateAddress({ options: options.value || undefined });

async function runPlan(): Promise<void> {
  stop();
  saveOptions();
  const planId = latestPlanId;
  for (const button of selectAll("[data-removes]")) {
    button.hidden = listFiles(getById(button.dataset.removes!)).length === 0;
  }
  const files = [tableFiles, trafficFiles].flatMap(listFiles);
  if (files.length === 0 && `${options.value}${tableName.value}`.trim() === "") {
    return showState("empty", "Drop a file or type some options.");
  }
  try {
    validateSizes(files);
    showState("running", "Planning …");
    const [tables, traffic] = await Promise.all([readFiles(tableFiles), readFiles(trafficFiles)]);
    if (planId !== latestPlanId) return;
    const reply = await client.run({
      tables,
      traffic,
      tableName: tableName.value.trim(),
      options: options.value,
      terraformParser: tables.length === 0 ? "" : getById("terraform-parser").textContent,
    });
    if (reply?.error !== undefined) showState("error", reply.error);
    else if (reply !== undefined) showState("done", "", reply.value);
  } catch (error) {
    if (planId === latestPlanId) showState("error", (error as Error).message);
  }
}

function runPlanWithOptions(text: string): void {
  for (const input of [tableFiles, trafficFiles, tableName]) input.value = "";
  options.value = text;
  void runPlan();
}

function followLink(): void {
  const text = parseAddress().values.get("options");
  if (text === null) saveOptions();
  else if (text !== options.value || !panel.dataset.state) runPlanWithOptions(text);
}

getById("plan-form").addEventListener("submit", (event) => {
  event.preventDefault();
  void runPlan();
});
getById("plan-cancel").addEventListener("click", () => stop("The plan was canceled."));
getById("plan-example").addEventListener("click", () =>
  runPlanWithOptions(getById("plan-example").dataset.options!),
);
getById("plan-result").addEventListener("click", (event) => {
  const name = findEnclosing(event, "[data-table]")?.dataset.table;
  if (name === undefined) return;
  tableName.value = name;
  tableName.focus();
  void runPlan();
});
options.addEventListener("input", saveOptions);
onAddressChange(followLink);
followLink();
for (const input of [tableFiles, trafficFiles]) input.addEventListener("change", runPlan);
for (const button of selectAll("[data-removes]")) {
  button.addEventListener("click", () => {
    getById<HTMLInputElement>(button.dataset.removes!).value = "";
    void runPlan();
  });
}

// Without these handlers, the browser would leave the page and open the dropped file.
document.addEventListener("dragover", (event) => {
  if (!panel.hidden) event.preventDefault();
});
document.addEventListener("drop", (event) => {
  const files = event.dataTransfer?.files;
  if (panel.hidden || !files?.length) return;
  event.preventDefault();
  const input = (event.target as Element).closest(".plan-drop")?.querySelector("input");
  if (input) {
    input.files = files;
    void runPlan();
  } else getById("plan-error").textContent = "Error: drop the file on one of the two boxes";
});
