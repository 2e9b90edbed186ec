/**
 * Binds a handler to this transport: `@EventPattern("orders", PULSAR_TRANSPORT)`. A global symbol, so the ESM and
 * CommonJS builds share it.
 */
export const PULSAR_TRANSPORT: unique symbol = Symbol.for("pulsewire.nestjs.transport");
