/** Limited because each partition is a stored topic and any client can choose the count. */
export const MAX_PARTITIONS = 10_000;

export const TOO_MANY_PARTITIONS: string = `Number of partitions should be less than or equal to ${MAX_PARTITIONS}`;
