/** Events that stream consumers record for observers. */

import type { AnyMessage } from "../../../kernel/role.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";

/** The consumer's code has processed these records from the shard. */
export interface StreamApplied extends AnyMessage {
  readonly kind: "stream-applied";
  readonly shard: string;
  readonly records: readonly { readonly sequence: Lsn; readonly key: string }[];
}

export interface StreamReadRefused extends AnyMessage {
  readonly kind: "stream-read-refused";
}
