/** Formats admission control messages for traces. */

import { assertNever } from "../../../kernel/assert.ts";
import { counted } from "../../../parts/text/counted.ts";
import type {
  AdmissionMessage,
  CapacitySet,
  PeakRecord,
  TokenGrant,
  TokenReport,
} from "./messages.ts";

export function describeAdmission(message: AdmissionMessage | PeakRecord): string {
  switch (message.kind) {
    case "ask-tokens":
      return `ask-tokens ${message.ask} of ${message.table}: ${formatDirections(message, formatReport)}`;
    case "tokens":
      return `tokens ${message.ask} of ${message.table}: ${formatDirections(message, formatGrant)}`;
    case "node-room":
      return `node-room for ${formatUnits(message.write)} writes, ${formatUnits(message.led)} led`;
    case "capacity-report":
      return `capacity-report of ${counted(message.partitions.length, "partition")}`;
    case "capacity-set":
      return `capacity-set ${message.allocations.map(formatAllocation).join(", ")}`;
    case "rates-changed": {
      const { version, read, write } = message.rates;
      return `rates-changed ${message.table} to ${read} reads and ${write} writes, version ${version}`;
    }
    case "split-count":
      return `${counted(message.splits, "split")} of ${message.partition}`;
    case "ask-capacity":
      return "request for the current capacity of all tables";
    case "current-capacity":
      return `current-capacity of ${counted(message.changes.length, "changed table")}`;
    case "on-demand-peak":
      return `peak of ${message.table}: ${formatDirections(message, formatUnits)}`;
    default:
      return assertNever(message);
  }
}

const formatDirections = <Half>(
  { read, write }: { readonly read: Half; readonly write: Half },
  format: (half: Half) => string,
): string => `read ${format(read)}, write ${format(write)}`;

const formatReport = ({
  spent,
  refused: throttled,
  left,
  wanted: waitingUnits,
}: TokenReport): string =>
  `${formatUnits(spent)} spent ${formatUnits(throttled)} refused ${formatUnits(left)} left${waitingUnits === undefined ? "" : ` ${formatUnits(waitingUnits)} wanted`}`;

const formatGrant = ({ granted, spent }: TokenGrant): string =>
  `${formatUnits(granted)} from ${formatUnits(spent)} on`;

const formatAllocation = ({
  partition,
  direction,
  rate,
}: CapacitySet["allocations"][number]): string => `${partition} ${direction} ${formatUnits(rate)}`;

export const formatUnits = (units: number): string => String(Math.round(units * 10) / 10);
