/** Explains a failure without faults that comes from reading one's own writes eventually. */

import type { CallRecord } from "../../../aws/calls/call-record.ts";
import { accessesItems, writesItems } from "../../../aws/calls/call-traits.ts";
import type { SeedFailure, SeedRun } from "../../../aws/calls/seed-search.ts";
import { findEarlyRejections } from "../../../aws/calls/table-reliance.ts";
import { formatName } from "../../../aws/calls/value-text.ts";
import { asObject } from "../../../scenarios/inputs/parsing.ts";
import { counted } from "../../../sim/parts/text/counted.ts";

/** The stale reads with the same operation, table and index. */
export interface StaleReadGroup {
  readonly operation: string;
  readonly table: string | undefined;
  readonly index: string | undefined;
  /** The numbers of the calls. */
  readonly calls: readonly number[];
}

export interface CalmDiagnosis {
  /** The largest group is first. */
  readonly staleReads: readonly StaleReadGroup[];
  /** Whether the same seed passed with `--calm`. Absent if that run did not finish. */
  readonly passesCalm: boolean | undefined;
  /** The command that runs all seeds with `--calm`. */
  readonly command: string;
}

const readsEventually = (call: CallRecord): boolean =>
  accessesItems(call) &&
  !writesItems(call) &&
  call.operation !== "TransactGetItems" &&
  asObject(call.input).ConsistentRead !== true;

/**
 * A read can be stale without having a note, so every eventually consistent read is a suspect. If
 * the failure did not repeat or a table was not ready, a passing run with `--calm` proves little, so
 * a note is required.
 */
export const mayComeFromStaleReads = ({ faults, repeats, run }: SeedFailure<SeedRun>): boolean =>
  faults.length === 0 &&
  run.calls.some(
    repeats && findEarlyRejections(run.calls).length === 0
      ? readsEventually
      : ({ missedWrite }) => missedWrite !== undefined,
  );

export function groupStaleReads(calls: readonly CallRecord[]): readonly StaleReadGroup[] {
  const groups = new Map<string, StaleReadGroup & { readonly calls: number[] }>();
  for (const record of calls.filter((each) => each.missedWrite !== undefined)) {
    const { operation, input, call } = record;
    const { TableName: table, IndexName: index } = input as Record<string, string | undefined>;
    const key = JSON.stringify([operation, table, index]);
    const group = groups.get(key) ?? { operation, table, index, calls: [] };
    groups.set(key, group);
    group.calls.push(call);
  }
  return [...groups.values()].sort((one, other) => other.calls.length - one.calls.length);
}

const maxGroups = 8;
const maxCallsPerGroup = 5;

function formatGroup({ operation, table, index, calls }: StaleReadGroup): string {
  const names = [table, index].filter((name) => name !== undefined).map(formatName);
  const shown = calls.slice(0, maxCallsPerGroup).map((call) => `#${call}`);
  const rest = calls.length > shown.length ? ` and ${calls.length - shown.length} more` : "";
  return `  ${`${operation} ${names.join(", index ")}`.trim()}: ${shown.join(", ")}${rest}`;
}

export function describeDiagnosis({ staleReads, passesCalm, command }: CalmDiagnosis): string[] {
  const count = staleReads.reduce((sum, { calls }) => sum + calls.length, 0);
  const omitted = staleReads.length - maxGroups;
  const list = [
    `${counted(count, "eventually consistent read")} missed the command's own writes, which DynamoDB allows:`,
    ...staleReads.slice(0, maxGroups).map(formatGroup),
    ...(omitted > 0 ? [`  … ${counted(omitted, "more group")}`] : []),
  ];
  if (count === 0 && !passesCalm) return [];
  if (passesCalm === undefined)
    return [...list, "To test without stale reads, run:", `  ${command}`];
  if (count === 0) {
    return [
      "The same seed passed with --calm, which removes throttling and delays, such as the backfill of a new GSI. To test the rest as it is, run:",
      `  ${command}`,
    ];
  }
  const advice = passesCalm
    ? [
        "The same seed passed with --calm, which removes stale reads and throttling.",
        "Use ConsistentRead on a table, or poll a GSI until it has the write. To test the rest as it is, run:",
      ]
    : [
        "The same seed also failed with --calm, so there is a failure that stale reads do not explain. To see it, run:",
      ];
  return [...list, ...advice, `  ${command}`];
}
