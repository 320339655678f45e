/** Runs the workload that `dsp init` writes, with an `http` that only notes its requests. */
import { runInNewContext } from 'node:vm';
import { serviceLines } from '../service-workload.ts';
import type { Survey } from '../survey.ts';

interface Workload {
  readonly actions: Readonly<Record<string, (context: object) => unknown>>;
  readonly headers?: object;
  readonly idempotent?: readonly string[];
}

/** Each request is its method and arguments, for the key 3 and the id 17. */
export function evaluated(surveyed: Survey) {
  const script = serviceLines(surveyed, [])
    .replace(/^const uuid = \(n: number\)/, 'const uuid = (n)')
    .replace(/^export default /m, '');
  const same = (value: unknown): unknown => value;
  const scope = { server: {}, defineWorkload: same, defineConfig: same, URLSearchParams };
  const { workloads, nemesis } = runInNewContext(script, scope) as {
    readonly workloads: { readonly actions: Workload };
    readonly nemesis: readonly string[];
  };
  const { actions, headers, idempotent } = workloads.actions;
  const http = new Proxy(
    {},
    {
      get:
        (_, method) =>
        (...given: unknown[]) => [method, ...given],
    },
  );
  const requests = Object.fromEntries(
    Object.entries(actions).map(([name, act]) => [
      name,
      act({ http, key: 3, id: 17 }) as unknown[],
    ]),
  );
  return { requests, headers, idempotent, nemesis };
}
