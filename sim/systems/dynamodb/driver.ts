import type { Driver } from "../../client/driver.ts";
import { plainRetries, type SdkPresets } from "../../client/retry-policy.ts";
import { ms, seconds } from "../../kernel/time.ts";

/** The defaults in SdkHttpConfigurationOption of aws-sdk-java-v2. */
const javaHttpClient = {
  timeout: seconds(30),
  connectionTimeout: seconds(2),
  maxConnections: 50,
  connectionAcquisitionTimeout: seconds(10),
};

/** The retry behavior of the AWS SDKs. A name without a version stands for the current SDK. */
export const sdks: SdkPresets = {
  usual: "javascript",
  figures: {
    // maxSockets of @smithy/node-http-handler.
    // JavaScript has no timeout, but Linux abandons a connection with unacknowledged data after
    // about 15 minutes (at least 924.6 s: tcp_retries2 in the kernel's ip-sysctl documentation),
    // and one that does not open after 131 s (tcp_syn_retries).
    javascript: { timeout: seconds(900), connectionTimeout: seconds(131), maxConnections: 50 },
    java: javaHttpClient,
    // DynamoDbRetryPolicy and the legacy DefaultRetryStrategy of aws-sdk-java-v2.
    "java-2.57": {
      ...javaHttpClient,
      attempts: 9,
      throttlingBaseDelay: ms(500),
      throttlingJitter: "half",
      transientRetryCost: 5,
      throttlingRetryCost: 0,
    },
    // _retry.json of botocore: legacy mode, which has neither a retry quota nor a backoff cap.
    // The timeouts are the default read_timeout and connect_timeout of its Config.
    "botocore-1.43": {
      timeout: seconds(60),
      connectionTimeout: seconds(60),
      attempts: 10,
      retryBaseDelay: ms(50),
      throttlingBaseDelay: ms(50),
      retryJitter: "none",
      throttlingJitter: "none",
      maxBackoff: seconds(86_400),
      transientRetryCost: 0,
      throttlingRetryCost: 0,
    },
  },
  versions: {
    javascript: "the AWS SDK for JavaScript 3.1166.0 and later",
    java: "the AWS SDK for Java 2.58.0 and later",
    "java-2.57": "the AWS SDK for Java 2.x up to 2.57",
    "botocore-1.43": "boto3 and botocore up to 1.43",
  },
  meaning:
    "The AWS SDK whose timeout, retry and connection defaults to use: javascript (3.1166.0 and later; botocore 1.44.0 and later retries alike), java (2.58.0 and later), java-2.57 (and older 2.x) or botocore-1.43 (and older). Individual settings override these defaults.",
  source: "AWS developer blog, updated default retry behavior; the SDKs' source code",
};

/** Describes DynamoDB's retryable errors and consistency guarantees, as the AWS SDKs see them. */
export const dynamodbDriver: Driver = {
  defaultReads: "eventual",
  countsUnits: true,
  retries: {
    // Based on the retryable traits in the API model. `client.sdk` selects which SDK's backoff is
    // used.
    retried: {
      ...plainRetries.retried,
      "connection-pool-timeout": "transient",
      "internal-error": "transient",
      unavailable: "transient",
      "replicated-write-conflict": "transient",
      "in-progress": "throttling",
    },
    sdks,
    batches: true,
    cancelled: { error: "transaction-canceled", reason: "TransactionConflict" },
  },
  reads: { strong: "linearizable", eventual: "weaker" },
};
