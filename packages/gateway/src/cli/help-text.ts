export const HELP_TEXT: string = `Serves Apache Pulsar's WebSocket API for any Pulsar cluster.

Usage: pulsewire-gateway --service-url pulsar://localhost:6650 --allow-topic orders [flags]

Pulsar connection
  --service-url URL        pulsar:// or pulsar+ssl:// URL with comma-separated hosts (required)
  --tls-trust-certs FILE   PEM certificates for verifying brokers (default: Node's root certificates)
  --token TOKEN            token, file:PATH, env:NAME or data: URL, for sessions that send no credentials
  --geo-replication MODE   standby or independent, if the topics are replicated to other clusters

Allowed topics (repeatable; --token needs at least one, and without it the default is every topic)
  --allow-topic NAME                 a topic that sessions may use, but with --token only read; '*' allows everything
  --allow-publish NAME               let sessions that use --token also publish: { topic, publish: true }
  --allow-subscription TOPIC=NAME    let them also consume a subscription, or '*' for any: { topic, subscriptions }

Listener
  --port N                 port to listen on; 0 picks a free one (default: 8080)
  --host ADDRESS           address to bind; 0.0.0.0 for all interfaces (default: 127.0.0.1)
  --tls-cert FILE          PEM certificate chain for wss://
  --tls-key FILE           PEM private key for wss://

Server-side encryption (PEM; repeatable; a file without NAME= is the default key)
  --crypto-public-key [NAME=]FILE    encrypt for producers that set encryptionKeys=NAME
  --crypto-private-key [NAME=]FILE   decrypt for all consumers and readers

Limits and monitoring
  --max-sessions N         maximum concurrent sessions (default: 10000)
  --max-text-frame SIZE    maximum size of an incoming message in bytes (default: 1048576)
  --idle-timeout MS        close idle sessions after this time (default: 300000)
  --max-session-age MS     close sessions by this age to authorize them again; 0 disables it (default: 0)
  --ping-interval MS       time between pings; 0 disables them (default: 0)
  --statistics             list connected clients at /admin/v2/proxy-stats/stats, without authentication
  --log-level LEVEL        debug, info, warn, error or silent (default: info)

  --help, --version

GET /readyz is the readiness probe.
Press Ctrl-C to shut down gracefully, and again to force quit.
`;
