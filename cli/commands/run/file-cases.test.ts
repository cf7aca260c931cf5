import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const file = {
  systems: "dynamodb",
  workload: { rate: "10/s" },
  duration: "4s",
  cases: [{ name: "healthy" }, { name: "crash", faults: [{ at: "1s", crash: "leader" }] }],
  metrics: ["failovers"],
};

test("every command runs a file's cases [slow]", async (t) => {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "f.json"), JSON.stringify(file));
  const command = (line: string) => type(...line.split(" "));
  const { out } = await command("run f.json --seed 1");
  t.regex(out, /^ +healthy +– +0\b[\s\S]*^ +crash +at: 1s, crash: leader +1\b/m);
  t.like(await command("replay store/f/latest"), { code: 0, err: "" });
  const calm = JSON.parse(
    (await command("run f.json --seed 1 --faults none --no-report --json")).out,
  );
  t.deepEqual(calm.cases[0].mergedCases, ["dynamodb, healthy", "dynamodb, crash"]);
  const study = await command("run f.json --seeds 1..2 --jobs 1 --no-report");
  t.regex(study.out, /^outcome: .*Worst case: crash/m);
  t.regex(
    (await command("plan f.json --no-report")).out,
    /every case +Yes\..*healthy +0\s%.*crash +0\s%.*f\.json: faults/s,
  );
  for (const line of ["compare f.json", "run f.json --system mongodb"])
    t.regex((await command(`${line} --seed 1 --no-report --jobs 1`)).out, /healthy.*crash/s, line);
});
