/** JDK packages that the broker and its libraries access by reflection. */
const opened = [
  "java.base/java.io",
  "java.base/java.lang",
  "java.base/java.nio",
  "java.base/java.util",
  "java.base/java.util.zip",
  "java.base/jdk.internal.misc",
  "java.base/jdk.internal.platform",
  "java.base/sun.net",
  "java.management/sun.management",
  "jdk.management/com.sun.management.internal",
];

/** Start options for short-lived brokers. Without the optimizing compiler, a start takes half the CPU time. */
export const quickStart: { readonly jvmArgs: readonly string[] } = { jvmArgs: ["-XX:TieredStopAtLevel=1"] };

export interface JvmArgumentOptions {
  /** Maximum heap size in MiB. */
  readonly heapMb: number;
  /** Maximum direct memory (message buffers) in MiB. */
  readonly directMemoryMb: number;
  /** Log4j configuration. */
  readonly loggingFile: string;
  /** Class data sharing archive, if available. */
  readonly classArchive: string | undefined;
  /** Appended last, so they take precedence. */
  readonly extraArgs: readonly string[];
}

export function jvmArguments(options: JvmArgumentOptions): readonly string[] {
  return [
    ...opened.flatMap((name) => ["--add-opens", `${name}=ALL-UNNAMED`]),
    "-Dio.netty.tryReflectionSetAccessible=true",
    // From Java 24, Netty avoids sun.misc.Unsafe unless it is allowed explicitly.
    "-Dsun.misc.unsafe.memory.access=allow",
    `-Xmx${options.heapMb}m`,
    `-XX:MaxDirectMemorySize=${options.directMemoryMb}m`,
    "-XX:+ExitOnOutOfMemoryError",
    `-Dlog4j2.configurationFile=${options.loggingFile}`,
    ...(options.classArchive === undefined
      ? []
      : [`-XX:SharedArchiveFile=${options.classArchive}`, "-Xlog:cds=off", "-Xlog:cds+dynamic=off"]),
    ...options.extraArgs,
  ];
}
