/** Applies the oracles to one scenario file, and shrinks a file that fails. */

import { checkAnswerLayout } from "../../commands/run/answer-layout.test-helper.ts";
import type { TestCli } from "../../commands.test-helper.ts";
import { type FileData, listPaths, removePath } from "./file-data.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";
import { historyOracles } from "./history-oracles.test-helper.ts";
import { checkIncidents } from "./incident-oracle.test-helper.ts";
import { itemOracles } from "./item-oracles.test-helper.ts";
import { checkPage } from "./page-oracle.test-helper.ts";
import { rerunOracles } from "./rerun-oracles.test-helper.ts";

export interface OracleFailure {
  readonly oracle: string;
  /** It starts with the kind of failure and a colon. */
  readonly message: string;
}

export interface FileCheck {
  /** The error, if the file was rejected as invalid. */
  readonly rejection?: string;
  readonly failures: readonly OracleFailure[];
}

const runOracles: Record<string, (run: FileRun) => Iterable<string>> = {
  ...itemOracles,
  incidents: checkIncidents,
  page: checkPage,
  answer: ({ out, label }) => checkAnswerLayout(out, label),
};

export const oracleNames = [
  ...Object.keys(historyOracles),
  ...Object.keys(runOracles),
  ...Object.keys(rerunOracles),
];

/** A rerun costs as much as a new file, which finds more, so the seeds take the reruns in turn. */
export function selectOracles(seed: number): readonly string[] {
  const reruns = Object.keys(rerunOracles);
  return [
    ...Object.keys(historyOracles),
    ...Object.keys(runOracles),
    reruns[seed % reruns.length]!,
  ];
}

export async function checkFile(
  cli: TestCli,
  file: FileData,
  seed: number,
  oracles = selectOracles(seed),
): Promise<FileCheck> {
  const run = await runFile(cli, file, seed);
  if (run.code === 254) return { rejection: run.err.trim(), failures: [] };
  if (!("cases" in run)) return { failures: [{ oracle: "output", message: `crash: ${run.err}` }] };
  const failures: OracleFailure[] = [];
  const [garbled] = /.*(NaN|undefined|Infinity|\[object).*/.exec(run.out + run.err) ?? [];
  if (garbled !== undefined) failures.push({ oracle: "output", message: `garbled: ${garbled}` });
  for (const oracle of oracles) {
    try {
      for (const each of run.cases) {
        for (const message of historyOracles[oracle]?.(each) ?? [])
          failures.push({ oracle, message: `${message} (${each.name})` });
      }
      for (const message of runOracles[oracle]?.(run) ?? []) failures.push({ oracle, message });
      for await (const message of rerunOracles[oracle]?.(run) ?? [])
        failures.push({ oracle, message });
    } catch (error) {
      // An oracle throws if the output that it reads is missing. Later seeds must still run.
      failures.push({ oracle, message: `exception: ${(error as Error).stack}` });
    }
  }
  return { failures };
}

export const classifyFailure = ({ oracle, message }: OracleFailure): string =>
  `${oracle}, ${message.split(":")[0]}`;

/** Without these keys, the defaults would make the run larger. */
const keptPaths = /^(duration|workload(\.(rate|keys|length))?|faults\.\d+\.(at|for|until))$/;

/**
 * Removes keys and list items while the file still fails. fast-check's own shrinking would change
 * early draws, on which all later keys depend, and so give unrelated files.
 */
export async function shrinkFile(
  file: FileData,
  fails: (candidate: FileData) => Promise<boolean>,
): Promise<FileData> {
  let smallest = file;
  for (let index = 0; index < listPaths(smallest).length; index += 1) {
    const path = listPaths(smallest)[index]!;
    const candidate = removePath(smallest, path);
    if (keptPaths.test(path.join(".")) || !(await fails(candidate))) continue;
    smallest = candidate;
    index -= 1;
  }
  return smallest === file ? file : shrinkFile(smallest, fails);
}
