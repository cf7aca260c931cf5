import type { Observers } from "./observers.ts";
import { PendingEvents } from "./pending-events.ts";
import type { DrawSource } from "./random/draw-source.ts";
import type { Streams } from "./random/random.ts";
import type { SimTime } from "./time.ts";
import type { Recorder } from "./trace/recorder.ts";
import { noCause } from "./trace/trace.ts";

/** What all parts of one run share: the clock, what is pending, who is told. */
export class Run {
  now = 0 as SimTime;
  /** Events so far: the number of the next one. */
  events = 0;
  /** Number of the event being handled: the cause of all that happens now. */
  current: number = noCause;
  /** Changes whenever a running role stops: its machine crashes, or it ends. */
  generation = 0;
  readonly pending = new PendingEvents();
  readonly streams: Streams;
  readonly recorder: Recorder;
  readonly observers: Observers;
  /** Undefined in an ordinary run. */
  readonly draws: DrawSource | undefined;

  constructor(streams: Streams, recorder: Recorder, observers: Observers, draws?: DrawSource) {
    this.draws = draws;
    this.streams = streams;
    this.recorder = recorder;
    this.observers = observers;
  }

  /** Begins a new event and takes it down. Arguments as in `Recorder.record`. */
  begin(kind: number, role: number, peer: number, label: number, cause: number): void {
    this.current = this.events++;
    this.draws?.onEvent(this.current, cause, this.now);
    this.recorder.record(this.now, kind, role, peer, label, cause);
  }
}
