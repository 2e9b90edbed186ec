import protobuf$2 from "protobufjs";
import { ModulesContainer } from "@nestjs/core";
import { OptionalFactoryDependency } from "@nestjs/common";
import { InjectionToken } from "@nestjs/common";
import { RpcException } from "@nestjs/microservices";
import { KeyObject } from "node:crypto";
import { FactoryProvider } from "@nestjs/common";
import { MessageHandler } from "@nestjs/microservices";
import { CustomTransportStrategy } from "@nestjs/microservices";
import { Server as Server$2 } from "@nestjs/microservices";
import { Type } from "@nestjs/common";
import { AsyncMicroserviceOptions } from "@nestjs/microservices";
import { ModuleRef } from "@nestjs/core";
import { DynamicModule } from "@nestjs/common";
import { ArgumentsHost } from "@nestjs/common";
import { ExceptionFilter } from "@nestjs/common";
import { PipeTransform } from "@nestjs/common";
import { BaseRpcContext } from "@nestjs/microservices";
import { CallHandler } from "@nestjs/common";
import { ExecutionContext } from "@nestjs/common";
import { NestInterceptor } from "@nestjs/common";
import { WritePacket } from "@nestjs/microservices";
import { ReadPacket } from "@nestjs/microservices";
import { Observable } from "rxjs";
import { ClientProxy } from "@nestjs/microservices";
import { ServerResponse } from "node:http";
import { Duplex } from "node:stream";
import { IncomingMessage } from "node:http";
import { Http2SecureServer } from "node:http2";
import { Http2Server } from "node:http2";
import { Server } from "node:http";
import { Response as Response$2 } from "express";
import { Request as Request$2 } from "express";
import { ErrorRequestHandler } from "express";
import { RequestHandler } from "express";
import { MeterProvider } from "@opentelemetry/api";
import { TracerProvider } from "@opentelemetry/api";
import { SecureContext } from "node:tls";
import { SecureVersion } from "node:tls";
export { entry as "@pulsewire/admin" };
export { entry$2 as "@pulsewire/broker" };
export { entry$3 as "@pulsewire/broker/testing" };
export { entry$4 as "@pulsewire/broker/cli" };
export { entry$5 as "@pulsewire/client" };
export { entry$6 as "@pulsewire/client/opentelemetry" };
export { entry$7 as "@pulsewire/client/requests" };
export { entry$8 as "@pulsewire/express" };
export { entry$9 as "@pulsewire/gateway" };
export { entry$10 as "@pulsewire/gateway/cli" };
export { entry$11 as "@pulsewire/nestjs" };
export { entry$12 as "@pulsewire/nestjs/testing" };
export { entry$13 as "@pulsewire/nestjs/admin" };
export { entry$14 as "@pulsewire/protocol" };
export { entry$15 as "@pulsewire/protocol/topics" };
export { entry$16 as "@pulsewire/protocol/websocket" };
export { entry$17 as "@pulsewire/pulsar-client" };
export { entry$18 as "@pulsewire/websocket" };
export { entry$19 as "@pulsewire/websocket (browser)" };
export { entry$20 as "@pulsewire/websocket/events" };
declare namespace entry {
    export { ConsumerDeclaration, GrantAction, NamespaceDeclaration, SubscriptionDeclaration, TopicDeclaration, PulsarAdmin, Brokers, Clusters, Lookups, DeclareTopicsOptions, TopicChange, PulsarAdminError, PulsarAdminErrorCode, CreateNamespaceOptions, Namespaces, DeleteOptions, PulsarAdminOptions, RequestOptions, namespacePath, topicPath, PeekedMessage, AuthAction, AutoSubscriptionCreationOverride, AutoTopicCreationOverride, BacklogQuota, BacklogQuotaMap, BacklogQuotaOptions, BacklogQuotaType, DelayedDeliveryPolicies, DispatchRate, GetPolicyOptions, InactiveTopicPolicies, Long, Permissions, Policies, PublishRate, RetentionPolicies, SchemaCompatibilityStrategy, SubscribeRate, SubscriptionAuthMode, checkRole, ClusterDeclaration, RoleDeclaration, callerTopics, consumerTopics, producerTopics, readerTopics, transactionTopics, workerTopics, topicCommands, AutoScalePolicy, ScalableSubscriptionStats, ScalableSubscriptionType, ScalableTopicMetadata, ScalableTopicStats, SegmentInfo, CreateScalableTopicOptions, MigrateOptions, ScalableTopics, GetSchemaOptions, SchemaInfoWithVersion, Schemas, ConsumerStats, CursorStats, LongRunningProcessStatus, PartitionedTopicMetadata, PartitionedTopicStats, PersistentTopicInternalStats, PublisherStats, SubscriptionStats, TopicStats, TenantInfo, Tenants, TopicPolicies, GetStatsOptions, ListTopicsOptions, Position, Topics, HttpMethod };
}
declare namespace entry$2 {
    export { EmbeddedBroker, EmbeddedCluster, ClusterOptions, BrokerAddress, BrokerHandle, RestartOptions, BrokerEvent, BrokerEventMap, BrokerError, BrokerErrorCode, AdvertisedListener, BrokerOptions, BrokerTlsOptions, BrokerWebSocketOptions, Pem, BrokerConfig, AuthenticationOptions, TokenAuthenticationOptions, AuthorizationOptions, BacklogQuota$2 as BacklogQuota, BacklogQuotaType$2 as BacklogQuotaType, Policies$2 as Policies, SchemaCompatibilityStrategy$2 as SchemaCompatibilityStrategy, LogFields, Logger, systemClock, Clock, Timer, ManualClock, InspectedTopics, InspectedConsumer, InspectedCursor, InspectedProducer, InspectedSubscription, InspectedTopic, InspectedClient, InspectedMessage, WaitOptions, WaitUntilHandledOptions, SubscriptionType, BrokerFaults, LookupFaultOptions, CommandFault, IncomingFault, IncomingCommand, OutgoingCommand, FaultHandle, FaultOptions, ServerErrorName };
}
declare namespace entry$3 {
    export { BrokerFixture, TestHook, TestHooks, useEmbeddedBroker };
}
declare namespace entry$4 {
    export { main };
}
declare namespace entry$5 {
    export { KeyValueBytes, KeyValueEncodingType, SchemaDecoder, SchemaInfo, SchemaType, MessageId, BackoffOptions, Listener, LogFields, Logger, StandardValidator, PulsarClient, ClientEvents, ConnectionEvent, StatisticsEvent, CreatedProducer, InferValue, IntendedWorker, SchemaOption, WorkerValue, ClientOptions, ClientServiceOptions, ClientSettings, ProxyOptions, Socks5ProxyOptions, ServiceInfo, ServiceUrlClient, ServiceUrlProvider, BrokerConsumerStats, Acknowledgeable, AcknowledgeOptions, ChunksDiscarded, Consumer, ConsumerEvents, ConsumerState, ConsumerStateChange, HistoryChange, NegativeAcknowledgeOptions, ReceiveOptions, ReconsumeLaterOptions, SeekArgument, Seekable, SeekFunction, SeekPosition, SeekTarget, UnreadableMessage, UnsubscribeOptions, DeadLetterPolicy, DeadLetterProducerOptions, LetterProducerOptions, ConsumerInterceptor, MultiTopicsConsumer, RemoveTopicOptions, ConsumerOptions, ConsumerSettings, MultiTopicsConsumerOptions, PatternConsumerOptions, SubscriptionInitialPosition, SubscriptionMode, SubscriptionType$2 as SubscriptionType, TopicConsumerOptions, MessageLimits, RedeliveryBackoff, RegexSubscriptionMode, BatchReceivePolicy, MessageListener, KeySharedPolicy, StickyHashRange, OptionProblem, PulsarErrorCode, PulsarErrorContext, AlreadyClosedError, AuthenticationError, AuthorizationError, BrokerMetadataError, BrokerPersistenceError, ChecksumError, ConnectError, ConsumerAssignError, ConsumerBusyError, ConsumerNotFoundError, CryptoError, IncompatibleSchemaError, InvalidConfigurationError, InvalidMessageError, InvalidServiceUrlError, InvalidTopicNameError, InvalidTransactionStatusError, LookupError, MemoryBufferIsFullError, MessageTooBigError, NotAllowedError, NotConnectedError, NotSupportedError, ProducerBlockedQuotaExceededError, ProducerBusyError, ProducerFencedError, ProducerQueueIsFullError, PulsarError, SchemaSerializationError, SendManyError, ServiceNotReadyError, SubscriptionNotFoundError, TimeoutError, TlsError, TooManyRequestsError, TopicNotFoundError, TopicTerminatedError, TransactionConflictError, TransactionCoordinatorNotFoundError, TransactionHasOperationFailedError, TransactionNotFoundError, UnknownServerError, UnsupportedVersionError, AutoClusterFailover, AutoClusterFailoverOptions, ControlledClusterFailover, ControlledClusterFailoverOptions, GeoReplication, DeadLetterError, RetryLaterError, BatchOptions, DeadLetterOptions, RetryMode, RetryOptions, CircuitBreakerOptions, ProtectionOptions, Message, identityOf, AcknowledgedDiagnostics, ConnectionDiagnostics, HandlerDiagnostics, ListenerDiagnostics, LookupDiagnostics, MessageOutcome, ReceiveDiagnostics, ReceivedDiagnostics, SendDiagnostics, SettledDiagnostics, AttachmentHealth, CheckHealthOptions, CheckReadinessOptions, HealthCheck, HealthReport, ReadinessReport, TopicHealth, ConsumerDeclaration, GrantAction, NamespaceDeclaration, SubscriptionDeclaration, TopicDeclaration, CallOptions, CloseClientOptions, Infer, MessageBatcher, HashingScheme, MessageRouter, MessageRoutingMode, TopicMetadata, BulkProducer, CloseProducerOptions, Producer, ProducerEvents, ProducerState, ProducerStateChange, ProducerInterceptor, BatchingType, ProducerAccessModeName, ProducerOptions, ProducerMessage, SendOptions, Metric, MetricLabels, MetricSample, MetricSource, PrometheusMetrics, Checkpoint, Reader, ReaderEvents, ReaderState, ReaderListener, MultiTopicsReaderOptions, ReaderOptions, ReaderSettings, TopicReaderOptions, ReaderStartFunction, ReaderStartId, SkippedEntry, TableChange, TableView, TableViewEvents, UnreadableTableMessage, TableViewOptions, GenericRecord, AvroDefinition, AvroInput, AvroJsonValue, AvroTypeDefinition, AvroValue, AvroSchemaOptions, LoadableSchema, JsonSchemaOptions, KeyValue, ProtobufCodec, ProtobufNativeOptions, ProtobufOptions, BuiltInSchemas, Schema, SchemaInput, Authentication, AuthenticationRequest, BasicAuthentication, BasicAuthenticationOptions, createAuthentication, OAuth2Authentication, OAuth2AuthenticationOptions, TlsAuthentication, TokenSource, TokenAuthentication, CryptoKeyReader, EncryptionKeyAnswer, EncryptionKeyInfo, EncryptionKeyResult, ValueEncryption, EncryptedDataKey, EncryptionContext, ConsumerCryptoFailureAction, FileCryptoKeyReader, KeyCollection, MemoryCryptoKeyReader, ProducerCryptoFailureAction, Pem$2 as Pem, PemSource, TlsIdentity, TlsOptions, ConsumerStatistics, LatencyPercentiles, ProducerStatistics, Transaction, TransactionOptions, TransactionState, TransactionId, Worker, WorkerBatchContext, WorkerContext, WorkerEvents, WorkerFailure, BatchWorkerOptions, WorkerOptions, WorkerSettings };
}
declare namespace entry$6 {
    export { PulsarInstrumentationConfig, PulsarInstrumentation };
}
declare namespace entry$7 {
    export { Caller, createCaller, CallerOptions, RequestCallOptions, RequestFailedError };
}
declare namespace entry$8 {
    export { GatewaySessions, gatewayTopics, MessageOptions, PublishCallOptions, PublishResult, RouteProducerOptions, CreateSse, ExpressPulsar, ExpressPulsarOptions, createPulsar, Readiness, ReadinessOptions, Decision, Denial, HttpProblemOptions, HttpProblem, BodyResult, HmacOptions, hmac, IdempotencyOptions, IdempotencyRecord, IdempotencyStore, losslessJson, FromRequest, PublishOptions, Validate, ValidationIssue, ValidationResult, Validator, PullOptions, PullSubscription, RequestPulsar, publishTopics, pullTopics, sseTopics, GracefulShutdownOptions, HttpServer, SharedSseOptions, SseChannels, SseOptions, ExpressGateway, WebSocketOptions, RequestedSession };
}
declare namespace entry$9 {
    export { SessionNames, Credentials, ClientEvents$2 as ClientEvents, ClientFactory, GatewayClient, PassCredentialsOptions, passCredentials, CloseGatewayOptions, WebSocketGateway, Authorize, GatewayOptions, SessionRequest, KeyFiles, keyReaderFromFiles, ConsumerStatistics$2 as ConsumerStatistics, ProducerStatistics$2 as ProducerStatistics, TopicStatistics, GatewaySessions, gatewayTopics, Refusal, UpgradeRejection };
}
declare namespace entry$10 {
    export { main$2 as main };
}
declare namespace entry$11 {
    export { BatchOptions, CircuitBreakerOptions, DeadLetterOptions, RetryMode, RetryOptions, ProducerSettings, PROPERTIES as PULSAR_PROPERTIES, PulsarClientProxyOptions, PulsarClientProxy, PulsarReceipt, PulsarSendError, PulsarConnection, PulsarFailureInterceptor, PulsarKey, PulsarMessageId, PulsarProperty, PulsarBatchContext, PulsarContext, PulsarDeadLetterException, PulsarRetriableException, PulsarSkipException, PulsarBodyPipe, PulsarExceptionFilter, PulsarConnectionFactory, PulsarModuleAsyncOptions, PulsarModuleOptions, PulsarHealthIndicator, PulsarHealthOptions, PulsarHealthResult, PulsarFeature, PulsarModule, getProducerToken, getPulsarClientToken, getPulsarProxyToken, getPulsarServerToken, getReaderToken, getTableViewToken, InjectProducer, InjectPulsarClient, InjectPulsarProxy, InjectReader, InjectTableView, PulsarHandlerConfig, PulsarEvent, PulsarPattern, PulsarRequest, PulsarHandlerDecorator, PulsarConsumerOptions, PulsarConsumerSettings, PulsarHandlerOptions, UnhandledPolicy, PulsarMessageEvent, PulsarServerEvents, PulsarRecord, PulsarRecordOptions, PulsarConsumerState, PulsarHandlerControl, PulsarHandlerState, PulsarHandlers, PulsarServer, PulsarServerOptions, PulsarTopicSetup, PULSAR_TRANSPORT };
}
declare namespace entry$12 {
    export { PulsarFixture, usePulsar };
}
declare namespace entry$13 {
    export { clientTopics, moduleTopics, serverTopics, PulsarAdminModuleOptions, PulsarAdminModuleAsyncOptions, PulsarAdminModule };
}
declare namespace entry$14 {
    export { ProtocolError, ProtocolErrorCode, ProtocolErrorOptions, compareInt64, INT64_MAX, toBigInt, toInt64, Int64, endOfJsonString, parseBoundedJson, parseDefinitionJson, checkDecodedSize, HEAP_BYTES, maxDecodedBytes, NamespaceName, topicListHash, TopicName, TopicDomain, formatServiceHost, formatServiceUrl, parseServiceUrl, ServiceHost, ServiceUrl, ServiceUrlScheme, boostHash, javaStringHash, murmur3Hash32, murmur3Unsigned, STICKY_HASH_RANGE_SIZE, stickyKeyHashConsistent, stickyKeyHashRange, stickyKeyHashSticky, stickyKeyOf, StickyKeySource, MessageId, MessageIdFields, MessageIdJson, AckSet, FrameDecoder, FrameDecoderOptions, FrameView, DEFAULT_MAX_MESSAGE_SIZE_BYTES, FRAME_OVERHEAD_BYTES, readPayloadPart, verifyChecksum, PayloadPart, Crc32cFunction, crc32c, setCrc32c, Command, CommandBodies, CommandType, decodeCommand, encodeCommand, AckType, InitialPosition, KeySharedMode, LookupType, MigratedResourceType, PartitionedMetadataLookupType, ProducerAccessMode, ProtocolVersion, ScalableConsumerType, SegmentState, ServerError, serverErrorName, SubType, TopicsMode, TxnAction, ValidationError, decodeEntry, Entry, encodeMessageFrame, encodeSendFrame, decodeBrokerEntryMetadata, encodeBrokerEntryMetadata, decodeMarkerPayload, encodeMarkerPayload, MarkerPayloads, decodeMessageMetadata, encodeMessageMetadata, sizeofMessageMetadata, BatchReader, BatchWriter, BatchPayload, SingleMessageFields, chunkUuid, planChunks, ChunkBounds, ChunkedMessageAssembler, ChunkDiscardReason, ChunkedMessageAssemblerOptions, ChunkOutcome, ChunkPart, DiscardedChunks, isMarker, isTransactionMarker, MarkerType, COMPRESSION_TYPES, compressionTypeFromWire, compressionTypeToWire, CompressionCodec, CompressionType, decompressedSizeBound, decompressPayload, isFramedPayload, CompressionRegistry, compressionRegistry, isBuiltInCodec, readEncryptionPrivateKey, readEncryptionPublicKey, unwrapDataKey, wrapDataKey, createDataKey, createEncryptionIv, DATA_KEY_BYTES, decryptPayload, ENCRYPTION_IV_BYTES, ENCRYPTION_TAG_BYTES, encryptPayload, packKeyValue, packKeyValueSchema, unpackKeyValue, unpackKeyValueSchema, KeyValueBytes, KeyValueEncodingType, KeyValueSchema, Schema$2 as Schema, SchemaDecoder, SchemaInfo, isSchemaType, SCHEMA_TYPES, schemaTypeFromWire, schemaTypeToWire, SchemaType, schemaVersionFromBytes, schemaVersionToBytes, schemaInfoFromWire, schemaInfoToWire, AuthData, BrokerEntryMetadata, ClusterMessageId, CommandAck, CommandAckResponse, CommandActiveConsumerChange, CommandAddPartitionToTxn, CommandAddPartitionToTxnResponse, CommandAddSubscriptionToTxn, CommandAddSubscriptionToTxnResponse, CommandAuthChallenge, CommandAuthResponse, CommandCloseConsumer, CommandCloseProducer, CommandConnect, CommandConnected, CommandConsumerStats, CommandConsumerStatsResponse, CommandEndTxn, CommandEndTxnOnPartition, CommandEndTxnOnPartitionResponse, CommandEndTxnOnSubscription, CommandEndTxnOnSubscriptionResponse, CommandEndTxnResponse, CommandError, CommandFlow, CommandGetLastMessageId, CommandGetLastMessageIdResponse, CommandGetOrCreateSchema, CommandGetOrCreateSchemaResponse, CommandGetSchema, CommandGetSchemaResponse, CommandGetTopicsOfNamespace, CommandGetTopicsOfNamespaceResponse, CommandLookupTopic, CommandLookupTopicResponse, CommandMessage, CommandNewTxn, CommandNewTxnResponse, CommandPartitionedTopicMetadata, CommandPartitionedTopicMetadataResponse, CommandPing, CommandPong, CommandProducer, CommandProducerSuccess, CommandReachedEndOfTopic, CommandRedeliverUnacknowledgedMessages, CommandScalableTopicAssignmentUpdate, CommandScalableTopicClose, CommandScalableTopicLookup, CommandScalableTopicSubscribe, CommandScalableTopicSubscribeResponse, CommandScalableTopicUnsubscribe, CommandScalableTopicUpdate, CommandSeek, CommandSend, CommandSendError, CommandSendReceipt, CommandSubscribe, CommandSuccess, CommandTcClientConnectRequest, CommandTcClientConnectResponse, CommandTopicMigrated, CommandUnsubscribe, CommandWatchScalableTopics, CommandWatchScalableTopicsClose, CommandWatchScalableTopicsUpdate, CommandWatchTcAssignments, CommandWatchTcAssignmentsClose, CommandWatchTcAssignmentsUpdate, CommandWatchTopicList, CommandWatchTopicListClose, CommandWatchTopicListSuccess, CommandWatchTopicUpdate, EncryptionKeys, FeatureFlags, IntRange, KeyLongValue, KeySharedMeta, KeyValue$2 as KeyValue, MarkersMessageIdData, MessageIdData, MessageMetadata, ReplicatedSubscriptionsSnapshot, ReplicatedSubscriptionsSnapshotRequest, ReplicatedSubscriptionsSnapshotResponse, ReplicatedSubscriptionsUpdate, ScalableAssignedSegment, ScalableConsumerAssignment, ScalableTopicDAG, ScalableTopicsDiff, ScalableTopicsSnapshot, Schema$3 as WireSchema, SegmentBrokerAddress, SegmentInfoProto, SingleMessageMetadata, Subscription, TcAssignment, TcAssignmentsSnapshot };
}
declare namespace entry$15 {
    export { StandardValidator, FieldSupplier, WhenMissing, defineRequest, defineTopic, DefinitionOptions, InputOf, JsonTopicOptions, ReplyOf, RequestDefinition, RequestOptions$2 as RequestOptions, SchemaTopicOptions, TopicDefinition, ValueOf, LenientFields };
}
declare namespace entry$16 {
    export { fromBase64, toBase64, ProtocolErrorCode, ProtocolErrorOptions, ProtocolError, parseBoundedJson, checkDecodedSize, HEAP_BYTES, MessageIdFields, MessageIdJson, MessageId, KeyValueBytes, Schema$2 as Schema, SchemaDecoder, SchemaInfo, SchemaType, CommandRefusal, ConsumerCommand, DeliveryJson, EncryptionContextJson, ReaderCommand, SessionMessage, formatConsumerCommand, formatDelivery, formatEndOfTopic, parseConsumerCommand, parseReaderCommand, parseSessionMessage, KEY_GROUPS_CONTEXT, KEY_GROUPS_PROBE, KEY_GROUPS_REPLY, EncryptionKeys$2 as EncryptionKeys, WrappedKeyJson, parseEncryptionKeys, ConsumerParameters, ProducerParameters, ReaderParameters, CONSUMER_PARAMETERS, MAX_RECEIVER_QUEUE_SIZE, PRODUCER_PARAMETERS, parseConsumerParameters, parseProducerParameters, parseReaderParameters, READER_PARAMETERS, EndpointDomain, EndpointRefusal, EndpointTopic, WebSocketEndpoint, endpointTopicName, formatEndpointPath, parseEndpointPath, parseTopicSelection, WebSocketErrorCode, formatSendResult, readSendResult, WEBSOCKET_ERRORS, DEFAULT_KEEP_ALIVE_MS, KEEP_ALIVE_PARAMETER, LAST_PART_PREFIX, PART_PREFIX, PINGS_PER_KEEP_ALIVE, SESSION_PARAMETER, FORBIDDEN_CLOSE_CODE, formatReaderStart, MAX_AGE_CLOSE_CODE, UNAUTHENTICATED_CLOSE_CODE, MISSING_UPGRADE, Publish, PublishFatal, PublishJson, PublishRefusal, Receipt, ReceiptJson, formatPublish, formatReceipt, formatSendError, parsePublish, parseReceipt, ParameterDefinition, ParameterTable, ParameterValues, formatParameters, parseParameters, parseSessionNames, SessionNames, formatTimestamp, parseTimestamp };
}
declare namespace entry$17 {
    export { entry$21 as default, Authentication, AthenzConfig, AthenzX509Config, AuthenticationAthenz, AuthenticationBasic, AuthenticationOauth2, Oauth2Params, AuthenticationTls, AuthenticationToken, AutoClusterFailoverConfig, ServiceInfo$2 as ServiceInfo, Client, ClientConfig, ClientConfigBase, CompressionType$2 as CompressionType, Consumer$2 as Consumer, ConsumerConfig, ConsumerCryptoFailureAction$2 as ConsumerCryptoFailureAction, InitialPosition$2 as InitialPosition, RegexSubscriptionMode$2 as RegexSubscriptionMode, SubscriptionType$3 as SubscriptionType, ConsumerBatchReceivePolicy, ConsumerKeyShareMode, ConsumerKeyShareStickyRange, ConsumerKeyShareStickyRanges, DeadLetterPolicy$2 as DeadLetterPolicy, KeySharedPolicy$2 as KeySharedPolicy, CryptoKeyReader$2 as CryptoKeyReader, EncryptionKeyAnswer$2 as EncryptionKeyAnswer, EncryptionKeyInfo$2 as EncryptionKeyInfo, EncryptionKeyResult$2 as EncryptionKeyResult, EncryptionContext$2 as EncryptionContext, EncryptionKey, LogHandler, LogLevel, Message$2 as Message, MessageId$2 as MessageId, MessageRouter$2 as MessageRouter, TopicMetadata$2 as TopicMetadata, Producer$2 as Producer, HashingScheme$2 as HashingScheme, MessageRoutingMode$2 as MessageRoutingMode, ProducerAccessMode$2 as ProducerAccessMode, ProducerBatchType, ProducerConfig, ProducerCryptoFailureAction$2 as ProducerCryptoFailureAction, ProducerMessage$2 as ProducerMessage, hasNextAsync, Reader$2 as Reader, ReaderConfig, ResultError, ResultName, entry$22 as ProtobufNativeSchema, SchemaInfo$2 as SchemaInfo, SchemaType$2 as SchemaType };
}
declare namespace entry$18 {
    export { PulsarWebSocketClient, Listener, LogFields, Logger, OptionProblem, EncryptionContextJson, MessageId, CallOptions$2 as CallOptions, Acknowledgeable$2 as Acknowledgeable, Consumer$3 as Consumer, ConsumerEvents$2 as ConsumerEvents, ConsumerStatistics$3 as ConsumerStatistics, UnreadableMessage$2 as UnreadableMessage, ConsumerOptions$2 as ConsumerOptions, ConsumerSettings$2 as ConsumerSettings, CryptoFailureAction, DeadLetterPolicy$3 as DeadLetterPolicy, SubscriptionInitialPosition$2 as SubscriptionInitialPosition, SubscriptionMode$2 as SubscriptionMode, SubscriptionType$4 as SubscriptionType, DecryptedMessage, Message$3 as Message, MessageDecryptor, ReceiveOptions$2 as ReceiveOptions, EncryptionKeyAnswer$3 as EncryptionKeyAnswer, EncryptionKeyInfo$3 as EncryptionKeyInfo, EncryptionKeyResult$3 as EncryptionKeyResult, PrivateKeyReader, PublicKeyReader, MessageDecryptionOptions, MessageDecryption, MessageEncryptionOptions, MessageEncryption, PulsarErrorCode$2 as PulsarErrorCode, PulsarErrorContext$2 as PulsarErrorContext, AlreadyClosedError$2 as AlreadyClosedError, AuthenticationError$2 as AuthenticationError, AuthorizationError$2 as AuthorizationError, ConnectError$2 as ConnectError, ConsumerBusyError$2 as ConsumerBusyError, CryptoError$2 as CryptoError, IncompatibleSchemaError$2 as IncompatibleSchemaError, InvalidConfigurationError$2 as InvalidConfigurationError, InvalidMessageError$2 as InvalidMessageError, MessageTooBigError$2 as MessageTooBigError, NotAllowedError$2 as NotAllowedError, NotConnectedError$2 as NotConnectedError, NotSupportedError$2 as NotSupportedError, ProducerBlockedQuotaExceededError$2 as ProducerBlockedQuotaExceededError, ProducerBusyError$2 as ProducerBusyError, ProducerQueueIsFullError$2 as ProducerQueueIsFullError, PulsarError$2 as PulsarError, SchemaSerializationError$2 as SchemaSerializationError, ServiceNotReadyError$2 as ServiceNotReadyError, TimeoutError$2 as TimeoutError, TooManyRequestsError$2 as TooManyRequestsError, TopicNotFoundError$2 as TopicNotFoundError, TopicTerminatedError$2 as TopicTerminatedError, UnknownServerError$2 as UnknownServerError, MessageIdLike, BackoffOptions$2 as BackoffOptions, ClientOptions$2 as ClientOptions, EncryptedPayload, MessageEncryptor, CloseProducerOptions$2 as CloseProducerOptions, Producer$3 as Producer, ProducerEvents$2 as ProducerEvents, ProducerStatistics$3 as ProducerStatistics, ProducerMessage$3 as ProducerMessage, SendOptions$2 as SendOptions, CompressionType$3 as CompressionType, HashingScheme$3 as HashingScheme, MessageRoutingMode$3 as MessageRoutingMode, ProducerOptions$2 as ProducerOptions, Reader$3 as Reader, ReaderEvents$2 as ReaderEvents, ReaderGap, ReaderOptions$2 as ReaderOptions, BuiltInSchemas$2 as BuiltInSchemas, Schema$4 as Schema, SessionState, StateChange, TokenSource$2 as TokenSource, TlsOptions$2 as TlsOptions };
}
declare namespace entry$19 {
    export { PulsarWebSocketClient$2 as PulsarWebSocketClient, Listener, LogFields, Logger, OptionProblem, EncryptionContextJson, MessageId, CallOptions$2 as CallOptions, Acknowledgeable$2 as Acknowledgeable, Consumer$3 as Consumer, ConsumerEvents$2 as ConsumerEvents, ConsumerStatistics$3 as ConsumerStatistics, UnreadableMessage$2 as UnreadableMessage, ConsumerOptions$2 as ConsumerOptions, ConsumerSettings$2 as ConsumerSettings, CryptoFailureAction, DeadLetterPolicy$3 as DeadLetterPolicy, SubscriptionInitialPosition$2 as SubscriptionInitialPosition, SubscriptionMode$2 as SubscriptionMode, SubscriptionType$4 as SubscriptionType, DecryptedMessage, Message$3 as Message, MessageDecryptor, ReceiveOptions$2 as ReceiveOptions, EncryptionKeyAnswer$3 as EncryptionKeyAnswer, EncryptionKeyInfo$3 as EncryptionKeyInfo, EncryptionKeyResult$3 as EncryptionKeyResult, PrivateKeyReader, PublicKeyReader, MessageDecryptionOptions, MessageDecryption, MessageEncryptionOptions, MessageEncryption, PulsarErrorCode$2 as PulsarErrorCode, PulsarErrorContext$2 as PulsarErrorContext, AlreadyClosedError$2 as AlreadyClosedError, AuthenticationError$2 as AuthenticationError, AuthorizationError$2 as AuthorizationError, ConnectError$2 as ConnectError, ConsumerBusyError$2 as ConsumerBusyError, CryptoError$2 as CryptoError, IncompatibleSchemaError$2 as IncompatibleSchemaError, InvalidConfigurationError$2 as InvalidConfigurationError, InvalidMessageError$2 as InvalidMessageError, MessageTooBigError$2 as MessageTooBigError, NotAllowedError$2 as NotAllowedError, NotConnectedError$2 as NotConnectedError, NotSupportedError$2 as NotSupportedError, ProducerBlockedQuotaExceededError$2 as ProducerBlockedQuotaExceededError, ProducerBusyError$2 as ProducerBusyError, ProducerQueueIsFullError$2 as ProducerQueueIsFullError, PulsarError$2 as PulsarError, SchemaSerializationError$2 as SchemaSerializationError, ServiceNotReadyError$2 as ServiceNotReadyError, TimeoutError$2 as TimeoutError, TooManyRequestsError$2 as TooManyRequestsError, TopicNotFoundError$2 as TopicNotFoundError, TopicTerminatedError$2 as TopicTerminatedError, UnknownServerError$2 as UnknownServerError, MessageIdLike, BackoffOptions$2 as BackoffOptions, ClientOptions$2 as ClientOptions, EncryptedPayload, MessageEncryptor, CloseProducerOptions$2 as CloseProducerOptions, Producer$3 as Producer, ProducerEvents$2 as ProducerEvents, ProducerStatistics$3 as ProducerStatistics, ProducerMessage$3 as ProducerMessage, SendOptions$2 as SendOptions, CompressionType$3 as CompressionType, HashingScheme$3 as HashingScheme, MessageRoutingMode$3 as MessageRoutingMode, ProducerOptions$2 as ProducerOptions, Reader$3 as Reader, ReaderEvents$2 as ReaderEvents, ReaderGap, ReaderOptions$2 as ReaderOptions, BuiltInSchemas$2 as BuiltInSchemas, Schema$4 as Schema, SessionState, StateChange, TokenSource$2 as TokenSource, TlsOptions$2 as TlsOptions };
}
declare namespace entry$20 {
    export { PulsarError$2 as PulsarError, StateChange, followEvents, EventGap, EventMessage, FollowEventsOptions };
}
interface ConsumerDeclaration {
    readonly type: "Exclusive" | "Shared" | "Failover" | "Key_Shared";
    readonly subscription?: string | undefined;
    readonly isDurable?: boolean | undefined;
}
type GrantAction = "produce" | "consume";
interface NamespaceDeclaration {
    readonly namespace: string;
    readonly actions: readonly GrantAction[];
}
interface SubscriptionDeclaration {
    readonly name: string;
    readonly initialPosition?: "Earliest" | "Latest" | undefined;
    readonly type?: "STREAM" | "QUEUE" | undefined;
}
interface TopicDeclaration<Topic = string> {
    readonly topic: Topic;
    readonly partitions?: number | undefined;
    readonly segments?: number | undefined;
    readonly subscriptions?: readonly (string | SubscriptionDeclaration)[] | undefined;
    readonly actions?: readonly GrantAction[] | undefined;
    readonly schema?: Pick<Schema<unknown>, "info"> | undefined;
    readonly isExclusive?: boolean | undefined;
    readonly producer?: {
        readonly hasSchema?: boolean | undefined;
        readonly isEncrypted?: boolean | undefined;
    } | undefined;
    readonly consumers?: readonly ConsumerDeclaration[] | undefined;
    readonly maxDelayMs?: number | undefined;
    readonly retentionMs?: number | undefined;
    readonly needsRetention?: boolean | undefined;
    readonly replyTopic?: string | null | undefined;
    readonly controlTopic?: string | undefined;
    readonly namespaces?: readonly NamespaceDeclaration[] | undefined;
}
declare class PulsarAdmin {
    #private;
    readonly tenants: Tenants;
    readonly namespaces: Namespaces;
    readonly topics: Topics;
    readonly topicPolicies: TopicPolicies;
    readonly scalableTopics: ScalableTopics;
    readonly schemas: Schemas;
    readonly brokers: Brokers;
    readonly clusters: Clusters;
    readonly lookups: Lookups;
    constructor(options: PulsarAdminOptions);
    declareTopics<Name extends string = AnyName>(topics: readonly (Name extends string ? TopicDeclaration : Declaration)[], options?: DeclareTopicsOptions): Promise<TopicChange[]>;
    request<T = unknown>(method: HttpMethod, path: string, options?: RequestOptions): Promise<T>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
declare class Brokers {
    #private;
    healthcheck(options?: CallOptions): Promise<void>;
    getVersion(options?: CallOptions): Promise<string>;
    getActiveBrokers(options?: CallOptions): Promise<string[]>;
}
declare class Clusters {
    #private;
    getClusters(options?: CallOptions): Promise<string[]>;
}
declare class Lookups {
    #private;
    lookupTopic(topic: string, options?: CallOptions): Promise<string>;
}
interface DeclareTopicsOptions extends CallOptions {
    readonly onChange?: ((change: TopicChange) => void) | undefined;
}
type TopicChange = {
    readonly topic: string;
    readonly description: string;
} & ({
    readonly kind: "topicCreated";
} | {
    readonly kind: "partitionsAdded";
    readonly from: number;
    readonly to: number;
} | {
    readonly kind: "partitionsRestored";
    readonly indexes: readonly number[];
} | {
    readonly kind: "subscriptionCreated";
    readonly subscription: string;
});
declare class PulsarAdminError extends Error {
    readonly name = "PulsarAdminError";
    readonly code: PulsarAdminErrorCode;
    readonly status: number;
    readonly reason: string;
    constructor(request: string, status: number, reason: string);
    static isPulsarAdminError(value: unknown): value is PulsarAdminError;
}
type PulsarAdminErrorCode = "AUTHENTICATION" | "AUTHORIZATION" | "BAD_REQUEST" | "CONFLICT" | "INVALID_RESPONSE" | "NOT_ALLOWED" | "NOT_FOUND" | "PRECONDITION_FAILED" | "SERVER_ERROR" | "SERVICE_NOT_READY" | "TOO_MANY_REQUESTS";
interface CreateNamespaceOptions extends CallOptions {
    readonly policies?: Policies | undefined;
}
interface Namespaces extends PolicyMethods<"namespace", CallOptions> {
    getRetention(namespace: string, options?: CallOptions): Promise<RetentionPolicies | undefined>;
    setRetention(namespace: string, retention: RetentionPolicies, options?: CallOptions): Promise<void>;
    removeRetention(namespace: string, options?: CallOptions): Promise<void>;
    getNamespaceMessageTTL(namespace: string, options?: CallOptions): Promise<number | undefined>;
    setNamespaceMessageTTL(namespace: string, seconds: number, options?: CallOptions): Promise<void>;
    removeNamespaceMessageTTL(namespace: string, options?: CallOptions): Promise<void>;
    getDeduplicationStatus(namespace: string, options?: CallOptions): Promise<boolean | undefined>;
    setDeduplicationStatus(namespace: string, enabled: boolean, options?: CallOptions): Promise<void>;
    removeDeduplicationStatus(namespace: string, options?: CallOptions): Promise<void>;
}
declare class Namespaces {
    #private;
    getNamespaces(tenant: string, options?: CallOptions): Promise<string[]>;
    createNamespace(namespace: string, options?: CreateNamespaceOptions): Promise<void>;
    deleteNamespace(namespace: string, options?: DeleteOptions): Promise<void>;
    unload(namespace: string, options?: CallOptions): Promise<void>;
    getPolicies(namespace: string, options?: CallOptions): Promise<Policies>;
    getPermissions(namespace: string, options?: CallOptions): Promise<Permissions>;
    grantPermissionOnNamespace(namespace: string, role: string, actions: readonly AuthAction[], options?: CallOptions): Promise<void>;
    revokePermissionsOnNamespace(namespace: string, role: string, options?: CallOptions): Promise<void>;
}
interface DeleteOptions extends CallOptions {
    readonly force?: boolean | undefined;
}
interface PulsarAdminOptions extends Socks5ProxyOptions {
    readonly serviceUrl: string;
    readonly authentication?: Authentication | undefined;
    readonly tls?: TlsOptions | undefined;
    readonly operationTimeoutMs?: number | undefined;
    readonly maxConnectionsPerHost?: number | undefined;
    readonly logger?: Logger | undefined;
}
interface RequestOptions extends CallOptions {
    readonly query?: Readonly<Record<string, string | number | bigint | boolean | undefined>> | undefined;
    readonly body?: unknown;
}
declare function namespacePath(namespace: string): string;
declare function topicPath(topic: string): string;
type PeekedMessage = Pick<Message<Buffer>, "messageId" | "data" | "isNull" | "key" | "properties" | "publishTime" | "eventTime" | "producerName" | "schemaVersion"> & {
    readonly deliverAt?: number;
};
type AuthAction = "produce" | "consume" | "functions" | "sources" | "sinks" | "packages";
interface AutoSubscriptionCreationOverride {
    readonly allowAutoSubscriptionCreation: boolean;
}
interface AutoTopicCreationOverride {
    readonly allowAutoTopicCreation: boolean;
    readonly topicType?: "non-partitioned" | "partitioned" | undefined;
    readonly defaultNumPartitions?: number | undefined;
}
interface BacklogQuota {
    readonly limitSize?: Long | undefined;
    readonly limitTime?: number | undefined;
    readonly policy: "producer_request_hold" | "producer_exception" | "consumer_backlog_eviction";
}
type BacklogQuotaMap = {
    readonly [Type in BacklogQuotaType]?: BacklogQuota;
};
interface BacklogQuotaOptions extends CallOptions {
    readonly type?: BacklogQuotaType | undefined;
}
type BacklogQuotaType = "destination_storage" | "message_age";
interface DelayedDeliveryPolicies {
    readonly active: boolean;
    readonly tickTime?: Long | undefined;
    readonly maxDeliveryDelayInMillis?: Long | undefined;
}
interface DispatchRate {
    readonly dispatchThrottlingRateInMsg?: number | undefined;
    readonly dispatchThrottlingRateInByte?: Long | undefined;
    readonly ratePeriodInSecond?: number | undefined;
    readonly relativeToPublishRate?: boolean | undefined;
}
interface GetPolicyOptions extends CallOptions {
    readonly applied?: boolean | undefined;
}
interface InactiveTopicPolicies {
    readonly deleteWhileInactive: boolean;
    readonly maxInactiveDurationSeconds?: number | undefined;
    readonly inactiveTopicDeleteMode?: "delete_when_no_subscriptions" | "delete_when_subscriptions_caught_up" | undefined;
}
type Long = number | bigint;
type Permissions = Record<string, AuthAction[]>;
interface Policies {
    readonly retention_policies?: RetentionPolicies;
    readonly message_ttl_in_seconds?: number;
    readonly deduplicationEnabled?: boolean;
    readonly backlog_quota_map?: BacklogQuotaMap;
    readonly replication_clusters?: readonly string[];
    readonly [policy: string]: unknown;
}
interface PublishRate {
    readonly publishThrottlingRateInMsg?: number | undefined;
    readonly publishThrottlingRateInByte?: Long | undefined;
}
interface RetentionPolicies {
    readonly retentionTimeInMinutes: number;
    readonly retentionSizeInMB: Long;
}
type SchemaCompatibilityStrategy = "ALWAYS_COMPATIBLE" | "ALWAYS_INCOMPATIBLE" | "BACKWARD" | "BACKWARD_TRANSITIVE" | "FORWARD" | "FORWARD_TRANSITIVE" | "FULL" | "FULL_TRANSITIVE" | "UNDEFINED";
interface SubscribeRate {
    readonly subscribeThrottlingRatePerConsumer: number;
    readonly ratePeriodInSecond?: number | undefined;
}
type SubscriptionAuthMode = "None" | "Prefix";
declare function checkRole(client: PulsarClient, cluster: ClusterDeclaration, role: string): Promise<string[]>;
type ClusterDeclaration = Readonly<Record<string, RoleDeclaration>>;
type RoleDeclaration = TopicDeclaration<string | AnyDefinition> | AnyDefinition | NamespaceDeclaration | readonly RoleDeclaration[] | PromiseLike<RoleDeclaration>;
declare function callerTopics(options: Omit<CallerOptions, "client">): TopicDeclaration[];
declare function consumerTopics<T>(options: ConsumerOptions<T, Topic>, partitions?: number): (TopicDeclaration | NamespaceDeclaration)[];
declare function producerTopics<T>(options: ProducerOptions<T, Topic>): TopicDeclaration[];
declare function readerTopics<Options extends {
    readonly topic?: Topic | undefined;
    readonly topics?: readonly Topic[] | undefined;
    readonly schema?: Schema<any> | undefined;
}>(options: Options): TopicDeclaration[];
declare function transactionTopics(): NamespaceDeclaration[];
declare function workerTopics<T, Name extends string = AnyName>(options: WorkerSettings<T, TopicOption<Name, T>> & {
    readonly handler?: unknown;
    readonly batch?: unknown;
}): TopicDeclaration[];
declare function topicCommands(topics: readonly Declaration[] | ClusterDeclaration): string;
interface AutoScalePolicy {
    readonly enabled?: boolean | undefined;
    readonly minSegments?: number | undefined;
    readonly maxSegments?: number | undefined;
    readonly [field: string]: unknown;
}
interface ScalableSubscriptionStats {
    readonly type?: ScalableSubscriptionType;
    readonly msgBacklog: number;
    readonly backlogSize: Long;
    readonly unackedMessages: number;
    readonly msgRateOut: number;
    readonly segments: Readonly<Record<string, {
        readonly msgBacklog: number;
        readonly [field: string]: unknown;
    }>>;
    readonly uncoveredSegmentIds?: readonly number[];
    readonly consumers: readonly {
        readonly consumerName?: string;
        readonly address?: string;
        readonly segmentIds?: readonly number[];
        readonly availablePermits: number;
        readonly unackedMessages: number;
        readonly [field: string]: unknown;
    }[];
    readonly [field: string]: unknown;
}
type ScalableSubscriptionType = "STREAM" | "QUEUE";
interface ScalableTopicMetadata {
    readonly epoch: number;
    readonly segments: Readonly<Record<string, SegmentInfo>>;
    readonly properties: Readonly<Record<string, string>>;
    readonly [field: string]: unknown;
}
interface ScalableTopicStats {
    readonly msgRateIn: number;
    readonly msgRateOut: number;
    readonly byteRateIn: number;
    readonly byteRateOut: number;
    readonly storageSize: Long;
    readonly backlogSize: Long;
    readonly producers: readonly {
        readonly producerName?: string;
        readonly [field: string]: unknown;
    }[];
    readonly subscriptions: Readonly<Record<string, ScalableSubscriptionStats>>;
    readonly [field: string]: unknown;
}
interface SegmentInfo {
    readonly segmentId: number;
    readonly hashRange: {
        readonly start: number;
        readonly end: number;
    };
    readonly state: "ACTIVE" | "SEALED";
    readonly parentIds: readonly number[];
    readonly childIds: readonly number[];
    readonly legacyTopicName?: string;
    readonly [field: string]: unknown;
}
interface CreateScalableTopicOptions extends CallOptions {
    readonly properties?: Readonly<Record<string, string>> | undefined;
}
interface MigrateOptions extends CallOptions {
    readonly force?: boolean | undefined;
}
declare class ScalableTopics {
    #private;
    listScalableTopics(namespace: string, options?: CallOptions): Promise<string[]>;
    createScalableTopic(topic: string, numInitialSegments: number, options?: CreateScalableTopicOptions): Promise<void>;
    migrateToScalable(topic: string, options?: MigrateOptions): Promise<void>;
    deleteScalableTopic(topic: string, options?: DeleteOptions): Promise<void>;
    getMetadata(topic: string, options?: CallOptions): Promise<ScalableTopicMetadata>;
    getStats(topic: string, options?: CallOptions): Promise<ScalableTopicStats>;
    splitSegment(topic: string, segmentId: Long, options?: CallOptions): Promise<void>;
    mergeSegments(topic: string, segmentId1: Long, segmentId2: Long, options?: CallOptions): Promise<void>;
    getAutoScalePolicy(topic: string, options?: CallOptions): Promise<AutoScalePolicy | undefined>;
    setAutoScalePolicy(topic: string, policy: AutoScalePolicy, options?: CallOptions): Promise<void>;
    removeAutoScalePolicy(topic: string, options?: CallOptions): Promise<void>;
    createSubscription(topic: string, subscription: string, type: ScalableSubscriptionType, options?: CallOptions): Promise<void>;
    deleteSubscription(topic: string, subscription: string, options?: CallOptions): Promise<void>;
    seekSubscription(topic: string, subscription: string, time: Date | number, options?: CallOptions): Promise<void>;
    clearBacklog(topic: string, subscription: string, options?: CallOptions): Promise<void>;
}
interface GetSchemaOptions extends CallOptions {
    readonly version?: Long | undefined;
}
interface SchemaInfoWithVersion {
    readonly version: bigint;
    readonly schemaInfo: SchemaInfo;
}
declare class Schemas {
    #private;
    getSchemaInfo(topic: string, options?: GetSchemaOptions): Promise<SchemaInfo>;
    getSchemaInfoWithVersion(topic: string, options?: GetSchemaOptions): Promise<SchemaInfoWithVersion>;
    getAllSchemas(topic: string, options?: CallOptions): Promise<SchemaInfo[]>;
    createSchema<T>(topic: string, schema: Schema<T> | Omit<SchemaInfo, "name">, options?: CallOptions): Promise<void>;
    registerDefinition(definition: TopicDefinition | RequestDefinition, options?: CallOptions): Promise<void>;
    deleteSchema(topic: string, options?: DeleteOptions): Promise<void>;
}
interface ConsumerStats {
    readonly consumerName?: string;
    readonly address?: string;
    readonly clientVersion?: string;
    readonly connectedSince?: string;
    readonly availablePermits: number;
    readonly unackedMessages: number;
    readonly msgRateOut: number;
    readonly msgOutCounter: number;
    readonly messageAckRate?: number;
    readonly lastAckedTimestamp?: number;
    readonly lastConsumedTimestamp?: number;
    readonly blockedConsumerOnUnackedMsgs?: boolean;
    readonly [field: string]: unknown;
}
interface CursorStats {
    readonly markDeletePosition: string;
    readonly readPosition: string;
    readonly individuallyDeletedMessages: string;
    readonly [field: string]: unknown;
}
interface LongRunningProcessStatus {
    readonly status: "NOT_RUN" | "RUNNING" | "SUCCESS" | "ERROR";
    readonly lastError: string;
}
interface PartitionedTopicMetadata {
    readonly partitions: number;
}
interface PartitionedTopicStats extends TopicStats {
    readonly metadata: PartitionedTopicMetadata;
    readonly partitions: Readonly<Record<string, TopicStats>>;
}
interface PersistentTopicInternalStats {
    readonly numberOfEntries: number;
    readonly totalSize: Long;
    readonly lastConfirmedEntry: string;
    readonly state: string;
    readonly ledgers: readonly {
        readonly ledgerId: Long;
        readonly entries: number;
        readonly size: Long;
    }[];
    readonly cursors: Readonly<Record<string, CursorStats>>;
    readonly [field: string]: unknown;
}
interface PublisherStats {
    readonly producerName?: string;
    readonly address?: string;
    readonly clientVersion?: string;
    readonly connectedSince?: string;
    readonly msgRateIn: number;
    readonly msgThroughputIn: number;
    readonly [field: string]: unknown;
}
interface SubscriptionStats {
    readonly msgBacklog: number;
    readonly backlogSize: Long;
    readonly msgDelayed: number;
    readonly unackedMessages: number;
    readonly msgRateOut: number;
    readonly msgRateRedeliver: number;
    readonly msgOutCounter: number;
    readonly messageAckRate?: number;
    readonly earliestMsgPublishTimeInBacklog?: number;
    readonly lastAckedTimestamp?: number;
    readonly lastConsumedTimestamp?: number;
    readonly blockedSubscriptionOnUnackedMsgs?: boolean;
    readonly subscriptionProperties?: Readonly<Record<string, string>>;
    readonly activeConsumerName?: string;
    readonly type?: string;
    readonly isDurable: boolean;
    readonly consumers: readonly ConsumerStats[];
    readonly [field: string]: unknown;
}
interface TopicStats {
    readonly msgRateIn: number;
    readonly msgRateOut: number;
    readonly msgThroughputIn: number;
    readonly msgThroughputOut: number;
    readonly msgInCounter: number;
    readonly msgOutCounter: number;
    readonly bytesInCounter: Long;
    readonly bytesOutCounter: Long;
    readonly averageMsgSize: number;
    readonly storageSize: Long;
    readonly backlogSize: Long;
    readonly earliestMsgPublishTimeInBacklogs?: number;
    readonly publishers: readonly PublisherStats[];
    readonly subscriptions: Readonly<Record<string, SubscriptionStats>>;
    readonly deduplicationStatus?: string;
    readonly [field: string]: unknown;
}
interface TenantInfo {
    readonly allowedClusters: readonly string[];
    readonly adminRoles?: readonly string[] | undefined;
}
declare class Tenants {
    #private;
    getTenants(options?: CallOptions): Promise<string[]>;
    getTenantInfo(tenant: string, options?: CallOptions): Promise<TenantInfo>;
    createTenant(tenant: string, info: TenantInfo, options?: CallOptions): Promise<void>;
    updateTenant(tenant: string, info: TenantInfo, options?: CallOptions): Promise<void>;
    deleteTenant(tenant: string, options?: DeleteOptions): Promise<void>;
}
interface TopicPolicies extends PolicyMethods<"topic", GetPolicyOptions> {
}
interface GetStatsOptions extends CallOptions {
    readonly getPreciseBacklog?: boolean | undefined;
    readonly getEarliestTimeInBacklog?: boolean | undefined;
}
interface ListTopicsOptions extends CallOptions {
    readonly includeSystemTopic?: boolean | undefined;
}
type Position = MessageId | "earliest" | "latest";
declare class Topics {
    #private;
    getList(namespace: string, options?: ListTopicsOptions): Promise<string[]>;
    getPartitionedTopicList(namespace: string, options?: ListTopicsOptions): Promise<string[]>;
    createNonPartitionedTopic(topic: string, options?: CallOptions): Promise<void>;
    createPartitionedTopic(topic: string, partitions: number, options?: CallOptions): Promise<void>;
    updatePartitionedTopic(topic: string, partitions: number, options?: CallOptions): Promise<void>;
    createMissedPartitions(topic: string, options?: CallOptions): Promise<void>;
    getPartitionedTopicMetadata(topic: string, options?: CallOptions): Promise<PartitionedTopicMetadata>;
    delete(topic: string, options?: DeleteOptions): Promise<void>;
    deletePartitionedTopic(topic: string, options?: DeleteOptions): Promise<void>;
    unload(topic: string, options?: CallOptions): Promise<void>;
    terminateTopic(topic: string, options?: CallOptions): Promise<MessageId>;
    terminatePartitionedTopic(topic: string, options?: CallOptions): Promise<Map<number, MessageId>>;
    triggerCompaction(topic: string, options?: CallOptions): Promise<void>;
    compactionStatus(topic: string, options?: CallOptions): Promise<LongRunningProcessStatus>;
    getStats(topic: string, options?: GetStatsOptions): Promise<TopicStats>;
    getPartitionedStats(topic: string, options?: GetStatsOptions): Promise<PartitionedTopicStats>;
    getInternalStats(topic: string, options?: CallOptions): Promise<PersistentTopicInternalStats>;
    getLastMessageId(topic: string, options?: CallOptions): Promise<MessageId>;
    getSubscriptions(topic: string, options?: CallOptions): Promise<string[]>;
    createSubscription(topic: string, subscription: string, position: Position, options?: CallOptions): Promise<void>;
    deleteSubscription(topic: string, subscription: string, options?: DeleteOptions): Promise<void>;
    skipMessages(topic: string, subscription: string, count: number, options?: CallOptions): Promise<void>;
    skipAllMessages(topic: string, subscription: string, options?: CallOptions): Promise<void>;
    resetCursor(topic: string, subscription: string, to: Position | Date | number, options?: CallOptions): Promise<void>;
    peekMessages(topic: string, subscription: string, count: number, options?: CallOptions): Promise<PeekedMessage[]>;
    getMessageById(topic: string, messageId: MessageId, options?: CallOptions): Promise<PeekedMessage>;
    getMessagesById(topic: string, messageId: MessageId, options?: CallOptions): Promise<PeekedMessage[]>;
    getMessageIdByTimestamp(topic: string, time: Date | number, options?: CallOptions): Promise<MessageId>;
    getPermissions(topic: string, options?: CallOptions): Promise<Permissions>;
    grantPermission(topic: string, role: string, actions: readonly AuthAction[], options?: CallOptions): Promise<void>;
    revokePermissions(topic: string, role: string, options?: CallOptions): Promise<void>;
}
type HttpMethod = "GET" | "PUT" | "POST" | "DELETE";
declare class EmbeddedBroker extends BrokerHandle {
    readonly serviceUrl: string;
    readonly serviceUrlTls: string | undefined;
    readonly webServiceUrl: string;
    readonly webServiceUrlTls: string | undefined;
    private constructor();
    static start(options?: BrokerOptions): Promise<EmbeddedBroker>;
    unload(topic: string): Promise<void>;
}
declare class EmbeddedCluster extends BrokerHandle {
    private constructor();
    static start({ brokers, ...options }?: ClusterOptions): Promise<EmbeddedCluster>;
    get brokers(): readonly BrokerAddress[];
    get serviceUrl(): string;
    ownerOf(topic: string): BrokerAddress | undefined;
    unload(topic: string, { to }?: {
        readonly to?: number | undefined;
    }): Promise<void>;
    stopBroker(brokerId: number, { kill }?: RestartOptions): Promise<void>;
    startBroker(brokerId: number): Promise<void>;
}
interface ClusterOptions extends Omit<BrokerOptions, "port" | "webServicePort" | "advertisedListeners"> {
    readonly brokers?: number | undefined;
}
interface BrokerAddress {
    readonly brokerId: number;
    readonly serviceUrl: string;
    readonly serviceUrlTls: string | undefined;
    readonly webServiceUrl: string;
    readonly webServiceUrlTls: string | undefined;
}
declare abstract class BrokerHandle implements AsyncDisposable {
    readonly topics: InspectedTopics;
    readonly faults: BrokerFaults;
    readonly clock: Clock;
    protected constructor();
    get isClosed(): boolean;
    get connections(): readonly InspectedClient[];
    token(role: string): string;
    createNamespace(namespace: string, policies?: Policies$2): void;
    createTopic(topic: string | AnyDefinition): void;
    createPartitionedTopic(topic: string | AnyDefinition, partitions: number): void;
    deleteTopic(topic: string | AnyDefinition): void;
    terminate(topic: string | AnyDefinition): MessageId;
    waitUntilHandled(topic: string | AnyDefinition, subscription?: string, options?: WaitUntilHandledOptions): Promise<void>;
    deadLetters(topic: string | AnyDefinition, subscription: string): Promise<InspectedMessage[]>;
    on<E extends BrokerEvent>(event: E, listener: (event: BrokerEventMap[E]) => void): () => void;
    restart({ kill }?: RestartOptions): Promise<void>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
interface RestartOptions {
    readonly kill?: boolean | undefined;
}
type BrokerEvent = keyof BrokerEventMap;
interface BrokerEventMap {
    readonly connected: {
        readonly connection: InspectedClient;
    };
    readonly disconnected: {
        readonly connection: InspectedClient;
    };
}
declare class BrokerError extends Error {
    readonly code: BrokerErrorCode;
    constructor(code: BrokerErrorCode, message: string, options?: {
        readonly cause?: unknown;
    });
    static is(value: unknown): value is BrokerError;
}
type BrokerErrorCode = "ADDRESS_IN_USE" | "ALREADY_CLOSED" | "ALREADY_EXISTS" | "INVALID_OPTIONS" | "LISTEN_FAILED" | "NOT_ALLOWED" | "NOT_FOUND" | "STORAGE_CORRUPT" | "STORAGE_FULL" | "STORAGE_IN_USE" | "STORAGE_IO" | "TIMEOUT";
interface AdvertisedListener {
    readonly serviceUrl?: string | undefined;
    readonly serviceUrlTls?: string | undefined;
}
interface BrokerOptions {
    readonly host?: string | undefined;
    readonly advertisedAddress?: string | undefined;
    readonly advertisedListeners?: Readonly<Record<string, AdvertisedListener>> | undefined;
    readonly proxyThroughServiceUrl?: boolean | undefined;
    readonly port?: number | undefined;
    readonly webServicePort?: number | undefined;
    readonly tls?: BrokerTlsOptions | undefined;
    readonly authentication?: AuthenticationOptions | undefined;
    readonly authorization?: AuthorizationOptions | undefined;
    readonly lockedDown?: ClusterDeclaration | undefined;
    readonly webSocket?: BrokerWebSocketOptions | undefined;
    readonly dataDir?: string | undefined;
    readonly fsync?: boolean | undefined;
    readonly maxMemoryBytes?: number | undefined;
    readonly clock?: Clock | undefined;
    readonly logger?: Logger | undefined;
    readonly config?: Partial<BrokerConfig> | undefined;
}
interface BrokerTlsOptions {
    readonly cert: Pem;
    readonly key: Pem;
    readonly ca?: Pem | readonly Pem[] | undefined;
    readonly requireClientCertificate?: boolean | undefined;
    readonly port?: number | undefined;
    readonly webServicePort?: number | undefined;
}
type BrokerWebSocketOptions = Pick<GatewayOptions, "cryptoKeyReader">;
type Pem = string | Uint8Array;
interface BrokerConfig {
    readonly clusterName: string;
    readonly maxMessageSizeBytes: number;
    readonly keepAliveIntervalMs: number;
    readonly handshakeTimeoutMs: number;
    readonly authenticationRefreshCheckMs: number;
    readonly writeHighWaterMarkBytes: number;
    readonly maxPendingPublishRequestsPerConnection: number;
    readonly maxConnections: number;
    readonly allowAutoTopicCreation: boolean;
    readonly allowAutoTopicCreationType: "partitioned" | "non-partitioned";
    readonly defaultNumPartitions: number;
    readonly allowAutoSubscriptionCreation: boolean;
    readonly deduplicationEnabled: boolean;
    readonly batchIndexAckEnabled: boolean;
    readonly transactionCoordinatorEnabled: boolean;
    readonly schemaCompatibilityStrategy: SchemaCompatibilityStrategy$2;
    readonly schemaValidationEnforced: boolean;
    readonly brokerEntryMetadataEnabled: boolean;
    readonly exposeBrokerEntryMetadataToClient: boolean;
    readonly maxEntriesPerLedger: number;
    readonly minLedgerRolloverMs: number;
    readonly maxLedgerRolloverMs: number;
    readonly housekeepingIntervalMs: number;
    readonly backlogQuotaCheckIntervalMs: number;
    readonly inactiveTopicDeletionEnabled: boolean;
    readonly inactiveTopicMaxDurationMs: number;
    readonly activeConsumerFailoverDelayMs: number;
    readonly maxUnackedMessagesPerConsumer: number;
    readonly maxUnackedMessagesPerSubscription: number;
    readonly dispatcherMaxReadBatchSize: number;
    readonly subscriptionKeySharedUseConsistentHashing: boolean;
    readonly subscriptionKeySharedConsistentHashingReplicaPoints: number;
    readonly topicListWatcherMaxPatternLength: number;
    readonly defaultPolicies: Policies$2;
}
interface AuthenticationOptions {
    readonly token?: TokenAuthenticationOptions | undefined;
    readonly basic?: {
        readonly users: Readonly<Record<string, string>>;
    } | undefined;
    readonly tls?: boolean | undefined;
}
interface TokenAuthenticationOptions {
    readonly secretKey?: string | Uint8Array | undefined;
    readonly publicKey?: string | Uint8Array | undefined;
    readonly roleClaim?: string | undefined;
    readonly audience?: string | undefined;
}
interface AuthorizationOptions {
    readonly superUserRoles?: readonly string[] | undefined;
    readonly proxyRoles?: readonly string[] | undefined;
    readonly allowWildcardsMatching?: boolean | undefined;
}
interface BacklogQuota$2 {
    readonly limitSize: number;
    readonly limitTime: number;
    readonly policy: "producer_request_hold" | "producer_exception" | "consumer_backlog_eviction";
}
type BacklogQuotaType$2 = "destination_storage" | "message_age";
interface Policies$2 {
    readonly retentionPolicies?: {
        readonly retentionTimeInMinutes: number;
        readonly retentionSizeInMB: number;
    } | undefined;
    readonly messageTtlInSeconds?: number | undefined;
    readonly backlogQuotaMap?: Readonly<Partial<Record<BacklogQuotaType$2, BacklogQuota$2>>> | undefined;
    readonly deduplicationEnabled?: boolean | undefined;
    readonly schemaCompatibilityStrategy?: SchemaCompatibilityStrategy$2 | undefined;
    readonly schemaValidationEnforced?: boolean | undefined;
    readonly isAllowAutoUpdateSchema?: boolean | undefined;
    readonly encryptionRequired?: boolean | undefined;
    readonly autoTopicCreation?: {
        readonly allowAutoTopicCreation: boolean;
        readonly topicType?: "partitioned" | "non-partitioned";
        readonly defaultNumPartitions?: number;
    } | undefined;
    readonly autoSubscriptionCreation?: {
        readonly allowAutoSubscriptionCreation: boolean;
    } | undefined;
    readonly maxProducersPerTopic?: number | undefined;
    readonly maxConsumersPerTopic?: number | undefined;
    readonly maxConsumersPerSubscription?: number | undefined;
    readonly maxUnackedMessagesPerConsumer?: number | undefined;
    readonly maxUnackedMessagesPerSubscription?: number | undefined;
    readonly maxMessageSize?: number | undefined;
    readonly compactionThreshold?: number | undefined;
    readonly delayedDelivery?: {
        readonly active: boolean;
        readonly tickTime: number;
    } | undefined;
    readonly inactiveTopicPolicies?: {
        readonly inactiveTopicDeleteMode: "delete_when_no_subscriptions" | "delete_when_subscriptions_caught_up";
        readonly maxInactiveDurationSeconds: number;
        readonly deleteWhileInactive: boolean;
    } | undefined;
    readonly subscriptionExpirationTimeMinutes?: number | undefined;
    readonly publishMaxMessageRate?: {
        readonly publishThrottlingRateInMsg: number;
        readonly publishThrottlingRateInByte: number;
    } | undefined;
    readonly subscriptionAuthMode?: "None" | "Prefix" | undefined;
    readonly subscriptionAuthRoles?: Readonly<Record<string, readonly string[]>> | undefined;
    readonly authPolicies?: Readonly<Record<string, readonly string[]>> | undefined;
}
type SchemaCompatibilityStrategy$2 = (typeof SCHEMA_COMPATIBILITY_STRATEGIES)[number];
type LogFields = Readonly<Record<string, unknown>>;
interface Logger {
    debug(message: string, fields?: LogFields): void;
    info(message: string, fields?: LogFields): void;
    warn(message: string, fields?: LogFields): void;
    error(message: string, fields?: LogFields): void;
}
declare const systemClock: Clock;
interface Clock {
    now(): number;
    setTimeout(fn: () => void, ms: number): Timer;
    clearTimeout(timer: Timer | undefined): void;
}
type Timer = object;
declare class ManualClock {
    #private;
    constructor(startMs?: number);
    now(): number;
    setTimeout(fn: () => void, ms: number): Timer;
    clearTimeout(timer: Timer | undefined): void;
    get pendingTimers(): number;
    get nextTimerAtMs(): number | undefined;
    advance(ms: number): void;
    set(timeMs: number): void;
    protected dueTimers(timeMs: number): Iterable<() => void>;
}
interface InspectedTopics {
    list(namespace?: string): string[];
    has(topic: string | AnyDefinition): boolean;
    get(topic: string | AnyDefinition): InspectedTopic;
    waitFor(topic: string | AnyDefinition, options?: WaitOptions): Promise<InspectedTopic>;
}
interface InspectedConsumer extends InspectedClient {
    readonly name: string;
    readonly topic: string;
    readonly subscription: string;
}
interface InspectedCursor {
    readonly topic: string;
    readonly markDeletePosition: {
        readonly ledgerId: number;
        readonly entryId: number;
    };
    readonly backlog: number;
}
interface InspectedProducer extends InspectedClient {
    readonly name: string;
    readonly topic: string;
    readonly lastSequenceId: bigint;
}
interface InspectedSubscription {
    readonly name: string;
    readonly type: SubscriptionType | undefined;
    readonly isDurable: boolean;
    readonly backlog: number;
    readonly cursors: readonly InspectedCursor[];
    readonly consumers: readonly InspectedConsumer[];
    readonly properties: Readonly<Record<string, string>>;
}
interface InspectedTopic {
    readonly name: string;
    readonly isPersistent: boolean;
    readonly isTerminated: boolean;
    readonly partitions: number | undefined;
    readonly entryCount: number;
    readonly sizeBytes: number;
    readonly producers: readonly InspectedProducer[];
    readonly waitingProducers: readonly InspectedProducer[];
    readonly consumers: readonly InspectedConsumer[];
    readonly subscriptions: readonly InspectedSubscription[];
    subscription(name: string): InspectedSubscription;
    lastMessageId(): Promise<MessageId | undefined>;
    messages(): Promise<InspectedMessage[]>;
    waitForMessages(count: number, options?: WaitOptions): Promise<InspectedMessage[]>;
    waitForProducers(count: number, options?: WaitOptions): Promise<readonly InspectedProducer[]>;
    waitForConsumers(subscription: string, count: number, options?: WaitOptions): Promise<readonly InspectedConsumer[]>;
    waitForBacklog(subscription: string, backlog: number, options?: WaitOptions): Promise<void>;
}
interface InspectedClient {
    readonly connectionId: number;
    readonly remoteAddress: string;
    readonly clientVersion: string;
    readonly role: string | undefined;
}
interface InspectedMessage {
    readonly messageId: MessageId;
    readonly topic: string;
    readonly payload: Buffer;
    readonly text: string;
    readonly hasValue: boolean;
    readonly key: string | undefined;
    readonly keyBytes: Buffer | undefined;
    readonly orderingKey: Buffer | undefined;
    readonly properties: Readonly<Record<string, string>>;
    readonly producerName: string;
    readonly sequenceId: bigint;
    readonly publishTimeMs: number;
    readonly eventTimeMs: number | undefined;
    readonly deliverAtMs: number | undefined;
    readonly isEncrypted: boolean;
    readonly entryMetadata: MessageMetadata;
}
interface WaitOptions {
    readonly timeoutMs?: number | undefined;
    readonly signal?: AbortSignal | undefined;
}
interface WaitUntilHandledOptions {
    readonly timeoutMs?: number | undefined;
    readonly signal?: AbortSignal | undefined;
    readonly skipDelays?: boolean | undefined;
}
type SubscriptionType = "Exclusive" | "Shared" | "Failover" | "Key_Shared";
interface BrokerFaults {
    incoming<T extends IncomingCommand>(type: T, options?: FaultOptions<T, string | AnyDefinition>): IncomingFault;
    outgoing<T extends OutgoingCommand>(type: T, options?: FaultOptions<T, string | AnyDefinition>): CommandFault;
    stall(options?: {
        readonly connection?: {
            readonly id: number;
        } | undefined;
        readonly forMs?: number | undefined;
    }): FaultHandle;
    dropConnections(options?: {
        readonly connection?: {
            readonly id: number;
        } | undefined;
    }): number;
    closeProducers(topic: string | AnyDefinition, options?: {
        readonly producerName?: string | undefined;
    }): number;
    closeConsumers(topic: string | AnyDefinition, options?: {
        readonly subscription?: string | undefined;
        readonly consumerName?: string | undefined;
    }): number;
    unload(topic: string | AnyDefinition): Promise<void>;
    refuseLookups(options?: LookupFaultOptions<string | AnyDefinition> & {
        readonly error?: ServerErrorName | number | undefined;
    }): FaultHandle;
    redirectLookups(to: {
        readonly serviceUrl: string;
        readonly serviceUrlTls?: string | undefined;
    }, options?: LookupFaultOptions<string | AnyDefinition>): FaultHandle;
    clear(): void;
}
interface LookupFaultOptions<Topic = string> {
    readonly times?: number | undefined;
    readonly topic?: Topic | undefined;
}
interface CommandFault {
    swallow(): FaultHandle;
    delay(ms: number): FaultHandle;
    swap(): FaultHandle;
    duplicate(): FaultHandle;
    corrupt(what: "payload" | "checksum"): FaultHandle;
    closeConnection(): FaultHandle;
}
interface IncomingFault extends CommandFault {
    refuse(error: ServerErrorName | number, message?: string): FaultHandle;
}
type IncomingCommand = Extract<CommandType, "CONNECT" | "SUBSCRIBE" | "PRODUCER" | "SEND" | "ACK" | "FLOW" | "UNSUBSCRIBE" | "CLOSE_PRODUCER" | "CLOSE_CONSUMER" | "PING" | "PONG" | "REDELIVER_UNACKNOWLEDGED_MESSAGES" | "PARTITIONED_METADATA" | "LOOKUP" | "CONSUMER_STATS" | "SEEK" | "GET_LAST_MESSAGE_ID" | "GET_TOPICS_OF_NAMESPACE" | "GET_SCHEMA" | "GET_OR_CREATE_SCHEMA" | "AUTH_RESPONSE" | "TC_CLIENT_CONNECT_REQUEST" | "NEW_TXN" | "ADD_PARTITION_TO_TXN" | "ADD_SUBSCRIPTION_TO_TXN" | "END_TXN" | "WATCH_TOPIC_LIST" | "WATCH_TOPIC_LIST_CLOSE">;
type OutgoingCommand = Extract<CommandType, "CONNECTED" | "AUTH_CHALLENGE" | "PING" | "PONG" | "SUCCESS" | "ERROR" | "PRODUCER_SUCCESS" | "SEND_RECEIPT" | "SEND_ERROR" | "MESSAGE" | "ACK_RESPONSE" | "CLOSE_PRODUCER" | "CLOSE_CONSUMER" | "PARTITIONED_METADATA_RESPONSE" | "LOOKUP_RESPONSE" | "CONSUMER_STATS_RESPONSE" | "REACHED_END_OF_TOPIC" | "GET_LAST_MESSAGE_ID_RESPONSE" | "ACTIVE_CONSUMER_CHANGE" | "GET_TOPICS_OF_NAMESPACE_RESPONSE" | "GET_SCHEMA_RESPONSE" | "GET_OR_CREATE_SCHEMA_RESPONSE" | "TC_CLIENT_CONNECT_RESPONSE" | "NEW_TXN_RESPONSE" | "ADD_PARTITION_TO_TXN_RESPONSE" | "ADD_SUBSCRIPTION_TO_TXN_RESPONSE" | "END_TXN_RESPONSE" | "WATCH_TOPIC_LIST_SUCCESS" | "WATCH_TOPIC_UPDATE" | "TOPIC_MIGRATED">;
interface FaultHandle extends Disposable {
    readonly hits: number;
    readonly isActive: boolean;
    hit(count?: number): Promise<void>;
    remove(): void;
}
interface FaultOptions<T extends CommandType = CommandType, Topic = string> {
    readonly nth?: number | undefined;
    readonly times?: number | undefined;
    readonly topic?: Topic | undefined;
    readonly producerName?: string | undefined;
    readonly subscription?: string | undefined;
    readonly consumerName?: string | undefined;
    readonly connection?: {
        readonly id: number;
    } | undefined;
    readonly where?: ((command: CommandBodies[T]) => boolean) | undefined;
}
type ServerErrorName = keyof typeof ServerError;
interface BrokerFixture {
    readonly broker: EmbeddedBroker;
    readonly serviceUrl: string;
    readonly webServiceUrl: string;
    readonly topics: InspectedTopics;
    readonly faults: BrokerFaults;
    topic(name?: string): string;
}
type TestHook = (run: () => Promise<void>) => unknown;
type TestHooks = {
    readonly beforeAll: TestHook;
    readonly afterAll: TestHook;
} | {
    readonly before: TestHook;
    readonly after: TestHook;
} | {
    readonly beforeEach: TestHook;
    readonly afterEach: TestHook;
};
declare function useEmbeddedBroker(hooks: TestHooks, options?: BrokerOptions): BrokerFixture;
declare function main(args: readonly string[], version: string): Promise<number>;
interface KeyValueBytes {
    readonly key: Uint8Array | null;
    readonly value: Uint8Array | null;
}
type KeyValueEncodingType = "INLINE" | "SEPARATED";
interface SchemaDecoder<T> {
    decode(data: Uint8Array): T;
    join?(parts: KeyValueBytes): T;
}
interface SchemaInfo {
    readonly name: string;
    readonly type: SchemaType;
    readonly schemaData: Uint8Array;
    readonly properties: Readonly<Record<string, string>>;
}
type SchemaType = keyof typeof WIRE_NUMBERS;
declare class MessageId implements MessageIdData$2 {
    static readonly earliest: MessageId;
    static readonly latest: MessageId;
    readonly ledger: Int64;
    readonly entry: Int64;
    readonly partitionIndex: number;
    readonly batchIndex: number;
    readonly batchSize: number;
    readonly firstChunkMessageId: MessageId | undefined;
    readonly topic: string | undefined;
    constructor(ledger: Int64, entry: Int64, partitionIndex?: number, batchIndex?: number, batchSize?: number, firstChunkMessageId?: MessageId, topic?: string);
    static of(fields: MessageIdFields): MessageId;
    static fromData(data: MessageIdData$2, topic?: string): MessageId;
    static fromBytes(bytes: Uint8Array): MessageId;
    static fromBase64(text: string): MessageId;
    static parse(text: string): MessageId;
    static fromJSON(json: MessageIdJson): MessageId;
    static isMessageId(value: unknown): value is MessageId;
    get ledgerId(): bigint;
    get entryId(): bigint;
    compareTo(other: MessageId): number;
    equals(other: MessageId): boolean;
    isBefore(other: MessageId): boolean;
    isAfter(other: MessageId): boolean;
    withTopic(topic: string | undefined): MessageId;
    toBytes(): Uint8Array;
    toBase64(): string;
    toString(): string;
    toJSON(): MessageIdJson;
    private toFields;
}
interface BackoffOptions {
    readonly initialMs: number;
    readonly maxMs: number;
    readonly unreachableMaxMs: number;
    readonly policy?: ((attempt: number) => number) | undefined;
    readonly maxReconnects?: number | undefined;
}
type Listener<T> = (event: T) => unknown;
interface StandardValidator<Input = unknown, Output = Input> {
    readonly "~standard": {
        readonly version: 1;
        readonly vendor: string;
        readonly validate: (value: unknown) => ValidationResult$2<Output> | Promise<ValidationResult$2<Output>>;
        readonly types?: {
            readonly input: Input;
            readonly output: Output;
        } | undefined;
        readonly jsonSchema?: {
            readonly output: (options: {
                readonly target: string;
            }) => Readonly<Record<string, unknown>>;
        } | undefined;
    };
}
declare class PulsarClient {
    #private;
    constructor(options: ClientOptions, environment?: Partial<ClientEnvironment>);
    get state(): "open" | "closing" | "closed";
    createProducer<T = Uint8Array, Input = never, Created = CreatedProducer<T, Input>, Name extends string = AnyName>(options: ProducerOptions<T, TopicOption<Name, T, Input>> & SchemaOption<T> & {
        readonly schema?: (Schema<T> & SchemaInput<Input>) | undefined;
    }, call?: CallOptions): Promise<NoInfer<Created> & Producer<T>>;
    createProducer<T = Uint8Array, Input = never, Created = CreatedProducer<T, Input>, Name extends string = AnyName>(options: ProducerOptions<T, TopicOption<Name, T, Input>> & SchemaOption<T> & {
        readonly schema?: (Schema<T> & SchemaInput<Input>) | undefined;
    }, call?: CallOptions): Promise<NoInfer<Created> & Producer<T>>;
    createProducer<T = Uint8Array, Input = never, Created = CreatedProducer<T, Input>, Name extends string = AnyName>(options: ProducerOptions<T, TopicOption<Name, T, Input>> & SchemaOption<T> & {
        readonly schema?: (Schema<T> & SchemaInput<Input>) | undefined;
    }, call?: CallOptions): Promise<NoInfer<Created> & Producer<T>>;
    createProducer<T = Uint8Array, Input = never, _Created = CreatedProducer<T, Input>, Name extends string = AnyName>(options: ProducerOptions<T, TopicOption<Name, T, Input>> & SchemaOption<T> & {
        readonly schema?: (Schema<T> & SchemaInput<Input>) | undefined;
    }, call?: CallOptions): Promise<Producer<T>>;
    subscribe<T = Uint8Array, Name extends string = AnyName>(options: MultiTopicsConsumerOptions<T, TopicOption<Name, T>> & SchemaOption<T> & InferValue<T>, call?: CallOptions): Promise<MultiTopicsConsumer<T> & Seekable>;
    subscribe<T = Uint8Array, Name extends string = AnyName>(options: MultiTopicsConsumerOptions<T, TopicOption<Name, T>> & SchemaOption<T> & InferValue<T>, call?: CallOptions): Promise<MultiTopicsConsumer<T> & Seekable>;
    subscribe<T = Uint8Array, Name extends string = AnyName>(options: MultiTopicsConsumerOptions<T, TopicOption<Name, T>> & SchemaOption<T> & InferValue<T>, call?: CallOptions): Promise<MultiTopicsConsumer<T> & Seekable>;
    subscribe<T = Uint8Array, Name extends string = AnyName>(options: ConsumerOptions<T, TopicOption<Name, T>> & SchemaOption<T> & InferValue<T>, call?: CallOptions): Promise<Consumer<T> & Seekable>;
    createWorker<T = Uint8Array, AllowNull extends boolean = false, Name extends string = AnyName, _Given = unknown>(options: WorkerOptions<T, WorkerValue<T, AllowNull>, TopicOption<Name, T>> & {
        readonly allowNull?: AllowNull | undefined;
    } & InferValue<T>, call?: CallOptions): Promise<Worker>;
    createWorker<T = Uint8Array, AllowNull extends boolean = false, Name extends string = AnyName, _Given = unknown>(options: BatchWorkerOptions<T, WorkerValue<T, AllowNull>, TopicOption<Name, T>> & {
        readonly allowNull?: AllowNull | undefined;
    } & InferValue<T>, call?: CallOptions): Promise<Worker>;
    createWorker<T = Uint8Array, AllowNull extends boolean = false, Name extends string = AnyName, _Given = unknown>(options: (BatchWorkerOptions<T, WorkerValue<T, AllowNull>, TopicOption<Name, T>> | (Name extends string ? never : WorkerOptions<T, WorkerValue<T, AllowNull>, TopicOption<Name, T>>)) & {
        readonly allowNull?: AllowNull | undefined;
    } & InferValue<T>, call?: CallOptions): Promise<Worker>;
    createWorker<T = Uint8Array, AllowNull extends boolean = false, Name extends string = AnyName, Given = unknown>(options: IntendedWorker<Name, Given, WorkerOptions<T, WorkerValue<T, AllowNull>, TopicOption<Name, T>>, BatchWorkerOptions<T, WorkerValue<T, AllowNull>, TopicOption<Name, T>>> & {
        readonly allowNull?: AllowNull | undefined;
    } & InferValue<T> & Infer<Given>, call?: CallOptions): Promise<Worker>;
    createReader<T = Uint8Array, Name extends string = AnyName>(options: ReaderOptions<T, TopicOption<Name, T>> & SchemaOption<T>, call?: CallOptions): Promise<Reader<T> & Seekable>;
    newTransaction(options?: TransactionOptions, given?: CallOptions): Promise<Transaction>;
    transaction<R>(work: (transaction: Transaction) => Promise<R> | R, options?: TransactionOptions, given?: CallOptions): Promise<R>;
    createTableView<T = Uint8Array, Name extends string = AnyName>(options: TableViewOptions<T, TopicOption<Name, T>> & SchemaOption<T>, call?: CallOptions): Promise<TableView<T>>;
    getPartitionsForTopic(topic: string, given?: CallOptions): Promise<string[]>;
    statistics(): StatisticsEvent[];
    checkHealth(given?: CheckHealthOptions): Promise<HealthReport>;
    checkReadiness(given?: CheckReadinessOptions): Promise<ReadinessReport>;
    updateServiceUrl(serviceUrl: string, credentials?: Omit<ServiceInfo, "serviceUrl">): void;
    on<K extends keyof ClientEvents>(event: K, listener: Listener<ClientEvents[K]>): () => void;
    close(options?: CloseClientOptions): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
interface ClientEvents {
    readonly connected: ConnectionEvent;
    readonly disconnected: ConnectionEvent & {
        readonly error: Error;
    };
    readonly statistics: StatisticsEvent;
    readonly finalStatistics: StatisticsEvent;
    readonly historyChange: HistoryChange;
}
interface ConnectionEvent {
    readonly connectionId: number;
    readonly remote: string;
}
interface StatisticsEvent {
    readonly of: object;
    readonly topic: string;
    readonly name: string;
    readonly subscription: string | undefined;
    readonly statistics: ProducerStatistics | ConsumerStatistics;
}
type CreatedProducer<T, Input> = ([
    Input
] extends [
    never
] ? unknown : Pick<BulkProducer<T | Input>, "send" | "sendMany">) & BulkProducer<T>;
type InferValue<T> = [
    T
] extends [
    unknown
] ? unknown : SchemaOption<T> & {
    readonly topic?: TopicDefinition<T>;
    readonly topics?: readonly TopicDefinition<T>[];
};
type IntendedWorker<Name, Given, Single, Batch> = Name extends string ? unknown extends Name ? never : Batch : Given extends {
    readonly batch: NonNullable<unknown>;
} ? Batch : Given extends object & {
    readonly batch?: undefined;
} ? Single : Single | Batch;
type SchemaOption<T> = {
    readonly schema?: Schema<T> | undefined;
};
type WorkerValue<T, AllowNull> = NoInfer<true extends AllowNull ? T | null : T>;
type ClientOptions = ClientSettings & ClientServiceOptions;
type ClientServiceOptions = {
    readonly serviceUrl: string;
    readonly serviceUrlProvider?: undefined;
} | {
    readonly serviceUrlProvider: ServiceUrlProvider;
    readonly serviceUrl?: undefined;
};
interface ClientSettings extends ProxyOptions {
    readonly authentication?: Authentication | undefined;
    readonly tls?: TlsOptions | undefined;
    readonly operationTimeoutMs?: number | undefined;
    readonly lookupTimeoutMs?: number | undefined;
    readonly connectionTimeoutMs?: number | undefined;
    readonly keepAliveIntervalMs?: number | undefined;
    readonly maxLookupRedirects?: number | undefined;
    readonly concurrentLookupRequests?: number | undefined;
    readonly maxLookupRequests?: number | undefined;
    readonly lookupProperties?: Readonly<Record<string, string>> | undefined;
    readonly maxNumberOfRejectedRequestPerConnection?: number | undefined;
    readonly connectionsPerBroker?: number | undefined;
    readonly connectionMaxIdleMs?: number | undefined;
    readonly description?: string | undefined;
    readonly geoReplication?: GeoReplication | undefined;
    readonly listenerName?: string | undefined;
    readonly logger?: Logger | undefined;
    readonly backoff?: Partial<BackoffOptions> | undefined;
    readonly statsIntervalMs?: number | undefined;
    readonly closedTopicCheckEnabled?: boolean | undefined;
    readonly memoryLimitBytes?: number | undefined;
}
interface ProxyOptions extends Socks5ProxyOptions {
    readonly proxyServiceUrl?: string | undefined;
    readonly proxyProtocol?: "SNI" | undefined;
    readonly socks5ProxyScope?: "BINARY_ONLY" | "HTTP_ONLY" | "BOTH" | undefined;
}
interface Socks5ProxyOptions {
    readonly socks5ProxyAddress?: string | undefined;
    readonly socks5ProxyUsername?: string | undefined;
    readonly socks5ProxyPassword?: string | undefined;
}
interface ServiceInfo {
    readonly serviceUrl: string;
    readonly authentication?: Authentication | undefined;
    readonly tls?: TlsOptions | undefined;
}
interface ServiceUrlClient {
    update(service: ServiceInfo): void;
    readonly isCurrent?: ((service: ServiceInfo) => boolean) | undefined;
    readonly logger: Logger;
    readonly tls?: TlsOptions | undefined;
    readonly proxy?: ProxyOptions | undefined;
    readonly probe?: ((service: ServiceInfo, signal: AbortSignal) => Promise<boolean>) | undefined;
}
interface ServiceUrlProvider {
    readonly current: ServiceInfo;
    start(client: ServiceUrlClient): void;
    close(): void | Promise<void>;
}
interface BrokerConsumerStats {
    readonly topic: string;
    readonly consumerName: string;
    readonly type: string;
    readonly address: string;
    readonly connectedSince: string;
    readonly msgBacklog: number;
    readonly unackedMessages: number;
    readonly blockedConsumerOnUnackedMsgs: boolean;
    readonly availablePermits: number;
    readonly msgRateOut: number;
    readonly msgThroughputOut: number;
    readonly msgRateRedeliver: number;
    readonly msgRateExpired: number;
    readonly messageAckRate: number;
}
type Acknowledgeable<T> = Message<T> | MessageId | readonly (Message<T> | MessageId)[];
interface AcknowledgeOptions {
    readonly transaction?: Transaction | undefined;
}
interface ChunksDiscarded {
    readonly messageIds: readonly MessageId[];
    readonly reason: string;
    readonly isAcknowledged: boolean;
}
interface Consumer<T> extends AsyncIterable<Message<T>>, AsyncDisposable {
    readonly topic: string;
    readonly topics: ReadonlyMap<string, ConsumerState>;
    readonly subscription: string;
    readonly name: string;
    readonly state: ConsumerState;
    readonly isActive: boolean;
    readonly hasReachedEndOfTopic: boolean;
    readonly queuedMessages: number;
    statistics(): ConsumerStatistics;
    receive(options?: ReceiveOptions): Promise<Message<T>>;
    batchReceive(options?: {
        readonly signal?: AbortSignal | undefined;
    }): Promise<Message<T>[]>;
    messages(options?: {
        readonly signal?: AbortSignal | undefined;
    }): AsyncIterableIterator<Message<T>>;
    acknowledge(messages: Acknowledgeable<T>, options?: AcknowledgeOptions): Promise<void>;
    acknowledgeCumulative(message: Message<T> | MessageId, options?: AcknowledgeOptions): Promise<void>;
    negativeAcknowledge(messages: Acknowledgeable<T>, options?: NegativeAcknowledgeOptions): void;
    reconsumeLater(messages: Message<T> | readonly Message<T>[], delayMs: number, options?: ReconsumeLaterOptions): Promise<void>;
    reconsumeLaterCumulative(message: Message<T>, delayMs: number, options?: ReconsumeLaterOptions): Promise<void>;
    deadLetter(messages: Message<T> | readonly Message<T>[], options?: ReconsumeLaterOptions): Promise<void>;
    pause(): void;
    resume(): void;
    redeliverUnacknowledgedMessages(): void;
    seek(target: SeekTarget | SeekFunction, call?: CallOptions): Promise<void>;
    getLastMessageId(call?: CallOptions): Promise<MessageId>;
    getLastMessageIds(call?: CallOptions): Promise<readonly MessageId[]>;
    getBrokerConsumerStats?(call?: CallOptions): Promise<readonly BrokerConsumerStats[]>;
    unsubscribe(options?: UnsubscribeOptions): Promise<void>;
    close(call?: CallOptions): Promise<void>;
    on<K extends keyof ConsumerEvents>(name: K, listener: Listener<ConsumerEvents[K]>): () => void;
}
interface ConsumerEvents {
    readonly stateChange: ConsumerStateChange;
    readonly activeConsumerChange: {
        readonly isActive: boolean;
    };
    readonly endOfTopic: {
        readonly topic: string;
    };
    readonly unreadableMessage: UnreadableMessage;
    readonly listenerError: {
        readonly messageId: MessageId;
        readonly topic: string;
        readonly error: unknown;
    };
    readonly chunksDiscarded: ChunksDiscarded;
    readonly historyChange: HistoryChange;
    readonly topicAdded: {
        readonly topic: string;
    };
    readonly topicRemoved: {
        readonly topic: string;
    };
    readonly topicFailed: {
        readonly topic: string;
        readonly error: PulsarError;
    };
}
type ConsumerState = SessionStateName;
interface ConsumerStateChange {
    readonly state: ConsumerState;
    readonly error?: PulsarError | undefined;
}
interface HistoryChange {
    readonly topic: string;
    readonly subscription: string;
    readonly resumesAfter: MessageId;
}
interface NegativeAcknowledgeOptions {
    readonly delayMs?: number | undefined;
}
interface ReceiveOptions {
    readonly timeoutMs?: number | undefined;
    readonly signal?: AbortSignal | undefined;
}
interface ReconsumeLaterOptions extends CallOptions {
    readonly properties?: Readonly<Record<string, string>> | undefined;
}
type SeekArgument = SeekPosition | ((topic: string) => SeekPosition | undefined);
interface Seekable {
    seek(position: SeekArgument, call?: CallOptions): Promise<void>;
}
type SeekFunction = (topic: string) => SeekTarget | undefined;
type SeekPosition = SeekTarget | "earliest" | "latest" | Date | number;
type SeekTarget = MessageId | {
    readonly timestamp: number;
};
interface UnreadableMessage {
    readonly messageId: MessageId;
    readonly error: PulsarError;
    readonly isAcknowledged: boolean;
}
interface UnsubscribeOptions extends CallOptions {
    readonly force?: boolean | undefined;
}
interface DeadLetterPolicy {
    readonly maxRedeliverCount: number;
    readonly deadLetterTopic?: string | undefined;
    readonly retryLetterTopic?: string | undefined;
    readonly useLegacyTopics?: boolean | undefined;
    readonly initialSubscriptionName?: string | undefined;
    readonly deadLetterProducer?: DeadLetterProducerOptions | undefined;
    readonly retryLetterProducer?: DeadLetterProducerOptions | undefined;
}
type DeadLetterProducerOptions = Omit<ProducerOptions, "topic" | "schema" | "interceptors" | "messageRouter" | "initialSubscriptionName">;
type LetterProducerOptions = DeadLetterProducerOptions;
interface ConsumerInterceptor<T> {
    beforeConsume?(consumer: Consumer<T>, message: Message<T>): Message<T>;
    onAcknowledge?(consumer: Consumer<T>, messageId: MessageId, error: unknown): void;
    onAcknowledgeCumulative?(consumer: Consumer<T>, messageId: MessageId, error: unknown): void;
    onNegativeAcksSend?(consumer: Consumer<T>, messageIds: readonly MessageId[]): void;
    onAckTimeoutSend?(consumer: Consumer<T>, messageIds: readonly MessageId[]): void;
    close?(): void;
}
interface MultiTopicsConsumer<T> extends Consumer<T> {
    addTopic<Name extends string = AnyName>(topic: TopicOption<Name, T>, call?: CallOptions): Promise<void>;
    removeTopic<Name extends string = AnyName>(topic: TopicOption<Name, T>, options?: RemoveTopicOptions): Promise<void>;
}
interface RemoveTopicOptions extends CallOptions {
    readonly unsubscribe?: boolean | undefined;
}
type ConsumerOptions<T = Uint8Array, Topic = string> = TopicConsumerOptions<T, Topic> | MultiTopicsConsumerOptions<T, Topic> | PatternConsumerOptions<T>;
interface ConsumerSettings<T = Uint8Array> extends MessageLimits {
    readonly subscription: string;
    readonly subscriptionType?: SubscriptionType$2 | undefined;
    readonly subscriptionInitialPosition?: SubscriptionInitialPosition | undefined;
    readonly subscriptionMode?: SubscriptionMode | undefined;
    readonly consumerName?: string | undefined;
    readonly receiverQueueSize?: number | undefined;
    readonly receiverQueueSizeBytes?: number | undefined;
    readonly autoScaledReceiverQueueSizeEnabled?: boolean | undefined;
    readonly maxTotalReceiverQueueSizeAcrossPartitions?: number | undefined;
    readonly autoUpdatePartitions?: boolean | undefined;
    readonly autoUpdatePartitionsIntervalMs?: number | undefined;
    readonly schema?: Schema<T> | undefined;
    readonly batchIndexAckEnabled?: boolean | undefined;
    readonly acknowledgmentGroupTimeMs?: number | undefined;
    readonly maxAcknowledgmentGroupSize?: number | undefined;
    readonly ackReceiptEnabled?: boolean | undefined;
    readonly negativeAckRedeliveryDelayMs?: number | undefined;
    readonly negativeAckPrecisionBitCnt?: number | undefined;
    readonly negativeAckRedeliveryBackoff?: RedeliveryBackoff | undefined;
    readonly ackTimeoutMs?: number | undefined;
    readonly ackTimeoutTickMs?: number | undefined;
    readonly ackTimeoutRedeliveryBackoff?: RedeliveryBackoff | undefined;
    readonly deadLetterPolicy?: DeadLetterPolicy | undefined;
    readonly retryEnable?: boolean | undefined;
    readonly messageListener?: MessageListener<T> | undefined;
    readonly listenerConcurrency?: number | undefined;
    readonly batchReceivePolicy?: BatchReceivePolicy | undefined;
    readonly interceptors?: readonly ConsumerInterceptor<T>[] | undefined;
    readonly startPaused?: boolean | undefined;
    readonly properties?: Readonly<Record<string, string>> | undefined;
    readonly subscriptionProperties?: Readonly<Record<string, string>> | undefined;
    readonly priorityLevel?: number | undefined;
    readonly readCompacted?: boolean | undefined;
    readonly replicateSubscriptionState?: boolean | undefined;
    readonly startMessageIdInclusive?: boolean | undefined;
    readonly keySharedPolicy?: KeySharedPolicy | undefined;
    readonly cryptoKeyReader?: CryptoKeyReader | undefined;
    readonly cryptoFailureAction?: ConsumerCryptoFailureAction | undefined;
    readonly forceTopicCreation?: boolean | undefined;
}
interface MultiTopicsConsumerOptions<T = Uint8Array, Topic = string> extends ConsumerSettings<T> {
    readonly topics: readonly Topic[];
    readonly topic?: undefined;
    readonly topicsPattern?: undefined;
    readonly regexSubscriptionMode?: undefined;
    readonly patternAutoDiscoveryPeriodMs?: undefined;
}
interface PatternConsumerOptions<T = Uint8Array> extends ConsumerSettings<T> {
    readonly topicsPattern: RegExp | string;
    readonly regexSubscriptionMode?: RegexSubscriptionMode | undefined;
    readonly patternAutoDiscoveryPeriodMs?: number | undefined;
    readonly topic?: undefined;
    readonly topics?: undefined;
}
type SubscriptionInitialPosition = "Latest" | "Earliest";
type SubscriptionMode = "Durable" | "NonDurable";
type SubscriptionType$2 = "Exclusive" | "Shared" | "Failover" | "Key_Shared";
interface TopicConsumerOptions<T = Uint8Array, Topic = string> extends ConsumerSettings<T> {
    readonly topic: Topic;
    readonly topics?: undefined;
    readonly topicsPattern?: undefined;
    readonly regexSubscriptionMode?: undefined;
    readonly patternAutoDiscoveryPeriodMs?: undefined;
}
interface MessageLimits {
    readonly maxDecompressedSizeBytes?: number | undefined;
    readonly maxPendingChunkedMessages?: number | undefined;
    readonly maxPendingChunkedMessagesBytes?: number | undefined;
    readonly autoAckOldestChunkedMessageOnQueueFull?: boolean | undefined;
    readonly expireTimeOfIncompleteChunkedMessageMs?: number | undefined;
}
interface RedeliveryBackoff {
    readonly minDelayMs?: number | undefined;
    readonly maxDelayMs?: number | undefined;
    readonly multiplier?: number | undefined;
}
type RegexSubscriptionMode = "PersistentOnly" | "NonPersistentOnly" | "AllTopics";
interface BatchReceivePolicy {
    readonly maxNumMessages?: number | undefined;
    readonly maxNumBytes?: number | undefined;
    readonly timeoutMs?: number | undefined;
}
type MessageListener<T> = (message: Message<T>, consumer: Consumer<T>) => void | Promise<void>;
type KeySharedPolicy = {
    readonly mode: "AutoSplit";
    readonly allowOutOfOrderDelivery?: boolean | undefined;
} | {
    readonly mode: "Sticky";
    readonly ranges: readonly StickyHashRange[];
    readonly allowOutOfOrderDelivery?: boolean | undefined;
};
interface StickyHashRange {
    readonly start: number;
    readonly end: number;
}
interface OptionProblem {
    readonly option: string;
    readonly given: string;
    readonly expected: string;
    readonly suggestion?: string;
    readonly advice?: string;
}
type PulsarErrorCode = "ALREADY_CLOSED" | "AUTHENTICATION" | "AUTHORIZATION" | "BROKER_METADATA" | "BROKER_PERSISTENCE" | "CHECKSUM" | "CONNECT" | "CONSUMER_ASSIGN" | "CONSUMER_BUSY" | "CONSUMER_NOT_FOUND" | "CRYPTO" | "INCOMPATIBLE_SCHEMA" | "INVALID_CONFIGURATION" | "INVALID_MESSAGE" | "INVALID_SERVICE_URL" | "INVALID_TOPIC_NAME" | "LOOKUP" | "MEMORY_BUFFER_IS_FULL" | "MESSAGE_TOO_BIG" | "NOT_ALLOWED" | "NOT_CONNECTED" | "NOT_SUPPORTED" | "PRODUCER_BLOCKED_QUOTA_EXCEEDED" | "PRODUCER_BUSY" | "PRODUCER_FENCED" | "PRODUCER_QUEUE_IS_FULL" | "REQUEST_FAILED" | "SCHEMA_SERIALIZATION" | "SEND_MANY" | "SERVICE_NOT_READY" | "SUBSCRIPTION_NOT_FOUND" | "TIMEOUT" | "TLS" | "TOO_MANY_REQUESTS" | "TOPIC_NOT_FOUND" | "TOPIC_TERMINATED" | "TRANSACTION_CONFLICT" | "TRANSACTION_COORDINATOR_NOT_FOUND" | "TRANSACTION_HAS_OPERATION_FAILED" | "TRANSACTION_INVALID_STATUS" | "TRANSACTION_NOT_FOUND" | "UNKNOWN_SERVER_ERROR" | "UNSUPPORTED_VERSION";
interface PulsarErrorContext {
    readonly topic?: string | undefined;
    readonly subscription?: string | undefined;
    readonly producerName?: string | undefined;
    readonly consumerName?: string | undefined;
    readonly serverError?: string | undefined;
    readonly serverMessage?: string | undefined;
    readonly cause?: unknown;
}
declare class AlreadyClosedError extends PulsarError {
    readonly name = "AlreadyClosedError";
    readonly code = "ALREADY_CLOSED";
    readonly retryable = false;
}
declare class AuthenticationError extends PulsarError {
    readonly name = "AuthenticationError";
    readonly code = "AUTHENTICATION";
    readonly retryable = false;
}
declare class AuthorizationError extends PulsarError {
    readonly name = "AuthorizationError";
    readonly code = "AUTHORIZATION";
    readonly retryable = false;
}
declare class BrokerMetadataError extends PulsarError {
    readonly name = "BrokerMetadataError";
    readonly code = "BROKER_METADATA";
    readonly retryable = true;
}
declare class BrokerPersistenceError extends PulsarError {
    readonly name = "BrokerPersistenceError";
    readonly code = "BROKER_PERSISTENCE";
    readonly retryable = true;
}
declare class ChecksumError extends PulsarError {
    readonly name = "ChecksumError";
    readonly code = "CHECKSUM";
    readonly retryable = false;
}
declare class ConnectError extends PulsarError {
    readonly name = "ConnectError";
    readonly code = "CONNECT";
    readonly retryable = true;
}
declare class ConsumerAssignError extends PulsarError {
    readonly name = "ConsumerAssignError";
    readonly code = "CONSUMER_ASSIGN";
    readonly retryable = false;
}
declare class ConsumerBusyError extends PulsarError {
    readonly name = "ConsumerBusyError";
    readonly code = "CONSUMER_BUSY";
    readonly retryable = false;
}
declare class ConsumerNotFoundError extends PulsarError {
    readonly name = "ConsumerNotFoundError";
    readonly code = "CONSUMER_NOT_FOUND";
    readonly retryable = true;
}
declare class CryptoError extends PulsarError {
    readonly name = "CryptoError";
    readonly code = "CRYPTO";
    readonly retryable = false;
}
declare class IncompatibleSchemaError extends PulsarError {
    readonly name = "IncompatibleSchemaError";
    readonly code = "INCOMPATIBLE_SCHEMA";
    readonly retryable = false;
    readonly schemaVersion: bigint | undefined;
    constructor(message: string, context?: PulsarErrorContext & {
        readonly schemaVersion?: bigint | undefined;
    });
}
declare class InvalidConfigurationError extends PulsarError {
    readonly name = "InvalidConfigurationError";
    readonly code = "INVALID_CONFIGURATION";
    readonly retryable = false;
    readonly problems: readonly OptionProblem[];
    constructor(subject: string, problems: readonly OptionProblem[]);
}
declare class InvalidMessageError extends PulsarError {
    readonly name = "InvalidMessageError";
    readonly code = "INVALID_MESSAGE";
    readonly retryable = false;
}
declare class InvalidServiceUrlError extends PulsarError {
    readonly name = "InvalidServiceUrlError";
    readonly code = "INVALID_SERVICE_URL";
    readonly retryable = false;
}
declare class InvalidTopicNameError extends PulsarError {
    readonly name = "InvalidTopicNameError";
    readonly code = "INVALID_TOPIC_NAME";
    readonly retryable = false;
}
declare class InvalidTransactionStatusError extends PulsarError {
    readonly name = "InvalidTransactionStatusError";
    readonly code = "TRANSACTION_INVALID_STATUS";
    readonly retryable = false;
}
declare class LookupError extends PulsarError {
    readonly name = "LookupError";
    readonly code = "LOOKUP";
    readonly retryable = true;
}
declare class MemoryBufferIsFullError extends PulsarError {
    readonly name = "MemoryBufferIsFullError";
    readonly code = "MEMORY_BUFFER_IS_FULL";
    readonly retryable = true;
}
declare class MessageTooBigError extends PulsarError {
    readonly name = "MessageTooBigError";
    readonly code = "MESSAGE_TOO_BIG";
    readonly retryable = false;
}
declare class NotAllowedError extends PulsarError {
    readonly name = "NotAllowedError";
    readonly code = "NOT_ALLOWED";
    readonly retryable = false;
}
declare class NotConnectedError extends PulsarError {
    readonly name = "NotConnectedError";
    readonly code = "NOT_CONNECTED";
    readonly retryable = true;
}
declare class NotSupportedError extends PulsarError {
    readonly name = "NotSupportedError";
    readonly code = "NOT_SUPPORTED";
    readonly retryable = false;
}
declare class ProducerBlockedQuotaExceededError extends PulsarError {
    readonly name = "ProducerBlockedQuotaExceededError";
    readonly code = "PRODUCER_BLOCKED_QUOTA_EXCEEDED";
    readonly retryable = true;
}
declare class ProducerBusyError extends PulsarError {
    readonly name = "ProducerBusyError";
    readonly code = "PRODUCER_BUSY";
    readonly retryable = false;
}
declare class ProducerFencedError extends PulsarError {
    readonly name = "ProducerFencedError";
    readonly code = "PRODUCER_FENCED";
    readonly retryable = false;
}
declare class ProducerQueueIsFullError extends PulsarError {
    readonly name = "ProducerQueueIsFullError";
    readonly code = "PRODUCER_QUEUE_IS_FULL";
    readonly retryable = true;
}
declare abstract class PulsarError extends Error {
    abstract readonly code: PulsarErrorCode;
    abstract readonly retryable: boolean;
    readonly serverError: string | undefined;
    readonly serverMessage?: string | undefined;
    readonly topic: string | undefined;
    readonly subscription?: string | undefined;
    readonly producerName: string | undefined;
    readonly consumerName: string | undefined;
    constructor(message: string, context?: PulsarErrorContext);
    static isPulsarError(value: unknown): value is PulsarError;
}
declare class SchemaSerializationError extends PulsarError {
    readonly name = "SchemaSerializationError";
    readonly code = "SCHEMA_SERIALIZATION";
    readonly retryable = false;
}
declare class SendManyError extends PulsarError {
    readonly name = "SendManyError";
    readonly code = "SEND_MANY";
    readonly retryable = false;
    readonly results: readonly PromiseSettledResult<MessageId>[];
    constructor(message: string, context: PulsarErrorContext & Pick<SendManyError, "results">);
}
declare class ServiceNotReadyError extends PulsarError {
    readonly name = "ServiceNotReadyError";
    readonly code = "SERVICE_NOT_READY";
    readonly retryable = true;
}
declare class SubscriptionNotFoundError extends PulsarError {
    readonly name = "SubscriptionNotFoundError";
    readonly code = "SUBSCRIPTION_NOT_FOUND";
    readonly retryable = false;
}
declare class TimeoutError extends PulsarError {
    readonly name = "TimeoutError";
    readonly code = "TIMEOUT";
    readonly retryable = true;
}
declare class TlsError extends PulsarError {
    readonly name = "TlsError";
    readonly code = "TLS";
    readonly retryable = false;
}
declare class TooManyRequestsError extends PulsarError {
    readonly name = "TooManyRequestsError";
    readonly code = "TOO_MANY_REQUESTS";
    readonly retryable = true;
}
declare class TopicNotFoundError extends PulsarError {
    readonly name = "TopicNotFoundError";
    readonly code = "TOPIC_NOT_FOUND";
    readonly retryable = false;
}
declare class TopicTerminatedError extends PulsarError {
    readonly name = "TopicTerminatedError";
    readonly code = "TOPIC_TERMINATED";
    readonly retryable = false;
}
declare class TransactionConflictError extends PulsarError {
    readonly name = "TransactionConflictError";
    readonly code = "TRANSACTION_CONFLICT";
    readonly retryable = false;
}
declare class TransactionCoordinatorNotFoundError extends PulsarError {
    readonly name = "TransactionCoordinatorNotFoundError";
    readonly code = "TRANSACTION_COORDINATOR_NOT_FOUND";
    readonly retryable = true;
}
declare class TransactionHasOperationFailedError extends PulsarError {
    readonly name = "TransactionHasOperationFailedError";
    readonly code = "TRANSACTION_HAS_OPERATION_FAILED";
    readonly retryable = false;
}
declare class TransactionNotFoundError extends PulsarError {
    readonly name = "TransactionNotFoundError";
    readonly code = "TRANSACTION_NOT_FOUND";
    readonly retryable = false;
}
declare class UnknownServerError extends PulsarError {
    readonly name = "UnknownServerError";
    readonly code = "UNKNOWN_SERVER_ERROR";
    readonly retryable = true;
}
declare class UnsupportedVersionError extends PulsarError {
    readonly name = "UnsupportedVersionError";
    readonly code = "UNSUPPORTED_VERSION";
    readonly retryable = false;
}
declare class AutoClusterFailover implements ServiceUrlProvider {
    #private;
    constructor(options: AutoClusterFailoverOptions, environment?: Partial<FailoverEnvironment>);
    get current(): ServiceInfo;
    start(client: ServiceUrlClient): void;
    close(): Promise<void>;
}
interface AutoClusterFailoverOptions {
    readonly primary: ServiceInfo;
    readonly secondary: readonly ServiceInfo[];
    readonly failoverDelayMs: number;
    readonly switchBackDelayMs: number;
    readonly checkIntervalMs?: number | undefined;
}
declare class ControlledClusterFailover implements ServiceUrlProvider {
    #private;
    constructor(options: ControlledClusterFailoverOptions, environment?: {
        readonly clock?: Clock$2;
    });
    get current(): ServiceInfo;
    start(client: ServiceUrlClient): void;
    close(): Promise<void>;
}
interface ControlledClusterFailoverOptions {
    readonly defaultService: ServiceInfo;
    readonly urlProvider: string;
    readonly urlProviderHeaders?: Readonly<Record<string, string>> | undefined;
    readonly urlProviderTls?: TlsOptions | undefined;
    readonly checkIntervalMs?: number | undefined;
    readonly readAnswer?: ((answer: unknown) => ServiceInfo) | undefined;
}
type GeoReplication = "standby" | "independent";
declare class DeadLetterError extends Error {
    readonly name: string;
    constructor(reason: string, options?: {
        readonly cause?: unknown;
    });
}
declare class RetryLaterError extends Error {
    readonly name: string;
    constructor(message: string, delayMs?: number, options?: {
        readonly cause?: unknown;
    });
}
interface BatchOptions {
    readonly maxMessages: number;
    readonly maxWaitMs?: number | undefined;
}
interface DeadLetterOptions {
    readonly topic?: string | undefined;
    readonly initialSubscriptionName?: string | undefined;
}
type RetryMode = "nack" | "retryTopic" | "inline";
interface RetryOptions {
    readonly mode?: RetryMode | undefined;
    readonly maxAttempts?: number | undefined;
    readonly minDelayMs?: number | undefined;
    readonly maxDelayMs?: number | undefined;
    readonly multiplier?: number | undefined;
    readonly onExhausted?: "retry" | "ack" | undefined;
}
interface CircuitBreakerOptions {
    readonly failureThreshold?: number | undefined;
    readonly minDelayMs?: number | undefined;
    readonly maxDelayMs?: number | undefined;
    readonly maxBlockedMs?: number | undefined;
}
interface ProtectionOptions {
    readonly circuitBreaker?: boolean | CircuitBreakerOptions | undefined;
    readonly maxCrashes?: number | false | undefined;
    readonly shareWork?: boolean | undefined;
}
interface Message<T> {
    readonly messageId: MessageId;
    readonly topic: string;
    readonly value: T | null;
    readonly data: Buffer;
    readonly isNull: boolean;
    readonly hasKey: boolean;
    readonly key: string | undefined;
    readonly keyBytes: Buffer | undefined;
    readonly orderingKey: Buffer | undefined;
    readonly properties: Readonly<Record<string, string>>;
    readonly publishTime: number;
    readonly eventTime: number | undefined;
    readonly sequenceId: bigint;
    readonly producerName: string;
    readonly redeliveryCount: number;
    readonly schemaVersion: Buffer | undefined;
    readonly brokerPublishTime: number | undefined;
    readonly index: bigint | undefined;
    readonly replicatedFrom: string | undefined;
    readonly encryptionContext: EncryptionContext | undefined;
}
declare function identityOf(message: Message<unknown>): string;
interface AcknowledgedDiagnostics {
    readonly topic: string;
    readonly subscription: string;
    readonly consumerName: string;
    readonly message: Message<unknown> | MessageId;
    readonly isCumulative: boolean;
}
interface ConnectionDiagnostics {
    readonly connectionId: number;
    readonly remote: string;
    readonly error?: Error;
}
interface HandlerDiagnostics {
    readonly serviceUrl?: string | undefined;
    readonly topic: string;
    readonly subscription: string;
    readonly handler: string | undefined;
    readonly messages?: readonly Message<unknown>[] | undefined;
    error?: unknown;
}
interface ListenerDiagnostics {
    readonly serviceUrl?: string | undefined;
    readonly topic: string;
    readonly subscription: string;
    readonly consumerName: string;
    readonly message: Message<unknown>;
    call: () => void | Promise<void>;
    error?: unknown;
}
interface LookupDiagnostics {
    readonly topic: string;
    broker?: string;
    error?: unknown;
}
type MessageOutcome = "handled" | "retried" | "deadLettered";
interface ReceiveDiagnostics {
    readonly serviceUrl?: string | undefined;
    readonly topic: string;
    readonly subscription: string;
    readonly consumerName: string;
    readonly isDurable: boolean;
    readonly isBatch: boolean;
    messages?: readonly Message<unknown>[];
    error?: unknown;
}
interface ReceivedDiagnostics {
    readonly topic: string;
    readonly subscription: string;
    readonly consumerName: string;
    readonly message: Message<unknown>;
}
interface SendDiagnostics {
    readonly serviceUrl?: string | undefined;
    readonly topic: string;
    readonly producerName: string;
    message: ProducerMessage<unknown>;
    messageId?: MessageId;
    error?: unknown;
    wasSent?: boolean;
}
interface SettledDiagnostics extends Pick<HandlerDiagnostics, "topic" | "subscription" | "serviceUrl"> {
    readonly message: Message<unknown>;
    readonly outcome: MessageOutcome;
}
interface AttachmentHealth {
    readonly topic: string;
    readonly name: string;
    readonly subscription: string | undefined;
    readonly isHealthy: boolean;
    readonly state: SessionStateName;
    readonly problem?: string | undefined;
}
interface CheckHealthOptions {
    readonly topics?: readonly string[] | undefined;
    readonly allowMissingTopics?: boolean | undefined;
    readonly countRefusals?: boolean | undefined;
    readonly timeoutMs?: number | undefined;
    readonly signal?: AbortSignal | undefined;
}
interface CheckReadinessOptions {
    readonly timeoutMs?: number | undefined;
    readonly signal?: AbortSignal | undefined;
}
interface HealthCheck {
    readonly isHealthy: boolean;
    readonly latencyMs: number;
    readonly error: PulsarError | undefined;
}
interface HealthReport {
    readonly isHealthy: boolean;
    readonly service: HealthCheck;
    readonly topics: readonly TopicHealth[];
    readonly attachments: readonly AttachmentHealth[];
}
interface ReadinessReport {
    readonly isReady: boolean;
    readonly problems: readonly string[];
    readonly clusterError: PulsarError | undefined;
}
interface TopicHealth extends HealthCheck {
    readonly topic: string;
    readonly broker: string | undefined;
}
interface CallOptions {
    readonly signal?: AbortSignal | undefined;
}
interface CloseClientOptions {
    readonly drain?: boolean | undefined;
    readonly timeoutMs?: number | undefined;
    readonly signal?: AbortSignal | undefined;
}
type Infer<Given> = [
    Given
] extends [
    unknown
] ? unknown : Given & Readonly<Given>;
type MessageBatcher<T> = (message: ProducerMessage<T>) => string;
type HashingScheme = "JavaStringHash" | "Murmur3_32Hash" | "BoostHash";
type MessageRouter<T> = (message: ProducerMessage<T>, topic: TopicMetadata) => number;
type MessageRoutingMode = "RoundRobinPartition" | "SinglePartition" | "CustomPartition";
interface TopicMetadata {
    readonly numPartitions: number;
}
interface BulkProducer<T> extends Producer<T> {
    sendMany<V = T>(messages: readonly (ProducerMessage<NoInfer<V>> & {
        readonly schema?: Schema$2<V>;
    })[], options: SendOptions | undefined, none: never): Promise<MessageId[]>;
    sendMany<V>(messages: readonly (ProducerMessage<V> & {
        readonly schema: Schema$2<V>;
    })[], options?: SendOptions): Promise<MessageId[]>;
    sendMany<V = never>(messages: readonly (ProducerMessage<V> & {
        readonly schema: Schema$2<V>;
    })[], options?: SendOptions): Promise<MessageId[]>;
    sendMany<V = T>(messages: readonly (ProducerMessage<V> & {
        readonly schema: Schema$2<V>;
    })[], options?: SendOptions): Promise<MessageId[]>;
    sendMany(messages: readonly ProducerMessage<T>[], options?: SendOptions): Promise<MessageId[]>;
}
interface CloseProducerOptions {
    readonly drain?: boolean | undefined;
    readonly signal?: AbortSignal | undefined;
}
interface Producer<T> extends AsyncDisposable {
    readonly topic: string;
    readonly name: string;
    readonly state: ProducerState;
    readonly lastSequenceId: bigint;
    statistics(): ProducerStatistics;
    send<V = T>(message: ProducerMessage<NoInfer<V>> & {
        readonly schema?: Schema$2<V>;
    }, options: SendOptions | undefined, none: never): Promise<MessageId>;
    send<V>(message: ProducerMessage<V> & {
        readonly schema: Schema$2<V>;
    }, options?: SendOptions): Promise<MessageId>;
    send<V = never>(message: ProducerMessage<V> & {
        readonly schema: Schema$2<V>;
    }, options?: SendOptions): Promise<MessageId>;
    send<V = T>(message: ProducerMessage<V> & {
        readonly schema: Schema$2<V>;
    }, options?: SendOptions): Promise<MessageId>;
    send(message: ProducerMessage<T>, options?: SendOptions): Promise<MessageId>;
    flush(options?: Pick<SendOptions, "signal">): Promise<void>;
    setEncryptionKeys(keyNames: readonly string[]): Promise<void>;
    close(options?: CloseProducerOptions): Promise<void>;
    on<K extends keyof ProducerEvents>(name: K, listener: Listener<ProducerEvents[K]>): () => void;
}
interface ProducerEvents {
    readonly stateChange: ProducerStateChange;
}
type ProducerState = SessionStateName;
interface ProducerStateChange {
    readonly state: ProducerState;
    readonly error?: PulsarError | undefined;
}
interface ProducerInterceptor<T> {
    beforeSend?(producer: Producer<T>, message: ProducerMessage<T>): ProducerMessage<T>;
    onSendAcknowledgement?(producer: Producer<T>, message: ProducerMessage<T>, messageId: MessageId | undefined, error: unknown): void;
    close?(): void;
}
type BatchingType = "Default" | "KeyBased";
type ProducerAccessModeName = "Shared" | "Exclusive" | "WaitForExclusive" | "ExclusiveWithFencing";
interface ProducerOptions<T = Uint8Array, Topic = string> {
    readonly topic: Topic;
    readonly name?: string | undefined;
    readonly schema?: Schema<T> | undefined;
    readonly sendTimeoutMs?: number | undefined;
    readonly batchingEnabled?: boolean | undefined;
    readonly batchingType?: BatchingType | undefined;
    readonly batcher?: MessageBatcher<T> | undefined;
    readonly batchingMaxMessages?: number | undefined;
    readonly batchingMaxBytes?: number | undefined;
    readonly batchingMaxPublishDelayMs?: number | undefined;
    readonly maxPendingMessages?: number | undefined;
    readonly blockIfQueueFull?: boolean | undefined;
    readonly compressionType?: CompressionType | undefined;
    readonly compressionLevel?: number | undefined;
    readonly chunkingEnabled?: boolean | undefined;
    readonly chunkMaxMessageSizeBytes?: number | undefined;
    readonly encryptionKeys?: readonly string[] | undefined;
    readonly cryptoKeyReader?: CryptoKeyReader | undefined;
    readonly cryptoFailureAction?: ProducerCryptoFailureAction | undefined;
    readonly initialSequenceId?: bigint | number | undefined;
    readonly properties?: Readonly<Record<string, string>> | undefined;
    readonly accessMode?: ProducerAccessModeName | undefined;
    readonly interceptors?: readonly ProducerInterceptor<T>[] | undefined;
    readonly initialSubscriptionName?: string | undefined;
    readonly messageRoutingMode?: MessageRoutingMode | undefined;
    readonly messageRouter?: MessageRouter<T> | undefined;
    readonly hashingScheme?: HashingScheme | undefined;
    readonly batchingPartitionSwitchFrequencyByPublishDelay?: number | undefined;
    readonly maxPendingMessagesAcrossPartitions?: number | undefined;
    readonly lazyStartPartitionedProducers?: boolean | undefined;
    readonly autoUpdatePartitions?: boolean | undefined;
    readonly autoUpdatePartitionsIntervalMs?: number | undefined;
}
interface ProducerMessage<T> {
    readonly value: T | null;
    readonly schema?: Schema$2<T> | undefined;
    readonly key?: string | Uint8Array | undefined;
    readonly orderingKey?: Uint8Array | undefined;
    readonly properties?: Readonly<Record<string, string>> | undefined;
    readonly idempotencyKey?: string | undefined;
    readonly messageIdentity?: string | undefined;
    readonly eventTime?: number | Date | undefined;
    readonly sequenceId?: bigint | number | undefined;
    readonly deliverAt?: number | Date | undefined;
    readonly deliverAfterMs?: number | undefined;
    readonly replicationClusters?: readonly string[] | undefined;
    readonly disableReplication?: boolean | undefined;
    readonly encryptionContext?: ValueEncryption | undefined;
}
interface SendOptions {
    readonly transaction?: Transaction | undefined;
    readonly signal?: AbortSignal | undefined;
    readonly copy?: boolean | undefined;
}
interface Metric {
    readonly name: string;
    readonly help: string;
    readonly type: "counter" | "gauge" | "summary" | "histogram";
    readonly samples: readonly MetricSample[];
}
type MetricLabels = Readonly<Record<string, string | undefined>>;
interface MetricSample {
    readonly suffix?: "_bucket" | "_sum" | "_count" | undefined;
    readonly labels: MetricLabels;
    readonly value: number;
}
interface MetricSource {
    metrics(): readonly Metric[];
}
declare class PrometheusMetrics {
    #private;
    readonly contentType: string;
    constructor(...sources: readonly (MeasuredClient | MetricSource)[]);
    text(): string;
}
interface Checkpoint {
    readonly topic: string;
    readonly segments: Readonly<Record<string, string>>;
}
interface Reader<T> extends AsyncIterable<Message<T>>, AsyncDisposable {
    readonly topic: string;
    readonly topics: ReadonlyMap<string, ReaderState>;
    readonly name: string;
    readonly state: ReaderState;
    readonly hasReachedEndOfTopic: boolean;
    readonly queuedMessages: number;
    readNext(options?: ReceiveOptions): Promise<Message<T>>;
    hasMessageAvailable(call?: CallOptions): Promise<boolean>;
    statistics(): ConsumerStatistics;
    messages(options?: {
        readonly signal?: AbortSignal | undefined;
    }): AsyncIterableIterator<Message<T>>;
    seek(target: SeekTarget | SeekFunction, call?: CallOptions): Promise<void>;
    getLastMessageId(call?: CallOptions): Promise<MessageId>;
    getLastMessageIds(call?: CallOptions): Promise<readonly MessageId[]>;
    checkpoint?(): Checkpoint;
    close(call?: CallOptions): Promise<void>;
    on<K extends keyof ReaderEvents>(name: K, listener: Listener<ReaderEvents[K]>): () => void;
}
type ReaderEvents = Omit<ConsumerEvents, "activeConsumerChange">;
type ReaderState = ConsumerState;
type ReaderListener<T> = (message: Message<T>, reader: Reader<T>) => void | Promise<void>;
interface MultiTopicsReaderOptions<T = Uint8Array, Topic = string> extends ReaderSettings<T> {
    readonly topics: readonly Topic[];
    readonly topic?: undefined;
}
type ReaderOptions<T = Uint8Array, Topic = string> = TopicReaderOptions<T, Topic> | MultiTopicsReaderOptions<T, Topic>;
interface ReaderSettings<T = Uint8Array> extends MessageLimits {
    readonly startMessageId?: ReaderStartId | ReaderStartFunction | undefined;
    readonly startMessageIdInclusive?: boolean | undefined;
    readonly startTimestamp?: number | undefined;
    readonly startMessageFromRollbackDurationMs?: number | undefined;
    readonly startCheckpoint?: Checkpoint | undefined;
    readonly readerName?: string | undefined;
    readonly subscriptionName?: string | undefined;
    readonly subscriptionRolePrefix?: string | undefined;
    readonly receiverQueueSize?: number | undefined;
    readonly receiverQueueSizeBytes?: number | undefined;
    readonly autoUpdatePartitions?: boolean | undefined;
    readonly autoUpdatePartitionsIntervalMs?: number | undefined;
    readonly schema?: Schema<T> | undefined;
    readonly readerListener?: ReaderListener<T> | undefined;
    readonly skipListener?: Listener<SkippedEntry> | undefined;
    readonly readCompacted?: boolean | undefined;
    readonly keyHashRanges?: readonly StickyHashRange[] | undefined;
    readonly properties?: Readonly<Record<string, string>> | undefined;
    readonly cryptoKeyReader?: CryptoKeyReader | undefined;
    readonly cryptoFailureAction?: ConsumerCryptoFailureAction | undefined;
    readonly forceTopicCreation?: boolean | undefined;
}
interface TopicReaderOptions<T = Uint8Array, Topic = string> extends ReaderSettings<T> {
    readonly topic: Topic;
    readonly topics?: undefined;
}
type ReaderStartFunction = (topic: string) => ReaderStartId;
type ReaderStartId = MessageId | "earliest" | "latest";
interface SkippedEntry {
    readonly messageId: MessageId;
    readonly reason: "unreadable" | "incomplete";
}
interface TableChange<T> {
    readonly key: string;
    readonly value: T | null;
}
interface TableView<T> extends ReadonlyMap<string, T>, AsyncDisposable {
    readonly topic: string;
    readonly name: string;
    readonly state: ReaderState;
    listen(action: (change: TableChange<T>) => unknown): () => void;
    forEachAndListen(action: (change: TableChange<T>) => unknown): () => void;
    changes(options?: {
        readonly signal?: AbortSignal | undefined;
    }): AsyncIterableIterator<TableChange<T>>;
    refresh(options?: {
        readonly signal?: AbortSignal | undefined;
    }): Promise<void>;
    statistics(): ConsumerStatistics;
    close(): Promise<void>;
    on<K extends keyof TableViewEvents>(name: K, listener: Listener<TableViewEvents[K]>): () => void;
}
interface TableViewEvents extends Pick<ReaderEvents, "stateChange" | "historyChange"> {
    readonly unreadableMessage: UnreadableTableMessage;
}
interface UnreadableTableMessage {
    readonly key: string | undefined;
    readonly messageId: MessageId;
    readonly error: PulsarError;
}
interface TableViewOptions<T = Uint8Array, Topic = string> extends Omit<TopicReaderOptions<T, Topic>, keyof typeof FIXED_OPTIONS> {
    readonly unreadableMessageListener?: Listener<UnreadableTableMessage> | undefined;
}
interface GenericRecord {
    readonly schema: SchemaInfo;
    readonly value: unknown;
    readonly fields: readonly string[];
    get(field: string): unknown;
}
type AvroDefinition = string | readonly AvroDefinition[] | AvroTypeDefinition;
type AvroInput<D> = ValueOf$2<D, InputScalars>;
type AvroJsonValue<D> = ValueOf$2<D, JsonScalars>;
interface AvroTypeDefinition {
    readonly type: AvroDefinition;
    readonly [attribute: string]: unknown;
}
type AvroValue<D> = ValueOf$2<D, BinaryScalars>;
interface AvroSchemaOptions<D extends AvroDefinition = AvroDefinition> {
    readonly definition: D;
    readonly properties?: Readonly<Record<string, string>> | undefined;
}
interface LoadableSchema<T> extends Schema<T> {
    load(): Promise<unknown>;
}
interface JsonSchemaOptions {
    readonly definition?: AvroDefinition | false | undefined;
    readonly validator?: StandardValidator | undefined;
    readonly maxValidationBytes?: number | undefined;
    readonly validate?: boolean | undefined;
    readonly bigints?: boolean | undefined;
}
interface KeyValue<K, V> {
    readonly key: K | null;
    readonly value: V | null;
}
interface ProtobufCodec<T> {
    encode(message: T): Uint8Array | {
        finish(): Uint8Array;
    };
    decode(data: Uint8Array): T;
}
interface ProtobufNativeOptions {
    readonly fileDescriptorSet: Uint8Array;
    readonly messageType: string;
}
interface ProtobufOptions {
    readonly definition: AvroDefinition;
}
interface BuiltInSchemas {
    readonly bytes: Schema<Uint8Array>;
    readonly string: Schema<string>;
    readonly boolean: Schema<boolean>;
    readonly int8: Schema<number>;
    readonly int16: Schema<number>;
    readonly int32: Schema<number>;
    readonly int64: Schema<bigint> & SchemaInput<bigint | number>;
    readonly float: Schema<number>;
    readonly double: Schema<number>;
    readonly date: Schema<Date>;
    readonly time: Schema<Date>;
    readonly timestamp: Schema<Date>;
    readonly instant: Schema<bigint>;
    readonly localDate: Schema<string>;
    readonly localTime: Schema<string>;
    readonly localDateTime: Schema<string>;
    json<V extends StandardValidator>(options: JsonSchemaOptions & {
        readonly validator: V & Repeatable<V>;
    }): Schema<OutputOf<V>>;
    json<const D extends AvroTypeDefinition>(options: {
        readonly definition: D;
        readonly validator?: undefined;
        readonly bigints?: boolean | undefined;
        readonly validate?: boolean | undefined;
    }): Schema<AvroJsonValue<D>>;
    json<T = unknown>(): Schema<T>;
    json<T>(options: JsonSchemaOptions & {
        readonly validator?: undefined;
    }): Schema<T>;
    avro<const D extends AvroTypeDefinition>(definition: D): LoadableSchema<AvroValue<D>> & SchemaInput<AvroInput<D>>;
    avro<const D extends AvroTypeDefinition>(options: AvroSchemaOptions<D>): LoadableSchema<AvroValue<D>> & SchemaInput<AvroInput<D>>;
    avro<T>(options: AvroSchemaOptions): LoadableSchema<T>;
    avro<T>(definition: AvroDefinition): LoadableSchema<T>;
    protobuf<T>(codec: ProtobufCodec<T>, options: ProtobufOptions): Schema<T>;
    protobufNative<T>(codec: ProtobufCodec<T>, options: ProtobufNativeOptions): Schema<T>;
    keyValue<K, V>(key: Schema<K>, value: Schema<V>, encodingType?: KeyValueEncodingType): Schema<KeyValue<K, V>>;
    readonly autoConsume: Schema<GenericRecord>;
    readonly autoProduceBytes: Schema<Uint8Array>;
}
type Schema<T> = Schema$2<T>;
declare const Schema: BuiltInSchemas;
interface SchemaInput<Input> {
    "~input"?(value: Input): void;
}
interface Authentication {
    readonly methodName: string;
    getAuthData(request: AuthenticationRequest): Uint8Array | Promise<Uint8Array>;
    getHttpHeaders?(request: AuthenticationRequest): Readonly<Record<string, string>> | Promise<Readonly<Record<string, string>>>;
    getTlsIdentity?(): TlsIdentity | Promise<TlsIdentity>;
    onRefused?(request: AuthenticationRequest): void;
}
interface AuthenticationRequest {
    readonly host: string;
    readonly challenge: Uint8Array | undefined;
    readonly connection: object;
    readonly ca?: TlsOptions["ca"];
    readonly signal: AbortSignal;
}
declare class BasicAuthentication implements Authentication {
    #private;
    readonly methodName = "basic";
    constructor(options: BasicAuthenticationOptions);
    getAuthData(): Promise<Uint8Array>;
    getHttpHeaders(): Promise<Readonly<Record<string, string>>>;
}
interface BasicAuthenticationOptions {
    readonly userId: string;
    readonly password: string | (() => string | Promise<string>);
}
declare function createAuthentication(plugin: string, params: string | object): Authentication;
declare class OAuth2Authentication implements Authentication {
    #private;
    readonly methodName = "token";
    constructor(options: OAuth2AuthenticationOptions, environment?: {
        readonly clock?: Clock$2;
    });
    getAuthData(request: AuthenticationRequest): Promise<Uint8Array>;
    getHttpHeaders(request: AuthenticationRequest): Promise<Readonly<Record<string, string>>>;
    onRefused(request: AuthenticationRequest): void;
}
interface OAuth2AuthenticationOptions {
    readonly type?: "client_credentials" | undefined;
    readonly issuerUrl?: string | undefined;
    readonly privateKey?: string | URL | undefined;
    readonly clientId?: string | undefined;
    readonly clientSecret?: string | undefined;
    readonly tokenEndpointAuthMethod?: "client_secret_post" | "client_secret_basic" | "tls_client_auth" | undefined;
    readonly wellKnownMetadataPath?: string | undefined;
    readonly audience?: string | undefined;
    readonly scope?: string | undefined;
    readonly tls?: Omit<TlsOptions, "hostnameVerification" | "allowInsecureConnection"> | undefined;
    readonly trustClientCa?: boolean | undefined;
    readonly connectTimeoutMs?: number | undefined;
    readonly readTimeoutMs?: number | undefined;
}
declare class TlsAuthentication implements Authentication {
    #private;
    readonly methodName = "tls";
    constructor(identity: TlsIdentity);
    getAuthData(): Uint8Array;
    getTlsIdentity(): TlsIdentity;
}
type TokenSource = string | {
    readonly file: string | URL;
} | ((request: AuthenticationRequest) => string | Promise<string>);
declare class TokenAuthentication implements Authentication {
    #private;
    readonly methodName = "token";
    constructor(token: TokenSource);
    getAuthData(request: AuthenticationRequest): Promise<Uint8Array>;
    getHttpHeaders(request: AuthenticationRequest): Promise<Readonly<Record<string, string>>>;
}
interface CryptoKeyReader {
    getPublicKey(keyName: string, metadata: Readonly<Record<string, string>>): EncryptionKeyResult;
    getPrivateKey(keyName: string, metadata: Readonly<Record<string, string>>): EncryptionKeyResult;
}
type EncryptionKeyAnswer = EncryptionKeyResult;
interface EncryptionKeyInfo {
    readonly key: string | Uint8Array;
    readonly metadata?: Readonly<Record<string, string>> | undefined;
}
type EncryptionKeyResult = EncryptionKeyInfo | undefined | Promise<EncryptionKeyInfo | undefined>;
type ValueEncryption = Pick<EncryptionContext, "keys" | "param"> & Partial<Pick<EncryptionContext, "algorithm" | "compressionType" | "uncompressedMessageSize" | "batchSize">>;
interface EncryptedDataKey {
    readonly value: Buffer;
    readonly metadata: Readonly<Record<string, string>>;
}
interface EncryptionContext {
    readonly keys: ReadonlyMap<string, EncryptedDataKey>;
    readonly param: Buffer;
    readonly algorithm: string | undefined;
    readonly compressionType: CompressionType | undefined;
    readonly uncompressedMessageSize: number;
    readonly batchSize: number | undefined;
    readonly isDecryptionFailed: boolean;
}
type ConsumerCryptoFailureAction = "FAIL" | "DISCARD" | "CONSUME";
declare class FileCryptoKeyReader implements CryptoKeyReader {
    #private;
    constructor(paths: KeyCollection<string | URL>);
    getPublicKey(keyName: string): Promise<EncryptionKeyInfo | undefined>;
    getPrivateKey(keyName: string): Promise<EncryptionKeyInfo | undefined>;
}
interface KeyCollection<K> {
    readonly publicKeys?: Readonly<Record<string, K>> | undefined;
    readonly privateKeys?: Readonly<Record<string, K>> | undefined;
    readonly defaultPublicKey?: K | undefined;
    readonly defaultPrivateKey?: K | undefined;
}
declare class MemoryCryptoKeyReader implements CryptoKeyReader {
    #private;
    constructor(keys: KeyCollection<string | Uint8Array>);
    getPublicKey(keyName: string): EncryptionKeyInfo | undefined;
    getPrivateKey(keyName: string): EncryptionKeyInfo | undefined;
}
type ProducerCryptoFailureAction = "FAIL" | "SEND";
type Pem$2 = string | Uint8Array | URL;
type PemSource = Pem$2 | (() => Pem$2 | Promise<Pem$2>);
interface TlsIdentity {
    readonly cert: PemSource;
    readonly key: PemSource;
    readonly passphrase?: string | undefined;
}
interface TlsOptions {
    readonly ca?: PemSource | readonly PemSource[] | undefined;
    readonly cert?: PemSource | undefined;
    readonly key?: PemSource | undefined;
    readonly passphrase?: string | undefined;
    readonly minVersion?: SecureVersion | undefined;
    readonly maxVersion?: SecureVersion | undefined;
    readonly ciphers?: string | undefined;
    readonly secureContext?: SecureContext | undefined;
    readonly servername?: string | undefined;
    readonly hostnameVerification?: boolean | undefined;
    readonly allowInsecureConnection?: boolean | undefined;
}
interface ConsumerStatistics {
    readonly numMsgsReceived: number;
    readonly numBytesReceived: number;
    readonly numReceiveFailed: number;
    readonly numAcksSent: number;
    readonly numAcksFailed: number;
    readonly numRedeliveriesRequested: number;
    readonly rateMsgsReceived: number;
    readonly rateBytesReceived: number;
    readonly totalMsgsReceived: number;
    readonly totalBytesReceived: number;
    readonly totalReceiveFailed: number;
    readonly totalAcksSent: number;
    readonly totalAcksFailed: number;
    readonly totalRedeliveriesRequested: number;
    readonly msgNumInReceiverQueue: number;
    readonly partitions: ReadonlyMap<string, ConsumerStatistics>;
}
interface LatencyPercentiles {
    readonly p50: number;
    readonly p75: number;
    readonly p95: number;
    readonly p99: number;
    readonly p999: number;
    readonly max: number;
}
interface ProducerStatistics {
    readonly numMsgsSent: number;
    readonly numBytesSent: number;
    readonly numSendFailed: number;
    readonly numAcksReceived: number;
    readonly sendMsgsRate: number;
    readonly sendBytesRate: number;
    readonly sendLatencyMs: LatencyPercentiles;
    readonly totalMsgsSent: number;
    readonly totalBytesSent: number;
    readonly totalSendFailed: number;
    readonly totalAcksReceived: number;
    readonly pendingQueueSize: number;
    readonly pendingQueueBytes: number;
    readonly waitingMessages: number;
    readonly partitions: ReadonlyMap<string, ProducerStatistics>;
}
interface Transaction extends AsyncDisposable {
    readonly id: TransactionId;
    readonly state: TransactionState;
    commit(): Promise<void>;
    abort(): Promise<void>;
}
interface TransactionOptions {
    readonly timeoutMs?: number | undefined;
    readonly scalable?: boolean | undefined;
}
type TransactionState = "OPEN" | "COMMITTING" | "ABORTING" | "COMMITTED" | "ABORTED" | "ERROR" | "TIME_OUT";
declare class TransactionId {
    readonly mostSigBits: bigint;
    readonly leastSigBits: bigint;
    constructor({ txnidMostBits, txnidLeastBits }: TxnIdBits);
    toString(): string;
}
interface Worker extends AsyncDisposable {
    readonly subscription: string;
    readonly state: ConsumerState;
    readonly isPaused: boolean;
    pause(): void;
    resume(): void;
    statistics(): ConsumerStatistics;
    close(options?: CloseClientOptions): Promise<void>;
    on<K extends keyof WorkerEvents>(name: K, listener: Listener<WorkerEvents[K]>): () => void;
}
interface WorkerBatchContext<T> extends Omit<WorkerContext<T>, "message" | "id"> {
    readonly messages: readonly Message<T>[];
    readonly ids: readonly string[];
}
interface WorkerContext<T> {
    readonly message: Message<T>;
    readonly id: string;
    readonly attempt: number;
    readonly signal: AbortSignal;
}
interface WorkerEvents {
    readonly failed: WorkerFailure & {
        readonly error: unknown;
        readonly attempt: number;
    };
    readonly deadLetter: WorkerFailure & {
        readonly deadLetterTopic: string;
    };
    readonly stateChange: ConsumerStateChange;
}
interface WorkerFailure {
    readonly topic: string;
    readonly messageId: MessageId;
    readonly reason: string;
}
type BatchWorkerOptions<T = Uint8Array, V = T, Topic = string> = WorkerSettings<T, Topic> & {
    readonly handler: (values: V[], context: WorkerBatchContext<T>) => unknown;
    readonly batch: BatchOptions;
};
type WorkerOptions<T = Uint8Array, V = T, Topic = string> = WorkerSettings<T, Topic> & {
    readonly handler: (value: V, context: WorkerContext<T>) => unknown;
    readonly batch?: undefined;
};
interface WorkerSettings<T = Uint8Array, Topic = string> extends ProtectionOptions, Pick<PatternConsumerOptions, "regexSubscriptionMode" | "patternAutoDiscoveryPeriodMs"> {
    readonly topic?: Topic | undefined;
    readonly topics?: readonly Topic[] | undefined;
    readonly topicsPattern?: RegExp | string | undefined;
    readonly subscription: string;
    readonly schema?: Schema<T> | undefined;
    readonly allowNull?: boolean | undefined;
    readonly concurrency?: number | undefined;
    readonly ordering?: "none" | "key" | "topic" | undefined;
    readonly retry?: RetryOptions | undefined;
    readonly deadLetter?: DeadLetterOptions | false | undefined;
    readonly nonRetriable?: readonly ErrorClass[] | undefined;
    readonly handlerTimeoutMs?: number | undefined;
    readonly maxMessagesPerSecond?: number | undefined;
    readonly subscriptionInitialPosition?: SubscriptionInitialPosition | undefined;
    readonly subscriptionType?: SubscriptionType$2 | undefined;
    readonly consumer?: Omit<ConsumerSettings<T>, ManagedOption> | undefined;
}
interface PulsarInstrumentationConfig {
    enabled?: boolean;
}
declare class PulsarInstrumentation {
    #private;
    readonly instrumentationName: string;
    readonly instrumentationVersion: string;
    constructor(config?: PulsarInstrumentationConfig);
    enable(): void;
    disable(): void;
    setTracerProvider(provider: TracerProvider): void;
    setMeterProvider(provider: MeterProvider): void;
    setConfig(config: PulsarInstrumentationConfig): void;
    getConfig(): PulsarInstrumentationConfig;
    process<R>(message: Message<unknown>, action: () => R): R;
}
interface Caller extends AsyncDisposable {
    requestFrom<Input, Reply>(request: RequestDefinition<unknown, Input, Reply>, value: NoInfer<Input>, options?: RequestCallOptions): Promise<Reply>;
    streamFrom<Input, Reply>(request: RequestDefinition<unknown, Input, Reply>, value: NoInfer<Input>, options?: RequestCallOptions): AsyncIterableIterator<Reply>;
    close(): Promise<void>;
}
declare function createCaller(options: CallerOptions): Caller;
interface CallerOptions {
    readonly client: PulsarClient;
    readonly replyTopic?: string | undefined;
    readonly replySubscription?: string | undefined;
    readonly checkRoutes?: readonly RequestDefinition[] | undefined;
    readonly requestTimeoutMs?: number | undefined;
    readonly storeRequests?: boolean | undefined;
    readonly producer?: Omit<ProducerOptions<unknown>, "topic" | "schema"> | undefined;
}
interface RequestCallOptions extends CallOptions {
    readonly requestTimeoutMs?: number | undefined;
    readonly key?: string | undefined;
    readonly properties?: Readonly<Record<string, string>> | undefined;
}
declare class RequestFailedError extends PulsarError {
    readonly name = "RequestFailedError";
    readonly code = "REQUEST_FAILED";
    readonly retryable = false;
    readonly details: unknown;
    constructor(topic: string, failure: unknown);
}
interface GatewaySessions {
    readonly actions?: readonly GrantAction[] | undefined;
    readonly subscriptions?: readonly string[] | undefined;
}
declare function gatewayTopics<Options extends {
    readonly allowTopics?: readonly (string | TopicDefinition)[] | undefined;
}>(options: Options, sessions?: GatewaySessions): TopicDeclaration[];
type MessageOptions = Omit<ProducerMessage<Uint8Array>, "value" | "schema" | "encryptionContext">;
interface PublishCallOptions {
    readonly timeoutMs?: number | undefined;
}
interface PublishResult {
    readonly messageId: string;
    readonly topic: string;
    readonly sequenceId?: string;
    readonly duplicate?: true;
}
type RouteProducerOptions = Omit<ProducerOptions<unknown>, "topic" | "schema" | "name" | "blockIfQueueFull">;
interface CreateSse {
    <Value = never, Name extends string = AnyName>(options: SseOptions<TopicOption<Name, Value>, StreamMessage<Name, Value>> & InMocks<Name, SseOptions>): RequestHandler;
    readonly shared: <Value = never, Name extends string = AnyName>(options: SharedSseOptions<TopicOption<Name, Value>, StreamMessage<Name, Value>, SnapshotValue<Value>> & InMocks<Name, SharedSseOptions>) => RequestHandler;
}
interface ExpressPulsar extends AsyncDisposable {
    readonly client: PulsarClient;
    middleware(): RequestHandler;
    publish<Name extends string = AnyName, Given = unknown>(options: PublishOptions<TopicOption<Name, unknown>, BodyResult<Given>> & Infer<Given>): RequestHandler;
    readonly sse: CreateSse;
    pull<Name extends string = AnyName>(options: PullOptions<TopicOption<Name, unknown>>): RequestHandler;
    websocket(options?: WebSocketOptions): ExpressGateway;
    liveness(): RequestHandler;
    readiness(options?: ReadinessOptions): RequestHandler;
    errorHandler(): ErrorRequestHandler;
    gracefulShutdown(server: HttpServer, options?: GracefulShutdownOptions): () => Promise<void>;
    close(options?: {
        readonly timeoutMs?: number | undefined;
    }): Promise<void>;
}
interface ExpressPulsarOptions {
    readonly serviceUrl?: string | undefined;
    readonly clientOptions?: ClientSettings | undefined;
    readonly client?: PulsarClient | undefined;
    readonly producer?: RouteProducerOptions | undefined;
    readonly maxTopics?: number | undefined;
    readonly maxPendingRequestBytes?: number | undefined;
    readonly connectTimeoutMs?: number | undefined;
    readonly attachTimeoutMs?: number | undefined;
    readonly callbackTimeoutMs?: number | undefined;
    readonly logger?: Logger | undefined;
}
declare function createPulsar(options: ExpressPulsarOptions): ExpressPulsar;
interface Readiness {
    readonly status: "ready" | "not ready";
    readonly phase: LifecyclePhase;
    readonly connections: number;
    readonly producers: Readonly<Record<string, Producer<Uint8Array>["state"]>>;
    readonly problems?: readonly string[] | undefined;
}
interface ReadinessOptions {
    readonly checkRoutes?: boolean | undefined;
    readonly showTopics?: boolean | ((request: Request$2) => boolean | Promise<boolean>) | undefined;
}
type Decision = boolean | Denial;
interface Denial {
    readonly status: 401 | 403;
    readonly reason: string;
}
interface HttpProblemOptions {
    readonly headers?: Readonly<Record<string, string>> | undefined;
    readonly members?: Readonly<Record<string, unknown>> | undefined;
    readonly cause?: unknown;
}
declare class HttpProblem extends Error {
    readonly name = "HttpProblem";
    readonly status: number;
    readonly statusCode: number;
    readonly code: string;
    readonly expose = true;
    readonly headers: Readonly<Record<string, string>>;
    readonly members: Readonly<Record<string, unknown>>;
    constructor(status: number, code: string, detail: string, options?: HttpProblemOptions);
    static isHttpProblem(value: unknown): value is HttpProblem;
}
type BodyResult<Options> = UnlessGeneric<[
    Options
] extends [
    infer Known
] ? Refusal$2<BodyProblem<Known>> : never, unknown>;
interface HmacOptions {
    readonly header: string;
    readonly secret: string | Uint8Array | readonly (string | Uint8Array)[];
    readonly algorithm?: string | undefined;
    readonly prefix?: string | undefined;
    readonly encoding?: "hex" | "base64" | undefined;
}
declare function hmac(options: HmacOptions): (request: Request$2, rawBody: Buffer) => boolean;
interface IdempotencyOptions {
    readonly header?: string | undefined;
    readonly match?: "request" | undefined;
    readonly scope?: ((request: Request$2) => string | undefined | Promise<string | undefined>) | undefined;
    readonly store?: IdempotencyStore | undefined;
    readonly ttlMs?: number | undefined;
    readonly leaseMs?: number | undefined;
}
interface IdempotencyRecord {
    readonly fingerprint: string;
    readonly result?: PublishResult | undefined;
}
interface IdempotencyStore {
    add(key: string, record: IdempotencyRecord, ttlMs: number): Promise<IdempotencyRecord | undefined>;
    set(key: string, record: IdempotencyRecord, ttlMs: number): Promise<void>;
    delete(key: string): Promise<void>;
}
declare function losslessJson(): RequestHandler;
type FromRequest<T> = (request: Request$2) => T | Promise<T>;
interface PublishOptions<Topic = string, Body = unknown> {
    readonly topic: Topic | FromRequest<Topic>;
    readonly allowTopics?: readonly Topic[] | undefined;
    readonly allowScalableTopics?: boolean | undefined;
    readonly authorize?: ((request: Request$2, topic: string) => Decision | Promise<Decision>) | undefined;
    readonly verify?: ((request: Request$2, rawBody: Buffer) => boolean | Promise<boolean>) | undefined;
    readonly body?: "json" | "raw" | FromRequest<Body> | undefined;
    readonly validate?: Validator | undefined;
    readonly schema?: Schema<unknown> | undefined;
    readonly invalidStatus?: 400 | 422 | undefined;
    readonly key?: FromRequest<string | undefined> | undefined;
    readonly properties?: FromRequest<Readonly<Record<string, string>>> | undefined;
    readonly eventTime?: FromRequest<Date | number | undefined> | undefined;
    readonly deliverAfterMs?: FromRequest<number | undefined> | undefined;
    readonly sequenceId?: FromRequest<bigint | number | undefined> | undefined;
    readonly producerName?: string | undefined;
    readonly batchingEnabled?: boolean | undefined;
    readonly propagate?: readonly string[] | undefined;
    readonly maxBytes?: number | undefined;
    readonly wait?: "receipt" | "none" | undefined;
    readonly status?: 200 | 202 | undefined;
    readonly timeoutMs?: number | undefined;
    readonly idempotency?: IdempotencyOptions | undefined;
    readonly location?: ((result: PublishResult, request: Request$2) => string) | undefined;
    readonly respond?: ((request: Request$2, response: Response$2, result: PublishResult) => void) | undefined;
    readonly onError?: ((error: unknown, request: Request$2) => void) | undefined;
}
type Validate = (value: unknown) => ValidationResult | Promise<ValidationResult>;
interface ValidationIssue {
    readonly message: string;
    readonly path?: readonly (PropertyKey | {
        readonly key: PropertyKey;
    })[] | undefined;
}
type ValidationResult = {
    readonly value: unknown;
    readonly issues?: undefined;
} | {
    readonly issues: readonly ValidationIssue[];
};
type Validator = Validate | {
    readonly "~standard": {
        readonly validate: Validate;
    };
};
interface PullOptions<Topic = string> {
    readonly allow: readonly PullSubscription<Topic>[];
    readonly authorize?: ((request: Request$2, subscription: PullSubscription) => Decision | Promise<Decision>) | undefined;
    readonly ackDeadlineMs?: number | undefined;
    readonly maxWaitMs?: number | undefined;
    readonly maxUnacknowledged?: number | undefined;
    readonly idleMs?: number | undefined;
}
interface PullSubscription<Topic = string> {
    readonly topic: Topic;
    readonly subscription: string;
    readonly subscriptionInitialPosition?: SubscriptionInitialPosition | undefined;
}
interface RequestPulsar {
    readonly client: PulsarClient;
    publish<Input = unknown, Name extends string = AnyName>(topic: TopicOption<Name, unknown, Input>, value: NoInfer<Input> | null, message?: MessageOptions, options?: PublishCallOptions): Promise<PublishResult>;
    producer<Shared = unknown, Input = Uint8Array, Name extends string = AnyName, Created = BulkProducer<Input>>(topic: TopicOption<Name, unknown, Input>): Promise<NoInfer<Shared & Created> & Producer<Input>>;
    producer<_Shared = unknown, Input = Uint8Array, Name extends string = AnyName, _Created = BulkProducer<Input>>(topic: TopicOption<Name, unknown, Input>): Promise<Producer<Uint8Array>>;
    reader<T = Uint8Array, Name extends string = AnyName>(options: ReaderOptions<T, TopicOption<Name, T>>): Promise<Reader<T>>;
}
declare function publishTopics(options: PublishOptions<string | TopicDefinition, unknown>): TopicDeclaration[];
declare function pullTopics(options: PullOptions<string | TopicDefinition>): TopicDeclaration[];
declare function sseTopics(options: SharedSseOptions<string | TopicDefinition, never, unknown>): TopicDeclaration[];
interface GracefulShutdownOptions {
    readonly signals?: readonly NodeJS.Signals[] | undefined;
    readonly timeoutMs?: number | undefined;
    readonly lameDuckMs?: number | undefined;
}
type HttpServer = Server | Http2Server | Http2SecureServer;
interface SharedSseOptions<Topic = string, Received = Message<Uint8Array>, Value = any> extends SseOptions<Topic, Received> {
    readonly maxHistoryMessages?: number | undefined;
    readonly maxHistoryBytes?: number | undefined;
    readonly channels?: SseChannels<Received> | undefined;
    readonly snapshot?: ((request: Request$2, channels: readonly string[]) => readonly Value[] | PromiseLike<readonly Value[]>) | undefined;
    readonly maxConcurrentSnapshots?: number | undefined;
}
interface SseChannels<Received = Message<Uint8Array>> {
    readonly of: (message: Received) => ChannelNames | undefined;
    readonly ofKey?: ((key: string, message: Message<unknown>) => ChannelNames | undefined) | undefined;
    readonly for: (request: Request$2) => ChannelNames | undefined | PromiseLike<ChannelNames | undefined>;
}
interface SseOptions<Topic = string, Received = Message<Uint8Array>> {
    readonly topic: Topics$2<Topic> | ((request: Request$2) => Topics$2<Topic> | Promise<Topics$2<Topic>>);
    readonly allowTopics?: readonly (string | Topic)[] | undefined;
    readonly allowScalableTopics?: boolean | undefined;
    readonly authorize?: ((request: Request$2, topic: string) => Decision | Promise<Decision>) | undefined;
    readonly from?: string | undefined;
    readonly filter?: ((message: Received, request: Request$2) => boolean | Promise<boolean>) | undefined;
    readonly map?: ((message: Received, request: Request$2) => unknown) | undefined;
    readonly filterNull?: ((message: Message<unknown>, request: Request$2) => boolean | Promise<boolean>) | undefined;
    readonly eventProperty?: string | undefined;
    readonly heartbeatMs?: number | undefined;
    readonly retryMs?: number | undefined;
    readonly receiverQueueSize?: number | undefined;
    readonly receiverQueueSizeBytes?: number | undefined;
    readonly maxStalledMs?: number | undefined;
    readonly maxAgeMs?: number | undefined;
    readonly maxConnections?: number | undefined;
}
declare class ExpressGateway {
    #private;
    constructor(given: WebSocketOptions, { client, lifecycle, logger, callbackTimeoutMs }: WebSocketParts);
    get sessions(): number;
    attach(server: Server): () => void;
    handleUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer): boolean;
}
interface WebSocketOptions extends Omit<GatewayOptions, "client" | "authorize" | "servesStatistics"> {
    readonly path?: string | undefined;
    readonly authorize?: ((request: IncomingMessage, session: RequestedSession) => Decision | Promise<Decision>) | undefined;
    readonly mapTopic?: ((topic: string, request: IncomingMessage) => string | undefined) | undefined;
    readonly origins?: readonly string[] | undefined;
    readonly maxSessionsPerAddress?: number | undefined;
    readonly clientAddress?: ((request: IncomingMessage) => string | undefined) | undefined;
}
interface RequestedSession {
    readonly kind: "producer" | "consumer" | "reader";
    readonly topics: readonly string[];
    readonly subscription: string | undefined;
    readonly isPattern?: boolean;
    readonly isOfPattern: boolean;
}
interface SessionNames {
    readonly topics: readonly string[];
    readonly pattern: string | undefined;
    readonly subscription: string | undefined;
    readonly deadLetterTopic: string | undefined;
    readonly defaultDeadLetterTopics: readonly string[];
    readonly initialSubscriptionName: string | undefined;
}
interface Credentials {
    readonly authorization: string | undefined;
}
interface ClientEvents$2 {
    readonly onRefused: () => void;
}
type ClientFactory = (credentials: Credentials, events: ClientEvents$2) => GatewayClient | Promise<GatewayClient>;
type GatewayClient = Pick<PulsarClient, "close" | "createProducer" | "createReader" | "subscribe"> & Partial<Pick<PulsarClient, "checkReadiness" | "getPartitionsForTopic">>;
type PassCredentialsOptions = ClientSettings & {
    readonly serviceUrl: string;
};
declare function passCredentials(options: PassCredentialsOptions): ClientFactory;
interface CloseGatewayOptions {
    readonly timeoutMs?: number | undefined;
}
declare class WebSocketGateway implements AsyncDisposable {
    #private;
    constructor(options: GatewayOptions);
    get sessions(): number;
    checkReadiness(): Promise<ReadinessReport>;
    handleUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer, names?: SessionNames): void;
    handleRequest(request: IncomingMessage, response: ServerResponse): void;
    close({ timeoutMs }?: CloseGatewayOptions): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
type Authorize = (session: SessionRequest) => UpgradeRejection | undefined | Promise<UpgradeRejection | undefined>;
interface GatewayOptions {
    readonly client: GatewayClient | ClientFactory;
    readonly allowTopics?: readonly (string | TopicDefinition)[] | undefined;
    readonly authorize?: Authorize | undefined;
    readonly callbackTimeoutMs?: number | undefined;
    readonly maxSessions?: number | undefined;
    readonly maxTextFrameSizeBytes?: number | undefined;
    readonly maxBufferedBytes?: number | undefined;
    readonly maxTotalBufferedBytes?: number | undefined;
    readonly sessionIdleTimeoutMs?: number | undefined;
    readonly maxSessionAgeMs?: number | undefined;
    readonly pingIntervalMs?: number | undefined;
    readonly cryptoKeyReader?: CryptoKeyReader | undefined;
    readonly servesStatistics?: boolean | undefined;
    readonly logger?: Logger | undefined;
}
interface SessionRequest {
    readonly request: IncomingMessage;
    readonly endpoint: WebSocketEndpoint | undefined;
    readonly names?: SessionNames | undefined;
    readonly credentials: Credentials;
}
interface KeyFiles {
    readonly publicKeys?: readonly string[] | undefined;
    readonly privateKeys?: readonly string[] | undefined;
}
declare function keyReaderFromFiles({ publicKeys, privateKeys }: KeyFiles): CryptoKeyReader;
interface ConsumerStatistics$2 {
    readonly remoteConnection: string;
    readonly subscriptionName: string;
    readonly subscriptionType: SubscriptionType$2;
    readonly subscriptionMode?: SubscriptionMode | undefined;
    readonly numberOfMsgDelivered: number;
}
interface ProducerStatistics$2 {
    readonly remoteConnection: string;
    readonly numberOfMsgPublished: number;
}
interface TopicStatistics {
    readonly producerStats: readonly ProducerStatistics$2[];
    readonly consumerStats: readonly ConsumerStatistics$2[];
}
type Refusal = UpgradeRejection;
interface UpgradeRejection {
    readonly status: number;
    readonly reason: string;
    readonly location?: string | undefined;
}
declare function main$2(args: readonly string[], version: string): Promise<number>;
type ProducerSettings = Omit<ProducerOptions<unknown>, "topic">;
declare const PROPERTIES: {
    readonly kind: "pw-kind";
    readonly id: "pw-id";
    readonly replyTo: "pw-reply-to";
    readonly deadline: "pw-deadline";
    readonly timeout: "pw-timeout";
    readonly cancelViaReply: "pw-cancel-via-reply";
    readonly sequence: "pw-seq";
    readonly end: "pw-end";
    readonly error: "pw-err";
    readonly cancelTo: "pw-cancel-to";
    readonly heartbeat: "pw-heartbeat";
    readonly acceptsStatus: "pw-accepts-status";
    readonly stream: "pw-stream";
    readonly run: "pw-run";
    readonly ignored: "pw-ignored";
    readonly status: "pw-status";
    readonly request: "pw-request";
    readonly answerTo: "pw-answer-to";
    readonly content: "pw-content";
};
interface PulsarClientProxyOptions<Topic = string> {
    readonly client: PulsarConnection;
    readonly namespace?: string | undefined;
    readonly eagerConnect?: boolean | undefined;
    readonly checkRoutes?: readonly (string | AnyDefinition)[] | undefined;
    readonly requestTimeoutMs?: number | undefined;
    readonly storeRequests?: boolean | undefined;
    readonly producer?: ProducerSettings | undefined;
    readonly producers?: Readonly<Record<string, ProducerSettings>> | undefined;
    readonly maxProducers?: number | undefined;
    readonly replyTopic?: string | undefined;
    readonly replySubscription?: string | undefined;
    readonly declareTopics?: PulsarTopicSetup<Topic> | undefined;
}
declare class PulsarClientProxy extends ClientProxy {
    #private;
    constructor(options: PulsarClientProxyOptions<string | AnyDefinition>);
    connect(): Promise<PulsarClient>;
    close(): Promise<void>;
    unwrap<T>(): T;
    on(event: "sendError", callback: (failure: PulsarSendError) => void): void;
    publishTo<Input>(topic: TopicDefinition<unknown, Input>, value: NoInfer<Input>, options?: Omit<PulsarRecordOptions, "schema" | "requestTimeoutMs">): Promise<PulsarReceipt>;
    requestFrom<Input, Reply>(request: RequestDefinition<unknown, Input, Reply>, value: NoInfer<Input>, options?: Omit<PulsarRecordOptions, "schema">): Promise<Reply>;
    streamFrom<Input, Reply>(request: RequestDefinition<unknown, Input, Reply>, value: NoInfer<Input>, options?: Omit<PulsarRecordOptions, "schema">): Observable<Reply>;
    emit<TResult = PulsarReceipt, TInput = unknown>(pattern: unknown, data: TInput): Observable<TResult>;
    send<TResult = any, TInput = any>(pattern: unknown, data: TInput): Observable<TResult>;
    emitBatch(pattern: unknown, events: readonly unknown[]): Observable<PulsarReceipt[]>;
    protected dispatchEvent<T = PulsarReceipt>(packet: ReadPacket): Promise<T>;
    protected publish(packet: ReadPacket, callback: (packet: WritePacket) => void): () => void;
}
interface PulsarReceipt {
    readonly topic: string;
    readonly messageId: MessageId;
}
interface PulsarSendError {
    readonly topic: string;
    readonly error: unknown;
}
type PulsarConnection = ClientOptions | PulsarClient;
declare class PulsarFailureInterceptor implements NestInterceptor {
    intercept(_context: ExecutionContext, next: CallHandler): Observable<unknown>;
}
declare function PulsarKey(): ParameterDecorator;
declare function PulsarMessageId(): ParameterDecorator;
declare function PulsarProperty(name: string): ParameterDecorator;
declare class PulsarBatchContext extends BaseRpcContext<[
    readonly PulsarContext[]
]> {
    #private;
    constructor(contexts: readonly [
        PulsarContext,
        ...PulsarContext[]
    ]);
    get ids(): readonly string[];
    get signal(): AbortSignal;
    getTransaction(): Transaction | undefined;
    getPattern(): string;
    getContexts(): readonly PulsarContext[];
}
declare class PulsarContext extends BaseRpcContext<[
    Message<unknown>,
    string
]> {
    #private;
    constructor(message: Message<unknown>, delivery: PulsarDelivery);
    get id(): string;
    get requestId(): string | undefined;
    get signal(): AbortSignal;
    getMessage(): Message<unknown>;
    getTopic(): string;
    getPattern(): string;
    getSubscription(): string;
    getConsumer(): Consumer<unknown>;
    getMessageId(): MessageId;
    getKey(): string | undefined;
    getProperties(): Readonly<Record<string, string>>;
    getProperty(name: string): string | undefined;
    getMetadata(): Record<string, string> | undefined;
    getAttempt(): number;
    isLastAttempt(): boolean;
    getTransaction(): Transaction | undefined;
    isSettled(): boolean;
    ack(): Promise<void>;
    nack(delayMs?: number): void;
    retryLater(delayMs: number): Promise<void>;
    deadLetter(reason: string): Promise<void>;
}
declare class PulsarDeadLetterException extends ControlException {
    constructor(reason: string);
}
declare class PulsarRetriableException extends ControlException {
    constructor(message: string, delayMs?: number);
}
declare class PulsarSkipException extends ControlException {
    constructor(reason?: string);
}
declare class PulsarBodyPipe<Value = unknown> implements PipeTransform<unknown, Promise<Value>> {
    #private;
    constructor(definition: TopicDefinition<Value> | RequestDefinition<Value>);
    transform(body: unknown): Promise<Value>;
}
declare class PulsarExceptionFilter implements ExceptionFilter<PulsarError> {
    catch(error: PulsarError, host: ArgumentsHost): void;
}
interface PulsarConnectionFactory<Result = PulsarConnection> {
    createPulsarConnection(): Result | Promise<Result>;
}
type PulsarModuleAsyncOptions<Result = PulsarConnection> = {
    readonly connection?: string | undefined;
    readonly lameDuckMs?: number | undefined;
    readonly imports?: DynamicModule["imports"];
} & (ByFactory<Result> | ByClass<Result> | ByProvider<Result>);
interface PulsarModuleOptions {
    readonly client: PulsarConnection;
    readonly server?: Omit<PulsarServerOptions<string | AnyDefinition>, "client"> | undefined;
    readonly proxy?: Omit<PulsarClientProxyOptions<string | AnyDefinition>, "client"> | undefined;
    readonly connection?: string | undefined;
    readonly lameDuckMs?: number | undefined;
}
declare class PulsarHealthIndicator {
    #private;
    constructor(modules: ModuleRef, servers: ApplicationServers);
    isReady(key?: string, options?: PulsarHealthOptions): Promise<PulsarHealthResult>;
    isHealthy(key?: string, options?: PulsarHealthOptions): Promise<PulsarHealthResult>;
    isAlive(key?: string): Promise<PulsarHealthResult>;
}
interface PulsarHealthOptions {
    readonly connection?: string | undefined;
    readonly timeoutMs?: number | undefined;
    readonly countRefusals?: boolean | undefined;
}
type PulsarHealthResult = Record<string, {
    status: "up" | "down";
    problems?: string[];
}>;
type PulsarFeature<Topic = string> = {
    readonly producer: ProducerOptions<any, Topic>;
} | {
    readonly reader: ReaderOptions<any, Topic> & {
        readonly topic: Topic;
    };
} | {
    readonly tableView: TableViewOptions<any, Topic>;
};
declare class PulsarModule {
    static forRoot(options: PulsarModuleOptions): DynamicModule;
    static forRootAsync(options: PulsarModuleAsyncOptions<PulsarConnection | PulsarModuleOptions>): DynamicModule;
    static microservice(connection?: string): AsyncMicroserviceOptions;
    static forFeature(features: readonly PulsarFeature<string | TopicDefinition>[], connection?: string): DynamicModule;
}
declare function getProducerToken(topic: string | TopicDefinition, connection?: string): symbol;
declare function getPulsarClientToken(connection?: string): symbol;
declare function getPulsarProxyToken(connection?: string): symbol;
declare function getPulsarServerToken(connection?: string): symbol;
declare function getReaderToken(topic: string | TopicDefinition, connection?: string): symbol;
declare function getTableViewToken(topic: string | TopicDefinition, connection?: string): symbol;
declare function InjectProducer(topic: string | TopicDefinition, connection?: string): Injection;
declare function InjectPulsarClient(connection?: string): Injection;
declare function InjectPulsarProxy(connection?: string): Injection;
declare function InjectReader(topic: string | TopicDefinition, connection?: string): Injection;
declare function InjectTableView(topic: string | TopicDefinition, connection?: string): Injection;
interface PulsarHandlerConfig extends Omit<PulsarHandlerOptions, "name"> {
    readonly topics?: PulsarPattern | RegExp | Readonly<AnyDefinition> | readonly (PulsarPattern | RegExp | Readonly<AnyDefinition>)[] | undefined;
}
declare function PulsarEvent(topic: never, options: PulsarHandlerOptions, none: never): MethodDecorator;
declare function PulsarEvent<Value, Options = unknown, Listed = unknown>(topic: TopicDefinition<Value> | readonly (TopicDefinition<Value> & Infer<Listed>)[], options: PulsarHandlerOptions & {
    readonly batch: BatchOptions;
} & Infer<Options>, ...none: SkipIfInvalid<Options, Listed>): unknown extends Value ? MethodDecorator : PulsarHandlerDecorator<[
    Value[]
]>;
declare function PulsarEvent<Value, Options = unknown, Listed = unknown>(topic: TopicDefinition<Value> | readonly (TopicDefinition<Value> & Infer<Listed>)[], options?: PulsarHandlerOptions & {
    readonly batch?: undefined;
} & Infer<Options>, ...none: SkipIfInvalid<Options, Listed>): unknown extends Value ? MethodDecorator : PulsarHandlerDecorator<[
    Value
]>;
declare function PulsarEvent<Value, Options = unknown, Listed = unknown>(topic: TopicDefinition<Value> | readonly (TopicDefinition<Value> & Infer<Listed>)[], options?: PulsarHandlerOptions & Infer<Options>, ...none: SkipIfInvalid<Options, Listed>): unknown extends Value ? MethodDecorator : PulsarHandlerDecorator<[
    Value
] | [
    Value[]
]>;
declare function PulsarEvent(pattern: PulsarPattern | RegExp | readonly (PulsarPattern | RegExp)[] | Readonly<TopicDefinition>, options?: PulsarHandlerOptions): MethodDecorator;
type PulsarPattern = string | Readonly<Record<string, unknown>>;
declare function PulsarRequest<Value, Reply, Options = unknown, Listed = unknown>(request: RequestDefinition<Value, unknown, unknown, Reply> | readonly (RequestDefinition<Value, unknown, unknown, Reply> & Infer<Listed>)[], options?: PulsarHandlerOptions & Infer<Options>, ...none: SkipIfInvalid<Options, Listed>): unknown extends Value & Reply ? MethodDecorator : PulsarHandlerDecorator<[
    Value
], Reply>;
declare function PulsarRequest(pattern: PulsarPattern | readonly PulsarPattern[] | Readonly<RequestDefinition>, options?: PulsarHandlerOptions): MethodDecorator;
type PulsarHandlerDecorator<Payload extends [
    unknown
], Reply = unknown> = <Method extends (...args: any[]) => any>(target: object, method: true extends Accepts<Parameters<Method>, Payload> ? [
    Emitted<Awaited<ReturnType<Method>>>
] extends [
    Reply
] ? string | symbol : NameField<WrongField<Emitted<Awaited<ReturnType<Method>>>, Reply>> & {
    "the handler must reply with": Reply;
    "but it returns": ReturnType<Method>;
} : NameField<WrongField<Payload[0], PayloadOf<Parameters<Method>>>> & {
    "the handler's first parameter, apart from a context, must accept": Payload[0];
}, descriptor: {
    readonly value?: Method;
} | object) => void;
interface PulsarConsumerOptions extends ProtectionOptions {
    readonly subscription?: string | undefined;
    readonly subscriptionType?: SubscriptionType$2 | undefined;
    readonly subscriptionInitialPosition?: SubscriptionInitialPosition | undefined;
    readonly concurrency?: number | undefined;
    readonly maxMessagesPerSecond?: number | undefined;
    readonly ordering?: "none" | "key" | "topic" | undefined;
    readonly ackMode?: "auto" | "manual" | undefined;
    readonly retry?: RetryOptions | undefined;
    readonly deadLetter?: DeadLetterOptions | false | undefined;
    readonly nonRetriable?: readonly Type[] | undefined;
    readonly unhandled?: UnhandledPolicy | undefined;
    readonly handlerTimeoutMs?: number | undefined;
    readonly schema?: Schema<unknown> | undefined;
    readonly consumer?: PulsarConsumerSettings | undefined;
    readonly broadcast?: boolean | undefined;
    readonly atMostOnce?: boolean | undefined;
    readonly acceptReplicatedRequests?: boolean | undefined;
}
type PulsarConsumerSettings = Omit<ConsumerSettings<unknown>, "subscription" | "subscriptionType" | "subscriptionInitialPosition" | "subscriptionMode" | "schema" | "messageListener" | "listenerConcurrency" | "batchReceivePolicy" | "startPaused" | "retryEnable" | "deadLetterPolicy" | "negativeAckRedeliveryDelayMs" | "negativeAckRedeliveryBackoff"> & Pick<PatternConsumerOptions<unknown>, "regexSubscriptionMode" | "patternAutoDiscoveryPeriodMs">;
interface PulsarHandlerOptions extends PulsarConsumerOptions {
    readonly name?: string | undefined;
    readonly autoStart?: boolean | undefined;
    readonly enabled?: boolean | undefined;
    readonly filter?: {
        readonly property: string;
        readonly equals: string;
    } | undefined;
    readonly batch?: BatchOptions | undefined;
    readonly transactional?: boolean | undefined;
    readonly cancelWhenAbandoned?: boolean | undefined;
}
type UnhandledPolicy = "deadLetter" | "ack" | "nack";
interface PulsarMessageEvent {
    readonly topic: string;
    readonly messageId: MessageId;
    readonly reason: string;
}
interface PulsarServerEvents {
    readonly failed: PulsarMessageEvent & {
        readonly attempt: number;
    };
    readonly deadLetter: PulsarMessageEvent & {
        readonly deadLetterTopic: string;
    };
    readonly exhausted: PulsarMessageEvent;
    readonly consumerFailed: {
        readonly topic: string;
        readonly subscription: string;
        readonly error: unknown;
    };
}
declare class PulsarRecord<T = unknown> {
    readonly value: T;
    readonly options: PulsarRecordOptions;
    constructor(value: T, options?: PulsarRecordOptions);
}
type PulsarRecordOptions = Omit<ProducerMessage<unknown>, "value" | "encryptionContext"> & {
    readonly requestTimeoutMs?: number | undefined;
};
type PulsarConsumerState = Pick<Consumer<unknown>, "topic" | "subscription" | "state"> & {
    readonly isTerminated?: true;
};
interface PulsarHandlerControl {
    readonly name: string;
    readonly state: PulsarHandlerState;
    start(): Promise<void>;
    pause(): void;
    resume(): void;
}
type PulsarHandlerState = "running" | "waiting" | "paused" | "stopped" | "disabled" | "failed";
declare class PulsarHandlers {
    #private;
    constructor(list: () => readonly PulsarHandlerControl[]);
    list(): readonly PulsarHandlerControl[];
    get(name: string): PulsarHandlerControl;
}
declare class PulsarServer extends Server$2 implements CustomTransportStrategy, MetricSource {
    #private;
    readonly handlers: PulsarHandlers;
    readonly propagatesEventHandlerErrors = true;
    constructor(options: PulsarServerOptions<string | AnyDefinition>);
    addHandler(pattern: unknown, callback: MessageHandler, isEventHandler?: boolean, extras?: Record<string, unknown>): void;
    listen(callback: (error?: unknown) => void): void;
    drain(): Promise<void>;
    close(): Promise<void>;
    on<K extends keyof PulsarServerEvents>(event: K, callback: (event: PulsarServerEvents[K]) => void): void;
    on(event: string, callback: (event: never) => void): void;
    get consumers(): readonly PulsarConsumerState[];
    metrics(): readonly Metric[];
    unwrap<T>(): T;
}
interface PulsarServerOptions<Topic = string> extends PulsarConsumerOptions {
    readonly client: PulsarConnection;
    readonly subscription: string;
    readonly namespace?: string | undefined;
    readonly handlers?: Readonly<Record<string, PulsarHandlerConfig | undefined>> | undefined;
    readonly drainTimeoutMs?: number | undefined;
    readonly startup?: "fail" | "retry" | "background" | undefined;
    readonly storeRequests?: boolean | undefined;
    readonly maxPendingReplies?: number | undefined;
    readonly controlTopic?: string | undefined;
    readonly replyProducerIdleMs?: number | undefined;
    readonly declareTopics?: PulsarTopicSetup<Topic> | undefined;
    readonly transportId?: symbol | undefined;
}
interface PulsarTopicSetup<Topic = string> {
    readonly admin: {
        declareTopics(topics: readonly TopicDeclaration[], options: {
            signal?: AbortSignal | undefined;
            onChange: (change: {
                readonly description: string;
            }) => void;
        }): Promise<unknown>;
    };
    readonly topics?: readonly TopicDeclaration<Topic>[] | undefined;
}
declare const PULSAR_TRANSPORT: unique symbol;
interface PulsarFixture {
    readonly broker: EmbeddedBroker;
    readonly serviceUrl: string;
    readonly client: PulsarClient;
    emit(pattern: unknown, data: unknown): Promise<PulsarReceipt>;
    send<T = unknown>(pattern: unknown, data: unknown): Promise<T | undefined>;
    waitUntilHandled(pattern: unknown, subscription?: string, options?: WaitUntilHandledOptions): Promise<void>;
    deadLetters(pattern: unknown, subscription: string): Promise<readonly InspectedMessage[]>;
}
declare function usePulsar(hooks: TestHooks, options?: BrokerOptions): PulsarFixture;
declare function clientTopics(options: Omit<PulsarClientProxyOptions<string | AnyDefinition>, "client">): TopicDeclaration[];
declare function moduleTopics(module: Type | DynamicModule, options: Partial<PulsarModuleOptions>): Promise<TopicDeclaration[]>;
declare function serverTopics(module: Type | DynamicModule, options: Omit<PulsarServerOptions<string | AnyDefinition>, "client">): Promise<TopicDeclaration[]>;
interface PulsarAdminModuleOptions<Topic = string> extends PulsarAdminOptions {
    readonly topics?: readonly TopicDeclaration<Topic>[] | undefined;
}
interface PulsarAdminModuleAsyncOptions<Topic = string> {
    readonly imports?: DynamicModule["imports"];
    readonly inject?: FactoryProvider["inject"];
    readonly useFactory: FactoryProvider<PulsarAdminModuleOptions<Topic>>["useFactory"];
}
declare class PulsarAdminModule {
    static forRoot(options: PulsarAdminModuleOptions<string | AnyDefinition>): DynamicModule;
    static forRootAsync({ imports, inject, useFactory, }: PulsarAdminModuleAsyncOptions<string | AnyDefinition>): DynamicModule;
}
declare class ProtocolError extends Error {
    readonly name = "ProtocolError";
    readonly code: ProtocolErrorCode;
    readonly reason: string;
    readonly offset: number | undefined;
    readonly retryable = false;
    constructor(code: ProtocolErrorCode, reason: string, options?: ProtocolErrorOptions);
    static isProtocolError(value: unknown): value is ProtocolError;
}
type ProtocolErrorCode = "FRAME_TOO_LARGE" | "FRAME_TRUNCATED" | "INVALID_SIZE" | "INVALID_MAGIC" | "CHECKSUM_MISMATCH" | "INVALID_PROTOBUF" | "UNKNOWN_COMMAND" | "MISSING_FIELD" | "UNCOMPRESSED_SIZE" | "DECOMPRESSION_FAILED" | "COMPRESSION_FAILED" | "UNSUPPORTED_COMPRESSION" | "INVALID_BATCH" | "INVALID_MESSAGE_ID" | "INVALID_TOPIC_NAME" | "INVALID_SERVICE_URL" | "INVALID_SCHEMA" | "INVALID_MARKER" | "INVALID_WEBSOCKET_MESSAGE" | "INVALID_WEBSOCKET_URL" | "ENCRYPTION_FAILED" | "DECRYPTION_FAILED" | "INVALID_ENCRYPTION" | "INVALID_CHUNK" | "INVALID_ARGUMENT";
interface ProtocolErrorOptions {
    readonly offset?: number;
    readonly cause?: unknown;
}
declare function compareInt64(a: Int64, b: Int64): number;
declare const INT64_MAX: Int64;
declare function toBigInt(value: Int64): bigint;
declare function toInt64(value: bigint | number): Int64;
type Int64 = number | bigint;
declare function endOfJsonString(text: string, start: number): number;
declare function parseBoundedJson(text: string): unknown;
declare function parseDefinitionJson(text: string): unknown;
declare function checkDecodedSize(what: string, bytes: number, limit?: number): void;
declare const HEAP_BYTES: {
    readonly slot: 16;
    readonly string: 24;
    readonly object: 64;
    readonly mapEntry: 128;
    readonly buffer: 128;
    readonly message: 256;
};
declare function maxDecodedBytes(): number;
declare class NamespaceName {
    readonly tenant: string;
    readonly cluster: string | undefined;
    readonly localName: string;
    private constructor();
    static of(tenant: string, localName: string, cluster?: string): NamespaceName;
    static parse(text: string): NamespaceName;
    equals(other: NamespaceName): boolean;
    toString(): string;
}
declare function topicListHash(topics: Iterable<string>): string;
declare class TopicName {
    #private;
    readonly domain: TopicDomain;
    readonly namespace: NamespaceName;
    readonly localName: string;
    readonly partitionIndex: number;
    private constructor();
    static of(domain: TopicDomain, namespace: NamespaceName, localName: string): TopicName;
    static parse(text: string): TopicName;
    get tenant(): string;
    get cluster(): string | undefined;
    get isPersistent(): boolean;
    get isPartition(): boolean;
    partition(index: number): TopicName;
    get partitionedTopic(): TopicName;
    get restPath(): string;
    get lookupPath(): string;
    get adminPath(): string;
    equals(other: TopicName): boolean;
    toString(): string;
}
type TopicDomain = "persistent" | "non-persistent";
declare function formatServiceHost({ host, port }: ServiceHost): string;
declare function formatServiceUrl({ scheme, hosts }: Pick<ServiceUrl, "scheme" | "hosts">): string;
declare function parseServiceUrl(text: string): ServiceUrl;
interface ServiceHost {
    readonly host: string;
    readonly port: number;
}
interface ServiceUrl {
    readonly scheme: ServiceUrlScheme;
    readonly usesTls: boolean;
    readonly hosts: readonly ServiceHost[];
}
type ServiceUrlScheme = keyof typeof DEFAULT_PORTS;
declare function boostHash(key: string): number;
declare function javaStringHash(key: string): number;
declare function murmur3Hash32(key: string | Uint8Array): number;
declare function murmur3Unsigned(key: string | Uint8Array): number;
declare const STICKY_HASH_RANGE_SIZE = 65536;
declare function stickyKeyHashConsistent(key: string | Uint8Array): number;
declare function stickyKeyHashRange(key: string | Uint8Array): number;
declare function stickyKeyHashSticky(key: string | Uint8Array): number;
declare function stickyKeyOf(source: StickyKeySource): Uint8Array;
interface StickyKeySource {
    readonly orderingKey?: Uint8Array | undefined;
    readonly partitionKey?: string | undefined;
    readonly partitionKeyB64Encoded?: boolean | undefined;
    readonly producerName: string;
    readonly sequenceId: Int64;
}
interface MessageIdFields {
    readonly ledgerId: bigint | number;
    readonly entryId: bigint | number;
    readonly partitionIndex?: number;
    readonly batchIndex?: number;
    readonly batchSize?: number;
    readonly firstChunkMessageId?: MessageIdFields;
    readonly topic?: string;
}
interface MessageIdJson {
    readonly ledgerId: string;
    readonly entryId: string;
    readonly partitionIndex: number;
    readonly batchIndex: number;
    readonly batchSize: number;
    readonly firstChunkMessageId?: MessageIdJson;
    readonly topic?: string;
}
declare class AckSet {
    #private;
    readonly size: number;
    private constructor();
    static ofSize(size: number): AckSet;
    static fromWords(words: readonly Int64[], size?: number): AckSet;
    get remaining(): number;
    get isEmpty(): boolean;
    isUnacknowledged(index: number): boolean;
    overlaps(words: readonly Int64[]): boolean;
    ack(index: number): boolean;
    ackCumulative(index: number): number;
    ackWords(words: readonly Int64[]): number;
    toWords(): Int64[];
    clone(): AckSet;
}
declare class FrameDecoder {
    #private;
    maxMessageSizeBytes: number;
    constructor(options?: FrameDecoderOptions);
    get bufferedBytes(): number;
    get allocatedBytes(): number;
    decode(chunk: Uint8Array, onFrame: (frame: FrameView) => void): void;
}
interface FrameDecoderOptions {
    readonly maxMessageSizeBytes?: number;
    readonly reusesChunks?: boolean;
}
interface FrameView {
    readonly buffer: Buffer;
    readonly commandStart: number;
    readonly commandEnd: number;
    readonly end: number;
}
declare const DEFAULT_MAX_MESSAGE_SIZE_BYTES = 5242880;
declare const FRAME_OVERHEAD_BYTES = 10240;
declare function readPayloadPart(buffer: Uint8Array, start: number, end: number): PayloadPart;
declare function verifyChecksum(bytes: Uint8Array, part: PayloadPart): void;
interface PayloadPart {
    readonly brokerEntryMetadataStart: number;
    readonly brokerEntryMetadataEnd: number;
    readonly checksum: number | undefined;
    readonly checksumStart: number;
    readonly metadataStart: number;
    readonly metadataEnd: number;
    readonly end: number;
}
type Crc32cFunction = (buf: Uint8Array, start: number, end: number, previous: number) => number;
declare function crc32c(buf: Uint8Array, start?: number, end?: number, previous?: number): number;
declare function setCrc32c(implementation: Crc32cFunction | undefined): void;
type Command = {
    [T in CommandType]: {
        readonly type: T;
        readonly body: CommandBodies[T];
    };
}[CommandType];
interface CommandBodies {
    CONNECT: CommandConnect;
    CONNECTED: CommandConnected;
    SUBSCRIBE: CommandSubscribe;
    PRODUCER: CommandProducer;
    SEND: CommandSend;
    SEND_RECEIPT: CommandSendReceipt;
    SEND_ERROR: CommandSendError;
    MESSAGE: CommandMessage;
    ACK: CommandAck;
    FLOW: CommandFlow;
    UNSUBSCRIBE: CommandUnsubscribe;
    SUCCESS: CommandSuccess;
    ERROR: CommandError;
    CLOSE_PRODUCER: CommandCloseProducer;
    CLOSE_CONSUMER: CommandCloseConsumer;
    PRODUCER_SUCCESS: CommandProducerSuccess;
    PING: CommandPing;
    PONG: CommandPong;
    REDELIVER_UNACKNOWLEDGED_MESSAGES: CommandRedeliverUnacknowledgedMessages;
    PARTITIONED_METADATA: CommandPartitionedTopicMetadata;
    PARTITIONED_METADATA_RESPONSE: CommandPartitionedTopicMetadataResponse;
    LOOKUP: CommandLookupTopic;
    LOOKUP_RESPONSE: CommandLookupTopicResponse;
    CONSUMER_STATS: CommandConsumerStats;
    CONSUMER_STATS_RESPONSE: CommandConsumerStatsResponse;
    REACHED_END_OF_TOPIC: CommandReachedEndOfTopic;
    SEEK: CommandSeek;
    GET_LAST_MESSAGE_ID: CommandGetLastMessageId;
    GET_LAST_MESSAGE_ID_RESPONSE: CommandGetLastMessageIdResponse;
    ACTIVE_CONSUMER_CHANGE: CommandActiveConsumerChange;
    GET_TOPICS_OF_NAMESPACE: CommandGetTopicsOfNamespace;
    GET_TOPICS_OF_NAMESPACE_RESPONSE: CommandGetTopicsOfNamespaceResponse;
    GET_SCHEMA: CommandGetSchema;
    GET_SCHEMA_RESPONSE: CommandGetSchemaResponse;
    AUTH_CHALLENGE: CommandAuthChallenge;
    AUTH_RESPONSE: CommandAuthResponse;
    ACK_RESPONSE: CommandAckResponse;
    GET_OR_CREATE_SCHEMA: CommandGetOrCreateSchema;
    GET_OR_CREATE_SCHEMA_RESPONSE: CommandGetOrCreateSchemaResponse;
    NEW_TXN: CommandNewTxn;
    NEW_TXN_RESPONSE: CommandNewTxnResponse;
    ADD_PARTITION_TO_TXN: CommandAddPartitionToTxn;
    ADD_PARTITION_TO_TXN_RESPONSE: CommandAddPartitionToTxnResponse;
    ADD_SUBSCRIPTION_TO_TXN: CommandAddSubscriptionToTxn;
    ADD_SUBSCRIPTION_TO_TXN_RESPONSE: CommandAddSubscriptionToTxnResponse;
    END_TXN: CommandEndTxn;
    END_TXN_RESPONSE: CommandEndTxnResponse;
    END_TXN_ON_PARTITION: CommandEndTxnOnPartition;
    END_TXN_ON_PARTITION_RESPONSE: CommandEndTxnOnPartitionResponse;
    END_TXN_ON_SUBSCRIPTION: CommandEndTxnOnSubscription;
    END_TXN_ON_SUBSCRIPTION_RESPONSE: CommandEndTxnOnSubscriptionResponse;
    TC_CLIENT_CONNECT_REQUEST: CommandTcClientConnectRequest;
    TC_CLIENT_CONNECT_RESPONSE: CommandTcClientConnectResponse;
    WATCH_TOPIC_LIST: CommandWatchTopicList;
    WATCH_TOPIC_LIST_SUCCESS: CommandWatchTopicListSuccess;
    WATCH_TOPIC_UPDATE: CommandWatchTopicUpdate;
    WATCH_TOPIC_LIST_CLOSE: CommandWatchTopicListClose;
    TOPIC_MIGRATED: CommandTopicMigrated;
    SCALABLE_TOPIC_LOOKUP: CommandScalableTopicLookup;
    SCALABLE_TOPIC_UPDATE: CommandScalableTopicUpdate;
    SCALABLE_TOPIC_CLOSE: CommandScalableTopicClose;
    SCALABLE_TOPIC_SUBSCRIBE: CommandScalableTopicSubscribe;
    SCALABLE_TOPIC_SUBSCRIBE_RESPONSE: CommandScalableTopicSubscribeResponse;
    SCALABLE_TOPIC_ASSIGNMENT_UPDATE: CommandScalableTopicAssignmentUpdate;
    WATCH_SCALABLE_TOPICS: CommandWatchScalableTopics;
    WATCH_SCALABLE_TOPICS_UPDATE: CommandWatchScalableTopicsUpdate;
    WATCH_SCALABLE_TOPICS_CLOSE: CommandWatchScalableTopicsClose;
    WATCH_TC_ASSIGNMENTS: CommandWatchTcAssignments;
    WATCH_TC_ASSIGNMENTS_UPDATE: CommandWatchTcAssignmentsUpdate;
    WATCH_TC_ASSIGNMENTS_CLOSE: CommandWatchTcAssignmentsClose;
    SCALABLE_TOPIC_UNSUBSCRIBE: CommandScalableTopicUnsubscribe;
}
type CommandType = keyof CommandBodies;
declare function decodeCommand(buffer: Uint8Array, start?: number, end?: number): Command;
declare function encodeCommand<T extends CommandType>(type: T, body: CommandBodies[T]): Buffer;
declare const AckType: CommandAckAckTypeValues;
declare const InitialPosition: CommandSubscribeInitialPositionValues;
declare const KeySharedMode: KeySharedModeValues;
declare const LookupType: CommandLookupTopicResponseLookupTypeValues;
declare const MigratedResourceType: CommandTopicMigratedResourceTypeValues;
declare const PartitionedMetadataLookupType: CommandPartitionedTopicMetadataResponseLookupTypeValues;
declare const ProducerAccessMode: ProducerAccessModeValues;
declare const ProtocolVersion: ProtocolVersionValues;
declare const ScalableConsumerType: ScalableConsumerTypeValues;
declare const SegmentState: SegmentStateValues;
declare const ServerError: ServerErrorValues;
declare function serverErrorName(code: number): string;
declare const SubType: CommandSubscribeSubTypeValues;
declare const TopicsMode: CommandGetTopicsOfNamespaceModeValues;
declare const TxnAction: TxnActionValues;
declare const ValidationError: CommandAckValidationErrorValues;
declare function decodeEntry(buffer: Uint8Array, start?: number, end?: number): Entry;
interface Entry {
    readonly brokerEntryMetadata: BrokerEntryMetadata | undefined;
    readonly checksum: number | undefined;
    readonly metadata: MessageMetadata;
    readonly payload: Buffer;
}
declare function encodeMessageFrame(message: CommandMessage, entry: Uint8Array, brokerEntryMetadata?: Uint8Array): Buffer;
declare function encodeSendFrame(send: CommandSend, metadata: MessageMetadata, payload: Uint8Array | BatchPayload): Buffer;
declare function decodeBrokerEntryMetadata(buffer: Uint8Array, start: number, end: number): BrokerEntryMetadata;
declare function encodeBrokerEntryMetadata(metadata: BrokerEntryMetadata): Uint8Array;
declare function decodeMarkerPayload<K extends keyof MarkerPayloads>(kind: K, payload: Uint8Array): MarkerPayloads[K];
declare function encodeMarkerPayload<K extends keyof MarkerPayloads>(kind: K, payload: MarkerPayloads[K]): Uint8Array;
interface MarkerPayloads {
    readonly REPLICATED_SUBSCRIPTION_SNAPSHOT_REQUEST: ReplicatedSubscriptionsSnapshotRequest;
    readonly REPLICATED_SUBSCRIPTION_SNAPSHOT_RESPONSE: ReplicatedSubscriptionsSnapshotResponse;
    readonly REPLICATED_SUBSCRIPTION_SNAPSHOT: ReplicatedSubscriptionsSnapshot;
    readonly REPLICATED_SUBSCRIPTION_UPDATE: ReplicatedSubscriptionsUpdate;
}
declare function decodeMessageMetadata(buffer: Uint8Array, start?: number, end?: number): MessageMetadata;
declare function encodeMessageMetadata(metadata: MessageMetadata): Buffer;
declare function sizeofMessageMetadata(metadata: MessageMetadata): number;
declare class BatchReader {
    #private;
    readonly container: Buffer;
    index: number;
    payloadStart: number;
    payloadEnd: number;
    constructor(container: Uint8Array, numMessages: number);
    next(): SingleMessageMetadata | undefined;
    payload(): Buffer;
}
declare class BatchWriter {
    #private;
    constructor(capacity?: number | Buffer);
    get memory(): Buffer;
    get count(): number;
    get sizeBytes(): number;
    add(fields: SingleMessageFields, payload: Uint8Array): void;
    payload(): BatchPayload;
    bytes(): Buffer;
}
interface BatchPayload {
    readonly buffer: Buffer;
    readonly start: number;
    readonly end: number;
    readonly headroom: number;
}
type SingleMessageFields = Omit<SingleMessageMetadata, "payloadSize">;
declare function chunkUuid(producerName: string, sequenceId: Int64): string;
declare function planChunks(payloadSize: number, maxChunkSize: number): ChunkBounds[];
interface ChunkBounds {
    readonly chunkId: number;
    readonly start: number;
    readonly end: number;
}
declare class ChunkedMessageAssembler {
    #private;
    pinned: string | undefined;
    constructor(options?: ChunkedMessageAssemblerOptions);
    get pendingMessages(): number;
    get pendingBytes(): number;
    add(part: ChunkPart, nowMs: number): ChunkOutcome;
    expire(nowMs: number): DiscardedChunks[];
    remove(uuid: string): readonly MessageId[];
    clear(): void;
}
type ChunkDiscardReason = "restarted" | "gap" | "evicted" | "expired" | "invalid";
interface ChunkedMessageAssemblerOptions {
    readonly maxPendingMessages?: number;
    readonly expireAfterMs?: number;
    readonly maxPendingBytes?: number;
    readonly maxTotalSizeBytes?: number;
    readonly assemblesInvalid?: boolean;
}
type ChunkOutcome = {
    readonly kind: "incomplete";
    readonly discarded: readonly DiscardedChunks[];
} | {
    readonly kind: "dropped";
    readonly discarded: readonly DiscardedChunks[];
} | {
    readonly kind: "duplicate";
    readonly acknowledge: boolean;
    readonly discarded: readonly DiscardedChunks[];
} | {
    readonly kind: "complete";
    readonly discarded: readonly DiscardedChunks[];
    readonly payload: Uint8Array;
    readonly messageId: MessageId;
    readonly chunkMessageIds: readonly MessageId[];
    readonly error?: ProtocolError;
};
interface ChunkPart {
    readonly uuid: string;
    readonly chunkId: number;
    readonly numChunks: number;
    readonly totalSizeBytes: number;
    readonly messageId: MessageId;
    readonly payload: Uint8Array;
}
interface DiscardedChunks {
    readonly reason: ChunkDiscardReason;
    readonly uuid: string;
    readonly messageIds: readonly MessageId[];
    readonly error?: ProtocolError;
}
declare function isMarker(metadata: {
    readonly markerType?: number | undefined;
}): boolean;
declare function isTransactionMarker(metadata: {
    readonly markerType?: number | undefined;
}): boolean;
declare const MarkerType: {
    readonly REPLICATED_SUBSCRIPTION_SNAPSHOT_REQUEST: 10;
    readonly REPLICATED_SUBSCRIPTION_SNAPSHOT_RESPONSE: 11;
    readonly REPLICATED_SUBSCRIPTION_SNAPSHOT: 12;
    readonly REPLICATED_SUBSCRIPTION_UPDATE: 13;
    readonly TXN_COMMITTING: 20;
    readonly TXN_COMMIT: 21;
    readonly TXN_ABORT: 22;
};
type MarkerType = (typeof MarkerType)[keyof typeof MarkerType];
declare const COMPRESSION_TYPES: readonly CompressionType[];
declare function compressionTypeFromWire(number: number): CompressionType;
declare function compressionTypeToWire(type: CompressionType): number;
interface CompressionCodec {
    readonly type: CompressionType;
    compress(input: Uint8Array, level?: number): Uint8Array;
    decompress(input: Uint8Array, uncompressedSize: number): Uint8Array;
    decompressUpTo?(input: Uint8Array, maxSize: number): Uint8Array | undefined;
}
type CompressionType = keyof typeof WIRE_NUMBERS$2;
declare function decompressedSizeBound(type: CompressionType, input: Uint8Array): number;
declare function decompressPayload(codec: CompressionCodec, input: Uint8Array, uncompressedSize: number, maxUncompressedSize: number): Uint8Array;
declare function isFramedPayload(type: CompressionType, input: Uint8Array): boolean;
declare class CompressionRegistry {
    #private;
    get(type: CompressionType): CompressionCodec | undefined;
    load(type: CompressionType): Promise<CompressionCodec>;
    register(codec: CompressionCodec): void;
    registerLoader(type: CompressionType, loader: () => Promise<CompressionCodec>): void;
}
declare const compressionRegistry: CompressionRegistry;
declare function isBuiltInCodec(codec: CompressionCodec): boolean;
declare function readEncryptionPrivateKey(pem: string | Uint8Array): KeyObject;
declare function readEncryptionPublicKey(pem: string | Uint8Array): KeyObject;
declare function unwrapDataKey(privateKey: KeyObject, wrapped: Uint8Array): Uint8Array;
declare function wrapDataKey(publicKey: KeyObject, dataKey: Uint8Array): Uint8Array;
declare function createDataKey(): Uint8Array;
declare function createEncryptionIv(): Uint8Array;
declare const DATA_KEY_BYTES = 32;
declare function decryptPayload(dataKey: Uint8Array | KeyObject, iv: Uint8Array, payload: Uint8Array): Uint8Array;
declare const ENCRYPTION_IV_BYTES = 12;
declare const ENCRYPTION_TAG_BYTES = 16;
declare function encryptPayload(dataKey: Uint8Array | KeyObject, iv: Uint8Array, plain: Uint8Array): Uint8Array;
declare function packKeyValue({ key, value }: KeyValueBytes): Uint8Array;
declare function packKeyValueSchema({ key, value, encodingType }: KeyValueSchema): SchemaInfo;
declare function unpackKeyValue(bytes: Uint8Array): KeyValueBytes;
declare function unpackKeyValueSchema(info: SchemaInfo): KeyValueSchema;
interface KeyValueSchema {
    readonly key: SchemaInfo;
    readonly value: SchemaInfo;
    readonly encodingType: KeyValueEncodingType;
}
interface Schema$2<T> extends SchemaDecoder<T> {
    readonly info: SchemaInfo | undefined;
    encode(value: T): Uint8Array;
    split?(value: T): KeyValueBytes;
    load?(): Promise<unknown>;
    forTopic?(current: SchemaInfo | undefined): Schema$2<T> | Promise<Schema$2<T>>;
    forWriter?(writer: SchemaInfo): SchemaDecoder<T> | Promise<SchemaDecoder<T>>;
}
declare function isSchemaType(text: string): text is SchemaType;
declare const SCHEMA_TYPES: readonly SchemaType[];
declare function schemaTypeFromWire(number: number): SchemaType;
declare function schemaTypeToWire(type: SchemaType): number;
declare function schemaVersionFromBytes(bytes: Uint8Array): bigint | undefined;
declare function schemaVersionToBytes(version: bigint): Uint8Array;
declare function schemaInfoFromWire({ name, type, schemaData, properties }: Schema$3): SchemaInfo;
declare function schemaInfoToWire({ name, type, schemaData, properties }: SchemaInfo): Schema$3;
interface AuthData {
    readonly authMethodName?: string | undefined;
    readonly authData?: Uint8Array | undefined;
}
interface BrokerEntryMetadata {
    readonly brokerTimestamp?: Int64 | undefined;
    readonly index?: Int64 | undefined;
}
interface ClusterMessageId {
    readonly cluster: string;
    readonly messageId: MarkersMessageIdData;
}
interface CommandAck {
    readonly consumerId: Int64;
    readonly ackType: CommandAckAckType | (number & {});
    readonly messageId?: readonly MessageIdData[] | undefined;
    readonly validationError?: CommandAckValidationError | (number & {}) | undefined;
    readonly properties?: readonly KeyLongValue[] | undefined;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly requestId?: Int64 | undefined;
}
interface CommandAckResponse {
    readonly consumerId: Int64;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
    readonly requestId?: Int64 | undefined;
}
interface CommandActiveConsumerChange {
    readonly consumerId: Int64;
    readonly isActive?: boolean | undefined;
}
interface CommandAddPartitionToTxn {
    readonly requestId: Int64;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly partitions?: readonly string[] | undefined;
    readonly scalable?: boolean | undefined;
}
interface CommandAddPartitionToTxnResponse {
    readonly requestId: Int64;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
}
interface CommandAddSubscriptionToTxn {
    readonly requestId: Int64;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly subscription?: readonly Subscription[] | undefined;
    readonly scalable?: boolean | undefined;
}
interface CommandAddSubscriptionToTxnResponse {
    readonly requestId: Int64;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
}
interface CommandAuthChallenge {
    readonly serverVersion?: string | undefined;
    readonly challenge?: AuthData | undefined;
    readonly protocolVersion?: number | undefined;
}
interface CommandAuthResponse {
    readonly clientVersion?: string | undefined;
    readonly response?: AuthData | undefined;
    readonly protocolVersion?: number | undefined;
}
interface CommandCloseConsumer {
    readonly consumerId: Int64;
    readonly requestId: Int64;
    readonly assignedBrokerServiceUrl?: string | undefined;
    readonly assignedBrokerServiceUrlTls?: string | undefined;
}
interface CommandCloseProducer {
    readonly producerId: Int64;
    readonly requestId: Int64;
    readonly assignedBrokerServiceUrl?: string | undefined;
    readonly assignedBrokerServiceUrlTls?: string | undefined;
}
interface CommandConnect {
    readonly clientVersion: string;
    readonly authMethod?: AuthMethod | (number & {}) | undefined;
    readonly authData?: Uint8Array | undefined;
    readonly protocolVersion?: number | undefined;
    readonly authMethodName?: string | undefined;
    readonly proxyToBrokerUrl?: string | undefined;
    readonly originalPrincipal?: string | undefined;
    readonly originalAuthData?: string | undefined;
    readonly originalAuthMethod?: string | undefined;
    readonly featureFlags?: FeatureFlags | undefined;
    readonly proxyVersion?: string | undefined;
}
interface CommandConnected {
    readonly serverVersion: string;
    readonly protocolVersion?: number | undefined;
    readonly maxMessageSize?: number | undefined;
    readonly featureFlags?: FeatureFlags | undefined;
}
interface CommandConsumerStats {
    readonly requestId: Int64;
    readonly consumerId: Int64;
}
interface CommandConsumerStatsResponse {
    readonly requestId: Int64;
    readonly errorCode?: ServerError$2 | (number & {}) | undefined;
    readonly errorMessage?: string | undefined;
    readonly msgRateOut?: number | undefined;
    readonly msgThroughputOut?: number | undefined;
    readonly msgRateRedeliver?: number | undefined;
    readonly consumerName?: string | undefined;
    readonly availablePermits?: Int64 | undefined;
    readonly unackedMessages?: Int64 | undefined;
    readonly blockedConsumerOnUnackedMsgs?: boolean | undefined;
    readonly address?: string | undefined;
    readonly connectedSince?: string | undefined;
    readonly type?: string | undefined;
    readonly msgRateExpired?: number | undefined;
    readonly msgBacklog?: Int64 | undefined;
    readonly messageAckRate?: number | undefined;
}
interface CommandEndTxn {
    readonly requestId: Int64;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly txnAction?: TxnAction$2 | (number & {}) | undefined;
    readonly scalable?: boolean | undefined;
}
interface CommandEndTxnOnPartition {
    readonly requestId: Int64;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly topic?: string | undefined;
    readonly txnAction?: TxnAction$2 | (number & {}) | undefined;
    readonly txnidLeastBitsOfLowWatermark?: Int64 | undefined;
}
interface CommandEndTxnOnPartitionResponse {
    readonly requestId: Int64;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
}
interface CommandEndTxnOnSubscription {
    readonly requestId: Int64;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly subscription?: Subscription | undefined;
    readonly txnAction?: TxnAction$2 | (number & {}) | undefined;
    readonly txnidLeastBitsOfLowWatermark?: Int64 | undefined;
}
interface CommandEndTxnOnSubscriptionResponse {
    readonly requestId: Int64;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
}
interface CommandEndTxnResponse {
    readonly requestId: Int64;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
}
interface CommandError {
    readonly requestId: Int64;
    readonly error: ServerError$2 | (number & {});
    readonly message: string;
}
interface CommandFlow {
    readonly consumerId: Int64;
    readonly messagePermits: number;
}
interface CommandGetLastMessageId {
    readonly consumerId: Int64;
    readonly requestId: Int64;
}
interface CommandGetLastMessageIdResponse {
    readonly lastMessageId: MessageIdData;
    readonly requestId: Int64;
    readonly consumerMarkDeletePosition?: MessageIdData | undefined;
}
interface CommandGetOrCreateSchema {
    readonly requestId: Int64;
    readonly topic: string;
    readonly schema: Schema$3;
    readonly producerName?: string | undefined;
}
interface CommandGetOrCreateSchemaResponse {
    readonly requestId: Int64;
    readonly errorCode?: ServerError$2 | (number & {}) | undefined;
    readonly errorMessage?: string | undefined;
    readonly schemaVersion?: Uint8Array | undefined;
}
interface CommandGetSchema {
    readonly requestId: Int64;
    readonly topic: string;
    readonly schemaVersion?: Uint8Array | undefined;
}
interface CommandGetSchemaResponse {
    readonly requestId: Int64;
    readonly errorCode?: ServerError$2 | (number & {}) | undefined;
    readonly errorMessage?: string | undefined;
    readonly schema?: Schema$3 | undefined;
    readonly schemaVersion?: Uint8Array | undefined;
}
interface CommandGetTopicsOfNamespace {
    readonly requestId: Int64;
    readonly namespace: string;
    readonly mode?: CommandGetTopicsOfNamespaceMode | (number & {}) | undefined;
    readonly topicsPattern?: string | undefined;
    readonly topicsHash?: string | undefined;
    readonly properties?: readonly KeyValue$2[] | undefined;
}
interface CommandGetTopicsOfNamespaceResponse {
    readonly requestId: Int64;
    readonly topics?: readonly string[] | undefined;
    readonly filtered?: boolean | undefined;
    readonly topicsHash?: string | undefined;
    readonly changed?: boolean | undefined;
}
interface CommandLookupTopic {
    readonly topic: string;
    readonly requestId: Int64;
    readonly authoritative?: boolean | undefined;
    readonly originalPrincipal?: string | undefined;
    readonly originalAuthData?: string | undefined;
    readonly originalAuthMethod?: string | undefined;
    readonly advertisedListenerName?: string | undefined;
    readonly properties?: readonly KeyValue$2[] | undefined;
}
interface CommandLookupTopicResponse {
    readonly brokerServiceUrl?: string | undefined;
    readonly brokerServiceUrlTls?: string | undefined;
    readonly response?: CommandLookupTopicResponseLookupType | (number & {}) | undefined;
    readonly requestId: Int64;
    readonly authoritative?: boolean | undefined;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
    readonly proxyThroughServiceUrl?: boolean | undefined;
}
interface CommandMessage {
    readonly consumerId: Int64;
    readonly messageId: MessageIdData;
    readonly redeliveryCount?: number | undefined;
    readonly ackSet?: readonly Int64[] | undefined;
    readonly consumerEpoch?: Int64 | undefined;
}
interface CommandNewTxn {
    readonly requestId: Int64;
    readonly txnTtlSeconds?: Int64 | undefined;
    readonly tcId?: Int64 | undefined;
    readonly scalable?: boolean | undefined;
}
interface CommandNewTxnResponse {
    readonly requestId: Int64;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
}
interface CommandPartitionedTopicMetadata {
    readonly topic: string;
    readonly requestId: Int64;
    readonly originalPrincipal?: string | undefined;
    readonly originalAuthData?: string | undefined;
    readonly originalAuthMethod?: string | undefined;
    readonly metadataAutoCreationEnabled?: boolean | undefined;
}
interface CommandPartitionedTopicMetadataResponse {
    readonly partitions?: number | undefined;
    readonly requestId: Int64;
    readonly response?: CommandPartitionedTopicMetadataResponseLookupType | (number & {}) | undefined;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
}
interface CommandPing {
}
interface CommandPong {
}
interface CommandProducer {
    readonly topic: string;
    readonly producerId: Int64;
    readonly requestId: Int64;
    readonly producerName?: string | undefined;
    readonly encrypted?: boolean | undefined;
    readonly metadata?: readonly KeyValue$2[] | undefined;
    readonly schema?: Schema$3 | undefined;
    readonly epoch?: Int64 | undefined;
    readonly userProvidedProducerName?: boolean | undefined;
    readonly producerAccessMode?: ProducerAccessMode$3 | (number & {}) | undefined;
    readonly topicEpoch?: Int64 | undefined;
    readonly txnEnabled?: boolean | undefined;
    readonly initialSubscriptionName?: string | undefined;
}
interface CommandProducerSuccess {
    readonly requestId: Int64;
    readonly producerName: string;
    readonly lastSequenceId?: Int64 | undefined;
    readonly schemaVersion?: Uint8Array | undefined;
    readonly topicEpoch?: Int64 | undefined;
    readonly producerReady?: boolean | undefined;
}
interface CommandReachedEndOfTopic {
    readonly consumerId: Int64;
}
interface CommandRedeliverUnacknowledgedMessages {
    readonly consumerId: Int64;
    readonly messageIds?: readonly MessageIdData[] | undefined;
    readonly consumerEpoch?: Int64 | undefined;
}
interface CommandScalableTopicAssignmentUpdate {
    readonly consumerId: Int64;
    readonly assignment: ScalableConsumerAssignment;
}
interface CommandScalableTopicClose {
    readonly sessionId: Int64;
}
interface CommandScalableTopicLookup {
    readonly sessionId: Int64;
    readonly topic: string;
    readonly createIfMissing?: boolean | undefined;
}
interface CommandScalableTopicSubscribe {
    readonly requestId: Int64;
    readonly topic: string;
    readonly subscription: string;
    readonly consumerName: string;
    readonly consumerId: Int64;
    readonly consumerType: ScalableConsumerType$2 | (number & {});
}
interface CommandScalableTopicSubscribeResponse {
    readonly requestId: Int64;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
    readonly assignment?: ScalableConsumerAssignment | undefined;
}
interface CommandScalableTopicUnsubscribe {
    readonly requestId: Int64;
    readonly consumerId: Int64;
}
interface CommandScalableTopicUpdate {
    readonly sessionId: Int64;
    readonly dag?: ScalableTopicDAG | undefined;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
    readonly resolvedTopicName?: string | undefined;
}
interface CommandSeek {
    readonly consumerId: Int64;
    readonly requestId: Int64;
    readonly messageId?: MessageIdData | undefined;
    readonly messagePublishTime?: Int64 | undefined;
}
interface CommandSend {
    readonly producerId: Int64;
    readonly sequenceId: Int64;
    readonly numMessages?: number | undefined;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly highestSequenceId?: Int64 | undefined;
    readonly isChunk?: boolean | undefined;
    readonly marker?: boolean | undefined;
    readonly messageId?: MessageIdData | undefined;
}
interface CommandSendError {
    readonly producerId: Int64;
    readonly sequenceId: Int64;
    readonly error: ServerError$2 | (number & {});
    readonly message: string;
}
interface CommandSendReceipt {
    readonly producerId: Int64;
    readonly sequenceId: Int64;
    readonly messageId?: MessageIdData | undefined;
    readonly highestSequenceId?: Int64 | undefined;
}
interface CommandSubscribe {
    readonly topic: string;
    readonly subscription: string;
    readonly subType: CommandSubscribeSubType | (number & {});
    readonly consumerId: Int64;
    readonly requestId: Int64;
    readonly consumerName?: string | undefined;
    readonly priorityLevel?: number | undefined;
    readonly durable?: boolean | undefined;
    readonly startMessageId?: MessageIdData | undefined;
    readonly metadata?: readonly KeyValue$2[] | undefined;
    readonly readCompacted?: boolean | undefined;
    readonly schema?: Schema$3 | undefined;
    readonly initialPosition?: CommandSubscribeInitialPosition | (number & {}) | undefined;
    readonly replicateSubscriptionState?: boolean | undefined;
    readonly forceTopicCreation?: boolean | undefined;
    readonly startMessageRollbackDurationSec?: Int64 | undefined;
    readonly keySharedMeta?: KeySharedMeta | undefined;
    readonly subscriptionProperties?: readonly KeyValue$2[] | undefined;
    readonly consumerEpoch?: Int64 | undefined;
}
interface CommandSuccess {
    readonly requestId: Int64;
    readonly schema?: Schema$3 | undefined;
}
interface CommandTcClientConnectRequest {
    readonly requestId: Int64;
    readonly tcId: Int64;
    readonly scalable?: boolean | undefined;
}
interface CommandTcClientConnectResponse {
    readonly requestId: Int64;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
}
interface CommandTopicMigrated {
    readonly resourceId: Int64;
    readonly resourceType: CommandTopicMigratedResourceType | (number & {});
    readonly brokerServiceUrl?: string | undefined;
    readonly brokerServiceUrlTls?: string | undefined;
}
interface CommandUnsubscribe {
    readonly consumerId: Int64;
    readonly requestId: Int64;
    readonly force?: boolean | undefined;
}
interface CommandWatchScalableTopics {
    readonly watchId: Int64;
    readonly namespace: string;
    readonly propertyFilters?: readonly KeyValue$2[] | undefined;
    readonly currentHash?: string | undefined;
}
interface CommandWatchScalableTopicsClose {
    readonly watchId: Int64;
}
interface CommandWatchScalableTopicsUpdate {
    readonly watchId: Int64;
    readonly snapshot?: ScalableTopicsSnapshot | undefined;
    readonly diff?: ScalableTopicsDiff | undefined;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
}
interface CommandWatchTcAssignments {
    readonly watchId: Int64;
}
interface CommandWatchTcAssignmentsClose {
    readonly watchId: Int64;
}
interface CommandWatchTcAssignmentsUpdate {
    readonly watchId: Int64;
    readonly snapshot?: TcAssignmentsSnapshot | undefined;
    readonly error?: ServerError$2 | (number & {}) | undefined;
    readonly message?: string | undefined;
}
interface CommandWatchTopicList {
    readonly requestId: Int64;
    readonly watcherId: Int64;
    readonly namespace: string;
    readonly topicsPattern: string;
    readonly topicsHash?: string | undefined;
}
interface CommandWatchTopicListClose {
    readonly requestId: Int64;
    readonly watcherId: Int64;
}
interface CommandWatchTopicListSuccess {
    readonly requestId: Int64;
    readonly watcherId: Int64;
    readonly topic?: readonly string[] | undefined;
    readonly topicsHash: string;
}
interface CommandWatchTopicUpdate {
    readonly watcherId: Int64;
    readonly newTopics?: readonly string[] | undefined;
    readonly deletedTopics?: readonly string[] | undefined;
    readonly topicsHash: string;
}
interface EncryptionKeys {
    readonly key: string;
    readonly value: Uint8Array;
    readonly metadata?: readonly KeyValue$2[] | undefined;
}
interface FeatureFlags {
    readonly supportsAuthRefresh?: boolean | undefined;
    readonly supportsBrokerEntryMetadata?: boolean | undefined;
    readonly supportsPartialProducer?: boolean | undefined;
    readonly supportsTopicWatchers?: boolean | undefined;
    readonly supportsGetPartitionedMetadataWithoutAutoCreation?: boolean | undefined;
    readonly supportsReplDedupByLidAndEid?: boolean | undefined;
    readonly supportsTopicWatcherReconcile?: boolean | undefined;
    readonly supportsScalableTopics?: boolean | undefined;
    readonly supportsTcMetadataDiscovery?: boolean | undefined;
}
interface IntRange {
    readonly start: number;
    readonly end: number;
}
interface KeyLongValue {
    readonly key: string;
    readonly value: Int64;
}
interface KeySharedMeta {
    readonly keySharedMode: KeySharedMode$2 | (number & {});
    readonly hashRanges?: readonly IntRange[] | undefined;
    readonly allowOutOfOrderDelivery?: boolean | undefined;
    readonly entryBucketDispatch?: boolean | undefined;
}
interface KeyValue$2 {
    readonly key: string;
    readonly value: string;
}
interface MarkersMessageIdData {
    readonly ledgerId: Int64;
    readonly entryId: Int64;
}
interface MessageIdData {
    readonly ledgerId: Int64;
    readonly entryId: Int64;
    readonly partition?: number | undefined;
    readonly batchIndex?: number | undefined;
    readonly ackSet?: readonly Int64[] | undefined;
    readonly batchSize?: number | undefined;
    readonly firstChunkMessageId?: MessageIdData | undefined;
}
interface MessageMetadata {
    readonly producerName: string;
    readonly sequenceId: Int64;
    readonly publishTime: Int64;
    readonly properties?: readonly KeyValue$2[] | undefined;
    readonly replicatedFrom?: string | undefined;
    readonly partitionKey?: string | undefined;
    readonly replicateTo?: readonly string[] | undefined;
    readonly compression?: CompressionType$4 | (number & {}) | undefined;
    readonly uncompressedSize?: number | undefined;
    readonly numMessagesInBatch?: number | undefined;
    readonly eventTime?: Int64 | undefined;
    readonly encryptionKeys?: readonly EncryptionKeys[] | undefined;
    readonly encryptionAlgo?: string | undefined;
    readonly encryptionParam?: Uint8Array | undefined;
    readonly schemaVersion?: Uint8Array | undefined;
    readonly partitionKeyB64Encoded?: boolean | undefined;
    readonly orderingKey?: Uint8Array | undefined;
    readonly deliverAtTime?: Int64 | undefined;
    readonly markerType?: number | undefined;
    readonly txnidLeastBits?: Int64 | undefined;
    readonly txnidMostBits?: Int64 | undefined;
    readonly highestSequenceId?: Int64 | undefined;
    readonly nullValue?: boolean | undefined;
    readonly uuid?: string | undefined;
    readonly numChunksFromMsg?: number | undefined;
    readonly totalChunkMsgSize?: number | undefined;
    readonly chunkId?: number | undefined;
    readonly nullPartitionKey?: boolean | undefined;
    readonly compactedBatchIndexes?: readonly number[] | undefined;
    readonly schemaId?: Uint8Array | undefined;
    readonly entryHashMin?: number | undefined;
    readonly entryHashMax?: number | undefined;
}
interface ReplicatedSubscriptionsSnapshot {
    readonly snapshotId: string;
    readonly localMessageId?: MarkersMessageIdData | undefined;
    readonly clusters?: readonly ClusterMessageId[] | undefined;
}
interface ReplicatedSubscriptionsSnapshotRequest {
    readonly snapshotId: string;
    readonly sourceCluster?: string | undefined;
}
interface ReplicatedSubscriptionsSnapshotResponse {
    readonly snapshotId: string;
    readonly cluster?: ClusterMessageId | undefined;
}
interface ReplicatedSubscriptionsUpdate {
    readonly subscriptionName: string;
    readonly clusters?: readonly ClusterMessageId[] | undefined;
}
interface ScalableAssignedSegment {
    readonly segmentId: Int64;
    readonly hashStart: number;
    readonly hashEnd: number;
    readonly segmentTopic: string;
    readonly bucketRanges?: readonly IntRange[] | undefined;
}
interface ScalableConsumerAssignment {
    readonly layoutEpoch: Int64;
    readonly segments?: readonly ScalableAssignedSegment[] | undefined;
}
interface ScalableTopicDAG {
    readonly epoch: Int64;
    readonly segments?: readonly SegmentInfoProto[] | undefined;
    readonly segmentBrokers?: readonly SegmentBrokerAddress[] | undefined;
    readonly controllerBrokerUrl?: string | undefined;
    readonly controllerBrokerUrlTls?: string | undefined;
}
interface ScalableTopicsDiff {
    readonly added?: readonly string[] | undefined;
    readonly removed?: readonly string[] | undefined;
}
interface ScalableTopicsSnapshot {
    readonly topics?: readonly string[] | undefined;
}
interface Schema$3 {
    readonly name: string;
    readonly schemaData: Uint8Array;
    readonly type: SchemaType$3 | (number & {});
    readonly properties?: readonly KeyValue$2[] | undefined;
}
interface SegmentBrokerAddress {
    readonly segmentId: Int64;
    readonly brokerUrl: string;
    readonly brokerUrlTls?: string | undefined;
}
interface SegmentInfoProto {
    readonly segmentId: Int64;
    readonly hashStart: number;
    readonly hashEnd: number;
    readonly state: SegmentState$2 | (number & {});
    readonly parentIds?: readonly Int64[] | undefined;
    readonly childIds?: readonly Int64[] | undefined;
    readonly createdAtEpoch: Int64;
    readonly sealedAtEpoch?: Int64 | undefined;
    readonly createdAtMs: Int64;
    readonly sealedAtMs?: Int64 | undefined;
    readonly legacyTopicName?: string | undefined;
    readonly entryBucketSplits?: readonly number[] | undefined;
}
interface SingleMessageMetadata {
    readonly properties?: readonly KeyValue$2[] | undefined;
    readonly partitionKey?: string | undefined;
    readonly payloadSize: number;
    readonly compactedOut?: boolean | undefined;
    readonly eventTime?: Int64 | undefined;
    readonly partitionKeyB64Encoded?: boolean | undefined;
    readonly orderingKey?: Uint8Array | undefined;
    readonly sequenceId?: Int64 | undefined;
    readonly nullValue?: boolean | undefined;
    readonly nullPartitionKey?: boolean | undefined;
}
interface Subscription {
    readonly topic: string;
    readonly subscription: string;
}
interface TcAssignment {
    readonly tcId: Int64;
    readonly brokerServiceUrl?: string | undefined;
    readonly brokerServiceUrlTls?: string | undefined;
}
interface TcAssignmentsSnapshot {
    readonly parallelism: number;
    readonly assignments?: readonly TcAssignment[] | undefined;
}
type FieldSupplier = (stored: any) => unknown;
type WhenMissing<T = unknown> = unknown extends T ? {
    readonly [field: string]: FieldSupplier | WhenMissing | undefined;
} : FieldSuppliers<ObjectsIn<T>>;
declare function defineRequest<V extends StandardValidator, R extends StandardValidator>(options: RequestOptions$2<V, R>): RequestDefinition<OutputOf<V>, InputOf$2<V>, OutputOf<R>, InputOf$2<R>>;
declare function defineTopic<Value, Input = never, Validator = unknown>(options: SchemaTopicOptions<Value, Input> & InferValidator<Validator>, ...none: SkipIfSet<Validator>): TopicDefinition<Value, Value | Input>;
declare function defineTopic<V extends StandardValidator>(options: JsonTopicOptions<V>): TopicDefinition<OutputOf<V>, InputOf$2<V>, LenientFields<V>>;
interface DefinitionOptions<Value> {
    readonly name: string;
    readonly key?: ((value: Value) => string | number | bigint | null | undefined) | undefined;
    readonly keyGroups?: number | undefined;
    readonly hashingScheme?: "JavaStringHash" | "Murmur3_32Hash" | "BoostHash" | undefined;
}
type InputOf<D extends TopicDefinition | RequestDefinition> = NonNullable<D["~types"]>["input"];
interface JsonTopicOptions<V extends StandardValidator> extends DefinitionOptions<OutputOf<V>> {
    readonly validator: V & Repeatable$2<V>;
    readonly avroDefinition?: object | string | false | undefined;
    readonly whenMissing?: WhenMissing<OutputOf<V>> | undefined;
    readonly maxValidationBytes?: number | undefined;
    readonly schema?: 'omitted; pass a validator as "validator"' | undefined;
}
type ReplyOf<D extends RequestDefinition> = NonNullable<D["~types"]>["reply"];
interface RequestDefinition<Value = unknown, Input = unknown, Reply = unknown, ReplyInput = unknown> {
    readonly kind: "request";
    readonly name: string;
    named(name: string): RequestDefinition<Value, Input, Reply, ReplyInput>;
    toString(): string;
    readonly "~types"?: {
        readonly value: Value;
        readonly input: Input;
        readonly reply: Reply;
        readonly replyInput: ReplyInput;
    };
}
interface RequestOptions$2<V extends StandardValidator, R extends StandardValidator> extends JsonTopicOptions<V> {
    readonly reply: R & Repeatable$2<R>;
    readonly storeRequests?: boolean | undefined;
}
interface SchemaTopicOptions<Value, Input = never> extends DefinitionOptions<NoInfer<Value>> {
    readonly schema: Schema$2<Value> & {
        "~input"?(value: Input): void;
    };
    readonly validator?: undefined;
}
interface TopicDefinition<Value = unknown, Input = unknown, Lenient = string> {
    readonly kind: "topic";
    readonly name: string;
    named(name: string): TopicDefinition<Value, Input, Lenient>;
    parse(json: string): Value;
    stringify(value: Input): string;
    toString(): string;
    readonly "~types"?: {
        readonly value: Value;
        readonly input: Input;
    };
}
type ValueOf<D extends TopicDefinition | RequestDefinition> = NonNullable<D["~types"]>["value"];
type LenientFields<V, Depth extends 0[] = [
]> = V extends {
    readonly fallback: unknown;
} ? string : Depth["length"] extends 8 ? string : V extends {
    readonly inferIn: unknown;
} ? never : InNode<V extends {
    readonly _zod: {
        readonly def: infer Node;
    };
} ? Node : V, [
    ...Depth,
    0
]>;
declare function fromBase64(text: string): Uint8Array | undefined;
declare function toBase64(bytes: Uint8Array): string;
interface CommandRefusal {
    readonly kind: "refused";
    readonly closeCode: 1006 | 1011;
    readonly reason: string;
}
type ConsumerCommand = {
    readonly kind: "acknowledge";
    readonly messageId: string;
} | {
    readonly kind: "negative-acknowledge";
    readonly messageId: string;
} | {
    readonly kind: "permit";
    readonly permitMessages: number;
} | {
    readonly kind: "is-end-of-topic";
} | {
    readonly kind: "unsubscribe";
};
interface DeliveryJson {
    readonly skipped?: readonly string[] | undefined;
    readonly messageId: string;
    readonly payload: string;
    readonly isNull?: boolean | undefined;
    readonly properties: Readonly<Record<string, string>>;
    readonly publishTime: string;
    readonly redeliveryCount: number;
    readonly eventTime?: string | undefined;
    readonly encryptionContext?: EncryptionContextJson | undefined;
    readonly key?: string | undefined;
}
interface EncryptionContextJson {
    readonly keys: Readonly<Record<string, {
        readonly keyValue: string;
        readonly metadata?: Readonly<Record<string, string>> | undefined;
    }>>;
    readonly param: string;
    readonly compressionType?: string | undefined;
    readonly uncompressedMessageSize?: number | undefined;
    readonly batchSize?: number | null | undefined;
}
type ReaderCommand = {
    readonly kind: "confirm";
    readonly count?: number | undefined;
} | {
    readonly kind: "is-end-of-topic";
};
type SessionMessage = {
    readonly kind: "message";
    readonly message: DeliveryJson;
} | {
    readonly kind: "end-of-topic";
    readonly endOfTopic: boolean;
};
declare function formatConsumerCommand(command: ConsumerCommand): string;
declare function formatDelivery(message: DeliveryJson): string;
declare function formatEndOfTopic(endOfTopic: boolean): string;
declare function parseConsumerCommand(text: string): ConsumerCommand | CommandRefusal;
declare function parseReaderCommand(text: string): ReaderCommand | CommandRefusal;
declare function parseSessionMessage(text: string): SessionMessage;
declare const KEY_GROUPS_CONTEXT = "pulsewire-key-groups";
declare const KEY_GROUPS_PROBE: string;
declare const KEY_GROUPS_REPLY = "{\"keyGroups\":true}";
type EncryptionKeys$2 = {
    readonly kind: "names";
    readonly names: readonly string[];
} | {
    readonly kind: "wrapped";
    readonly keys: Readonly<Record<string, WrappedKeyJson>>;
};
interface WrappedKeyJson {
    readonly keyValue: string;
    readonly metadata?: Readonly<Record<string, string>> | undefined;
}
declare function parseEncryptionKeys(text: string): EncryptionKeys$2;
type ConsumerParameters = ParameterValues<typeof CONSUMER_PARAMETERS>;
type ProducerParameters = ParameterValues<typeof PRODUCER_PARAMETERS>;
type ReaderParameters = ParameterValues<typeof READER_PARAMETERS>;
declare const CONSUMER_PARAMETERS: {
    readonly ackTimeoutMillis: {
        readonly kind: "integer";
        readonly min: 0;
        readonly default: 0;
    };
    readonly subscriptionType: {
        readonly kind: "choice";
        readonly values: readonly [
            "Exclusive",
            "Failover",
            "Shared",
            "Key_Shared"
        ];
        readonly default: "Exclusive";
    };
    readonly subscriptionMode: {
        readonly kind: "choice";
        readonly values: readonly [
            "Durable",
            "NonDurable"
        ];
        readonly default: "Durable";
    };
    readonly subscriptionInitialPosition: {
        readonly kind: "choice";
        readonly values: readonly [
            "Latest",
            "Earliest"
        ];
        readonly default: "Latest";
    };
    readonly receiverQueueSize: {
        readonly kind: "integer";
        readonly min: 0;
        readonly default: 1000;
    };
    readonly consumerName: {
        readonly kind: "text";
        readonly allowsBlank: false;
    };
    readonly priorityLevel: {
        readonly kind: "integer";
        readonly min: 0;
        readonly default: 0;
    };
    readonly maxRedeliverCount: {
        readonly kind: "integer";
        readonly min: 1;
    };
    readonly deadLetterTopic: {
        readonly kind: "text";
        readonly allowsBlank: false;
    };
    readonly initialSubscriptionName: {
        readonly kind: "text";
        readonly allowsBlank: false;
    };
    readonly pullMode: {
        readonly kind: "boolean";
        readonly default: false;
    };
    readonly negativeAckRedeliveryDelay: {
        readonly kind: "integer";
        readonly min: 0;
        readonly default: 60000;
    };
    readonly cryptoFailureAction: {
        readonly kind: "choice";
        readonly values: readonly [
            "FAIL",
            "DISCARD",
            "CONSUME"
        ];
        readonly default: "FAIL";
    };
    readonly token: {
        readonly kind: "text";
        readonly allowsBlank: true;
    };
};
declare const MAX_RECEIVER_QUEUE_SIZE = 1000;
declare const PRODUCER_PARAMETERS: {
    readonly sendTimeoutMillis: {
        readonly kind: "integer";
        readonly min: 0;
        readonly default: 30000;
    };
    readonly batchingEnabled: {
        readonly kind: "boolean";
        readonly default: false;
    };
    readonly batchingMaxMessages: {
        readonly kind: "integer";
        readonly min: 0;
        readonly default: 1000;
    };
    readonly maxPendingMessages: {
        readonly kind: "integer";
        readonly min: 0;
        readonly default: 1000;
    };
    readonly batchingMaxPublishDelay: {
        readonly kind: "integer";
        readonly min: 1;
        readonly default: 1;
    };
    readonly messageRoutingMode: {
        readonly kind: "choice";
        readonly values: readonly [
            "SinglePartition",
            "RoundRobinPartition",
            "CustomPartition"
        ];
        readonly default: "SinglePartition";
    };
    readonly compressionType: {
        readonly kind: "choice";
        readonly values: readonly [
            "NONE",
            "LZ4",
            "ZLIB",
            "ZSTD",
            "SNAPPY"
        ];
        readonly default: "NONE";
    };
    readonly producerName: {
        readonly kind: "text";
        readonly allowsBlank: false;
    };
    readonly initialSequenceId: {
        readonly kind: "long";
    };
    readonly hashingScheme: {
        readonly kind: "choice";
        readonly values: readonly [
            "JavaStringHash",
            "Murmur3_32Hash"
        ];
        readonly default: "JavaStringHash";
    };
    readonly encryptionKeys: {
        readonly kind: "text";
        readonly allowsBlank: true;
    };
    readonly token: {
        readonly kind: "text";
        readonly allowsBlank: true;
    };
};
declare function parseConsumerParameters(query: URLSearchParams): ConsumerParameters;
declare function parseProducerParameters(query: URLSearchParams): ProducerParameters;
declare function parseReaderParameters(query: URLSearchParams): ReaderParameters;
declare const READER_PARAMETERS: {
    readonly readerName: {
        readonly kind: "text";
        readonly allowsBlank: true;
    };
    readonly receiverQueueSize: {
        readonly kind: "integer";
        readonly min: 0;
        readonly default: 1000;
    };
    readonly messageId: {
        readonly kind: "text";
        readonly allowsBlank: true;
        readonly default: "latest";
    };
    readonly cryptoFailureAction: {
        readonly kind: "choice";
        readonly values: readonly [
            "FAIL",
            "DISCARD",
            "CONSUME"
        ];
        readonly default: "FAIL";
    };
    readonly token: {
        readonly kind: "text";
        readonly allowsBlank: true;
    };
};
type EndpointDomain = "persistent" | "non-persistent";
interface EndpointRefusal {
    readonly kind: "refused";
    readonly status: 302 | 400 | 404 | 500;
    readonly reason: string;
}
interface EndpointTopic {
    readonly domain: EndpointDomain;
    readonly tenant: string;
    readonly cluster?: string | undefined;
    readonly namespace: string;
    readonly topic: string;
}
type WebSocketEndpoint = ({
    readonly kind: "producer";
} & EndpointTopic) | ({
    readonly kind: "consumer";
    readonly subscription: string;
} & EndpointTopic) | ({
    readonly kind: "reader";
} & EndpointTopic) | {
    readonly kind: "multi-topic-consumer";
    readonly subscription: string;
};
declare function endpointTopicName({ domain, tenant, cluster, namespace, topic }: EndpointTopic): string;
declare function formatEndpointPath(endpoint: WebSocketEndpoint): string;
declare function parseEndpointPath(path: string): WebSocketEndpoint | EndpointRefusal;
declare function parseTopicSelection(query: URLSearchParams): {
    readonly kind: "topics";
    readonly topics: readonly string[];
} | {
    readonly kind: "pattern";
    readonly pattern: string;
} | undefined;
type WebSocketErrorCode = keyof typeof WEBSOCKET_ERRORS;
declare function formatSendResult(code?: WebSocketErrorCode): string;
declare function readSendResult(result: string): WebSocketErrorCode | undefined;
declare const WEBSOCKET_ERRORS: {
    readonly 1: "Failed to create producer";
    readonly 2: "Failed to subscribe";
    readonly 3: "Failed to deserialize from JSON";
    readonly 4: "Failed to serialize to JSON";
    readonly 5: "Failed to authenticate client";
    readonly 6: "Client is not authorized";
    readonly 7: "Invalid payload encoding";
    readonly 8: "Unknown error";
};
declare const DEFAULT_KEEP_ALIVE_MS = 30000;
declare const KEEP_ALIVE_PARAMETER = "pulsewireKeepAliveMs";
declare const LAST_PART_PREFIX = "=";
declare const PART_PREFIX = "+";
declare const PINGS_PER_KEEP_ALIVE = 2;
declare const SESSION_PARAMETER = "pulsewireSession";
declare const FORBIDDEN_CLOSE_CODE = 4403;
declare function formatReaderStart(startAfter: readonly string[]): string;
declare const MAX_AGE_CLOSE_CODE = 4000;
declare const UNAUTHENTICATED_CLOSE_CODE = 4401;
declare const MISSING_UPGRADE = "the request has no \"Upgrade: websocket\" header: a reverse proxy must forward the Upgrade and Connection headers";
interface Publish extends Omit<PublishJson, "payload" | "eventTime" | "properties" | "encryptionParam"> {
    readonly kind: "publish";
    readonly payload: Uint8Array;
    readonly properties: Readonly<Record<string, string>>;
    readonly eventTimeMs?: number | undefined;
    readonly encryptionParam?: Uint8Array | undefined;
}
interface PublishFatal {
    readonly kind: "fatal";
    readonly reason: string;
}
interface PublishJson {
    readonly payload: string;
    readonly properties?: Readonly<Record<string, string>> | undefined;
    readonly context?: string | undefined;
    readonly key?: string | undefined;
    readonly replicationClusters?: readonly string[] | undefined;
    readonly eventTime?: string | undefined;
    readonly deliverAfterMs?: number | undefined;
    readonly deliverAt?: number | undefined;
    readonly encryptionParam?: string | undefined;
    readonly compressionType?: string | undefined;
    readonly uncompressedMessageSize?: number | undefined;
}
interface PublishRefusal {
    readonly kind: "refused";
    readonly code: 3 | 7;
    readonly reason: string;
    readonly context?: string | undefined;
}
type Receipt = {
    readonly kind: "ok";
    readonly messageId: string;
    readonly context?: string | undefined;
} | {
    readonly kind: "error";
    readonly code: WebSocketErrorCode;
    readonly message: string;
    readonly context?: string | undefined;
};
interface ReceiptJson {
    readonly result: string;
    readonly messageId?: string | undefined;
    readonly errorMsg?: string | undefined;
    readonly context?: string | undefined;
    readonly errorCode: 0;
    readonly schemaVersion: 0;
}
declare function formatPublish(publish: PublishJson): string;
declare function formatReceipt(messageId: string, context: string | undefined): string;
declare function formatSendError(code: WebSocketErrorCode, message: string, context: string | undefined): string;
declare function parsePublish(text: string, onIgnored?: (name: string, known: readonly string[]) => void): Publish | PublishRefusal | PublishFatal;
declare function parseReceipt(text: string): Receipt;
type ParameterDefinition = {
    readonly kind: "boolean";
    readonly default: boolean;
} | {
    readonly kind: "integer";
    readonly min: number;
    readonly default?: number;
} | {
    readonly kind: "long";
    readonly default?: bigint;
} | {
    readonly kind: "choice";
    readonly values: readonly string[];
    readonly default?: string;
} | {
    readonly kind: "text";
    readonly allowsBlank: boolean;
    readonly default?: string;
};
type ParameterTable = Readonly<Record<string, ParameterDefinition>>;
type ParameterValues<T extends ParameterTable> = {
    readonly [K in keyof T]?: ValueOf$3<T[K]> | undefined;
};
declare function formatParameters<T extends ParameterTable>(table: T, values: ParameterValues<T>): string;
declare function parseParameters<T extends ParameterTable>(table: T, query: URLSearchParams): ParameterValues<T>;
declare function parseSessionNames(endpoint: WebSocketEndpoint, query: URLSearchParams, resolve?: (topic: string) => string): SessionNames;
declare function formatTimestamp(ms: number): string;
declare function parseTimestamp(text: string): number | undefined;
declare namespace entry$21 {
    export { Authentication, AthenzConfig, AthenzX509Config, AuthenticationAthenz, AuthenticationBasic, AuthenticationOauth2, Oauth2Params, AuthenticationTls, AuthenticationToken, AutoClusterFailoverConfig, ServiceInfo$2 as ServiceInfo, Client, ClientConfig, ClientConfigBase, CompressionType$2 as CompressionType, Consumer$2 as Consumer, ConsumerConfig, ConsumerCryptoFailureAction$2 as ConsumerCryptoFailureAction, InitialPosition$2 as InitialPosition, RegexSubscriptionMode$2 as RegexSubscriptionMode, SubscriptionType$3 as SubscriptionType, ConsumerBatchReceivePolicy, ConsumerKeyShareMode, ConsumerKeyShareStickyRange, ConsumerKeyShareStickyRanges, DeadLetterPolicy$2 as DeadLetterPolicy, KeySharedPolicy$2 as KeySharedPolicy, CryptoKeyReader$2 as CryptoKeyReader, EncryptionKeyAnswer$2 as EncryptionKeyAnswer, EncryptionKeyInfo$2 as EncryptionKeyInfo, EncryptionKeyResult$2 as EncryptionKeyResult, EncryptionContext$2 as EncryptionContext, EncryptionKey, LogHandler, LogLevel, Message$2 as Message, MessageId$2 as MessageId, MessageRouter$2 as MessageRouter, TopicMetadata$2 as TopicMetadata, Producer$2 as Producer, HashingScheme$2 as HashingScheme, MessageRoutingMode$2 as MessageRoutingMode, ProducerAccessMode$2 as ProducerAccessMode, ProducerBatchType, ProducerConfig, ProducerCryptoFailureAction$2 as ProducerCryptoFailureAction, ProducerMessage$2 as ProducerMessage, hasNextAsync, Reader$2 as Reader, ReaderConfig, ResultError, ResultName, entry$22 as ProtobufNativeSchema, SchemaInfo$2 as SchemaInfo, SchemaType$2 as SchemaType };
}
interface AthenzConfig {
    tenantDomain: string;
    tenantService: string;
    providerDomain: string;
    privateKey: string;
    ztsUrl: string;
    keyId?: string | undefined;
    principalHeader?: string | undefined;
    roleHeader?: string | undefined;
    caCert?: string | undefined;
    tokenExpirationTime?: string | undefined;
}
interface AthenzX509Config {
    providerDomain: string;
    privateKey: string;
    x509CertChain: string;
    ztsUrl: string;
    roleHeader?: string | undefined;
    caCert?: string | undefined;
}
declare class AuthenticationAthenz implements Authentication {
    readonly methodName = "athenz";
    constructor(_params: string | AthenzConfig | AthenzX509Config);
    getAuthData(): Uint8Array;
}
declare class AuthenticationBasic extends BasicAuthentication {
    constructor(params: {
        username: string;
        password: string;
    });
}
declare class AuthenticationOauth2 extends OAuth2Authentication {
    constructor(params: Oauth2Params | string);
}
interface Oauth2Params {
    type: string;
    issuer_url: string;
    client_id?: string | undefined;
    client_secret?: string | undefined;
    private_key?: string | undefined;
    audience?: string | undefined;
    scope?: string | undefined;
    tokenEndpointAuthMethod?: string | undefined;
    tls_cert_file?: string | undefined;
    tls_key_file?: string | undefined;
}
declare class AuthenticationTls extends TlsAuthentication {
    constructor(params: {
        certificatePath: string;
        privateKeyPath: string;
    });
}
declare class AuthenticationToken extends TokenAuthentication {
    constructor(params: {
        token: string | (() => string) | (() => Promise<string>);
    });
    getAuthData(request: AuthenticationRequest): Promise<Uint8Array>;
    getHttpHeaders(request: AuthenticationRequest): Promise<Readonly<Record<string, string>>>;
}
interface AutoClusterFailoverConfig {
    primary: ServiceInfo$2;
    secondary: ServiceInfo$2[];
    checkIntervalMs?: number | undefined;
    failoverThreshold?: number | undefined;
    switchBackThreshold?: number | undefined;
}
type ServiceInfo$2 = string | {
    serviceUrl: string;
    authentication?: Authentication | undefined;
    tlsTrustCertsFilePath?: string | undefined;
};
declare class Client {
    static setLogHandler(logHandler: LogHandler | null): void;
    constructor(config: ClientConfig);
    createProducer(config: ProducerConfig): Promise<Producer$2>;
    subscribe(config: ConsumerConfig): Promise<Consumer$2>;
    createReader(config: ReaderConfig): Promise<Reader$2>;
    getPartitionsForTopic(topic: string): Promise<string[]>;
    close(): Promise<null>;
}
type ClientConfig = ClientConfigBase & ({
    serviceUrl: string;
    serviceUrlProvider?: never;
} | {
    serviceUrl?: never;
    serviceUrlProvider: AutoClusterFailoverConfig;
});
interface ClientConfigBase {
    authentication?: Authentication | undefined;
    operationTimeoutSeconds?: number | undefined;
    ioThreads?: number | undefined;
    messageListenerThreads?: number | undefined;
    concurrentLookupRequest?: number | undefined;
    tlsTrustCertsFilePath?: string | undefined;
    tlsCertificateFilePath?: string | undefined;
    tlsPrivateKeyFilePath?: string | undefined;
    tlsValidateHostname?: boolean | undefined;
    tlsAllowInsecureConnection?: boolean | undefined;
    statsIntervalInSeconds?: number | undefined;
    listenerName?: string | undefined;
    log?: LogHandler | undefined;
    logLevel?: LogLevel | undefined;
    connectionTimeoutMs?: number | undefined;
}
type CompressionType$2 = "None" | "Zlib" | "LZ4" | "ZSTD" | "SNAPPY";
declare class Consumer$2 {
    receive(timeout?: number): Promise<Message$2>;
    batchReceive(): Promise<Message$2[]>;
    acknowledge(message: Message$2): Promise<null>;
    acknowledgeId(messageId: MessageId$2): Promise<null>;
    negativeAcknowledge(message: Message$2): void;
    negativeAcknowledgeId(messageId: MessageId$2): void;
    acknowledgeCumulative(message: Message$2): Promise<null>;
    acknowledgeCumulativeId(messageId: MessageId$2): Promise<null>;
    seek(messageId: MessageId$2): Promise<null>;
    seekTimestamp(timestamp: number): Promise<null>;
    isConnected(): boolean;
    close(): Promise<null>;
    unsubscribe(): Promise<null>;
}
interface ConsumerConfig {
    topic?: string | undefined;
    topics?: string[] | undefined;
    topicsPattern?: string | undefined;
    subscription: string;
    subscriptionType?: SubscriptionType$3 | undefined;
    subscriptionInitialPosition?: InitialPosition$2 | undefined;
    ackTimeoutMs?: number | undefined;
    nAckRedeliverTimeoutMs?: number | undefined;
    receiverQueueSize?: number | undefined;
    receiverQueueSizeAcrossPartitions?: number | undefined;
    consumerName?: string | undefined;
    properties?: {
        [key: string]: string;
    } | undefined;
    listener?: ((message: Message$2, consumer: Consumer$2) => unknown) | undefined;
    readCompacted?: boolean | undefined;
    privateKeyPath?: string | undefined;
    cryptoKeyReader?: CryptoKeyReader$2<EncryptionKeyResult$2> | undefined;
    cryptoFailureAction?: ConsumerCryptoFailureAction$2 | undefined;
    maxPendingChunkedMessage?: number | undefined;
    autoAckOldestChunkedMessageOnQueueFull?: boolean | number | undefined;
    schema?: SchemaInfo$2 | undefined;
    batchIndexAckEnabled?: boolean | undefined;
    regexSubscriptionMode?: RegexSubscriptionMode$2 | undefined;
    deadLetterPolicy?: DeadLetterPolicy$2 | undefined;
    batchReceivePolicy?: ConsumerBatchReceivePolicy | undefined;
    keySharedPolicy?: KeySharedPolicy$2 | undefined;
    replicateSubscriptionState?: boolean | undefined;
}
type ConsumerCryptoFailureAction$2 = "FAIL" | "DISCARD" | "CONSUME";
type InitialPosition$2 = "Latest" | "Earliest";
type RegexSubscriptionMode$2 = "PersistentOnly" | "NonPersistentOnly" | "AllTopics";
type SubscriptionType$3 = "Exclusive" | "Shared" | "KeyShared" | "Failover";
interface ConsumerBatchReceivePolicy {
    maxNumMessages?: number | undefined;
    maxNumBytes?: number | undefined;
    timeoutMs?: number | undefined;
}
type ConsumerKeyShareMode = "AutoSplit" | "Sticky";
interface ConsumerKeyShareStickyRange {
    start: number;
    end: number;
}
type ConsumerKeyShareStickyRanges = ConsumerKeyShareStickyRange[];
interface DeadLetterPolicy$2 {
    deadLetterTopic: string;
    maxRedeliverCount?: number | undefined;
    initialSubscriptionName?: string | undefined;
}
interface KeySharedPolicy$2 {
    keyShareMode?: ConsumerKeyShareMode | undefined;
    allowOutOfOrderDelivery?: boolean | undefined;
    stickyRanges?: ConsumerKeyShareStickyRanges | undefined;
}
declare class CryptoKeyReader$2<A extends EncryptionKeyResult$2 = EncryptionKeyInfo$2> {
    getPublicKey(keyName: string, metadata: {
        [key: string]: string;
    }): A;
    getPrivateKey(keyName: string, metadata: {
        [key: string]: string;
    }): A;
}
type EncryptionKeyAnswer$2 = EncryptionKeyResult$2;
interface EncryptionKeyInfo$2 {
    key: Buffer;
    metadata: {
        [key: string]: string;
    };
}
type EncryptionKeyResult$2 = EncryptionKeyInfo$2 | Promise<EncryptionKeyInfo$2>;
interface EncryptionContext$2 {
    keys: EncryptionKey[];
    param: Buffer;
    algorithm: string;
    compressionType: CompressionType$2;
    uncompressedMessageSize: number;
    batchSize: number;
    isDecryptionFailed: boolean;
}
interface EncryptionKey {
    key: string;
    value: Buffer;
    metadata: {
        [key: string]: string;
    };
}
type LogHandler = (level: LogLevel, file: string, line: number, message: string) => void;
type LogLevel = Levels;
declare const LogLevel: typeof Levels;
declare namespace LogLevel {
    type DEBUG = Levels.DEBUG;
    type INFO = Levels.INFO;
    type WARN = Levels.WARN;
    type ERROR = Levels.ERROR;
}
declare class Message$2 {
    getTopicName(): string;
    getProperties(): {
        [key: string]: string;
    };
    getData(): Buffer;
    getMessageId(): MessageId$2;
    getPublishTimestamp(): number;
    getEventTimestamp(): number;
    getRedeliveryCount(): number;
    getPartitionKey(): string;
    getOrderingKey(): string;
    getProducerName(): string;
    isReplicated(): boolean;
    getReplicatedFrom(): string;
    getEncryptionContext(): EncryptionContext$2 | null;
}
declare class MessageId$2 {
    static earliest(): MessageId$2;
    static latest(): MessageId$2;
    static deserialize(data: Buffer): MessageId$2;
    serialize(): Buffer;
    toString(): string;
}
type MessageRouter$2 = (message: Message$2, topicMetadata: TopicMetadata$2) => number;
interface TopicMetadata$2 {
    numPartitions: number;
}
declare class Producer$2 {
    send(message: ProducerMessage$2): Promise<MessageId$2>;
    flush(): Promise<null>;
    close(): Promise<null>;
    getProducerName(): string;
    getTopic(): string;
    isConnected(): boolean;
}
type HashingScheme$2 = "Murmur3_32Hash" | "BoostHash" | "JavaStringHash";
type MessageRoutingMode$2 = "UseSinglePartition" | "RoundRobinDistribution" | "CustomPartition";
type ProducerAccessMode$2 = "Shared" | "Exclusive" | "WaitForExclusive" | "ExclusiveWithFencing";
type ProducerBatchType = "DefaultBatching" | "KeyBasedBatching";
interface ProducerConfig {
    topic: string;
    producerName?: string | undefined;
    sendTimeoutMs?: number | undefined;
    initialSequenceId?: number | undefined;
    maxPendingMessages?: number | undefined;
    maxPendingMessagesAcrossPartitions?: number | undefined;
    blockIfQueueFull?: boolean | undefined;
    messageRoutingMode?: MessageRoutingMode$2 | undefined;
    hashingScheme?: HashingScheme$2 | undefined;
    compressionType?: CompressionType$2 | undefined;
    batchingEnabled?: boolean | undefined;
    batchingMaxPublishDelayMs?: number | undefined;
    batchingMaxMessages?: number | undefined;
    properties?: {
        [key: string]: string;
    } | undefined;
    publicKeyPath?: string | undefined;
    encryptionKey?: string | undefined;
    encryptionKeys?: string[] | undefined;
    cryptoKeyReader?: CryptoKeyReader$2<EncryptionKeyResult$2> | undefined;
    cryptoFailureAction?: ProducerCryptoFailureAction$2 | undefined;
    chunkingEnabled?: boolean | undefined;
    schema?: SchemaInfo$2 | undefined;
    accessMode?: ProducerAccessMode$2 | undefined;
    batchingType?: ProducerBatchType | undefined;
    messageRouter?: MessageRouter$2 | undefined;
    batchingMaxAllowedSizeInBytes?: number | undefined;
}
type ProducerCryptoFailureAction$2 = "FAIL" | "SEND";
interface ProducerMessage$2 {
    data: Buffer;
    properties?: {
        [key: string]: string;
    } | undefined;
    eventTimestamp?: number | undefined;
    sequenceId?: number | undefined;
    partitionKey?: string | undefined;
    orderingKey?: string | undefined;
    replicationClusters?: string[] | undefined;
    deliverAfter?: number | undefined;
    deliverAt?: number | undefined;
    disableReplication?: boolean | undefined;
}
declare function hasNextAsync(reader: Reader$2): Promise<boolean>;
declare class Reader$2 {
    readNext(timeout?: number): Promise<Message$2>;
    hasNext(): boolean;
    isConnected(): boolean;
    seek(messageId: MessageId$2): Promise<null>;
    seekTimestamp(timestamp: number): Promise<null>;
    close(): Promise<null>;
}
interface ReaderConfig {
    topic: string;
    startMessageId: MessageId$2;
    receiverQueueSize?: number | undefined;
    readerName?: string | undefined;
    subscriptionRolePrefix?: string | undefined;
    readCompacted?: boolean | undefined;
    listener?: ((message: Message$2, reader: Reader$2) => unknown) | undefined;
    privateKeyPath?: string | undefined;
    cryptoFailureAction?: ConsumerCryptoFailureAction$2 | undefined;
}
declare class ResultError extends Error {
    readonly result: ResultName;
    readonly code: PulsarErrorCode;
    readonly retryable: boolean;
    constructor(message: string, result: ResultName, code: PulsarErrorCode, cause?: PulsarError);
}
type ResultName = "AlreadyClosed" | "AuthenticationError" | "AuthorizationError" | "BrokerMetadataError" | "BrokerPersistenceError" | "ChecksumError" | "ConnectError" | "ConsumerBusy" | "ConsumerNotFound" | "CryptoError" | "IncompatibleSchema" | "InvalidConfiguration" | "InvalidMessage" | "InvalidTopicName" | "InvalidUrl" | "LookupError" | "MessageTooBig" | "NotConnected" | "OperationNotSupported" | "ProducerBlockedQuotaExceededException" | "ProducerBusy" | "ProducerQueueIsFull" | "ResultConsumerAssignError" | "ResultCumulativeAcknowledgementNotAllowedError" | "ResultInvalidTxnStatusError" | "ResultMemoryBufferIsFull" | "ResultNotAllowedError" | "ResultProducerFenced" | "ResultTransactionConflict" | "ResultTransactionCoordinatorNotFoundError" | "ResultTransactionNotFound" | "ServiceUnitNotReady" | "SubscriptionNotFound" | "TimeOut" | "TooManyLookupRequestException" | "TopicNotFound" | "TopicTerminated" | "UnknownError" | "UnsupportedVersionError";
declare namespace entry$22 {
    export { createRootFromJson, createSchemaInfoFromRoot, CreateSchemaInfoFromRootOptions };
}
interface SchemaInfo$2 {
    schemaType: SchemaType$2;
    name?: string | undefined;
    schema?: string | undefined;
    properties?: Record<string, string> | undefined;
}
type SchemaType$2 = "None" | "String" | "Json" | "Protobuf" | "Avro" | "Boolean" | "Int8" | "Int16" | "Int32" | "Int64" | "Float32" | "Float64" | "KeyValue" | "ProtobufNative" | "Bytes" | "AutoConsume" | "AutoPublish";
declare class PulsarWebSocketClient extends WebSocketClient {
    #private;
    constructor(options: ClientOptions$2);
}
interface CallOptions$2 {
    readonly signal?: AbortSignal | undefined;
}
type Acknowledgeable$2<T> = Message$3<T> | MessageIdLike | readonly (Message$3<T> | MessageIdLike)[];
interface Consumer$3<T> extends AsyncIterable<Message$3<T>>, AsyncDisposable {
    readonly topic: string | undefined;
    readonly subscription: string;
    readonly name: string | undefined;
    readonly state: SessionState;
    statistics(): ConsumerStatistics$3;
    receive(options?: ReceiveOptions$2): Promise<Message$3<T>>;
    messages(options?: {
        readonly signal?: AbortSignal | undefined;
    }): AsyncIterableIterator<Message$3<T>>;
    acknowledge(messages: Acknowledgeable$2<T>): Promise<void>;
    negativeAcknowledge(messages: Acknowledgeable$2<T>): void;
    isEndOfTopic(options?: ReceiveOptions$2): Promise<boolean>;
    unsubscribe(): Promise<void>;
    close(): Promise<void>;
    on<K extends keyof ConsumerEvents$2>(name: K, listener: Listener<ConsumerEvents$2[K]>): () => void;
}
interface ConsumerEvents$2 {
    readonly stateChange: StateChange;
    readonly unreadableMessage: UnreadableMessage$2;
}
interface ConsumerStatistics$3 {
    readonly totalMsgsReceived: number;
    readonly totalAcksSent: number;
    readonly totalAcksDropped: number;
    readonly msgNumInReceiverQueue: number;
}
interface UnreadableMessage$2 {
    readonly messageId: string;
    readonly error: PulsarError$2;
    readonly isAcknowledged: boolean;
}
type ConsumerOptions$2<T = Uint8Array, Name = string> = (ConsumerSettings$2<T> & {
    readonly topic: Name;
    readonly topics?: undefined;
    readonly topicsPattern?: undefined;
}) | (ConsumerSettings$2<T> & {
    readonly topics: readonly Name[];
    readonly topic?: undefined;
    readonly topicsPattern?: undefined;
}) | (ConsumerSettings$2<T> & {
    readonly topicsPattern: string;
    readonly topic?: undefined;
    readonly topics?: undefined;
});
interface ConsumerSettings$2<T = Uint8Array> {
    readonly subscription: string;
    readonly subscriptionType?: SubscriptionType$4 | undefined;
    readonly subscriptionMode?: SubscriptionMode$2 | undefined;
    readonly subscriptionInitialPosition?: SubscriptionInitialPosition$2 | undefined;
    readonly consumerName?: string | undefined;
    readonly priorityLevel?: number | undefined;
    readonly schema?: Schema$4<T> | undefined;
    readonly receiverQueueSize?: number | undefined;
    readonly pullMode?: boolean | undefined;
    readonly ackTimeoutMs?: number | undefined;
    readonly negativeAckRedeliveryDelayMs?: number | undefined;
    readonly deadLetterPolicy?: DeadLetterPolicy$3 | undefined;
    readonly decryption?: MessageDecryptor | undefined;
    readonly cryptoFailureAction?: CryptoFailureAction | undefined;
}
type CryptoFailureAction = "FAIL" | "DISCARD" | "CONSUME";
interface DeadLetterPolicy$3 {
    readonly maxRedeliverCount: number;
    readonly deadLetterTopic?: string | undefined;
    readonly initialSubscriptionName?: string | undefined;
}
type SubscriptionInitialPosition$2 = "Latest" | "Earliest";
type SubscriptionMode$2 = "Durable" | "NonDurable";
type SubscriptionType$4 = "Exclusive" | "Failover" | "Shared" | "Key_Shared";
interface DecryptedMessage {
    readonly payload: Uint8Array;
    readonly isNull?: boolean | undefined;
    readonly key?: string | undefined;
    readonly properties?: Readonly<Record<string, string>> | undefined;
    readonly eventTime?: number | undefined;
}
interface Message$3<T> {
    readonly messageId: string;
    readonly topic: string | undefined;
    readonly value: T;
    readonly isNull?: boolean;
    readonly data: Uint8Array;
    readonly key: string | undefined;
    readonly properties: Readonly<Record<string, string>>;
    readonly publishTime: number;
    readonly eventTime: number | undefined;
    readonly redeliveryCount: number;
    readonly encryptionContext: EncryptionContextJson | undefined;
}
interface MessageDecryptor {
    decrypt(payload: Uint8Array, context: EncryptionContextJson): Promise<readonly DecryptedMessage[]>;
}
type ReceiveOptions$2 = WaitOptions$2;
type EncryptionKeyAnswer$3 = EncryptionKeyResult$3;
interface EncryptionKeyInfo$3 {
    readonly key: string | Uint8Array;
    readonly metadata?: Readonly<Record<string, string>> | undefined;
}
type EncryptionKeyResult$3 = EncryptionKeyInfo$3 | undefined | Promise<EncryptionKeyInfo$3 | undefined>;
interface PrivateKeyReader {
    getPrivateKey(keyName: string, metadata: Readonly<Record<string, string>>): EncryptionKeyResult$3;
}
interface PublicKeyReader {
    getPublicKey(keyName: string, metadata: Readonly<Record<string, string>>): EncryptionKeyResult$3;
}
interface MessageDecryptionOptions {
    readonly cryptoKeyReader: PrivateKeyReader;
    readonly decompress?: ((compressionType: string, data: Uint8Array, uncompressedSize: number) => Uint8Array | Promise<Uint8Array>) | undefined;
}
declare class MessageDecryption implements MessageDecryptor {
    #private;
    constructor(options: MessageDecryptionOptions);
    decrypt(payload: Uint8Array, context: EncryptionContextJson): Promise<readonly DecryptedMessage[]>;
}
interface MessageEncryptionOptions {
    readonly keyName: string;
    readonly cryptoKeyReader: PublicKeyReader;
}
declare class MessageEncryption implements MessageEncryptor {
    #private;
    constructor(options: MessageEncryptionOptions);
    encryptionKeys(): Promise<string>;
    encrypt(payload: Uint8Array): Promise<EncryptedPayload>;
}
type PulsarErrorCode$2 = "ALREADY_CLOSED" | "AUTHENTICATION" | "AUTHORIZATION" | "CONNECT" | "CONSUMER_BUSY" | "CRYPTO" | "INCOMPATIBLE_SCHEMA" | "INVALID_CONFIGURATION" | "INVALID_MESSAGE" | "MESSAGE_TOO_BIG" | "NOT_ALLOWED" | "NOT_CONNECTED" | "NOT_SUPPORTED" | "PRODUCER_BLOCKED_QUOTA_EXCEEDED" | "PRODUCER_BUSY" | "PRODUCER_QUEUE_IS_FULL" | "SCHEMA_SERIALIZATION" | "SERVICE_NOT_READY" | "TIMEOUT" | "TOO_MANY_REQUESTS" | "TOPIC_NOT_FOUND" | "TOPIC_TERMINATED" | "UNKNOWN_SERVER_ERROR";
interface PulsarErrorContext$2 {
    readonly topic?: string | undefined;
    readonly subscription?: string | undefined;
    readonly producerName?: string | undefined;
    readonly consumerName?: string | undefined;
    readonly serverError?: string | undefined;
    readonly apiErrorCode?: WebSocketErrorCode | undefined;
    readonly httpStatus?: number | undefined;
    readonly closeCode?: number | undefined;
    readonly cause?: unknown;
}
declare class AlreadyClosedError$2 extends PulsarError$2 {
    readonly name = "AlreadyClosedError";
    readonly code = "ALREADY_CLOSED";
    readonly retryable = false;
}
declare class AuthenticationError$2 extends PulsarError$2 {
    readonly name = "AuthenticationError";
    readonly code = "AUTHENTICATION";
    readonly retryable = false;
}
declare class AuthorizationError$2 extends PulsarError$2 {
    readonly name = "AuthorizationError";
    readonly code = "AUTHORIZATION";
    readonly retryable = false;
}
declare class ConnectError$2 extends PulsarError$2 {
    readonly name = "ConnectError";
    readonly code = "CONNECT";
    readonly retryable = true;
}
declare class ConsumerBusyError$2 extends PulsarError$2 {
    readonly name = "ConsumerBusyError";
    readonly code = "CONSUMER_BUSY";
    readonly retryable = false;
}
declare class CryptoError$2 extends PulsarError$2 {
    readonly name = "CryptoError";
    readonly code = "CRYPTO";
    readonly retryable = false;
}
declare class IncompatibleSchemaError$2 extends PulsarError$2 {
    readonly name = "IncompatibleSchemaError";
    readonly code = "INCOMPATIBLE_SCHEMA";
    readonly retryable = false;
}
declare class InvalidConfigurationError$2 extends PulsarError$2 {
    readonly name = "InvalidConfigurationError";
    readonly code = "INVALID_CONFIGURATION";
    readonly retryable = false;
    readonly problems: readonly OptionProblem[];
    constructor(subject: string, problems: readonly OptionProblem[]);
}
declare class InvalidMessageError$2 extends PulsarError$2 {
    readonly name = "InvalidMessageError";
    readonly code = "INVALID_MESSAGE";
    readonly retryable = false;
}
declare class MessageTooBigError$2 extends PulsarError$2 {
    readonly name = "MessageTooBigError";
    readonly code = "MESSAGE_TOO_BIG";
    readonly retryable = false;
}
declare class NotAllowedError$2 extends PulsarError$2 {
    readonly name = "NotAllowedError";
    readonly code = "NOT_ALLOWED";
    readonly retryable = false;
}
declare class NotConnectedError$2 extends PulsarError$2 {
    readonly name = "NotConnectedError";
    readonly code = "NOT_CONNECTED";
    readonly retryable = true;
}
declare class NotSupportedError$2 extends PulsarError$2 {
    readonly name = "NotSupportedError";
    readonly code = "NOT_SUPPORTED";
    readonly retryable = false;
}
declare class ProducerBlockedQuotaExceededError$2 extends PulsarError$2 {
    readonly name = "ProducerBlockedQuotaExceededError";
    readonly code = "PRODUCER_BLOCKED_QUOTA_EXCEEDED";
    readonly retryable = true;
}
declare class ProducerBusyError$2 extends PulsarError$2 {
    readonly name = "ProducerBusyError";
    readonly code = "PRODUCER_BUSY";
    readonly retryable = false;
}
declare class ProducerQueueIsFullError$2 extends PulsarError$2 {
    readonly name = "ProducerQueueIsFullError";
    readonly code = "PRODUCER_QUEUE_IS_FULL";
    readonly retryable = true;
}
declare abstract class PulsarError$2 extends Error {
    abstract readonly code: PulsarErrorCode$2;
    abstract readonly retryable: boolean;
    readonly serverError: string | undefined;
    readonly topic: string | undefined;
    readonly subscription?: string | undefined;
    readonly producerName: string | undefined;
    readonly consumerName: string | undefined;
    readonly apiErrorCode: WebSocketErrorCode | undefined;
    readonly httpStatus: number | undefined;
    readonly closeCode: number | undefined;
    constructor(message: string, context?: PulsarErrorContext$2);
    static isPulsarError(value: unknown): value is PulsarError$2;
}
declare class SchemaSerializationError$2 extends PulsarError$2 {
    readonly name = "SchemaSerializationError";
    readonly code = "SCHEMA_SERIALIZATION";
    readonly retryable = false;
}
declare class ServiceNotReadyError$2 extends PulsarError$2 {
    readonly name = "ServiceNotReadyError";
    readonly code = "SERVICE_NOT_READY";
    readonly retryable = true;
}
declare class TimeoutError$2 extends PulsarError$2 {
    readonly name = "TimeoutError";
    readonly code = "TIMEOUT";
    readonly retryable = true;
}
declare class TooManyRequestsError$2 extends PulsarError$2 {
    readonly name = "TooManyRequestsError";
    readonly code = "TOO_MANY_REQUESTS";
    readonly retryable = true;
}
declare class TopicNotFoundError$2 extends PulsarError$2 {
    readonly name = "TopicNotFoundError";
    readonly code = "TOPIC_NOT_FOUND";
    readonly retryable = false;
}
declare class TopicTerminatedError$2 extends PulsarError$2 {
    readonly name = "TopicTerminatedError";
    readonly code = "TOPIC_TERMINATED";
    readonly retryable = false;
}
declare class UnknownServerError$2 extends PulsarError$2 {
    readonly name = "UnknownServerError";
    readonly code = "UNKNOWN_SERVER_ERROR";
    readonly retryable = true;
}
type MessageIdLike = string | {
    toBase64(): string;
};
interface BackoffOptions$2 {
    readonly initialMs: number;
    readonly maxMs: number;
    readonly unreachableMaxMs: number;
    readonly maxReconnects: number;
}
interface ClientOptions$2 {
    readonly serviceUrl: string;
    readonly token?: TokenSource$2 | undefined;
    readonly sendsTokenInQuery?: boolean | undefined;
    readonly headers?: Readonly<Record<string, string>> | undefined;
    readonly tls?: TlsOptions$2 | undefined;
    readonly agent?: object | undefined;
    readonly operationTimeoutMs?: number | undefined;
    readonly connectionTimeoutMs?: number | undefined;
    readonly keepAliveIntervalMs?: number | undefined;
    readonly backoff?: Partial<BackoffOptions$2> | undefined;
    readonly logger?: Logger | undefined;
}
interface EncryptedPayload {
    readonly payload: Uint8Array;
    readonly param: Uint8Array;
}
interface MessageEncryptor {
    encryptionKeys(): Promise<string>;
    encrypt(payload: Uint8Array): Promise<EncryptedPayload>;
}
interface CloseProducerOptions$2 {
    readonly drain?: boolean | undefined;
}
interface Producer$3<T> extends AsyncDisposable {
    readonly topic: string;
    readonly name: string | undefined;
    readonly state: SessionState;
    statistics(): ProducerStatistics$3;
    send(message: ProducerMessage$3<T>, options?: SendOptions$2): Promise<string>;
    flush(options?: SendOptions$2): Promise<void>;
    close(options?: CloseProducerOptions$2): Promise<void>;
    on<K extends keyof ProducerEvents$2>(name: K, listener: Listener<ProducerEvents$2[K]>): () => void;
}
interface ProducerEvents$2 {
    readonly stateChange: StateChange;
}
interface ProducerStatistics$3 {
    readonly totalMsgsSent: number;
    readonly totalSendFailed: number;
    readonly totalMsgsResent: number;
    readonly pendingQueueSize: number;
    readonly pendingQueueBytes: number;
    readonly waitingMessages: number;
}
interface ProducerMessage$3<T> {
    readonly value: T;
    readonly key?: string | undefined;
    readonly properties?: Readonly<Record<string, string>> | undefined;
    readonly eventTime?: number | Date | undefined;
    readonly deliverAt?: number | Date | undefined;
    readonly deliverAfterMs?: number | undefined;
    readonly replicationClusters?: readonly string[] | undefined;
}
interface SendOptions$2 {
    readonly signal?: AbortSignal | undefined;
}
type CompressionType$3 = "NONE" | "LZ4" | "ZLIB" | "ZSTD" | "SNAPPY";
type HashingScheme$3 = "JavaStringHash" | "Murmur3_32Hash";
type MessageRoutingMode$3 = "SinglePartition" | "RoundRobinPartition";
interface ProducerOptions$2<T = Uint8Array, Name = string> {
    readonly topic: Name;
    readonly name?: string | undefined;
    readonly schema?: Schema$4<T> | undefined;
    readonly sendTimeoutMs?: number | undefined;
    readonly batchingEnabled?: boolean | undefined;
    readonly batchingMaxMessages?: number | undefined;
    readonly batchingMaxPublishDelayMs?: number | undefined;
    readonly maxPendingMessages?: number | undefined;
    readonly maxPendingBytes?: number | undefined;
    readonly blockIfQueueFull?: boolean | undefined;
    readonly maxTextFrameSizeBytes?: number | undefined;
    readonly messageRoutingMode?: MessageRoutingMode$3 | undefined;
    readonly compressionType?: CompressionType$3 | undefined;
    readonly hashingScheme?: HashingScheme$3 | undefined;
    readonly initialSequenceId?: bigint | number | undefined;
    readonly encryptionKeys?: readonly string[] | undefined;
    readonly encryption?: MessageEncryptor | undefined;
}
interface Reader$3<T> extends AsyncIterable<Message$3<T>>, AsyncDisposable {
    readonly topic: string;
    readonly name: string | undefined;
    readonly state: SessionState;
    readNext(options?: ReceiveOptions$2): Promise<Message$3<T>>;
    messages(options?: {
        readonly signal?: AbortSignal | undefined;
    }): AsyncIterableIterator<Message$3<T>>;
    isEndOfTopic(options?: ReceiveOptions$2): Promise<boolean>;
    close(): Promise<void>;
    on<K extends keyof ReaderEvents$2>(name: K, listener: Listener<ReaderEvents$2[K]>): () => void;
}
interface ReaderEvents$2 {
    readonly stateChange: StateChange;
    readonly gap: ReaderGap;
    readonly skipped: readonly string[];
}
interface ReaderGap {
    readonly code: "EXPIRED" | "UNKNOWN_POSITION" | "UNREADABLE" | "FELL_BEHIND";
    readonly detail: string;
}
interface ReaderOptions$2<T = Uint8Array, Name = string> {
    readonly topic: Name;
    readonly startMessageId?: MessageIdLike | undefined;
    readonly readerName?: string | undefined;
    readonly receiverQueueSize?: number | undefined;
    readonly schema?: Schema$4<T> | undefined;
    readonly cryptoFailureAction?: "FAIL" | "DISCARD" | "CONSUME" | undefined;
}
interface BuiltInSchemas$2 {
    readonly bytes: Schema$4<Uint8Array>;
    readonly string: Schema$4<string>;
    json<T>(): Schema$4<T>;
}
type Schema$4<T> = Schema$2<T>;
declare const Schema$4: BuiltInSchemas$2;
type SessionState = "connecting" | "ready" | "reconnecting" | "closing" | "closed" | "failed";
interface StateChange {
    readonly state: SessionState;
    readonly error?: PulsarError$2 | undefined;
}
type TokenSource$2 = string | (() => string | Promise<string>);
interface TlsOptions$2 {
    readonly ca?: string | Uint8Array | readonly (string | Uint8Array)[] | undefined;
    readonly cert?: string | Uint8Array | undefined;
    readonly key?: string | Uint8Array | undefined;
    readonly passphrase?: string | undefined;
    readonly servername?: string | undefined;
    readonly hostnameVerification?: boolean | undefined;
    readonly allowInsecureConnection?: boolean | undefined;
}
declare class PulsarWebSocketClient$2 extends WebSocketClient {
    constructor(options: ClientOptions$2);
}
declare function followEvents<Value>(url: string | URL, options: FollowEventsOptions<Value> & {
    readonly topic: TopicDefinition<Value>;
}): Promise<void>;
declare function followEvents(url: string | URL, options: FollowEventsOptions): Promise<void>;
interface EventGap {
    readonly code: "TOO_LARGE" | "UNREADABLE" | "INVALID_VALUE" | "EXPIRED" | "FELL_BEHIND" | "UNKNOWN_POSITION";
    readonly detail: string;
    readonly id: string;
}
interface EventMessage<Value = string> {
    readonly value: Value | null;
    readonly id: string;
    readonly type: string;
    readonly key?: string;
}
interface FollowEventsOptions<Value = string> {
    readonly topic?: TopicDefinition<Value> | undefined;
    readonly token?: TokenSource$2 | undefined;
    readonly headers?: Readonly<Record<string, string>> | undefined;
    readonly credentials?: "omit" | "same-origin" | "include" | undefined;
    readonly lastEventId?: string | null | undefined;
    readonly pauseWhenHidden?: boolean | undefined;
    readonly signal?: AbortSignal | undefined;
    readonly onMessage: (message: EventMessage<Value>) => unknown;
    readonly onSnapshot?: ((values: Value[]) => unknown) | undefined;
    readonly onGap?: ((gap: EventGap) => unknown) | undefined;
    readonly onStateChange?: ((change: StateChange) => void) | undefined;
}
type AnyName = any;
type Declaration = TopicDeclaration<string | AnyDefinition> | AnyDefinition;
type PolicyMethods<L extends Level, GetOptions> = {
    [R in Routes<L> as `get${R extends {
        getter: string;
    } ? R["getter"] : R["method"]}`]: (target: string, options?: GetOptions) => Promise<Result<R>>;
} & {
    [R in Routes<L> as `set${R["method"]}`]: (target: string, value: R["type"], options?: CallOptions) => Promise<void>;
} & {
    [R in Routes<L> as R extends {
        remove: string;
    } ? never : `remove${R["method"]}`]: (target: string, options?: CallOptions) => Promise<void>;
} & {
    getBacklogQuotaMap(target: string, options?: GetOptions): Promise<BacklogQuotaMap>;
    setBacklogQuota(target: string, quota: BacklogQuota, options?: BacklogQuotaOptions): Promise<void>;
    removeBacklogQuota(target: string, options?: BacklogQuotaOptions): Promise<void>;
};
type AnyDefinition = TopicDefinition | RequestDefinition;
type Topic = string | TopicDefinition;
type TopicOption<Name, T, Input = unknown> = Name extends string ? string : TopicDefinition<T, Input>;
declare const SCHEMA_COMPATIBILITY_STRATEGIES: readonly [
    "UNDEFINED",
    "ALWAYS_INCOMPATIBLE",
    "ALWAYS_COMPATIBLE",
    "BACKWARD",
    "FORWARD",
    "FULL",
    "BACKWARD_TRANSITIVE",
    "FORWARD_TRANSITIVE",
    "FULL_TRANSITIVE"
];
declare const WIRE_NUMBERS: {
    readonly NONE: 0;
    readonly STRING: 1;
    readonly JSON: 2;
    readonly PROTOBUF: 3;
    readonly AVRO: 4;
    readonly BOOLEAN: 5;
    readonly INT8: 6;
    readonly INT16: 7;
    readonly INT32: 8;
    readonly INT64: 9;
    readonly FLOAT: 10;
    readonly DOUBLE: 11;
    readonly DATE: 12;
    readonly TIME: 13;
    readonly TIMESTAMP: 14;
    readonly KEY_VALUE: 15;
    readonly INSTANT: 16;
    readonly LOCAL_DATE: 17;
    readonly LOCAL_TIME: 18;
    readonly LOCAL_DATE_TIME: 19;
    readonly PROTOBUF_NATIVE: 20;
    readonly AUTO_CONSUME: 21;
};
interface MessageIdData$2 {
    readonly ledger: Int64;
    readonly entry: Int64;
    readonly partitionIndex: number;
    readonly batchIndex: number;
    readonly batchSize: number;
    readonly firstChunkMessageId: MessageIdData$2 | undefined;
}
type ValidationResult$2<Output = unknown> = {
    readonly value: Output;
    readonly issues?: undefined;
} | {
    readonly issues: readonly ValidationIssue$2[];
};
interface ClientEnvironment {
    readonly clock: Clock$2;
    readonly random: Random;
    readonly dialer: Dialer;
}
type SessionStateName = "connecting" | "ready" | "reconnecting" | "closing" | "closed" | "failed";
interface FailoverEnvironment {
    readonly clock: Clock$2;
    readonly probe: ServiceProbe;
}
interface Clock$2 {
    now(): number;
    monotonicNow(): number;
    setTimeout(fn: () => void, ms: number, keepsProcess?: boolean): Timer;
    clearTimeout(timer: Timer | undefined): void;
}
type MeasuredClient = Pick<PulsarClient, "statistics" | "on">;
declare const FIXED_OPTIONS: {
    readonly topics: undefined;
    readonly startMessageId: "earliest";
    readonly startMessageIdInclusive: undefined;
    readonly startTimestamp: undefined;
    readonly startMessageFromRollbackDurationMs: undefined;
    readonly startCheckpoint: undefined;
    readonly readCompacted: undefined;
    readonly readerListener: undefined;
};
type ValueOf$2<D, S> = D extends keyof S ? S[D] : D extends readonly unknown[] ? UnionValue<D, S> : D extends {
    readonly logicalType: infer L extends keyof S;
} & LogicalDefinition ? S[L] : D extends {
    readonly type: "record";
    readonly fields: infer F extends readonly unknown[];
} ? RecordValue<F[number], S> : D extends {
    readonly type: "enum";
    readonly symbols: readonly (infer E)[];
} ? E : D extends {
    readonly type: "array";
    readonly items: infer I;
} ? ValueOf$2<I, S>[] : D extends {
    readonly type: "map";
    readonly values: infer V;
} ? Record<string, ValueOf$2<V, S>> : D extends {
    readonly type: infer T;
} ? T extends "record" | "enum" | "array" | "map" ? unknown : ValueOf$2<T, S> : unknown;
interface InputScalars extends Omit<BinaryScalars, "long" | "timestamp-millis"> {
    readonly long: bigint | number;
    readonly "timestamp-millis": Date | number;
}
interface JsonScalars {
    readonly null: null;
    readonly boolean: boolean;
    readonly int: number;
    readonly long: number | bigint;
    readonly float: number;
    readonly double: number;
    readonly bytes: string;
    readonly fixed: string;
    readonly string: string;
}
interface BinaryScalars {
    readonly null: null;
    readonly boolean: boolean;
    readonly int: number;
    readonly long: bigint;
    readonly float: number;
    readonly double: number;
    readonly bytes: Buffer;
    readonly fixed: Buffer;
    readonly string: string;
    readonly date: string;
    readonly "time-millis": string;
    readonly "time-micros": string;
    readonly "timestamp-millis": Date;
    readonly "local-timestamp-millis": string;
    readonly "local-timestamp-micros": string;
    readonly decimal: string;
}
type Repeatable<V extends StandardValidator> = OutputOf<V> extends InputOf$2<V> ? V : never;
type OutputOf<V extends StandardValidator> = NonNullable<V["~standard"]["types"]>["output"];
interface TxnIdBits {
    readonly txnidLeastBits: Int64;
    readonly txnidMostBits: Int64;
}
type ErrorClass = abstract new (...args: never[]) => unknown;
type ManagedOption = (typeof MANAGED_OPTIONS)[number];
type StreamMessage<Name, Value> = NoInfer<unknown extends Name ? [
    Value
] extends [
    never
] ? Message<Uint8Array> : Message<Value> & {
    readonly value: Value;
} : Message<Uint8Array>>;
type InMocks<Name, Options> = Name extends string ? Options : unknown;
type SnapshotValue<Value> = NoInfer<[
    Value
] extends [
    never
] ? unknown : Value>;
type LifecyclePhase = "open" | "leaving" | "closing";
type UnlessGeneric<Type, Fallback> = {
    [resolved: number]: Type;
    generic: Fallback;
}[[
    Type
] extends [
    unknown
] ? any : "generic"];
type Refusal$2<Found> = [
    Found
] extends [
    never
] ? unknown : {
    "does not fit the topic": Found;
};
type BodyProblem<Options> = "validate" extends keyof Options ? never : Options extends {
    readonly topic: infer Topic;
    readonly body: (request: never) => infer Result;
} ? [
    Extract<Awaited<Result>, Uint8Array>
] extends [
    never
] ? TopicProblem<Awaited<Result>, Topic extends (request: never) => infer Chosen ? Awaited<Chosen> : Topic> : never : never;
type ChannelNames = string | readonly string[];
type Topics$2<Topic> = string | Topic | readonly (string | Topic)[];
interface WebSocketParts {
    readonly client: GatewayClient;
    readonly lifecycle: Lifecycle;
    readonly logger: Logger;
    readonly callbackTimeoutMs: number;
}
interface PulsarDelivery {
    readonly consumer: Consumer<unknown>;
    readonly settlement: Settlement;
    readonly attempt: number;
    readonly maxAttempts: number;
    readonly call: {
        readonly signal: AbortSignal;
    };
    readonly original?: Message<unknown>;
    readonly namespace?: string;
    readonly isUnstored?: boolean;
}
declare abstract class ControlException extends RpcException {
    constructor(message: string, control: Control);
    getError(): object;
}
interface ByFactory<Result> {
    readonly inject?: (InjectionToken | OptionalFactoryDependency)[] | undefined;
    readonly useFactory: (...dependencies: any[]) => Result | Promise<Result>;
}
interface ByClass<Result> {
    readonly useClass: Type<PulsarConnectionFactory<Result>>;
}
interface ByProvider<Result> {
    readonly useExisting: InjectionToken<PulsarConnectionFactory<Result>>;
}
declare class ApplicationServers {
    #private;
    constructor(modules: ModulesContainer);
    get all(): readonly ApplicationServer[];
    get isShuttingDown(): boolean;
    close(): void;
}
type Injection = ParameterDecorator & PropertyDecorator;
type SkipIfInvalid<Options, Listed> = SkipIf<unknown extends Options ? false : Options extends PulsarHandlerOptions | undefined ? HasUnknownKey<Options> : true, unknown extends Listed ? true : never>;
type Accepts<Given extends unknown[], Payload extends [
    unknown
]> = unknown extends Payload[0] ? true : Payload extends [
    PayloadOf<Given>
] ? true : false;
type Emitted<Result> = Result extends Observable<infer Value> ? Value : Result;
type NameField<Field> = [
    Field
] extends [
    never
] ? unknown : {
    "mismatched field": Field;
};
type WrongField<Source, Target> = [
    Source,
    Target
] extends [
    readonly (infer From)[],
    readonly (infer To)[]
] ? WrongKey<From, To, keyof To> : WrongKey<Source, Target, keyof Target>;
type PayloadOf<Given extends unknown[]> = Given["length"] extends 0 ? unknown : unknown extends Given[0] ? unknown : Given[0] extends PulsarContext | PulsarBatchContext | undefined ? Given["length"] extends 0 | 1 ? unknown : Given[1] : Given[0];
declare const DEFAULT_PORTS: {
    readonly pulsar: 6650;
    readonly "pulsar+ssl": 6651;
    readonly http: 8080;
    readonly https: 8443;
};
interface CommandAckAckTypeValues {
    readonly Individual: 0;
    readonly Cumulative: 1;
}
interface CommandSubscribeInitialPositionValues {
    readonly Latest: 0;
    readonly Earliest: 1;
}
interface KeySharedModeValues {
    readonly AUTO_SPLIT: 0;
    readonly STICKY: 1;
}
interface CommandLookupTopicResponseLookupTypeValues {
    readonly Redirect: 0;
    readonly Connect: 1;
    readonly Failed: 2;
}
interface CommandTopicMigratedResourceTypeValues {
    readonly Producer: 0;
    readonly Consumer: 1;
}
interface CommandPartitionedTopicMetadataResponseLookupTypeValues {
    readonly Success: 0;
    readonly Failed: 1;
}
interface ProducerAccessModeValues {
    readonly Shared: 0;
    readonly Exclusive: 1;
    readonly WaitForExclusive: 2;
    readonly ExclusiveWithFencing: 3;
}
interface ProtocolVersionValues {
    readonly v0: 0;
    readonly v1: 1;
    readonly v2: 2;
    readonly v3: 3;
    readonly v4: 4;
    readonly v5: 5;
    readonly v6: 6;
    readonly v7: 7;
    readonly v8: 8;
    readonly v9: 9;
    readonly v10: 10;
    readonly v11: 11;
    readonly v12: 12;
    readonly v13: 13;
    readonly v14: 14;
    readonly v15: 15;
    readonly v16: 16;
    readonly v17: 17;
    readonly v18: 18;
    readonly v19: 19;
    readonly v20: 20;
    readonly v21: 21;
}
interface ScalableConsumerTypeValues {
    readonly STREAM: 0;
    readonly CHECKPOINT: 1;
}
interface SegmentStateValues {
    readonly ACTIVE: 0;
    readonly SEALED: 1;
}
interface ServerErrorValues {
    readonly UnknownError: 0;
    readonly MetadataError: 1;
    readonly PersistenceError: 2;
    readonly AuthenticationError: 3;
    readonly AuthorizationError: 4;
    readonly ConsumerBusy: 5;
    readonly ServiceNotReady: 6;
    readonly ProducerBlockedQuotaExceededError: 7;
    readonly ProducerBlockedQuotaExceededException: 8;
    readonly ChecksumError: 9;
    readonly UnsupportedVersionError: 10;
    readonly TopicNotFound: 11;
    readonly SubscriptionNotFound: 12;
    readonly ConsumerNotFound: 13;
    readonly TooManyRequests: 14;
    readonly TopicTerminatedError: 15;
    readonly ProducerBusy: 16;
    readonly InvalidTopicName: 17;
    readonly IncompatibleSchema: 18;
    readonly ConsumerAssignError: 19;
    readonly TransactionCoordinatorNotFound: 20;
    readonly InvalidTxnStatus: 21;
    readonly NotAllowedError: 22;
    readonly TransactionConflict: 23;
    readonly TransactionNotFound: 24;
    readonly ProducerFenced: 25;
}
interface CommandSubscribeSubTypeValues {
    readonly Exclusive: 0;
    readonly Shared: 1;
    readonly Failover: 2;
    readonly Key_Shared: 3;
}
interface CommandGetTopicsOfNamespaceModeValues {
    readonly PERSISTENT: 0;
    readonly NON_PERSISTENT: 1;
    readonly ALL: 2;
}
interface TxnActionValues {
    readonly COMMIT: 0;
    readonly ABORT: 1;
}
interface CommandAckValidationErrorValues {
    readonly UncompressedSizeCorruption: 0;
    readonly DecompressionError: 1;
    readonly ChecksumMismatch: 2;
    readonly BatchDeSerializeError: 3;
    readonly DecryptionError: 4;
}
declare const WIRE_NUMBERS$2: {
    readonly NONE: 0;
    readonly LZ4: 1;
    readonly ZLIB: 2;
    readonly ZSTD: 3;
    readonly SNAPPY: 4;
};
type CommandAckAckType = CommandAckAckTypeValues[keyof CommandAckAckTypeValues];
type CommandAckValidationError = CommandAckValidationErrorValues[keyof CommandAckValidationErrorValues];
type ServerError$2 = ServerErrorValues[keyof ServerErrorValues];
type AuthMethod = AuthMethodValues[keyof AuthMethodValues];
type TxnAction$2 = TxnActionValues[keyof TxnActionValues];
type CommandGetTopicsOfNamespaceMode = CommandGetTopicsOfNamespaceModeValues[keyof CommandGetTopicsOfNamespaceModeValues];
type CommandLookupTopicResponseLookupType = CommandLookupTopicResponseLookupTypeValues[keyof CommandLookupTopicResponseLookupTypeValues];
type CommandPartitionedTopicMetadataResponseLookupType = CommandPartitionedTopicMetadataResponseLookupTypeValues[keyof CommandPartitionedTopicMetadataResponseLookupTypeValues];
type ProducerAccessMode$3 = ProducerAccessModeValues[keyof ProducerAccessModeValues];
type ScalableConsumerType$2 = ScalableConsumerTypeValues[keyof ScalableConsumerTypeValues];
type CommandSubscribeSubType = CommandSubscribeSubTypeValues[keyof CommandSubscribeSubTypeValues];
type CommandSubscribeInitialPosition = CommandSubscribeInitialPositionValues[keyof CommandSubscribeInitialPositionValues];
type CommandTopicMigratedResourceType = CommandTopicMigratedResourceTypeValues[keyof CommandTopicMigratedResourceTypeValues];
type KeySharedMode$2 = KeySharedModeValues[keyof KeySharedModeValues];
type CompressionType$4 = CompressionTypeValues[keyof CompressionTypeValues];
type SchemaType$3 = SchemaTypeValues[keyof SchemaTypeValues];
type SegmentState$2 = SegmentStateValues[keyof SegmentStateValues];
type FieldSuppliers<T> = [
    T
] extends [
    never
] ? never : {
    readonly [K in T extends unknown ? keyof T : never]?: FieldSupplier | WhenMissing<T extends unknown ? T[K & keyof T] : never> | undefined;
} & {
    readonly "*"?: WhenMissing<T extends unknown ? T[keyof T] : never> | undefined;
};
type ObjectsIn<T, Depth extends unknown[] = [
]> = T extends string | number | bigint | boolean | Date | null | undefined ? never : T extends readonly (infer Item)[] ? Depth["length"] extends 5 ? never : ObjectsIn<Item, [
    ...Depth,
    0
]> : T;
type InputOf$2<V extends StandardValidator> = NonNullable<V["~standard"]["types"]>["input"];
type InferValidator<Validator> = [
    Validator
] extends [
    unknown
] ? unknown : {
    readonly validator?: {
        readonly "~standard"?: Validator;
        readonly [field: string]: Validator | undefined;
    };
};
type SkipIfSet<Validator> = unknown extends Validator ? [
] : [
    never,
    never
];
type Repeatable$2<V extends StandardValidator> = OutputOf<V> extends InputOf$2<V> ? unknown : "a validator that accepts its own output; transform before sending";
type InNode<Node, Depth extends 0[]> = Node extends {
    type: "string" | "number" | "bigint" | "boolean" | "date" | "null" | "literal" | "enum" | "picklist";
} ? never : Node extends {
    type: "object";
    shape: infer Fields;
} | {
    type: "object" | "strict_object";
    entries: infer Fields;
} ? {
    [Key in keyof Fields]-?: [
        LenientFields<Fields[Key], Depth>
    ] extends [
        never
    ] ? never : Key;
}[keyof Fields] : Node extends {
    type: "optional" | "nullable" | "nullish" | "default" | "readonly" | "array";
} ? LenientFields<Node[keyof Node & ("innerType" | "wrapped" | "element" | "item")], Depth> : Node extends {
    type: "union" | "variant";
    options: readonly (infer Member)[];
} ? LenientFields<Member, Depth> : string;
type ValueOf$3<D extends ParameterDefinition> = D extends {
    readonly kind: "boolean";
} ? boolean : D extends {
    readonly kind: "integer";
} ? number : D extends {
    readonly kind: "long";
} ? bigint : D extends {
    readonly kind: "choice";
    readonly values: readonly (infer V)[];
} ? V : string;
declare enum Levels {
    DEBUG = 0,
    INFO = 1,
    WARN = 2,
    ERROR = 3
}
declare function createRootFromJson(rootJson: Record<string, unknown>): protobuf$2.Root;
declare function createSchemaInfoFromRoot(options: CreateSchemaInfoFromRootOptions): SchemaInfo$2;
interface CreateSchemaInfoFromRootOptions {
    root: object;
    rootMessageTypeName: string;
    rootFileDescriptorName: string;
    schemaType?: "ProtobufNative" | undefined;
    syntax?: string | undefined;
    name?: string | undefined;
    properties?: Record<string, string> | undefined;
}
declare class WebSocketClient implements AsyncDisposable {
    #private;
    constructor(options: ClientOptions$2, platform: SocketPlatform, environment?: Partial<SessionEnvironment>);
    get state(): "open" | "closed";
    createProducer<T = Uint8Array, Input = never, Name extends string = AnyName>(options: ProducerOptions$2<T, TopicOption<Name, T, Input>> & {
        readonly schema?: Schema$4<T> | undefined;
    }, call?: CallOptions$2): Promise<Producer$3<T | NoInfer<Input>>>;
    subscribe<T = Uint8Array, Name extends string = AnyName>(options: ConsumerOptions$2<T, TopicOption<Name, T>> & {
        readonly schema?: Schema$4<T> | undefined;
    }, call?: CallOptions$2): Promise<Consumer$3<T>>;
    createReader<T = Uint8Array, Name extends string = AnyName>(options: ReaderOptions$2<T, TopicOption<Name, T>> & {
        readonly schema?: Schema$4<T> | undefined;
    }, call?: CallOptions$2): Promise<Reader$3<T>>;
    close(given?: CloseProducerOptions$2): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
interface WaitOptions$2 {
    readonly signal?: AbortSignal | undefined;
    readonly timeoutMs?: number | undefined;
}
type Level = "namespace" | "topic";
type Routes<L extends Level, R extends Row = Row> = R extends Record<L, {
    method: string;
}> ? R[L] & {
    type: PolicyValues[R["value"]];
} : never;
type Result<R extends {
    type: unknown;
}> = (R["type"] extends readonly string[] ? string[] : R["type"]) | (R extends {
    unset: unknown;
} | {
    remove: "never";
} ? never : undefined);
interface ValidationIssue$2 {
    readonly message: string;
    readonly path?: readonly (PropertyKey | {
        readonly key: PropertyKey;
    })[] | undefined;
}
type Random = () => number;
type Dialer = (address: HostPort, events: TransportEvents, signal: AbortSignal) => Promise<Transport>;
type ServiceProbe = (serviceUrl: string, signal: AbortSignal, proxy?: ProxyOptions) => Promise<boolean>;
type UnionValue<D extends readonly unknown[], S> = D extends readonly [
    "null",
    infer T
] ? ValueOf$2<T, S> | null : D extends readonly [
    infer T,
    "null"
] ? ValueOf$2<T, S> | null : D extends readonly [
    infer T
] ? ValueOf$2<T, S> : unknown;
type LogicalDefinition = {
    readonly type: "int";
    readonly logicalType: "date" | "time-millis";
} | {
    readonly type: "long";
    readonly logicalType: "time-micros" | `${string}timestamp-${string}`;
} | {
    readonly type: "bytes" | "fixed";
    readonly logicalType: "decimal";
};
type RecordValue<F, S> = S extends InputScalars ? {
    [N in NameOf<F>]: FieldValue<F, N, S>;
} : {
    [N in NameOf<Required_<F, S>>]: FieldValue<F, N, S>;
} & {
    [N in NameOf<Optional_<F, S>>]?: FieldValue<F, N, S>;
};
declare const MANAGED_OPTIONS: readonly [
    "subscription",
    "subscriptionType",
    "subscriptionInitialPosition",
    "schema",
    "messageListener",
    "listenerConcurrency",
    "batchReceivePolicy",
    "startPaused",
    "retryEnable",
    "deadLetterPolicy",
    "negativeAckRedeliveryDelayMs",
    "negativeAckRedeliveryBackoff"
];
type TopicProblem<Result, Topic> = string extends TypesOf<Topic>["lenient"] ? never : Problem<Result, TypesOf<Topic>["input"], "body", [
], TypesOf<Topic>["lenient"]>;
declare class Lifecycle {
    #private;
    get phase(): LifecyclePhase;
    leave(): void;
    endStreams(timeoutMs: number): void;
    drain(work: Promise<unknown>, timeoutMs: number): Promise<void>;
    close(timeoutMs: number): Promise<unknown>;
    requireOpen(): void;
    requireStreaming(): void;
    add(resource: Resource): () => void;
}
interface Settlement {
    readonly isSettled: boolean;
    ack(): Promise<void>;
    nack(delayMs?: number): void;
    retryLater(delayMs: number): Promise<void>;
    deadLetter(reason: string): Promise<void>;
}
type Control = {
    readonly kind: "retry";
    readonly delayMs: number | undefined;
} | {
    readonly kind: "deadLetter" | "skip";
};
type ApplicationServer = Pick<PulsarServer, "drain" | "consumers" | "handlers">;
type SkipIf<Given, Other, Rest extends unknown[] = [
]> = UnlessGeneric<unknown extends Given ? Rest : [
    Given
] extends [
    never
] ? Rest : true extends IsOneOf<WithoutAny<Given>, Other> ? [
    never,
    never
] : Rest, Rest>;
type HasUnknownKey<Options> = keyof Options extends keyof PulsarHandlerOptions ? false : true;
type WrongKey<Source, Target, Key extends keyof Target> = [
    Extract<Source | Target, Iterable<unknown> | number | boolean>
] extends [
    never
] ? Key extends unknown ? Source extends object & Pick<Target, Key> ? never : Key : never : never;
interface AuthMethodValues {
    readonly AuthMethodNone: 0;
    readonly AuthMethodYcaV1: 1;
    readonly AuthMethodAthens: 2;
}
interface CompressionTypeValues {
    readonly NONE: 0;
    readonly LZ4: 1;
    readonly ZLIB: 2;
    readonly ZSTD: 3;
    readonly SNAPPY: 4;
}
interface SchemaTypeValues {
    readonly None: 0;
    readonly String: 1;
    readonly Json: 2;
    readonly Protobuf: 3;
    readonly Avro: 4;
    readonly Bool: 5;
    readonly Int8: 6;
    readonly Int16: 7;
    readonly Int32: 8;
    readonly Int64: 9;
    readonly Float: 10;
    readonly Double: 11;
    readonly Date: 12;
    readonly Time: 13;
    readonly Timestamp: 14;
    readonly KeyValue: 15;
    readonly Instant: 16;
    readonly LocalDate: 17;
    readonly LocalTime: 18;
    readonly LocalDateTime: 19;
    readonly ProtobufNative: 20;
    readonly AutoConsume: 21;
    readonly External: 22;
}
interface SocketPlatform {
    readonly hasHeaders: boolean;
    readTls(tls: OptionReader): TlsOptions$2;
    open(request: SocketRequest, events: SocketEvents): Socket;
    readonly createTimeSlice?: ((clock: Clock$2) => TimeSlice) | undefined;
}
interface SessionEnvironment {
    readonly options: ResolvedClientOptions;
    readonly platform: SocketPlatform;
    readonly clock: Clock$2;
    readonly random: () => number;
}
type Row = (typeof TABLE)[number];
interface PolicyValues {
    boolean: boolean;
    limit: number;
    size: number;
    threshold: Long;
    seconds: number;
    minutes: number;
    clusters: readonly string[];
    schemaStrategy: SchemaCompatibilityStrategy;
    authMode: SubscriptionAuthMode;
    retention: RetentionPolicies;
    sizeQuota: Omit<BacklogQuota, "limitTime">;
    ageQuota: Omit<BacklogQuota, "limitSize">;
    inactiveTopics: InactiveTopicPolicies;
    delayedDelivery: DelayedDeliveryPolicies;
    autoTopicCreation: AutoTopicCreationOverride;
    autoSubscriptionCreation: AutoSubscriptionCreationOverride;
    publishRate: PublishRate;
    dispatchRate: DispatchRate;
    subscribeRate: SubscribeRate;
}
interface HostPort {
    readonly host: string;
    readonly port: number;
}
interface TransportEvents {
    onData(chunk: Uint8Array): void;
    onDrain(): void;
    onClose(error: Error | undefined): void;
    onWaitingFor?(what: string): void;
}
interface Transport {
    write(bytes: Uint8Array): void;
    cork(): void;
    uncork(): void;
    readonly queuedBytes: number;
    destroy(): void;
}
type NameOf<F> = F extends {
    readonly name: infer N extends string;
} ? N : never;
type FieldValue<F, N, S> = F extends {
    readonly name: N;
    readonly type: infer T;
} ? ValueOf$2<T, S> : never;
type Required_<F, S> = F extends {
    readonly type: infer T;
} ? (null extends ValueOf$2<T, S> ? never : F) : never;
type Optional_<F, S> = F extends {
    readonly type: infer T;
} ? (null extends ValueOf$2<T, S> ? F : never) : never;
type TypesOf<Topic> = Topic extends TopicDefinition<unknown, infer Input, infer Lenient> ? {
    input: Input;
    lenient: Lenient;
} : {
    input: unknown;
    lenient: string;
};
type Problem<Given, Wanted, Path extends string, Depth extends 0[], Lenient = never> = Depth["length"] extends 5 ? never : unknown extends Given | Wanted ? never : UnlessOneFits<Given extends unknown ? Wanted extends unknown ? [
    MemberProblem<Given, Wanted, Path, [
        ...Depth,
        0
    ], Lenient>
] : never : never, `${Path} does not match`>;
interface Resource {
    leave?(): void;
    end?(timeoutMs: number): Promise<void>;
    close?(): Promise<void>;
}
type IsOneOf<Given, Other> = Other extends unknown ? ([
    Given
] extends [
    Other
] ? true : false) : never;
type WithoutAny<Given> = {
    [Key in keyof Given]: unknown extends Given[Key] ? unknown : Given[Key];
};
declare class OptionReader extends BaseOptionReader {
    protected createError(subject: string, problems: readonly OptionProblem[]): Error;
    range(name: string, fallback: number, min: number, max?: number): number;
    text(name: string): string | undefined;
}
interface SocketRequest {
    readonly url: string;
    readonly headers: Readonly<Record<string, string>>;
    readonly tls: TlsOptions$2;
    readonly agent?: object | undefined;
}
interface SocketEvents {
    onOpen(): void;
    onText(text: string): void;
    onPong(): void;
    onEnd(end: SocketEnd): void;
}
interface Socket {
    send(text: string): void;
    readonly ping: (() => void) | undefined;
    close(): void;
    terminate(): void;
}
declare class TimeSlice {
    #private;
    constructor(clock: Clock$2, onEnded?: () => void);
    start(): void;
    readonly renew: () => void;
    mustYield(nowMs?: number): boolean;
    afterYield<T>(action: () => T | Promise<T>): Promise<T>;
    stop(): void;
}
interface ResolvedClientOptions extends Resolved<Omit<ClientOptions$2, "serviceUrl">, "token" | "agent"> {
    readonly baseUrls: readonly string[];
    readonly backoff: BackoffOptions$2;
}
declare const TABLE: readonly [
    {
        readonly name: "retention";
        readonly description: "how long acknowledged messages are kept";
        readonly value: "retention";
        readonly namespace: {
            readonly path: "retention";
            readonly method: "Retention";
            readonly field: "retention_policies";
        };
        readonly topic: {
            readonly path: "retention";
            readonly method: "Retention";
        };
        readonly discards: {
            readonly from: "storage";
            readonly places: readonly [
                "log"
            ];
            readonly effect: "deletes acknowledged messages beyond the retention";
        };
    },
    {
        readonly name: "message-ttl";
        readonly description: "when unacknowledged messages expire";
        readonly value: "seconds";
        readonly namespace: {
            readonly path: "messageTTL";
            readonly method: "NamespaceMessageTTL";
            readonly field: "message_ttl_in_seconds";
        };
        readonly topic: {
            readonly path: "messageTTL";
            readonly method: "MessageTTL";
            readonly via: "query";
        };
        readonly discards: {
            readonly from: "backlog";
            readonly places: readonly [
                "subscriptions",
                "replication"
            ];
            readonly effect: "expires unacknowledged messages that are older";
        };
    },
    {
        readonly name: "backlog-size-quota";
        readonly description: "the largest backlog of a topic or partition";
        readonly value: "sizeQuota";
        readonly quotaType: "destination_storage";
        readonly namespace: {
            readonly path: "backlogQuota";
            readonly field: "backlog_quota_map";
        };
        readonly topic: {
            readonly path: "backlogQuota";
        };
        readonly discards: {
            readonly from: "backlog";
            readonly places: readonly [
                "subscriptions",
                "replication",
                "compaction"
            ];
            readonly effect: "evicts unacknowledged messages over the quota";
        };
    },
    {
        readonly name: "backlog-age-quota";
        readonly description: "the oldest backlog of a topic or partition";
        readonly value: "ageQuota";
        readonly quotaType: "message_age";
        readonly namespace: {
            readonly path: "backlogQuota";
            readonly field: "backlog_quota_map";
        };
        readonly topic: {
            readonly path: "backlogQuota";
        };
        readonly discards: {
            readonly from: "backlog";
            readonly places: readonly [
                "subscriptions",
                "replication",
                "compaction"
            ];
            readonly effect: "evicts unacknowledged messages over the quota";
        };
    },
    {
        readonly name: "subscription-expiry";
        readonly description: "when an unused subscription is deleted";
        readonly value: "minutes";
        readonly namespace: {
            readonly path: "subscriptionExpirationTime";
            readonly method: "SubscriptionExpirationTime";
            readonly field: "subscription_expiration_time_minutes";
        };
        readonly topic: {
            readonly path: "subscriptionExpirationTime";
            readonly method: "SubscriptionExpirationTime";
            readonly via: "query";
            readonly since: "4.2";
        };
        readonly discards: {
            readonly from: "backlog";
            readonly places: readonly [
                "subscriptions"
            ];
            readonly effect: "deletes unused subscriptions with their backlog";
        };
    },
    {
        readonly name: "inactive-topics";
        readonly description: "when an unused topic is deleted";
        readonly value: "inactiveTopics";
        readonly namespace: {
            readonly path: "inactiveTopicPolicies";
            readonly method: "InactiveTopicPolicies";
            readonly field: "inactive_topic_policies";
        };
        readonly topic: {
            readonly path: "inactiveTopicPolicies";
            readonly method: "InactiveTopicPolicies";
        };
        readonly discards: {
            readonly from: "storage";
            readonly places: readonly [
                "log",
                "compacted"
            ];
            readonly effect: "deletes unused topics with their messages and subscriptions";
        };
    },
    {
        readonly name: "replication";
        readonly description: "the clusters that hold the messages";
        readonly value: "clusters";
        readonly namespace: {
            readonly path: "replication";
            readonly method: "NamespaceReplicationClusters";
            readonly remove: "never";
            readonly field: "replication_clusters";
        };
        readonly topic: {
            readonly path: "replication";
            readonly method: "ReplicationClusters";
        };
        readonly discards: {
            readonly from: "storage";
            readonly places: readonly [
                "log",
                "compacted"
            ];
            readonly effect: "deletes the topics in each cluster that is left out";
            readonly isRemote: true;
        };
    },
    {
        readonly name: "deduplication";
        readonly description: "whether resent messages are stored only once";
        readonly value: "boolean";
        readonly namespace: {
            readonly path: "deduplication";
            readonly method: "DeduplicationStatus";
            readonly field: "deduplicationEnabled";
        };
        readonly topic: {
            readonly path: "deduplicationEnabled";
            readonly method: "DeduplicationStatus";
        };
    },
    {
        readonly name: "compaction-threshold";
        readonly description: "how much new data starts a compaction";
        readonly value: "threshold";
        readonly namespace: {
            readonly path: "compactionThreshold";
            readonly method: "CompactionThreshold";
            readonly via: "PUT";
            readonly field: "compaction_threshold";
        };
        readonly topic: {
            readonly path: "compactionThreshold";
            readonly method: "CompactionThreshold";
        };
    },
    {
        readonly name: "delayed-delivery";
        readonly description: "whether messages can be delayed";
        readonly value: "delayedDelivery";
        readonly namespace: {
            readonly path: "delayedDelivery";
            readonly method: "DelayedDeliveryMessages";
            readonly getter: "DelayedDelivery";
            readonly field: "delayed_delivery_policies";
        };
        readonly topic: {
            readonly path: "delayedDelivery";
            readonly method: "DelayedDeliveryPolicy";
        };
    },
    {
        readonly name: "auto-topic-creation";
        readonly description: "whether clients create missing topics";
        readonly value: "autoTopicCreation";
        readonly namespace: {
            readonly path: "autoTopicCreation";
            readonly method: "AutoTopicCreation";
            readonly field: "autoTopicCreationOverride";
        };
    },
    {
        readonly name: "auto-subscription-creation";
        readonly description: "whether consumers create missing subscriptions";
        readonly value: "autoSubscriptionCreation";
        readonly namespace: {
            readonly path: "autoSubscriptionCreation";
            readonly method: "AutoSubscriptionCreation";
            readonly field: "autoSubscriptionCreationOverride";
        };
        readonly topic: {
            readonly path: "autoSubscriptionCreation";
            readonly method: "AutoSubscriptionCreation";
        };
    },
    {
        readonly name: "schema-compatibility";
        readonly description: "which schema changes are allowed";
        readonly value: "schemaStrategy";
        readonly namespace: {
            readonly path: "schemaCompatibilityStrategy";
            readonly method: "SchemaCompatibilityStrategy";
            readonly via: "PUT";
            readonly unset: "UNDEFINED";
            readonly remove: "reset";
            readonly field: "schema_compatibility_strategy";
        };
        readonly topic: {
            readonly path: "schemaCompatibilityStrategy";
            readonly method: "SchemaCompatibilityStrategy";
            readonly via: "PUT";
            readonly isLocalOnly: true;
        };
    },
    {
        readonly name: "schema-validation";
        readonly description: "whether a topic with a schema rejects producers without one";
        readonly value: "boolean";
        readonly namespace: {
            readonly path: "schemaValidationEnforced";
            readonly method: "SchemaValidationEnforced";
            readonly unset: false;
            readonly remove: "reset";
            readonly field: "schema_validation_enforced";
        };
        readonly topic: {
            readonly path: "schemaValidationEnforced";
            readonly method: "SchemaValidationEnforced";
            readonly unset: false;
            readonly remove: "never";
            readonly isLocalOnly: true;
        };
    },
    {
        readonly name: "schema-auto-update";
        readonly description: "whether clients may register schemas";
        readonly value: "boolean";
        readonly namespace: {
            readonly path: "isAllowAutoUpdateSchema";
            readonly method: "IsAllowAutoUpdateSchema";
            readonly unset: true;
            readonly remove: "never";
            readonly field: "is_allow_auto_update_schema";
        };
    },
    {
        readonly name: "encryption-required";
        readonly description: "whether messages must be encrypted";
        readonly value: "boolean";
        readonly namespace: {
            readonly path: "encryptionRequired";
            readonly method: "EncryptionRequiredStatus";
            readonly unset: false;
            readonly remove: "reset";
            readonly field: "encryption_required";
        };
    },
    {
        readonly name: "subscription-auth-mode";
        readonly description: "whether a subscription's name must start with the role";
        readonly value: "authMode";
        readonly namespace: {
            readonly path: "subscriptionAuthMode";
            readonly method: "SubscriptionAuthMode";
            readonly unset: "None";
            readonly remove: "reset";
            readonly field: "subscription_auth_mode";
        };
    },
    {
        readonly name: "publish-rate";
        readonly description: "how fast a topic or partition accepts messages";
        readonly value: "publishRate";
        readonly namespace: {
            readonly path: "publishRate";
            readonly method: "PublishRate";
            readonly field: "publishMaxMessageRate";
            readonly isPerCluster: true;
        };
        readonly topic: {
            readonly path: "publishRate";
            readonly method: "PublishRate";
        };
    },
    {
        readonly name: "dispatch-rate";
        readonly description: "how fast a topic or partition delivers messages";
        readonly value: "dispatchRate";
        readonly namespace: {
            readonly path: "dispatchRate";
            readonly method: "DispatchRate";
            readonly field: "topicDispatchRate";
            readonly isPerCluster: true;
        };
        readonly topic: {
            readonly path: "dispatchRate";
            readonly method: "DispatchRate";
        };
    },
    {
        readonly name: "subscription-dispatch-rate";
        readonly description: "how fast each subscription receives messages";
        readonly value: "dispatchRate";
        readonly namespace: {
            readonly path: "subscriptionDispatchRate";
            readonly method: "SubscriptionDispatchRate";
            readonly field: "subscriptionDispatchRate";
            readonly isPerCluster: true;
        };
        readonly topic: {
            readonly path: "subscriptionDispatchRate";
            readonly method: "SubscriptionDispatchRate";
        };
    },
    {
        readonly name: "replicator-dispatch-rate";
        readonly description: "how fast messages are copied to other clusters";
        readonly value: "dispatchRate";
        readonly namespace: {
            readonly path: "replicatorDispatchRate";
            readonly method: "ReplicatorDispatchRate";
            readonly field: "replicatorDispatchRate";
            readonly isPerCluster: true;
        };
        readonly topic: {
            readonly path: "replicatorDispatchRate";
            readonly method: "ReplicatorDispatchRate";
        };
    },
    {
        readonly name: "subscribe-rate";
        readonly description: "how often a consumer may subscribe";
        readonly value: "subscribeRate";
        readonly namespace: {
            readonly path: "subscribeRate";
            readonly method: "SubscribeRate";
            readonly field: "clusterSubscribeRate";
            readonly isPerCluster: true;
        };
        readonly topic: {
            readonly path: "subscribeRate";
            readonly method: "SubscribeRate";
        };
    },
    {
        readonly name: "max-producers";
        readonly description: "the most producers on a topic or partition";
        readonly value: "limit";
        readonly namespace: {
            readonly path: "maxProducersPerTopic";
            readonly method: "MaxProducersPerTopic";
            readonly field: "max_producers_per_topic";
        };
        readonly topic: {
            readonly path: "maxProducers";
            readonly method: "MaxProducers";
        };
    },
    {
        readonly name: "max-consumers";
        readonly description: "the most consumers on a topic or partition";
        readonly value: "limit";
        readonly namespace: {
            readonly path: "maxConsumersPerTopic";
            readonly method: "MaxConsumersPerTopic";
            readonly field: "max_consumers_per_topic";
        };
        readonly topic: {
            readonly path: "maxConsumers";
            readonly method: "MaxConsumers";
        };
    },
    {
        readonly name: "max-consumers-per-subscription";
        readonly description: "the most consumers on a subscription";
        readonly value: "limit";
        readonly namespace: {
            readonly path: "maxConsumersPerSubscription";
            readonly method: "MaxConsumersPerSubscription";
            readonly field: "max_consumers_per_subscription";
        };
        readonly topic: {
            readonly path: "maxConsumersPerSubscription";
            readonly method: "MaxConsumersPerSubscription";
        };
    },
    {
        readonly name: "max-subscriptions";
        readonly description: "the most subscriptions on a topic";
        readonly value: "limit";
        readonly namespace: {
            readonly path: "maxSubscriptionsPerTopic";
            readonly method: "MaxSubscriptionsPerTopic";
            readonly field: "max_subscriptions_per_topic";
        };
        readonly topic: {
            readonly path: "maxSubscriptionsPerTopic";
            readonly method: "MaxSubscriptionsPerTopic";
        };
    },
    {
        readonly name: "max-unacked-per-consumer";
        readonly description: "the unacknowledged messages that block a consumer";
        readonly value: "limit";
        readonly namespace: {
            readonly path: "maxUnackedMessagesPerConsumer";
            readonly method: "MaxUnackedMessagesPerConsumer";
            readonly field: "max_unacked_messages_per_consumer";
        };
        readonly topic: {
            readonly path: "maxUnackedMessagesOnConsumer";
            readonly method: "MaxUnackedMessagesOnConsumer";
        };
    },
    {
        readonly name: "max-unacked-per-subscription";
        readonly description: "the unacknowledged messages that block a subscription";
        readonly value: "limit";
        readonly namespace: {
            readonly path: "maxUnackedMessagesPerSubscription";
            readonly method: "MaxUnackedMessagesPerSubscription";
            readonly field: "max_unacked_messages_per_subscription";
        };
        readonly topic: {
            readonly path: "maxUnackedMessagesOnSubscription";
            readonly method: "MaxUnackedMessagesOnSubscription";
        };
    },
    {
        readonly name: "max-topics";
        readonly description: "the most topics and partitions in a namespace";
        readonly value: "limit";
        readonly namespace: {
            readonly path: "maxTopicsPerNamespace";
            readonly method: "MaxTopicsPerNamespace";
            readonly unset: 0;
            readonly field: "max_topics_per_namespace";
        };
    },
    {
        readonly name: "max-message-size";
        readonly description: "the largest message or batch";
        readonly value: "size";
        readonly topic: {
            readonly path: "maxMessageSize";
            readonly method: "MaxMessageSize";
        };
    }
];
type UnlessOneFits<Results extends [
    unknown
], Mismatch> = [
    Results
] extends [
    never
] ? never : true extends (Results extends [
    never
] ? true : false) ? never : Results[0] extends false ? Mismatch : Exclude<Results[0], false>;
type MemberProblem<Given, Wanted, Path extends string, Depth extends 0[], Lenient> = Given extends Wanted | {
    toJSON(): unknown;
} | null | undefined ? never : true extends IsWider<Given, Wanted> ? never : Wanted extends Scalar | Date | null | undefined ? true extends MayBecome<Given, Wanted> ? never : false : Given extends Scalar ? false : Wanted extends readonly (infer Item)[] ? Given extends ArrayLike<infer Element> ? Problem<Element, Item, `${Path}[]`, Depth, Lenient> : false : FieldProblem<Given, Wanted, Exclude<keyof Wanted, Lenient>, Path, Depth>;
declare abstract class BaseOptionReader {
    #private;
    protected readonly prefix: string;
    protected readonly problems: OptionProblem[];
    constructor(subject: string, options: unknown, parent?: {
        readonly prefix: string;
        readonly problems: OptionProblem[];
    });
    protected abstract createError(subject: string, problems: readonly OptionProblem[]): Error;
    integer(name: string, rule: NumberRule): number;
    boolean<F extends boolean | undefined>(name: string, fallback: F): boolean | F;
    text(name: string): string | undefined;
    requiredText(name: string): string;
    oneOf<const T extends string | number, F extends T | undefined = T>(name: string, words: readonly T[], fallback: F): T | F;
    object<T extends object>(name: string, methods: readonly (keyof T & string)[]): T | undefined;
    value<T, F>(name: string, fallback: F, isValid: (value: unknown) => value is T, expected: string): T | F;
    required<T>(name: string, fallback: T, isValid: (value: unknown) => value is T, expected: string): T;
    nested(name: string): this;
    skip(...names: readonly string[]): void;
    has(name: string): boolean;
    problem(name: string, given: unknown, expected: string): void;
    reject(name: string, expected: string): void;
    finish(): void;
    protected unknown(name: string, known: ReadonlySet<string>): OptionProblem;
}
type SocketEnd = {
    readonly kind: "refused";
    readonly status: number;
    readonly isForeign: boolean;
    toError(kind: SessionKind, context: PulsarErrorContext$2): PulsarError$2;
} | {
    readonly kind: "failed";
    readonly error: Error;
} | {
    readonly kind: "closed";
    readonly code: number;
    readonly reason: string;
};
type Resolved<Options, Optional extends keyof Options = never> = {
    readonly [K in keyof Required<Options>]: K extends Optional ? Options[K] : Exclude<Options[K], undefined>;
};
type IsWider<Given, Wanted> = [
    keyof Given
] extends [
    never
] ? true : Wanted extends Given ? true : false;
type Scalar = string | number | bigint | boolean;
type MayBecome<Given, Wanted> = Given extends string ? Wanted extends string ? IsLiteral<Given> | IsLiteral<Wanted> extends true ? `${Given}` extends `${Wanted}` ? true : false : true : Wanted extends Scalar | Date ? true : false : Given extends number | bigint ? Wanted extends number | bigint | Date | boolean ? true : false : Given | Wanted extends boolean ? true : false;
type FieldProblem<Given, Wanted, Key extends keyof Wanted, Path extends string, Depth extends 0[]> = Key extends string & keyof Given ? string extends Key ? never : Problem<Given[Key], Wanted[Key], `${Path}.${Key}`, Depth> : never;
interface NumberRule {
    readonly default: number;
    readonly min: number;
    readonly max?: number;
}
type SessionKind = "producer" | "consumer" | "reader";
type IsLiteral<Text extends string> = Record<never, never> extends Record<Text, true> ? false : true;
