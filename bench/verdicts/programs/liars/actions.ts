/** The store as a service: a workload of actions, whose `once` shows a lost write. */
import { defineWorkload } from 'dsp-harness';
import { Caller } from './rpc.ts';
import { store } from './system.ts';

export const adds = defineWorkload({
  system: store,
  actions: { add: ({ session, id, signal }) => session['add-to-set']('ids', id, signal) },
  once: {
    async add({ nodes }) {
      const { host, port } = nodes['n1']!;
      const caller = new Caller(host, port);
      return caller
        .call<number[]>({ call: 'read-set', args: ['ids'] })
        .finally(() => caller.close());
    },
  },
});
