/** The lab: the playground's tab for editing a scenario and injecting faults. A worker runs it. */

import { onAddressChange } from "./address.ts";
import { findEnclosing, getById, saveFile, selectAll } from "./dom.ts";
import { onFilesChosen } from "./lab-file-input.ts";
import { isInAddress, linkLimitText, readLabLink, writeLabLink } from "./lab-link.ts";
import {
  defaultLabSeed,
  type FileError,
  type LabEdit,
  type LabLink,
  type LabRequest,
  type LabState,
  type LabView,
  labLimits,
} from "./lab-protocol.ts";
import {
  findLaneTime,
  getSelectedTime,
  listActiveFaults,
  showControls,
  showEditor,
  showLanes,
  showTime,
  showView,
  timeSlider,
} from "./lab-view.ts";
import { readData } from "./page-data.ts";
import { enablePanels } from "./panels.ts";
import { completePage } from "./playground-download.ts";
import type { ScenarioEditor } from "./playground-editor.ts";
import { clearSpread, toggleSpread } from "./playground-spread.ts";
import { enableTabs } from "./playground-tabs.ts";
import { createWorkerClient, type WorkerReply } from "./playground-worker-client.ts";
import { replaceView } from "./view-state.ts";
import { mountViewer } from "./viewer.ts";

const panel = getById("panel-lab");
const editor = getById<ScenarioEditor>("lab-editor");
const seedInput = getById<HTMLInputElement>("lab-seed");
const getSelect = (name: string) => getById<HTMLSelectElement>(`lab-${name}`);
const simulator = createWorkerClient<LabRequest, LabView, LabState>("lab");
const fileReader = createWorkerClient<File, string>("read-scenario");
const fileChecker = createWorkerClient<string, readonly FileError[]>("check");
const fileWriter = createWorkerClient<string, string>("save");
const reportWriter = createWorkerClient<LabState, string>("report");
const starter = { file: editor.defaultValue };

/** The last successful result. */
let view: LabView | undefined;
/** The request that is running, with the edits that the file lacks. A newer request repeats them. */
let pendingRequest: LabRequest | undefined;
/** The editor's text at the start of the latest run with its edits, and the worker's reply. */
let latestRun: { text: string; readonly reply: Promise<unknown> } | undefined;
/** The edits since the last result, as JSON. A double click must not add a fault twice. */
const recentClicks = new Set<string>();
const waitingActions: (() => void)[] = [];
let isKeyHeld = false;

/** The state is the editor's text, whether or not it has run. */
const getState = (): LabState => (editor.hidden ? view!.state : { file: editor.value });
const hasRun = (): boolean => getState().file === view?.state.file;

const hasPendingEdits = (): boolean => Boolean(pendingRequest?.edits.length);

const saveState = (isEdit: boolean) => writeLabLink(getState(), timeSlider.value, isEdit);

/** The first typed character adds a history entry, and the others update it. */
const saveTypedText = () => saveState(view !== undefined && isInAddress(view.state));

function setPendingRequest(request: LabRequest | undefined): void {
  pendingRequest = request;
  if (!hasPendingEdits()) for (const action of waitingActions.splice(0)) action();
}

function showText(text: string): void {
  editor.replace(text);
  showEditor(true);
}

