/** Wrong on purpose: queues that run updates concurrently, or accept more than their limit. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { updateQueue, type MakeUpdateQueue } from './singular-update-queue.ts';

export const singularUpdateQueueBugs = {
  'interleaved-await': {
    mistake: 'runs updates of clients while one of the protocol still waits for the disk',
    shows: { under: ['partition', 'kill'], as: ['updates-run-alone', 'updates-keep-their-turn'] },
    part(options) {
      const queues = { request: updateQueue(options), protocol: updateQueue(options) };
      return {
        length: () => queues.request.length() + queues.protocol.length(),
        submit: (update, kind) => queues[kind].submit(update, kind),
      };
    },
  },
  unbounded: {
    mistake: 'accepts every update, without a limit on those that wait',
    shows: {
      under: ['slow-disk'],
      as: ['update-queues-are-bounded'],
      options: { 'queued-requests-max': '2' },
    },
    part: (options) => updateQueue({ ...options, requestsMax: Infinity }),
  },
  'drop-when-full': {
    mistake: 'accepts an update when it is full, and silently drops it',
    shows: {
      under: ['slow-disk'],
      as: ['updates-keep-their-turn'],
      options: { 'queued-requests-max': '2' },
    },
    part(options) {
      const queue = updateQueue(options);
      return {
        ...queue,
        submit(update, kind) {
          queue.submit(update, kind);
          return true;
        },
      };
    },
  },
} satisfies PlantedBugs<MakeUpdateQueue>;
