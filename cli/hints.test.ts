import test from "ava";
import { createUser } from "./user.test-helper.ts";

const firstGuess = `name: my-first
system: dynamodb
replicas: 3
duration: 10s
workload:
  rate: 100
  readRatio: 0.5
  consistency: strong
faults:
  - type: partition
    at: 2s
    duration: 3s
    target: leader
assert:
  linearizable: true
  availability: 0.9`;

const brief = "duration: 200ms\nworkload: {rate: 20/s}\nseed: 1";

test("a first guess at a scenario file gets all of its corrections at once", async (t) => {
  const { code, err } = await createUser(t, { "a.yaml": firstGuess }).type("run a.yaml");
  t.is(code, 254);
  const lines = err.trimEnd().split("\n");
  const expected = [
    /^quorate: a.yaml:1:1: unknown key "name": did you mean question\?/,
    /^quorate: a.yaml:2:1: .* systems\?$/,
    /:3:1: .* topology: \{ replicationFactor: … \}\? .* applies only to cassandra, dynamo/,
    /:7:3: .* writes\? The fraction of requests that are writes/,
    /:8:3: .* reads\?/,
    /:10:5: .* \{ at: 2s, isolate: leader, for: 3s \}$/,
    /:14:1: .* expect\?/,
    /:15:3: .* holds: linearizable\?$/,
    /:16:3: .* metrics: \{ availability: … \}\? .* min, max/,
  ];
  t.is(lines.length, expected.length);
  for (const [index, pattern] of expected.entries()) t.regex(lines[index]!, pattern);
});

test("an unknown word gets its synonym or a next step, and nothing unrelated [slow]", async (t) => {
  const { type } = createUser(t, {
    "a.yaml": "systems: dynamodb\nsettings: {N: 5}",
    "b.yaml": "systems: dynamo",
  });
  for (const [line, hint] of [
    ["run leader-crash --set replicas=5", "DynamoDB has three replicas"],
    ["compare leader-crash --systems dynamodb --set rf=5", "DynamoDB has three replicas"],
    ["run a.yaml", "DynamoDB has three replicas"],
    ["run leader-crash --set R=1", "DynamoDB reads one replica"],
    ["run b.yaml --set replicas=5", "did you mean replicationFactor?"],
    ["run b.yaml --set r=1", "did you mean R?"],
    ["run b.yaml --set x=1", "it is not modeled"],
    ["run b.yaml --qps=5", "did you mean --rate?"],
    ["run b.yaml --nodes 5", "`quorate run --help-all` lists the options"],
    ["fuzz dynamo --duration 5s", "did you mean --time?"],
    [
      "run split-brain",
      "did you mean network-partition, cassandra-network-partition or one-leader-at-a-time?",
    ],
    ["diff", "did you mean compare?"],
    ["settings", "docs/generated/settings.md lists the settings"],
    ["zzz", "`quorate --help` lists the commands"],
  ] as const) {
    const { code, err } = await type(line);
    t.is(code, 254);
    t.true(err.includes(hint), err);
  }
});

test("N, R, W and --duration give the same runs as the other names [slow]", async (t) => {
  const { type, write } = createUser(t);
  const hash = async (system: string, flags = "") => {
    write("a.yaml", `${brief}\nsystems: ${system}`);
    const { out, err } = await type(`run a.yaml --json --no-report ${flags}`.trim());
    t.not(out, "", err);
    return JSON.parse(out).cases[0].fingerprint as string;
  };
  const expected = await hash("dynamo", "--set readQuorumSize=1 --set writeQuorumSize=3");
  t.not(await hash("dynamo"), expected);
  t.is(await hash("dynamo", "--set N=3 --set R=1 --set W=3"), expected);
  t.is(await hash("dynamo\nsettings: {N: 3, R: 1, W: 3}"), expected);
  t.is(await hash("dynamo:R1W3"), expected);
  t.is(await hash("dynamo", "--system dynamo:R1W3"), expected);
  t.is((await type("run a.yaml --vary W=1,3 --seeds 1..1 --jobs 1 --no-report")).code, 0);
  for (const [system, short, long] of [
    ["cassandra", "--set R=1 --set W=3", "--set strongReadLevel=ONE --set writeConsistency=THREE"],
    ["mongodb", "--set W=1", "--set writeConcern=w:1"],
    ["dynamodb", "--set W=3", "--set writeQuorum=3"],
    ["dynamo", "--duration 1s", "--length=1s"],
  ] as const)
    t.is(await hash(system, short), await hash(system, long));
});

test("a replication factor above the number of nodes gets a warning", async (t) => {
  const { type } = createUser(t, { "a.yaml": `systems: cassandra\n${brief}` });
  const { out } = await type("run a.yaml --no-report --set replicationFactor=5");
  t.regex(out, /replication factor is 5, but the cluster has only 3 nodes, and QUORUM needs\s+3/);
  t.notRegex((await type("run a.yaml --no-report")).out, /has only/);
});
