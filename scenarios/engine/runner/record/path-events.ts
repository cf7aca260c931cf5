/** The events on the paths of requests, in columns, because an object for each would take 15 MB. */

export const noEntry = -1;

const fields = { path: 0, step: 1, role: 2, event: 3, depth: 4, previous: 5 } as const;
const stride = Object.keys(fields).length;
const initialCapacity = 4_096;

export interface PathEvent {
  /** The index of the path. */
  readonly path: number;
  readonly step: number;
  readonly role: number;
  /** The event's number in the trace. */
  readonly event: number;
  /** The number of steps since the last message that carried the request's ID. */
  readonly depth: number;
}

/** An entry is the index of an event. Each path links its entries, from the latest to the earliest. */
export class PathEvents {
  private values = new Int32Array(initialCapacity * stride);
  private times = new Float64Array(initialCapacity);
  private length = 0;
  private readonly latest: Int32Array;

  constructor(pathCount: number) {
    this.latest = new Int32Array(pathCount).fill(noEntry);
  }

  /** Inserts the event in the order of event numbers, and returns its entry. */
  add({ path, step, role, event, depth }: PathEvent, at: number): number {
    if (this.length === this.times.length) this.grow();
    const { values } = this;
    const entry = this.length++;
    let next = noEntry;
    let previous = this.latest[path]!;
    while (previous !== noEntry && this.event(previous) > event) {
      next = previous;
      previous = this.read(previous, fields.previous);
    }
    if (next === noEntry) this.latest[path] = entry;
    else values[next * stride + fields.previous] = entry;
    const start = entry * stride;
    values[start + fields.path] = path;
    values[start + fields.step] = step;
    values[start + fields.role] = role;
    values[start + fields.event] = event;
    values[start + fields.depth] = depth;
    values[start + fields.previous] = previous;
    this.times[entry] = at;
    return entry;
  }

  /** Returns the latest matching entry of a path, or `noEntry`. */
  findLast(path: number, matches: (entry: number) => boolean): number {
    let entry = this.latest[path]!;
    while (entry !== noEntry && !matches(entry)) entry = this.read(entry, fields.previous);
    return entry;
  }

  path(entry: number): number {
    return this.read(entry, fields.path);
  }

  step(entry: number): number {
    return this.read(entry, fields.step);
  }

  role(entry: number): number {
    return this.read(entry, fields.role);
  }

  event(entry: number): number {
    return this.read(entry, fields.event);
  }

  depth(entry: number): number {
    return this.read(entry, fields.depth);
  }

  time(entry: number): number {
    return this.times[entry]!;
  }

  private read(entry: number, field: number): number {
    return this.values[entry * stride + field]!;
  }

  private grow(): void {
    const { values, times } = this;
    this.values = new Int32Array(2 * values.length);
    this.values.set(values);
    this.times = new Float64Array(2 * times.length);
    this.times.set(times);
  }
}
