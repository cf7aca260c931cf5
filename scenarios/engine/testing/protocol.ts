import { clientEnvironment } from "../../../properties/checks/model-checker/client-environment.ts";
import type { Guarantee } from "../../../properties/contracts/guarantee.ts";
import type {
  RoleStatus,
  SmallGroup,
  SystemChecks,
  SystemUnderTest,
} from "../../../properties/contracts/system-checks.ts";
import type { Timing } from "../../../properties/contracts/timing.ts";
import { defaultTiming } from "../../../properties/contracts/timing.ts";
import type { Driver } from "../../../sim/client/driver.ts";
import type { AnyMessage, AnyRole, Role } from "../../../sim/kernel/role.ts";
import type { Deployment, Plan, System } from "../../../sim/kernel/system.ts";
import {
  acceptKeys,
  type OptionKeys,
  validateOptions,
} from "../../../sim/parts/settings/options.ts";
import {
  defaults,
  listDisplayedSettings,
  type Settings,
  type Values,
} from "../../../sim/parts/settings/setting.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import {
  attachUserChecks,
  checkKeys,
  driverKeys,
  guaranteeKeys,
  validateDeclarations,
} from "./validate-declarations.ts";

/** Returns a role's current status, or undefined if the role has no row in the timeline. */
export type StatusReader = NonNullable<SystemChecks["status"]>;

/**
 * Creates a protocol's `status` for one role, whose state is typed. Other roles get no status.
 *
 * @throws RangeError unless it receives a role and a function
 */
export function statusOf<State, Message extends AnyMessage, DiskRecord, Setup>(
  role: Role<State, Message, DiskRecord, Setup>,
  read: (state: State) => RoleStatus | undefined,
): StatusReader {
  if (typeof role?.handle !== "function" || typeof read !== "function")
    throw new RangeError("statusOf() needs a role and a function of that role's state");
  return (other, state) => {
    if (other !== role) return undefined;
    const readable = role.readOpaqueState ? role.readOpaqueState(state as State) : (state as State);
    const isStarting = readable === undefined && role.readOpaqueState !== undefined;
    return isStarting ? { text: "starting", state: "recovering" } : read(readable as State);
  };
}

const combineStatusReaders =
  (readers: readonly StatusReader[]) => (role: AnyRole, state: unknown) =>
    readers.reduce<RoleStatus | undefined>((found, read) => found ?? read(role, state), undefined);

/** The definition of a user-written protocol. Only `name` and `deploy` are required. */
export interface Protocol<Table extends Settings> {
  readonly name: string;
  /**
   * The settings that `--set` can change, each created with `onOff`, `choice`, `duration`,
   * `count` or `share`.
   */
  readonly settings?: Table;
  /** Decides which role runs on which machine. */
  deploy(plan: Plan, values: Values<Table>): Deployment;
  /** The roles' rows in the report's timeline: `statusOf(role, …)`, or a list for several roles. */
  readonly status?: StatusReader | readonly StatusReader[];
  /**
   * Invariants to check after every step, and other checks. Defaults to the checks that apply to
   * every system.
   */
  readonly checks?: SystemChecks;
  /** Checked at the end of every run, whatever the scenario expects. */
  readonly guarantees?: readonly Guarantee[];
  /** The protocol's timeouts and clock tolerances. Random faults are scaled to them. */
  readonly timing?: Partial<Timing>;
  /**
   * The client driver, which declares consistency levels and other client behavior. Defaults to
   * strong and eventual reads.
   */
  readonly driver?: Driver;
}

const protocolKeys: OptionKeys<Protocol<Settings>> = {
  name: true,
  settings: true,
  deploy: true,
  status: true,
  checks: checkKeys,
  guarantees: guaranteeKeys,
  timing: acceptKeys(defaultTiming),
  driver: driverKeys,
};

/** Finds the custom fields that a protocol's methods read from `this`, by scanning their source. */
function listOwnFields(spec: object): Readonly<Record<string, false>> {
  const methods = Object.values(spec).filter((value) => typeof value === "function");
  const uses = methods.join().matchAll(/\bthis\.(\w+)|\{([^{}]*)\}\s*=\s*this\b/g);
  const names = [...uses].flatMap(([, one, several]) => (one ?? several!).match(/\w+/g) ?? []);
  return Object.fromEntries(names.map((name) => [name, false]));
}

/**
 * The default group of roles for the model checker (`explore`): every role, with clients at the
 * deployment's entry addresses.
 */
const wholeDeployment: SmallGroup & { readonly isWholeDeployment: true } = {
  isWholeDeployment: true,
  hasMember: () => true,
  environment: clientEnvironment,
};

/**
 * Wraps a protocol as a system that scenarios can run, and handles parsing and displaying its
 * settings.
 */
export function protocol<Table extends Settings = Record<never, never>>(
  spec: Protocol<Table>,
): SystemUnderTest {
  const { name, settings: table = {} as Table, status, guarantees, timing } = spec;
  validateDeclarations(spec);
  validateOptions<Protocol<Settings>>("protocol", spec, {
    ...listOwnFields(spec),
    ...protocolKeys,
  });
  const withValues = (values: Values<Table>): System => ({
    name,
    // Hide a disabled `bug` setting, because other code treats a listed one as injected.
    settings: listDisplayedSettings(table, values).filter(
      (each) => each.name !== "bug" || !["none", "off", "0"].includes(each.value),
    ),
    deploy: (plan) => spec.deploy(plan, values),
    with: (changes) => withValues({ ...values, ...parseSettingChanges(name, table, changes) }),
  });
  return attachUserChecks(
    withValues(defaults(table)),
    {
      invariants: [],
      smallGroup: wholeDeployment,
      // Unless the protocol reports its commits, treat versions as local to one store. The `answer`
      // helper numbers the writes of a single store, which may be one of many or be rebuilt after a
      // crash.
      hasLocalVersions: spec.checks?.readCommits === undefined,
      ...(status && {
        status: typeof status === "function" ? status : combineStatusReaders(status),
      }),
      ...(guarantees && { guarantees }),
      ...(timing && { timing: () => timing }),
      ...spec.checks,
    },
    spec.driver,
  );
}

/** @throws RangeError with a user-facing message for an unknown setting or an invalid value */
function parseSettingChanges(
  system: string,
  table: Settings,
  changes: Readonly<Record<string, string>>,
): object {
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
    throw new RangeError(
      `invalid value "${text}" for setting ${name}: expected ${parsed.expected}`,
    );
  });
  return Object.fromEntries(entries);
}
