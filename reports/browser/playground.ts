/** The lab: the playground's tab for editing a scenario and injecting faults. A worker runs it. */

import { findEnclosing, getById, saveFile, selectAll } from "./dom.ts";
import { linkLimitText, readLabLink, writeLabLink } from "./lab-link.ts";
import {
  type LabEdit,
  type LabRequest,
  type LabState,
  type LabView,
  labLimits,
} from "./lab-protocol.ts";
import {
  getSelectedTime,
  laneMargins,
  listActiveFaults,
  showControls,
  showLanes,
  showTime,
  showView,
  timeSlider,
} from "./lab-view.ts";
import { enablePanels } from "./panels.ts";
import { completePage } from "./playground-download.ts";
import { clearSpread, toggleSpread } from "./playground-spread.ts";
import { enableTabs } from "./playground-tabs.ts";
import { createWorkerClient } from "./playground-worker-client.ts";
import { showTooltip } from "./tooltip.ts";
import { replaceView } from "./view-state.ts";
import { mountViewer } from "./viewer.ts";

const panel = getById("panel-lab");
const editor = getById<HTMLTextAreaElement>("lab-text");
const seedInput = getById<HTMLInputElement>("lab-seed");
const fileInput = getById<HTMLInputElement>("lab-file");
const getSelect = (name: string) => getById<HTMLSelectElement>(`lab-${name}`);
const simulator = createWorkerClient<LabRequest, LabView>("lab");
const fileReader = createWorkerClient<File, string>("read-scenario");
const reportWriter = createWorkerClient<LabState, string>("report");
const starter = { seed: "7", file: editor.defaultValue };

/** The last successful result. */
let view: LabView | undefined;
/** The request that is running. A newer request repeats its edits. */
let pendingRequest: LabRequest | undefined;

function showStatus(state: "running" | "done" | "failed", error = ""): void {
  panel.dataset.state = state;
  getById<HTMLButtonElement>("lab-seeds").disabled = state === "running";
  getById("lab-busy").hidden = state !== "running";
  getById("lab-error").hidden = error === "";
  getById("lab-error").textContent = error;
  const isChanged = view !== undefined && state !== "running" && editor.value !== view.state.file;
  getById("lab-file-note").textContent = isChanged ? error || "These edits have not run yet." : "";
  if (state === "running") return;
  pendingRequest = undefined;
  editor.readOnly = false;
  if (view !== undefined) showControls(view);
}

const linkErrorPrefix = "Cannot open this link: ";

interface RunOptions {
  /** The time to select, in seconds. */
  readonly time?: number | undefined;
  /** The request comes from the URL, which already has its history entry. */
  readonly isLink?: boolean;
  /** Set if the starter scenario runs in place of a request that failed with this error. */
  readonly earlierError?: string;
}

/** After an error the last good result stays. If there is none, the starter scenario runs. */
async function run(request: LabRequest, options: RunOptions = {}): Promise<void> {
  const { time, isLink, earlierError } = options;
  fileReader.cancel();
  pendingRequest = request;
  // The reply will replace the text, so typing now would be lost.
  editor.readOnly = request.edits.length > 0;
  showStatus("running");
  const reply = await simulator.run(request);
  if (reply === undefined) return;
  if (reply.error !== undefined) {
    if (earlierError) return showStatus("failed", reply.error);
    fail((isLink ? linkErrorPrefix : "") + reply.error);
    // An invalid file needs the editor, even if the last good run was of a catalog scenario.
    if (request.state.file !== undefined)
      for (const id of ["text", "run", "discard", "file-note"]) getById(`lab-${id}`).hidden = false;
    return;
  }
  const isEdit = !isLink && JSON.stringify(view?.state) !== JSON.stringify(reply.value.state);
  view = reply.value;
  clearSpread();
  if (view.state.file !== undefined && view.state.file !== request.state.file)
    editor.value = view.state.file;
  showView(view, time);
  getById("lab-share").textContent = "Copy link";
  if (earlierError)
    return showStatus(
      "failed",
      `${earlierError} The result below is that of the starter scenario.`,
    );
  writeLabLink(view.state, timeSlider.value, isEdit);
  showStatus("done");
}

function fail(message: string): void {
  simulator.cancel();
  const error = `${message}${/[.?]$/.test(message) ? "" : "."}`;
  if (view === undefined) void run({ state: starter, edits: [] }, { earlierError: error });
  else showStatus("failed", `${error} The result below is that of the last good run.`);
}

