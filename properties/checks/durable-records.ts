import type { RoleStep } from "../../sim/kernel/observer.ts";

/**
 * Returns the records that this step shows to be durable: the one just persisted, or after a
 * restart, all records on disk. A disk may finish a write as its machine crashes, and no event
 * reports that write.
 */
export function listDurableRecords<State, Message, Record>({
  event,
  actor,
}: RoleStep<State, Message, Record>): readonly Record[] {
  if (event === undefined) return actor.disk;
  return event.kind === "persisted" ? [event.record] : none;
}

const none: readonly never[] = [];
