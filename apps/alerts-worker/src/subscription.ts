/** Workers with the same subscription share the load. */
export const subscription = "alerts-worker";
