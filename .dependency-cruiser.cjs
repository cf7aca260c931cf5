// The import rules. Tests are exempt. Each rule's comment says what to do instead.
const importOrder = require("./scripts/import-order.cjs");

const tests = "\\.(test|test-helper)\\.ts$|^[a-z]+/test/";
const sources = "^(sim|scenarios|properties|reports|aws|api|cli|bench)/";

/** Forbids the imports of `to` from `from`. Each is a pattern, followed by its exceptions. */
const forbid = (name, [from, ...fromExceptions], [to, ...toExceptions], comment) => ({
  name,
  comment,
  severity: "error",
  from: { path: from, pathNot: [tests, ...fromExceptions] },
  to: { path: to, ...(toExceptions.length > 0 && { pathNot: toExceptions }) },
});

const anyOf = (names) => `(${names.join("|")})`;

/** The order of layers does not apply to imports of this folder, which has its own rules. */
const migrations = "^cli/migrations/";

const toPattern = (file) => `^${file.replaceAll(".", "\\.")}$`;

/** The files that read stored data. No code after them knows of earlier releases. */
const storedDataReaders = [
  "api/stored-results.ts",
  "cli/commands/export/content.ts",
  "cli/commands/merge/merge.ts",
  "cli/commands/replay/stored-version.ts",
  "cli/commands/serve/serve.ts",
  "cli/commands/shrink/read-scenario-file.ts",
  "cli/commands/site/playground/lab-state.ts",
  "cli/commands/sweep/journal.ts",
  "cli/commands/sweep/results-file.ts",
  "cli/run-store/existing-files.ts",
  "cli/run-store/run-file.ts",
  "cli/run-store/stored-cases.ts",
  "reports/browser/report.ts",
].map(toPattern);

/** The tables of old names, and the code that applies them. The table of cases is a migration. */
const oldNames = [
  "properties/results/check-aliases.ts",
  "properties/results/metric-aliases.ts",
  "scenarios/catalog/aliases.ts",
  "scenarios/engine/overrides/setting-names.ts",
  "sim/parts/settings/resolve-aliases.ts",
  "sim/parts/settings/setting-aliases.ts",
].map(toPattern);

/** The files that read names from a scenario file, a command line or a link. */
const inputReaders = [
  "cli/catalog/catalog-files.ts",
  "cli/catalog/catalog.ts",
  "cli/commands/advise/advise.ts",
  "cli/commands/list/list.ts",
  "cli/commands/replay/stored-argument.ts",
  "cli/commands/run/header.ts",
  "cli/commands/shrink/shrink.ts",
  "cli/commands/site/page-plan.ts",
  "cli/commands/site/playground/lab-catalog.ts",
  "cli/commands/site/playground/lab-file.ts",
  "cli/commands/sweep/sweep-study.ts",
  "cli/options/metric-names.ts",
  "cli/options/settings.ts",
  "cli/options/vary.ts",
  "cli/program.ts",
  "scenarios/comparison/setting-changes.ts",
  "scenarios/scenario-file/control-values.ts",
  "scenarios/scenario-file/controls.ts",
  "scenarios/scenario-file/copy.ts",
  "scenarios/scenario-file/deployment/assignments.ts",
  "scenarios/scenario-file/expect/expectations.ts",
  "scenarios/scenario-file/presentation.ts",
  "scenarios/scenario-file/scenario-reader.ts",
  "scenarios/scenario-file/schema/metric-schema.ts",
].map(toPattern);

const layerRules = Object.keys(importOrder).map((layer, index, layers) =>
  forbid(
    "layer-order",
    [`^${layer}/`],
    [sources, `^${anyOf(layers.slice(0, index + 1))}/`, migrations],
    "A layer may import only the layers before it in scripts/import-order.cjs.",
  ),
);

const folderRules = Object.entries(importOrder).flatMap(([layer, contents]) => {
  const folders = Object.keys(contents);
  return [
    ...folders.map((folder, index) =>
      forbid(
        "folder-order",
        [`^${layer}/${folder}/`],
        [`^${layer}/`, `^${layer}/${anyOf(folders.slice(0, index + 1))}/`],
        "A folder may import only those before it in scripts/import-order.cjs. Move the code.",
      ),
    ),
    forbid(
      "unlisted-folder",
      [`^${layer}/[^/]+/`, `^${layer}/${anyOf(folders)}/`],
      [sources],
      "Add the folder to scripts/import-order.cjs.",
    ),
  ];
});

