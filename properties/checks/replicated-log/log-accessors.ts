/** How the log invariants read a user's role. Most callers are JavaScript, so every result is validated. */

import type { RoleView } from "../../../sim/kernel/observer.ts";
import type { Role } from "../../../sim/kernel/role.ts";
import { type OptionKeys, validateOptions } from "../../../sim/parts/settings/options.ts";

/** Reads a role that keeps one replicated log. Indexes start at 1, as in the Raft paper. */
export interface LogAccessors<State, Entry> {
  // biome-ignore lint/suspicious/noExplicitAny: only the role's state type matters here.
  readonly role: Role<State, any, any, any>;
  /** The node's current term, view or epoch. */
  term(state: State): number;
  /** Whether the node leads its term. A leader that first recovers its log leads only afterward. */
  isLeader(state: State): boolean;
  /** The entries, oldest first. The protocol may replace an entry, but must not modify it. */
  log(state: State): readonly Entry[];
  /** The highest index up to which the node considers its own log committed, or 0 if none. */
  commitIndex(state: State): number;
  /** The index of the first entry of `log`, if the log is compacted. Defaults to 1. */
  firstIndex?(state: State): number;
  /** The node's replication group, if there are several. */
  group?(state: State): string | number;
  /**
   * The term in which an entry was created. Defaults to its field `term`. Use `false` if entries
   * have no term, as in Viewstamped Replication. Log matching is then left out.
   */
  readonly entryTerm?: ((entry: Entry) => number) | false;
  /** The part of an entry that must be equal on all nodes. Defaults to the whole entry. */
  entryContent?(entry: Entry): unknown;
}

export type AnyLogAccessors = LogAccessors<unknown, unknown>;

const accessorKeys: OptionKeys<AnyLogAccessors> = {
  role: true,
  term: true,
  isLeader: true,
  log: true,
  commitIndex: true,
  firstIndex: true,
  group: true,
  entryTerm: true,
  entryContent: true,
};

const requiredAccessors: readonly string[] = ["term", "isLeader", "log", "commitIndex"];

/** @throws RangeError for an unknown key, a missing role or an accessor that is not a function */
export function validateAccessors(accessors: AnyLogAccessors): void {
  validateOptions("logInvariants", accessors, accessorKeys);
  if (typeof accessors.role?.handle !== "function") {
    throw new RangeError(
      'logInvariants() needs "role": the object with start and handle that keeps the log',
    );
  }
  for (const name of Object.keys(accessorKeys) as (keyof AnyLogAccessors)[]) {
    const value = accessors[name];
    if (name === "role" || typeof value === "function") continue;
    if (value === undefined && !requiredAccessors.includes(name)) continue;
    if (value === false && name === "entryTerm") continue;
    const parameter = name.startsWith("entry") ? "a log entry" : "the role's state";
    throw new RangeError(
      `logInvariants() needs "${name}" to be a function of ${parameter}, but it is ${abbreviate(value)}`,
    );
  }
}

/** What the accessors report about one node after a step. */
export interface LogState {
  readonly group: string | number | undefined;
  readonly term: number;
  readonly isLeader: boolean;
  readonly log: readonly unknown[];
  readonly firstIndex: number;
  readonly commitIndex: number;
}

type NodeView = RoleView<unknown, unknown>;

/**
 * Returns undefined while a program is starting.
 *
 * @throws RangeError if an accessor returns a value of the wrong type
 */
export function readLogState(accessors: AnyLogAccessors, node: NodeView): LogState | undefined {
  const { role } = accessors;
  const { address } = node;
  const state = role.readOpaqueState ? role.readOpaqueState(node.state) : node.state;
  if (state === undefined) return undefined;
  const term = accessors.term(state);
  const isLeader = accessors.isLeader(state);
  const log = accessors.log(state);
  const commitIndex = accessors.commitIndex(state);
  const firstIndex = accessors.firstIndex ? accessors.firstIndex(state) : 1;
  const group = accessors.group?.(state);
  if (!Number.isFinite(term)) reject("term", term, address, "a number");
  if (typeof isLeader !== "boolean") reject("isLeader", isLeader, address, "true or false");
  if (!Array.isArray(log)) reject("log", log, address, "an array of entries");
  if (!Number.isInteger(commitIndex) || commitIndex < 0)
    reject("commitIndex", commitIndex, address, "0 or a log index, which starts at 1");
  if (!Number.isInteger(firstIndex) || firstIndex < 1)
    reject("firstIndex", firstIndex, address, "a log index, which starts at 1");
  if (accessors.group && typeof group !== "string" && !Number.isFinite(group))
    reject("group", group, address, "a string or a number");
  return { group, term, isLeader, log, firstIndex, commitIndex };
}

/**
 * Returns undefined if the protocol's entries have no term.
 *
 * @throws RangeError if the entry is missing or its term is not a number
 */
export function readEntryTerm(
  { entryTerm }: AnyLogAccessors,
  entry: unknown,
  address: string,
): number | undefined {
  if (entry === undefined || entry === null)
    reject("log", [entry], address, "entries without gaps or placeholders");
  if (entryTerm === false) return undefined;
  const term = entryTerm ? entryTerm(entry) : (entry as { readonly term: number }).term;
  if (Number.isFinite(term)) return term;
  if (entryTerm) reject("entryTerm", term, address, "a number");
  throw new RangeError(
    `logInvariants(): the entry ${abbreviate(entry)} of ${address} has no numeric field "term": set entryTerm to a function that reads it, or to false if entries have no term`,
  );
}

function reject(accessor: string, value: unknown, address: string, expected: string): never {
  throw new RangeError(
    `logInvariants(): ${accessor} returned ${abbreviate(value)} for ${address}: expected ${expected}`,
  );
}

/** Formats plain data so that the order of keys and fields that are undefined do not matter. */
export function formatData(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(formatData).join(", ")}]`;
  const members =
    value instanceof Map || value instanceof Set
      ? [...value].map(formatData)
      : Object.entries(value)
          .filter(([, member]) => member !== undefined)
          .map(([key, member]) => `${key}: ${formatData(member)}`);
  return `{${members.sort((one, other) => (one < other ? -1 : 1)).join(", ")}}`;
}

const maxTextLength = 200;

export function abbreviate(value: unknown): string {
  const text = formatData(value);
  return text.length > maxTextLength ? `${text.slice(0, maxTextLength)}…` : text;
}
