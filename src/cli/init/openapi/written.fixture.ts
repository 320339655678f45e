/** Runs the workload that `dsp init` writes, with an `http` that only notes its requests. */
import { runInNewContext } from 'node:vm';
import { serviceLines } from '../service-workload.ts';
import type { ProjectSurvey } from '../survey.ts';

type Step = (context: object) => unknown;

interface Workload {
  readonly actions: Readonly<Record<string, Step>>;
  readonly login?: Step;
  readonly prepare?: Step;
  readonly keys?: unknown;
  readonly headers?: object;
  readonly idempotent?: readonly string[];
}

const same = (value: unknown): unknown => value;

function loaded(surveyed: ProjectSurvey) {
  const script = serviceLines(surveyed, [])
    .replace(/^const uuid = \(n: number\)/, 'const uuid = (n)')
    .replace(/^ +const prepared: any/m, 'const prepared')
    .replace(/^( +const create = async )\(path: string, sent\?: any/m, '$1(path, sent')
    .replace(/^export default /m, '');
  const scope = { server: {}, defineWorkload: same, defineConfig: same, URLSearchParams };
  const { workloads, nemesis } = runInNewContext(script, scope) as {
    readonly workloads: { readonly actions: Workload };
    readonly nemesis: readonly string[];
  };
  return { ...workloads.actions, nemesis };
}

const httpWith = (send: (request: unknown[]) => unknown): object =>
  Object.fromEntries(
    ['get', 'post', 'put', 'patch', 'send'].map((method) => [
      method,
      (...given: unknown[]) => send([method, ...given]),
    ]),
  );

/** Each request is its method and arguments, for the key 3 and the id 17. */
export function evaluated(surveyed: ProjectSurvey) {
  const { actions, headers, idempotent, keys, nemesis } = loaded(surveyed);
  const context = { http: httpWith(same), key: 3, id: 17 };
  const requests = Object.fromEntries(
    Object.entries(actions).map(([name, act]) => [name, act(context) as unknown[]]),
  );
  return { requests, headers, idempotent, keys, nemesis };
}

/** The requests of `login`, `prepare` and each action, which all get `response`. */
export async function performed(surveyed: ProjectSurvey, response: object) {
  const { login, prepare, actions } = loaded(surveyed);
  const sent: unknown[][] = [];
  const http = { ...httpWith((request) => sent.push(request) && response), headers: {} };
  await login?.({ http });
  const prepared = await prepare?.({ http, key: 3 });
  for (const act of Object.values(actions)) act({ http, key: 3, id: 17, prepared });
  return { sent, headers: http.headers };
}
