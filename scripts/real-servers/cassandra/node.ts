/** The configuration and the JVM of a Cassandra node. */

import { mkdirSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { stringify } from "yaml";
import { createServer, type ServerProcess } from "../cluster.ts";
import type { Host } from "../network.ts";
import type { TrialPlan } from "../plan.ts";
import { serverFolder } from "./install.ts";

const openedPackages = {
  "java.base": `java.io java.nio java.net java.math java.lang java.lang.ref java.lang.reflect
    java.lang.module java.util java.util.concurrent java.util.concurrent.atomic sun.nio.ch
    jdk.internal.misc jdk.internal.ref jdk.internal.loader jdk.internal.reflect jdk.internal.math
    jdk.internal.module jdk.internal.util`,
  "java.rmi": "sun.rmi.registry sun.rmi.server",
  "java.management.rmi": "com.sun.jmx.remote.internal.rmi",
  "jdk.management": "com.sun.management.internal",
};

const logConfig = `<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS}Z %level %msg%n%ex{1}</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="out"/></root>
</configuration>`;

/** Returns flags with which several JVMs can share few cores, and need no name server. */
export function prepareJvm(hosts: readonly Host[]): readonly string[] {
  const path = join(tmpdir(), "hosts");
  const entries = hosts.map(({ ip, name }) => `${ip} ${name}\n`);
  writeFileSync(path, `127.0.0.1 localhost ${hostname()}\n${entries.join("")}`);
  return [
    ...["-Xms1g", "-Xmx1g", "-Xmn128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"],
    ...["-XX:-UsePerfData", "-Xverify:none", "-Djava.net.preferIPv4Stack=true"],
    `-Djdk.net.hosts.file=${path}`,
    `-Djava.io.tmpdir=${tmpdir()}`,
  ];
}

export function createNode(
  host: Host,
  nodes: readonly Host[],
  { machines, settings }: TrialPlan,
  jvmFlags: readonly string[],
): ServerProcess {
  const directory = join(tmpdir(), host.name);
  const racks = nodes.map(
    ({ ip, name }) => `${ip}=dc1:${machines.find((machine) => machine.name === name)!.zone}\n`,
  );
  mkdirSync(join(directory, "triggers"), { recursive: true });
  writeFileSync(join(directory, "logback.xml"), logConfig);
  writeFileSync(join(directory, "cassandra-topology.properties"), racks.join(""));
  const config = { ...createConfig(host, nodes), ...settings };
  writeFileSync(join(directory, "cassandra.yaml"), stringify(config));
  const agent = readdirSync(serverFolder).find((name) => name.startsWith("jamm-"));
  const flags = [
    ...jvmFlags,
    ...Object.entries(openedPackages).flatMap(([module, names]) =>
      names.split(/\s+/).map((name) => `--add-opens=${module}/${name}=ALL-UNNAMED`),
    ),
    `-javaagent:${serverFolder}/${agent}`,
    "-Dio.netty.tryReflectionSetAccessible=true",
    "-Dchronicle.analytics.disable=true",
    // Only the hosts of the private network can reach this port.
    ...["port=7199", "authenticate=false", "ssl=false"].map(
      (option) => `-Dcom.sun.management.jmxremote.${option}`,
    ),
    `-Djava.rmi.server.hostname=${host.ip}`,
    "-Dcassandra-foreground=yes",
    `-Dcassandra.storagedir=${directory}`,
    ...["-cp", `${directory}:${serverFolder}/*`, "org.apache.cassandra.service.CassandraDaemon"],
  ];
  // Idle workers poll with sleeps of 10 µs. A timer slack of 0.4 ms saves much of that CPU time.
  const script = 'echo 400000 >/proc/self/timerslack_ns; exec java "$@"';
  return createServer(host, "java", () => host.spawn("bash", ["-c", script, "bash", ...flags]));
}

const createConfig = ({ ip }: Host, nodes: readonly Host[]) => ({
  cluster_name: "quorate",
  listen_address: ip,
  rpc_address: ip,
  partitioner: "Murmur3Partitioner",
  // With GossipingPropertyFileSnitch, a new node treats all peers as remote until it restarts.
  endpoint_snitch: "PropertyFileSnitch",
  seed_provider: [
    {
      class_name: "org.apache.cassandra.locator.SimpleSeedProvider",
      parameters: [{ seeds: nodes.map((node) => node.ip).join(",") }],
    },
  ],
  auto_bootstrap: false,
  // An installation has these values, but the built-in defaults differ.
  num_tokens: 16,
  commitlog_sync: "periodic",
  commitlog_sync_period: "10s",
  cas_contention_timeout: "1s",
  internode_compression: "dc",
  inter_dc_tcp_nodelay: false,
});

export function countHintBytes({ name }: Host): number {
  const folder = join(tmpdir(), name, "hints");
  const files = readdirSync(folder).map((file) => join(folder, file));
  return files.reduce(
    (sum, file) => sum + (statSync(file, { throwIfNoEntry: false })?.size ?? 0),
    0,
  );
}
