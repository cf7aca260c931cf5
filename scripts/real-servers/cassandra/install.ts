/** Gets Cassandra and its Java driver through Maven, and compiles the gateway. */

import { execFileSync } from "node:child_process";
import { existsSync, renameSync, statSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const cassandraVersions = { cassandra: "5.0.9", driver: "4.19.4" };

const toPath = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));
const cache = toPath("../../../node_modules/.cache/cassandra");

export const serverFolder = `${cache}/server-${cassandraVersions.cassandra}`;
export const driverFolder = `${cache}/driver-${cassandraVersions.driver}`;

export function installCassandra(): void {
  download("cassandra-all", cassandraVersions.cassandra, serverFolder);
  download("java-driver-core", cassandraVersions.driver, driverFolder);
  const [source, compiled] = [toPath("Gateway.java"), `${driverFolder}/Gateway.class`];
  if (existsSync(compiled) && statSync(compiled).mtimeMs > statSync(source).mtimeMs) return;
  const flags = ["-proc:none", "-cp", `${driverFolder}/*`, "-d", driverFolder, source];
  execFileSync("javac", flags, { stdio: "inherit" });
}

function download(artifact: string, version: string, folder: string): void {
  if (existsSync(folder)) return;
  console.log(`Getting ${artifact} ${version} through Maven`);
  const flags = [
    ...["--batch-mode", "--quiet", "--file", toPath("pom.xml"), "dependency:copy-dependencies"],
    `-Dmeasured.artifact=${artifact}`,
    `-Dmeasured.version=${version}`,
    `-DoutputDirectory=${folder}.partial`,
  ];
  execFileSync("mvn", flags, { stdio: "inherit" });
  renameSync(`${folder}.partial`, folder);
}
