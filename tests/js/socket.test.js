// The room's socket: request numbers, reconnection with backoff, and final close codes.

import assert from "node:assert/strict";
import { downloadUrl, parseLessonQuery, seatIn } from "../../static/js/room/session.js";
import { Socket } from "../../static/js/room/socket.js";

/** @import { ServerFrame } from "../../static/js/generated/frames.js" */
/** @import { Connection } from "../../static/js/types/view.js" */

/** A fake WebSocket. */
class FakeWebSocket {
  static OPEN = 1;
  /** @type {FakeWebSocket[]} */
  static made = [];
  readyState = 0;
  /** @type {string[]} */
  sent = [];
  /** @type {(event: {data: string}) => void} */
  onmessage = () => {};
  /** @type {(event: {code: number}) => void} */
  onclose = () => {};

  /**
   * @param {string} url
   * @param {string} protocol
   */
  constructor(url, protocol) {
    this.url = url;
    this.protocol = protocol;
    FakeWebSocket.made.push(this);
  }

  /** @param {string} text */
  send(text) {
    this.sent.push(text);
  }

  close() {
    this.readyState = 2;
  }

  /** @param {unknown} frame */
  says(frame) {
    this.readyState = 1;
    this.onmessage({ data: JSON.stringify(frame) });
  }
}

/**
 * @param {(talk: {socket: Socket, frames: ServerFrame[], connections: Connection[], waits: number[], runTimer: () =>
 *   void, pass: (seconds: number) => void}) => void} test
 */
function withFakeSocket(test) {
  const real = {
    WebSocket,
    setTimeout,
    setInterval,
    clearInterval,
    addEventListener,
    removeEventListener,
    dispatchEvent,
  };
  /** @type {number[]} */
  const waits = [];
  /** @type {() => void} */
  let pending = () => {};
  const fake = /** @type {Record<string, unknown>} */ (/** @type {unknown} */ (globalThis));
  fake.WebSocket = FakeWebSocket;
  // The sockets of earlier tests still wait for the network.
  const events = new EventTarget();
  for (const name of /** @type {const} */ (["addEventListener", "removeEventListener", "dispatchEvent"])) {
    fake[name] = events[name].bind(events);
  }
  fake.setTimeout = (/** @type {() => void} */ does, /** @type {number} */ wait_ms) => {
    waits.push(wait_ms);
    pending = does;
    return 1;
  };
  let everySecond = () => {};
  fake.setInterval = (/** @type {() => void} */ does) => void (everySecond = does);
  fake.clearInterval = () => void (everySecond = () => {});
  FakeWebSocket.made = [];
  /** @type {ServerFrame[]} */
  const frames = [];
  /** @type {Connection[]} */
  const connections = [];
  const listeners = {
    frame: (/** @type {ServerFrame} */ frame) => void frames.push(frame),
    connection: (/** @type {Connection} */ connection) => void connections.push(connection),
  };
  try {
    test({
      socket: new Socket(() => `ws://host/${FakeWebSocket.made.length}`, listeners),
      frames,
      connections,
      waits,
      runTimer: () => pending(),
      pass: (seconds) => Array.from({ length: seconds }, () => everySecond()),
    });
  } finally {
    Object.assign(fake, real);
  }
}

Deno.test("the socket uses the room protocol and numbers only frames that get a reply", () => {
  withFakeSocket(({ socket, frames }) => {
    socket.connect();
    const [line] = FakeWebSocket.made;
    assert.equal(line.protocol, "orbital-raft.v1");
    assert.equal(socket.send({ type: "pause" }), null);
    line.says({ type: "viewers", count: 1 });
    assert.equal(frames.length, 1);
    assert.equal(socket.send({ type: "pause" }), 0);
    assert.equal(socket.send({ type: "step", count: 1 }), 1);
    assert.equal(socket.send({ type: "step", count: 1 }), 2);
    assert.deepEqual(line.sent.map((text) => JSON.parse(text)), [
      { type: "pause" },
      { type: "step", count: 1, request: 1 },
      { type: "step", count: 1, request: 2 },
    ]);
  });
});

Deno.test("retries back off by 1, 2, 4, 8, 15 and 15 s, and reset after a success", () => {
  withFakeSocket(({ socket, connections, waits, runTimer }) => {
    socket.connect();
    for (let i = 0; i < 6; i++) {
      FakeWebSocket.made[FakeWebSocket.made.length - 1].onclose({ code: 1006 });
      runTimer();
    }
    assert.deepEqual(waits, [1000, 2000, 4000, 8000, 15_000, 15_000]);
    assert.ok(connections.every(({ state }) => state === "lost"));
    const line = FakeWebSocket.made[FakeWebSocket.made.length - 1];
    assert.equal(line.url, "ws://host/6?heartbeat=1");
    line.says({ type: "welcome" });
    assert.equal(connections.at(-1)?.state, "open");
    line.onclose({ code: 1006 });
    assert.equal(waits.at(-1), 1000);
  });
});

