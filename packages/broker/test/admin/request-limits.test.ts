import { expect, it } from "vitest";
import { startAdmin } from "./admin-fixture.ts";

it("rejects a deeply nested request body with status 400", async () => {
  const { call } = await startAdmin();
  const body = `{"type":${"[".repeat(100_000)}${"]".repeat(100_000)}}`;
  expect((await call("POST", "/admin/v2/schemas/public/default/t/schema", body)).status).toBe(400);
});
