import { checkRequirements, isStrict } from "@pulsewire/apache-pulsar";

const { problems } = isStrict() ? { problems: [] } : await checkRequirements();
/** The end of a skipped suite's title. It is empty if Apache Pulsar can run. */
export const skipped = problems.length === 0 ? "" : ` (skipped: ${problems.join("; ")})`;

/** A fault can affect thousands of keys. The summary has the counts. */
export const EXAMPLES = 5;
