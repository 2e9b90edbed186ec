import { readFileSync, writeFileSync } from "node:fs";
import type { Message, WorkerOptions } from "@pulsewire/client";
import type { CallerOptions } from "@pulsewire/client/requests";
import type { PublishOptions, SharedSseOptions } from "@pulsewire/express";
import type { Row, Update } from "../contract.ts";
import { settings } from "../settings.ts";
import { append } from "../store.ts";
import { NAMESPACE, orders, price, tasks } from "./definitions.ts";

export const ordersRoute: PublishOptions<typeof orders> = { topic: orders };
export const callerOptions: Omit<CallerOptions, "client"> = {
  replyTopic: `${NAMESPACE}/api-replies`,
  checkRoutes: [price],
};

export const tasksRoute: SharedSseOptions<typeof tasks, Message<Update>, Update> = {
  topic: tasks,
  snapshot: () =>
    readFileSync(settings.databaseFile, "utf8")
      .split("\n")
      .slice(0, -1)
      .map((line) => JSON.parse(line) as Row)
      .filter(({ table }) => table === "tasks"),
};

export const billingWorker: WorkerOptions<Update, Update, typeof orders> & { readonly allowNull?: false } = {
  topic: orders,
  subscription: "billing",
  handler(order, { id }) {
    append("bills", order, "started");
    if (insertId(id)) append("bills", order, "written");
  },
};

/** Like `INSERT … ON CONFLICT DO NOTHING`: only one process can create the file. */
function insertId(id: string): boolean {
  try {
    writeFileSync(`${settings.databaseFile}.${encodeURIComponent(id)}`, "", { flag: "wx" });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}
