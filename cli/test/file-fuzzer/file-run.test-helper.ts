/** Runs a generated file through the command line, as a user would. */

import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { CaseFacts } from "../../../properties/results/case-facts.ts";
import type { Comparison } from "../../../properties/results/comparison.ts";
import type { CaseOutcome, Outcome } from "../../../properties/results/outcome-result.ts";
import type { CaseResult, RunResult } from "../../../properties/results/run-result.ts";
import { readComparison } from "../../commands/compare/request.ts";
import { compareWithSeed } from "../../commands/compare/tasks.ts";
import type { CommandOutput, TestCli } from "../../commands.test-helper.ts";
import { memoryIo } from "../../memory-io.test-helper.ts";
import { type FileData, formatFile } from "./file-data.test-helper.ts";
import { type Attempt, parseHistory } from "./recount.test-helper.ts";

/** The failures that an oracle finds by running the file again. */
export type Complaints = AsyncGenerator<string, void, void>;

export interface FileRun extends CommandOutput {
  readonly file: FileData;
  readonly seed: number;
  readonly result: RunResult;
  /** The label of the outcome. */
  readonly label: string;
  readonly cases: readonly CaseRun[];
  readonly reportPath: string;
  /** Runs a command on this or a changed file, with the same seed and by default without a report. */
  rerun(command: string, file: FileData, ...flags: readonly string[]): Promise<CommandOutput>;
  /** Runs a command on this file, and gives access to the files that it stored. */
  store(
    command: string,
    ...flags: readonly string[]
  ): Promise<CommandOutput & { read(name: string): string }>;
  /** Returns all that `compare` knows of this file and seed, of which its JSON has only a part. */
  compare(): Promise<Comparison>;
  /** Runs any command line in the file's directory. */
  type: TestCli["type"];
  /** Runs a changed file with the same seed, and reads its results and history. */
  runVariant(file: FileData): Promise<FileRun | CommandOutput>;
}

export interface CaseRun extends CaseResult {
  readonly file: FileData;
  readonly facts: CaseFacts;
  readonly outcome: CaseOutcome;
  readonly attempts: readonly Attempt[];
  /** The end of the workload, in µs. */
  readonly loadEnds: number;
}

/** Returns only the command's output if it rejected the file or crashed. */
export async function runFile(
  cli: TestCli,
  file: FileData,
  seed: number,
  folderName = "run",
): Promise<FileRun | CommandOutput> {
  const execute: FileRun["rerun"] = (command, data, ...flags) => {
    writeFileSync(join(cli.directory, "file.yaml"), formatFile(data));
    // The path is absolute, so that the `replay` oracle can look for it in the page.
    return cli.type(
      command,
      join(cli.directory, "file.yaml"),
      "--seed",
      `${seed}`,
      "--jobs",
      "1",
      ...flags,
    );
  };
  const folder = join(cli.directory, folderName);
  rmSync(folder, { recursive: true, force: true });
  const output = await execute("run", file, "--out", folder, "--no-shrink");
  if (output.code > 2) return output;
  const read = (name: string) => readFileSync(join(folder, name), "utf8");
  const result: RunResult & { outcome: Outcome } = JSON.parse(read("results.json"));
  const histories = parseHistory(read("history.jsonl"));
  return {
    ...output,
    file,
    seed,
    result,
    label: result.outcome.label,
    reportPath: join(folder, "report.html"),
    cases: result.cases.map((each, index) => ({
      ...each,
      file,
      facts: each.facts!,
      outcome: result.outcome.cases[index]!,
      attempts: histories.get(each.name) ?? [],
      loadEnds: Number.parseFloat(file.duration ?? file.workload.length) * 1e6,
    })),
    rerun: (command, data, ...flags) =>
      execute(command, data, ...(flags.includes("--report") ? [] : ["--no-report"]), ...flags),
    async store(command, ...flags) {
      const [path, out] = [join(cli.directory, "file.yaml"), join(cli.directory, command)];
      writeFileSync(path, formatFile(file));
      rmSync(out, { recursive: true, force: true });
      const stored = await cli.type(command, path, "--jobs", "1", "--out", out, ...flags);
      return { ...stored, read: (name) => readFileSync(join(out, name), "utf8") };
    },
    async compare() {
      const path = join(cli.directory, "file.yaml");
      writeFileSync(path, formatFile(file));
      const flags = { seed: `${seed}`, report: false, color: false };
      return compareWithSeed(
        await readComparison(memoryIo({ directory: cli.directory }), path, flags),
        seed,
      );
    },
    type: cli.type,
    runVariant: (data) => runFile(cli, data, seed, "variant"),
  };
}
