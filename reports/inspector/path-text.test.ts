import test from "ava";
import { runScenario } from "../../scenarios/engine/run.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import { createCaseView } from "../viewer/case-view.ts";
import { renderRequestCard } from "./request-card.ts";
import { buildRequestDetails } from "./request-data.ts";
import { readRequest } from "./request-details.ts";

async function inspect(file: string, overrides = {}) {
  const options = { seed: 3, mode: "fast", record: true } as const;
  const recording = runScenario({ ...(await parseScenario(file)), ...overrides }, options).recording
    .cases[0]!;
  const view = createCaseView(recording, 1, 1);
  const data = { number: 1, table: view.requests, details: buildRequestDetails(view, 1, "trace") };
  const explain = (id: number) => renderRequestCard(data, id).markup.replace(/<[^>]+>/g, "");
  return { ...data, explain };
}

test("a crash drops a message, and a slow link does not [slow]", async (t) => {
  const { explain } = await inspect(`systems: [dynamodb]
workload: { rate: 30/s, keys: 10 }
faults:
  - { at: 1s, slow-link: 1ms, jitter: 0ms, between: [a, b], for: 8s }
  - { at: 3s, crash: leader, for: 5s }
duration: 10s`);
  t.regex(explain(164), /dropped because the leader \(storage-a-1\) crashed: “forward”/);
  t.notRegex(explain(164), /because messages between/);
});

test("packet loss holds up a message, and a short delay does not explain its timeout [slow]", async (t) => {
  for (const delay of ["1ms", "25ms"]) {
    const { explain, details, table } = await inspect(`systems: [cassandra:ALL]
workload: { rate: 20/s, keys: 10 }
faults:
  - { at: 3s, packet-loss: 60%, between: [a, b], for: 5s }
  - { at: 1s, slow-link: ${delay}, jitter: 0ms, between: [a, b], for: 10s }
duration: 12s`);
    if (delay === "1ms")
      t.regex(explain(66), /held up because 60\s% of packets .* were lost: “write”/);
    const long = table.id.filter((_, row) => details.attempts[row]![0]![2] > 1_000_000);
    t.true(long.length > 0);
    for (const id of long) t.notRegex(explain(id), /because messages between/);
  }
});

test("the example of a lag explains the delayed index update [slow]", async (t) => {
  const { explain } = await inspect(`systems: [dynamodb]
table:
  indexes: [{ name: by-state, partitionKey: state }]
workload: { rate: 30/s, requests: put, keys: 200, attributes: { state: 3 }, items: 0 }
faults:
  - { at: 3s, isolate: index-leader, for: 5s }
  - { at: 2900ms, crash: metadata-c, for: 5s }
duration: 12s`);
  t.regex(
    explain(99),
    /cannot reach storage-c-3 because .* was isolated.* receives it 2\.33\ss after/,
  );
  t.notRegex(explain(99), /because metadata-c/);
});

test("a long wait names the awaited message [slow]", async (t) => {
  const { explain } = await inspect(`systems: [mongodb:w:1+local]
workload: { rate: 15/s, keys: 30 }
faults:
  - { at: 3s, partition: [a, [b, c]], for: 18s }
  - { at: 2s, packet-loss: 1%, between: [b, c], for: 20s }
duration: 28s`);
  t.regex(explain(59), /driver-c waited until the message “hello-reply” from storage-b-1/);
});

test("a wait names the fault that held the awaited message", async (t) => {
  const { explain, table } = await inspect(`systems: [mongodb]
workload: { rate: 20/s, requests: put }
faults: [{ at: 1s, pause: followers, for: 1s }]
duration: 3s`);
  t.regex(
    table.id.map(explain).join(),
    /waited until the message [^.]*held up because [^.]*paused/,
  );
});

for (const [kind, faults] of Object.entries({
  repeated: "faults: [{ at: 1s, isolate: a, for: 300ms }, { at: 2s, isolate: a, for: 300ms }]",
  grouped: "faults: [{ at: 1s, crash: followers, for: 1s }, { at: 3s, crash: leader, for: 1s }]",
  triggered: "",
  random: "randomFaults: { intensity: 3 }",
})) {
  test(`each dropped datagram names the ${kind} fault that was active [check]`, async (t) => {
    const randomFaults = { intensity: 3, messageFaults: "isolations" };
    const data = await inspect(
      `systems: [dynamodb]
topology: { transport: datagrams }
workload: { rate: 20/s }
${faults}
duration: 5s`,
      faults === "" ? { randomFaults } : {},
    );
    const drops = data.table.id
      .flatMap((_, row) => readRequest(data, row).attempts.flatMap(({ steps }) => steps))
      .filter(({ kind }) => kind === "dropped");
    t.true(drops.length > 0);
    for (const { fault, start, end } of drops) {
      const { from, until } = data.details.faults[fault!]!;
      t.true(from <= end && start <= until);
    }
  });
}
