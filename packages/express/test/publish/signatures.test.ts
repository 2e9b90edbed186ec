import { createHmac } from "node:crypto";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import type { Request } from "express";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type HmacOptions, hmac, type PublishOptions } from "../../src/index.ts";
import { addCleanup, EXPRESS_VERSIONS, ONE_CALLER, post, pulsarFor, serve } from "../serve.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const body = '{ "id": 7 }';
const options = { header: "X-Signature", secret: "new", prefix: "v1=" };
const sign = (secret: string, text = body): Buffer => createHmac("sha256", secret).update(text).digest();
const hex = sign("new").toString("hex");

function spellings(digest: Buffer): readonly string[] {
  const [lower, base64] = [digest.toString("hex"), digest.toString("base64")];
  const upper = lower.toUpperCase();
  const encoded = [lower, upper, upper.replace(/..\B/g, "$&-"), base64, digest.toString("base64url")];
  return [
    ...[...encoded, base64.slice(0, -1), encodeURIComponent(base64)].map((each) => `v1=${each}`),
    lower,
    `V1=${lower}`,
    `SHA256=${lower}`,
    `"v1=${lower}"`,
    `v1="${base64}"`,
    `v1= ${lower}`,
    ...[",", ", ", " ", ";"].map((separator) => `v1=${"0".repeat(64)}${separator}v1=${lower}`),
  ];
}

function accepts(header: string, more: Partial<HmacOptions> = {}, text = body): boolean {
  return hmac({ ...options, ...more })({ get: () => header } as unknown as Request, Buffer.from(text));
}

it("accepts each spelling of the right signature, and none of a wrong one", () => {
  for (const text of "abcdefgh") {
    expect(spellings(sign("new", text)).filter((each) => !accepts(each, {}, text))).toEqual([]);
    expect(spellings(sign("other", text)).filter((each) => accepts(each, {}, text))).toEqual([]);
  }
});

it("rejects a signature that is cut, extended or changed in one character", () => {
  for (const right of [hex, sign("new").toString("base64url")]) {
    const wrong = right
      .split("")
      .flatMap((character, at) => [
        right.slice(0, at),
        right.slice(0, at) + String.fromCharCode(character.charCodeAt(0) + 1) + right.slice(at + 1),
      ]);
    expect([...wrong, `${right}0`, `${right}zz`, `${right}!`].filter((each) => accepts(`v1=${each}`))).toEqual([]);
  }
  expect(accepts(sign("new").toString("base64").toLowerCase())).toBe(false);
  expect(accepts(`sha1=${hex}`)).toBe(false);
});

it.each(["HMAC ", "v1,", "0x", "$(v1)[", "id=1; mac="])("accepts the prefix %j", (prefix) => {
  expect(accepts(prefix + hex, { prefix })).toBe(true);
});

it("accepts a list with two valid signatures, and warns of replays", () => {
  const warning = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  addCleanup(() => warning.mockRestore());
  const both = `v1=${hex},v1=${sign("old").toString("hex")}`;
  expect(accepts(both, { secret: ["new", "new"] })).toBe(true);
  expect(warning).not.toHaveBeenCalled();
  expect(accepts(both, { secret: ["new", "old"] })).toBe(true);
  expect(warning.mock.lastCall?.[0]).toContain("the newest one only");
});

describe.each(EXPRESS_VERSIONS)("Express $version", ({ framework }) => {
  async function replay(route: Partial<PublishOptions>): Promise<readonly number[]> {
    const topic = broker.topic();
    const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl });
    const publish = pulsar.publish({ topic, verify: hmac(options), propagate: ["X-Signature"], ...route });
    const { url } = await serve(framework().post("/", framework.raw({ type: "*/*" }), publish));
    const statuses = new Set<number>();
    for (const signature of spellings(sign("new")).toReversed()) {
      statuses.add((await post(url, body, { "X-Signature": signature })).status);
    }
    expect(await broker.topics.get(topic).messages()).toMatchObject([{ properties: { "x-signature": `v1=${hex}` } }]);
    return [...statuses];
  }

  it("treats all spellings as one idempotency key", async () => {
    expect(await replay({ idempotency: { ...ONE_CALLER, header: "X-Signature" } })).toEqual([202]);
  });

  it("shows authorize one spelling", async () => {
    const seen = new Set<unknown>();
    const authorize = (request: Request): boolean => seen.size < seen.add(request.get("X-Signature")).size;
    expect(await replay({ authorize })).toEqual([202, 403]);
  });
});
