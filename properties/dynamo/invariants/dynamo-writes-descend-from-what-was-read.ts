import type { Delete, Put } from "../../../sim/client/operation.ts";
import { counted } from "../../../sim/parts/counted.ts";
import { node } from "../../../sim/systems/dynamo/node.ts";
import { contextOf, nameOf, type Version } from "../../../sim/systems/dynamo/versions.ts";
import type { Invariant, Step } from "../../property.ts";
import { begunIn, storedIn } from "../begun.ts";

/**
 * Less would leave versions beside their successors; more would replace what the client never saw, and
 * nobody would notice. A clock at its limit may lack entries.
 */
export const dynamoWritesDescendFromWhatWasRead: Invariant = {
  kind: "invariant",
  name: "dynamo-writes-descend-from-what-was-read",
  statement:
    "A new version has seen what its client gave back as context, itself, and nothing else.",
  source: "DeCandia et al., SOSP 2007, §4.1 and §4.4",
  watches: [node],
  onOccasion: true,

  watch() {
    let checked = 0;
    /** By key and clock name: the count of the latest version on its coordinator's disk. */
    const latest = new Map<string, number>();
    return {
      get checked() {
        return checked;
      },
      after(step) {
        const { clockLimit, tellsWritesApart } = step.by(node)!.who.state.setup.config;
        const stored = tellsWritesApart ? storedIn(step) : undefined;
        if (stored !== undefined)
          latest.set(`${stored.key} ${stored.version.node}`, stored.version.count);
        const write = findClientWrite(step);
        const begun = write === undefined ? undefined : begunIn(step);
        if (write === undefined || begun === undefined) return undefined;
        checked += 1;
        const { key, version } = begun;
        const context = countsOf(contextOf(write.context).clock);
        if (
          write.condition !== undefined ||
          version.value !== (write.kind === "put" ? write.value : undefined)
        ) {
          return `${nameOf(version)} of ${key} is not what r${write.request} requested`;
        }
        const previous = tellsWritesApart ? (latest.get(`${key} ${version.node}`) ?? 0) : 0;
        if (previous > (context.get(version.node) ?? 0))
          return `${nameOf(version)} of ${key} replaces ${version.node}:${previous}, which its client had not read`;
        const wrong = differenceOf(context, begun.version, clockLimit);
        return wrong && `${nameOf(begun.version)} of ${begun.key} ${wrong}`;
      },
    };
  },
};

type Counts = ReadonlyMap<string, number>;

const countsOf = (clock: Version["clock"]): Counts =>
  new Map(clock.map(({ node: name, count }) => [name, count]));

function findClientWrite(step: Step): Put | Delete | undefined {
  const event = step.by(node)?.event;
  if (event?.kind !== "message" || event.message.kind !== "forward") return undefined;
  const { request } = event.message;
  if (request.kind !== "put" && request.kind !== "delete") return undefined;
  return request;
}

function differenceOf(context: Counts, version: Version, clockLimit: number): string | undefined {
  const seen = countsOf(version.clock);
  const own = context.get(version.node) ?? 0;
  if (version.count <= own) return `counts ${version.count} where its client had read ${own}`;
  for (const [name, count] of seen) {
    const read = context.get(name) ?? 0;
    if (name !== version.node && count !== read) {
      return `has seen ${counted(count, "version")} of ${name}, and its client ${read}`;
    }
  }
  const missing = [...context.keys()].filter((name) => !seen.has(name));
  const isCut = seen.size === clockLimit - 1;
  return missing.length > 0 && !isCut
    ? `has not seen those of ${missing.join(" and ")}, which its client had read`
    : undefined;
}
