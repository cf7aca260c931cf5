import type { Invariant } from "../../../../properties/contracts/property.ts";
import { underTest } from "../../../../properties/contracts/system-checks.ts";
import { dynamodbChecks } from "../../../../properties/systems/dynamodb/checks.ts";
import { uniformKeys } from "../../../../sim/client/workload/keys.ts";
import { ms, seconds } from "../../../../sim/kernel/time.ts";
import { dynamodbDriver } from "../../../../sim/systems/dynamodb/driver.ts";
import {
  createWorkload,
  findCheck,
  runExplicit,
} from "../../../engine/fuzz/explicit-run.test-helper.ts";
import { fleet } from "../../dynamodb.ts";

/** Returns the verdicts of the invariants on a run that adds a GSI to a table that has items. */
export function checkBackfillRun(
  invariants: readonly Invariant[],
): readonly (string | undefined)[] {
  const indexes = [{ name: "by-color", key: "color", from: ms(500) }];
  const system = fleet({
    tables: [{ name: "orders", capacity: { mode: "on-demand" }, partitions: 1, indexes }],
  });
  const attributes = [{ name: "color", values: { kind: "numbers", below: 5 } }] as const;
  const result = runExplicit({
    system: underTest(system, { ...dynamodbChecks, invariants }, dynamodbDriver),
    workload: createWorkload(
      { put: 1 },
      { table: "orders", keys: uniformKeys({ keys: 100 }), attributes },
      40,
    ),
    duration: seconds(1),
  });
  return invariants.map(({ name }) => findCheck(result, name)?.verdict);
}