Deno.test("when the network returns, a lost socket connects at once and backs off from the start", () => {
  withFakeSocket(({ socket, waits, runTimer }) => {
    const last = () => FakeWebSocket.made[FakeWebSocket.made.length - 1];
    socket.connect();
    for (let i = 0; i < 5; i++) {
      if (i > 0) runTimer();
      last().onclose({ code: 1006 });
    }
    // The second event leaves the attempt alone that is under way.
    for (let i = 0; i < 2; i++) dispatchEvent(new Event("online"));
    last().onclose({ code: 1006 });
    assert.deepEqual([FakeWebSocket.made.length, waits.slice(-2)], [6, [15_000, 1000]]);
    runTimer();
    last().says({ type: "welcome" });
    dispatchEvent(new Event("online"));
    assert.equal(FakeWebSocket.made.length, 7);
  });
});

Deno.test("during a server restart, retries are frequent and jittered", () => {
  withFakeSocket(({ socket, connections, waits, runTimer }) => {
    socket.connect();
    FakeWebSocket.made[0].onclose({ code: 1012 });
    for (let n = 1; n < 5; n++) {
      runTimer();
      FakeWebSocket.made[n].onclose({ code: 1006 });
    }
    assert.ok(connections.every(({ state, restarting }) => state === "lost" && restarting));
    const least = [1000, 2000, 4000, 4000, 4000];
    waits.forEach((wait_ms, n) => assert.ok(wait_ms >= least[n] && wait_ms <= least[n] + 1000, `${waits}`));
    runTimer();
    FakeWebSocket.made[5].says({ type: "welcome" });
    FakeWebSocket.made[5].onclose({ code: 1006 });
    assert.equal(connections.at(-1)?.restarting, false);
  });
});

Deno.test("heartbeats keep a quiet connection, and nine seconds without a frame end it", () => {
  withFakeSocket(({ socket, frames, connections, runTimer, pass }) => {
    socket.connect();
    const [frozen] = FakeWebSocket.made;
    frozen.says({ type: "welcome" });
    for (let i = 0; i < 3; i++) {
      frozen.says({ type: "heartbeat" });
      pass(8);
    }
    assert.deepEqual([connections.at(-1)?.state, frames.length], ["open", 1]);
    pass(1);
    assert.deepEqual([connections.at(-1)?.state, frozen.readyState, socket.send({ type: "pause" })], ["lost", 2, null]);
    // The next attempt reaches the frozen server too, and gets no handshake.
    runTimer();
    pass(9);
    runTimer();
    FakeWebSocket.made[2].says({ type: "welcome" });
    assert.deepEqual(connections.map(({ state }) => state), ["open", "lost", "lost", "open"]);
  });
});

Deno.test("a connection that stalls on its first frames gets more time on the next attempt", () => {
  withFakeSocket(({ socket, connections, runTimer, pass }) => {
    socket.connect();
    FakeWebSocket.made[0].says({ type: "welcome" });
    pass(9);
    runTimer();
    FakeWebSocket.made[1].says({ type: "welcome" });
    pass(17);
    assert.deepEqual(connections.map(({ state }) => state), ["open", "lost", "open"]);
  });
});

Deno.test("a missing room or a wrong key is not retried", () => {
  for (const code of [4401, 4404, 4410]) {
    withFakeSocket(({ socket, connections, waits }) => {
      socket.connect();
      FakeWebSocket.made[0].onclose({ code });
      assert.equal(connections.at(-1)?.state, "ended");
      assert.deepEqual(waits, []);
    });
  }
});

Deno.test("an unknown frame type throws", () => {
  withFakeSocket(({ socket }) => {
    socket.connect();
    assert.throws(() => FakeWebSocket.made[0].says({ type: "surprise" }), TypeError);
  });
});

Deno.test("the room, key, lesson and scenario are parsed from the URL", () => {
  assert.deepEqual(seatIn("#room=abc&key=d-e%2Bf"), { room: "abc", key: "d-e+f" });
  assert.equal(seatIn("#room=abc"), null);
  assert.deepEqual(parseLessonQuery("?lesson=the-raft-algorithm&scenario=an-election&x=1"), {
    lesson: "the-raft-algorithm",
    scenario: "an-election",
  });
  assert.equal(
    downloadUrl({ room: "abc", key: "k" }, "trace", { branch: "main" }),
    "/api/rooms/abc/trace?key=k&branch=main",
  );
});

Deno.test("a cancelled request gets no reply, and one that has its reply is not cancelled", () =>
  withFakeSocket(({ socket, frames }) => {
    socket.connect();
    const fake = FakeWebSocket.made[FakeWebSocket.made.length - 1];
    fake.says({ type: "welcome" });
    const ask = () => socket.send({ type: "diagnose", branch: "main", position: 0 }) ?? 0;
    const [answered, cancelled] = [ask(), ask()];
    fake.says({ type: "diagnosis", request: answered });
    for (const number of [answered, cancelled]) socket.send({ type: "cancel_request", number });
    fake.says({ type: "diagnosis", request: cancelled });
    assert.deepEqual(frames.slice(1), [{ type: "diagnosis", request: answered }]);
    assert.deepEqual(fake.sent.slice(2), [JSON.stringify({ type: "cancel_request", number: cancelled })]);
  }));
