import type { ComparedOperation } from "../../properties/comparison-result.ts";
import { instantText } from "../../properties/number-text.ts";

/**
 * Describes an operation in a sentence. A read is dated by its start and a write by its
 * acknowledgment.
 */
export function describeComparedOperation({
  client,
  kind,
  key,
  value,
  from,
  until,
}: ComparedOperation): string {
  if (kind === "get") {
    return `${client} read ${key} at ${instantText(from, 6)} and got ${truncate(value ?? "nothing")}`;
  }
  const action = value === null ? kind : `${kind} ${truncate(value)}`;
  return `${client}'s ${action} on ${key} was acknowledged at ${instantText(until, 6)}`;
}

const maxValueLength = 40;

const truncate = (value: string | number): string => {
  const text = String(value);
  return text.length <= maxValueLength ? text : `${text.slice(0, maxValueLength).trimEnd()}…`;
};
