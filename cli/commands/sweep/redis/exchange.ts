/** The coordinator's side of the queue: one exchange tells what became of every batch. */

import type { Queue } from "bullmq";
import type { Redis } from "ioredis";
import type { Batch, Judged } from "./batch.ts";
import { announce, type OpenSweep, withdraw } from "./open-sweeps.ts";

export type Answer =
  | { readonly kind: "waiting" | "active" }
  | { readonly kind: "judged"; readonly lines: Judged; readonly milliseconds: number }
  | { readonly kind: "failed"; readonly reason: string };

export type Answers = ReadonlyMap<string, Answer>;

export interface Exchange {
  /**
   * Forgets some batches and asks after others, by their names. What the server does not know, because
   * it is new or because the server has lost it, is handed in.
   *
   * @throws Error while there is no server
   */
  exchange(gone: readonly string[], batches: ReadonlyMap<string, Batch>): Promise<Answers>;
  close(): Promise<void>;
}

export function openExchange(
  queue: Queue<Batch, Judged>,
  client: Redis,
  sweep: OpenSweep,
): Exchange {
  const answerFor = async (name: string, batch: Batch): Promise<Answer> => {
    const state = await queue.getJobState(name);
    if (state === "unknown") await queue.add("judge", batch, { jobId: name });
    if (state === "active") return { kind: "active" };
    if (state !== "completed" && state !== "failed") return { kind: "waiting" };
    const job = await queue.getJob(name);
    // Lost in between: the next exchange hands it in again.
    if (job === undefined) return { kind: "waiting" };
    if (state === "failed") return { kind: "failed", reason: job.failedReason };
    const { returnvalue: lines, finishedOn = 0, processedOn = 0 } = job;
    return { kind: "judged", lines, milliseconds: finishedOn - processedOn };
  };
  return {
    async exchange(gone, batches) {
      await announce(client, sweep);
      await Promise.all(gone.map((name) => queue.remove(name)));
      const answers = [...batches].map(
        async ([name, batch]) => [name, await answerFor(name, batch)] as const,
      );
      return new Map(await Promise.all(answers));
    },
    async close() {
      try {
        await withdraw(client, sweep);
      } catch {
        // There is no server to tell: its word on this sweep runs out by itself.
      }
      client.disconnect();
    },
  };
}
