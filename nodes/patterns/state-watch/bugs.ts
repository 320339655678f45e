/** Wrong on purpose: watches that lose, repeat or confuse events. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { stateWatchBy, type MakeStateWatch } from './state-watch.ts';

const atOnce = (send: () => void): void => send();

/** Maximum delay between events that were created at the same time. */
const delayMsMax = 20;

export const stateWatchBugs = {
  'lose-on-reconnect': {
    mistake: 'resumes a watch with the next new event, and skips those that it missed',
    shows: { under: ['partition', 'kill'], as: ['missing-event'] },
    part: (_, options) =>
      stateWatchBy(options, {
        begin: (from, newest) => (from === 0 ? from : newest + 1),
        deliver: atOnce,
      }),
  },
  'duplicate-on-resume': {
    mistake: 'resumes a watch one revision too early, so that an event is sent twice',
    shows: { under: ['kill', 'partition'], as: ['event-before-start'] },
    part: (_, options) =>
      stateWatchBy(options, { begin: (from) => Math.max(0, from - 1), deliver: atOnce }),
  },
  'out-of-order-fanout': {
    mistake: 'sends each event without waiting for the one before',
    shows: { under: ['partition', 'kill', 'pause'], as: ['unordered-event'] },
    part: (env, options) => {
      const delays = env.random.fork('fan-out');
      return stateWatchBy(options, {
        begin: (from) => from,
        deliver: (send) => void env.after(delays.integer(0, delayMsMax), send),
      });
    },
  },
  'no-flush': {
    mistake: 'buffers each event until the next one arrives',
    shows: { under: ['partition', 'kill', 'pause'], as: ['late-event'] },
    part(_, options) {
      let buffered = (): void => {};
      return stateWatchBy(options, {
        begin: (from) => from,
        deliver(send) {
          buffered();
          buffered = send;
        },
      });
    },
  },
  // Kubernetes clients went back in time: after a restart, or after reconnecting to another API
  // server, their watch was served from a cache that was behind what they had already seen
  // (https://github.com/kubernetes/kubernetes/issues/59848).
  'resume-on-older-node': {
    mistake: 'resumes a watch at its own revision, even if the client has seen a newer one',
    shows: { under: ['kill', 'partition'], as: ['event-before-start'] },
    part: (_, options) =>
      stateWatchBy(options, { begin: (from, newest) => Math.min(from, newest), deliver: atOnce }),
  },
} satisfies PlantedBugs<MakeStateWatch>;
