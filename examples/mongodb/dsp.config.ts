import { defineConfig, defineSystem, SessionError } from 'dsp-harness';
import { MongoClient, MongoServerError, MongoWriteConcernError } from 'mongodb';

const open = ({ host, port }: { host: string; port: number }): Promise<MongoClient> =>
  MongoClient.connect(`mongodb://${host}:${port}`, {
    directConnection: true,
    retryReads: false,
    retryWrites: false,
  });

const mongodb = defineSystem({
  description: 'a MongoDB replica set',
  command: ({ listenHost, dataFolder }) => [
    'mongod',
    '--replSet=dsp',
    `--bind_ip=${listenHost}`,
    '--nounixsocket', // All servers of a host would have the same one.
    `--dbpath=${dataFolder}`,
    '--wiredTigerCacheSizeGB=0.25',
  ],
  ports: { client: 27017 },
  events: { election: { log: 'Election succeeded' }, rollback: { log: 'Rollback complete' } },
  options: {
    w: { description: 'how many members must have a write [majority]', values: ['1', 'majority'] },
  },
  offers: ['add-to-set', 'read-set'],
  async setUp(nodes) {
    const members = Object.keys(nodes).map((name, _id) => ({ _id, host: `${name}:27017` }));
    // A new primary is elected while the fault lasts, not after ten seconds.
    const settings = { electionTimeoutMillis: 1000 };
    await using client = await open(nodes['n1']);
    await client.db('admin').command({ replSetInitiate: { _id: 'dsp', members, settings } });
  },
  async status(address) {
    await using client = await open(address);
    const { primary } = await client.db('admin').command({ hello: 1 });
    return typeof primary === 'string' ? { leader: primary.split(':')[0] } : {};
  },
  async connect(address, { options: { w = 'majority' } }) {
    const client = await open(address);
    const sets = client.db('dsp').collection<{ _id: string; elements: number[] }>('sets', {
      writeConcern: { w: w === '1' ? 1 : 'majority' },
      readConcern: { level: w === '1' ? 'local' : 'linearizable' },
    });
    return {
      async 'add-to-set'(_id, element) {
        const added = { $push: { elements: element } };
        await sets.updateOne({ _id }, added, { upsert: true }).catch(refused);
      },
      async 'read-set'(_id) {
        const set = await sets.findOne({ _id }).catch(refused);
        return set?.elements ?? [];
      },
      close: () => client.close(),
    };
  },
});

/** A member that is not the primary refuses with these codes before it has written anything. */
const notPrimary = new Set<unknown>([10107, 13435]);

/** An error of the write concern comes after the write, which may stay or be rolled back. */
function refused(error: unknown): never {
  const isRefusal = error instanceof MongoServerError && !(error instanceof MongoWriteConcernError);
  throw isRefusal && notPrimary.has(error.code) ? new SessionError('not-leader') : error;
}

export default defineConfig({
  systems: { mongodb },
  system: 'mongodb',
  workload: 'set',
  option: {
    'stale-ms-max': 'unlimited', // Only writes that are lost for good count.
  },
  nodes: 3,
});
