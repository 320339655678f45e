import { defineConfig, defineSystem, fail } from 'dsp-harness';

const watched = defineSystem({
  description: 'etcd, whose clients watch all keys while old revisions are compacted',
  command: ({ id, members, listenHost, dataFolder, options: { server = 'etcd' } }) => [
    server,
    `--name=${id}`,
    `--data-dir=${dataFolder}`,
    `--listen-client-urls=http://${listenHost}:2379`,
    `--advertise-client-urls=http://${id}:2379`,
    `--listen-peer-urls=http://${listenHost}:2380`,
    `--initial-advertise-peer-urls=http://${id}:2380`,
    `--initial-cluster=${members.map((each) => `${each}=http://${each}:2380`).join()}`,
    '--auto-compaction-mode=periodic',
    '--auto-compaction-retention=200ms', // So short that watches often have to start over.
    '--snapshot-count=100',
  ],
  logs: 'etcd-raft',
  events: {
    'snapshot-taken': { log: 'saved snapshot' },
    election: { log: 'became leader at term' },
    compaction: { log: 'finished scheduled compaction' },
  },
  ports: { client: 2379, peers: [2380] },
  options: {
    server: 'the etcd to test: its name on PATH, or its path [etcd]',
  },
  offers: ['write-key', 'read-events'],
  async status(address, { signal }) {
    const { leader } = await ask<{ leader: string }>(address, 'maintenance/status', {}, signal);
    const { members } = await ask<Members>(address, 'cluster/member/list', {}, signal);
    const found = members.find(({ ID }) => ID === leader);
    return found ? { leader: found.name } : {};
  },
  connect: (address) => ({
    async 'write-key'(name, value, signal) {
      const key = base64(name);
      if (value !== null) {
        const put = { key, value: base64(`${value}`) };
        return revisionOf(await ask<Answer>(address, 'kv/put', put, signal));
      }
      const answer = await ask<Answer>(address, 'kv/deleterange', { key }, signal);
      if (answer.deleted === undefined) throw fail('no such key');
      return revisionOf(answer);
    },
    async 'read-events'(fromRevision, signal) {
      const everyKey = { key: base64('\0'), range_end: base64('\0') };
      const request = { create_request: { ...everyKey, start_revision: fromRevision } };
      const answers = await post(address, 'watch', request, signal);
      const events: [number, string, number | null][] = [];
      let newest = 0;
      for await (const line of lines(answers.body!)) {
        const { result } = JSON.parse(line) as { result: Watched };
        // It still has the events of the revision that it has compacted to.
        if (result.compact_revision) return { compacted: Number(result.compact_revision) - 1 };
        if (result.created) newest = revisionOf(result);
        for (const { type, kv } of result.events ?? []) {
          const value = type === 'DELETE' ? null : Number(text(kv.value));
          events.push([Number(kv.mod_revision), text(kv.key), value]);
        }
        if (newest === 1) break; // The empty store has a revision, but no event.
        if ((events.at(-1)?.[0] ?? fromRevision - 1) >= newest) break;
      }
      return events;
    },
  }),
});

interface Members {
  readonly members: readonly { readonly ID: string; readonly name: string }[];
}

interface Answer {
  readonly header: { readonly revision: string };
  readonly deleted?: string;
}

interface Watched extends Answer {
  readonly created?: boolean;
  readonly compact_revision?: string;
  readonly events?: readonly { readonly type?: 'DELETE'; readonly kv: KeyValue }[];
}

interface KeyValue {
  readonly key: string;
  readonly value: string;
  readonly mod_revision: string;
}

const revisionOf = ({ header }: Answer): number => Number(header.revision);
const base64 = (plain: string): string => Buffer.from(plain).toString('base64');
const text = (encoded: string): string => Buffer.from(encoded, 'base64').toString();

/** Ends the request when its reader stops. */
async function* lines(body: ReadableStream<Uint8Array<ArrayBuffer>>): AsyncGenerator<string> {
  let rest = '';
  for await (const part of body.pipeThrough(new TextDecoderStream())) {
    const complete = (rest + part).split('\n');
    rest = complete.pop()!;
    yield* complete;
  }
}

async function post(
  { host, port }: { readonly host: string; readonly port: number },
  call: string,
  request: object,
  signal: AbortSignal,
): Promise<Response> {
  const body = JSON.stringify(request);
  const answer = await fetch(`http://${host}:${port}/v3/${call}`, { method: 'POST', body, signal });
  if (!answer.ok) throw new Error(await answer.text());
  return answer;
}

const ask = async <Reply>(...request: Parameters<typeof post>): Promise<Reply> =>
  (await (await post(...request)).json()) as Reply;

export default defineConfig({
  systems: { watched },
  system: 'watched',
  workload: 'watch',
  option: { deletes: 'true' },
  nodes: 3,
});
