/** A user's project, and the texts of its scenarios. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ExecutionContext } from "ava";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { createUser } from "../../user.test-helper.ts";

export function createProject(t: ExecutionContext, files: Readonly<Record<string, string>> = {}) {
  const { directory } = consumer(t);
  const cli = createUser(t).cli.with({ directory });
  const path = (name: string) => join(directory, name);
  const node = readFileSync(new URL("../../../docs/example/register-node.mjs", import.meta.url));
  for (const [name, text] of Object.entries({ "node.mjs": node, ...files }))
    writeFileSync(path(name), text);
  return {
    path,
    /** Returns the exit code, and the verdict line or the error. */
    async type(line: string) {
      const { code, out, err } = await cli.type(...line.trim().split(/ +/));
      return { code, text: /^verdict: .*/m.exec(out)?.[0] ?? err, out };
    },
  };
}

const about = `name: "mine", statement: "Never.", source: "a test"`;
export const failingCheck = `q.defineHistoryCheck({ ${about}, check: () => ({ verdict: "broken", checked: 1, reason: "no" }) })`;
export const idleInvariant = `q.defineInvariant({ ${about}, createCheck: () => () => undefined })`;

/** MongoDB rolls back acknowledged writes in this setup, unless the write concern is a majority. */
export const rollbackFile = {
  systems: ["mongodb"],
  workload: { rate: "10/s", writes: "80%", keys: 20 },
  faults: [{ at: "1s", partition: [["a"], ["b", "c"]], for: "25s" }],
  duration: "27s",
};

export const rollbackFields = `duration: q.seconds(27),
  workload: q.openLoop({ arrivals: q.poisson({ perSecond: 10 }), writes: 0.8, reads: "strong", keys: q.uniformKeys({ keys: 20 }) }),
  faults: [q.networkPartition({ groups: [["a"], ["b", "c"]], from: q.seconds(1), until: q.seconds(26) })],`;

export const weakMongoDb = `q.mongodb().with({ writeConcern: "1" })`;

const defaultFields = `name: "mine", faults: [], duration: q.seconds(2),
  topology: { zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })), ...q.region, warmStart: true },
  workload: q.openLoop({ arrivals: q.poisson({ perSecond: 12 }), keys: q.uniformKeys({ keys: 1 }), writes: 0.6, reads: "strong" }),`;

const header = `import * as q from "quorate";\nexport { q };\n`;

export const formatModule = (cases: string, fields = "") =>
  `${header}export default q.scenario({ ${defaultFields} ${fields} cases: [${cases}] });`;

export const formatSpread = (caseFields: string, fields = "") =>
  `${header}import builtIn from "quorate/scenarios/leader-crash";
const { faults, ...first } = builtIn.cases[0];
export default { ...builtIn, answer: undefined, ${defaultFields} ${fields} cases: [{ ...first, ${caseFields} }] };`;

export const formatProtocol = ({ guarantee = "", invariant = "" }) =>
  formatModule(`{ expect: [], system: q.protocol({
  name: "store", deploy: q.program("./node.mjs").deploy, timing: { failover: q.ms(200) },
  settings: {
    writesBack: q.onOff({ default: true, meaning: "A read repairs replicas.", source: "a test" }),
    leaderLease: q.duration({ default: q.seconds(2), meaning: "Unused.", source: "a test" }),
  },
  guarantees: [q.acknowledgedWritesSurvive, ${guarantee}].map((property) => ({ kind: "consistency", property, scope: "Always." })),
  checks: { invariants: [${invariant}] },
}) }`);
