import test from "ava";
import type { ScriptedRequest } from "../../../sim/client/request-log/written-log.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { isRecorded } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { createStreams } from "../../../sim/kernel/random/random.ts";
import { ms } from "../../../sim/kernel/time.ts";
import { between, findCheck, runExplicit } from "../../engine/fuzz/explicit-run.test-helper.ts";
import { cassandra } from "../cassandra.ts";
import { drawCassandraRun } from "./fuzz.ts";

test("generated counter updates include negative, zero and larger amounts", (t) => {
  const random = createStreams(1)("fuzz");
  const amounts = Array.from({ length: 50 }, () => drawCassandraRun(random))
    .flatMap(({ tenants = [] }) => tenants)
    .flatMap(({ workload }) => (isRecorded(workload) ? (workload.arrivals.log.calls ?? []) : []))
    .flatMap((call) => (call?.kind === "update" ? [call.add] : []));
  for (const amount of [-2, 0, 2]) t.true(amounts.includes(amount));
});

test("the counter bounds detect a read that misses an acknowledged decrement", (t) => {
  const item = { key: "balance", bytes: 20, consistency: "QUORUM" } as const;
  const update = { kind: "update", ...item, condition: undefined } as const;
  const workload = scriptedWorkload([
    { at: ms(50), client: 0, call: { ...update, add: 5 } },
    { at: ms(1_000), client: 0, call: { ...update, add: -2 } },
    ...Array.from(
      { length: 12 },
      (_, index): ScriptedRequest => ({
        at: ms(1_600 + 20 * index),
        client: index % 3,
        call: { kind: "get", ...item },
      }),
    ),
  ]);
  const faults = [crash({ machine: "storage-b-1", ...between(100, 1_200) })];
  const config = {
    hintedHandoff: false,
    gossipInterval: ms(40),
    phiConvictThreshold: 2,
    reconnectBaseDelay: ms(10),
    tokenAware: false,
    internodeTcpUserTimeout: ms(100),
    commitlogSync: "batch",
  } as const;
  const name = "cassandra-counter-reads-are-correct";
  const correct = runExplicit({
    system: cassandra({ writeConsistency: "QUORUM", ...config }),
    workload,
    faults,
  });
  t.like(findCheck(correct, name), { verdict: "holds" });
  const system = cassandra({
    writeConsistency: "QUORUM",
    ...config,
    bugs: ["digests-not-compared"],
  });
  t.regex(
    findCheck(runExplicit({ system, workload, faults }), name)!.reason,
    /returned 5 .* only 3 to 3/,
  );
});
