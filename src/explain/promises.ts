/** The promises that a system can declare. */
import { isSurvivable, type PromiseName } from '../core/model/promises.ts';
import { topicOf } from './explanation.ts';

interface PromiseDescription {
  readonly what: string;
  readonly values: string;
  /** What holds without a declaration. */
  readonly assumed: string;
  /** What a sweep needs in order to test it. */
  readonly needs: string;
}

const survived = (fault: string, what: string, needs: string): PromiseDescription => ({
  what,
  values: `\`survives: ['${fault}']\``,
  assumed: 'not promised',
  needs,
});

const servedDisks = 'disks that dsp can serve, which `dsp doctor` checks';

export const promiseDescriptions: Readonly<Record<PromiseName | 'survives', PromiseDescription>> = {
  durability: {
    what: 'Acknowledged writes survive this crash, and milder ones',
    values:
      "`'power-loss'` or `'kill'` of all nodes, `'minority-power-loss'` or `'minority-kill'` of one, or `'none'`",
    assumed: "`'power-loss'`",
    needs: 'a step with such a crash, and for a power loss, disks that dsp can serve',
  },
  failover: {
    what: 'When a leader is killed, paused or cut off, another node takes over in time',
    values: '`true` (within 90 s), `{ seconds: 30 }`, `false`',
    assumed:
      '`true` with the pattern `leader-and-followers` and three nodes; otherwise awaited, but not demanded',
    needs: 'at least three nodes, and a step that sees a leader replaced',
  },
  catchUp: {
    what: 'A replica that is behind goes on applying, until it has caught up',
    values: '`true`, `false`',
    assumed: '`true` with the pattern `high-water-mark`',
    needs: 'a `status` that returns `state.index` or `highWaterMark`',
  },
  reads: {
    what: 'A read is no older than this',
    values: "`'linearizable'`, `{ staleMsMax: 500 }`, `'eventual'`",
    assumed: "`'linearizable'`; `'eventual'` with the stock clients for Redis, NATS, Kafka and SQL",
    needs: 'a workload that judges reads, such as `register` or `set`',
  },
  watches: {
    what: 'A watch delivers every change once and in order',
    values: '`true`',
    assumed: 'judged only by `--workload revisions` or `watch`',
    needs: 'the workload `revisions` or `watch`',
  },
  isolation: {
    what: 'Transactions keep this isolation level',
    values: "a level, such as `'snapshot-isolation'`",
    assumed:
      "`'strict-serializable'`, or what the [SQL client](docs/guides/drivers.md#isolation) assumes",
    needs: 'a workload of transactions, such as `append`',
  },
  delivery: {
    what: 'A [queue](docs/guides/drivers.md#queues) delivers each message this often',
    values: "`'at-most-once'`, `'at-least-once'`, `'exactly-once'`",
    assumed: "`'at-least-once'` in the workload `delivery`, and `'exactly-once'` in `queue`",
    needs: 'the workload `delivery` or `queue`',
  },
  clockSkewMsMax: {
    what: "The other promises hold while a node's wall clock is wrong by this much",
    values: 'milliseconds; `0` leaves clocks alone',
    assumed: '`60000`',
    needs: 'a step with a wrong clock, which `dsp doctor` checks that this host allows',
  },
  stallSecondsMax: {
    what: 'While a majority is up and connected, some client gets a response within this time',
    values: 'seconds',
    assumed: 'not judged',
    needs: 'a fault that outlasts the bound, and leaves a majority alone',
  },
  calm: {
    what: 'Without a fault, the system keeps these [bounds](docs/reference/availability.md#a-calm-cluster)',
    values: 'such as `{ responseMsMax: 500, failureShareMax: 0.01 }`',
    assumed: 'not judged',
    needs: 'a period without faults',
  },
  survives: {
    what: 'The system copes with these [faults of disks](docs/guides/disks.md#what-a-system-must-survive), besides a failed write or sync and a full disk',
    values:
      "a list of `'io-error'`, `'hung-disk'`, `'flipped-bit'`, `'truncated-file'`, `'removed-file'` and `'empty-disk'`",
    assumed: 'none',
    needs: servedDisks,
  },
  'io-error': survived('io-error', 'A failed `stat`, `open` or `read` loses no data', servedDisks),
  'hung-disk': survived(
    'hung-disk',
    "Writes go on within the time of a failover while one node's disk hangs",
    servedDisks,
  ),
  'flipped-bit': survived(
    'flipped-bit',
    'A node with a flipped bit in a file serves no wrong data, and spreads no loss',
    'real nodes that dsp starts',
  ),
  'truncated-file': survived(
    'truncated-file',
    'A node with a truncated file serves no wrong data, and spreads no loss',
    'three replicas and `--depth all`',
  ),
  'removed-file': survived(
    'removed-file',
    'A node with a missing file serves no wrong data, and spreads no loss',
    'three replicas and `--depth all`',
  ),
  'empty-disk': survived(
    'empty-disk',
    'A node with an empty data folder rejoins the cluster by itself, and spreads no loss',
    'three replicas',
  ),
};

export const promises = topicOf(
  'promises',
  Object.entries(promiseDescriptions).map(([name, { what, values, assumed, needs }]) => ({
    name,
    kind: 'promise',
    what,
    facts: [
      [isSurvivable(name) ? 'declare' : 'values', values],
      ['by default', assumed],
      ['broken', 'A finding contradicts it. Fix that, or declare less in `promises`.'],
      [
        'not tested',
        `It needs ${needs}. A whole sweep is \`unknown\` if you have declared it and no step tested it.`,
      ],
    ],
    page: 'docs/guides/your-own-system.md#promises',
  })),
);
