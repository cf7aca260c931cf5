import { inflateRawSync } from "node:zlib";

/** Returns a page followed by the content of its downloads and compressed data. */
export const expandPage = (page: string): string =>
  [
    page,
    ...[...page.matchAll(/;base64,([\w+/=]+)/g)].map(([, data]) => Buffer.from(data!, "base64")),
    ...[...page.matchAll(/<script type="application\/octet-stream"[^>]*>([^<]+)/g)].map(
      ([, data]) => inflateRawSync(Buffer.from(data!, "base64")),
    ),
  ].join("\n");
