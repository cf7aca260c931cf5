/** Internode messages for counters and logged batches. */

import type { LocalTime } from "../../kernel/time.ts";
import type { RequestId } from "../../parts/requests/operation.ts";
import type { WriteLevel } from "./levels.ts";
import type { KeyedRow } from "./rows.ts";

/** Asks a replica to lead a counter increment and replicate the result. */
export interface Count extends Expiring {
  readonly kind: "count";
  /** The client's request ID. */
  readonly increment: RequestId;
  readonly key: string;
  readonly add: number;
  readonly bytes: number;
  readonly level: WriteLevel;
}

/**
 * Asks a node to store these writes in its batch log until the coordinator reports them complete.
 */
export interface LogBatch extends Expiring {
  readonly kind: "log-batch";
  readonly call: number;
  readonly writes: readonly KeyedRow[];
}

export interface BatchLogged {
  readonly kind: "batch-logged";
  readonly call: number;
}

export interface ForgetBatch extends Expiring {
  readonly kind: "forget-batch";
  readonly call: number;
}

/** An internode request, which its receiver drops once it has expired. */
export interface Expiring {
  /** The sender's clock. */
  readonly createdAt?: LocalTime;
}
