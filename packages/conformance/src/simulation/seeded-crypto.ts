// Makes random names follow `Math.random`, which a simulation seeds. A request's id chooses the partition of its replies,
// and a producer's name is part of every entry's bytes.
import crypto from "node:crypto";
import { syncBuiltinESMExports } from "node:module";

const below = (limit: number): number => Math.floor(Math.random() * limit);

Object.assign(crypto, {
  randomUUID: () => "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replace(/x/g, () => below(16).toString(16)),
  randomBytes: (length: number) => Buffer.from(Array.from({ length }, () => below(256))),
});
syncBuiltinESMExports();
