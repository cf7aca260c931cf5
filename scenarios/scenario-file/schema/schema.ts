/**
 * The JSON Schema of a scenario file, which is published as docs/scenario.schema.json. The reader
 * takes its keys and numeric ranges from these objects, so the two accept the same ones.
 */

import { leadPictures } from "../../../properties/results/lead.ts";
import { findListedSystem, systemNames } from "../../systems/registry/databases.ts";
import { failureRatesSchema } from "../failure-rates.ts";
import { limits } from "../limits.ts";
import { endingSchema, randomFaultsSchema } from "../run-options.ts";
import { expectSchema } from "./expect-schema.ts";
import { faultDefinitions, faultSchema, operationSchemas } from "./fault-schema.ts";
import { boundsDefinitions } from "./metric-schema.ts";
import { duration, integer, mapping, oneOrMore, reference, text, toggle } from "./schema-parts.ts";
import { indexSchema, tableActionSchemas, tableSchema } from "./table-schema.ts";
import { topologySchema, zoneSchema } from "./topology-schema.ts";
import { tenantSchema, tenantsSchema, workloadSchema } from "./workload-schema.ts";

const settings = (description: string, section: "settings" | "client") =>
  ({
    description,
    allOf: [reference(section)],
  }) as const;

/** The published schema adds the name of each setting. See `published-schema.test-helper.ts`. */
export const settingsSchema = {
  type: "object",
  additionalProperties: { type: ["string", "number", "boolean"] },
} as const;

const anyCase = (name: string): string =>
  name.replaceAll(/[a-z]/g, (letter) => `[${letter}${letter.toUpperCase()}]`);

function listUsualLevels(name: string): readonly string[] {
  const { allLevels = [], levels = [] } = findListedSystem(name)!;
  return [...new Set([...allLevels, ...levels])].map((level) => `${name}:${level}`);
}

const systemName = {
  type: "string",
  description: "A system, with an optional consistency level, as in cassandra:LOCAL_QUORUM.",
  pattern: `^(${systemNames.map(anyCase).join("|")})(:.+)?$`,
  examples: [...systemNames, ...systemNames.flatMap(listUsualLevels)],
} as const;

export const levelsSchema = {
  ...mapping("Separate levels for reads and writes.", {
    reads: text("The level or read concern of reads.", "LOCAL_ONE", "majority"),
    writes: text("The level or write concern of writes.", "LOCAL_QUORUM", "w:1"),
  }),
  minProperties: 1,
};

export const systemSchema = {
  ...mapping("A system with its own level, settings or expectations.", {
    system: systemName,
    label: text("Distinguishes entries for the same system. Defaults to the settings that differ."),
    consistency: {
      description: "The consistency level of all requests.",
      anyOf: [text("As in --systems.", "QUORUM", "majority", "w:1+local"), levelsSchema],
    },
    settings: settings(
      "This system's settings, by Quorate's names or the database's own.",
      "settings",
    ),
    client: settings("This system's client settings, such as timeout.", "client"),
    expect: reference("expect"),
  }),
  required: ["system"],
};

const shared = (key: string, description: string) =>
  ({ description, anyOf: [{ $ref: `#/properties/${key}` }] }) as const;

const noteText = text("A sentence, which can have the placeholders of answer.");

export const caseSchema = {
  ...mapping("A run that differs from the rest of the file in the keys that it has.", {
    name: text("The name of the case in JSON, in answer and in relativeTo."),
    label: text("Replaces the name for readers. {NAME} is the value of a control or a setting."),
    note: oneOrMore(
      "A caveat about the case, which is shown in the same setups as answer.",
      noteText,
      noteText,
      limits.cases,
    ),
    system: {
      description: "Replaces the file's system.",
      anyOf: [systemName, systemSchema],
    },
    settings: shared("settings", "Changes single settings."),
    client: shared("client", "Changes single client settings."),
    table: shared("table", "Changes single keys of the table."),
    topology: shared("topology", "Changes single keys of the topology."),
    workload: shared("workload", "Changes single keys of the workload."),
    tenants: shared("tenants", "Replaces the tenants or phases."),
    phases: shared("phases", "Replaces the phases or tenants."),
    ending: shared("ending", "Changes single keys of the ending."),
    faults: shared("faults", "Replaces the fault timeline."),
    duration: shared("duration", "Replaces the length of the workload."),
    expect: reference("expect"),
  }),
  required: ["name"],
};

const target = text("A setting or a path.", "leaderLease", "cases.1.workload.shards");
const choice = { type: ["string", "number", "boolean"] } as const;

export const controlSchema = {
  ...mapping("A value that readers can change, on the page or with --set NAME=VALUE.", {
    label: text("The control's name for readers."),
    note: text("Shown beside the control, and in the terminal if its value is changed."),
    set: oneOrMore("The settings or paths that get the value.", target, target, limits.cases),
    values: {
      description: "The values that the answer describes, or a mapping from words to them.",
      anyOf: [
        { type: "array", items: choice, minItems: 1, maxItems: limits.choices },
        { type: "object", additionalProperties: choice },
      ],
    },
  }),
  required: ["set", "values"],
};