module.exports = {
  forbidden: [
    ...layerRules,
    ...folderRules,
    forbid(
      "stored-data-is-converted-on-entry",
      [sources, migrations, ...storedDataReaders],
      [migrations],
      "Convert stored data where it is read. If this file reads it, add it to storedDataReaders.",
    ),
    forbid(
      "old-names-are-translated-on-entry",
      [sources, migrations, ...oldNames, ...inputReaders],
      [anyOf(oldNames)],
      "Translate an old name where input is read. If this file reads it, add it to inputReaders.",
    ),
    forbid(
      "pages-convert-only-links",
      ["^reports/"],
      [migrations, "^cli/migrations/report-links\\.ts$"],
      "Convert the data before it reaches the page.",
    ),
    forbid(
      "parts-are-pure",
      ["^sim/parts/", "^sim/parts/consensus/"],
      ["^sim/kernel/", "^sim/kernel/(time|assert|fnv|random/distribution(-statistics)?)\\.ts$"],
      "Parts have no events and no effects. Pass plain values and requests to them.",
    ),
    forbid(
      "consensus-is-a-protocol",
      ["^sim/parts/consensus/"],
      ["^sim/kernel/", "^sim/kernel/(time|assert|role)\\.ts$"],
      "Emit an effect, or call the store through sim/parts/consensus/context.ts.",
    ),
    forbid(
      "protocols-do-not-know-the-kernel",
      ["^sim/systems/"],
      [
        "^sim/(kernel|faults|client)/",
        "^sim/kernel/(role|time|assert|fnv|system|topology)\\.ts$",
        "^sim/kernel/random/(distribution|distribution-statistics|exact-math)\\.ts$",
        "^sim/client/(facts|driver|retry-policy)\\.ts$",
      ],
      "Emit an effect, which the kernel executes.",
    ),
    forbid(
      "systems-are-independent",
      ["^(?:sim|properties|scenarios)/(?:systems|bugs)/([^/.]+)", "^scenarios/systems/registry/"],
      ["^(sim|properties|scenarios)/(systems|bugs)/", "^[a-z]+/(systems|bugs)/$1[/.]"],
      "Move what two systems share to sim/parts or properties/checks.",
    ),
    forbid(
      "shared-code-names-no-system",
      ["^(properties|scenarios/engine|reports)/", "^properties/systems/"],
      ["^(sim|properties)/systems/"],
      "Use properties/contracts/system-checks.ts.",
    ),
    forbid(
      "core-does-not-plan",
      ["^scenarios/(engine|systems|inputs|scenario-file|study|property-tests|catalog)/"],
      ["^(scenarios|properties)/capacity/", "^scenarios/capacity/table-capacity\\.ts$"],
      "Use the extension point, scenarios/capacity/table-capacity.ts.",
    ),
    forbid(
      "catalog-does-not-know-the-kernel",
      ["^scenarios/catalog/"],
      ["^sim/kernel/", "^sim/kernel/(time|random/distribution)\\.ts$"],
      "Only scenarios/engine builds a simulation.",
    ),
    forbid(
      "reports-only-draw-results",
      ["^reports/"],
      [
        "^(properties|scenarios)/",
        "^properties/(results|metrics|facts|outcome|failure-timeline|study|fault-matrix|capacity)/",
      ],
      "Add what the report lacks to properties/results.",
    ),
    forbid(
      "api-is-only-for-users",
      [sources, "^api/"],
      ["^api/"],
      "Import the present name from the file that declares it.",
    ),
    {
      name: "no-cycles",
      comment: "Types count, too. Move what two files share into a third.",
      severity: "error",
      // A role and its cell in the kernel refer to each other.
      from: { pathNot: [tests, "^sim/kernel/"] },
      to: { circular: true },
    },
    {
      name: "simulation-uses-no-node-modules",
      comment: "Only aws, cli and bench use files, processes and real clocks.",
      severity: "error",
      from: { path: "^(sim|scenarios|properties|reports)/", pathNot: tests },
      to: { dependencyTypes: ["core"] },
    },
  ],
  options: {
    doNotFollow: { path: "node_modules" },
    exclude: { path: "^(dist|node_modules)" },
    tsPreCompilationDeps: true,
    parser: "swc",
    enhancedResolveOptions: { extensions: [".ts", ".js"] },
  },
};
