/** The steps that rules over log lines bring, to clusters and services alike. */
import type { StepTable } from './description.ts';

export const holderSteps: StepTable = {
  page: 'docs/guides/rules.md#steps-for-a-lock',
  steps: [
    {
      ids: ['cut-holder:LOCK'],
      what: 'The holder of the lock LOCK is cut from all nodes until a successor has acted: once with closed connections, and once silently',
      finds: 'it ignores a failed renewal, or waits in one for ever',
    },
    {
      ids: ['cut-holder:LOCK:ROLE'],
      what: 'The holder of the lock LOCK is cut from ROLE alone, until a successor has acted',
      finds: 'it ignores a failed renewal, in a worker that needs its database to act',
    },
    {
      ids: ['pause-holder:LOCK'],
      what: 'The holder of the lock LOCK stands still until a successor has acted',
      finds: "when it wakes up, it deletes its successor's lock",
    },
    {
      ids: ['late-write:LOCK:ROLE'],
      what: 'A write to ROLE by the holder of the lock LOCK waits in the network until a successor has acted',
      finds: 'a write has no fencing token',
    },
    {
      ids: ['kill-holder:LOCK'],
      what: 'The holder of the lock LOCK is killed, and stays down until a successor has acted',
      finds: 'the lock never expires',
    },
    {
      ids: ['stop-service:LOCK:ROLE'],
      what: 'ROLE stands still for longer than a takeover of the lock LOCK takes',
      finds: 'nobody campaigns again after an error',
    },
  ],
};

export const eventSteps: StepTable = {
  page: 'docs/guides/rules.md#the-steps',
  steps: [
    {
      ids: ['crash-after:RULE'],
      what: 'A node that has just logged the first event of the rule RULE is cut off, and crashes once it is idle. Every second round takes all nodes that log that event',
      finds: 'a promise or a vote is not on disk',
    },
    {
      ids: ['cut-after:RULE'],
      what: 'Twelve short cuts and a long one each follow the first event of the rule RULE',
      finds:
        'a message is handled although the one before it was lost; a participant decides alone',
    },
    {
      ids: ['crash-partner:RULE:ROLE'],
      what: 'A node logs the first event of the rule RULE, and ROLE, which it talks to, crashes just after that. Without another role, its peers do',
      finds: 'a coordinator forgets a transaction',
    },
  ],
};
