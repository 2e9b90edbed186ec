/** Shown for `--help`. */
export const HELP_TEXT: string = `An embedded Apache Pulsar broker, for development and tests.

  pulsewire-broker [flags]

Where it listens
  --port N                 binary protocol, 0 for any free port (6650)
  --web-service-port N     admin REST, HTTP lookup, metrics (8080)
  --host ADDRESS           0.0.0.0 for all addresses (127.0.0.1)
  --advertised-address H   host that clients are told to connect to (that of --host)

Where it keeps messages
  --data-dir FOLDER        keep everything there; without it, everything is gone when the broker ends
  --no-fsync               acknowledge before messages are on the disk
  --max-memory SIZE        bytes of messages at a time, e.g. 256M or 2G (512M; no limit with --data-dir)

TLS, on ports of its own
  --tls-cert FILE          certificate chain, PEM
  --tls-key FILE           its private key, PEM
  --tls-ca FILE            certificates by which those of clients are checked, PEM
  --tls-port N             (6651)
  --tls-web-service-port N (8443)
  --tls-require-client-certificate

Who may connect
  --token-secret KEY       secret key of tokens: a file with its bytes, or data:;base64,TEXT
  --token-public-key FILE  public key of tokens, PEM or DER
  --superuser ROLE         turns authorisation on; may be repeated
  --proxy-role ROLE        role of a Pulsar proxy; turns authorisation on; may be repeated

Encryption on behalf of WebSocket clients (PEM; may be repeated; a file without NAME= serves all other names)
  --crypto-public-key [NAME=]FILE    encrypts for producers that set encryptionKeys=NAME
  --crypto-private-key [NAME=]FILE   decrypts for all consumers and readers

How it behaves
  --partitions N           topics that clients create by using them get N partitions
  --set NAME=VALUE         a setting of the broker, e.g. deduplicationEnabled=true; may be repeated
  --log-level LEVEL        debug, info, warn, error or silent (info)

  --help, --version

Ctrl-C ends it in an orderly way, a second one at once.
`;
