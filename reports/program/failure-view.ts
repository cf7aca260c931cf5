/** The content of the page for a user's program that failed. All of it is plain text. */

export interface CallView {
  /** The process and the position of the call within it, such as "worker #3". */
  readonly label: string;
  /** The simulated time at which the call was sent. */
  readonly time: string;
  readonly operation: string;
  readonly table: string | undefined;
  /** The fields of the request, each as "name: value". */
  readonly request: readonly string[];
  readonly outcome: "ok" | "failed" | "unknown";
  /** "OK", the type of the error, or the reason that there is no response. */
  readonly status: string;
  readonly response: readonly string[];
  readonly attempt: number | undefined;
  readonly source: string | undefined;
  readonly notes: readonly string[];
}

export interface FailureView {
  /** The name and version of the tool. */
  readonly tool: string;
  readonly seed: number;
  readonly message: string;
  readonly faults: readonly string[];
  readonly replay: string;
  readonly warnings: readonly string[];
  readonly output: string | undefined;
  /** The number of calls in the run, including omitted calls. */
  readonly callCount: number;
  /** A number stands for that many omitted calls. */
  readonly calls: readonly (CallView | number)[];
}
