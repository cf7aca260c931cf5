import { copyFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const root = new URL("../../../", import.meta.url);

async function runAt80Columns(t: ExecutionContext, line: string): Promise<string> {
  let out = "";
  const cli = createTestCli(t).with({
    scenarios: new URL("scenarios/catalog/", root),
    out: { write: (text) => void (out += text), isClosed: false, isTerminal: false, columns: 80 },
  });
  copyFileSync(new URL("docs/example/survives.yaml", root), join(cli.directory, "survives.yaml"));
  await cli.type(...line.split(" "));
  return out.replaceAll(/-[0-9a-f]{8}\//g, "-HASH/").replaceAll("\u00a0", " ");
}

const study = `leader-election, seeds 1 to 20
How long do writes stop when a replica fails?

▲ leader crash  Longest write outage rose from 1.14 s at lease=1s to 3.93 s at
                4s (medians of 20 seeds).
● follower crash, follower cut off: Failovers did not change with lease: it was
0 (medians of 20 seeds).

  case              lease       write outage, median (worst)  failovers
  leader crash      1s          1.14 s (1.36 s)               1
  leader crash      2s          1.91 s (2.00 s to 2.24 s)     1
  leader crash      4s          3.93 s (4.06 s)               1
  follower crash    1s, 2s, 4s  none seen                     0
  follower cut off  1s, 2s, 4s  none seen                     0

  setup  DynamoDB (strong reads), 60 requests/s for 6 s. In "leader crash",
         from 1 s to 5 s, the leader crashed. Other cases have other faults.
  note   Requests failed on 20 of 20 seeds (at most 66.5 %). Worst case:
         leader crash, lease=4s.
  note   leader crash: the failover time is assumed (settings
         failureDetectionTimeout, leaderLease)

worst seed: npx quorate run leader-election --seed 19 --set lease=4s
results  store/sweeps/leader-election-HASH/runs.csv
page     store/sweeps/leader-election-HASH/sweep.html
outcome: ▲ Longest write outage rose from 1.14 s at lease=1s to 3.93 s at 4s (leader crash; medians of 20 seeds)
verdict: holds — no check failed in any of 60 runs.
`;

test("a study has one table, with the median and the worst value in each cell [slow]", async (t) => {
  t.is(await runAt80Columns(t, "run leader-election --vary lease=1s,2s,4s"), study);
});

const matrix = `survives.yaml: 41 cells, seed 1

  fault                           write outage,         write outage,
                                  with an arbiter       three data members
  outage of zone a                until the fault ends  16.5 s, recurring
  network partition of zone a     until the fault ends  16.5 s, recurring
  outage of zone b                until the fault ends  none for other clients
  network partition of zone b     until the fault ends  only in zone b
  crash, pause or isolation of    until the fault ends  16.5 s, recurring
    storage-a-1 (leader)
  crash, pause or isolation of    until the fault ends  none seen
    storage-b-1
  broken link between             until the fault ends  none seen; stale replica
    storage-a-1 and storage-b-1
  network partition of zone c     only in zone c        only in zone c
  broken link between             –                     none seen; stale replica
    storage-a-1 and storage-c-1
  per year, at your rates         2.8 h                 96.5 s

  setup  MongoDB (majority), an assumed 9 requests/s. Each fault lasted 69 s.
  note   8 other faults had no effect on running clients.
  note   A partitioned zone is unavailable until the fault ends (CP).
  note   The yearly figure assumes independent faults. It counts only outages,
         and only the faults with a rate: crash.
  note   Not tried: pairs of faults, packet loss, clock faults, lost disks and
         overload.

results  store/sweeps/survives-HASH/runs.csv
page     store/sweeps/survives-HASH/sweep.html
outcome: ▲ The worst single fault is the outage of zone a for "with an arbiter" (unavailable for writes until the fault ends)
verdict: holds — survives holds for 6 cells of "three data members", and no check failed in 41 runs.
replay: npx quorate run store/sweeps/survives-HASH/cells/14-outage-of-zone-a.yaml --seed 1
`;

test("a fault matrix has one line in each cell [slow]", async (t) => {
  t.is(await runAt80Columns(t, "run survives.yaml --faults each"), matrix);
});
