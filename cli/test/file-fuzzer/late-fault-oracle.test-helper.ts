import type { RunResult } from "../../../properties/results/run-result.ts";
import { type FileData, hasSystem, listSystems } from "./file-data.test-helper.ts";
import type { FileRun } from "./file-run.test-helper.ts";

/** These bugs need no fault. The default is for the relational databases. */
const bugs: Readonly<Record<string, string>> = {
  dynamodb: "ack-before-quorum",
  "dynamodb-partition": "ack-before-quorum",
  dynamo: "ancestors-kept",
  cassandra: "answer-one-short",
  mongodb: "tells-before-the-disk-has-it",
};

/** Returns the file with only its first system, and a bug that this system can have. */
export function chooseBug(own: FileData) {
  const file: FileData = { ...own, systems: own.systems.slice(0, 1) };
  const hasIndex = hasSystem(file, "dynamodb") && own.table?.indexes?.length > 0;
  const database = listSystems(file)[0]!.split(":")[0]!;
  const bug = hasIndex ? "old-entry-stays" : (bugs[database] ?? "answer-from-memory");
  return { file, bug };
}

/** A disk that lies, and a clock that jumps, in the workload's last millisecond hide no earlier violation. */
export async function* checkLateFault({
  file: own,
  cases,
  rerun,
}: FileRun): AsyncGenerator<string, void, void> {
  const { file, bug } = chooseBug(own);
  const flags = ["--json", "--no-shrink", "--set", `bug=${bug}`];
  const first = await rerun("run", file, ...flags);
  if (first.code !== 1) return;
  const from = cases[0]!.loadEnds - 1000;
  const at = `${from / 1000}ms`;
  const { properties } = (JSON.parse(first.out) as RunResult).cases[0]!;
  const failures = properties.filter((it) => it.verdict === "broken" && it.expected === "holds");
  const faults = [
    ...(own.faults ?? []),
    { at, "lost-unsynced-writes": "follower", confirmedToo: true, for: "1ms" },
    // A clock jump can affect a later violation, and a lost write is dated by its acknowledgment.
    ...(failures.some((it) => it.aspect !== "loss" && (it.at ?? from) < from - 1e6)
      ? [{ at, "clock-jump": "follower", by: "1s" }]
      : []),
  ];
  const { code, err } = await rerun("run", { ...file, faults }, ...flags);
  if (code !== 1) yield `exit code ${code}: with ${bug} and a late fault ${err}`;
}
