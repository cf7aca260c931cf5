import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { DynamoMessage, DynamoRecord } from "../../../../sim/systems/dynamo/messages.ts";
import { node } from "../../../../sim/systems/dynamo/node.ts";
import type { NodeState } from "../../../../sim/systems/dynamo/state.ts";
import { formatVersionId, type Versions } from "../../../../sim/systems/dynamo/versions.ts";
import { DiskLosses } from "../../../checks/disk-losses.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { RoleStep, Step } from "../../../contracts/property.ts";
import { findViolation } from "../../../history-analysis/rules/expected-write.ts";
import { listHeld } from "../copies.ts";
import { findDropped } from "../rules/version-replacement.ts";

/**
 * Checks each machine on its own, so that another replica or anti-entropy cannot hide a loss. On
 * disk, a "keep" record stores versions, and a "delivered" record deletes a hint after its handoff.
 */
export const dynamoDropsOnlyReplacedVersions = defineInvariant({
  name: "dynamo-drops-only-replaced-versions",
  label: "only replaced versions are dropped",
  aspect: "other",
  violation: "a node dropped a current version",
  statement:
    "A machine keeps a version that it stored or confirmed until a newer one replaces it or its handoff is confirmed.",
  source: "DeCandia et al., SOSP 2007, §4.4 and §4.6",
  watches: [node],
  subscriptions: [
    subscribe(node, {
      receives: ["store", "hand-off"],
      events: ["persisted"],
      sends: ["hand-off"],
      effects: ["persist"],
    }),
  ],
  skipIfNothingChecked: true,
  createCheck: ({ count }) => new HeldVersionChecker(count),
});

type NodeStep = RoleStep<NodeState, DynamoMessage, DynamoRecord>;

class HeldVersionChecker {
  private readonly count: () => void;
  private readonly losses = new DiskLosses();
  /** For each machine and key, the versions that the machine held when it was last checked. */
  private readonly previous = new Map<Address, Map<string, Versions>>();

  constructor(count: () => void) {
    this.count = count;
  }

  afterStep(step: Step): string | undefined {
    const roleStep = step.by(node)!;
    const { event, actor } = roleStep;
    const { address, state } = actor;
    if (event === undefined) {
      // The machine has just started. Its disk may have finished writing records during the
      // crash, which no event reported.
      const unreported = actor.disk.slice(this.losses.countFlushed(address));
      if (this.losses.observe(roleStep) || !this.previous.has(address))
        this.previous.set(address, new Map());
      return this.checkAllKeys(state, unreported);
    }
    if (event.kind !== "persisted") return this.checkEffects(roleStep);
    this.losses.observe(roleStep);
    const { record } = event;
    if (record.kind === "keep") return this.checkKey(state, record.key, record.versions);
    if (record.kind === "delivered") return this.checkKey(state, record.key, [], record.versions);
    return this.checkAllKeys(state, []);
  }

  /** A machine that responds to a "store" or a "hand-off" confirms the versions in it. */
  private checkEffects({ event, effects, actor: { state } }: NodeStep): string | undefined {
    const message = event?.kind === "message" ? event.message : undefined;
    let error: string | undefined;
    for (const effect of effects) {
      if (effect.kind === "persist" && effect.record.kind === "delivered") {
        const { to, key, versions } = effect.record;
        const isConfirmed =
          message?.kind === "handed-off" &&
          findDropped(versions, message.versions, state.setup.config) === undefined;
        if (!isConfirmed)
          error ??= `${state.self} deleted its hint for ${key} before ${to} confirmed it`;
      }
      if (effect.kind !== "send") continue;
      if (effect.message.kind === "hand-off")
        error ??= this.checkKey(state, effect.message.key, []);
      else if (message?.kind === "store" || message?.kind === "hand-off")
        error ??= this.checkKey(state, message.key, message.versions);
    }
    return error;
  }

  /** The machine must hold its earlier versions and those `added`, except for those `released`. */
  private checkKey(state: NodeState, key: string, added: Versions, released: Versions = []) {
    this.count();
    const known = this.previous.get(state.self)!;
    const held = listHeld(state, key);
    const dropped = findDropped(
      [...(known.get(key) ?? []), ...added],
      released.length === 0 ? held : [...held, ...released],
      state.setup.config,
    );
    known.set(key, held);
    return (
      dropped &&
      `${state.self} lacks version ${formatVersionId(dropped)} of ${key}, which it had stored or confirmed and which nothing replaces`
    );
  }

  private checkAllKeys(state: NodeState, unreported: readonly DynamoRecord[]): string | undefined {
    return findViolation(this.previous.get(state.self)!.keys(), (key) => {
      const released = unreported.flatMap((record) =>
        "key" in record && record.key === key ? record.versions : [],
      );
      return this.checkKey(state, key, [], released);
    });
  }
}
