/**
 * `--sdk` is shorthand for the setting `client.sdk`, which selects the retry and timeout behavior
 * of an AWS SDK.
 */

import { Option } from "commander";

export interface SdkFlag {
  readonly sdk?: string;
}

export const sdkOption = (): Option =>
  new Option(
    "--sdk <name>",
    "the AWS SDK whose retry policy DynamoDB clients use: javascript (default), java, java-2.57 or botocore-1.43",
  );

/** Converts the flag to the equivalent `--set` argument. */
export const sdkSetting = ({ sdk }: SdkFlag): readonly string[] =>
  sdk === undefined ? [] : [`client.sdk=${sdk}`];
