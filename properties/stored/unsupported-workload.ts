import { FormatError } from "./format-error.ts";
import type { StoredEvent } from "./stored-call.ts";

/** Jepsen and Maelstrom workloads that have no model here, by an operation that identifies them. */
const workloads: ReadonlyMap<string, string> = new Map([
  ["broadcast", "broadcast"],
  ["send", "kafka"],
  ["poll", "kafka"],
  ["assign", "kafka"],
  ["subscribe", "kafka"],
  ["echo", "echo"],
  ["generate", "unique-ids"],
]);

/** @throws FormatError that names the workload, so that it is not mistaken for a similar model */
export function rejectUnsupportedWorkload(events: readonly StoredEvent[]): void {
  const event = events.find(({ f, type }) => type !== "info" && workloads.has(f));
  if (event === undefined) return;
  throw new FormatError(
    event.line,
    `the ${workloads.get(event.f)} workload (operation "${event.f}") is not supported: "quorate help check" lists the supported models`,
  );
}
