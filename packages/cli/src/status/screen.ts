// Lays out the status for a terminal.
import { isScalable } from "@pulsewire/protocol/internal";
import { aligned, counted, fit, widthOf, wrapped } from "../terminal/text.ts";
import type { ConsumerStatus } from "./diagnose.ts";
import type { TenantStatus } from "./families.ts";
import type { SubscriptionStatus } from "./summary.ts";

const MAX_CONSUMERS = 3;
const MAX_TENANTS = 5;
const TITLES = ["STATE", "BACKLOG", "OLDEST", "IN/S", "OUT/S", "DEAD LETTERS"];
const SHORT = new Intl.NumberFormat("en-US", { notation: "compact", maximumSignificantDigits: 3 });

/**
 * @param height the lines that are free, or Infinity to show every subscription and consumer
 * @param showsAll whether to list every tenant of a family
 */
export function screenOf(
  rows: readonly SubscriptionStatus[],
  height: number,
  width: number,
  showsAll = false,
): string[] {
  const visible = rows.slice(0, height);
  const figures = aligned([TITLES, ...visible.map(figuresOf)]);
  const names = [["TOPIC", "SUBSCRIPTION"] as const, ...visible.map(namesOf)];
  const room = width - widthOf(figures[0] ?? "") - 4;
  const longest = (column: 0 | 1): number => names.reduce((most, each) => Math.max(most, widthOf(each[column])), 0);
  const subscriptionRoom = Math.min(longest(1), Math.max(room >> 1, "SUBSCRIPTION".length, room - longest(0)));
  const fits = names.map(
    ([topic, name]) => widthOf(topic) <= room - subscriptionRoom && widthOf(name) <= subscriptionRoom,
  );
  const [header = "", ...table] = aligned(names.map((each, at) => [...(fits[at] ? each : ["", ""]), figures[at]]));
  const lines = wrapped(header, width);
  for (const [at, row] of visible.entries()) {
    const shown = row.consumers.slice(0, height === Infinity ? height : MAX_CONSUMERS);
    const hidden = row.consumers.length - shown.length;
    const block = [
      // A name gets its own line rather than being cut, because the next command needs it.
      ...(fits[at + 1] ? [] : aligned([namesOf(row)])),
      table[at] ?? "",
      ...(row.partitions.length === 0 ? [] : [`  ${row.state} on ${partitionsOf(row)}`]),
      ...(row.openTransactions === 0
        ? []
        : [`  may be waiting for ${counted(row.openTransactions, "open transaction")}`]),
      ...tenantLines(row.tenants ?? [], showsAll),
      ...aligned(shown.map(consumerCells)).map((line) => `  ${line}`),
      ...(hidden === 0 ? [] : [`  and ${counted(hidden, "more consumer")}`]),
    ].flatMap((line) => wrapped(line, width));
    if (at > 0 && lines.length + block.length + Math.sign(rows.length - at - 1) > height) {
      lines.push(`and ${counted(rows.length - at, "more subscription")}; add --all to see them`);
      break;
    }
    lines.push(...block);
  }
  return lines;
}

/** The namespace is in the heading. */
function namesOf({ topic, subscription }: SubscriptionStatus): [string, string] {
  return [shortNameOf(topic), subscription];
}

function shortNameOf(topic: string): string {
  return isScalable(topic) ? topic : topic.split("/").slice(4).join("/");
}

function tenantLines(tenants: readonly TenantStatus[], showsAll: boolean): string[] {
  const shown = showsAll ? tenants : worstOfEachKind(tenants);
  const hidden = tenants.length - shown.length;
  const more = hidden === 0 ? [] : [`and ${counted(hidden, "more tenant")}; add --all to see them`];
  return [...aligned(shown.map(tenantCells)), ...more].map((line) => `  ${line}`);
}

/** Also picks the largest backlog and the most dead letters, which many small cases would push off the list. */
function worstOfEachKind(tenants: readonly TenantStatus[]): TenantStatus[] {
  const largest = (["backlog", "deadLetters"] as const).flatMap((field) =>
    tenants.toSorted((a, b) => (b[field] ?? 1) - (a[field] ?? 1)).slice(0, 1),
  );
  const picked = [...new Set([...largest, ...tenants])].slice(0, MAX_TENANTS);
  return tenants.filter((tenant) => picked.includes(tenant));
}

function tenantCells({ topic, state, backlog, oldestAgeMs, deadLetters }: TenantStatus): string[] {
  const figures = [
    ...(backlog === 0 ? [] : [`backlog ${amount(backlog)}`]),
    ...(oldestAgeMs === null ? [] : [`oldest ${ageOf(oldestAgeMs)}`]),
    ...(deadLetters === 0 ? [] : [deadLetters === null ? "some dead letters" : counted(deadLetters, "dead letter")]),
  ];
  return [shortNameOf(topic), state, figures.join(", ")];
}

function figuresOf({ state, backlog, oldestAgeMs, rateIn, rateOut, deadLetters }: SubscriptionStatus): string[] {
  const age = oldestAgeMs === null ? "-" : ageOf(oldestAgeMs);
  return [
    state,
    amount(backlog),
    age,
    amount(rateIn),
    amount(rateOut),
    deadLetters === null ? "some" : amount(deadLetters),
  ];
}

function partitionsOf({ topic, partitions }: SubscriptionStatus): string {
  const noun = `${isScalable(topic) ? "segment" : "partition"}${partitions.length === 1 ? "" : "s"}`;
  return `${noun} ${fit(partitions.join(", "), 60)}`;
}

function consumerCells({ name, host, standby, unacknowledged, lastAckAgeMs }: ConsumerStatus): string[] {
  const lastAck = lastAckAgeMs === null ? "no acknowledgement yet" : `acknowledged ${ageOf(lastAckAgeMs)} ago`;
  const holding = unacknowledged === 0 ? "" : `, holds ${amount(unacknowledged)}`;
  return [
    fit(name, 59 - Math.min(39, host?.length ?? 1)),
    fit(host ?? "-", 39),
    standby ? "standby" : `${lastAck}${holding}`,
  ];
}

/** At most six characters. */
function amount(value: number): string {
  if (value >= 99_999.5) return SHORT.format(value);
  return value.toLocaleString("en-US", { maximumFractionDigits: value < 10 ? 1 : 0 });
}

function ageOf(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  if (seconds < 120) return `${seconds}s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)}m`;
  return seconds < 172_800 ? `${Math.floor(seconds / 3600)}h` : `${Math.floor(seconds / 86_400)}d`;
}
