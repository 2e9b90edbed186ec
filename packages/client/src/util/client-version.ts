/** A test checks that this matches package.json. */
export const PACKAGE_VERSION = "0.3.0";

export const CLIENT_VERSION: string = `Pulsewire-v${PACKAGE_VERSION}`;

/** The highest supported protocol version. */
export const PROTOCOL_VERSION = 21;
