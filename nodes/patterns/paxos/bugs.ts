/** Wrong on purpose: each member breaks one rule of Paxos. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import {
  acceptor,
  type Acceptor,
  type AcceptorChange,
  type AcceptorState,
  type MakeAcceptor,
} from './acceptor.ts';
import { ballot, noBallot, type MakeBallots } from './ballot.ts';
import { proposer, type MakeProposer } from './proposer.ts';

const disagreement = ['one-value-per-slot', 'chosen-values-stay', 'not-linearizable'];

/** Members that use ballots of other members. */
export const ballotBugs = {
  'reused-ballot': {
    mistake: 'uses the next number as its ballot, which another member may use too',
    // Two members must try to lead at almost the same time.
    shows: {
      under: ['kill', 'succession'],
      as: disagreement,
      options: { 'election-timeout-ms-min': '450', 'election-timeout-ms-max': '455' },
    },
    part: () => (seen) => ballot(seen + 1),
  },
} satisfies PlantedBugs<MakeBallots>;

/** Members that forget their promises. */
export const acceptorBugs = {
  'promise-in-memory': {
    mistake: 'keeps its promise in memory only, and accepts lower ballots after a restart',
    // All members must forget at the same time, while a value is on some disks and not on others.
    shows: {
      under: ['power-loss'],
      as: disagreement,
      options: { 'power-loss.target': 'all' },
      faultSeconds: [0.1, 0.5],
    },
    part: (env, before, write) =>
      acceptor(env, { ...before, promised: noBallot }, (change) => {
        if ('slot' in change) write(change);
      }),
  },
  // ScyllaDB pruned the state of a finished round, and the ballot with it
  // (https://github.com/scylladb/scylladb/issues/6154).
  'prune-promises-early': {
    mistake: 'forgets its promise together with the values of slots that are decided',
    shows: {
      under: ['succession', 'partition'],
      as: disagreement,
      options: { 'values-kept': '64' },
    },
    part<Command>(
      env: Parameters<MakeAcceptor>[0],
      before: AcceptorState<Command>,
      write: (change: AcceptorChange<Command>) => void,
    ): Acceptor<Command> {
      let current = acceptor(env, before, write);
      return {
        get promised() {
          return current.promised;
        },
        get forgotten() {
          return current.forgotten;
        },
        get size() {
          return current.size;
        },
        promise: (requested) => current.promise(requested),
        accept: (value) => current.accept(value),
        learn: (value) => current.learn(value),
        valueAt: (slot) => current.valueAt(slot),
        valuesAfter: (slot) => current.valuesAfter(slot),
        save: () => current.save(),
        forgetTo(slot) {
          if (slot <= current.forgotten) return;
          current.forgetTo(slot);
          current = acceptor(env, { ...current.save(), promised: noBallot }, write);
        },
      };
    },
  },
} satisfies PlantedBugs<MakeAcceptor>;

/** Proposers that skip a step after a majority has promised. */
export const proposerBugs = {
  'ignore-accepted-value': {
    mistake: 'proposes its own values instead of the accepted ones in the promises',
    shows: { under: ['partition', 'succession', 'kill'], as: disagreement },
    part: () => ({ ...proposer(), valuesToFinish: () => [] }),
  },
  'minority-accept': {
    mistake: 'treats a value as chosen when one member less than a majority has accepted it',
    shows: {
      under: ['partition', 'succession', 'kill'],
      as: ['learned-values-are-chosen', ...disagreement],
    },
    part: () => ({
      ...proposer(),
      isChosen: (quorum, acceptedBy) => acceptedBy.size >= Math.max(1, quorum.size - 1),
    }),
  },
  // Cassandra served reads without finishing a round that it found in progress
  // (https://issues.apache.org/jira/browse/CASSANDRA-12126).
  'read-without-finishing-round': {
    mistake: 'serves reads before the values that it found in the promises are chosen',
    shows: { under: ['succession', 'partition'], as: ['not-linearizable'] },
    part: () => ({ ...proposer(), readableFrom: (_, mark) => mark }),
  },
} satisfies PlantedBugs<MakeProposer>;
