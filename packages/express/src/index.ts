// Setup

export { type AllowedTopic, type AllowTopics, gatewayTopics } from "@pulsewire/gateway";
export type { MessageOptions, PublishCallOptions, PublishResult } from "./broker/publisher.ts";
export type { RouteProducerOptions } from "./broker/route-producers.ts";
export type { CreateSse, ExpressPulsar, ExpressPulsarOptions } from "./create-pulsar.ts";
export { createPulsar } from "./create-pulsar.ts";
export type { Readiness, ReadinessOptions } from "./health/health-routes.ts";
// Responses
export type { Decision, Denial } from "./http/authorization.ts";
export type { HttpProblemOptions } from "./http/http-problem.ts";
export { HttpProblem } from "./http/http-problem.ts";
export type { BodyResult } from "./publish/body-result.ts";
// Publishing
export type { HmacOptions } from "./publish/hmac.ts";
export { hmac } from "./publish/hmac.ts";
export type { IdempotencyOptions, IdempotencyRecord, IdempotencyStore } from "./publish/idempotency.ts";
export { losslessJson } from "./publish/lossless-json.ts";
export type { FromRequest, PublishOptions } from "./publish/publish-options.ts";
export type { Validate, ValidationIssue, ValidationResult, Validator } from "./publish/validation.ts";
export type { PullOptions, PullSubscription } from "./pull/pull-options.ts";
export type { RequestPulsar } from "./request-pulsar.ts";
// Preparing a cluster
export { publishTopics, pullTopics, sseTopics } from "./route-topics.ts";
// Shutdown
export type { GracefulShutdownOptions } from "./shutdown/graceful-shutdown.ts";
export type { HttpServer } from "./shutdown/http-server.ts";
// Streams
export type { SharedSseOptions, SseChannels, SseOptions } from "./sse/sse-options.ts";
export type { ExpressGateway, WebSocketOptions } from "./websocket/express-gateway.ts";
export type { RequestedSession } from "./websocket/requested-topics.ts";
