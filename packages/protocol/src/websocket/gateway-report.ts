/**
 * The gateway's first message to a consumer with `reportGateway=true`. Apache Pulsar ignores that parameter, so a client
 * that gets the reply to `isEndOfTopic` without this message cannot rely on the gateway's other parameters.
 */
export const GATEWAY_REPORT = '{"gateway":true}';
