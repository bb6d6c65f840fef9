// The growing delays between the attempts to restore a connection.

const DELAYS_S = [1, 2, 4, 8, 15];

export class Backoff {
  #tries = 0;
  /**
   * The timer of the next attempt, or undefined while one is under way.
   * @type {ReturnType<typeof setTimeout>|undefined}
   */
  #timer;
  #connect;

  /** @param {() => void} connect */
  constructor(connect) {
    this.#connect = connect;
  }

  /**
   * Schedule the next attempt, and return its delay in milliseconds. It comes earlier if the network returns.
   * @param {number} [max_s]
   * @param {number} [spread_ms] the maximum of a random further delay
   */
  schedule(max_s = Infinity, spread_ms = 0) {
    const delay_s = Math.min(DELAYS_S[Math.min(this.#tries++, DELAYS_S.length - 1)], max_s);
    const delay_ms = 1000 * delay_s + Math.round(spread_ms * Math.random());
    this.#timer = setTimeout(() => this.tryNow(), delay_ms);
    addEventListener("online", this.#online);
    return delay_ms;
  }

  tryNow() {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#connect();
  }

  /** Stop trying, because the connection is open or has ended for good. */
  reset() {
    this.#tries = 0;
    removeEventListener("online", this.#online);
  }

  /** The network may need another moment, so the delays start again from the shortest. */
  #online = () => {
    this.#tries = 0;
    if (this.#timer !== undefined) this.tryNow();
  };
}
