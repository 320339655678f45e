import { once } from 'node:events';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { defineConfig, defineSystem, fail } from 'dsp-harness';

const port = 11_300;
/** A job whose client has gone silent is handed out again after this time. */
const reservedSeconds = 2;

const beanstalkd = defineSystem({
  description: 'one beanstalkd with -f0, which should sync its log after every write',
  command: ({ listenHost, dataFolder, options }) => [
    'beanstalkd',
    `-l${listenHost}`,
    `-p${port}`,
    `-b${dataFolder}`,
    '-f0',
    '-z100', // The largest job, which must fit into a file of the log.
    `-s${options['file-bytes'] ?? 10_485_760}`,
  ],
  options: { 'file-bytes': 'the size of each file of the log [10485760, as in beanstalkd]' },
  ports: { client: port, peers: [] },
  offers: ['enqueue', 'dequeue'],
  async connect(address) {
    const { ask, nextLine, close } = await open(address);
    let watched = 'default';
    /** A reservation alone removes nothing: the job returns when its connection ends. */
    async function reserve(tube: string): Promise<{ id: string; body: string } | undefined> {
      if (tube !== watched) {
        await ask(`watch ${tube}`, 'WATCHING');
        await ask(`ignore ${watched}`, 'WATCHING');
        watched = tube;
      }
      const [, id] = await ask('reserve-with-timeout 0', 'RESERVED', 'TIMED_OUT');
      return id === undefined ? undefined : { id, body: await nextLine() };
    }
    return {
      async enqueue(queue, element) {
        await ask(`use q${queue}`, 'USING').catch(noEffect);
        const body = String(element);
        await ask(`put 0 0 ${reservedSeconds} ${body.length}\r\n${body}`, 'INSERTED');
      },
      async dequeue(queue) {
        const job = await reserve(`q${queue}`).catch(noEffect);
        if (job === undefined) return null;
        await ask(`delete ${job.id}`, 'DELETED');
        return Number(job.body);
      },
      close,
    };
  },
});

function noEffect(error: Error): never {
  throw fail(error.message);
}

/** beanstalkd's protocol has a line for each command and for each reply. */
async function open({ host, port }: { readonly host: string; readonly port: number }) {
  const socket = connect({ host, port, noDelay: true });
  await once(socket, 'connect');
  const reader = createInterface({ input: socket, crlfDelay: Infinity });
  // An error also ends the lines, which the waiting call reports.
  for (const source of [socket, reader]) source.on('error', () => {});
  const lines = reader[Symbol.asyncIterator]();
  async function nextLine(): Promise<string> {
    const line = await lines.next();
    if (line.done === true) throw new Error('the connection was closed');
    return line.value;
  }
  async function ask(command: string, ...expected: string[]): Promise<string[]> {
    socket.write(`${command}\r\n`);
    const words = (await nextLine()).split(' ');
    if (!expected.includes(words[0]!)) throw new Error(words.join(' '));
    return words;
  }
  return { ask, nextLine, close: () => void socket.destroy() };
}

export default defineConfig({
  systems: { beanstalkd },
  system: 'beanstalkd',
  workload: 'queue',
  nodes: 1,
  concurrency: 5,
  rate: 300,
  faultSeconds: [0.3, 0.5],
  calmSeconds: [1, 2],
});
