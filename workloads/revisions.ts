/**
 * The `revisions` workload, for a store that numbers its writes: keys are written, deleted and
 * read, and watched from the present, the past and the future.
 *
 * Detects what `watch` does, and also stale reads, writes that are lost or applied twice, nodes
 * whose revisions have diverged, and progress notifications that make a client skip or repeat
 * events. Does not test compare-and-set, transactions or reads of old revisions.
 */
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { sequence } from '../src/core/generator/sequence.ts';
import {
  isProgress,
  isRevisionRead,
  type RevisionRead,
  type WatchProgress,
} from '../checkers/revisions/responses.ts';
import { onRecoveryKey, readEveryKey, readOf } from './objects.ts';
import { hotKeys, revisionOperations } from './revision-operations.ts';
import { watch, watchSince, type WatchCalls } from './watch.ts';

export interface RevisionCalls extends WatchCalls {
  /** Resolves to the key's value, and the revision of the whole store at that moment. */
  'read-key'(key: string, signal: AbortSignal): Promise<RevisionRead>;
  /** Opens a separate watch, and asks it for a progress notification. */
  'read-progress'(fromRevision: number, signal: AbortSignal): Promise<WatchProgress>;
}

const calls: CallTable<RevisionCalls> = {
  ...watch.calls,
  'read-key': {
    takes: 'key',
    description: "reads the value, and the store's revision",
    readOnly: true,
    returns: { description: '{ value, revision }', accepts: isRevisionRead },
  },
  'read-progress': {
    takes: 'fromRevision',
    description: 'opens another watch, and requests a progress notification',
    readOnly: true,
    optional: true,
    returns: {
      description: `{ progress: ${returns.numberOrNull.description}, delivered: the revisions of the events before it }`,
      accepts: isProgress,
    },
  },
};

export const revisions = {
  name: 'revisions',
  description: 'a store that numbers its writes: reads, deletes and watches agree with that order',
  options: {},
  calls,
  loadCalls: ['write', 'read', 'watch', 'read-progress'],
  variesKeys: true,

  generator: revisionOperations,
  recovery: watch.recovery,

  trial: (context, unique) =>
    sequence([watch.trial(context, unique), onRecoveryKey([{ f: 'read', value: null }])]),

  finalReads: ({ random }) => sequence([readEveryKey(random, hotKeys), watch.finalReads()]),
  readOf,
  readChangesSince: watchSince,
  firstWrite: (key, value) => ({ f: 'write', key, value }),

  client: (session) => ({
    ...watch.client(session),
    read: ({ key }, signal) => session['read-key'](String(key), signal),
    'read-progress': ({ value }, signal) =>
      session['read-progress']((value as { from: number }).from, signal),
  }),

  checks: () => [{ checker: 'revisions' }, { checker: 'watch-delivery' }],
} satisfies Workload<RevisionCalls>;
