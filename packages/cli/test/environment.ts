const { NODE_OPTIONS, PULSEWIRE_COVERAGE } = process.env;

/** An environment without the developer's settings. It only keeps what records coverage. */
export const CLEAN_ENV: NodeJS.ProcessEnv = PULSEWIRE_COVERAGE ? { NODE_OPTIONS, PULSEWIRE_COVERAGE } : {};
