import { parseServiceUrl } from "@pulsewire/protocol";
import { formatServiceHost } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { controllerCandidates } from "../../src/scalable/controller-candidates.ts";

const announced = { brokerServiceUrl: "pulsar://c:6650", brokerServiceUrlTls: undefined };

it.each([
  ["plain text", "pulsar://a:6650,b:6650,c:6650", 6650, ["c:6650", "b:6650"]],
  ["TLS", "pulsar+ssl://a:6651,b:6651,c:7651", 6651, ["c:7651", "c:6651", "b:6651"]],
  ["TLS and a load balancer", "pulsar+ssl://lb:443", 6651, ["c:6651", "lb:443"]],
  ["HTTPS lookups", "https://a:8443,c:8443", 6651, ["c:6651"]],
])("lists where the controller may be with %s", (_, serviceUrl, port, expected) => {
  const logical = { host: "a", port };
  const candidates = controllerCandidates(announced, { logical, physical: logical }, parseServiceUrl(serviceUrl));
  expect(candidates.map(formatServiceHost)).toEqual(expected);
});

it.each([
  [6650, ["c:6650"]],
  [6651, ["c:6650", "c:6651"]],
])("lists only the controller's host behind a proxy that reaches brokers on port %i", (port, expected) => {
  const found = { logical: { host: "a", port }, physical: { host: "p", port: 6651 } };
  const candidates = controllerCandidates(announced, found, parseServiceUrl("pulsar+ssl://p:6651,q:6651"));
  expect(candidates.map(formatServiceHost)).toEqual(expected);
});

it("lists the service URL's hosts if the controller has no plain-text address", () => {
  const logical = { host: "a", port: 6651 };
  const none = { brokerServiceUrl: undefined, brokerServiceUrlTls: undefined };
  const candidates = controllerCandidates(none, { logical, physical: logical }, parseServiceUrl("pulsar+ssl://a,b"));
  expect(candidates.map(formatServiceHost)).toEqual(["b:6651"]);
});
