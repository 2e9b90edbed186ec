import { PulsarAdmin } from "@pulsewire/admin";
import { TokenAuthentication } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { createPulsar } from "@pulsewire/express";
import { sharedTopics } from "@pulsewire/messages";
import { createApp } from "./app.ts";
import { allowTopics } from "./web-socket-access.ts";

const {
  PORT: port = "3000",
  HOST: host = "127.0.0.1",
  PULSAR_SERVICE_URL: serviceUrl = "pulsar://localhost:6650",
  PULSAR_ADMIN_URL: adminUrl,
  PULSAR_TOKEN: token,
} = process.env;

const authentication = token === undefined ? undefined : new TokenAuthentication(token);
const pulsar = createPulsar({ serviceUrl, clientOptions: { authentication } });

// All replicas of the gateway share this topic.
const replyTopic = "gateway-replies";

// Without an admin URL, the gateway relies on topic auto-creation.
if (adminUrl) {
  const admin = new PulsarAdmin({ serviceUrl: adminUrl, authentication });
  await admin.declareTopics([...sharedTopics, { topic: replyTopic, subscriptions: ["caller"] }]);
  await admin.close();
}
const caller = createCaller({ client: pulsar.client, replyTopic, requestTimeoutMs: 3000 });

const server = createApp(pulsar, caller).listen(Number(port), host);
pulsar.websocket({ allowTopics }).attach(server);
pulsar.gracefulShutdown(server, { signals: ["SIGTERM", "SIGINT"], timeoutMs: 2000 });

server.once("listening", () => {
  // If there is a parent process, it prints the URL once all apps are ready.
  if (process.send === undefined) console.log(`http://localhost:${port}`);
  else process.send("ready");
});
server.once("error", (error: NodeJS.ErrnoException) => {
  console.error(
    error.code === "EADDRINUSE"
      ? `Port ${port} is in use. Stop the process using it, or choose another port: PORT=${Number(port) + 1}`
      : String(error),
  );
  process.exit(1);
});