/** Runs the current state with changes. Edits apply to the text in the editor, so none is lost. */
function update(change: Partial<LabState>, ...newEdits: readonly LabEdit[]): void {
  const base = pendingRequest ?? { state: view?.state ?? starter, edits: [] };
  // An edited text may have other controls.
  const isRewritten = base.state.file !== undefined && base.state.file !== editor.value;
  let state: LabState = { ...base.state, ...(isRewritten && { set: undefined }), ...change };
  if (state.scenario === undefined) state = { ...state, file: editor.value };
  else if (newEdits.length > 0) {
    // The diagram still shows another scenario.
    if (view?.state.scenario !== state.scenario) return;
    state = { ...state, faults: state.faults ?? view.faultList! };
  }
  // A double click must not add the same fault twice, so fault edits are keyed by their content.
  const edits = new Map(
    [...base.edits, ...newEdits].map((edit, index) => [
      edit.kind === "set" || edit.kind === "levels" ? index : JSON.stringify(edit),
      edit,
    ]),
  );
  void run({ state, edits: [...edits.values()] });
}

function followLink(): void {
  const link = readLabLink();
  if (typeof link === "string") return fail(linkErrorPrefix + link);
  // A link to a tab alone leaves the lab as it is.
  if (view !== undefined && Object.keys(link.state).length === 0)
    return void writeLabLink(view.state, timeSlider.value);
  const hasScenario = link.state.scenario !== undefined;
  if (!hasScenario) editor.value = link.state.file ?? starter.file;
  const state = { seed: starter.seed, ...link.state, ...(!hasScenario && { file: editor.value }) };
  seedInput.value = state.seed;
  void run({ state, edits: [] }, { time: link.time, isLink: true });
}

async function openFile(files: FileList): Promise<void> {
  const [file, another] = files;
  if (file === undefined) return;
  if (another !== undefined) return fail("Cannot open several files: expected one scenario file");
  if (file.size > labLimits.fileBytes)
    return fail(`${file.name} is too large for a scenario: expected at most 256 KB of text`);
  simulator.cancel();
  pendingRequest = undefined;
  editor.readOnly = false;
  showStatus("running");
  const reply = await fileReader.run(file);
  if (reply === undefined) return;
  if (reply.error !== undefined) return fail(reply.error);
  editor.value = reply.value;
  runEditor();
}

/** Runs the editor's text, even if a catalog scenario is selected. */
function runEditor(): void {
  if (!editor.readOnly)
    void run({ state: { seed: seedInput.value, file: editor.value }, edits: [] });
}

function selectTime(): void {
  if (view === undefined) return;
  showTime(view);
  if (panel.dataset.state === "done") writeLabLink(view.state, timeSlider.value);
}

const onClick = (name: string, listener: (event: MouseEvent) => void): void =>
  getById(`lab-${name}`).addEventListener("click", listener);

onClick("cluster", (event) => {
  const action = findEnclosing(event, "[data-action]")?.dataset.action;
  if (action === undefined) return;
  const target = findEnclosing(event, "[data-place]")!.dataset.place!;
  const at = getSelectedTime();
  if (action !== "heal") return update({}, { kind: "add", action, target, at });
  const active = listActiveFaults(view!, target);
  update({}, ...active.map(({ entry }) => ({ kind: "heal" as const, entry, at })));
});
onClick("faults", (event) => {
  const entry = findEnclosing(event, "[data-entry]")?.dataset.entry;
  if (entry !== undefined) update({}, { kind: "remove", entry });
});
onClick("lanes", ({ clientX }) => {
  const { left, width } = getById("lab-lanes").getBoundingClientRect();
  const share =
    (clientX - left - laneMargins.left) / (width - laneMargins.left - laneMargins.right);
  timeSlider.value = String((share * view!.duration) / 1e6);
  selectTime();
});
getById("lab-lanes").onpointermove = (event) =>
  showTooltip(findEnclosing(event, "[data-tip]")?.dataset.tip ?? "", event.clientX, event.clientY);
getById("lab-lanes").onpointerleave = () => showTooltip("");
addEventListener("resize", () => view && showLanes(view));
timeSlider.addEventListener("input", () => view && showTime(view));
timeSlider.addEventListener("change", selectTime);

