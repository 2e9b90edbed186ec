/** Shown for `--help`. */
export const HELP_TEXT: string = `Apache Pulsar's WebSocket API in front of any Pulsar cluster.

  pulsewire-gateway --service-url pulsar://localhost:6650 [flags]

Where Pulsar is
  --service-url URL        pulsar:// or pulsar+ssl://, several hosts with commas; required
  --tls-trust-certs FILE   certificates by which the brokers are checked, PEM (Node's own)
  --token TOKEN            what sessions without credentials of their own log in with: a token, or file:PATH

Where it listens
  --port N                 0 for any free port (8080)
  --host ADDRESS           0.0.0.0 for all addresses (127.0.0.1)
  --tls-cert FILE          certificate chain for wss://, PEM
  --tls-key FILE           its private key, PEM

Encryption on behalf of WebSocket clients (PEM; may be repeated; a file without NAME= serves all other names)
  --crypto-public-key [NAME=]FILE    encrypts for producers that set encryptionKeys=NAME
  --crypto-private-key [NAME=]FILE   decrypts for all consumers and readers

What it allows
  --max-sessions N         sessions at a time (10000)
  --max-text-frame SIZE    bytes of a client's message (1048576)
  --idle-timeout MS        milliseconds until an idle session ends (300000)
  --ping-interval MS       milliseconds between pings, 0 for none (0)
  --statistics             tell everybody at /admin/v2/proxy-stats/stats who is connected, as Pulsar's separate service does
  --log-level LEVEL        debug, info, warn, error or silent (info)

  --help, --version

Ctrl-C ends it in an orderly way, a second one at once.
`;
