/** Counts messages and bytes, and computes their rates between updates. */
export class MessageRate {
  messages = 0;
  bytes = 0;
  #ratedMessages = 0;
  #ratedBytes = 0;
  #ratedAtMs: number;
  #messageRate = 0;
  #byteRate = 0;

  constructor(nowMs: number) {
    this.#ratedAtMs = nowMs;
  }

  record(messages: number, bytes: number): void {
    this.messages += messages;
    this.bytes += bytes;
  }

  /** Messages per second over the last full interval. */
  get messageRate(): number {
    return this.#messageRate;
  }

  /** Bytes per second over the last full interval. */
  get byteRate(): number {
    return this.#byteRate;
  }

  /** Bytes per message over the last full interval. */
  get averageSize(): number {
    return this.#messageRate === 0 ? 0 : this.#byteRate / this.#messageRate;
  }

  /** Ends an interval. */
  update(nowMs: number): void {
    const seconds = (nowMs - this.#ratedAtMs) / 1000;
    if (seconds <= 0) return;
    this.#messageRate = (this.messages - this.#ratedMessages) / seconds;
    this.#byteRate = (this.bytes - this.#ratedBytes) / seconds;
    this.#ratedMessages = this.messages;
    this.#ratedBytes = this.bytes;
    this.#ratedAtMs = nowMs;
  }
}
