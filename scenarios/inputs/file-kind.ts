/** What kind of file somebody gave, where it is none that was expected. */

export interface FileKind {
  /** "a data model of NoSQL Workbench" */
  readonly is: string;
  /** What would do instead, behind "expected". */
  readonly instead: string;
  /** The flag that takes it, if one does. */
  readonly flag?: "--table" | "--workload";
}

const table = { flag: "--table", instead: "it behind --table" } as const;
const metrics = { flag: "--workload", instead: "it behind --workload" } as const;
const log = "a request log with time, operation and key, or CloudTrail's data events";
const rate = `${log}; or its rate behind --rate, such as 25/s`;

/** The most telling first: a template may hold anything further down. */
const kinds: readonly (readonly [mark: RegExp, kind: FileKind])[] = [
  [
    /^\s*(?:resource|data|provider|terraform|module|variable|locals|output)\s*(?:"[^"]*"\s*){0,2}\{/m,
    {
      is: "in Terraform's own language",
      instead: "its plan behind --table, as `terraform show -json PLAN` prints it",
    },
  ],
  [/AWSTemplateFormatVersion|AWS::[A-Z]\w+::/, { is: "a CloudFormation template", ...table }],
  [/"terraform_version"|"planned_values"/, { is: "a plan or state of Terraform", ...table }],
  [/"DataModel"\s*:/, { is: "a data model of NoSQL Workbench", ...table }],
  [/"KeySchema"\s*:/, { is: "the description of a table", ...table }],
  [
    /"AggregationStatistic"|"ApproximateAggregateValue"/,
    {
      is: "a report of Contributor Insights, which has counts of keys and no requests",
      instead: "the share of the hottest key behind --keys, such as hot:0.8:1000",
    },
  ],
  [/"Datapoints"\s*:\s*\[|"MetricDataResults"\s*:/, { is: "CloudWatch metrics", ...metrics }],
  [/"eventSource"\s*:|"Records"\s*:\s*\[/, { is: "a log of CloudTrail", ...metrics }],
  [
    /"(?:PutRequest|DeleteRequest)"\s*:/,
    { is: "the input of batch-write-item, which has no times", instead: log },
  ],
  [
    /^\s*\{\s*"Item"\s*:\s*\{/,
    {
      is: "an export of a table's items, which are no requests",
      instead: `${log}; or what is known of the load behind --rate and --item-bytes`,
    },
  ],
  [
    /^\[AWS \w+ \d{3} /m,
    { is: "the log of an AWS SDK, which has no times of requests", instead: log },
  ],
  [
    /^(?:recordcount|operationcount|readproportion|updateproportion)\s*=/m,
    {
      is: "a workload of YCSB",
      instead: "preset:ycsb-a to preset:ycsb-f, or its figures behind --writes and --keys",
    },
  ],
  [
    /^metric_name,timestamp,metric_value/,
    { is: "the results of k6, which have no keys", instead: rate },
  ],
  [
    /^"?Timestamp"?,"?User Count/,
    { is: "the statistics of Locust, which have no keys", instead: rate },
  ],
  [/^timeStamp,elapsed,label/, { is: "the results of JMeter, which have no keys", instead: rate }],
  [
    /^\d{4}-\d\d-\d\d[ T][\d:.,]+\S*\s+(?:\[[^\]]*\]\s+)?(?:TRACE|DEBUG|INFO|WARN|ERROR)\b/m,
    { is: "the log of an application", instead: `${log}, in columns or as JSON` },
  ],
];

/** Undefined for a file that looks like none of these. */
export const kindOf = (beginning: string): FileKind | undefined =>
  kinds.find(([mark]) => mark.test(beginning))?.[1];
