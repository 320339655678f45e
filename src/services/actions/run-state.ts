/**
 * The state that the clients and checks of a workload of actions share during one run: the result
 * of `setUp`, each client's session from `login`, and each key's result from `prepare`. This class
 * calls each of those hooks when its result is first needed, or has expired.
 */
import type { Key } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { Surroundings } from '../../core/seams/surroundings.ts';
import type { WorkloadRunContext } from '../../core/seams/workload.ts';
import { nsPerMs, sleep } from '../../core/time.ts';
import { derivesSetting } from '../../core/model/mode-traits.ts';
import { WebSession } from './cookies.ts';
import type { ActionsDefinition, ServiceContext } from './define-actions.ts';
import { type Hook, type HookError, Hooks } from './hooks.ts';
import { firstKeys } from './load.ts';
import { buildServiceNodes } from './nodes.ts';
import { SqlDatabases } from './sql.ts';

/** The client that runs `prepare`, `once` and invariants. Load thread t is client t + 1. */
export const internalClient = 0;

const retryMs = 250;
const fewerClientsHint = '; the service may limit logins or sessions, so try --concurrency 4';

export class RunState {
  readonly definition: ActionsDefinition;
  readonly surroundings: Surroundings;
  readonly databases: SqlDatabases;
  /** What every function of the workload receives. */
  readonly common: Omit<ServiceContext, 'http' | 'signal'> & { data: unknown };
  readonly prepared = new Map<Key, unknown>();
  /** The actions that have sent a request with `http`. */
  readonly httpActions = new Set<string>();
  readonly sessions = new Map<string, WebSession>();
  /**
   * How many clients could log in, if the service refused more. It is set only in a sweep, a series
   * of runs whose settings dsp chooses.
   */
  clientLimit: number | undefined;
  readonly #run: WorkloadRunContext;
  readonly #hooks: Hooks;
  /** The calls of `login` and `prepare` that are running. */
  readonly #pending = new Map<string, Promise<void>>();
  readonly #triedKeys = new Set<Key>();
  /** The latest refusal of each hook, unless the hook has succeeded since. */
  readonly #refusals = new Map<Hook, string>();

  constructor(definition: ActionsDefinition, run: WorkloadRunContext, surroundings: Surroundings) {
    this.definition = definition;
    this.surroundings = surroundings;
    this.databases = new SqlDatabases(run, surroundings);
    const nodes = buildServiceNodes(run.nodes, (name) => this.databases.sql(name), surroundings);
    this.common = { nodes, sql: this.databases.sql(), options: run.plan.options, data: undefined };
    this.#run = run;
    this.#hooks = new Hooks(definition, run, surroundings);
  }

  /**
   * Runs `setUp`, logs the clients in, and prepares the first keys. It makes one call at a time, so
   * that a race in the service cannot look like a workload error.
   */
  async setUp(signal: AbortSignal): Promise<void> {
    const { definition } = this;
    const { clientNodes, plan, note } = this.#run;
    const first = clientNodes[0]!;
    const step = (work: () => Promise<void>) => this.#untilAvailable(work, signal);
    const close = (): void => this.#hooks.close();
    signal.addEventListener('abort', close);
    try {
      if (definition.setUp)
        await step(async () => {
          this.common.data = await this.#hooks.call('setUp', first, new WebSession(), this.common);
        });
      if (definition.prepare || hasCheckFunctions(definition))
        for (const node of clientNodes) await step(() => this.logIn(internalClient, node));
      for (let thread = 0; thread < (this.clientLimit ?? plan.concurrency); thread++)
        try {
          await step(() => this.logIn(thread + 1, clientNodes[thread % clientNodes.length]!));
        } catch (thrown) {
          this.#limitClients(thread, thrown as HookError);
        }
      for (const key of firstKeys(definition)) await step(() => this.prepare(key, first));
    } catch (thrown) {
      const hint = this.clientLimit === undefined ? '' : fewerClientsHint;
      if (!signal.aborted) note('workload-error', { message: (thrown as Error).message + hint });
    } finally {
      signal.removeEventListener('abort', close);
    }
  }

  /** Undefined until the client has logged in. */
  session(client: number, node: NodeId): WebSession | undefined {
    const name = sessionName(client, node);
    if (!this.definition.login && !this.sessions.has(name))
      this.sessions.set(name, new WebSession());
    return this.sessions.get(name);
  }

  needsLogin(client: number, node: NodeId): boolean {
    return this.definition.login !== undefined && this.session(client, node)?.isExpired !== false;
  }

  needsPrepare(key: Key): boolean {
    return this.definition.prepare !== undefined && !this.prepared.has(key);
  }

