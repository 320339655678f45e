/** Raft, without snapshots and changes of members. A follower passes its commands to the leader. */
import { randomInt } from 'node:crypto';
import { Log, type LogEntry } from './log.ts';
import type { Command } from './machine/machine.ts';
import { Caller, listen, Refusal } from './rpc.ts';
import { traits } from './traits.ts';

/** `length` and `lastTerm` describe the sender's log, or the part of it before `entries`. */
interface PeerRequest {
  readonly kind: 'vote' | 'append' | 'command';
  readonly from: string;
  readonly term: number;
  readonly length: number;
  readonly lastTerm: number;
  readonly entries?: readonly LogEntry[];
  readonly committed?: number;
  readonly command?: Command;
  /** By the sender's wall clock. A message may be delivered long after a partition has begun. */
  readonly sentAtMs: number;
}

interface PeerResponse {
  readonly term: number;
  readonly isAccepted: boolean;
  /** How much of the log matches, or where the leader should try next. */
  readonly length?: number;
}

interface Peer {
  readonly caller: Caller;
  next: number;
  matched: number;
  told: number;
  isBusy: boolean;
}

export const self = process.env['NODE']!;
export const members = process.env['MEMBERS']!.split(',');
const { electionMs = 500, heartbeatMs = 100 } = traits;
const peerTimeoutMs = 1000;

export class Replica {
  readonly log = new Log();
  readonly hasRestarted = this.log.term > 0;
  leader: string | undefined;
  committed = 0;
  /** When this node last had all that the leader had committed. */
  currentAtMs = -Infinity;
  readonly #peers = new Map<string, Peer>();
  readonly #onCommit: () => void;
  #timer: NodeJS.Timeout | undefined;
  #lastAppendMs = 0;

  constructor(onCommit: () => void) {
    this.#onCommit = onCommit;
    for (const name of members.filter((each) => each !== self)) {
      const caller = new Caller(name, 9000);
      this.#peers.set(name, { caller, next: 0, matched: 0, told: 0, isBusy: false });
    }
    if (members.length > 1) listen(9000, (request: PeerRequest) => this.#handle(request));
    setInterval(() => this.#replicate(true), heartbeatMs);
    // However slow a failover is, a new cluster begins at once.
    this.#awaitLeader(self === members[0] && !this.hasRestarted ? 300 : undefined);
  }

  async propose(command: Command): Promise<void> {
    if (this.leader === self) return this.#append(command);
    if (this.leader === undefined) throw new Refusal('no-leader');
    const request = { ...this.#request('command'), command };
    await this.#peers.get(this.leader)!.caller.call(request, peerTimeoutMs);
  }

  async #append(command?: Command): Promise<void> {
    const { log } = this;
    // The log's clock stands still while there is no leader, so it never runs ahead.
    const lastMs = log.entries.findLast((entry) => entry.command)?.command?.atMs ?? 0;
    const atMs = Math.floor(lastMs + performance.now() - this.#lastAppendMs);
    this.#lastAppendMs = performance.now();
    const entry = { term: log.term, ...(command && { command: { ...command, atMs } }) };
    await log.write(log.entries.length, [entry]);
    this.#advance();
  }

  #awaitLeader(delayMs = electionMs + randomInt(400)): void {
    clearTimeout(this.#timer);
    if (traits.hasFixedLeader && self !== members[0]) return;
    this.#timer = setTimeout(() => void this.#stand(), delayMs);
  }

  async #stand(): Promise<void> {
    const { log } = this;
    this.#awaitLeader(300 + randomInt(400));
    this.leader = undefined;
    log.vote = self;
    const term = ++log.term;
    await log.write();
    let votes = 0;
    const count = (): void => {
      if (log.term === term && ++votes === Math.floor(members.length / 2) + 1) this.#lead();
    };
    count();
    for (const peer of this.#peers.values())
      void this.#ask(peer, this.#request('vote')).then((vote) => vote?.isAccepted && count());
  }

  #lead(): void {
    clearTimeout(this.#timer);
    this.leader = self;
    for (const peer of this.#peers.values())
      Object.assign(peer, { next: this.log.stored, matched: 0 });
    this.#lastAppendMs = performance.now();
    void this.#append();
  }

  #replicate(isHeartbeat: boolean): void {
    if (this.leader !== self) return;
    for (const peer of this.#peers.values()) {
      const hasNews = peer.next < this.log.stored || peer.told < this.committed;
      // A leader that does not wait for its followers sends to them in batches.
      if (!peer.isBusy && (isHeartbeat || (hasNews && !traits.commitsAlone))) void this.#send(peer);
    }
  }

  async #send(peer: Peer): Promise<void> {
    const { log, committed } = this;
    const entries = log.entries.slice(peer.next, log.stored);
    const request = { ...this.#request('append', peer.next), entries, committed };
    peer.isBusy = true;
    const response = await this.#ask(peer, request);
    peer.isBusy = false;
    if (response === undefined || request.term !== log.term) return;
    peer.next = response.length!;
    peer.matched = response.isAccepted ? peer.next : 0;
    peer.told = committed;
    this.#advance();
  }

  #advance(): void {
    if (this.leader !== self) return;
    const lengths = [this.log.stored, ...this.#peers.values().map(({ matched }) => matched)];
    const copies = traits.commitsAlone ? 1 : Math.floor(members.length / 2) + 1;
    const length = lengths.toSorted((a, b) => b - a)[copies - 1]!;
    if (this.log.termAt(length) === this.log.term) this.#commit(length);
    this.#replicate(false);
  }

  #commit(length: number): void {
    this.committed = Math.max(this.committed, length);
    this.#onCommit();
  }

  #request(kind: PeerRequest['kind'], length = this.log.entries.length): PeerRequest {
    const lastTerm = this.log.termAt(length)!;
    return { kind, from: self, term: this.log.term, length, lastTerm, sentAtMs: Date.now() };
  }

  async #ask({ caller }: Peer, request: PeerRequest): Promise<PeerResponse | undefined> {
    const response = await caller.call<PeerResponse>(request, peerTimeoutMs).catch(() => {});
    if (response) this.#learn(response.term);
    return response || undefined;
  }

