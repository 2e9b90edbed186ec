# Runs Apache Pulsar from the official Docker image:
#   docker compose up --wait
# Broker settings match the launcher's. The image reads them from PULSAR_PREFIX_* variables.
services:
  pulsar:
    image: apachepulsar/pulsar:${PULSEWIRE_PULSAR_VERSION:-4.0.8}
    command: sh -c "bin/apply-config-from-env.py conf/standalone.conf && exec bin/pulsar standalone --no-functions-worker --no-stream-storage"
    ports:
      - "6650:6650"
      - "8080:8080"
    environment:
      PULSAR_MEM: "-Xmx768m -XX:MaxDirectMemorySize=768m"
      PULSAR_PREFIX_advertisedAddress: "127.0.0.1"
      PULSAR_PREFIX_webSocketServiceEnabled: "true"
      PULSAR_PREFIX_allowAutoTopicCreation: "true"
      PULSAR_PREFIX_allowAutoTopicCreationType: "non-partitioned"
      PULSAR_PREFIX_brokerDeleteInactiveTopicsEnabled: "false"
      PULSAR_PREFIX_managedLedgerDefaultEnsembleSize: "1"
      PULSAR_PREFIX_managedLedgerDefaultWriteQuorum: "1"
      PULSAR_PREFIX_managedLedgerDefaultAckQuorum: "1"
      PULSAR_PREFIX_loadBalancerEnabled: "false"
      PULSAR_PREFIX_acknowledgmentAtBatchIndexLevelEnabled: "true"
      PULSAR_PREFIX_transactionCoordinatorEnabled: "true"
      PULSAR_PREFIX_numTransactionReplayThreadPoolSize: "1"
      PULSAR_PREFIX_systemTopicEnabled: "true"
      PULSAR_PREFIX_topicLevelPoliciesEnabled: "true"
      PULSAR_PREFIX_exposingBrokerEntryMetadataToClientEnabled: "true"
      PULSAR_PREFIX_brokerEntryMetadataInterceptors: "org.apache.pulsar.common.intercept.AppendBrokerTimestampMetadataInterceptor,org.apache.pulsar.common.intercept.AppendIndexMetadataInterceptor"
      PULSAR_PREFIX_nettyMaxFrameSizeBytes: "5253120"
      PULSAR_PREFIX_brokerShutdownTimeoutMs: "10000"
      PULSAR_PREFIX_allowLoopback: "true"
      PULSAR_PREFIX_diskUsageThreshold: "0.99"
      PULSAR_PREFIX_diskUsageWarnThreshold: "0.99"
    healthcheck:
      test: ["CMD-SHELL", "curl -fs http://127.0.0.1:8080/admin/v2/namespaces/public/default"]
      interval: 2s
      timeout: 5s
      retries: 60
