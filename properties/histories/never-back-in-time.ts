import type { Operation } from "../../sim/client/history.ts";
import { toSeconds } from "../../sim/kernel/time.ts";
import { counted } from "../../sim/parts/counted.ts";
import type { Finding, HistoryProperty } from "../property.ts";
import { type BackInTime, type Guarantee, sessionReads } from "./session-reads.ts";
import type { ReadType } from "./shown-items.ts";

const where: Readonly<Record<ReadType, string>> = {
  strong: "A strong read",
  eventual: "An eventual read",
  index: "A read of a global index",
};

const terry =
  "claim U4; Terry et al., Session Guarantees for Weakly Consistent Replicated Data, 1994";

/** Two of the four session guarantees (Terry et al., PDIS 1994), for one type of read. */
export const neverBackInTime = (type: ReadType): HistoryProperty => ({
  kind: "history",
  name: `${type}-reads-never-go-back`,
  statement: `${where[type]} never shows less than its client has written, or read in that way, before.`,
  source: terry,
  judge: ({ operations }) => judgeReads(operations, type, ["read-your-writes", "monotonic-reads"]),
});

/** What clients learn from one another counts, too: who reads a write knows what its writer knew. */
export const causalReads = (type: ReadType): HistoryProperty => ({
  kind: "history",
  name: `${type}-reads-are-causal`,
  statement: `${where[type]} never shows less than what led to anything that its client knows.`,
  source: "claim U4; Ahamad et al., Causal Memory, 1995",
  judge: ({ operations }) => judgeReads(operations, type, ["causal"]),
});

/** The other two of the four. */
export const writesInOrder: HistoryProperty = {
  kind: "history",
  name: "writes-in-order",
  statement:
    "A write stands behind all that its client has written to the item, or read of it, before.",
  source: terry,

  judge({ operations }) {
    const { followed, found, unplaced } = sessionReads(operations);
    const checked = Object.values(followed).reduce((sum, count) => sum + count, 0);
    if (checked === 0 && unplaced === 0) {
      return { verdict: "unknown", checked, reason: "nobody wrote an item that it knew" };
    }
    const late = found.filter(
      ({ guarantee }) => guarantee === "monotonic-writes" || guarantee === "writes-follow-reads",
    );
    const wrong = "before what their client knew";
    return findingOf(late, { checked, unplaced }, "write", wrong);
  },
};

function judgeReads(
  operations: readonly Operation[],
  type: ReadType,
  guarantees: readonly Guarantee[],
): Finding {
  const { seen, found, unplaced, isCausalKnown } = sessionReads(operations);
  if (!isCausalKnown && guarantees.includes("causal")) {
    return {
      verdict: "unknown",
      checked: 0,
      reason: "the history is too large to track causality",
      isIncomplete: true,
    };
  }
  const checked = seen[type];
  if (checked === 0 && unplaced === 0) {
    return { verdict: "unknown", checked, reason: `no ${type} read was answered` };
  }
  const back = found.filter((one) => one.type === type && guarantees.includes(one.guarantee));
  const wrong = "older than what their client knew";
  return findingOf(back, { checked, unplaced }, "read", wrong);
}

function findingOf(
  found: readonly BackInTime[],
  { checked, unplaced }: { readonly checked: number; readonly unplaced: number },
  what: string,
  wrong: string,
): Finding {
  const [first] = found;
  const reason = `${found.length} of ${counted(checked, what)} ${wrong}`;
  if (first === undefined && unplaced > 0) {
    const why = `${counted(unplaced, "answer does", "answers do")} not say which write was shown or made`;
    return { verdict: "unknown", checked, reason: checked === 0 ? why : `${reason}; ${why}` };
  }
  if (first === undefined) return { verdict: "holds", checked, reason };
  const { operation, item, version, known, by, guarantee } = first;
  const { process, request, invoked, completed } = operation;
  return {
    verdict: "broken",
    checked,
    reason:
      `${reason}, first ${item} by ${process} (r${request}, ${toSeconds(invoked)} s): ` +
      `version ${version} after ${known} (${guarantee})`,
    at: completed ?? invoked,
    operations: [by.request, request],
  };
}
