/** Classifies the steps of any protocol by what they do, without knowing what their messages mean. */

import { recordKind } from "../../sim/kernel/delivery.ts";
import type { RoleStep } from "../../sim/kernel/observer.ts";
import type { AnyMessage, AnyRole } from "../../sim/kernel/role.ts";
import type { RoleStatus } from "../contracts/system-checks.ts";

type AnyMove = RoleStep<unknown, AnyMessage, unknown>;

type StatusReader = (role: AnyRole, move: AnyMove) => RoleStatus | undefined;

/**
 * A "takeover" sends a role's first messages after it has started to serve. Any other step is a
 * "broadcast" to several machines, a "reply" to one, or "local".
 */
export const stepKinds = ["takeover", "broadcast", "reply", "local"] as const;

export type StepKind = (typeof stepKinds)[number];

export interface ClassifiedStep {
  readonly kind: StepKind;
  /** Equal for steps of one role type with the same kinds of event and effects. */
  readonly type: string;
  /** The other machines to which the step sends messages. */
  readonly receivers: readonly string[];
  readonly persists: boolean;
}

export class StepClassifier {
  private readonly readStatus: StatusReader;
  private readonly statuses = new Map<string, string | undefined>();
  /** The roles that have started to serve but have sent nothing since. */
  private readonly takingOver = new Set<string>();
  private readonly machines: Map<string, string>;

  /** @param machines the machine of each address. Roles that are created later are added. */
  constructor(readStatus: StatusReader, machines: Iterable<readonly [string, string]>) {
    this.readStatus = readStatus;
    this.machines = new Map(machines);
  }

  /** Returns undefined if the step only changes private state or timers. */
  classify(role: AnyRole, move: AnyMove): ClassifiedStep | undefined {
    const { address, machine } = move.actor;
    if (move.event === undefined) this.machines.set(address, machine);
    const receivers: string[] = [];
    let persists = false;
    let effects = "";
    let previous = "";
    for (const effect of move.effects) {
      let label: string;
      if (effect.kind === "send") {
        label = effect.message.kind;
        const receiver = this.machines.get(effect.to) ?? machine;
        if (receiver !== machine && !receivers.includes(receiver)) receivers.push(receiver);
      } else if (effect.kind === "persist" || effect.kind === "checkpoint") {
        label = recordKind(effect.record);
        persists = true;
      } else if (effect.kind === "mark") label = effect.name;
      else continue;
      if (label !== previous) effects += ` ${label}`;
      previous = label;
    }
    const change = this.noteStatus(role, move);
    if (receivers.length > 0 && this.takingOver.delete(address))
      return { kind: "takeover", type: `${role.name} takeover`, receivers, persists };
    if (effects === "" && change === undefined) return undefined;
    const kind = receivers.length > 1 ? "broadcast" : receivers.length > 0 ? "reply" : "local";
    const type = `${role.name} ${change ?? `${labelEvent(move)}:${effects}`}`;
    return { kind, type, receivers, persists };
  }

  /** Returns a label for the role's change of status, if it had one. */
  private noteStatus(role: AnyRole, move: AnyMove): string | undefined {
    const { address } = move.actor;
    const before = this.statuses.get(address);
    const after = this.readStatus(role, move);
    if (before === after?.text) return undefined;
    this.statuses.set(address, after?.text);
    if (after?.state === "serving") this.takingOver.add(address);
    else this.takingOver.delete(address);
    return move.event && `${before} > ${after?.text}`;
  }
}

/** Timer names are left out, because they often contain IDs. */
function labelEvent({ event }: AnyMove): string {
  if (event?.kind === "message") return event.message.kind;
  if (event?.kind === "persisted") return `persisted ${recordKind(event.record)}`;
  return event?.kind ?? "start";
}
