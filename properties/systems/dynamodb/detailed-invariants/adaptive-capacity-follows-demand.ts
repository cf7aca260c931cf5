import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import type {
  CapacitySet,
  PartitionUse,
} from "../../../../sim/systems/dynamodb/admission/messages.ts";
import type { Config } from "../../../../sim/systems/dynamodb/config.ts";
import { controlPlane } from "../../../../sim/systems/dynamodb/control-plane/control-plane.ts";
import { hasFleet } from "../../../../sim/systems/dynamodb/control-plane/control-state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { differs, directions, exceeds } from "../admission/reference-bucket.ts";

/**
 * Recomputes each round of the adaptive capacity controller from the storage nodes' reports. A
 * partition's even share is its equal part of the table's capacity, and a boost is the capacity
 * that it gets in addition. All amounts are in units per second.
 */
export const adaptiveCapacityFollowsDemand = defineInvariant({
  name: "adaptive-capacity-follows-demand",
  label: "adaptive capacity follows demand",
  aspect: "availability",
  violation: "adaptive capacity gave a table too much or too little",
  statement:
    "Adaptive capacity boosts throttled partitions as far as the table's unused capacity allows, lowers the boosts when the table exceeds its total, and never goes below a partition's even share.",
  source: "ATC '22, §4.1.2",
  watches: [controlPlane],
  subscriptions: [subscribe(controlPlane, { receives: ["capacity-report"], events: ["timer"] })],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const reports = new Map<string, NodeReport>();
    return ({ actor, event, effects }) => {
      const { state, clock } = actor;
      if (!hasFleet(state) || state.setup.fleet === undefined) return undefined;
      const { config, tables, nodes } = state.setup.fleet;
      if (event === undefined) for (const { address } of nodes) reports.delete(address);
      if (event?.kind === "message" && event.message.kind === "capacity-report")
        reports.set(event.from, { at: clock, partitions: event.message.partitions });
      if (event?.kind !== "timer" || event.timer !== "boosts") return undefined;
      const usages: PartitionUse[] = [];
      for (const [node, { at, partitions }] of reports) {
        if (!nodes.some(({ address }) => address === node)) continue;
        if (clock - at > config.adaptiveCapacityInterval) reports.delete(node);
        else usages.push(...partitions);
      }
      const [allocations = []] = effects.flatMap((effect) =>
        effect.kind === "send" && effect.message.kind === "capacity-set"
          ? [effect.message.allocations]
          : [],
      );
      for (const { name, capacity } of tables.values()) {
        const changed = state.capacity.rates.get(name);
        const total = changed ?? (capacity.mode === "provisioned" ? capacity : undefined);
        const tableUsages = usages.filter(({ table }) => table === name);
        if (total === undefined || changed?.onDemand || tableUsages.length === 0) continue;
        count();
        for (const direction of directions) {
          const rounds = summarizePartitions(tableUsages, direction, allocations);
          const error = checkRound(rounds, total[direction], direction, config);
          if (error !== undefined) return `adaptive capacity ${error} (${direction}s of ${name})`;
        }
      }
      return undefined;
    };
  },
});

interface NodeReport {
  readonly at: number;
  readonly partitions: readonly PartitionUse[];
}

interface PartitionRound {
  readonly partition: string;
  readonly evenShare: number;
  readonly boost: number;
  readonly nextBoost: number;
  readonly consumed: number;
  readonly throttled: number;
}

/** Each replica admits requests independently, so the busiest one represents its partition. */
function summarizePartitions(
  usages: readonly PartitionUse[],
  direction: Direction,
  allocations: CapacitySet["allocations"],
): readonly PartitionRound[] {
  const getDemand = ({ consumed, throttled }: PartitionUse): number =>
    consumed.read + consumed.write + throttled.read + throttled.write;
  return [...new Set(usages.map(({ partition }) => partition))].map((partition) => {
    const [first, ...others] = usages.filter((usage) => usage.partition === partition);
    const merged = others.reduce((busiest, usage) => {
      const getMax = (field: "consumed" | "throttled") => ({
        read: Math.max(busiest[field].read, usage[field].read),
        write: Math.max(busiest[field].write, usage[field].write),
      });
      return {
        ...(getDemand(usage) > getDemand(busiest) ? usage : busiest),
        consumed: getMax("consumed"),
        throttled: getMax("throttled"),
      };
    }, first!);
    const [evenShare, allocation] = [merged.even[direction], merged.allocation[direction]];
    const next = allocations.find(
      (each) => each.partition === partition && each.direction === direction,
    );
    return {
      partition,
      evenShare,
      boost: Math.max(0, allocation - evenShare),
      nextBoost: (next?.rate ?? allocation) - evenShare,
      consumed: merged.consumed[direction],
      throttled: merged.throttled[direction],
    };
  });
}

function checkRound(
  rounds: readonly PartitionRound[],
  total: number,
  direction: Direction,
  config: Config,
): string | undefined {
  const sum = (get: (round: PartitionRound) => number): number =>
    rounds.reduce((all, round) => all + get(round), 0);
  const limit = direction === "read" ? config.partitionReadLimit : config.partitionWriteLimit;
  const consumed = sum((round) => round.consumed);
  // Boosts decay while the table exceeds its capacity, and otherwise grow with the throttled rate.
  const getMaxBoost = ({ evenShare, boost, throttled }: PartitionRound): number =>
    consumed > total
      ? boost * (1 - config.adaptiveCapacityDecay)
      : Math.min(limit - evenShare, boost + config.adaptiveCapacityGain * throttled);
  const wrongRound = rounds.find(
    (round) => exceeds(0, round.nextBoost) || exceeds(round.nextBoost, getMaxBoost(round)),
  );
  const context = `while the table consumed ${consumed.toFixed(1)} of its ${total} units per second`;
  if (wrongRound !== undefined)
    return `gave ${wrongRound.partition} a boost of ${wrongRound.nextBoost.toFixed(1)}, expected 0 to ${getMaxBoost(wrongRound).toFixed(1)}, ${context}`;
  const evenShares = sum((round) => round.evenShare);
  const usedShares = sum((round) => Math.min(round.evenShare, round.consumed));
  const unused = Math.max(total, evenShares) - usedShares;
  // New boosts must fit the capacity that the partitions leave unused.
  const isRaising = consumed <= total && rounds.some(({ throttled }) => throttled > 0);
  const expected = Math.min(sum(getMaxBoost), isRaising ? unused : Infinity);
  const actual = sum(({ nextBoost }) => nextBoost);
  return differs(actual, expected)
    ? `gave boosts of ${actual.toFixed(1)} in total, expected ${expected.toFixed(1)}, ${context}`
    : undefined;
}
