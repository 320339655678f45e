/** Passes each exchange of a sweep to the observers that can learn from it. */
import type { ActionLog } from '../../../core/history/performed-actions.ts';
import { clientsHost } from '../../../core/model/ids.ts';
import type { RoleNodes, Topology } from '../../../core/model/topology.ts';
import type { DeclaredPatterns } from '../../../core/seams/observed-invariant.ts';
import { isKeyValue, isServiceCall, isSql } from '../../../wire/protocols/registry.ts';
import { accessOf } from '../../../wire/access.ts';
import type { Exchange, UnreadLink } from '../../../core/model/exchange.ts';
import type { WireObserver } from '../../../run/recording/record-wire.ts';
import { foundNoRow } from '../../../wire/results.ts';
import { Commits } from './commits.ts';
import { ActionInputs } from './inputs.ts';
import { LeaseWatch } from './lease-watch.ts';
import { ReadSources } from './read-sources.ts';
import { SeenRequests } from './requests.ts';
import { TableUses } from './table-use.ts';

/** No more actions than this can have started since one that is still running. */
const recentActionsMax = 200;

export class EffectTraffic implements WireObserver {
  readonly tables = new TableUses();
  readonly requests = new SeenRequests();
  readonly reads = new ReadSources();
  readonly inputs = new ActionInputs();
  readonly leases = new LeaseWatch();
  /** The links that were not read, between roles. */
  readonly unread = new Map<string, UnreadLink>();
  /** How many SQL statements have changed something. */
  writeCount = 0;
  readonly #commits = new Commits();
  readonly #roles = new Map<string, RoleNodes>();
  readonly #log: ActionLog;
  readonly #patterns: DeclaredPatterns;

  constructor({ roles }: Topology, log: ActionLog, patterns: DeclaredPatterns = {}) {
    for (const role of roles) for (const node of role.nodes) this.#roles.set(node, role);
    this.#log = log;
    this.#patterns = patterns;
  }

  endCalm(): void {
    this.tables.isCalm = false;
    this.leases.isCalm = false;
  }

  noteExchange(exchange: Exchange): void {
    const { from, to, protocol, text } = exchange;
    const receiver = this.#roles.get(to);
    if (receiver === undefined) return;
    if (from === clientsHost && isServiceCall(protocol)) {
      this.reads.noteRequest(exchange);
      this.inputs.note(exchange);
    } else if (isServiceCall(protocol)) {
      // A call of the service itself is a callback, which its sender may rightly repeat.
      if (!receiver.servesClients && !this.#isParticipant(receiver))
        this.requests.addCall(exchange, receiver.name);
    } else if (isKeyValue(protocol)) {
      this.reads.noteStatement(exchange);
      this.requests.addMessage(exchange, receiver.name);
      this.leases.noteCommand(exchange);
    } else if (isSql(protocol)) {
      this.reads.noteStatement(exchange);
      this.tables.note(exchange, () => this.#isBackground(exchange));
      const onCommit = [
        this.leases.noteStatement(exchange),
        this.requests.addUpdate(exchange, receiver.name),
      ];
      this.#commits.note(
        exchange,
        onCommit.filter((each) => each !== undefined),
      );
      const isWrite = accessOf(protocol, text).kind === 'write';
      if (isWrite && !exchange.isError && !foundNoRow(exchange.result)) this.writeCount += 1;
    }
  }

  noteUnread({ from, to, reason }: UnreadLink): void {
    if (reason === 'replication') return;
    const [sender, receiver] = [from, to].map((host) => this.#roles.get(host)?.name ?? host);
    this.unread.set(`${sender} ${receiver}`, { from: sender!, to: receiver!, reason });
    this.requests.markPartial(receiver!);
  }

  /** Its calls are messages of a protocol, in which it asks for an outcome that it has missed. */
  #isParticipant({ name }: RoleNodes): boolean {
    return (this.#patterns[name] ?? this.#patterns[''] ?? []).includes('two-phase-commit');
  }

  #isBackground({ from, arrivedNs }: Exchange): boolean {
    if (this.#roles.get(from)?.servesClients === false) return true;
    return !this.#log.actions
      .slice(-recentActionsMax)
      .some(({ callNs, returnNs }) => callNs <= arrivedNs && arrivedNs <= returnNs);
  }
}
