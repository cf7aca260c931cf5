import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { coreScenarios } from "../../../scenarios/catalog/core-scenarios.ts";
import { copyScenarioFile } from "../../../scenarios/scenario-file/copy.ts";
import { createStreams } from "../../../sim/kernel/random/random.ts";
import type { FileData } from "./file-data.test-helper.ts";
import type { FileRun } from "./file-run.test-helper.ts";

function copyTopic(name: string): FileData {
  const path = new URL(`../../../scenarios/catalog/core/${name}.yaml`, import.meta.url);
  const { catalog: _, ...copy } = parse(copyScenarioFile(readFileSync(path, "utf8")));
  return copy;
}

/** A limit that is added to a copy of a topic, or to the file as a demonstration, counts under any change. */
export async function* checkCopy({
  file,
  seed,
  rerun,
}: Pick<FileRun, "file" | "seed" | "rerun">): AsyncGenerator<string, void, void> {
  const random = createStreams(seed)("copy");
  const pick = <Value>(values: readonly Value[]) => values[random.below(values.length)]!;
  const topic = pick([...coreScenarios, undefined, undefined]);
  const copy = topic ? copyTopic(topic) : { ...file, answer: undefined, demonstration: true };
  const scope = topic ? pick([copy, ...copy.cases]) : copy;
  scope.expect = { ...scope.expect, metrics: { requests: { min: 1_000_000 } } };
  if (topic && seed % 2 === 0) copy.cases[0].note = "A note is not an answer.";
  const controls = Object.entries<FileData>(copy.controls ?? {}).map(
    ([name, { values }]) =>
      `--set=${name}=${pick(Array.isArray(values) ? values : Object.keys(values))}`,
  );
  const others = topic ? ["--rate=10/s", "--set=workload.rate=10/s", "--faults=random"] : [];
  const flag = pick([...controls, ...others, "--set=client.timeout=9s", "--faults=none"]);
  const { code, out, err } = await rerun("run", copy, flag, "--no-shrink", "--quiet");
  const expected =
    flag === "--faults=none" ? /at least 1000000".* not checked/ : /^verdict: broken/m;
  if (!expected.test(out))
    yield `exit code ${code}: ${topic ?? "the file"} with ${flag} ${out}${err}`;
}
