/** Records a short run of one table, by default with 40 writes per second. */

import { runScenario } from "../../../../scenarios/engine/run.ts";
import { scenario } from "../../../../scenarios/engine/scenario.ts";
import { fleet } from "../../../../scenarios/systems/dynamodb.ts";
import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../../sim/client/workload/workload.ts";
import { seconds } from "../../../../sim/kernel/time.ts";
import { region } from "../../../../sim/parts/replication/region.ts";
import type { TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import type { RunRecording } from "../../../results/run-result.ts";

export const recordTableRun = (
  table: Partial<TableSpec>,
  workload: Partial<Parameters<typeof openLoop>[0]> = {},
  settings: Partial<Parameters<typeof fleet>[0]> = {},
): RunRecording =>
  runScenario(
    scenario({
      name: "one-table",
      topic: "throttling",
      question: "How does demand compare with the limits?",
      source: "made up for tests",
      topology: {
        zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })),
        ...region,
      },
      workload: openLoop({
        arrivals: poisson({ perSecond: 40 }),
        writes: 1,
        keys: uniformKeys({ keys: 500 }),
        table: "orders",
        retries: false,
        reads: "strong",
        ...workload,
      }),
      faults: [],
      duration: seconds(6),
      claims: [],
      seeds: { first: 1, count: 1 },
      cases: [
        {
          system: fleet({
            tables: [{ name: "orders", capacity: { mode: "on-demand" }, ...table }],
            ...settings,
          }),
          expect: [],
        },
      ],
    }),
    { seed: 1, mode: "fast", record: true },
  ).recording;
