import { getSystemFamily } from "../../sim/parts/settings/system-family.ts";
/** The choice of the picture that opens a report, and of the cases that its headline is about. */

export const leadPictures = [
  "animation",
  "availability",
  "partition",
  "lag",
  "throttling",
  "transactions",
  "versions",
  "metrics",
] as const;

export type LeadPicture = (typeof leadPictures)[number];

/** A scenario names its cases. A result has their indexes in `RunResult.cases`. */
export interface Lead<CaseReference = number> {
  /** If absent, or if the run lacks the data for it, the report chooses a picture from the run. */
  readonly picture?: LeadPicture;
  /** The case that the headline describes, and the case that is drawn next to it. */
  readonly cases?: readonly [main: CaseReference, contrast?: CaseReference];
  /**
   * The metrics that the table of cases shows. Defaults to the scenario's key metrics. The name
   * of a check adds a column that says "yes" if the check holds and "no" if it is broken. "a|b" draws
   * metric b for a case that lacks metric a.
   */
  readonly metrics?: readonly string[];
  /** Labels for readers, by the name of a case, metric or check. */
  readonly labels?: Readonly<Record<string, string>>;
}

export const findLeadLabel = (lead: Lead | undefined, name: string): string | undefined =>
  lead?.labels !== undefined && Object.hasOwn(lead.labels, name) ? lead.labels[name] : undefined;

interface NamedCheck {
  readonly name: string;
  readonly label?: string | undefined;
}

/** Returns the name of a check for readers. The scenario's own label takes precedence. */
export const getCheckLabel = ({ name, label }: NamedCheck, lead?: Lead): string =>
  findLeadLabel(lead, name) ?? label ?? name;

/** Names a check inside a sentence. A label is a clause, so it needs quotation marks. */
export const quoteCheckLabel = (name: string, label = name): string =>
  label === name ? name : `"${label}"`;

interface NamedCase {
  readonly name: string;
  readonly system: string;
  readonly label?: string | undefined;
}

/** Returns the name of a case for readers. It includes the system only if the cases differ in it. */
export function getCaseLabel(
  { lead, cases }: { readonly lead?: Lead; readonly cases: readonly NamedCase[] },
  { name, system, label: ownLabel }: NamedCase,
): string {
  if (ownLabel !== undefined) return ownLabel;
  const shortName = name.startsWith(`${system}, `) ? name.slice(system.length + 2) : name;
  const label = findLeadLabel(lead, name) ?? findLeadLabel(lead, shortName);
  const family = getSystemFamily(system);
  const words = shortName.toLowerCase().split(/\W/);
  const namesSystem = words.includes(system) || words.includes(family);
  const isOnlyFamily = cases.every((each) => getSystemFamily(each.system) === family);
  return label ?? (namesSystem || isOnlyFamily ? shortName : name);
}

interface CaseChecks {
  readonly verdict: string;
  readonly properties: readonly ExpectedCheck[];
}

interface ExpectedCheck {
  readonly expected: string;
  readonly because?: string | undefined;
  readonly notGuaranteed?: string;
}

/** True for a failure that the system's guarantees allow, and that the scenario did not predict. */
export const isAllowedFailure = ({ expected, because, notGuaranteed }: ExpectedCheck): boolean =>
  expected === "broken" && notGuaranteed !== undefined && because === notGuaranteed;

export const expectsFailure = ({ properties }: CaseChecks): boolean =>
  properties.some((each) => each.expected === "broken" && !isAllowedFailure(each));

/**
 * Returns the index of the case that the headline describes, followed by the index of the case to
 * compare it with, if there is one. A case with an unexpected result takes precedence.
 */
export function selectLeadCases(result: {
  readonly verdict: string;
  readonly lead?: Lead;
  readonly cases: readonly CaseChecks[];
}): readonly number[] {
  const { verdict, lead, cases } = result;
  if (verdict !== "holds") {
    const deciding = cases.findIndex((each) => each.verdict === verdict);
    if (deciding >= 0) return [deciding];
  }
  if (lead?.cases !== undefined) return lead.cases.filter((index) => index !== undefined);
  const [first] = cases;
  if (first === undefined) return [];
  const control = cases.findIndex((each) => expectsFailure(each) !== expectsFailure(first));
  return cases.length === 1 ? [0] : [0, control < 0 ? 1 : control];
}
