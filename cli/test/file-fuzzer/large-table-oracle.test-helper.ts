import { join } from "node:path";
import type { Complaints, FileRun } from "./file-run.test-helper.ts";
import { chooseBug } from "./late-fault-oracle.test-helper.ts";

/** The checks and the shrinker skip the items that no request touches, here most of the table. */
export async function* checkLargeTable(run: FileRun): Complaints {
  const { file: own, bug } = chooseBug(run.file);
  const { items, hotKey, ...workload } = own.workload;
  const file = { ...own, workload: { ...workload, keys: "zipf:0.99:2000" } };
  const correct = await run.rerun("run", file, "--quiet", "--no-shrink");
  if (correct.code === 1 || correct.code > 2)
    return yield `exit code ${correct.code}: on a large table ${correct.out}${correct.err}`;
  // `rerun` has left the changed file in the directory.
  const [path, out] = ["file.yaml", "shrunk.json"].map((name) =>
    join(run.reportPath, "../..", name),
  );
  const shrunk = await run.type(
    "shrink",
    path!,
    "--seed",
    `${run.seed}`,
    "--bug",
    bug,
    "--out",
    out!,
  );
  if (shrunk.code > 2) return yield `exit code ${shrunk.code}: shrinking ${bug} ${shrunk.err}`;
  if (shrunk.code !== 1) return;
  const replay = await run.type("replay", out!, "--quiet");
  if (!replay.out.startsWith("reproduced"))
    yield `not reproduced: the shrunk run of ${bug} ${replay.out}${replay.err}`;
}
