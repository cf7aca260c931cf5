/** Writes the page of `run A B C`, and the playground that its links open. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { describeMovedInputs, shortenPaths } from "../../../aws/failure-text/shorten-paths.ts";
import { labLimits } from "../../../reports/browser/lab-protocol.ts";
import { appendNote } from "../../../reports/layout/html-page.ts";
import { addControlValues } from "../../../reports/overview/controls.ts";
import { type OverviewRun, renderOverview } from "../../../reports/overview/page.ts";
import { getPlaygroundLink } from "../../../reports/site/layout.ts";
import { copyScenarioFile } from "../../../scenarios/scenario-file/copy.ts";
import { writeSeed } from "../../../scenarios/scenario-file/write-seed.ts";
import { readCatalogText } from "../../catalog/catalog-files.ts";
import { readBuiltIndex } from "../../catalog/listed-scenario.ts";
import { isFile } from "../../catalog/user-scenario/path.ts";
import { isOverviewPlayground } from "../../formats/output-markers.ts";
import { listInputPaths } from "../../formats/stored-inputs.ts";
import { readMetricNames } from "../../options/metric-names.ts";
import { describeObstacle, isEmptyFile } from "../../run-store/existing-files.ts";
import { type StagedFolder, writeOutput } from "../../run-store/output-folder.ts";
import { findWriters, isInside, type OutputOwner } from "../../run-store/output-record.ts";
import { writePage } from "../../run-store/single-page.ts";
import { displayPath } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { printable } from "../../terminal/printable.ts";
import { canOpenInLab } from "../site/playground/lab-file.ts";
import { playgroundPage } from "../site/playground/page.ts";
import { readOverviewWorker, readWorkerBundle } from "../site/worker-bundle.ts";
import { createRerunSource } from "./rerun-source.ts";
import type { RunRequest } from "./run-request.ts";

/**
 * @param files the overview's folders, or the path of a page that links to no other file
 * @param finished the run of each request
 */
export async function writeOverviewPage(
  io: Io,
  files: (OutputOwner & { readonly folders: readonly StagedFolder[] }) | string,
  requests: readonly RunRequest[],
  finished: readonly OverviewRun[],
  command: string,
): Promise<void> {
  const texts = await Promise.all(requests.map((request) => readScenarioFile(io, request)));
  const sources = requests.map((each, at) =>
    createRerunSource(each, finished[at]!.result, texts[at]?.text),
  );
  const simulator = sources.some(Boolean) ? readOverviewWorker() : undefined;
  const withFiles = finished.map(({ result, picture, report }, index) => ({
    result,
    picture,
    report,
    source: simulator ? sources[index] : undefined,
    isFileOriginal: Boolean(result.changes?.length),
    file: texts[index] && {
      ...texts[index],
      text: writeSeed(copyScenarioFile(texts[index].text), result.seed),
    },
  }));
  const inputs = requests.flatMap(({ scenario, parameters }) =>
    listInputPaths(scenario, parameters),
  );
  // Links encode a file's text, so its paths are shortened first.
  const [runs, replay] = shortenPaths([withFiles, command] as const, io.directory, inputs);
  const links = runs.map((run, at) => linkPlayground(run, requests[at]!));
  const isAlone = typeof files === "string";
  const playground = !isAlone && links.some(Boolean) ? renderPlayground(io, files.root) : undefined;
  const linked = runs.map((run, at) => {
    const link = playground && links[at];
    if (!link) return run;
    const source = run.source && { ...run.source, playground: link };
    return { ...run, source, playground: addControlValues(link, source?.parameters.changes ?? {}) };
  });
  const metrics = readMetricNames(requests[0]!.flags.metrics, ...runs.map((run) => run.result));
  const page = appendNote(
    renderOverview(linked, replay, metrics, simulator),
    describeMovedInputs(io.directory, inputs),
  );
  if (isAlone) return writePage(io, files, page);
  const pages = [
    { name: "overview.html", contents: [page] },
    ...(playground ? [{ name: "playground.html", contents: [playground] }] : []),
  ];
  const replaces = (path: string) => !files.folders.some(({ folder }) => isInside(folder, path));
  writeOutput(io, files, pages, { replaces });
}

async function readScenarioFile(
  io: Io,
  { scenario, parameters }: RunRequest,
): Promise<OverviewRun["file"]> {
  // The scenario's file does not have the requests and faults of a shrunk run.
  if (parameters.shrunk) return undefined;
  const { content } = scenario.file ?? {};
  if (content) return { name: content.name.replace(/^.*[/\\]/s, ""), text: content.text };
  const text = isFile(scenario.name) ? undefined : await readCatalogText(io, scenario.name);
  return text === undefined ? undefined : { name: `${scenario.name}.yaml`, text };
}

/** A link can carry the values of controls. After any other change, it would give another result. */
function linkPlayground(
  { result, file, source }: OverviewRun,
  { parameters }: RunRequest,
): string | undefined {
  if (file === undefined || parameters.changes.bug || (result.changes?.length && !source))
    return undefined;
  if (!canOpenInLab(file.text)) return undefined;
  const link = getPlaygroundLink(file.text, result.seed, "file");
  return link.length <= labLimits.linkCharacters ? link : undefined;
}

/** Returns undefined if the simulator's bundle is not built, or if another file has the name. */
function renderPlayground(io: Io, folder: string): string | undefined {
  const path = join(folder, "playground.html");
  const worker = readWorkerBundle();
  if (worker === undefined) return undefined;
  // A site's playground has the same name, and the site's pages need it.
  const isAvailable =
    !existsSync(path) ||
    isEmptyFile(path) ||
    isOverviewPlayground(path) ||
    findWriters(path)[0]?.kind === "overview";
  const reason = isAvailable ? describeObstacle(io, path, "a run") : "was not written by a run";
  if (reason !== undefined) {
    io.err.write(
      `quorate: warning: the overview has no playground, because ${printable(displayPath(io, path))} ${reason}\n`,
    );
    return undefined;
  }
  // Without a built index, listing the catalog would load every scenario.
  return playgroundPage(readBuiltIndex(io.scenarios) ?? [], worker, { isForOverview: true });
}
