/** Validates what a user's protocol declares. A misspelled key would silently switch a check off. */

import { type Guarantee, guaranteeKinds } from "../../../properties/contracts/guarantee.ts";
import {
  getSystemChecks,
  type SystemChecks,
  type SystemUnderTest,
  underTest,
} from "../../../properties/contracts/system-checks.ts";
import type { Timing } from "../../../properties/contracts/timing.ts";
import type { Driver } from "../../../sim/client/driver.ts";
import type { Address, AnyMessage, Role } from "../../../sim/kernel/role.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { type Placement, place } from "../../../sim/kernel/topology.ts";
import { type OptionKeys, validateOptions } from "../../../sim/parts/settings/options.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { clientKeys } from "../scenario-keys.ts";

export const guaranteeKeys: OptionKeys<Guarantee> = {
  kind: true,
  property: true,
  withHints: true,
  scope: true,
  isRelevant: true,
  exemption: true,
  caveat: true,
  dueAt: true,
  precedesFinalReads: true,
  covers: true,
  inspectCore: true,
};

export const checkKeys: OptionKeys<SystemChecks> = {
  userChecks: false,
  getTitle: true,
  describeLevels: true,
  listAssumedDefaults: true,
  suggestLevel: true,
  optional: true,
  status: true,
  outageReasons: true,
  messageGroup: true,
  highlights: true,
  invariants: true,
  invariantExemptions: { invariants: true, exemption: true },
  listUnguaranteed: true,
  explainWeakRead: true,
  hidesCounterValues: true,
  timing: true,
  assumedSettings: false,
  recorders: true,
  drawn: true,
  recordVersions: true,
  meter: true,
  readCommits: true,
  readFinalState: true,
  measureBacklog: true,
  listTableFeatures: true,
  explainStaleReads: true,
  explainWeakFinalReads: true,
  listReadWarnings: true,
  listIndexes: true,
  locateItems: true,
  faultTargets: true,
  hasLocalVersions: true,
  sizeOf: true,
  servesUntil: true,
  copies: true,
  copyAt: true,
  appliedPosition: true,
  stores: true,
  carriedBy: true,
  readUpdate: true,
  getQuorum: true,
  readLog: true,
  explainMessage: true,
  headline: true,
  member: true,
  smallGroup: true,
  guarantees: guaranteeKeys,
};

export const driverKeys: OptionKeys<Driver> = {
  countsUnits: true,
  reads: true,
  defaultReads: true,
  writes: true,
  isolation: true,
  locksReads: true,
  ignoresSortKeys: true,
  unconditionalWrites: true,
  reportsOutcomes: true,
  readPreference: true,
  retries: {
    retried: true,
    rethrown: true,
    settings: clientKeys,
    defaults: Object.fromEntries(Object.keys(clientKeys).map((name) => [name, true])) as Record<
      keyof typeof clientKeys,
      true
    >,
    identifiesRetries: true,
    batches: true,
    cancelled: true,
    sdks: {
      usual: true,
      figures: (bySdk) => Object.fromEntries(Object.keys(bySdk).map((sdk) => [sdk, clientKeys])),
      versions: true,
      meaning: true,
      source: true,
    },
  },
};

/** Attaches checks and a client driver to a protocol. Both are preserved when its settings change. */
export function validatedUnderTest(
  system: System,
  checks: SystemChecks,
  driver?: Driver,
): SystemUnderTest {
  validateOptions("underTest", checks, checkKeys);
  if (driver !== undefined) validateOptions("underTest", driver, driverKeys);
  return attachUserChecks(system, checks, driver);
}

/** The guarantees and invariants that a built-in system already has do not become the user's. */
export function attachUserChecks(
  system: System,
  checks: SystemChecks,
  driver?: Driver,
): SystemUnderTest {
  const listDeclared = ({ guarantees = [], invariants = [] }: SystemChecks) => [
    ...guarantees.map(({ property }) => property),
    ...invariants,
  ];
  const earlier = getSystemChecks(system);
  const builtIn = listDeclared(earlier).filter((each) => !earlier.userChecks?.includes(each));
  const userChecks = listDeclared(checks).filter((each) => !builtIn.includes(each));
  return underTest(system, { ...checks, userChecks }, driver);
}

/**
 * Makes an address from a name, such as "node-a". At run time, an address is that string.
 *
 * @throws RangeError if the name is not a string or is empty
 */
export function toAddress(name: string): Address {
  if (typeof name === "string" && name !== "") return name as Address;
  throw new RangeError(`invalid address ${JSON.stringify(name)}: expected a name such as "node-a"`);
}

/**
 * Creates a placement whose setup and disk types are checked against its role. The setup is frozen.
 */
export function validatedPlace<S, M extends AnyMessage, R, Setup extends object>(placement: {
  readonly address: Address;
  readonly machine: string;
  readonly role: Role<S, M, R, Setup>;
  readonly setup: Setup;
  readonly disk?: readonly R[];
  readonly lazy?: true;
}): Placement {
  validateOptions("place", placement, {
    address: true,
    machine: true,
    role: true,
    setup: true,
    disk: true,
    lazy: true,
  });
  return place(placement);
}

/** @throws RangeError for an invalid value in a protocol's `checks`, `guarantees` or `timing` */
export function validateDeclarations(spec: {
  readonly checks?: SystemChecks;
  readonly guarantees?: readonly Guarantee[];
  readonly timing?: Partial<Timing>;
}): void {
  const { invariants = [] } = spec.checks ?? {};
  const isList = Array.isArray(invariants) && invariants.every((each) => each?.watch !== undefined);
  if (Array.isArray(spec.checks) || !isList) {
    throw new RangeError(
      "checks.invariants must be a flat list of invariants, as in checks: { invariants: [...logInvariants({ … }), myInvariant] }",
    );
  }
  for (const [field, value] of Object.entries(spec.timing ?? {})) {
    // Durations are in microseconds, so these two must be at least 1 ms.
    const min = field === "failover" || field === "recovery" ? 1_000 : 0;
    if (Number.isSafeInteger(value) && value >= min) continue;
    const expected = field === "clockDrift" ? "a whole number" : "a duration such as ms(300)";
    throw new RangeError(`timing.${field} is ${JSON.stringify(value)}: expected ${expected}`);
  }
  for (const guarantee of spec.guarantees ?? []) {
    if (!["history", "final"].includes(guarantee.property?.kind)) {
      throw new RangeError(
        "a guarantee needs a history or final check as its `property`, such as linearizable",
      );
    }
    const { kind } = guarantee;
    if (!guaranteeKinds.includes(kind))
      throw new RangeError(
        `unknown kind of guarantee "${kind}"${didYouMean(String(kind), guaranteeKinds)}`,
      );
  }
}
