const firewallRule =
  "A firewall rule stalls TCP in both directions, but the model's `one-way-cut` stops data in only one.";
const remoteReads =
  "The likely cause is that a real coordinator also sends reads at ONE to unreachable peers, because its dynamic snitch times the local replica too.";

/**
 * The recorded cases that are outside the tolerance, as "file: case", with the reason for the manual.
 * The test also fails if a listed case agrees.
 */
export const knownMisses: Readonly<Record<string, string>> = {
  "one-way: QUORUM": firewallRule,
  "one-way: ALL": firewallRule,
  "partition-20s: ONE": `${remoteReads} Two earlier trials had 43 and 45 failures.`,
  "partition-20s: ALL healed":
    "The partition ends about when the failure detector reacts, so the count depends on fractions of a second. Two earlier trials had 27 and 43.",
  "second-fault: QUORUM":
    "The model and the real cluster each have runs with few failures and runs with many, and the model's median is among the former.",
  "three-sites: QUORUM":
    "Nine nodes shared two cores, which added at least 20 ms to every real request. On both, a read takes about as long as a write.",
  "two-sites: QUORUM":
    "The model omits Nagle's algorithm. With `inter_dc_tcp_nodelay: true`, the real median read took 171 and 197 ms.",
  "large-hints: cassandra:ONE": remoteReads,
  "lossy-node: cassandra:QUORUM":
    "This percentile varies widely between seeds, and the real values are within their range.",
  "cp-vs-ap-patroni: primary in the majority, primary reads":
    "The count depends on the phase of Patroni's loop, and the real values are within the range of the seeds.",
  "loss-20-with-primary: Patroni":
    "The model's connection pools and health checks need no handshakes. A run warns about this above 10% loss.",
};
