import { createHash, randomBytes } from "node:crypto";

const digits = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
const magic = "$apr1$";
/** Order in which digest bytes are encoded, in groups of three. */
const order = [0, 6, 12, 1, 7, 13, 2, 8, 14, 3, 9, 15, 4, 10, 5, 11] as const;

/** Returns a password file in `htpasswd -m` format, for Pulsar's basic authentication. */
export function passwordFile(users: Readonly<Record<string, string>>): string {
  const lines = Object.entries(users).map(([user, password]) => {
    const salt = Array.from(randomBytes(8), (byte) => digits[byte & 63]).join("");
    return `${user}:${hashPassword(password, salt)}\n`;
  });
  return lines.join("");
}

/** Hashes a password with APR1, Apache's variant of MD5-crypt. */
export function hashPassword(password: string, salt: string): string {
  const md5 = (...parts: readonly (string | Buffer)[]): Buffer => {
    const hash = createHash("md5");
    for (const part of parts) hash.update(part);
    return hash.digest();
  };
  const bytes = Buffer.from(password, "utf8");
  const inner = md5(bytes, salt, bytes);
  const first: Buffer[] = [bytes, Buffer.from(magic + salt)];
  for (let left = bytes.length; left > 0; left -= 16) first.push(inner.subarray(0, Math.min(16, left)));
  for (let left = bytes.length; left > 0; left >>= 1) {
    first.push(left % 2 === 1 ? Buffer.alloc(1) : bytes.subarray(0, 1));
  }
  let digest = md5(...first);
  for (let round = 0; round < 1000; round++) {
    const isOdd = round % 2 === 1;
    digest = md5(
      isOdd ? bytes : digest,
      round % 3 === 0 ? "" : salt,
      round % 7 === 0 ? "" : bytes,
      isOdd ? digest : bytes,
    );
  }
  return `${magic}${salt}$${encode(digest)}`;
}

function encode(digest: Buffer): string {
  let text = "";
  for (let at = 0; at < 15; at += 3) {
    const [high, middle, low] = [order[at], order[at + 1], order[at + 2]].map((index) => digest[index ?? 0] ?? 0);
    text += encodeNumber(((high ?? 0) << 16) | ((middle ?? 0) << 8) | (low ?? 0), 4);
  }
  return text + encodeNumber(digest[11] ?? 0, 2);
}

function encodeNumber(value: number, length: number): string {
  return Array.from({ length }, (_, index) => digits[(value >> (6 * index)) & 63]).join("");
}
