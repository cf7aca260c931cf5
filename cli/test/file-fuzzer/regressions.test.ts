/** Generated files that found a defect. Each is named DESCRIPTION.SEED.yaml. */

import { readdirSync, readFileSync } from "node:fs";
import test from "ava";
import { parse } from "yaml";
import { createTestCli } from "../../commands.test-helper.ts";
import { checkFile, selectOracles } from "./check-file.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";

const folder = new URL("regressions/", import.meta.url);

const addedOracles = { attributes: "key-effect", "every-counter": "key-effect", strip: "compare" };

for (const name of readdirSync(folder)) {
  const tier = /^(slow-writes-without-faults|write-beside-one-slow-read)\./.test(name)
    ? ""
    : " [slow]";
  test(`${name} passes the oracles${tier}`, async (t) => {
    const file = parse(readFileSync(new URL(name, folder), "utf8"));
    // The defects were found with these values. A newer file can set them to `random`.
    file.topology = { timerPhases: "fixed", placement: "fixed", ...file.topology };
    const seed = Number(name.split(".")[1]);
    // The seed selects one rerun oracle, which need not be the one that found the defect.
    const added = Object.entries(addedOracles).find(([start]) => name.startsWith(start))?.[1];
    const oracles = [...new Set([...selectOracles(seed), added ?? "animations"])];
    t.deepEqual(await checkFile(createTestCli(t), file, seed, oracles), { failures: [] });
  });
}

test("a crash of the leader and the followers stops every node of a leaderless system", async (t) => {
  const faults = ["leader", "followers"].map((crash) => ({ at: "1s", crash, for: "500ms" }));
  const file = { systems: ["cassandra"], workload: { rate: "5/s" }, duration: "2s", faults };
  const { cases } = (await runFile(createTestCli(t), file, 1)) as FileRun;
  t.is(new Set(cases[0]!.faults.flatMap(({ summary }) => summary!.match(/storage-./g))).size, 3);
});
