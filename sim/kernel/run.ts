import type { FalseFlush } from "./observer.ts";
import type { Observers } from "./observers.ts";
import { PendingEvents } from "./pending-events.ts";
import type { DrawSource } from "./random/draw-source.ts";
import type { Streams } from "./random/random.ts";
import type { SimTime } from "./time.ts";
import type { Recorder } from "./trace/recorder.ts";
import { noCause } from "./trace/trace.ts";

/**
 * The state shared by all kernel components in one run: the clock, the pending events and the
 * observers.
 */
export class Run {
  now = 0 as SimTime;
  /** The number of events so far, which is also the number of the next event. */
  events = 0;
  /**
   * The number of the event being handled. It is recorded as the cause of everything that the event
   * schedules.
   */
  current: number = noCause;
  /** Incremented whenever a running role stops because of a crash or an unhost. */
  generation = 0;
  readonly pending = new PendingEvents();
  readonly falseFlushes: FalseFlush[] = [];
  readonly streams: Streams;
  readonly recorder: Recorder;
  readonly observers: Observers;
  /** Replaces the default random streams. Undefined in a normal run. */
  readonly draws: DrawSource | undefined;

  constructor(streams: Streams, recorder: Recorder, observers: Observers, draws?: DrawSource) {
    this.draws = draws;
    this.streams = streams;
    this.recorder = recorder;
    this.observers = observers;
  }

  /**
   * Starts a new event and records it in the trace. The arguments are those of `Recorder.record`.
   */
  begin(kind: number, role: number, peer: number, label: number, cause: number): void {
    this.current = this.events++;
    this.draws?.onEvent(this.current, cause, this.now);
    this.recorder.record(this.now, kind, role, peer, label, cause);
  }
}
