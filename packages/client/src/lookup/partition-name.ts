const PARTITION = /^(.*)-partition-(\d+)$/;
const SEGMENT = /^segment(:.*)\/[\da-f]{4}-[\da-f]{4}-(\d+)$/;

/** Splits a name into topic and partition index or segment id. Cheap enough to call per message. */
export function splitPartition(name: string): { readonly topic: string; readonly partition: string | undefined } {
  const segment = SEGMENT.exec(name);
  if (segment !== null) return { topic: `topic${segment[1]}`, partition: segment[2] };
  const match = PARTITION.exec(name);
  return { topic: match?.[1] ?? name, partition: match?.[2] };
}
