// An Express server with default options. A token is a user's name and the time at which it was issued.
import { createPulsar } from "@pulsewire/express";
import express from "express";
import { orders } from "./topics.js";

const { SERVICE_URL, PORT, PAGES } = process.env;
const expiredUntil = new Map();

function authorize({ headers, url }) {
  const token = headers.authorization?.replace("Bearer ", "") ?? new URL(url, "http://app").searchParams.get("token");
  const [user, issuedAt] = (token ?? "").split(".");
  return Number(issuedAt) > (expiredUntil.get(user) ?? 0) || { status: 401, reason: "Invalid or expired token" };
}

const pulsar = createPulsar({ serviceUrl: SERVICE_URL });
const app = express();
app.get("/tokens/:user", ({ params }, response) => response.json({ token: `${params.user}.${Date.now()}` }));
app.delete("/tokens/:user", ({ params }, response) => {
  expiredUntil.set(params.user, Date.now());
  response.end();
});
app.get("/events/:topic", pulsar.sse({ topic: ({ params }) => orders.named(params.topic), authorize }));
app.get("/slow", (_request, response) => void setTimeout(() => response.end(), 500));
app.use(express.static(PAGES));

const server = app.listen(Number(PORT), "127.0.0.1", (error) => {
  if (error) throw error;
  console.log("listening");
});
pulsar.websocket({ allowTopics: "any", authorize }).attach(server);
pulsar.gracefulShutdown(server);
