import { ratiosOf, withSpread } from "@pulsewire/bench-client/results";
import {
  crc32c,
  decodeCommand,
  decodeEntry,
  encodeCommand,
  encodeMessageFrame,
  encodeSendFrame,
  FrameDecoder,
  type FrameView,
  readPayloadPart,
} from "@pulsewire/protocol";
import { type InterleavedMeasurement, type Measurement, measure, measureInterleaved, sink } from "./measure.ts";
import { noise } from "./socket-bytes.ts";
import { renderTable } from "./table.ts";

const PAYLOAD_BYTES = 65_536;
const FRAMES = 16;

const send = { producerId: 3, sequenceId: 1234, numMessages: 1 };
const metadata = { producerName: "standalone-0-17", sequenceId: 1234, publishTime: 1_760_000_000_123 };

/** Returns a stream of MESSAGE frames at an unaligned offset. */
function messageStream(payloadBytes: number, frames: number): Buffer {
  const sent = encodeSendFrame(send, metadata, noise(payloadBytes));
  const entry = sent.subarray(8 + sent.readUInt32BE(4));
  const message = { consumerId: 5, messageId: { ledgerId: 17, entryId: 4711, partition: -1 }, redeliveryCount: 0 };
  return repeated(encodeMessageFrame(message, entry), frames);
}

function receiptStream(frames: number): Buffer {
  return repeated(
    encodeCommand("SEND_RECEIPT", { producerId: 3, sequenceId: 1234, messageId: { ledgerId: 17, entryId: 4711 } }),
    frames,
  );
}

function repeated(frame: Buffer, times: number): Buffer {
  const memory = Buffer.alloc(frame.length * times + 64);
  for (let i = 0; i < times; i++) memory.set(frame, 13 + i * frame.length);
  return memory.subarray(13, 13 + frame.length * times);
}

function chunked(stream: Buffer, chunkBytes: number): Buffer[] {
  return Array.from({ length: Math.ceil(stream.length / chunkBytes) }, (_, i) =>
    stream.subarray(i * chunkBytes, (i + 1) * chunkBytes),
  );
}

/** Decodes the command and entry and verifies the checksum, as a connection does. */
function readFrame({ buffer, commandStart, commandEnd, end }: FrameView): void {
  sink.value = decodeCommand(buffer, commandStart, commandEnd);
  if (commandEnd < end) sink.value = decodeEntry(buffer, commandEnd, end);
}

/** The baseline: computes each frame's checksum without decoding it. */
function checksumOnly(stream: Buffer): () => void {
  const ranges: [number, number][] = [];
  new FrameDecoder().decode(stream, ({ buffer, commandEnd, end }) => {
    ranges.push([readPayloadPart(buffer, commandEnd, end).checksumStart, end]);
  });
  return () => {
    for (const [start, end] of ranges) sink.value = crc32c(stream, start, end);
  };
}

function decoding(stream: Buffer, chunkBytes: number, reusesChunks: boolean): () => void {
  const chunks = chunked(stream, chunkBytes);
  const decoder = new FrameDecoder({ reusesChunks });
  return () => {
    for (const chunk of chunks) decoder.decode(chunk, readFrame);
  };
}

/** Encodes and decodes frames. Target for the first table: at most 1.5 times the cost of the checksum alone. */
export function benchFrames(): string {
  const large = messageStream(PAYLOAD_BYTES, FRAMES);
  const largeWork = { operations: FRAMES, bytes: large.length };
  const [crc, ...decoded] = measureInterleaved([
    { name: "CRC32-C alone", work: largeWork, run: checksumOnly(large) },
    { name: "separate chunks, 1 MiB: views", work: largeWork, run: decoding(large, large.length, false) },
    { name: "reused chunks, 1 MiB: one copy", work: largeWork, run: decoding(large, large.length, true) },
    { name: "reused chunks, 64 KiB: every frame split", work: largeWork, run: decoding(large, 65_536, true) },
    { name: "reused chunks, 16 KiB", work: largeWork, run: decoding(large, 16_384, true) },
  ]) as [InterleavedMeasurement, ...InterleavedMeasurement[]];
  const ratios = new Map(
    decoded.map(({ name, secondsByRound }) => [
      name,
      `${withSpread(ratiosOf(secondsByRound, crc.secondsByRound), 2)} x CRC32-C`,
    ]),
  );
  return [
    renderTable(
      "Decode MESSAGE frames of 64 KiB (frame, command, metadata, checksum)",
      "frame",
      [crc, ...decoded],
      ratios,
    ),
    renderTable("Decode small frames", "frame", smallFrames()),
    renderTable("Encode SEND frames (metadata, checksum)", "frame", encoding()),
  ].join("\n");
}

function smallFrames(): Measurement[] {
  const count = 1000;
  const receipts = receiptStream(count);
  const messages = messageStream(100, count);
  const receiptWork = { operations: count, bytes: receipts.length };
  const messageWork = { operations: count, bytes: messages.length };
  return [
    measure("SEND_RECEIPT, frame only", receiptWork, framing(receipts)),
    measure("SEND_RECEIPT, frame and command", receiptWork, decoding(receipts, receipts.length, true)),
    measure("SEND_RECEIPT, chunks of 100 bytes", receiptWork, decoding(receipts, 100, true)),
    measure("MESSAGE of 100 bytes, views", messageWork, decoding(messages, messages.length, false)),
    measure("MESSAGE of 100 bytes, reused chunks", messageWork, decoding(messages, 65_536, true)),
    measure("MESSAGE of 100 bytes, chunks of 1000 bytes", messageWork, decoding(messages, 1000, true)),
  ];
}

function framing(stream: Buffer): () => void {
  const decoder = new FrameDecoder();
  return () => {
    decoder.decode(stream, (frame) => {
      sink.value = frame.end;
    });
  };
}

function encoding(): Measurement[] {
  return [100, 1024, 10_240, 65_536].map((size) => {
    const payload = noise(size);
    return measure(`one message of ${size} bytes`, { operations: 1, bytes: size }, () =>
      encodeSendFrame(send, metadata, payload),
    );
  });
}
