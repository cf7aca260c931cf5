import { setTimeout as wait } from "node:timers/promises";
import { reasonOf } from "./connect.ts";
import type { Answers, Exchange } from "./exchange.ts";
import type { Ledger } from "./ledger.ts";

/** ms between two exchanges with the server. */
const pause = 50;

/** Exchanges without a sign of a worker until somebody is told: about 3 s. */
const patience = 60;

export interface Listener {
  /** The server is away for this reason. */
  onOutage(reason: string): void;
  /** It was away and is back. */
  onReturn(): void;
  /** So far, nobody takes what lies ready. */
  onSilence(): void;
}

/**
 * Has everything in the ledger judged by whoever takes it from the queue. What this process knows is
 * what counts: the server, or any worker, may forget all of it at any moment, and it is handed out again.
 */
export async function handOut(server: Exchange, ledger: Ledger, listener: Listener): Promise<void> {
  let answers: Answers = new Map();
  let done: readonly string[] = [];
  let isAway = false;
  let silence = 0;
  ledger.handOutMore(answers);
  while (ledger.out.size > 0 && !(isAway && !ledger.isWanted())) {
    try {
      answers = await server.exchange(done, ledger.out);
      if (isAway) listener.onReturn();
      isAway = false;
    } catch (error) {
      if (!isAway) listener.onOutage(reasonOf(error));
      isAway = true;
      await wait(pause);
      continue;
    }
    done = ledger.settle(answers);
    ledger.handOutMore(answers);
    const isSilent = [...answers.values()].every(({ kind }) => kind === "waiting");
    silence = isSilent ? silence + 1 : Number.NEGATIVE_INFINITY;
    if (silence === patience) listener.onSilence();
    await wait(pause);
  }
  // Without a server to forget the last ones, they go when their time has come.
  await server.exchange(done, new Map()).catch(() => {});
}
