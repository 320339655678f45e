import { expect, test } from 'vitest';
import { fields } from '../../core/data/fields.ts';
import { nemesisProcess } from '../../core/history/entry.ts';
import { fail } from '../../core/seams/client.ts';
import { nsPerSecond } from '../../core/time.ts';
import type { NamingEnvironment } from '../environment.ts';
import { role, ToyCluster } from '../toy-cluster.fixture.ts';
import { moveNeededNode, startWithoutNames } from './name-faults.ts';

/** Times are seconds since the latest fault of the family. */
interface Behaviour {
  readonly startSeconds?: { readonly withName: number; readonly withoutName: number };
  readonly failedLookUps?: number;
  /** How long the leader dials the old address, and how long it accepts no write. */
  readonly staleSeconds?: number;
  readonly outageSeconds?: number;
  readonly needsAllNodes?: boolean;
}

/** Returns the type of the violation, `warning`, `missed` or `passed`. */
async function outcomeOf(script: typeof moveNeededNode, behaviour: Behaviour): Promise<string> {
  const { startSeconds, failedLookUps = 1, staleSeconds = 0, outageSeconds = 0 } = behaviour;
  const leader = role.nodes[0]!;
  const latest = (family: string): { readonly ageSeconds: number; readonly value: unknown } => {
    const entry = cluster.history.findLast(
      ({ process, f }) => process === nemesisProcess(family) && f === 'start',
    );
    const ageNs = cluster.controls.environment.clock.now() - (entry?.timeNs ?? -Infinity);
    return { ageSeconds: ageNs / nsPerSecond, value: entry?.value };
  };
  const findings: string[] = [];
  const naming: NamingEnvironment = {
    callers: async () => () => ({ byName: [leader], byAddress: [] }),
    report: ({ type, isCertain }) => void findings.push(isCertain ? type : 'warning'),
    names: {
      undoIfPinned: async () => false,
      lookUps: async () => role.nodes.map((to) => ({ from: leader, to, failures: failedLookUps })),
      async moves() {
        const { ageSeconds } = latest('new-address');
        const stale = ageSeconds < staleSeconds ? [leader] : [];
        const move = { oldAddress: 'old', newAddress: 'new', ageSeconds, stale, following: [] };
        return role.nodes.map((node) => Object.assign({ node }, move));
      },
    },
    nodes: {
      state: async () => 'running',
      areSettled: async () => true,
      async status(node) {
        const { ageSeconds, value } = latest('unresolved-name');
        const seconds = startSeconds?.[fields(value)['resolves'] ? 'withName' : 'withoutName'];
        return ageSeconds >= (seconds ?? 0)
          ? { node, role: 'follower', leader, generation: 1 }
          : undefined;
      },
    },
  };
  const isDown = (): boolean =>
    latest('new-address').ageSeconds < outageSeconds ||
    (behaviour.needsAllNodes === true && latest('partition').value !== undefined);
  const cluster: ToyCluster = new ToyCluster({
    naming,
    respond: () => (isDown() ? fail('no-leader') : undefined),
  });
  await cluster.run((controls) => script(controls, role));
  return findings[0] ?? (cluster.controls.record.observed !== undefined ? 'passed' : 'missed');
}

test.each<[string, string, Behaviour]>([
  ['starts at once', 'passed', {}],
  ['retries a name for 30 s', 'passed', { startSeconds: { withName: 1, withoutName: 30 } }],
  ['waits for the name', 'needs-peer-name', { startSeconds: { withName: 1, withoutName: 999 } }],
  ['waits for the peer', 'missed', { startSeconds: { withName: 999, withoutName: 999 } }],
  ['looks nothing up', 'missed', { failedLookUps: 0 }],
])('unresolved-name with a node that %s: %s', async (_, outcome, behaviour) => {
  expect(await outcomeOf(startWithoutNames, behaviour)).toBe(outcome);
});

test.each<[string, string, Behaviour]>([
  ['caches an address for 30 s', 'passed', { staleSeconds: 30, outageSeconds: 32 }],
  ['dials the old address, but serves', 'warning', { staleSeconds: 999, outageSeconds: 36 }],
  ['keeps the address', 'stale-address', { staleSeconds: 999, outageSeconds: 999 }],
  ['fails for another reason', 'missed', { outageSeconds: 999 }],
  ['needs all nodes', 'missed', { staleSeconds: 999, needsAllNodes: true }],
])('new-address with a leader that %s: %s', async (_, outcome, behaviour) => {
  expect(await outcomeOf(moveNeededNode, behaviour)).toBe(outcome);
});
