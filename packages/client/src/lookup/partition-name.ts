const PARTITION = /^(.*)-partition-(\d+)$/;

/** Splits a name into topic and partition index. Cheap enough to call per message. */
export function splitPartition(name: string): { readonly topic: string; readonly partition: string | undefined } {
  const match = PARTITION.exec(name);
  return { topic: match?.[1] ?? name, partition: match?.[2] };
}
