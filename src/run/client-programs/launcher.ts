/** Starts the processes of a client program, and ends them and their timers with the run. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { asEnvironmentError } from '../../core/errors.ts';
import type { Confinement } from '../../core/host/confinement.ts';
import { confineToView } from '../../runtimes/files/views.ts';
import { type Supervisor, superviseRun } from '../../runtimes/supervisor/supervisor.ts';
import { ClientProcess, type ProcessSpec } from './client-process.ts';
import { noArguments, type Result, withSession } from './protocol.ts';

export interface LauncherSpec extends Pick<ProcessSpec, 'command' | 'workingFolder' | 'nodes'> {
  /** Gets a numbered folder for each process. */
  readonly folder: string;
  readonly readyTimeoutMs: number;
  /** Other clusters may run on this host at the same time. */
  readonly sharesHost?: boolean | undefined;
  readonly warn?: ((line: string) => void) | undefined;
}

export const clientExitGraceMs = 500;

export class ClientLauncher implements AsyncDisposable {
  readonly #spec: LauncherSpec;
  readonly #supervisor: Supervisor;
  readonly #resources = new AsyncDisposableStack();
  #confinement: Confinement | undefined;
  readonly #failure = new AbortController();
  readonly #running = new Set<ClientProcess>();
  readonly #timers = new Set<NodeJS.Timeout>();
  #startedCount = 0;
  #startMs = 0;
  /** The choice of the first process, which all others must repeat. */
  #isShared: boolean | undefined;
  #isDisposed = false;

  constructor(spec: LauncherSpec) {
    this.#spec = spec;
    this.#supervisor = this.#resources.use(superviseRun(spec.folder));
  }

  /** Must have resolved before the first `start`. */
  async prepare(): Promise<void> {
    const onFull = (error: unknown): void => this.fail(error);
    this.#confinement = await confineToView(
      { ...this.#spec, kind: 'client', owner: 'the clients', real: [], onFull },
      this.#supervisor,
      this.#resources,
    );
  }

  get failed(): AbortSignal {
    return this.#failure.signal;
  }

  get isClosed(): boolean {
    return this.#isDisposed || this.failed.aborted;
  }

  get runningCount(): number {
    return this.#running.size;
  }

  /** Duration of the latest startup. */
  get startMs(): number {
    return this.#startMs;
  }

  /** If the process does not become ready, `failed` aborts instead. */
  start(onReady: (process: ClientProcess) => void): void {
    const startedMs = performance.now();
    try {
      const process = this.#spawn();
      this.#handshake(process, () => {
        this.#startMs = performance.now() - startedMs;
        onReady(process);
      });
    } catch (thrown) {
      this.fail(asEnvironmentError(thrown));
    }
  }

  fail(error: unknown): void {
    this.#failure.abort(error);
  }

  /** Sets a timer that disposal clears. Returns a function that cancels it. */
  after(ms: number, work: () => void): () => void {
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      work();
    }, ms);
    this.#timers.add(timer);
    return () => {
      this.#timers.delete(timer);
      clearTimeout(timer);
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isDisposed = true;
    for (const timer of this.#timers) clearTimeout(timer);
    await Promise.all([...this.#running].map((process) => process.end(clientExitGraceMs)));
    await this.#resources.disposeAsync();
  }

  #spawn(): ClientProcess {
    mkdirSync(this.#supervisor.temporaryFolder, { recursive: true });
    const process = new ClientProcess({
      ...this.#spec,
      folder: join(this.#spec.folder, String(++this.#startedCount)),
      confinement: this.#confinement!,
      supervisor: this.#supervisor,
      onError: (error) => this.fail(error),
    });
    this.#running.add(process);
    void process.ended.then(() => this.#running.delete(process));
    return process;
  }

  /** The `close` checks at once that the program accepts one without an open session. */
  #handshake(process: ClientProcess, onDone: () => void): void {
    const { readyTimeoutMs } = this.#spec;
    const cancel = this.after(readyTimeoutMs, () => process.reportTimeout(readyTimeoutMs));
    const request = (call: string, fields: string, next: (result: Result) => void): void =>
      process.send(call, fields, (result) =>
        result.type === 'ok' ? next(result) : process.reportBadResult(call, result, '"type":"ok"'),
      );
    request('init', noArguments, (result) => {
      this.#isShared ??= process.isShared;
      if (process.isShared !== this.#isShared) {
        const expected = `"shared":${this.#isShared}, like its first process`;
        return process.reportBadResult('init', result, expected);
      }
      request('close', process.isShared ? withSession(0, noArguments) : noArguments, () => {
        cancel();
        onDone();
      });
    });
  }
}
