import { expect, it } from "vitest";
import { namespacePath, topicPath } from "../../src/admin/admin-path.ts";

it.each([
  ["t", "/admin/v2/persistent/public/default/t"],
  ["a/b/t", "/admin/v2/persistent/a/b/t"],
  ["persistent://a/b/t", "/admin/v2/persistent/a/b/t"],
  ["non-persistent://a/b/t/u v", "/admin/v2/non-persistent/a/b/t%2Fu%20v"],
])("maps topic %s to %s", (topic, path) => {
  expect(topicPath(topic)).toBe(path);
});

it.each(["", "a/b"])("rejects the topic name %j", (topic) => {
  expect(() => topicPath(topic)).toThrow("invalid topic name");
});

it("encodes a namespace and rejects an invalid one", () => {
  expect(namespacePath("a/b c")).toBe("/admin/v2/namespaces/a/b%20c");
  expect(() => namespacePath("a")).toThrow("invalid namespace");
});
