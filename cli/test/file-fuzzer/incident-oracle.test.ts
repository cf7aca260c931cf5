import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";
import { checkIncidents } from "./incident-oracle.test-helper.ts";

test("two outages are listed as two, and the oracle notices a miscount", async (t) => {
  const file = {
    systems: ["dynamodb-partition:strong"],
    workload: { rate: "20/s" },
    faults: ["1s", "7s"].map((at) => ({ at, crash: "leader", for: "3s" })),
    duration: "11s",
  };
  const run = (await runFile(createTestCli(t), file, 1)) as FileRun;
  t.deepEqual([...checkIncidents(run)], []);
  t.regex(
    run.out,
    /incidents +writes unavailable [^(]+ at 1[\d.]*\ss [^,]+ at 7[\d.]*\ss \(without/,
  );
  const { incidents = [], outage } = run.cases[0]!.facts;
  t.deepEqual(
    incidents.map(({ id, cause }) => [id, cause.fault]),
    [
      ["outage-1", 0],
      ["outage-2", 1],
    ],
  );
  const lengths = incidents.map(({ from, until }) => until - from);
  t.deepEqual(outage!.series, { count: 2, total: lengths[0]! + lengths[1]! });
  for (const [index, incident] of incidents.entries()) {
    const { detection, election, takeover, retries } = incident.outage!.phases!;
    t.is(detection + election + takeover + retries, lengths[index]!);
    Object.assign(incident, { count: incident.count + (index === 0 ? 1 : -1) });
  }
  t.is([...checkIncidents(run)].length, 2);
});
