// Runs an embedded broker as a child process. Takes JSON options as its argument and sends its addresses to the parent.
// Exits on any IPC message or when the parent exits.
import { EmbeddedBroker } from "@pulsewire/broker";

const broker = await EmbeddedBroker.start(JSON.parse(process.argv[2]));
const { serviceUrl, serviceUrlTls, webServiceUrl, webServiceUrlTls } = broker;
process.send({ serviceUrl, serviceUrlTls, webServiceUrl, webServiceUrlTls });

function end() {
  broker.close().then(
    () => process.exit(0),
    () => process.exit(1),
  );
}
process.once("message", end);
process.once("disconnect", end);
