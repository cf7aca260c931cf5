/** The data from which the site's pages are rendered, and the names of their files. */

import type { OutcomeTone } from "../../properties/outcome/outcome.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import type { Markup } from "../text/escape.ts";

/** The part of a scenario's run that other pages show. It passes between threads. */
export interface RunExcerpt
  extends Pick<RunResult, "scenario" | "question" | "verdict" | "sentence" | "cause" | "replay"> {
  /** The name of the report's file. It is the scenario's name or one of its aliases. */
  readonly name: string;
  /** The outcome for the application, such as "896 writes lost". */
  readonly outcome: {
    readonly label: string;
    readonly tone: OutcomeTone;
    /** The case that the label describes, if the scenario has several. */
    readonly caseLabel: string | undefined;
  };
  /** Present if the front page or the tour shows the picture that opens the report. */
  readonly picture?: Markup | undefined;
}

export interface SitePage extends RunExcerpt {
  /** The topic heading, such as "Failover and leader election". */
  readonly topic: string;
  /** True if a page compares several databases on this scenario. */
  readonly isCompared: boolean;
}

/** The part of a comparison that the front page shows. */
export interface ComparisonExcerpt {
  readonly name: string;
  readonly question: string;
  readonly headline: string;
  readonly replay: string;
  readonly scorecard: Markup;
}

/** An injectable bug and the check that must catch it. */
export interface SiteBug {
  readonly system: string;
  readonly name: string;
  readonly statement: string;
  readonly caughtBy: string;
}

export interface SiteClaim {
  readonly id: string;
  readonly group: string;
  readonly statement: string;
  /** The names of the scenarios that demonstrate the claim. */
  readonly scenarios: readonly string[];
}

/** A page of the manual, or a file that it links to, as Markdown. */
interface SiteArticle {
  /** The path from docs/ without ".md", such as "my-table", "example/raft.ts" or "../CHANGELOG". */
  readonly name: string;
  readonly text: string;
  /** The search covers only these pages. */
  readonly isManual: boolean;
}

export interface Site {
  readonly seed: number;
  readonly pages: readonly SitePage[];
  /** All topic headings, in the order in which they are listed. */
  readonly topics: readonly string[];
  readonly comparison: ComparisonExcerpt | undefined;
  readonly claims: readonly SiteClaim[];
  readonly bugs: readonly SiteBug[];
  readonly articles: readonly SiteArticle[];
  readonly hasPlayground: boolean;
}

export const frontPageScenario = "leader-zone-outage";
export const frontPageComparison = "network-partition";

export const toFileName = (name: string): string => `${encodeURIComponent(name)}.html`;

export const getComparisonFileName = (name: string): string => toFileName(`compare-${name}`);

/** Returns undefined if the site was built without this scenario. */
export const findPage = ({ pages }: Site, scenario: string): SitePage | undefined =>
  pages.find((page) => page.scenario === scenario);
