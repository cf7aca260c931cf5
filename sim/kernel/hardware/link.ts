import type { Sampler } from "../random/distribution.ts";
import type { RandomStream, Streams } from "../random/random.ts";
import type { RoleInstance } from "../role-instance.ts";

/** From one role to another. When a role ends and its address is hosted again, links live on. */
export class Link {
  readonly index: number;
  from: RoleInstance;
  to: RoleInstance;
  delay: Sampler;
  /** Within one machine: no delay, and no fault is asked. */
  loopback: boolean;
  /** The last byte sent so far is on the wire. */
  freeAt = 0;
  lastArrival = 0;
  /** When the receiver's processor is done with the last message, had there never been a pause. */
  lastServed = 0;
  private readonly streams: Streams;
  // Made when first drawn from: most links of a large table are within a machine, and never draw.
  private drawnDelays: RandomStream | undefined;
  private drawnCopies: RandomStream | undefined;

  constructor(
    index: number,
    from: RoleInstance,
    to: RoleInstance,
    delay: Sampler,
    streams: Streams,
  ) {
    this.index = index;
    this.from = from;
    this.to = to;
    this.delay = delay;
    this.loopback = from.machine === to.machine;
    this.streams = streams;
  }

  /** Where the delays of its messages are drawn from. */
  get random(): RandomStream {
    this.drawnDelays ??= this.streams(`net/${this.from.address}>${this.to.address}`);
    return this.drawnDelays;
  }

  /** Copies have delays of their own; drawing them from `random` would shift all later messages. */
  get copies(): RandomStream {
    this.drawnCopies ??= this.streams(`copy/${this.from.address}>${this.to.address}`);
    return this.drawnCopies;
  }
}
