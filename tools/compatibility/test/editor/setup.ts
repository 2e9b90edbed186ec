/** The declarations that the rows of both tables use. They follow the programs in the guides. */
export const setup = `
import { Payload } from "@nestjs/microservices";
import { EmbeddedBroker, ManualClock } from "@pulsewire/broker";
import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { type Producer, PulsarClient, RetryLaterError, Schema } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar, hmac } from "@pulsewire/express";
import { type PulsarClientProxy, PulsarEvent, PulsarModule, PulsarRecord, PulsarRequest } from "@pulsewire/nestjs";
import { usePulsar } from "@pulsewire/nestjs/testing";
import { defineRequest, defineTopic, type ValueOf } from "@pulsewire/protocol/topics";
import { PulsarWebSocketClient } from "@pulsewire/websocket";
import { followEvents } from "@pulsewire/websocket/events";
import type { Request } from "express";
import { z } from "zod";

const Reading = z.object({ room: z.string(), celsius: z.number() });
const readings = defineTopic({ name: "readings", validator: Reading, key: (reading) => reading.room });
type Reading = ValueOf<typeof readings>;
// Publishers may omit the guests, so this topic's input and output differ.
const Booking = z.object({ customer: z.string(), guests: z.int().default(1) });
const bookings = defineTopic({ name: "bookings", validator: Booking });
const Days = z.object({ days: z.int() });
const forecast = defineRequest({ name: "forecast", validator: Days, reply: Reading });

const serviceUrl = "pulsar://localhost:6650";
const subscription = "heating";
const client = new PulsarClient({ serviceUrl });
const producer = await client.createProducer({ topic: readings });
const bookingProducer = await client.createProducer({ topic: bookings });
const textProducer = await client.createProducer({ topic: "mails", schema: Schema.string });
const byteProducer = await client.createProducer({ topic: "files" });
declare const plainProducer: Producer<Reading>;
const consumer = await client.subscribe({ topic: readings, subscription });
const message = await consumer.receive();
const worker = await client.createWorker({ topic: readings, subscription, handler: () => {} });
const reader = await client.createReader({ topic: readings });
const table = await client.createTableView({ topic: readings });
const transaction = await client.newTransaction();
const caller = createCaller({ client });

const browser = new PulsarWebSocketClient({ serviceUrl: "ws://localhost:8080" });
const browserProducer = await browser.createProducer({ topic: readings });
const browserBookings = await browser.createProducer({ topic: bookings });

const pulsar = createPulsar({ serviceUrl });
declare const request: Request;
const routeProducer = await request.pulsar.producer(readings);
declare const proxy: PulsarClientProxy;

declare const beforeAll: (hook: () => Promise<void>) => void;
declare const afterAll: typeof beforeAll;
const fixture = usePulsar({ beforeAll, afterAll });
const { broker } = useEmbeddedBroker({ beforeAll, afterAll });
`;
