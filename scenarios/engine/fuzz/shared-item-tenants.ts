/** Workloads for databases with interactive transactions: several applications that share the same few items. */

import { drawInteger, oneIn, pick } from "../../../properties/generators/draw.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { MixKind } from "../../../sim/client/workload/mix.ts";
import type { Queries } from "../../../sim/client/workload/page-choice.ts";
import { drawnSorts } from "../../../sim/client/workload/sort-keys.ts";
import type { TransactionChoice } from "../../../sim/client/workload/transaction-choice.ts";
import { type Load, openLoop } from "../../../sim/client/workload/workload.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import { ms } from "../../../sim/kernel/time.ts";
import type { Tenant } from "../scenario.ts";

/** Puts set this attribute, and index queries use an index of the same name. */
export const indexedAttribute = "color";

interface TenantOptions {
  readonly zones: readonly string[];
  readonly keys: number;
  /** The request rate of all tenants together. */
  readonly perSecond: number;
  /** Picks random read and write consistency levels. It is called once for each tenant. */
  drawLevels(): Pick<Load, "reads" | "writeConsistency">;
  /**
   * Picks random isolation settings. It is called once for each tenant that runs interactive
   * transactions. If it is undefined, no tenant runs them.
   */
  readonly drawIsolation:
    | (() => Pick<TransactionChoice, "isolation" | "locks" | "goesOnAfter">)
    | undefined;
}

const optionalKinds: readonly MixKind[] = [
  "put",
  "update",
  "delete",
  "putIfAbsent",
  "conditionalPut",
  "conditionalUpdate",
  "increment",
  "query",
  "scan",
  "transactWrite",
  "transactGet",
];

export function drawSharedItemTenants(
  random: RandomStream,
  options: TenantOptions,
): readonly Tenant[] {
  const { zones, keys, perSecond, drawLevels, drawIsolation } = options;
  const hasSortKeys = oneIn(random, 3);
  const kinds = optionalKinds.filter(() => oneIn(random, 2));
  // Transfers are the only transactions whose actions have conditions.
  const transfers = oneIn(random, 5) && {
    accounts: drawInteger(random, 2, 4),
    opening: 3, // The initial balance of each account.
    amount: 1,
  };
  // Sometimes end the workload early, so that faults hit an idle database where no new write
  // restarts replication.
  const earlyEnd = oneIn(random, 5) && { until: ms(drawInteger(random, 400, 1_000)) };
  const count = drawIsolation === undefined ? 2 : 4;
  return Array.from({ length: count }, (_, index): Tenant => {
    const isInteractive = index >= 2;
    const weights = [pick(random, ["put", "update"]), "get", ...kinds].map((kind) => [
      kind,
      drawInteger(random, 1, 3),
    ]);
    const writes = isInteractive ? (["update", "upsert"] as const) : (["put", "update"] as const);
    const workload = openLoop({
      arrivals: poisson({ perSecond: perSecond / count }),
      mix: isInteractive
        ? { transaction: 5, update: 1, delete: kinds.includes("delete") ? 1 : 0 }
        : Object.fromEntries(weights),
      keys: uniformKeys({ keys: hasSortKeys ? Math.ceil(keys / 2) : keys }),
      reads: "strong",
      ...(hasSortKeys && { sort: drawnSorts({ of: 3 }) }),
      valueBytes: 20,
      attributes: [{ name: indexedAttribute, values: uniformKeys({ keys: 2 }), absent: 0.2 }],
      queries: drawQueries(random),
      scans: { limit: drawInteger(random, Math.ceil(keys / 2), 2 * keys) },
      transactions: {
        items: drawInteger(random, 2, 3),
        writes: (index > 0 && transfers) || pick(random, writes),
        think: [ms(0), ms(pick(random, [2, 10, 30]))],
        ...(isInteractive && drawIsolation!()),
        ...(isInteractive && oneIn(random, 3) && { rereads: true }),
        ...(isInteractive && oneIn(random, 2) && { randomSteps: true }),
      },
      ...drawLevels(),
    });
    // Clients in several zones end up on both sides of a network partition.
    const clientZones = [zones[index % zones.length]!, pick(random, zones)];
    return {
      name: `app${index + 1}`,
      workload,
      ...earlyEnd,
      zones: Object.fromEntries(clientZones.map((zone) => [zone, 1])),
    };
  });
}

function drawQueries(random: RandomStream): Queries {
  const paging = { limit: drawInteger(random, 1, 4), backwards: oneIn(random, 2) };
  if (oneIn(random, 2)) {
    const index = { name: indexedAttribute, by: indexedAttribute, reads: { strong: 0.5 } };
    return { wants: { kind: "all" }, index, ...paging };
  }
  const wants = pick<Queries["wants"]>(random, [
    { kind: "all" },
    { kind: "up-to", count: 2 },
    { kind: "equals" },
  ]);
  return { wants, ...paging };
}