export const demonstrationSchema = mapping("What compare asks and runs.", {
  comparedQuestion: text("The question for all databases. Each then has its default settings."),
  compared: {
    description: "The name of the case that compare runs, or the keys of a case that only it runs.",
    anyOf: [text("The name of a case."), mapping("A case.", caseSchema.properties)],
  },
});

const template = text(
  "Text with placeholders, such as {longestOutage}, {lost of CASE} or {cap} (CP or AP).",
);
const caseName = text("The name of a case.");

export const answerPartSchema = {
  ...mapping("Text that is left out unless these cases ran.", {
    case: oneOrMore("Placeholders are about the first one.", caseName, caseName, limits.cases),
    text: template,
  }),
  required: ["text"],
};

const part = { anyOf: [template, answerPartSchema] } as const;
const templates = (description: string) => oneOrMore(description, part, part, limits.cases);

export const answerSchema = mapping("The parts of the answer.", {
  outcome: templates("Clauses in lower case that open the outcome line."),
  result: templates("Sentences that answer the question."),
  cause: templates("Sentences that explain the result."),
});

const metric = text("The name of a metric.", "longestOutage", "lost", "writeLatencyP99");

export const seedSchema = integer(
  "The seed of a single run, unless --seed gives another.",
  0,
  Number.MAX_SAFE_INTEGER,
);
export const seedCountSchema = integer("Seeds 1 to N.", 1, limits.seeds);
export const seedRangePattern = "^(\\d{1,15})\\.\\.(\\d{1,15})$";

export const scenarioFileSchema = {
  $schema: "http://json-schema.org/draft-07/schema#",
  title: "Quorate scenario",
  ...mapping("Systems, a topology, a workload, faults and expectations.", {
    systems: oneOrMore(
      "The systems to run.",
      systemName,
      { anyOf: [systemName, systemSchema] },
      limits.systems,
    ),
    table: tableSchema,
    topology: topologySchema,
    faults: {
      type: "array",
      description: "The fault timeline.",
      items: {
        anyOf: [
          ...faultSchema.anyOf,
          ...Object.values({ ...tableActionSchemas, ...operationSchemas }),
        ],
      },
      maxItems: limits.faults,
    },
    randomFaults: randomFaultsSchema,
    requireFaultEffects: toggle(
      "Whether a fault without any effect leaves the expectations unknown. Defaults to true.",
    ),
    failureRates: failureRatesSchema,
    workload: workloadSchema,
    tenants: tenantsSchema("Applications that run side by side, each with its own metrics."),
    phases: tenantsSchema("Workloads that run one after another, each with its own metrics."),
    ending: endingSchema,
    duration: duration(
      "The length of the workload. Default: until 1min after the last fault, or 30s without faults.",
    ),
    settings: settings("Settings for every listed system that has them.", "settings"),
    client: settings("Client settings for every listed system that has them.", "client"),
    expect: reference("expect"),
    cases: {
      type: "array",
      description: "Variants of the file, each with one system, that run side by side.",
      items: caseSchema,
      minItems: 1,
      maxItems: limits.cases,
    },
    seed: seedSchema,
    seeds: {
      description: "The seeds of a sweep, a study and everySeedHolds.",
      anyOf: [seedCountSchema, { type: "string", pattern: seedRangePattern, examples: ["1..100"] }],
    },
    vary: {
      type: "object",
      description: "The values to try for each setting, or for each path such as faults.0.for.",
      additionalProperties: { type: "array", minItems: 1, uniqueItems: true },
    },
    controls: {
      type: "object",
      description: "Short names for the values that readers can change.",
      additionalProperties: controlSchema,
    },
    question: text("The question that the run answers. It is the heading of the report."),
    answer: {
      description:
        "What the output says if the run meets its expectations, with the file's values or those in controls.",
      anyOf: [template, answerSchema],
    },
    headline: oneOrMore(
      "The case that the headline describes, and its contrast.",
      caseName,
      caseName,
      2,
    ),
    metrics: {
      description: "The metrics, checks and default columns that the table of cases shows.",
      anyOf: [metric, { type: "array", items: metric, maxItems: limits.shownMetrics }],
    },
    labels: {
      type: "object",
      description: "Labels for metrics and checks.",
      additionalProperties: text("A label."),
    },
    demonstration: {
      description:
        "The file describes one experiment. Any other setup skips its bounds, expected failures and control runs, and compare runs its main case on every database.",
      anyOf: [{ type: "boolean" }, demonstrationSchema],
    },
    source: text("The publications that the scenario rests on."),
    picture: {
      description: "The picture that opens the report. By default, it is chosen from the run.",
      enum: leadPictures,
    },
    $schema: text("The path of this schema, for editors."),
  }),
  anyOf: [{ required: ["systems"] }, { required: ["cases"] }],
  definitions: {
    settings: settingsSchema,
    client: settingsSchema,
    zone: zoneSchema,
    index: indexSchema,
    tenant: tenantSchema,
    expect: expectSchema,
    ...faultDefinitions,
    ...boundsDefinitions,
  },
};
