/** The process on the first client host. It starts a cluster and runs the trials that it receives. */

import { once } from "node:events";
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { withCassandraCluster } from "./cassandra/cluster.ts";
import { realClock } from "./clock.ts";
import type { WorkerReport } from "./job.ts";
import { withMongodbCluster } from "./mongodb-cluster.ts";
import { listHosts, type NetworkLayout } from "./network.ts";
import { withPatroniCluster } from "./patroni-cluster.ts";
import type { TrialPlan } from "./plan.ts";
import { runTrial } from "./trial.ts";

const first: { plan: TrialPlan; layout: NetworkLayout } = JSON.parse(process.argv[2]!);
const hosts = listHosts(first.layout);

const log = (message: string): void =>
  appendFileSync(
    join(first.layout.logDirectory, "client.log"),
    `${new Date().toISOString()} ${message}\n`,
  );

const withCluster = {
  cassandra: withCassandraCluster,
  mongodb: withMongodbCluster,
  postgres: withPatroniCluster,
}[first.plan.system];

await withCluster(first.plan, hosts, log, async (cluster) => {
  const { versions, isReusable } = cluster;
  for (let { plan } = first; ; [plan] = await once(process, "message")) {
    log(`trial: ${plan.name}`);
    const report: WorkerReport = await runTrial(plan, cluster, hosts, log, realClock).then(
      (trial) => ({ versions, trial, isReusable: isReusable?.() ?? false }),
      (error: Error) => ({ problem: error.message }),
    );
    log(`result: ${JSON.stringify(report)}`);
    process.send!(report);
  }
});
