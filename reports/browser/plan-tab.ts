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
/** The file inputs, by the key under which the address has the names of their files. */
const fileInputs = Object.entries({ table: tableFiles, traffic: trafficFiles });
/** The names of the files that the address has, and that have not been dropped again. */
const missingFiles = new Map<HTMLInputElement, string>();
/** The table that was selected from the list of a dropped file. */
let selectedTable: string | undefined;

/** An earlier plan is removed at once, because it no longer describes the inputs. */
function showState(
  state: "empty" | "missing" | "running" | "error" | "done",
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

const formatFileNames = (input: HTMLInputElement): string =>
  missingFiles.get(input) ??
  listFiles(input)
    .map(({ name }) => name)
    .join(", ");

/** Dropped files stay in the browser, so a link has only their names. */
function saveInputs(): void {
  const names = fileInputs.map(([key, input]) => [key, formatFileNames(input) || undefined]);
  updateAddress({ options: options.value || undefined, ...Object.fromEntries(names) });
}

async function runPlan(): Promise<void> {
  stop();
  saveInputs();
  const planId = latestPlanId;
  for (const button of selectAll("[data-removes]")) {
    button.hidden = formatFileNames(getById(button.dataset.removes!)) === "";
  }
  if (missingFiles.size > 0) {
    const names = [...missingFiles.values()].join(" and ");
    return showState(
      "missing",
      `This plan needs ${names}. A link or a reload does not keep files: drop each one again, or select Remove to plan without it.`,
    );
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

function handleNewFiles(input: HTMLInputElement): void {
  missingFiles.delete(input);
  if (input === tableFiles && tableName.value === selectedTable) tableName.value = "";
  void runPlan();
}

/** Plans with the values of a link. It keeps the dropped files that the link names. */
function openPlan(values: URLSearchParams): void {
  missingFiles.clear();
  for (const [key, input] of fileInputs) {
    const names = values.get(key);
    if (names === formatFileNames(input)) continue;
    input.value = "";
    if (input === tableFiles) tableName.value = "";
    if (names) missingFiles.set(input, names);
  }
  options.value = values.get("options") ?? "";
  void runPlan();
}

/** A link that adds nothing to the form, such as one to a scenario, leaves the plan as it is. */
function followLink(): void {
  const { values } = parseAddress();
  const shown = [
    ["options", options.value],
    ...fileInputs.map(([key, input]) => [key, formatFileNames(input)] as const),
  ] as const;
  const isNew = shown.some(
    ([key, value]) => values.has(key) && (values.get(key) !== value || !panel.dataset.state),
  );
  if (isNew) openPlan(values);
  else saveInputs();
}

getById("plan-form").addEventListener("submit", (event) => {
  event.preventDefault();
  void runPlan();
});
getById("plan-cancel").addEventListener("click", () => stop("The plan was canceled."));
getById("plan-example").addEventListener("click", () =>
  openPlan(new URLSearchParams({ options: getById("plan-example").dataset.options! })),
);
getById("plan-result").addEventListener("click", (event) => {
  const name = findEnclosing(event, "[data-table]")?.dataset.table;
  if (name === undefined) return;
  selectedTable = name;
  tableName.value = name;
  tableName.focus();
  void runPlan();
});
options.addEventListener("input", saveInputs);
onAddressChange(followLink);
followLink();
for (const [, input] of fileInputs) input.addEventListener("change", () => handleNewFiles(input));
for (const button of selectAll("[data-removes]")) {
  button.addEventListener("click", () => {
    const input = getById<HTMLInputElement>(button.dataset.removes!);
    input.value = "";
    handleNewFiles(input);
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
    handleNewFiles(input);
  } else getById("plan-error").textContent = "Error: drop the file on one of the two boxes";
});
