import { client } from "../../../sim/client/client.ts";
import { clientDriver } from "../../../sim/systems/cassandra/client-driver.ts";
import { node } from "../../../sim/systems/cassandra/node.ts";
import { getDataCenter, getReplicas } from "../../../sim/systems/cassandra/placement.ts";
import { defineProgressGuarantee } from "../../checks/histories/progress-during-faults.ts";
import { explainClockExpiry } from "./clock-expiry.ts";
import { hasEnoughReplicas } from "./rules/quorums.ts";
import { resolveLevel, toPlainLevel } from "./tracking/request-terms.ts";

export const cassandraProgress = defineProgressGuarantee({
  scope:
    "Applies to keys whose reachable replicas satisfy the write's level, so not to ALL with a replica down. The driver needs a node in its own data center. It excludes lightweight transactions, which can contend indefinitely, unfinished ring changes, which raise the number of required replicas, and clock skew near the request timeout.",
  inspectCore(run, core) {
    const { world } = run;
    const states = world.instancesOf(node).flatMap((it) => (core.has(it.machine) ? it.state : []));
    if (states.length === 0) return "no node is reachable";
    const ring = { setup: states[0]!.setup, ring: states[0]!.ring };
    if (states.some((each) => each.ring !== ring.ring || each.nextRing !== ring.ring))
      return "a ring change is unfinished";
    const { config, cluster } = ring.setup;
    const dataCenters = new Map<string, string | undefined>();
    for (const { address, state } of world.instancesOf(client)) {
      const nodes = world.at(state.setup.entry, clientDriver)?.state.setup.nodes;
      const coordinator = nodes?.find((each) => core.has(each) && !cluster.joining.includes(each));
      dataCenters.set(address, coordinator && getDataCenter(ring, coordinator));
    }
    return (
      explainClockExpiry(run) ?? {
        findPartition({ key, process, consistency, condition }) {
          const local = dataCenters.get(process);
          const replicas = getReplicas(ring, key).filter((each) => core.has(each));
          if (local === undefined || condition !== undefined || replicas.length === 0)
            return undefined;
          const count = (name: string) =>
            replicas.filter((each) => getDataCenter(ring, each) === name).length;
          const seen = new Map(cluster.dataCentres.map((name) => [name, count(name)]));
          const level = toPlainLevel(resolveLevel(consistency, config));
          const factors = { copies: config.replicationFactor, factors: cluster.factors };
          return hasEnoughReplicas({ level, seen, local, ...factors })
            ? replicas.join()
            : undefined;
        },
      }
    );
  },
});
