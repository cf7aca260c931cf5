import { type Sampler, sampler } from "../random/distribution.ts";
import type { NetworkSpec } from "../topology.ts";

/** The delays of a network between zones, each compiled when a link first needs it. */
export class LinkDelays {
  private readonly spec: NetworkSpec;
  /** By zone, and by the other's zone. */
  private readonly samplers = new Map<string, Map<string, Sampler>>();

  constructor(spec: NetworkSpec) {
    this.spec = spec;
  }

  between(from: string, to: string): Sampler {
    let compiled = this.samplers.get(from)?.get(to);
    if (compiled === undefined) {
      const otherwise = from === to ? this.spec.withinZone : this.spec.acrossZones;
      compiled = sampler(this.spec.pairs?.[`${from}>${to}`] ?? otherwise);
      const others = this.samplers.get(from) ?? new Map<string, Sampler>();
      this.samplers.set(from, others.set(to, compiled));
    }
    return compiled;
  }
}
