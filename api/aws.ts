/** The entry point `quorate/aws`: runs your own AWS SDK code against a simulated DynamoDB. */

export { everySeedPasses, FailedSeed, type SeedsOptions } from "../aws/clock/every-seed-passes.ts";
export type { Clock, Program, World } from "../aws/clock/run-program.ts";
export type { SdkConfiguration } from "../aws/clock/sdk.ts";
export { type SimulatedOptions, simulatedDynamoDB } from "../aws/clock/simulated-dynamodb.ts";
