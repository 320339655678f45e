/** `BUG` is `late-sync` or `wraps-early`. With `DOTTED`, tickets look like `3.9` and `3.10`. */
import { defineConfig, defineSystem } from 'dsp-harness';
import { connectToRegisters } from '../shared/client.ts';

const { BUG = '', DOTTED = '' } = process.env;

const store = defineSystem({
  command: ['node', `${import.meta.dirname}/server.ts`],
  environment: ({ listenHost, dataFolder }) => ({
    HOST: listenHost,
    DATA: dataFolder,
    BUG,
    DOTTED,
  }),
  ports: { client: 8080, peers: [] },
  events: { issued: { log: /issued ticket (?<ticket>\S+)/, logged: 'at-reply' } },
  rules: { tickets: { neverDecreases: 'ticket', in: 'issued', by: 'node', as: 'parts' } },
  offers: ['get', 'put', 'compare-and-set'],
  connect: connectToRegisters,
});

export default defineConfig({ systems: { store }, system: 'store', nodes: 1 });
