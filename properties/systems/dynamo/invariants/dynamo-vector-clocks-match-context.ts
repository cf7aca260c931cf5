import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { Delete, Put } from "../../../../sim/parts/requests/operation.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { node } from "../../../../sim/systems/dynamo/node.ts";
import {
  formatVersionId,
  parseContext,
  type Version,
} from "../../../../sim/systems/dynamo/versions.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { Step } from "../../../contracts/property.ts";
import { findCreatedVersion, findStoredVersion } from "../new-versions.ts";

/**
 * Compares each new version's vector clock with the context that its client sent. A clock covers
 * the versions that it descends from. A clock that covers too few leaves obsolete siblings, and a
 * clock that covers too many silently replaces versions that the client never saw. A clock at its
 * size limit may lack entries.
 */
export const dynamoVectorClocksMatchContext = defineInvariant({
  name: "dynamo-vector-clocks-match-context",
  label: "vector clocks match the read context",
  aspect: "other",
  violation: "a write got the wrong vector clock",
  statement:
    "The vector clock of a new version covers exactly the client's context and the version itself.",
  source: "DeCandia et al., SOSP 2007, §4.1 and §4.4",
  watches: [node],
  subscriptions: [subscribe(node, { receives: ["forward"], events: ["persisted"] })],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    /**
     * For each key and coordinator name in a clock, the counter of the latest version on that
     * coordinator's disk.
     */
    const latest = new Map<string, number>();
    return (step) => {
      const { maxVectorClockEntries, dottedVersionVectors } = step.actor.state.setup.config;
      const stored = dottedVersionVectors ? findStoredVersion(step) : undefined;
      if (stored !== undefined)
        latest.set(`${stored.key} ${stored.version.node}`, stored.version.count);
      const write = findClientWrite(step);
      const created = write === undefined ? undefined : findCreatedVersion(step);
      if (write === undefined || created === undefined) return undefined;
      count();
      const { key, version } = created;
      const context = toCounters(parseContext(write.context).clock);
      if (
        write.condition !== undefined ||
        version.value !== (write.kind === "put" ? write.value : undefined)
      ) {
        return `${formatVersionId(version)} of ${key} is not what r${write.request} requested`;
      }
      const previous = dottedVersionVectors ? (latest.get(`${key} ${version.node}`) ?? 0) : 0;
      if (previous > (context.get(version.node) ?? 0))
        return `${formatVersionId(version)} of ${key} replaces ${version.node}:${previous}, which its client had not read`;
      const mismatch = findClockMismatch(context, created.version, maxVectorClockEntries);
      return mismatch && `${formatVersionId(created.version)} of ${created.key} ${mismatch}`;
    };
  },
});

type Counters = ReadonlyMap<string, number>;

const toCounters = (clock: Version["clock"]): Counters =>
  new Map(clock.map(({ node: name, count }) => [name, count]));

function findClientWrite(step: Step): Put | Delete | undefined {
  const event = step.by(node)?.event;
  if (event?.kind !== "message" || event.message.kind !== "forward") return undefined;
  const { request } = event.message;
  if (request.kind !== "put" && request.kind !== "delete") return undefined;
  return request;
}

function findClockMismatch(
  context: Counters,
  version: Version,
  maxVectorClockEntries: number,
): string | undefined {
  const counters = toCounters(version.clock);
  const contextCount = context.get(version.node) ?? 0;
  if (version.count <= contextCount)
    return `has counter ${version.count}, which is not above the counter ${contextCount} that its client had read`;
  for (const [name, count] of counters) {
    const read = context.get(name) ?? 0;
    if (name !== version.node && count !== read) {
      return `covers ${counted(count, "version")} from ${name}, but its client had read ${read}`;
    }
  }
  const missing = [...context.keys()].filter((name) => !counters.has(name));
  const isTruncated = counters.size === maxVectorClockEntries - 1;
  return missing.length > 0 && !isTruncated
    ? `does not cover the versions from ${missing.join(" and ")} that its client had read`
    : undefined;
}
