/** Figures of DynamoDB that marks and answers tell: elections, capacity, indexes and transactions. */

import { capacityFigures } from "../metrics/capacity-figures.ts";
import type { Measure, Measures } from "../property.ts";
import type { RunSeen } from "../system-checks.ts";
import { batchFigures } from "./batch-measures.ts";
import { indexFigures } from "./index-measures.ts";
import { refusals } from "./refusals.ts";
import { transactionFigures } from "./transaction-measures.ts";

type Told = Pick<RunSeen, "history" | "marks">;

export function dynamodbMeasures({ history, marks }: Told): Measures {
  const load = history.operations.filter(({ phase }) => phase === "load");
  const count = (name: string): Measure => ({ value: marks.get(name) ?? 0, unit: "count" });
  return {
    elections: count("election-won"),
    electionsStarted: count("election-started"),
    electionsDropped: count("election-dropped"),
    // Of tables with a time to live.
    ...(marks.has("expired-item-removed") ? { expiredItems: count("expired-item-removed") } : {}),
    // Of clients that adapt to what they are served.
    ...(marks.has("held-back") ? { heldBack: count("held-back") } : {}),
    // Of clients with so many connections and no more.
    ...(marks.has("waits-for-a-socket") ? { waitedForSocket: count("waits-for-a-socket") } : {}),
    ...capacityFigures({ history }),
    ...refusals(load),
    ...indexFigures(load),
    ...transactionFigures(load),
    ...batchFigures(load),
  };
}
