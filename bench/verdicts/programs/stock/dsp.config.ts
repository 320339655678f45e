/** Real servers as published Compose files arrange them. FILE selects one, CLIENT its client. */
import { defineConfig, defineSystem } from 'dsp-harness';

const { FILE: compose = 'etcd.yaml', CLIENT: name = 'etcd', PASSWORD: password } = process.env;

export default defineConfig({
  systems: {
    cluster: defineSystem({
      compose,
      stockClient: { name: name as 'etcd', ...(password && { password }) },
    }),
  },
  system: 'cluster',
});
