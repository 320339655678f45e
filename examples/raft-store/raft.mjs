// Raft's elections and log replication (https://raft.github.io/raft.pdf), for a fixed cluster of
// three or more nodes and without snapshots.
import { randomInt } from 'node:crypto';
import { sendToPeer } from './peers.mjs';

const heartbeatMs = 100;
const electionTimeoutMs = 700;
const entriesPerMessage = 500;

export class Raft {
  leader = null;
  commitIndex = 0;
  #id;
  #peers;
  #storage;
  #apply;
  #electionAtMs;
  /** On a candidate, the nodes that have voted for it. */
  #votes = null;
  /** On a leader, `nextIndex` and `matchIndex` for each peer. */
  #followers = new Map();
  /** On a leader, the clients that wait for a commit, by log index. */
  #waiting = new Map();

  /** `apply` gets each committed command in order, and returns its result. */
  constructor({ id, peers, storage, apply }) {
    this.#id = id;
    this.#peers = peers;
    this.#storage = storage;
    this.#apply = apply;
    this.#postponeElection();
    setInterval(() => this.#tick(), heartbeatMs);
  }

  get isLeader() {
    return this.leader === this.#id;
  }

  /** Only for the leader. If the promise rejects, the next leader may still commit the command. */
  submit(command) {
    this.#appendAsLeader(command);
    return new Promise((resolve, reject) => {
      this.#waiting.set(this.#storage.lastIndex, { resolve, reject });
    });
  }

  receive(message) {
    const { type, from, term } = message;
    if (term < this.#storage.term) return this.#send(from, { type: 'newer-term' });
    if (term > this.#storage.term) this.#enterTerm(term, null);
    if (type === 'request-vote') this.#onRequestVote(message);
    else if (type === 'vote' && this.#votes) this.#onVote(message);
    else if (type === 'append') this.#onAppend(message);
    else if (type === 'appended' && this.isLeader) this.#onAppended(message);
    else if (type === 'mismatch' && this.isLeader) this.#onMismatch(message);
  }

  #tick() {
    if (this.isLeader) for (const peer of this.#peers) this.#replicate(peer);
    else if (performance.now() >= this.#electionAtMs) this.#startElection();
  }

  #send(peer, body) {
    sendToPeer(peer, { ...body, from: this.#id, term: this.#storage.term });
  }

  #isMajority(count) {
    return count > (this.#peers.length + 1) / 2;
  }

  // Elections

  #postponeElection() {
    this.#electionAtMs = performance.now() + randomInt(electionTimeoutMs, 2 * electionTimeoutMs);
  }

  #enterTerm(term, votedFor) {
    if (this.isLeader) this.#postponeElection();
    this.#storage.saveTerm(term, votedFor);
    this.leader = null;
    this.#votes = null;
    for (const { reject } of this.#waiting.values()) reject(new Error('leadership was lost'));
    this.#waiting.clear();
  }

  #startElection() {
    this.#enterTerm(this.#storage.term + 1, this.#id);
    this.#votes = new Set([this.#id]);
    this.#postponeElection();
    const { term, lastIndex, lastTerm } = this.#storage;
    console.log(`candidate in term ${term}, last entry ${lastIndex} of term ${lastTerm}`);
    for (const peer of this.#peers) this.#send(peer, { type: 'request-vote', lastIndex, lastTerm });
  }

  #onRequestVote(candidate) {
    const { term, votedFor } = this.#storage;
    if (votedFor !== null && votedFor !== candidate.from) return;
    if (!this.#isUpToDate(candidate)) return;
    this.#storage.saveTerm(term, candidate.from);
    this.#postponeElection();
    console.log(`voted for ${candidate.from} in term ${term}`);
    this.#send(candidate.from, { type: 'vote' });
  }

  /** Whether the candidate's log is at least as up to date as ours. */
  #isUpToDate(candidate) {
    const { lastIndex, lastTerm } = this.#storage;
    return candidate.lastTerm > lastTerm || candidate.lastIndex >= lastIndex;
  }

  #onVote({ from }) {
    this.#votes.add(from);
    if (!this.#isMajority(this.#votes.size)) return;
    this.leader = this.#id;
    this.#votes = null;
    const nextIndex = this.#storage.lastIndex + 1;
    for (const peer of this.#peers) this.#followers.set(peer, { nextIndex, matchIndex: 0 });
    console.log(`leader of term ${this.#storage.term}`);
    // Entries of earlier terms are committed only together with one of this term.
    this.#appendAsLeader(null);
  }

  // Replication

  #appendAsLeader(command) {
    const { term, lastIndex } = this.#storage;
    this.#storage.saveEntries(lastIndex + 1, [{ term, command }]);
    for (const peer of this.#peers) this.#replicate(peer);
  }

  #replicate(peer) {
    const { log } = this.#storage;
    const follower = this.#followers.get(peer);
    const index = follower.nextIndex;
    const entries = log.slice(index, index + entriesPerMessage);
    follower.nextIndex += entries.length;
    this.#send(peer, {
      type: 'append',
      index,
      previousTerm: log[index - 1].term,
      entries,
      commitIndex: this.commitIndex,
    });
  }

  #onAppend({ from, index, previousTerm, entries, commitIndex }) {
    const { log } = this.#storage;
    this.leader = from;
    this.#votes = null;
    this.#postponeElection();
    if (log[index - 1]?.term !== previousTerm) {
      const retryIndex = index > log.length ? log.length : Math.max(1, index - entriesPerMessage);
      return this.#send(from, { type: 'mismatch', retryIndex });
    }
    // A late message must not cut off newer entries, so matching ones stay in place.
    const firstNew = entries.findIndex(({ term }, offset) => log[index + offset]?.term !== term);
    if (firstNew >= 0) this.#storage.saveEntries(index + firstNew, entries.slice(firstNew));
    const matchIndex = index + entries.length - 1;
    this.#commit(Math.min(commitIndex, matchIndex));
    this.#send(from, { type: 'appended', matchIndex });
  }

  #onMismatch({ from, retryIndex }) {
    const follower = this.#followers.get(from);
    follower.nextIndex = Math.min(follower.nextIndex, retryIndex);
  }

  #onAppended({ from, matchIndex }) {
    const { term, log } = this.#storage;
    const follower = this.#followers.get(from);
    follower.matchIndex = Math.max(follower.matchIndex, matchIndex);
    const holders = [...this.#followers.values()].filter((each) => each.matchIndex >= matchIndex);
    if (log[matchIndex].term === term && this.#isMajority(1 + holders.length))
      this.#commit(matchIndex);
  }

  #commit(index) {
    if (this.isLeader && index > this.commitIndex)
      console.log(`committed entry ${index} in term ${this.#storage.term}`);
    while (this.commitIndex < index) {
      this.commitIndex += 1;
      const { command } = this.#storage.log[this.commitIndex];
      if (command === null) continue;
      const result = this.#apply(command);
      this.#waiting.get(this.commitIndex)?.resolve(result);
      this.#waiting.delete(this.commitIndex);
    }
  }
}
