import type { Order } from "../judge-unit.ts";
import { type SharedOptions, unitName } from "../plan.ts";
import type { SweepCallbacks } from "../pool.ts";
import { type Batch, newPace } from "./batch.ts";
import type { Answer, Answers } from "./exchange.ts";

/** Batches that lie ready when nobody is known to work yet; then as many as are being judged. */
const fewestReady = 4;

/** Which units are out, in which batches, and which are still to be handed out. */
export interface Ledger {
  readonly out: ReadonlyMap<string, Batch>;
  /** Makes as many batches as the last answers call for. */
  handOutMore(answers: Answers): void;
  /**
   * Passes on what was judged, and takes back what was not. Returns the names of batches that are done with.
   *
   * @throws Error when a batch has failed
   */
  settle(answers: Answers): readonly string[];
  /** Whether anything that is out is still wanted. */
  isWanted(): boolean;
}

/** A sweep hands its runs out at once, or in parts that depend on those before. */
interface Part {
  readonly session: string;
  /** From 1. */
  readonly part: number;
  readonly manner: SharedOptions;
}

export function newLedger(
  { session, part, manner }: Part,
  units: readonly Order[],
  callbacks: SweepCallbacks,
): Ledger {
  const out = new Map<string, Batch>();
  const pace = newPace();
  /** The next one last. */
  const left = [...units].reverse();
  let batches = 0;

  const nextUnits = (): readonly Order[] => {
    const next: Order[] = [];
    for (const size = pace.size(); next.length < size && left.length > 0; ) {
      const unit = left.pop()!;
      if (callbacks.wants(unit)) next.push(unit);
    }
    return next;
  };
  const isOver = (batch: Batch): boolean => !batch.units.some(callbacks.wants);
  const settleOne = (batch: Batch, answer: Answer): boolean => {
    if (answer.kind === "failed") throw failure(batch, answer.reason);
    if (answer.kind !== "judged") return answer.kind === "waiting" && isOver(batch);
    const { lines, milliseconds } = answer;
    pace.learn(lines.length, milliseconds);
    const judged = new Set(lines.map(unitName));
    left.push(...batch.units.filter((unit) => !judged.has(unitName(unit))).reverse());
    for (const line of lines) callbacks.take(line);
    return true;
  };
  return {
    out,
    handOutMore(answers) {
      const ready = count(answers, "waiting");
      const wanted = Math.max(fewestReady, count(answers, "active"));
      for (let more = wanted - ready; more > 0; more -= 1) {
        const next = nextUnits();
        if (next.length === 0) return;
        batches += 1;
        out.set(`${session}-${part}-${batches}`, { session, manner, units: next });
      }
    },
    settle(answers) {
      const done = [...answers].filter(([name, answer]) => settleOne(out.get(name)!, answer));
      for (const [name] of done) out.delete(name);
      return done.map(([name]) => name);
    },
    isWanted: () => [...out.values()].some((batch) => !isOver(batch)),
  };
}

const count = (answers: Answers, kind: Answer["kind"]): number =>
  [...answers.values()].filter((answer) => answer.kind === kind).length;

function failure({ units }: Batch, reason: string): Error {
  const [first] = units;
  return new Error(`no worker could judge ${first?.scenario} from seed ${first?.seed}: ${reason}`);
}
