import { Deadline, type WaitOptions } from "../deadline.ts";
import { cachedClassPath } from "../distribution/class-path.ts";
import { chooseVersion, type VersionOption } from "../distribution/versions.ts";
import { findJava } from "./find-java.ts";
import { findMaven } from "./find-maven.ts";

/** The status of one prerequisite. */
export type Requirement =
  { readonly kind: "found"; readonly version: string } | { readonly kind: "missing"; readonly reason: string };

/** The result of {@link checkRequirements}. */
export interface Requirements {
  /** Whether all prerequisites are met. */
  readonly ok: boolean;
  readonly java: Requirement;
  /** Needed only while `isResolved` is false. */
  readonly maven: Requirement;
  /** Whether Apache Pulsar is already downloaded. */
  readonly isResolved: boolean;
  /** Reasons why startup would fail. Empty if `ok`. */
  readonly problems: readonly string[];
}

/** Reports missing prerequisites without throwing, downloading or starting a broker. `timeoutMs` defaults to 60,000. */
export async function checkRequirements(options: WaitOptions & VersionOption = {}): Promise<Requirements> {
  const version = chooseVersion(options.version);
  const deadline = new Deadline("the Java and Maven check", options, 60_000);
  const [java, maven, classPath] = await Promise.all([
    settle(findJava(deadline)),
    settle(findMaven(deadline)),
    cachedClassPath(version),
  ]);
  const isResolved = classPath !== undefined;
  const problems = [java, ...(isResolved ? [] : [maven])].flatMap((item) =>
    item.kind === "missing" ? [item.reason] : [],
  );
  return { ok: problems.length === 0, java, maven, isResolved, problems };
}

async function settle(finding: Promise<{ readonly version: string }>): Promise<Requirement> {
  try {
    return { kind: "found", version: (await finding).version };
  } catch (error) {
    return { kind: "missing", reason: error instanceof Error ? error.message : String(error) };
  }
}

/** In strict mode, used in CI, a missing prerequisite fails a test instead of skipping it. */
export function isStrict(env: NodeJS.ProcessEnv = process.env): boolean {
  const value = env["PULSEWIRE_STRICT"];
  return value !== undefined && value !== "" && value !== "0";
}
