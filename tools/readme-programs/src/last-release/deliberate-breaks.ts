/** A change that a program of the last release needs, because users gain from the break. */
export interface DeliberateBreak {
  /** The bold title of the upgrade step in CHANGELOG.md, without its asterisks. */
  readonly step: string;
  /** The release's page, sample or source file with an `@example`, such as `docs/workers.md`. */
  readonly file: string;
  /** The text to replace, wherever the file has it. Leave the steps of the test alone. */
  readonly before: string;
  /** The same text after the step. */
  readonly after: string;
}

/** The tests apply these, and then compile and run the programs. Empty the list at each release. */
export const deliberateBreaks: readonly DeliberateBreak[] = [
  {
    step: "Handlers make ten attempts.",
    file: "docs/testing.md",
    before: "toHaveBeenCalledTimes(5)",
    after: "toHaveBeenCalledTimes(10)",
  },
  {
    step: "Turn on compaction for the topic of each table view.",
    file: "docs/readers.md",
    before: "createTableView({ topic })",
    after: "createTableView({ topic, requireCompaction: false })",
  },
  {
    step: "Say in `allowTopics` what pages may do.",
    file: "apps/gateway/src/web-socket-access.ts",
    before: "[telemetryTopic, alertsTopic,",
    after: "[telemetryTopic, { topic: alertsTopic, publish: true, subscriptions: [onCall] },",
  },
];

/** Returns the text of a file after the upgrade step. Throws unless the changelog has that step. */
export function applyStep(text: string, { step, file, before, after }: DeliberateBreak, changelog: string): string {
  if (!changelog.includes(`**${step}**`)) throw new Error(`the changelog has no upgrade step "${step}"`);
  if (!text.includes(before)) throw new Error(`${file} does not contain ${before}`);
  return text.split(before).join(after);
}
