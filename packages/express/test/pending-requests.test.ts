import type { Request } from "express";
import { expect, it } from "vitest";
import { streamBodySize } from "../src/http/pending-requests.ts";

it("counts the contents of a circular body once", () => {
  const children: object[] = [{ text: "x".repeat(50_000) }];
  const body = { text: "x".repeat(50_000), children };
  children.push(body, children, { parent: body });
  expect(streamBodySize({ body } as Request, 10_000_000) / 200_000).toBeCloseTo(1, 1);
});
