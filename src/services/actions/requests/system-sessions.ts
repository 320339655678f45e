/**
 * Keeps the sessions from the system's `connect`, one for each client and node of an exploration.
 */
import type { ActionCall } from '../../../core/seams/requests.ts';
import type { Session } from '../../../core/seams/system.ts';
import type { WorkloadRunContext } from '../../../core/seams/workload.ts';

export class SystemSessions {
  readonly #run: WorkloadRunContext;
  readonly #open = new Map<string, Promise<Session>>();
  #count = 0;

  constructor(run: WorkloadRunContext) {
    this.#run = run;
  }

  /** Returns the call's session. It connects again if the old one has closed or failed to open. */
  async of(call: ActionCall): Promise<Session> {
    const name = nameOf(call);
    const old = await this.#open.get(name)?.catch(() => ({ isOpen: false }));
    if ((typeof old?.isOpen === 'function' ? old.isOpen() : old?.isOpen) === false)
      this.close(call);
    const { plan, connect } = this.#run;
    if (!this.#open.has(name))
      this.#open.set(name, connect(`${plan.seed}/explore-${this.#count++}`, call.node));
    return this.#open.get(name)!;
  }

  /** Closes the call's session, or all sessions if no call is given. */
  close(call?: ActionCall): void {
    for (const [name, session] of this.#open) {
      if (call !== undefined && name !== nameOf(call)) continue;
      this.#open.delete(name);
      session.then((opened) => opened.close?.()).catch(() => {});
    }
  }
}

const nameOf = ({ client, node }: ActionCall): string => `${client} ${node}`;
