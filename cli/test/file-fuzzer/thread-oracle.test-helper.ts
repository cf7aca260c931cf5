import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { formatFile } from "./file-data.test-helper.ts";
import type { Complaints, FileRun } from "./file-run.test-helper.ts";

/** The default starts a thread only for a long job, so `--jobs 2` forces one. */
export async function* checkThreads({ file, seed, reportPath, type }: FileRun): Complaints {
  const path = join(reportPath, "../threads.yaml");
  writeFileSync(path, formatFile(file));
  const flags = ["--seeds", `${seed}..${seed + 1}`, "--json", "--no-report", "--no-shrink"];
  const one = await type("run", path, ...flags, "--jobs", "1");
  if (one.code > 2) return yield `exit code ${one.code}: with two seeds ${one.err}`;
  const two = await type("run", path, ...flags, "--jobs", "2");
  if (two.code !== one.code || two.out !== one.out)
    yield `another result on two threads: exit code ${two.code} ${two.err}`;
}
