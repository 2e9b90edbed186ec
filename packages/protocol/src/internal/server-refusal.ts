/** The gateway's reason for a 403 has this text if the broker refused the server's own role, and not the caller. */
export const SERVER_DENIED = "the broker denied the server's credentials";
