import * as Pulsar from "./surface.ts";

// Supports `import Pulsar from`, `import * as Pulsar from` and `import { Client } from`.
export * from "./surface.ts";
export default Pulsar;
