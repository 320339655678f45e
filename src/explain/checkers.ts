/** Explains checkers. Their registry says what must hold, and this file adds what it lacks. */
import { checkers as registry } from '../../checkers/registry.ts';
import { optionalFact, topicOf } from './explanation.ts';

interface CheckerDescription {
  /** Replaces the registry's description, or describes a check that a run adds by itself. */
  readonly what?: string;
  /** What it cannot find. */
  readonly misses?: string;
  readonly page: string;
}

const collections = { page: 'docs/reference/checkers.md#checkers-of-collections' };
const results = { page: 'docs/reference/checkers.md#other-checks-of-results' };
const order = { page: 'docs/reference/checkers.md#checkers-of-order-and-time' };
const watches = { page: 'docs/reference/checkers.md#checkers-of-locks-and-watches' };
const errors = { page: 'docs/reference/checkers.md#checkers-of-errors-and-logs' };
const isolation = {
  misses: 'predicate reads',
  page: 'docs/reference/checkers.md#transaction-isolation',
};
const actions = { page: 'docs/guides/actions.md' };

/** The reference has a table of those that share a section. */
export const checkerDescriptions: Readonly<Record<string, CheckerDescription>> = {
  linearizable: { page: 'docs/reference/checkers.md#linearizability' },
  'list-append': isolation,
  'rw-register': isolation,
  'weak-isolation': isolation,
  'lost-commits': { page: 'docs/reference/verdicts.md#stale-reads-and-lost-writes' },
  set: collections,
  'set-full': collections,
  counter: collections,
  'total-queue': collections,
  delivery: { page: 'docs/guides/drivers.md#queues' },
  log: collections,
  bank: collections,
  'unique-ids': results,
  echo: results,
  converged: results,
  members: results,
  'fresh-reads': { ...order, misses: 'reads that disagree about a write that is still open' },
  'session-guarantees': {
    ...order,
    misses: 'anomalies across registers, and staleness that no session can notice',
  },
  causal: { ...order, misses: 'clients that see concurrent writes in different orders' },
  sequential: { ...order, misses: 'violations of real-time order' },
  'causal-times': { ...order, misses: 'timestamps of timed-out writes, and clocks that run ahead' },
  'long-fork': { ...order, misses: 'keys that are written twice' },
  siblings: { ...order, misses: 'stale reads' },
  snapshots: {
    ...order,
    what: 'a read at a timestamp is atomic and repeatable, and replaced values do not return',
    misses: 'the age of the newest snapshot',
  },
  scans: { ...order, misses: 'deletions' },
  'external-times': { ...order, misses: 'anomalies across the keys of one transaction' },
  lock: watches,
  watch: watches,
  'watch-delivery': watches,
  revisions: watches,
  detection: { page: 'docs/reference/workloads.md#detection' },
  once: actions,
  'service-invariants': actions,
  actions,
  effects: { page: 'docs/guides/sweep.md' },
  explore: { page: 'docs/guides/explore.md' },
  messages: { page: 'docs/guides/maelstrom.md' },
  availability: { page: 'docs/reference/availability.md' },
  leaks: { page: 'docs/reference/availability.md#leaks' },
  calm: { page: 'docs/reference/availability.md#a-calm-cluster' },
  'unexpected-exits': {
    ...errors,
    what: 'no node exited unless a fault stopped it or excuses the exit',
  },
  loops: {
    misses: 'crashes that are over two minutes apart, and elections over 30 seconds apart',
    page: 'docs/reference/loops.md',
  },
  stats: {
    ...errors,
    what: 'every function succeeded at least once; otherwise the run is `unknown (vacuous)`',
  },
  'unhandled-errors': errors,
  'log-patterns': {
    ...errors,
    what: 'no node logged a signal, panic, failed assertion, uncaught exception or sanitizer report',
  },
  assertions: { page: 'docs/guides/assertions.md' },
  commands: { page: 'docs/guides/command-load.md#the-verdict' },
  rule: {
    what: 'a rule of your configuration, which a result prints by its own name, held for the lines that the nodes logged',
    page: 'docs/guides/rules.md',
  },
  sweep: {
    what: 'every step that had to be tested was, and none left lasting damage',
    page: 'docs/reference/verdicts.md#the-steps-of-a-sweep',
  },
  patterns: {
    what: 'each declared pattern was judged by at least one of its checks',
    page: 'docs/reference/invariants.md#results',
  },
  'event-sources': {
    what: "the fields of the nodes' events could be read",
    page: 'docs/reference/invariants.md#events',
  },
  completeness: {
    what: 'the run reached its end, and its history is whole',
    page: 'docs/reference/verdicts.md#what-to-do-after-unknown',
  },
};

export const claimOfChecker = (name: string): string =>
  checkerDescriptions[name]?.what ?? registry[name]!.description;

export const checkers = topicOf(
  'checkers',
  Object.entries(checkerDescriptions).map(([name, { misses, page }]) => ({
    name,
    kind: 'checker',
    what: claimOfChecker(name),
    facts: [
      ...optionalFact('misses', misses),
      ['next', '`dsp show` prints its findings, or why it could not decide.'],
    ],
    page,
  })),
);