function showStatus(state: "running" | "done" | "failed", error = ""): void {
  panel.dataset.state = state;
  getById<HTMLButtonElement>("lab-seeds").disabled = state === "running";
  getById("lab-busy").hidden = state !== "running";
  getById("lab-error").hidden = error === "";
  getById("lab-error").textContent = error;
  const isChanged = view !== undefined && state !== "running" && !hasRun();
  getById("lab-file-note").textContent = isChanged ? error || "These edits have not run yet." : "";
  if (state === "running") return;
  setPendingRequest(undefined);
  recentClicks.clear();
  if (view === undefined) return;
  showControls(view);
  getSelect("scenario").value = (hasRun() && view.builtIn) || "";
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

async function run(request: LabRequest, options: RunOptions = {}): Promise<void> {
  fileReader.cancel();
  if (request.edits.length === 0) recentClicks.clear();
  const current = { text: editor.value, reply: simulator.run(request, writeEdits) };
  latestRun = current;
  showStatus("running");
  setPendingRequest(request);
  const reply = await current.reply;
  if (reply !== undefined) editor.keepInView(() => showReply(request, reply, options));
}

/** Puts the edits into the editor and the address before their run starts. */
function writeEdits(state: LabState): void {
  // A built-in scenario replaces the editor's text only with its result.
  if (state.file === undefined || pendingRequest!.link?.scenario !== undefined) return;
  editor.applyEdit(latestRun!.text, state.file);
  latestRun!.text = state.file;
  saveState(true);
  setPendingRequest({ state, edits: [] });
}

/** After an error the last good result stays. If there is none, the starter scenario runs. */
function showReply(request: LabRequest, reply: WorkerReply<LabView>, options: RunOptions): void {
  const { time, isLink, earlierError } = options;
  if (reply.error !== undefined) {
    if (earlierError) return showStatus("failed", reply.error);
    // The editor shows the link's file, and the error has a position in it.
    const isLinkError = isLink && request.link?.file === undefined;
    return fail((isLinkError ? linkErrorPrefix : "") + reply.error);
  }
  const opensScenario = request.link?.scenario !== undefined;
  if (opensScenario) keepOwnText();
  view = reply.value;
  clearSpread();
  showView(view, time);
  getById("lab-share").textContent = "Copy link";
  if (earlierError)
    return showStatus(
      "failed",
      `${earlierError} The result below is that of the starter scenario.`,
    );
  const { file } = view.state;
  if (file === undefined) showEditor(false);
  else if (opensScenario) showText(file);
  else editor.applyEdit(latestRun!.text, file);
  saveState(!isLink);
  showStatus("done");
}

/** Keeps the text that a built-in scenario is about to replace, for "Your own". */
function keepOwnText(): void {
  if (view === undefined) editor.ownText ??= editor.value;
  else if (!editor.hidden && !(hasRun() && view.builtIn)) editor.ownText = editor.value;
}

function fail(message: string): void {
  simulator.cancel();
  const error = `${message}${/[.?]$/.test(message) ? "" : "."}`;
  if (view === undefined) void run({ state: starter, edits: [] }, { earlierError: error });
  else showStatus("failed", `${error} The result below is that of the last good run.`);
}

/** Edits apply to the text in the editor, so nothing that was typed is lost. */
function update(...newEdits: readonly LabEdit[]): void {
  const opensScenario = pendingRequest?.link?.scenario !== undefined;
  // The diagram and the controls still show another scenario.
  if (opensScenario && newEdits.some(({ kind }) => kind !== "seed")) return;
  const isPending = opensScenario || pendingRequest?.link?.file === editor.value;
  const source = isPending ? pendingRequest! : { state: getState() };
  const isClick = newEdits.some((edit) => edit.kind === "add" || "entry" in edit);
  if (isClick && recentClicks.has(JSON.stringify(newEdits))) return;
  recentClicks.add(JSON.stringify(newEdits));
  void run({ ...source, edits: [...(pendingRequest?.edits ?? []), ...newEdits] });
}

function openLink(link: LabLink, options?: RunOptions): void {
  if (link.scenario === undefined) showText(link.file ?? starter.file);
  seedInput.value = link.seed ?? String(defaultLabSeed);
  const file = link.scenario === undefined ? editor.value : undefined;
  void run({ link: { ...link, file }, edits: [] }, options);
}

function followLink(): void {
  const parsed = readLabLink();
  if (typeof parsed === "string") return fail(linkErrorPrefix + parsed);
  const { link, time } = parsed;
  // A link to a tab alone leaves the lab as it is.
  if (view !== undefined && link === undefined) saveState(false);
  else openLink(link ?? {}, { time, isLink: true });
}

async function openFile(files: FileList): Promise<void> {
  const [file, another] = files;
  if (file === undefined) return;
  if (another !== undefined) return fail("Cannot open several files: expected one scenario file");
  if (file.size > labLimits.fileBytes)
    return fail(`${file.name} is too large for a scenario: expected at most 256 KB of text`);
  simulator.cancel();
  setPendingRequest(undefined);
  showStatus("running");
  const reply = await fileReader.run(file);
  if (reply === undefined) return;
  if (reply.error !== undefined) return fail(reply.error);
  runText(reply.value);
}

/** Replaces the editor's text. Undo and the Back button restore the old one, even if the new one fails. */
function runText(text: string): void {
  showText(text);
  saveState(true);
  void run({ state: getState(), edits: [] });
}

/** Also applies the edits that are still running, unless they are those of another scenario. */
function runEditor(): void {
  if (pendingRequest?.link?.scenario === undefined) update();
  else void run({ state: getState(), edits: [] });
}

function stepHistory(direction: "undo" | "redo"): void {
  // A pending edit is the last step, although the text does not have it yet.
  const isPending = hasPendingEdits() || pendingRequest?.link?.scenario;
  if ((direction === "undo" && isPending) || editor.step(direction))
    void run({ state: getState(), edits: [] });
}

/** A text that runs has no errors, which saves starting a second worker. */
async function findErrors(text: string): Promise<readonly FileError[]> {
  if (text === latestRun?.text) await latestRun.reply;
  if (text === view?.state.file || text === starter.file || text !== editor.value) return [];
  const reply = await fileChecker.run(text);
  return reply?.error === undefined
    ? (reply?.value ?? [])
    : [{ line: 1, column: 1, reason: reply.error }];
}

function selectTime(): void {
  if (view === undefined) return;
  showTime(view);
  if (pendingRequest === undefined) saveTypedText();
}

const onClick = (name: string, listener: (event: MouseEvent) => void): void =>
  getById(`lab-${name}`).addEventListener("click", listener);

/** Only the worker can edit the file, so a button that saves it may have to wait. */
const onSave = (name: string, save: () => void): void =>
  onClick(name, () => (hasPendingEdits() ? waitingActions.push(save) : save()));
addEventListener("beforeunload", (event) => {
  if (hasPendingEdits()) event.preventDefault();
});

onClick("cluster", (event) => {
  const action = findEnclosing(event, "[data-action]")?.dataset.action;
  if (action === undefined) return;
  const target = findEnclosing(event, "[data-place]")!.dataset.place!;
  const at = getSelectedTime();
  if (action !== "heal") return update({ kind: "add", action, target, at });
  const active = listActiveFaults(view!, target);
  update(...active.map(({ entry }) => ({ kind: "heal" as const, entry, at })));
});
onClick("faults", (event) => {
  const entry = findEnclosing(event, "[data-entry]")?.dataset.entry;
  if (entry !== undefined) update({ kind: "remove", entry });
});
onClick("lanes", ({ clientX }) => {
  timeSlider.value = String(findLaneTime(clientX));
  selectTime();
});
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
  if (control === "lease") update({ kind: "value", name: "leaderLease", value });
  else if (select !== reads && select !== writes) update({ kind: "set", control, value });
  else update({ kind: "levels", reads: reads.value, writes: writes.value });
});
getById("lab-choices").addEventListener("change", ({ target }) => {
  const { dataset, value } = target as HTMLInputElement;
  update({ kind: "value", name: dataset.name!, value });
});
onClick("presets", (event) => {
  const topic = findEnclosing(event, "a");
  if (topic === null || event.ctrlKey || event.metaKey || event.shiftKey) return;
  // Following the link would remove the other tab's options from the address.
  event.preventDefault();
  openLink({ scenario: topic.textContent });
});
getSelect("scenario").addEventListener("change", () => {
  const scenario = getSelect("scenario").value;
  if (scenario === "") runText(editor.ownText ?? starter.file);
  else openLink({ scenario });
});
seedInput.addEventListener("change", () => update({ kind: "seed", value: seedInput.value }));
onClick("next", () => {
  seedInput.value = String(Number(seedInput.value) + 1 || 1);
  update({ kind: "seed", value: seedInput.value });
});
onClick("seeds", () => view && void toggleSpread(view.state));
onClick("cancel", () => {
  fileReader.cancel();
  fail("The run was canceled");
});