  #learn(term: number): void {
    if (term <= this.log.term) return;
    if (this.leader === self) this.#awaitLeader();
    this.log.term = term;
    this.log.vote = undefined;
    this.leader = undefined;
  }

  async #handle(request: PeerRequest): Promise<PeerResponse | void> {
    const { log } = this;
    if (request.kind === 'command') {
      if (this.leader !== self) throw new Refusal('no-leader');
      return this.#append(request.command);
    }
    this.#learn(request.term);
    if (request.term < log.term) return { term: log.term, isAccepted: false };
    if (request.kind === 'append') return this.#follow(request);
    const own = this.#request('vote');
    const isCurrent = (request.lastTerm - own.lastTerm || request.length - own.length) >= 0;
    const isAccepted =
      traits.hasFixedLeader || (isCurrent && (log.vote ?? request.from) === request.from);
    if (isAccepted) {
      log.vote = request.from;
      this.#awaitLeader();
      await log.write();
    }
    return { term: log.term, isAccepted };
  }

  async #follow(request: PeerRequest): Promise<PeerResponse> {
    const { log } = this;
    const { from, term, length, lastTerm, entries = [], committed = 0 } = request;
    this.leader = from;
    this.#awaitLeader();
    const gap = length - log.entries.length;
    if (gap > 0 && traits.padsGaps)
      await log.write(
        log.entries.length,
        Array.from({ length: gap }, () => ({ term: lastTerm })),
      );
    if (log.termAt(length) !== lastTerm)
      return { term, isAccepted: false, length: Math.min(log.entries.length, length >> 1) };
    const firstNew = entries.findIndex((entry, i) => log.termAt(length + i + 1) !== entry.term);
    if (firstNew >= 0) {
      // Only a store that breaks a promise replaces committed entries.
      this.committed = Math.min(this.committed, length + firstNew);
      await log.write(length + firstNew, entries.slice(firstNew));
    }
    const matched = length + entries.length;
    this.#commit(Math.min(committed, matched));
    if (matched >= committed) this.currentAtMs = request.sentAtMs;
    return { term, isAccepted: true, length: matched };
  }
}
