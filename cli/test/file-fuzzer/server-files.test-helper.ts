/** Generates the scenario files that `measure:servers` can also run on real servers. */

import * as fc from "fast-check";
import { createDraw, type Draw } from "./draw.test-helper.ts";
import type { FileData } from "./file-data.test-helper.ts";

export async function generateServerFile(seed: number): Promise<FileData> {
  const files = fc.noBias(fc.gen()).map((generate) => drawFile(createDraw(generate)));
  return (await fc.sample(files, { seed, numRuns: 1 }))[0]!;
}

function drawFile(draw: Draw): FileData {
  const isMongodb = draw.chance(0.5);
  const faults: FileData[] = [];
  let end = 0;
  for (let count = draw.integer(1, 2); count > 0; count--) {
    const [at, length] = [end + draw.integer(10, 20), draw.integer(3, 45)];
    const fault = drawFault(draw, isMongodb);
    const isInstant = "step-down" in fault;
    faults.push({ at: `${at}s`, ...fault, ...(!isInstant && { for: `${length}s` }) });
    end = isInstant ? at : at + length;
  }
  return {
    systems: [isMongodb ? drawMongodb(draw) : drawPatroni(draw)],
    topology: { zones: { a: { clients: 0 }, b: { clients: 0 }, c: { clients: 1 } } },
    workload: { rate: "10/s", writes: 1, keys: 100_000 },
    faults,
    duration: `${end + 25}s`,
  };
}

const drawMongodb = (draw: Draw): FileData => ({
  system: draw.pick(["mongodb", "mongodb:w:1+local"]),
  settings: draw.pick([
    {},
    { electionTimeoutMillis: 1_000 * draw.integer(3, 15) },
    { catchUpTimeoutMillis: 2_000 },
    { chainingAllowed: false },
  ]),
});

const drawPatroni = (draw: Draw): FileData => ({
  system: "postgres",
  settings: {
    synchronous_mode: draw.pick(["off", "on"]),
    ...(draw.chance(0.5) && {
      ttl: draw.integer(20, 40),
      loop_wait: draw.integer(2, 5),
      retry_timeout: draw.integer(3, 7),
    }),
  },
});

function drawFault(draw: Draw, isMongodb: boolean): FileData {
  const server = draw.pick(["primary", "primary", "follower", "followers"]);
  const action = draw.pick(["kill", "crash", "pause"]);
  const ofEtcd = [{ [action]: "lock-servers" }, { partition: ["primary", "lock-servers"] }];
  return draw.pick<FileData>([
    { [action]: server },
    { [action]: server },
    { isolate: draw.pick(["primary", "follower"]) },
    { partition: ["primary", draw.pick(["follower", "followers"])] },
    { outage: draw.pick(["a", "b"]) },
    { "packet-loss": draw.pick(["2%", "5%", "10%"]) },
    draw.pick([{ restart: "primary" }, { "step-down": "primary" }]),
    ...(isMongodb ? [] : ofEtcd),
  ]);
}
