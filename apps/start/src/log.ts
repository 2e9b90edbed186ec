/** Prints a line prefixed with the name of its source. */
export type Log = (name: string, line: string) => void;

export const log: Log = (name, line) => console.log(`${name.padEnd(16)} ${line}`);
