import { afterEach, expect, it, vi } from "vitest";
import { acquireShared } from "../src/shared.ts";

afterEach(() => vi.unstubAllEnvs());

it("uses the URLs from the environment", async () => {
  vi.stubEnv("PULSAR_SERVICE_URL", "pulsar://broker:6650");
  vi.stubEnv("PULSAR_ADMIN_URL", "http://broker:8080");
  const shared = await acquireShared();
  expect(shared).toMatchObject({
    serviceUrl: "pulsar://broker:6650",
    adminUrl: "http://broker:8080",
    webSocketUrl: "ws://broker:8080",
    isExternal: true,
  });
  await shared.close();
  expect(process.env["PULSAR_SERVICE_URL"]).toBe("pulsar://broker:6650");
});

it("rejects a service URL without an admin URL", async () => {
  vi.stubEnv("PULSAR_SERVICE_URL", "pulsar://broker:6650");
  vi.stubEnv("PULSAR_ADMIN_URL", "");
  await expect(acquireShared()).rejects.toMatchObject({
    code: "INVALID_OPTION",
    message: expect.stringContaining("PULSAR_ADMIN_URL is not set") as string,
  });
});
