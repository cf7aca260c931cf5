import {
  describeOperation,
  describeRequest,
  describeResponse,
} from "../../parts/requests/describe.ts";
import { counted } from "../../parts/text/counted.ts";
import type { DnsInternalMessage, DnsLogRecord, DnsMessage } from "./messages.ts";

/** Formats messages and records for traces, such as "point endpoint 10 at plan 202". */
export function describe(message: DnsMessage | DnsLogRecord): string {
  if (message.kind === "logged") return describe(message.change);
  return isInternalMessage(message) ? describeInternalMessage(message) : describeOperation(message);
}

/**
 * Client requests and responses have a `request` field. So does "forward", which is an internal
 * message.
 */
const isInternalMessage = (message: DnsMessage): message is DnsInternalMessage =>
  !("request" in message) || message.kind === "forward";

function describeInternalMessage(message: DnsInternalMessage): string {
  switch (message.kind) {
    case "store":
      return `store plan ${message.generation}: ${counted(message.addresses.length, "address", "addresses")}`;
    case "stored":
      return `stored up to plan ${message.newest}`;
    case "fetched":
      return `newest plan ${message.newest}, applied ${message.applied[0]}`;
    case "point": {
      const { endpoint, generation, expected } = message;
      const conditionText = expected === undefined ? "" : ` if it is at ${expected}`;
      return `point endpoint ${endpoint} at plan ${generation}${conditionText}`;
    }
    case "pointed":
      return `${message.outcome}, at plan ${message.current}`;
    case "listed":
      return `listed ${counted(message.stored.length, "plan")}`;
    case "delete-plans":
      return `delete ${counted(message.generations.length, "plan")}`;
    case "looked-up":
      return `looked-up ${message.addresses.join(" ") || "no address"}`;
    case "forward":
      return describeRequest(message.request);
    case "reply":
      return describeResponse(message.response);
    default:
      return message.kind;
  }
}
