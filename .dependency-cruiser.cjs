// Who may import whom. Tests are exempt. Each rule's comment says what to do instead.
const tests = "\\.(test|test-helper)\\.ts$";

/** Files under `from` may import nothing of this project but what `allowed` matches. */
const only = (name, from, allowed, instead, but = tests) => ({
  name,
  comment: instead,
  severity: "error",
  from: { path: from, pathNot: [tests, but] },
  to: { path: "^(sim|scenarios|properties|reports|aws|api|cli|bench)/", pathNot: allowed },
});

module.exports = {
  forbidden: [
    only(
      "kernel-knows-nobody",
      "^sim/kernel/",
      ["^sim/kernel/"],
      "The kernel knows no database: move what it needs into sim/kernel.",
    ),
    only(
      "parts-are-pure",
      "^sim/parts/",
      [
        "^sim/parts/",
        "^sim/kernel/(time|assert|fnv|random/distribution(-statistics)?)\\.ts$",
        "^sim/client/(operation|item-key)\\.ts$",
      ],
      "Parts have no events and no effects: pass plain values and requests in.",
      "^sim/parts/consensus/",
    ),
    // A group's members answer events, so they share the types in which any protocol does that.
    only(
      "consensus-knows-no-store",
      "^sim/parts/consensus/",
      ["^sim/parts/", "^sim/kernel/(time|assert|role)\\.ts$"],
      "Ask the store or the readers of the log through parts/consensus/context.ts.",
    ),
    only(
      "clients-know-no-system",
      "^sim/client/",
      ["^sim/client/", "^sim/kernel/", "^sim/parts/"],
      "Clients speak client/operation.ts and know no database.",
    ),
    only(
      "faults-know-the-kernel-alone",
      "^sim/faults/",
      [
        "^sim/faults/",
        "^sim/kernel/",
        "^sim/parts/(settings/setting|text/(duration-text|hide-fields|nearest|number-syntax))\\.ts$",
      ],
      "Faults name machines, zones and links, never a system.",
    ),
    {
      name: "systems-keep-apart",
      comment: "Systems share by calling sim/parts, never one another.",
      severity: "error",
      from: { path: "^sim/systems/([^/]+)/", pathNot: tests },
      to: { path: "^sim/systems/", pathNot: "^sim/systems/$1/" },
    },
    only(
      "protocols-know-no-kernel",
      "^sim/systems/",
      [
        "^sim/systems/",
        "^sim/parts/",
        "^sim/kernel/(role|time|assert|fnv|system|topology|random/distribution)\\.ts$",
        "^sim/client/(operation|describe|facts|driver|retry-policy)\\.ts$",
      ],
      "Write what the protocol wants as an effect; the kernel interprets it.",
    ),
    only(
      "properties-only-watch",
      "^properties/",
      ["^properties/", "^sim/"],
      "Properties look at the simulation, never at scenarios or reports.",
    ),
    {
      name: "checks-of-any-system-name-none",
      comment:
        "What only one system has lives in properties/systems/<name>/; see system-checks.ts.",
      severity: "error",
      from: {
        path: "^properties/",
        pathNot: [tests, "^properties/systems/"],
      },
      to: { path: "^(sim|properties)/systems/" },
    },
    {
      name: "checks-of-a-system-name-no-other",
      comment: "Move what two systems share to properties/checks, or to sim/parts.",
      severity: "error",
      from: { path: "^properties/systems/([^/]+)/", pathNot: tests },
      to: {
        path: "^(sim|properties)/systems/",
        pathNot: "^(sim|properties)/systems/$1/",
      },
    },
    {
      name: "the-runner-names-no-system",
      comment: "Ask the contract: properties/contracts/system-checks.ts.",
      severity: "error",
      from: {
        path: "^scenarios/engine/",
        pathNot: [tests, "^scenarios/engine/fuzz/"],
      },
      to: { path: "^(sim|scenarios|properties)/systems/" },
    },
    {
      name: "ties-of-systems-keep-apart",
      comment: "Its bugs, with their reproduction scenarios, are in scenarios/systems/<name>/.",
      severity: "error",
      from: {
        path: "^scenarios/systems/([^/.]+)",
        pathNot: [tests, "^scenarios/systems/databases\\.ts$"],
      },
      to: {
        path: "^(sim|scenarios|properties)/systems/",
        pathNot: "^(sim|scenarios|properties)/systems/$1[/.]",
      },
    },
    only(
      "scenarios-draw-nothing",
      "^scenarios/",
      ["^scenarios/", "^properties/", "^sim/"],
      "A scenario is a value; cli and reports use it.",
    ),
    {
      name: "scenarios-leave-the-kernel-alone",
      comment: "Only scenarios/engine/ knows how a simulation is built.",
      severity: "error",
      from: { path: "^scenarios/catalog/", pathNot: tests },
      to: { path: "^sim/kernel/", pathNot: "^sim/kernel/(time|random/distribution)\\.ts$" },
    },
    only(
      "reports-draw-results",
      "^reports/",
      [
        "^reports/",
        "^properties/(property|result|capacity/(bills|bill-text|capacity-plan|capacity-answer)|checks/check-aliases|metrics/(quantile|metric-labels|metric-aliases|workload-operations)|fault-matrix/matrix-(types|scorecard)|examples/example-data|results/(comparison-result|lead|animation|request-paths|run-inputs)|facts/(stored-facts|table-facts|incident)|(outcome|study)/[a-z-]+)\\.ts$",
        "^sim/client/(history|operation|outage|request-classes|request-latency)\\.ts$",
        "^sim/kernel/(time|trace/trace|random/exact-math)\\.ts$",
        "^sim/parts/(items/condition|settings/(options|setting)|text/flag-name)\\.ts$",
        "^sim/faults/fault-formatting\\.ts$",
      ],
      "A report knows no system. It draws what properties/results/run-result.ts holds: add there what it lacks, and let systems tell it by properties/contracts/system-checks.ts.",
    ),
    only(
      "aws-api-knows-no-command-line",
      "^aws/",
      ["^aws/", "^sim/", "^properties/", "^scenarios/", "^reports/"],
      "The API asks the simulation; cli starts it.",
    ),
    {
      name: "api-is-only-for-users",
      comment: "Import the present name from the file that declares it.",
      severity: "error",
      from: { pathNot: [tests, "^api/"] },
      to: { path: "^api/" },
    },
    {
      name: "no-circles",
      comment:
        "Types count, too: put what two files share into a third. A role's cell in the kernel is one.",
      severity: "error",
      from: { pathNot: [tests, "^sim/kernel/"] },
      to: { circular: true },
    },
    {
      name: "nothing-from-outside-the-machine",
      comment: "Only cli and bench touch files, processes and clocks.",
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
