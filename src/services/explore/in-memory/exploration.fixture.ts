/** Explores an in-memory service, and judges the marks with the real checker. */
import { explore as checker } from '../../../../checkers/explore/checker.ts';
import { inputOf } from '../../../../checkers/input.fixture.ts';
import { describeVerdict } from '../../../core/findings/verdict.ts';
import { phaseProcess } from '../../../core/history/entry.ts';
import type { ExploreMarks, ExploreSettings } from '../../../core/model/explore.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { TimeLimitReached } from '../../../core/model/time-limit.ts';
import { defaultBudget } from '../../../core/seams/checker.ts';
import type { ExploreProgress } from '../../../core/seams/exploration-watch.ts';
import type { ActionCall, PausedAction, Requests } from '../../../core/seams/requests.ts';
import { clockMs, nsPerMs, nsPerSecond, sleep } from '../../../core/time.ts';
import { markCompactor } from '../compact-marks.ts';
import type { ExploreContext } from '../context.ts';
import { explore, type OpenSource } from '../explore.ts';
import { api1, MemoryCluster, type Query } from './cluster.fixture.ts';
import type { EffectIntents } from '../../../core/model/intent.ts';

export interface MemoryService {
  /** Each action is one request. `key` is the id of a wallet. */
  readonly actions: Record<
    string,
    (query: Query, key: number, client: number) => Promise<number | void>
  >;
  /** Runs once for each key. */
  readonly prepare?: (query: Query, key: number) => Promise<void>;
  readonly idempotent?: readonly string[];
  readonly readOnly?: readonly string[];
  readonly killable?: readonly NodeId[];
  readonly isSettled?: () => Promise<boolean>;
  readonly effects?: EffectIntents;
  readonly restartMs?: number;
  readonly onRestart?: () => void;
  /** Describes the exit of a node since the last call, if there was one. */
  readonly takeCrash?: () => string | undefined;
  /** Returns the problems of the failing invariants, by name. */
  readonly inspect?: () => Record<string, string>;
}

const boundMs = 5000;

export async function exploreInMemory(
  service: MemoryService,
  settings: Partial<ExploreSettings> = {},
  cluster = new MemoryCluster(),
  openSource?: OpenSource,
) {
  const marks: { readonly f: keyof ExploreMarks; readonly value: unknown }[] = [];
  const announced: string[] = [];
  let restarts = 0;
  let requestCount = 0;
  const progress: ExploreProgress[] = [];
  const compact = markCompactor();
  const context: ExploreContext = {
    settings: { preemptions: 1, ...settings },
    clock: cluster.clock,
    requests: requestsOf(service, cluster, () => (requestCount += 1)),
    state: cluster.state,
    scheduler: cluster.scheduler,
    instances: [api1],
    killable: service.killable ?? [],
    workers: [],
    wallMs: () => 0,
    usedKeys: [],
    warmUp: [],
    boundMs,
    startupMs: service.restartMs ?? 0,
    deadlineMs: startTimeLimit(cluster, settings),
    async restart() {
      restarts += 1;
      if (service.restartMs)
        await sleep(cluster.clock, service.restartMs * nsPerMs, context.signal);
      service.onRestart?.();
    },
    takeCrash: async () => service.takeCrash?.(),
    // The checker reads the marks from a file, so they take the same way through JSON here.
    note: (f, value) => marks.push({ f, value: JSON.parse(JSON.stringify(compact(f, value))) }),
    onProgress: (each) => progress.push(each),
    onFinding: (_, summary) => announced.push(summary),
    signal: cluster.interruption.signal,
  };
  await cluster.clock.until(explore(context, openSource));

  const valuesOf = <Name extends keyof ExploreMarks>(name: Name) =>
    marks.filter(({ f }) => f === name).map(({ value }) => value as ExploreMarks[Name]);
  const entries = marks.map(({ f, value }) => ({
    process: phaseProcess,
    type: 'info' as const,
    f,
    value,
  }));
  const { verdict, summary, findings } = await checker.check(inputOf(entries), defaultBudget);
  return {
    verdict: describeVerdict(verdict),
    summary,
    types: findings.map(({ type }) => type),
    /** The findings that the exploration reported while it ran. */
    announced,
    restarts,
    requestCount,
    progress,
    /** The keys of the findings that a trial or a serial run has shown. */
    found: findings
      .filter(({ details }) => details)
      .map(({ kind, type, title }) => `${kind} ${type} ${title}`),
    trials: valuesOf('explore-trial'),
    ended: valuesOf('explore-ended')[0]!,
  };
}

function startTimeLimit(
  { clock, interruption }: MemoryCluster,
  { timeLimitSeconds: seconds }: Partial<ExploreSettings>,
): number | undefined {
  if (seconds === undefined) return undefined;
  clock.after(seconds * nsPerSecond, () => interruption.abort(new TimeLimitReached(seconds)));
  return clockMs(clock) + seconds * 1000;
}

function requestsOf(
  {
    actions,
    prepare,
    idempotent = [],
    readOnly = [],
    effects = {},
    inspect,
    isSettled,
  }: MemoryService,
  cluster: MemoryCluster,
  onRequest: () => void,
): Requests {
  const preparedKeys = new Set<ActionCall['key']>();
  function begin({ action, client, node, key, id }: ActionCall): PausedAction {
    let hasEnded = false;
    const send = (timeoutMs: number, to = node) => {
      onRequest();
      return cluster.serve(to, (query) => actions[action]!(query, Number(key), client), timeoutMs);
    };
    const times = { index: id, callNs: 0, returnNs: 0 };
    const ending = { outcome: 'ok', result: undefined, error: undefined } as const;
    return {
      get line() {
        return hasEnded ? undefined : `POST /${action}`;
      },
      isRead: false,
      send,
      advance(timeoutMs) {
        hasEnded = true;
        return send(timeoutMs);
      },
      performed: () => ({ action, key, id, node, requests: [], ...times, ...ending }),
    };
  }
  return {
    actions: Object.keys(actions),
    idempotent,
    readOnly,
    uncheckedAssertions: () => [],
    ignore: [],
    intents: effects,
    key: (n) => n + 1,
    async ready({ node, key }) {
      if (prepare === undefined || preparedKeys.has(key)) return;
      preparedKeys.add(key);
      await cluster.serve(node, (query) => prepare(query, Number(key)), boundMs);
    },
    begin: async (call) => begin(call),
    read: async (call, timeoutMs) => [await begin(call).send(timeoutMs)],
    checkpoint: () => () => {},
    logOut() {},
    isSettled,
    inspect: async () => inspect?.() ?? {},
  };
}
