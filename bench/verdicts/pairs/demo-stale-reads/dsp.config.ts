/**
 * dsp's `replicated-log`, described as a user would describe it. The imports from `nodes` stand for
 * its client library. dsp gets no traces, and knows nothing about the system but this file.
 */
import { fileURLToPath } from 'node:url';
import { defineConfig, defineSystem, SessionError, type Value } from 'dsp-harness';
import { askStatus } from '../../../../nodes/kit/ask-status.ts';
import { openRequestSession } from '../../../../nodes/kit/session.ts';
import { hostClientEnv } from '../../../../nodes/sdk/host/client-env.ts';
import { probeScript } from '../../../../nodes/sdk/wire.ts';
import { SessionError as LibraryError } from '../../../../src/core/model/error-registry.ts';

interface Request {
  readonly call: 'get' | 'put';
  readonly key: string;
  readonly value?: Value;
}

const port = 7000;
const program = new URL(
  'dist/nodes/replicated-log/main.js',
  import.meta.resolve('dsp-harness/package.json'),
);

const store = defineSystem({
  options: { bug: 'a planted bug of replicated-log [none]' },
  command: ['node', fileURLToPath(program)],
  environment: ({ id, members, listenHost, dataFolder, temporaryFolder, seed, options }) => ({
    DSP_NODE: JSON.stringify({
      id,
      listen: { host: listenHost, port },
      peers: Object.fromEntries(
        members.filter((member) => member !== id).map((host) => [host, { host, port }]),
      ),
      dataFolder,
      traceFile: `${temporaryFolder}/trace.jsonl`,
      seed,
      bugs: options['bug'] === undefined ? [] : [options['bug']],
      options: {},
    }),
  }),
  ports: { client: port },
  probe: probeScript,
  status: (address) => askStatus(hostClientEnv(address), address.host, 1000),
  offers: ['get', 'put'],
  async connect(address, { client }) {
    const { request, isOpen, close } = await openRequestSession<Request>(
      hostClientEnv(address),
      client,
    );
    const call = (body: Request, signal: AbortSignal): Promise<unknown> =>
      request(body, signal).catch((error: unknown) => {
        throw error instanceof LibraryError ? new SessionError(error.code) : error;
      });
    return {
      get: async (key, signal) => (await call({ call: 'get', key }, signal)) as Value,
      put: async (key, value, signal) => void (await call({ call: 'put', key, value }, signal)),
      isOpen,
      close,
    };
  },
});

export default defineConfig({ systems: { store }, system: 'store', nodes: 3 });
