import { createRingLayout } from "../sim/parts/ring-layout.ts";
import { type Benchmark, scaled } from "./benchmark.ts";
import { measureCpuSeconds, median } from "./measure.ts";

export const ring: Benchmark = {
  name: "ring",
  about: "build a hash ring of 1,000 nodes with 256 virtual nodes each",
  run(effort) {
    const names = Array.from({ length: scaled(1_000, effort) }, (_, index) => `node-${index}`);
    const buildRing = (): unknown =>
      createRingLayout({ strategy: "random-tokens", names, tokens: 256 });
    const cpuSeconds = Array.from({ length: effort.repetitions }, () =>
      measureCpuSeconds(buildRing),
    );
    return [
      {
        name: "1,000 nodes with 256 virtual nodes each",
        value: median(cpuSeconds),
        unit: "CPU seconds",
        goal: { of: "value", atMost: 1 },
        repetitions: effort.repetitions,
      },
    ];
  },
};
