/**
 * The sessions of one shared process. Neither session numbers nor request ids are reused, so a late
 * result cannot reach another operation.
 *
 * A program may claim to be shared and still block in a call. A call to one paused node would then
 * time out the clients of all nodes, which looks like an outage of the cluster. So whenever a call
 * is abandoned, a probe that needs no server checks that the process still responds.
 */
import type { SessionChannel } from './channel.ts';
import type { ClientProcess } from './client-process.ts';
import { clientExitGraceMs, type ClientLauncher } from './launcher.ts';
import { noArguments, type Result, withSession } from './protocol.ts';

export class SessionMultiplexer {
  readonly #process: ClientProcess;
  readonly #launcher: ClientLauncher;
  readonly #probeTimeoutMs: number;
  readonly #open = new Set<number>();
  /** Sessions that dsp has closed, and that still have a request without a result. */
  readonly #abandoned = new Set<number>();
  #lastSession = 0;
  #isProbing = false;
  #isDraining = false;

  constructor(process: ClientProcess, launcher: ClientLauncher, probeTimeoutMs: number) {
    this.#process = process;
    this.#launcher = launcher;
    this.#probeTimeoutMs = probeTimeoutMs;
  }

  get abandonedCount(): number {
    return this.#abandoned.size;
  }

  get mayBeBlocked(): boolean {
    return this.#isProbing;
  }

  open(): SessionChannel {
    const session = ++this.#lastSession;
    this.#open.add(session);
    let pendingCount = 0;
    const send: SessionChannel['send'] = (call, fields, onResult, returns) => {
      pendingCount++;
      const settle = (result: Result): void => {
        pendingCount--;
        if (pendingCount === 0) this.#abandoned.delete(session);
        onResult(result);
      };
      this.#process.send(call, withSession(session, fields), settle, returns);
    };
    const release = (): void => {
      if (this.#launcher.isClosed) return;
      const isInCall = pendingCount > 0;
      this.#open.delete(session);
      this.#abandoned.add(session);
      send('close', noArguments, () => {});
      if (isInCall) this.#probe();
      this.#endIfDrained();
    };
    return { send, release };
  }

  /** Ends the process once it has no open session. */
  drain(): void {
    this.#isDraining = true;
    this.#endIfDrained();
  }

  #endIfDrained(): void {
    if (this.#isDraining && this.#open.size === 0) void this.#process.end(clientExitGraceMs);
  }

  /** Closes a session that was never opened, which every program has accepted at its start. */
  #probe(): void {
    if (this.#isProbing) return;
    this.#isProbing = true;
    const timeoutMs = this.#probeTimeoutMs;
    const cancel = this.#launcher.after(timeoutMs, () => this.#process.reportBlocked(timeoutMs));
    this.#process.send('close', withSession(++this.#lastSession, noArguments), () => {
      cancel();
      this.#isProbing = false;
    });
  }
}
