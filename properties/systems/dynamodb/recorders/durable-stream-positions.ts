import { streamServer } from "../../../../sim/systems/dynamodb/streams/stream-server.ts";
import { listDurableRecords } from "../../../checks/durable-records.ts";
import type { Step } from "../../../contracts/property.ts";

/** Raises each partition's entry to the last log position that this step shows on a stream server's disk. */
export function recordDurableStreamPositions(positions: Map<string, number>, step: Step): void {
  const roleStep = step.by(streamServer);
  for (const record of roleStep === undefined ? [] : listDurableRecords(roleStep)) {
    for (const { partition, upTo } of record.kind === "stream-append" ? [record] : record.shelves) {
      positions.set(partition, Math.max(upTo, positions.get(partition) ?? 0));
    }
  }
}
