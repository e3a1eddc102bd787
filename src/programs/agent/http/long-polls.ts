interface HeldRequest {
  /** Replies to the request if its result has changed. Returns whether a reply was sent. */
  readonly attempt: () => boolean;
  readonly timer: NodeJS.Timeout;
}

/** HTTP requests that are held until their result changes (long polling). */
export class LongPolls {
  private readonly waiting = new Set<HeldRequest>();

  get size(): number {
    return this.waiting.size;
  }

  /**
   * Delays the reply to a request. Returns a function that drops the request without a reply.
   * @param tryReply called on every `recheck()`; returns true once it has replied
   * @param onTimeout called if there was no reply within `forMs`
   */
  hold(tryReply: () => boolean, onTimeout: () => void, forMs: number): () => void {
    const timer = setTimeout(() => {
      this.waiting.delete(one);
      onTimeout();
    }, forMs);
    const one: HeldRequest = { attempt: tryReply, timer };
    this.waiting.add(one);
    return () => this.end(one);
  }

  recheck(): void {
    for (const one of this.waiting) if (one.attempt()) this.end(one);
  }

  /** Removes a held request and cancels its timeout, so that no second reply is sent. */
  private end(one: HeldRequest): void {
    clearTimeout(one.timer);
    this.waiting.delete(one);
  }
}