editor.start({
  readSchema: () => readData("schema"),
  findErrors,
  onRun: runEditor,
  onType() {
    getById("lab-file-note").textContent = hasRun() ? "" : "These edits have not run yet.";
    getById("lab-share").textContent = "Copy link";
    // Browsers limit how often the address may change.
    if (!isKeyHeld) saveTypedText();
  },
});
for (const type of ["keyup", "focusout"])
  editor.addEventListener(type, () => {
    if (isKeyHeld) saveTypedText();
    isKeyHeld = false;
  });
editor.addEventListener("keydown", ({ repeat }) => (isKeyHeld = repeat), { capture: true });
addEventListener("beforeprint", () => {
  getById("lab-printed-text").textContent = editor.value;
});
onClick("edit", () => editor.focus());
onClick("run", runEditor);
onClick("suggest", () => editor.suggest());
for (const button of selectAll("[data-step]"))
  button.addEventListener("click", () => stepHistory(button.dataset.step as "undo" | "redo"));
onSave("download", async () => {
  const text = editor.value;
  const reply = await fileWriter.run(text);
  if (reply === undefined) return;
  saveFile("lab.yaml", new Blob([reply.error === undefined ? reply.value : text]));
});
onSave("report", async () => {
  if (view === undefined) return;
  getById("lab-report").textContent = "Writing report…";
  const reply = await reportWriter.run(pendingRequest?.state ?? view.state);
  if (reply === undefined) return;
  getById("lab-report").textContent = "Download report";
  if (reply.error === undefined) saveFile("report.html", await completePage(reply.value));
  else fail(`Cannot write the report: ${reply.error}`);
});
onSave("share", () => {
  if (view === undefined) return;
  if (!saveTypedText())
    return fail(`A link may have ${linkLimitText}: download the file to share it`);
  const show = (text: string) => (): void => {
    getById("lab-share").textContent = text;
  };
  const showFailure = show("Copy it from the address bar");
  if (!navigator.clipboard) return showFailure();
  navigator.clipboard.writeText(location.href).then(show("Copied"), showFailure);
});
onFilesChosen(openFile);

enablePanels();
addEventListener("panelopen", () => mountViewer(document));

let isLinkRead = false;
onAddressChange(() => {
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
