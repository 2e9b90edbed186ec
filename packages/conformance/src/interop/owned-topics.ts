// The topics of the Spring Boot and Python services in interop/, as each side sees their values.

export interface OwnedTopic {
  readonly owner: "spring" | "python";
  /** The service's name for the schema. */
  readonly schema: string;
  /** The service's names for the values that it sends. */
  readonly samples: readonly string[];
  /** The value that a generated definition reads for each sample. */
  readonly values: readonly unknown[];
  /** The service's text for each of those values, once Node has sent it back. */
  readonly seen: readonly string[];
}

const at = new Date("2026-05-01T10:15:30.123Z");
const line = { sku: "kettle", quantity: 2 };

const order = {
  id: "3f2b8c1e-7a4d-4e9b-8c55-0d1e2f3a4b5c",
  sequence: 9007199254740993n,
  items: 3,
  status: "PAID",
  total: 19.9,
  placedAt: at,
  printedAt: at,
  paidAt: new Date("2026-05-01T10:15:30Z"),
  dueOn: "2026-05-01",
  packedAt: "2026-05-01T10:15:00",
  extras: { coupon: "SPRING26" },
  shelves: { 7: "top-left" },
  labels: { channel: "storefront" },
  total_cents: 1990n,
  signature: "AQL/",
  lines: [line],
  note: "leave at the door",
};

const emptyOrder = { sequence: 0n, total_cents: 0n };

const orders = {
  owner: "spring",
  samples: ["Order", "empty Order"],
  values: [order, emptyOrder],
  seen: [
    "3f2b8c1e-7a4d-4e9b-8c55-0d1e2f3a4b5c | 9007199254740993 | 3 | PAID | 19.9 | 2026-05-01T10:15:30.123Z | " +
      "2026-05-01T10:15:30.123Z | 2026-05-01T10:15:30Z | 2026-05-01 | 2026-05-01T10:15 | {coupon=SPRING26} | " +
      "{7=top-left} | {channel=storefront} | 1990 | [1, 2, -1] | [Line[sku=kettle, quantity=2]] | leave at the door",
    `null | 0 | ${"null | ".repeat(11)}0 | null | null | null`,
  ],
} as const;

export const OWNED_TOPICS: Readonly<Record<string, OwnedTopic>> = {
  orders: { ...orders, schema: "Order" },
  "orders-with-boot-mapper": {
    ...orders,
    schema: "Order boot-mapper",
    // This mapper writes nulls.
    values: [order, { ...Object.fromEntries(Object.keys(order).map((name) => [name, null])), ...emptyOrder }],
  },
  customers: {
    owner: "spring",
    schema: "Customer",
    samples: ["Customer"],
    values: [
      {
        id: 2n,
        active: true,
        label: "customer 2",
        since: at,
        currency: "EUR",
        referrer: { id: 1n, active: true, label: "customer 1", currency: "EUR" },
      },
    ],
    seen: ["Customer[2, true, 2026-05-01T10:15:30.123Z, Customer[1, true, null, null, EUR], EUR]"],
  },
  visits: {
    owner: "spring",
    schema: "Visit",
    samples: ["Visit"],
    values: [
      {
        startsAt: new Date("2026-05-01T10:15:30Z"),
        opensAt: "09:30:15.25",
        stay: 5400,
        serial: 123456789012345678901234567890n,
        gate: "B",
        floor: 12,
        level: 3,
        weight: 1.5,
        statuses: ["NEW"],
        lineByStatus: { PAID: line },
        bookedOn: "01.05.2026",
        fee: "0.10",
      },
    ],
    seen: [
      "Visit[startsAt=2026-05-01T10:15:30Z, opensAt=09:30:15.250, stay=PT1H30M, serial=123456789012345678901234567890, " +
        "gate=B, floor=12, level=3, weight=1.5, statuses=[NEW], lineByStatus={PAID=Line[sku=kettle, quantity=2]}, " +
        "bookedOn=2026-05-01, fee=0.10]",
    ],
  },
  parcels: {
    owner: "spring",
    schema: "Parcel avro",
    samples: ["Parcel"],
    values: [
      {
        grams: 1200n,
        status: "SHIPPED",
        sentAt: 1777630530123000n,
        dueOn: "2026-05-01",
        from: { city: "Oslo" },
        to: null,
      },
    ],
    seen: ["[1200, SHIPPED, 2026-05-01T10:15:30.123Z, 2026-05-01, Oslo, null]"],
  },
  pairs: {
    owner: "spring",
    schema: "Foo pair",
    samples: ["Foo pair"],
    values: [{ key: "first", value: { name: "a", value: 1 } }],
    seen: ["first=Foo[name=a, value=1]"],
  },
  products: {
    owner: "python",
    schema: "Product",
    samples: ["Product", "empty Product"],
    values: [
      {
        name: "kettle",
        serial: 9007199254740993n,
        stock: 3,
        color: 2,
        listed: true,
        code: "k-77",
        sizes: [{ width: 1.5 }],
        labels: { channel: "storefront" },
      },
      { name: "kettle", serial: null, stock: null, color: null, listed: false, code: null, sizes: null, labels: null },
    ],
    seen: [
      "kettle | 9007199254740993 | 3 | Color.GREEN | True | b'k-77' | [1.5] | {'channel': 'storefront'}",
      "kettle | None | None | None | False | None | None | None",
    ],
  },
};
