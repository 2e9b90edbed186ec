import { parseServiceUrl } from "@pulsewire/protocol";
import { isRecord, unlessThrown } from "@pulsewire/protocol/internal";
import type { AdvertisedListener } from "./broker-options.ts";
import type { OptionReader } from "./option-reader.ts";

export function readAdvertisedListeners(options: OptionReader): Readonly<Record<string, AdvertisedListener>> {
  const given = options.value("advertisedListeners", undefined, isRecord, "an object");
  if (given === undefined) return {};
  const listeners = options.nested("advertisedListeners");
  const resolved: Record<string, AdvertisedListener> = {};
  for (const name of Object.keys(given)) {
    const listener = listeners.section(name);
    if (listener === undefined) continue;
    resolved[name] = {
      serviceUrl: readUrl(listener, "serviceUrl", "pulsar"),
      serviceUrlTls: readUrl(listener, "serviceUrlTls", "pulsar+ssl"),
    };
    if (!listener.has("serviceUrl") && !listener.has("serviceUrlTls")) {
      listener.report("serviceUrl", "is required unless serviceUrlTls is set");
    }
    listener.finish();
  }
  listeners.finish();
  return resolved;
}

function readUrl(listener: OptionReader, name: string, scheme: "pulsar" | "pulsar+ssl"): string | undefined {
  const isUrl = (value: unknown): value is string =>
    typeof value === "string" && unlessThrown(() => parseServiceUrl(value).scheme) === scheme;
  return listener.value(name, undefined, isUrl, `${scheme}://host:port`);
}
