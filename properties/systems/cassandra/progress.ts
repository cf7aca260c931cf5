import { client } from "../../../sim/client/client.ts";
import { clientDriver } from "../../../sim/systems/cassandra/driver/client-driver.ts";
import { node } from "../../../sim/systems/cassandra/node.ts";
import { getDataCenter, getReplicas } from "../../../sim/systems/cassandra/placement.ts";
import { defineProgressGuarantee } from "../../checks/histories/progress-during-faults.ts";
import { explainClockExpiry } from "./clock-expiry.ts";
import { hasEnoughReplicas } from "./rules/quorums.ts";
import { resolveLevel, toPlainLevel } from "./tracking/request-terms.ts";

export const cassandraProgress = defineProgressGuarantee({
  scope:
    "Applies to keys whose reachable replicas satisfy the write's level, so not to ALL with a replica down. The driver needs a node in its own data center. Any node can coordinate, as in Dynamo (SOSP '07, §4.5), so in a partial partition, each node that the driver reaches must satisfy the level. It excludes lightweight transactions, which can contend indefinitely, unfinished ring changes, which raise the number of required replicas, and clock skew near the request timeout.",
  inspectCore(run, core, { connects }) {
    const { world } = run;
    const states = world.instancesOf(node).flatMap((it) => (core.has(it.machine) ? it.state : []));
    if (states.length === 0) return "no node is reachable";
    const ring = { setup: states[0]!.setup, ring: states[0]!.ring };
    if (states.some((each) => each.ring !== ring.ring || each.nextRing !== ring.ring))
      return "a ring change is unfinished";
    const { config, cluster } = ring.setup;
    const dataCenters = new Map<string, string | undefined>();
    const otherCoordinators = new Map<string, readonly string[]>();
    for (const { address, state } of world.instancesOf(client)) {
      const driver = world.at(state.setup.entry, clientDriver);
      const nodes = driver?.state.setup.nodes;
      const coordinator = nodes?.find((each) => core.has(each) && !cluster.joining.includes(each));
      dataCenters.set(address, coordinator && getDataCenter(ring, coordinator));
      otherCoordinators.set(
        address,
        nodes?.filter((it) => !core.has(it) && connects(driver!.machine, it)) ?? [],
      );
    }
    return (
      explainClockExpiry(run) ?? {
        findPartition({ key, process, consistency, condition }) {
          const local = dataCenters.get(process);
          const all = getReplicas(ring, key);
          const replicas = all.filter((each) => core.has(each));
          if (local === undefined || condition !== undefined || replicas.length === 0)
            return undefined;
          const level = toPlainLevel(resolveLevel(consistency, config));
          const factors = { copies: config.replicationFactor, factors: cluster.factors };
          const satisfiesLevel = (reached: typeof all) => {
            const count = (name: string) =>
              reached.filter((each) => getDataCenter(ring, each) === name).length;
            const seen = new Map(cluster.dataCentres.map((name) => [name, count(name)]));
            return hasEnoughReplicas({ level, seen, local, ...factors });
          };
          return satisfiesLevel(replicas) &&
            otherCoordinators
              .get(process)!
              .every((other) => satisfiesLevel(all.filter((it) => connects(other, it))))
            ? replicas.join()
            : undefined;
        },
      }
    );
  },
});
