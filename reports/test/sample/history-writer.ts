import type { Operation } from "../../../sim/client/history.ts";
import type { SimTime } from "../../../sim/kernel/time.ts";

/** Identifies one attempt. */
export type RequestId = Operation["request"];

/** The fields that a sample specifies for an operation. The rest are derived or have defaults. */
export type SampleOperation = Pick<Operation, "kind" | "key" | "outcome"> &
  Partial<
    Pick<Operation, "argument" | "result" | "version" | "error" | "attempt" | "retryOf" | "phase">
  > & {
    readonly client: number;
    readonly process: string;
    readonly consistency?: Operation["consistency"];
    readonly invoked: number;
    readonly completed: number | undefined;
  };

export interface HistoryWriter {
  readonly add: (entry: SampleOperation) => RequestId;
  /** Returns the operations in order of invocation. */
  readonly operations: () => readonly Operation[];
}

/** Numbers requests in the same way as real clients: `count * clients + client`. */
export function createHistoryWriter(clients: number): HistoryWriter {
  const counts = new Array<number>(clients).fill(0);
  const operations: Operation[] = [];
  return {
    add(entry) {
      const count = counts[entry.client] ?? 0;
      counts[entry.client] = count + 1;
      const request = (count * clients + entry.client) as RequestId;
      operations.push({
        consistency: undefined,
        argument: undefined,
        condition: undefined,
        result: undefined,
        version: 0,
        error: undefined,
        attempt: 0,
        retryOf: undefined,
        phase: "load",
        units: 1,
        ...entry,
        request,
        invoked: entry.invoked as SimTime,
        completed: entry.completed as SimTime | undefined,
      });
      return request;
    },
    operations: () =>
      [...operations].sort(
        (one, other) => one.invoked - other.invoked || one.request - other.request,
      ),
  };
}
