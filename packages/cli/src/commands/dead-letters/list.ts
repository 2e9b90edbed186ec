import type { Context } from "../../context.ts";
import { Printer } from "../../messages/printer.ts";
import { timeOf } from "../../messages/time-text.ts";
import type { Row } from "../../terminal/text.ts";
import { type DeadLetter, failureOf, isRawEntry } from "./failure.ts";
import { Filter, type FilterFlags } from "./filter.ts";
import { browse } from "./pending.ts";
import { chooseTopics, type TopicFlags } from "./topics.ts";

export async function list(context: Context, name: string | undefined, flags: TopicFlags & FilterFlags): Promise<void> {
  const { terminal } = context;
  const filter = new Filter(flags);
  const printer = new Printer(terminal);
  const rows: Row[] = [];
  for (const topic of await chooseTopics(context, name, flags)) {
    for await (const messages of browse(context, topic, filter)) {
      if (terminal.isJson) {
        await terminal.list(
          messages.map((message) => ({ ...printer.toJson(message), deadLetter: failureOf(message) })),
          "",
        );
      } else rows.push(...messages.map((message) => rowOf(message, printer)));
    }
  }
  await terminal.list(rows, "No dead letters.");
  for (const { id } of filter.unmatchedIds()) {
    terminal.note(`warning: no matching dead letter has the id ${id.toString()}`);
  }
}

function rowOf(message: DeadLetter, printer: Printer): Row {
  const { origin, reason } = failureOf(message);
  const shorten = (text: string, length: number): string =>
    text.length > length ? `${text.slice(0, length - 1)}…` : text;
  return {
    id: message.messageId.toString(),
    time: timeOf(message.publishTime),
    origin: origin?.replace("persistent://public/default/", ""),
    key: message.key,
    reason: shorten(reason ?? "not recorded", 60),
    value: isRawEntry(message) ? `(raw entry, ${message.data.length} bytes)` : shorten(printer.valueText(message), 40),
  };
}
