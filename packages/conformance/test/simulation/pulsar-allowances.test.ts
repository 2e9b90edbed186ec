// The embedded broker lacks these faults, so each test gives the model the events that Apache Pulsar causes.
import { type Message, MessageId } from "@pulsewire/client";
import { expect, it } from "vitest";
import { ALLOWANCES, type Allowance } from "../../src/model/allowances.ts";
import { program, sends } from "../../src/model/examples/builders.ts";
import { Ledger } from "../../src/model/ledger.ts";
import { eventTimeOf, Model, type Tracked } from "../../src/model/model.ts";
import type { MessageSpec, ProducerSpec, Program } from "../../src/model/program.ts";

/** The runner grants these after it has asked a running broker for its state, so the model has no events for them. */
const SEEN_ONLY_ON_A_BROKER: Allowance[] = [
  "pulsarStalls",
  "pulsarKeepsTransactionOpen",
  "pulsarCountsAbortedMessages",
];

class History {
  readonly model: Model;
  readonly #producer: ProducerSpec;

  constructor(settings: Program, withheld?: Allowance) {
    this.model = new Model({ ...settings, broker: "apache-pulsar" }, new Ledger(withheld));
    this.#producer = settings.producers[0] as ProducerSpec;
  }

  send(spec: Partial<MessageSpec> = {}): Tracked {
    const m = this.model.sending(sends(spec)[0]?.message as MessageSpec, this.#producer);
    const position = this.#producer.batching === "off" ? { entryId: m.n } : { entryId: 0, batchIndex: m.n };
    this.model.stored(m, MessageId.of({ ledgerId: 1, ...position }).withTopic("t"));
    return m;
  }

  receive(m: Tracked): MessageId {
    const messageId = m.receipt?.id as MessageId;
    const fields = { value: m.value, key: m.spec.key, eventTime: eventTimeOf(m), redeliveryCount: 0 };
    this.model.received({ ...fields, messageId, properties: { n: String(m.n) } } as unknown as Message<unknown>);
    return messageId;
  }

  /** Processes a message, and receives it again after `between`. */
  repeat(between: () => void = () => {}): void {
    const m = this.send();
    this.receive(m);
    this.model.processed(m);
    between();
    this.receive(m);
  }
}

const HISTORIES: { readonly [Name in Allowance]?: [Program, (history: History) => void] } = {
  pulsarRepeatsBatch: [
    program({ producers: [{ batching: "MixedKeys" }], consumer: { type: "Shared" } }, []),
    (history) => history.repeat(() => history.model.redeliveries.request(history.receive(history.send()))),
  ],
  pulsarLosesAcknowledgements: [
    program({}, []),
    (history) =>
      history.repeat(() => {
        history.model.drained();
        history.model.fault("restart");
      }),
  ],
  pulsarDispatchesKeyTwice: [program({ consumer: { type: "Key_Shared" } }, []), (history) => history.repeat()],
  pulsarAppliesCommitLate: [
    { ...program({ consumer: { ack: "transaction" } }, []), segments: 1 },
    (history) => history.repeat(() => history.model.layoutChanging()),
  ],
  pulsarRewindsAfterMigration: [
    { ...program({ consumer: { type: "Failover" } }, []), segments: 0 },
    (history) => history.repeat(() => history.model.layoutChanging()),
  ],
  pulsarReordersKey: [
    program({ consumer: { type: "Key_Shared", count: 2 } }, []),
    (history) => {
      const [first, second] = [history.send(), history.send()];
      history.model.fault("close");
      history.receive(second);
      history.receive(first);
    },
  ],
  pulsarDeliversEarly: [
    // The tick of this broker is a second.
    { ...program({ consumer: { type: "Shared" } }, []), segments: 1 },
    (history) => history.receive(history.send({ delayMs: 150 as MessageSpec["delayMs"] })),
  ],
};

it("covers every allowance that only Apache Pulsar needs", () => {
  const names = Object.entries(ALLOWANCES).flatMap(([name, { isPulsarOnly }]) => (isPulsarOnly ? name : []));
  expect([...Object.keys(HISTORIES), ...SEEN_ONLY_ON_A_BROKER].sort()).toEqual(names.sort());
});

it.each(Object.entries(HISTORIES))("accepts the events of %s only with that allowance", (name, [settings, play]) => {
  play(new History(settings));
  expect(() => play(new History(settings, name as Allowance))).toThrow(/#0 (was redelivered|arrived)/);
});
