import { reservePort } from "@pulsewire/apache-pulsar";
import { encodeCommand, ServerError } from "@pulsewire/protocol";
import { type FaultProxy, startFaultProxy } from "../fault-proxy/fault-proxy.ts";
import { pass } from "../fault-proxy/frame-hook.ts";

/** The service URL of the parts. It keeps them away until the messages of a disruption are stored. */
export class Address {
  readonly url: string;
  #proxy: FaultProxy;

  private constructor(proxy: FaultProxy) {
    this.url = proxy.serviceUrl;
    this.#proxy = proxy;
  }

  static async open(target: string): Promise<Address> {
    return new Address(await startFaultProxy({ target, port: await reservePort() }));
  }

  /** Cuts all connections. New ones are refused, as by a host whose broker is down. */
  async close(): Promise<void> {
    await this.#proxy.close();
  }

  async reopen(target: string): Promise<void> {
    this.#proxy = await startFaultProxy({ target, port: Number(new URL(this.url).port) });
  }

  /** Delays all commands to the broker, and keeps the connections open. Returns a function that ends the delay. */
  delayCommands(): () => void {
    const stop = this.#proxy.onConnection((connection) => connection.stall("toBroker"));
    for (const connection of this.#proxy.connections) connection.stall("toBroker");
    return () => {
      stop();
      for (const connection of this.#proxy.connections) connection.resume("toBroker");
    };
  }

  /** Answers each SUBSCRIBE as a broker does for a fenced topic. Returns a function that stops. */
  refuseSubscribes(): () => void {
    return this.#proxy.onFrame(({ command, connection }) => {
      if (command.type !== "SUBSCRIBE") return pass;
      const refusal = { error: ServerError.ServiceNotReady, message: "Topic is temporarily unavailable" };
      connection.inject("toClient", encodeCommand("ERROR", { requestId: command.body.requestId, ...refusal }));
      return { kind: "drop" };
    });
  }

  /** Returns a set that collects the topics that are looked up from now on. */
  watchLookups(): ReadonlySet<string> {
    const topics = new Set<string>();
    this.#proxy.onFrame(({ command }) => {
      if (command.type === "LOOKUP") topics.add(command.body.topic);
      return pass;
    });
    return topics;
  }
}