panel.addEventListener("change", (event) => {
  const select = findEnclosing<HTMLSelectElement>(event, "[data-control]");
  if (select === null) return;
  const [control, value] = [select.dataset.control!, select.value];
  const [reads, writes] = [getSelect("read-level"), getSelect("write-level")];
  // Until the reply arrives, these still list the levels of the previous database.
  if (control === "database") for (const level of [reads, writes]) level.disabled = true;
  if (control === "lease") update({ lease: value });
  else if (select !== reads && select !== writes) update({}, { kind: "set", control, value });
  else update({}, { kind: "levels", reads: reads.value, writes: writes.value });
});
getById("lab-choices").addEventListener("change", () => {
  const inputs = selectAll<HTMLInputElement>("#lab-choices :checked:not([data-default])");
  const values = new URLSearchParams(inputs.map(({ dataset, value }) => [dataset.name!, value]));
  update({ set: String(values) || undefined });
});
getSelect("scenario").addEventListener("change", () => {
  const scenario = getSelect("scenario").value;
  const source = scenario === "" ? { file: editor.value } : { scenario };
  void run({ state: { seed: seedInput.value, ...source }, edits: [] });
});
seedInput.addEventListener("change", () => update({ seed: seedInput.value }));
onClick("next", () => {
  seedInput.value = String(Number(seedInput.value) + 1 || 1);
  update({ seed: seedInput.value });
});
onClick("seeds", () => view && void toggleSpread(view.state));
onClick("cancel", () => {
  fileReader.cancel();
  fail("The run was canceled");
});

editor.addEventListener("input", () => {
  getById("lab-file-note").textContent = "These edits have not run yet.";
});
editor.addEventListener("keydown", ({ key, ctrlKey, metaKey }) => {
  if (key === "Enter" && (ctrlKey || metaKey)) runEditor();
});
onClick("edit", async () => {
  const { scenario: from, set } = view?.state ?? {};
  if (from !== undefined) await run({ state: { seed: seedInput.value, from, set }, edits: [] });
  editor.focus();
});
onClick("run", runEditor);
onClick("discard", () => {
  editor.readOnly = false;
  editor.value = view?.state.file ?? starter.file;
  runEditor();
});
onClick("download", () => {
  const faultList = view?.faultList;
  saveFile(
    faultList === undefined ? "lab.yaml" : "faults.json",
    new Blob([faultList ?? editor.value]),
  );
});
onClick("report", async () => {
  if (view === undefined) return;
  getById("lab-report").textContent = "Writing report…";
  const reply = await reportWriter.run(view.state);
  if (reply === undefined) return;
  getById("lab-report").textContent = "Download report";
  if (reply.error === undefined) saveFile("report.html", await completePage(reply.value));
  else fail(`Cannot write the report: ${reply.error}`);
});
onClick("share", () => {
  if (view === undefined) return;
  if (!writeLabLink(view.state, timeSlider.value))
    return fail(`A link may have ${linkLimitText}: download the file to share it`);
  const show = (text: string) => (): void => {
    getById("lab-share").textContent = text;
  };
  const showFailure = show("Copy it from the address bar");
  if (!navigator.clipboard) return showFailure();
  navigator.clipboard.writeText(location.href).then(show("Copied"), showFailure);
});
onClick("open", () => fileInput.click());
fileInput.addEventListener("change", () => {
  void openFile(fileInput.files!);
  fileInput.value = "";
});
for (const type of ["dragover", "drop"] as const) {
  addEventListener(type, (event) => {
    if (panel.hidden || !event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    if (type === "drop") void openFile(event.dataTransfer.files);
  });
}

enablePanels();
addEventListener("panelopen", () => mountViewer(document));

let isLinkRead = false;
// Unlike hashchange, this also occurs between two states that are too long for a link.
addEventListener("popstate", () => {
  isLinkRead = false;
});
enableTabs((tab) => {
  // The tabs have different time axes.
  replaceView({});
  if (view !== undefined) showLanes(view);
  if (tab !== "lab" || isLinkRead) return;
  isLinkRead = true;
  followLink();
});

// An overview passes its own fragment as the query, so that the way back keeps its values.
for (const link of selectAll<HTMLAnchorElement>("[data-page=overview-playground] a"))
  link.hash = location.search.slice(1);
