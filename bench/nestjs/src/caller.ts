import { ClientNats, ClientTCP } from "@nestjs/microservices";
import { PulsarClientProxy } from "@pulsewire/nestjs";
import { lastValueFrom, type Observable } from "rxjs";
import { BinaryCaller } from "./binary-client.ts";
import type { Order, Target } from "./transports.ts";

export interface Caller {
  /** Resolves with the reply. */
  request(order: Order): Promise<unknown>;
  /** Resolves once the transport has accepted the event. The guarantee varies by transport. */
  emit(order: Order): Promise<unknown>;
}

/** Methods common to all NestJS clients. */
interface NestClient {
  send(pattern: string, data: Order): Observable<unknown>;
  emit(pattern: string, data: Order): Observable<unknown>;
}

export async function openCaller(target: Target): Promise<Caller> {
  if (target.transport.startsWith("client")) return BinaryCaller.open(target);
  const { prefix } = target;
  const client = clientOf(target);
  return {
    request: (order) => lastValueFrom(client.send(`${prefix}-requests`, order)),
    emit: (order) => lastValueFrom(client.emit(`${prefix}-events`, order), { defaultValue: undefined }),
  };
}

function clientOf({ transport, address, prefix }: Target): NestClient {
  if (transport === "tcp") return new ClientTCP({ port: Number(address) });
  if (transport === "nats") return new ClientNats({ servers: [address] });
  const producer = transport === "pulsar-batched" ? { batchingEnabled: true } : undefined;
  const mode = transport.includes("unstored") && { storeRequests: false };
  return new PulsarClientProxy({ client: { serviceUrl: address }, producer, replyTopic: `${prefix}-replies`, ...mode });
}
