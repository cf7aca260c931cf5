import type { RoleRegistry } from "../role-registry.ts";
import type { Run } from "../run.ts";
import { canonicalText } from "./canonical-text.ts";
import { createRecordHasher } from "./data-hash.ts";
import { Fingerprint } from "./fingerprint.ts";

/** Separate hashes of a run up to now, 16 hex digits each. */
export interface RunFingerprints {
  /**
   * Hashes every trace record. Names are hashed by order of first use, so renaming one does not
   * change the hash.
   */
  events(): string;
  /** Hashes the durable records on every disk. */
  storage(): string;
  /**
   * Hashes the events and the private state of every role. A refactoring changes this hash, so
   * never store it. The oldest stored runs have it as their fingerprint, and replay compares it.
   */
  states(): string;
}

export function createRunFingerprints(run: Run, registry: RoleRegistry): RunFingerprints {
  const hashEvents = (): Fingerprint => {
    const digest = run.recorder.fingerprint.copy();
    digest.add(run.events);
    return digest;
  };
  return {
    events: () => hashEvents().hex(),
    storage() {
      const hashRecord = createRecordHasher();
      const digest = new Fingerprint();
      for (const instance of registry.instances) {
        if (instance === undefined || instance.log.durable.length === 0) continue;
        digest.add(instance.index);
        for (const record of instance.log.durable) digest.add(hashRecord(record));
      }
      return digest.hex();
    },
    states() {
      const digest = hashEvents();
      for (const instance of registry.instances) {
        if (instance === undefined) continue;
        digest.addText(instance.address);
        digest.addText(canonicalText(instance.state));
      }
      return digest.hex();
    },
  };
}
