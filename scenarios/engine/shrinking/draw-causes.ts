/** Attributes every event of a scripted run to a request or to background work. */

import { client } from "../../../sim/client/client.ts";
import type { ClientState } from "../../../sim/client/client-state.ts";
import type { DrawingRole } from "../../../sim/kernel/random/draw-source.ts";
import type { AnyMessage, Event } from "../../../sim/kernel/role.ts";
import { type Draw, windowLength } from "./draw.ts";

/** The first ID of a request, or a negative number for a window of background work. */
export type Cause = number;

const backgroundAt = (time: number): Cause => -1 - Math.floor(time / windowLength);

export const encodeCause = ({ request, window = 0 }: Draw): Cause =>
  request ?? backgroundAt(window);

export const decodeCause = (cause: Cause): Pick<Draw, "request" | "window"> =>
  cause >= 0 ? { request: cause } : { window: (-1 - cause) * windowLength };

export class DrawCauses {
  /** The cause of the current event. */
  current: Cause = backgroundAt(0);
  private event = 0;
  private now = 0;
  private readonly byEvent: Cause[] = [];
  /** One client event can send several requests, so their causes cannot be inherited from the event. */
  private readonly byClientMessage = new Map<AnyMessage, Cause>();

  onEvent(number: number, parent: number, now: number): void {
    this.event = number;
    this.now = now;
    this.assign(parent < number ? this.byEvent[parent]! : backgroundAt(now));
  }

  onDispatch(event: Event<AnyMessage, unknown> | undefined): void {
    if (event?.kind === "message") {
      this.assign(this.byClientMessage.get(event.message) ?? this.current);
    } else if (event === undefined || (event.kind === "timer" && !this.isPerRequest(event.timer))) {
      this.assign(backgroundAt(this.now));
    }
  }

  attributeMessage(sender: DrawingRole, message: AnyMessage): Cause {
    if (sender.role !== client || !("request" in message)) return this.current;
    const cause = this.findRequest(sender, Number(message.request));
    this.byClientMessage.set(message, cause);
    return cause;
  }

  /**
   * Returns the cause of a timer that is being set. The names of a client's retry and think timers
   * end in a request ID.
   */
  attributeTimer(owner: DrawingRole, timer: string): Cause {
    if (owner.role !== client) return this.current;
    return this.findRequest(owner, Number(timer.slice(timer.lastIndexOf("-") + 1)));
  }

  private findRequest({ state }: DrawingRole, id: number): Cause {
    return (state as ClientState).scriptedIds?.firstIds.get(id) ?? backgroundAt(this.now);
  }

  /**
   * True if the timer belongs to the current request, which is assumed if its name contains a
   * digit. A role that keeps one timer per request has to number them. Other timers, such as
   * heartbeats and election timeouts, are shared, and do not belong to the request that happened to
   * set them last.
   */
  private isPerRequest(timer: string): boolean {
    return this.current >= 0 && /\d/.test(timer);
  }

  private assign(cause: Cause): void {
    this.current = cause;
    this.byEvent[this.event] = cause;
  }
}
