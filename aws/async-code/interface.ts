/** What a program's code receives from the simulator, and what it returns. */

import type { Duration } from "../../sim/kernel/time.ts";
import type { Value } from "../../sim/parts/requests/condition.ts";
import type { Get, Write } from "../../sim/parts/requests/operation.ts";

export interface ProgramOptions {
  /**
   * Replaces packages or built-in modules with other packages or with files, also in the program's
   * dependencies. A relative path starts at the calling file.
   */
  readonly alias?: Readonly<Record<string, string>>;
  /** Selects entries in the `exports` of packages. "browser" also selects their browser builds. */
  readonly conditions?: readonly string[];
}

/** The `setup` of a program's placement, for a protocol with its own `deploy`. */
export interface ProgramSetup {
  /** The addresses that the node can send to, including its own. */
  readonly nodes: readonly string[];
  readonly settings?: object;
  /** The time that `setImmediate` waits. Defaults to 10 µs. */
  readonly immediateDelay?: Duration;
}

/** The argument of a program's default export, which is called on every start of a node. */
export interface ProgramNode<Message = unknown, Settings = Readonly<Record<string, unknown>>> {
  /** This node's address. */
  readonly self: string;
  /** The addresses of all nodes, including this one, in the same order on every node. */
  readonly nodes: readonly string[];
  /** The addresses of the other nodes. */
  readonly peers: readonly string[];
  /** The values of the protocol's settings. */
  readonly settings: Settings;
  readonly storage: ProgramStorage;
  /**
   * Sends a copy of the message, which may be lost, delayed or duplicated. Its field `kind` or `type`
   * names it in traces and faults.
   */
  send(to: string, message: Message): void;
}

/** A node's durable key-value store. A read sees the writes that have completed. */
export interface ProgramStorage {
  get<Stored = unknown>(key: string): Promise<Stored | undefined>;
  /** Returns the entries whose keys start with the prefix, in key order. */
  entries<Stored = unknown>(prefix?: string): Promise<[key: string, value: Stored][]>;
  /** Resolves once the value is durable. Writes complete in the order of the calls. */
  put(key: string, value: unknown): Promise<void>;
  delete(key: string): Promise<void>;
  /** Writes all entries or none. An undefined value deletes its key. */
  batch(entries: Iterable<readonly [key: string, value: unknown]>): Promise<void>;
}

/**
 * `value` is the item's value after the request, or undefined if there is no item. A put or delete
 * can omit it. A `rejected` request has had no effect and never will. A `failed` one may take effect.
 */
export type ProgramResponse =
  | { readonly value?: Value | undefined }
  | { readonly rejected: string }
  | { readonly failed: string };

/** What a program's default export returns or resolves to. Earlier messages wait until then. */
export interface ProgramHandlers<Message = unknown, View = unknown> {
  onMessage?(from: string, message: Message): unknown;
  /** Handles a client's request. Each attempt arrives at most once. */
  onRequest?(request: Get | Write): ProgramResponse | PromiseLike<ProgramResponse>;
  /** Returns the data that invariants and `status` read. It must not change anything. */
  view?(): View;
}
