import { pulsarVersion } from "../distribution/cache-folder.ts";

export const helpText: string = `Runs Apache Pulsar ${pulsarVersion} locally from its Maven artifacts.

Usage: pnpm pulsar <command> [options]

Commands
  up        start Pulsar, print its URLs and run until Ctrl-C
  check     check for supported versions of Java and Maven
  prepare   download and set up Pulsar ahead of the first start
  help      show this help

Options for up
  --port N         binary protocol port, or 0 for a free one (default 6650; cluster broker i uses N + i)
  --http-port N    admin and WebSocket port, or 0 for a free one (default 8080; cluster broker i uses N + i)
  --tls            also listen on TLS ports, using generated certificates
  --token          require token authentication and print a token for the "admin" role
  --cluster N      run ZooKeeper, a bookie and N brokers instead of standalone
  --set key=value  override a broker setting (repeatable)
  --dir D          store configuration, data and logs in D, reusing existing data
  --keep           keep the temporary directory on exit

Environment
  JAVA_HOME        Java installation, version 17 or newer (default: java on PATH)
  PULSEWIRE_CACHE  classpath cache directory (default ~/.cache/pulsewire)
`;
