import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { node } from "../../../../sim/systems/dynamo/node.ts";
import type { NodeState } from "../../../../sim/systems/dynamo/state.ts";
import { formatVersionId, type Version } from "../../../../sim/systems/dynamo/versions.ts";
import { DiskLosses } from "../../../checks/disk-losses.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { readAcknowledged, type WrittenVersion } from "../acknowledged.ts";
import { listHeld } from "../copies.ts";
import { findCreatedVersion } from "../new-versions.ts";
import { accountsFor } from "../rules/version-replacement.ts";

interface AcknowledgedVersion extends WrittenVersion {
  /** The number of disk losses before the write began. */
  readonly diskLosses: number;
}

/**
 * Checks at the end of the run that some machine still has each acknowledged version or a
 * replacement. A missing version is excused if W machines lost their disks after its write began.
 * One lost disk is enough if the key was handed off, because a handoff may merge two of the W
 * copies. A key with a truncated vector clock is also excused, because such a clock no longer shows
 * which versions it replaced.
 */
export const dynamoAcknowledgedVersionsSurvive = defineInvariant({
  name: "dynamo-acknowledged-versions-survive",
  label: "acknowledged versions survive",
  aspect: "loss",
  violation: "acknowledged versions lost",
  statement:
    "An acknowledged version, or one that replaces it, survives unless all machines that held it lose their disks.",
  source: "DeCandia et al., SOSP 2007, §4.4 (no update is lost) and §4.6",
  watches: [node],
  // In check mode, each change creates a new state object, and the final check needs the last one.
  subscriptions: [
    subscribe(node, {
      receives: ["handed-off"],
      events: ["persisted"],
      sends: ["done"],
      effects: ["persist"],
      changes: ["keys", "hints"],
    }),
  ],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const acknowledged = readAcknowledged();
    const losses = new DiskLosses();
    const lossesAtStart = new WeakMap<Version, number>();
    const written: AcknowledgedVersion[] = [];
    /** The latest state of each machine, including machines that are down. */
    const states = new Map<Address, NodeState>();
    const truncated = new Set<string>();
    const handedOff = new Set<string>();
    return {
      afterStep(step) {
        const { address, state } = step.actor;
        states.set(address, state);
        losses.observe(step);
        if (step.event?.kind === "message" && step.event.message.kind === "handed-off")
          handedOff.add(step.event.message.key);
        const created = findCreatedVersion(step);
        if (created !== undefined) {
          if (losses.count > 0) lossesAtStart.set(created.version, losses.count);
          if (created.version.clock.length >= state.setup.config.maxVectorClockEntries - 1)
            truncated.add(created.key);
        }
        for (const { key, version } of acknowledged(step))
          written.push({ key, version, diskLosses: lossesAtStart.get(version) ?? 0 });
        return undefined;
      },
      atEnd() {
        const machines = [...states.values()];
        for (const { key, version, diskLosses } of written) {
          const { config } = machines[0]!.setup;
          if (machines.some((state) => accountsFor(listHeld(state, key), version, config))) count();
          else if (
            !truncated.has(key) &&
            losses.countMachinesSince(diskLosses) <
              (handedOff.has(key) ? 1 : config.writeQuorumSize)
          ) {
            return `no machine has the acknowledged version ${formatVersionId(version)} of ${key}, or a version that replaces it`;
          }
        }
        return undefined;
      },
    };
  },
});
