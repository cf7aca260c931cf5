import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

/** Replays 50 writes in 5 s, and stops the clients from 2.05 s to 3.05 s. */
async function replayLog(t: ExecutionContext, fault: string): Promise<string> {
  const { type, directory } = createTestCli(t);
  const rows = Array.from(
    { length: 50 },
    (_, n) => `${new Date(1.8e12 + n * 100).toISOString()},PutItem,key-${n},100`,
  );
  writeFileSync(join(directory, "log.csv"), ["time,operation,key,bytes", ...rows].join("\n"));
  const faults = ["a", "b", "c"].map((zone) => `{at: 2050ms, ${fault}: clients-${zone}, for: 1s}`);
  writeFileSync(
    join(directory, "a.yaml"),
    `systems: dynamodb-partition\nfaults: [${faults}]\nduration: 6s`,
  );
  const { out, err } = await type(
    "run",
    "a.yaml",
    "--workload",
    "log.csv",
    "--seed",
    "1",
    "--no-report",
  );
  return (out + err).replaceAll(/\s+/g, " ");
}

test("a restarted client continues a request log, and latency is not called an outage", async (t) => {
  const text = await replayLog(t, "crash");
  t.regex(text, /40 of 40 served, about 10 more not sent/);
  t.notRegex(text, /longest write outage/);
});

test("a paused client sends the overdue entries of a request log", async (t) => {
  const text = await replayLog(t, "pause");
  t.regex(text, /50 of 50 served/);
  t.notRegex(text, /not sent/);
});
