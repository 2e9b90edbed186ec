import { defaultLine, releaseLines } from "../distribution/versions.ts";

export const helpText: string = `Runs Apache Pulsar locally from its Maven artifacts.

Usage: pnpm pulsar <command> [options]

Commands
  up        start Pulsar, print its URLs and run until Ctrl-C
  check     check for supported versions of Java and Maven
  prepare   download and set up Pulsar ahead of the first start
  help      show this help

Options
  --version V      a release line (${releaseLines.join(", ")}) or one of its releases (default ${defaultLine})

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
  PULSEWIRE_PULSAR_VERSION  the default for --version
  JAVA_HOME                 the Java to try first; Pulsar 4 needs 17 or newer, Pulsar 5 needs 21 or newer
  PULSEWIRE_CACHE           classpath cache directory (default ~/.cache/pulsewire)
`;
