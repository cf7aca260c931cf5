import test from "ava";
import { VirtualClock } from "./clock.test-helper.ts";
import type { Cluster, RoleReport } from "./cluster.ts";
import { readFileCases } from "./file-cases.ts";
import type { Host } from "./network.ts";
import { planTrial } from "./plan.ts";
import { runTrial } from "./trial.ts";

const [a, b, c] = ["storage-a-1", "storage-b-1", "storage-c-1"] as const;

interface Behavior {
  /** The target of the crash that follows the restart of the first primary. */
  readonly target?: string;
  /** Cassandra's mock cluster has no primary. */
  readonly system?: "postgres" | "cassandra";
  /** What the servers report before that crash. */
  readonly report?: RoleReport;
  /** How long the client's process gets no CPU after it has sent a write. */
  readonly getStallMs?: (id: number) => number;
}

/** Runs a trial of 380 writes on mock servers, and returns its result and the crashed servers. */
async function runMockTrial(behavior: Behavior = {}) {
  const { target = "primary", system = "postgres", report, getStallMs } = behavior;
  const settings = system === "postgres" ? { synchronous_mode: "on" } : {};
  const [fileCase] = await readFileCases(`
    systems: [${JSON.stringify({ system, settings })}]
    topology: { zones: { a: { clients: 0 }, b: { clients: 0 }, c: { clients: 1 } } }
    workload: { rate: 4/s, writes: 100%, keys: 100000 }
    faults:
      - { at: 5s, restart: primary, for: 45s }
      - { at: 35s, crash: ${target}, for: 50s }
    duration: 95s`);
  const clock = new VirtualClock();
  const stopped = new Set<string>();
  const crashed: string[] = [];
  const servers = [a, b, c].map((name) => ({
    host: {
      name,
      listProcesses: () => (stopped.has(name) ? [] : [{ pid: 1, isStopped: false }]),
      async kill() {
        crashed.push(name);
        stopped.add(name);
      },
      dropIncoming() {},
      probeFirewall: async () => "matched",
    } as unknown as Host,
    program: "postgres",
    stop: async () => void stopped.add(name),
    start: async () => void stopped.delete(name),
  }));
  const reports = [
    { roles: [a, b, c], possiblePrimaries: [a] },
    report ?? { roles: [b, c, a], possiblePrimaries: [b, a] },
  ];
  const ids: number[] = [];
  const cluster: Cluster = {
    versions: {},
    servers,
    ...(system === "postgres" && {
      primary: {
        waitUntilHealthy: async () => [a, b, c],
        waitForPrimary: async () => c,
        findRoles: async () => reports.shift()!,
        readWriteIds: async () => ids,
      },
    }),
    connect: async () => ({
      async send({ value }) {
        ids.push(value);
        clock.stall(getStallMs?.(value) ?? 0);
        return {};
      },
      async close() {},
    }),
  };
  const hosts = servers.map(({ host }) => host);
  return { ...(await runTrial(planTrial(fileCase!), cluster, hosts, () => {}, clock)), crashed };
}

test("a trial sends every planned write, and its fault hits the current primary", async (t) => {
  t.like(await runMockTrial(), { sent: 380, failed: 0, lost: 0, crashed: [b] });
});

test("without a primary, a fault on the leader hits the first running server", async (t) => {
  t.like(await runMockTrial({ system: "cassandra", target: "leader" }), { crashed: [b] });
});

test("a trial is discarded if its fault may hit a former primary", async (t) => {
  const report = { roles: [], possiblePrimaries: [a, b] };
  const message = /wrong server: the role of storage-b-1 was not confirmed within the timeout/;
  await t.throwsAsync(runMockTrial({ report }), { message });
  t.like(await runMockTrial({ report, target: c }), { crashed: [c] });
});

test("as in the model, a stopped primary keeps its role while no server has replaced it", async (t) => {
  t.like(await runMockTrial({ report: { roles: [], possiblePrimaries: [a] } }), { crashed: [a] });
});

test("a trial is discarded if its fault may miss the synchronous standby", async (t) => {
  const report = { roles: [b, a, c], possiblePrimaries: [b], possibleStandbys: [c] };
  const message = /the role of storage-c-1 was not confirmed/;
  await t.throwsAsync(runMockTrial({ report, target: "standby" }), { message });
  t.like(await runMockTrial({ report }), { crashed: [b] });
});

test("a trial is discarded if it sends far fewer writes than planned", async (t) => {
  const message = /stalled, and the clients sent 15\d of 380 requests/;
  await t.throwsAsync(runMockTrial({ getStallMs: () => 625 }), { message });
  t.like(await runMockTrial({ getStallMs: (id) => (id === 50 ? 625 : 0) }), { sent: 379 });
});

test("a trial is discarded after one long stall", async (t) => {
  const message = /stalled, and a request was sent 2750 ms late/;
  await t.throwsAsync(runMockTrial({ getStallMs: (id) => (id === 50 ? 3_000 : 0) }), { message });
});
