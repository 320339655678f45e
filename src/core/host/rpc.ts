/**
 * Typed calls from the controller to a helper process. The helper serves an object, and the
 * controller calls the same methods on a `Remote` of it. Calls run concurrently, without a timeout.
 *
 * `connectChild` and `serveParent` use Node's IPC channel; `remote` and `invoke` fit any transport.
 */
import type { ChildProcess } from 'node:child_process';
import { messageOf } from '../errors.ts';

/** A proxy without own properties, so spreading it copies nothing. */
export type Remote<Api> = {
  readonly [Method in keyof Api & string]: Api[Method] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Promise<Awaited<Result>>
    : never;
};

export interface RpcRequest {
  readonly method: string;
  readonly args: readonly unknown[];
}

/** JSON would turn an optional argument that is passed as undefined into null. */
const withoutOmitted = (args: readonly unknown[]): unknown[] =>
  args.slice(0, args.findLastIndex((arg) => arg !== undefined) + 1);

export const remote = <Api>(send: (request: RpcRequest) => Promise<unknown>): Remote<Api> =>
  new Proxy({} as Remote<Api>, {
    // With a `then`, `await` would take the proxy for a promise.
    get: (_, method) =>
      typeof method === 'string' && method !== 'then'
        ? (...args: unknown[]) => send({ method, args: withoutOmitted(args) })
        : undefined,
  });

export const invoke = async (api: object, { method, args }: RpcRequest): Promise<unknown> =>
  (api as Record<string, (...args: unknown[]) => unknown>)[method]!(...args);

interface RpcErrors {
  /** For a method that threw. */
  failed(message: string): Error;
  /** `reason` is the signal, the exit code, or why the process did not start. */
  exited(reason: string): Error;
}

interface RpcClient<Api> extends AsyncDisposable {
  readonly api: Remote<Api>;
  /** Aborted when the child exits, or by the caller. Pending and later calls reject with that. */
  readonly lost: AbortController;
}

/** Ignores messages that are not responses. Disposal kills the child and waits for its exit. */
export function connectChild<Api>(child: ChildProcess, errors: RpcErrors): RpcClient<Api> {
  const pending = new Map<number, PromiseWithResolvers<unknown>>();
  const lost = new AbortController();
  lost.signal.addEventListener('abort', () => {
    for (const call of pending.values()) call.reject(lost.signal.reason);
  });
  child.on('message', ({ id, result, error }: { id: number; result?: unknown; error?: string }) => {
    if (error === undefined) pending.get(id)?.resolve(result);
    else pending.get(id)?.reject(errors.failed(error));
    pending.delete(id);
  });
  const exited = new Promise((resolve) => {
    child.on('error', resolve);
    child.on('close', (code, signal) => resolve(signal ?? `exit code ${code}`));
  }).then((reason) => lost.abort(errors.exited(String(reason))));
  let lastId = 0;
  return {
    api: remote<Api>(async (request) => {
      lost.signal.throwIfAborted();
      // Sending fails only if the child has exited, which rejects the call.
      child.send({ id: ++lastId, ...request }, () => {});
      const call = Promise.withResolvers<unknown>();
      pending.set(lastId, call);
      return call.promise;
    }),
    lost,
    async [Symbol.asyncDispose]() {
      if (child.pid !== undefined) child.kill('SIGKILL');
      await exited;
    },
  };
}

type Schedule = (call: () => Promise<unknown>, method: string) => Promise<unknown>;

/** Serves `api`, and exits with the parent. A mutex as `schedule` runs one call at a time. */
export function serveParent(api: object, schedule: Schedule = (call) => call()): void {
  // The parent may have exited while this process loaded its modules.
  if (!process.connected) process.exit();
  process.on('disconnect', () => process.exit());
  process.on('message', (request: RpcRequest & { id: number }) => {
    const respond = (outcome: object) => process.send!({ id: request.id, ...outcome }, () => {});
    void schedule(() => invoke(api, request), request.method).then(
      (result) => respond({ result }),
      (error: unknown) => respond({ error: messageOf(error) }),
    );
  });
}
