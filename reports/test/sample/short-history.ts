import type { Operation } from "../../../sim/client/history.ts";
import { createHistoryWriter, type SampleOperation } from "./history-writer.ts";

/**
 * Creates a short single-client history from partial operations, with defaults for the missing
 * fields.
 */
export function createShortHistory(
  entries: readonly Partial<SampleOperation>[],
): readonly Operation[] {
  const history = createHistoryWriter(1);
  for (const entry of entries) {
    const invoked = entry.invoked ?? 0;
    history.add({
      client: 0,
      process: "client-b-0",
      kind: "put",
      key: "k1",
      outcome: "ok",
      ...entry,
      invoked,
      completed: "completed" in entry ? entry.completed : invoked + 1_000,
    });
  }
  return history.operations();
}
