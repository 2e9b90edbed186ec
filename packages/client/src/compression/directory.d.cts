/** Returns this file's directory. In a bundle, it returns another directory or throws. */
export function directory(): string;
