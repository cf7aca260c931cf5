/** The detected type of a file, used to explain why it is not the expected input. */

export interface FileKind {
  /** A description such as "a NoSQL Workbench data model". */
  readonly is: string;
  /** What to supply instead, phrased to follow "expected". */
  readonly instead: string;
  /** The flag that accepts this type of file, if any. */
  readonly flag?: "--table" | "--workload";
}

const table = { flag: "--table", instead: "it to be passed with --table" } as const;
const metrics = { flag: "--workload", instead: "it to be passed with --workload" } as const;
const expectedLog = "a request log with time, operation and key, or CloudTrail data events";
const expectedLogOrRate = `${expectedLog}; or pass the request rate with --rate, such as 25/s`;

/**
 * The most specific patterns come first, because a template may contain text that matches later
 * ones.
 */
const kinds: readonly (readonly [mark: RegExp, kind: FileKind])[] = [
  // An event lists its resources by their CloudFormation types.
  [/"eventSource"\s*:\s*"[\w.-]+\.amazonaws\.com"/, { is: "a CloudTrail log", ...metrics }],
  [
    /^\s*(?:resource|data|provider|terraform|module|variable|locals|output)\s*(?:"[^"]*"\s*){0,2}\{/m,
    { is: "Terraform source code (HCL)", ...table },
  ],
  [/AWSTemplateFormatVersion|AWS::[A-Z]\w+::/, { is: "a CloudFormation template", ...table }],
  [/"terraform_version"|"planned_values"/, { is: "a Terraform plan or state", ...table }],
  [/"DataModel"\s*:/, { is: "a NoSQL Workbench data model", ...table }],
  [/"KeySchema"\s*:/, { is: "a table description", ...table }],
  [
    /"AggregationStatistic"|"ApproximateAggregateValue"/,
    {
      is: "a Contributor Insights report, which has key counts but no requests",
      instead: "the hottest key's share of requests, passed with --keys, such as hot:0.8:1000",
    },
  ],
  [/"Datapoints"\s*:\s*\[|"MetricDataResults"\s*:/, { is: "CloudWatch metrics", ...metrics }],
  [/"eventSource"\s*:|"Records"\s*:\s*\[/, { is: "a CloudTrail log", ...metrics }],
  [
    /"(?:PutRequest|DeleteRequest)"\s*:/,
    { is: "batch-write-item input, which has no timestamps", instead: expectedLog },
  ],
  [
    /^\s*\{\s*"Item"\s*:\s*\{/,
    {
      is: "a table export, which contains items instead of requests",
      instead: `${expectedLog}; or describe the workload with --rate and --item-bytes`,
    },
  ],
  [
    /^\[AWS \w+ \d{3} /m,
    { is: "an AWS SDK log, which has no request timestamps", instead: expectedLog },
  ],
  [
    /^(?:recordcount|operationcount|readproportion|updateproportion)\s*=/m,
    {
      is: "a YCSB workload file",
      instead:
        "one of preset:ycsb-a to preset:ycsb-f, or its parameters passed with --writes and --keys",
    },
  ],
  [
    /^metric_name,timestamp,metric_value/,
    { is: "k6 output, which has no keys", instead: expectedLogOrRate },
  ],
  [
    /^"?Timestamp"?,"?User Count/,
    { is: "a Locust statistics file, which has no keys", instead: expectedLogOrRate },
  ],
  [
    /^timeStamp,elapsed,label/,
    { is: "JMeter output, which has no keys", instead: expectedLogOrRate },
  ],
  [
    /^\d{4}-\d\d-\d\d[ T][\d:.,]+\S*\s+(?:\[[^\]]*\]\s+)?(?:TRACE|DEBUG|INFO|WARN|ERROR)\b/m,
    { is: "an application log", instead: `${expectedLog}, in columns or as JSON` },
  ],
];

/** Detects a file's type from its first characters. Returns undefined if no pattern matches. */
export const detectFileKind = (beginning: string): FileKind | undefined =>
  kinds.find(([pattern]) => pattern.test(beginning))?.[1];
