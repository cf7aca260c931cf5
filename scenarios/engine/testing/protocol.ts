import type { Guarantee } from "../../../properties/guarantee.ts";
import { clientEnvironment } from "../../../properties/model-checker/client-environment.ts";
import type { SmallGroup } from "../../../properties/system-checks.ts";
import {
  type SystemChecks,
  type SystemUnderTest,
  underTest,
} from "../../../properties/system-checks.ts";
import type { Timing } from "../../../properties/timing.ts";
import type { Driver } from "../../../sim/client/driver.ts";
import type { Deployment, Plan, System } from "../../../sim/kernel/system.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import { defaults, type Settings, shownSettings, type Values } from "../../../sim/parts/setting.ts";
import { validateDeclarations } from "./validate-declarations.ts";

/** What a protocol of one's own has to say; the rest has a default. */
export interface Protocol<Table extends Settings> {
  readonly name: string;
  /** What `--set` can change: by name, each made by `onOff`, `duration`, `count` or `share`. */
  readonly settings?: Table;
  /** Which role runs where. */
  deploy(plan: Plan, values: Values<Table>): Deployment;
  /** What a role is at this moment, for the report's timeline. Default: it has no row. */
  readonly status?: SystemChecks["status"];
  /** @deprecated `status` says more. */
  readonly posture?: System["posture"];
  /** What must hold of it after every step, and more. Default: what holds of any system. */
  readonly checks?: SystemChecks;
  /** Checked at the end of every run, whatever the scenario expects. */
  readonly guarantees?: readonly Guarantee[];
  /** Its timeouts and clock tolerances. Random faults are scaled to them. */
  readonly timing?: Partial<Timing>;
  /** What clients know of it: its names of consistency, and more. Default: strong and eventual reads. */
  readonly driver?: Driver;
}

/** By default, `explore` covers every role, with clients at the deployment's entry addresses. */
const wholeDeployment: SmallGroup & { readonly isWholeDeployment: true } = {
  isWholeDeployment: true,
  hasMember: () => true,
  environment: clientEnvironment,
};

/** A protocol as a system that scenarios can run, with its settings read and shown. */
export function protocol<Table extends Settings = Record<never, never>>(
  spec: Protocol<Table>,
): SystemUnderTest {
  const { name, settings: table = {} as Table, posture, status, guarantees, timing } = spec;
  validateDeclarations(spec);
  const withValues = (values: Values<Table>): System => ({
    name,
    settings: shownSettings(table, values),
    deploy: (plan) => spec.deploy(plan, values),
    ...(posture && { posture }),
    with: (changes) => withValues({ ...values, ...read(name, table, changes) }),
  });
  return underTest(
    withValues(defaults(table)),
    {
      invariants: [],
      smallGroup: wholeDeployment,
      // `answer` numbers the writes of one store, which may be one of many or be rebuilt after a crash.
      hasLocalVersions: spec.checks?.readCommits === undefined,
      ...(status && { status }),
      ...(guarantees && { guarantees }),
      ...(timing && { timing: () => timing }),
      ...spec.checks,
    },
    spec.driver,
  );
}

/** Throws a RangeError, whose message is a sentence, for a name or a value that does not exist. */
function read(system: string, table: Settings, changes: Readonly<Record<string, string>>): object {
  const entries = Object.entries(changes).map(([name, text]) => {
    const setting = Object.hasOwn(table, name) ? table[name] : undefined;
    if (setting === undefined) {
      if (name === "bug")
        throw new RangeError(`unknown bug "${text}": ${system} has no injected bugs`);
      const names = Object.keys(table);
      const hint = names.length === 0 ? `: ${system} has none` : didYouMean(name, names);
      throw new RangeError(`unknown setting "${name}"${hint}`);
    }
    const parsed = setting.parse(text);
    if ("value" in parsed) return [name, parsed.value];
    throw new RangeError(`setting ${name} is "${text}": expected ${parsed.expected}`);
  });
  return Object.fromEntries(entries);
}
