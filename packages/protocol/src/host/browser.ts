// Replaces node.ts in a browser bundle.
export const NodeBuffer: undefined = undefined;
export const nodeProcess: undefined = undefined;