  async logIn(client: number, node: NodeId): Promise<void> {
    if (!this.needsLogin(client, node)) return;
    const name = sessionName(client, node);
    await this.#runOnce('login', name, true, async () => {
      const session = new WebSession();
      session.user = await this.#hooks.call('login', node, session, { ...this.common, client });
      // A login may begin with a 401, as a challenge or before it registers its user.
      session.isExpired = false;
      this.sessions.set(name, session);
    });
  }

  async prepare(key: Key, node: NodeId): Promise<void> {
    if (!this.needsPrepare(key)) return;
    // Only a refusal of the first attempt is remembered as an error. An attempt that lost its reply
    // may have taken effect, so a later one is rightly refused.
    const isFirst = !this.#triedKeys.has(key);
    this.#triedKeys.add(key);
    const attempt = async (mayRepeat: boolean): Promise<void> => {
      await this.logIn(internalClient, node);
      const session = this.session(internalClient, node)!;
      const context = { ...this.common, user: session.user, key };
      try {
        this.prepared.set(key, await this.#hooks.call('prepare', node, session, context));
      } catch (thrown) {
        // If the session has expired, the second attempt logs in again.
        if (!mayRepeat || !session.isExpired) throw thrown;
        await attempt(false);
      }
    };
    const mayRepeat = this.definition.login !== undefined;
    await this.#runOnce('prepare', JSON.stringify(key), isFirst, () => attempt(mayRepeat));
  }

  /** Runs hooks for clients or keys that the user may not have provided for. */
  async tentatively(work: () => Promise<void>): Promise<void> {
    this.#hooks.isTentative = true;
    try {
      await work();
    } finally {
      this.#hooks.isTentative = false;
    }
  }

  /** Prepares a key that the user has not asked for, so a refusal is not their error. */
  tryPrepare(key: Key): Promise<boolean> {
    this.#triedKeys.add(key);
    return this.prepare(key, this.#run.clientNodes[0]!).then(
      () => true,
      () => false,
    );
  }

  /**
   * Reports a workload error for each hook that was refused and never worked again. The actions
   * that needed it were never sent. Without this error they would look like legitimate refusals,
   * such as those of a shop that is sold out.
   */
  reportRefusals(): void {
    for (const message of this.#refusals.values())
      this.#run.note('workload-error', { message: `${message}, and never worked again` });
  }

  close(): void {
    this.#hooks.close();
    this.databases.close();
  }

  /**
   * Continues with the clients that have logged in, or rethrows. A sweep chooses its own number of
   * clients, so there a limit on logins is not the user's error.
   */
  #limitClients(loggedIn: number, error: HookError): void {
    const { plan, clientNodes } = this.#run;
    const isDerived = derivesSetting(plan, 'concurrency');
    if (!isDerived || error.code !== 'refused' || loggedIn < Math.max(2, clientNodes.length))
      throw error;
    this.clientLimit = loggedIn;
    this.#refusals.delete('login');
  }

  /**
   * Runs `work`, or joins the attempt that is running. With `mustWork`, a refusal is remembered.
   */
  #runOnce(hook: Hook, name: string, mustWork: boolean, work: () => Promise<void>): Promise<void> {
    const id = `${hook} ${name}`;
    const attempt = async (): Promise<void> => {
      try {
        await work();
        this.#refusals.delete(hook);
      } catch (thrown) {
        const { code, message, hook: failed } = thrown as HookError;
        if (code === 'refused' && mustWork && !this.#hooks.isTentative)
          this.#refusals.set(failed, message);
        throw thrown;
      } finally {
        this.#pending.delete(id);
      }
    };
    if (!this.#pending.has(id)) this.#pending.set(id, attempt());
    return this.#pending.get(id)!;
  }

  /** Retries `work` while the service is unavailable: it may listen some time before it serves. */
  async #untilAvailable(work: () => Promise<void>, signal: AbortSignal): Promise<void> {
    const { clock, plan } = this.#run;
    const deadlineNs = clock.now() + plan.readyTimeoutMs * nsPerMs;
    for (;;) {
      signal.throwIfAborted();
      try {
        return await work();
      } catch (thrown) {
        const { code, hook, mayHaveChanged } = thrown as HookError;
        if (code !== 'unavailable' && code !== 'timeout') throw thrown;
        // The hook's code has worked before, and the first action that needs it will try again.
        if (this.#hooks.hasWorked(hook)) return;
        // A `setUp` that may have written something is not safe to repeat.
        const isHalfDone = hook === 'setUp' && (mayHaveChanged || this.databases.queries > 0);
        if (isHalfDone || clock.now() >= deadlineNs) throw thrown;
      }
      await sleep(clock, retryMs * nsPerMs, signal);
    }
  }
}

/**
 * The internal client has a session for each instance, because checks query every instance, and
 * each may keep its sessions in memory.
 */
const sessionName = (client: number, node: NodeId): string =>
  client === internalClient ? `at ${node}` : String(client);

export const hasCheckFunctions = ({ once = {}, invariants = {} }: ActionsDefinition): boolean =>
  [...Object.values(once), ...Object.values(invariants)].some(
    (each) => typeof (typeof each === 'object' ? each.check : each) === 'function',
  );
