import apacheMd5 from "apache-md5";

// The package's types declare a default export, but the module itself is the function.
const apr1 = apacheMd5 as unknown as typeof apacheMd5.default;

/** Returns a password file in `htpasswd -m` format, for Pulsar's basic authentication. */
export function passwordFile(users: Readonly<Record<string, string>>): string {
  return Object.entries(users)
    .map(([user, password]) => `${user}:${hashPassword(password)}\n`)
    .join("");
}

/** Hashes a password with APR1, Apache's variant of MD5-crypt. The default salt is random. */
export function hashPassword(password: string, salt?: string): string {
  // apache-md5 hashes one byte per character, and Pulsar expects UTF-8.
  return apr1(Buffer.from(password).toString("latin1"), salt && `$apr1$${salt}`);
}
