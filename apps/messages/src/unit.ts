/** A share is a fraction from 0 to 1. */
export type Unit = "share" | "number" | "bytes" | "bytes/s";

const sizes = ["B", "KiB", "MiB", "GiB", "TiB"];

/** Formats a value for display, e.g. `12 %`, `0.52` or `3.4 MiB/s`. */
export function formatValue(value: number, unit: Unit): string {
  switch (unit) {
    case "share":
      return `${(value * 100).toFixed(value > 0 && value < 0.1 ? 1 : 0)} %`;
    case "number":
      return String(Number(value.toFixed(2)));
    case "bytes":
      return formatSize(value);
    case "bytes/s":
      return `${formatSize(value)}/s`;
  }
}

function formatSize(bytes: number): string {
  const power = bytes < 1 ? 0 : Math.min(sizes.length - 1, Math.floor(Math.log2(bytes) / 10));
  const value = bytes / 1024 ** power;
  return `${value.toFixed(value < 10 && power > 0 ? 1 : 0)} ${sizes[power]}`;
}
