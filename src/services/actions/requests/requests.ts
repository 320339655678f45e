/**
 * Presents a workload of actions as the single requests that `dsp explore` sends. The `Requests`
 * interface documents each method.
 */
import type { Key } from '../../../core/history/entry.ts';
import type { PerformedAction } from '../../../core/history/performed-actions.ts';
import type { Inspection } from '../../../core/seams/inspection.ts';
import type { ActionCall, PausedAction, Requests } from '../../../core/seams/requests.ts';
import type { WorkloadRunContext } from '../../../core/seams/workload.ts';
import { WebSession } from '../cookies.ts';
import { copyOf } from '../copy.ts';
import { unusedKey, weightedActions } from '../load.ts';
import { hasCheckFunctions, internalClient, type RunState } from '../run-state.ts';
import { interceptAmbientValues } from './ambient-values.ts';
import { problemsOf, settledCheck } from './checks.ts';
import { type ActionScope, isolated, sourceOf } from './execution.ts';
import { HttpAction, type Replays } from './http-action.ts';
import { replyOfWhole } from './reply.ts';
import { SystemSessions } from './system-sessions.ts';
import { runWhole, wholeAction } from './whole-action.ts';
import type { EffectIntents } from '../../../core/model/intent.ts';

/** Detects `http` in the source of an action that sent no request during the warm-up. */
const httpCalls = /\bhttp\.(get|delete|post|put|patch|send|graphql)\b/;

const noReplays = (): Replays => ({ tested: new Set(), stateful: new Set(), unchecked: new Map() });

export class ActionRequests implements Requests {
  readonly actions: readonly string[];
  readonly idempotent: readonly string[];
  readonly readOnly: readonly string[];
  readonly ignore: readonly string[];
  readonly intents: EffectIntents;
  readonly isSettled: Requests['isSettled'];
  readonly #state: RunState;
  readonly #run: WorkloadRunContext;
  readonly #inspections: readonly Inspection[];
  readonly #sessions: SystemSessions;
  readonly #replays = noReplays();
  /** What tentative calls show says nothing about the assertions of the others. */
  readonly #tentativeReplays = noReplays();
  readonly #interception = interceptAmbientValues();
  #logOuts = 0;

  constructor(state: RunState, run: WorkloadRunContext, inspections: readonly Inspection[]) {
    this.actions = weightedActions(state.definition);
    this.idempotent = state.definition.idempotent ?? [];
    this.readOnly = state.definition.readOnly ?? [];
    this.intents = state.definition.effects ?? {};
    this.ignore = state.definition.explore?.ignore ?? [];
    this.isSettled = settledCheck(state, run);
    this.#state = state;
    this.#run = run;
    this.#inspections = inspections;
    this.#sessions = new SystemSessions(run);
    state.databases.reusesConnections = true;
  }

  uncheckedAssertions(): string[] {
    return Array.from(
      this.#replays.unchecked,
      ([action, why]) => `the assertions of ${action}, because ${why}`,
    );
  }

  key(n: number, used: readonly Key[]): Key {
    return unusedKey(this.#state.definition, n, used);
  }

  ready(call: ActionCall): Promise<void> {
    return call.isTentative ? this.#state.tentatively(() => this.#ready(call)) : this.#ready(call);
  }

  async #ready(call: ActionCall): Promise<void> {
    const { definition } = this.#state;
    const { clientNodes } = this.#run;
    // Log in the internal client, which runs the checks and `prepare`. The checks cannot do that
    // later, because the databases are reset after each trial (one disturbed run of the requests),
    // which would undo their login.
    if (hasCheckFunctions(definition) || typeof definition.explore?.settled === 'function')
      for (const node of clientNodes) await this.#state.logIn(internalClient, node);
    else if (definition.prepare) await this.#state.logIn(internalClient, clientNodes[0]!);
    await this.#state.logIn(call.client, call.node);
    await this.#state.prepare(call.key, clientNodes[0]!);
  }

  async begin(call: ActionCall): Promise<PausedAction> {
    await this.ready(call);
    const scope = await this.#scopeOf(call);
    return this.#state.httpActions.has(call.action) || httpCalls.test(sourceOf(scope))
      ? new HttpAction(scope, call.isTentative ? this.#tentativeReplays : this.#replays).pause()
      : wholeAction(scope);
  }

  async read(call: ActionCall, timeoutMs: number): Promise<unknown> {
    const execution = await runWhole(isolated(await this.#scopeOf(call)), timeoutMs);
    const { exchanges, ending } = execution;
    if (exchanges.length === 0)
      return [{ status: replyOfWhole(execution).status, body: ending?.result ?? null }];
    // How often an action polls depends on timing, so only the last of equal GETs is kept.
    return exchanges
      .filter(
        ({ request }, index) =>
          !request.startsWith('GET ') || request !== exchanges[index + 1]?.request,
      )
      .map(({ reply, response }) => ({ status: reply, body: response?.body ?? null }));
  }

  /** Saves the logins, cookies and prepared keys, and returns a function that restores them. */
  checkpoint(): () => void {
    const { sessions, prepared } = this.#state;
    const logOuts = this.#logOuts;
    const keys = copyOf([...prepared]);
    const saved = [...sessions].map(
      ([name, web]) => [name, web, new WebSession().copyFrom(web)] as const,
    );
    return () => {
      prepared.clear();
      for (const [key, value] of keys) prepared.set(key, copyOf(value));
      sessions.clear();
      // If the clients have logged out since the checkpoint, their old sessions must not return.
      if (logOuts === this.#logOuts)
        for (const [name, web, copy] of saved) sessions.set(name, web.copyFrom(copy));
    };
  }

  logOut(): void {
    this.#logOuts += 1;
    this.#state.sessions.clear();
    this.#sessions.close();
  }

  inspect(operations: readonly PerformedAction[]): Promise<Record<string, string>> {
    return problemsOf(this.#run, this.#inspections, operations);
  }

  close(): void {
    this.#interception[Symbol.dispose]();
    this.#sessions.close();
  }

  async #scopeOf(call: ActionCall): Promise<ActionScope> {
    const state = this.#state;
    const run = this.#run;
    const { client, node, key } = call;
    if (state.session(client, node) === undefined) await state.logIn(client, node);
    await state.prepare(key, run.clientNodes[0]!);
    const web = state.session(client, node)!;
    return { state, run, sessions: this.#sessions, call, web, prepared: state.prepared.get(key) };
  }
}
