/**
 * One write starts a slow sync, more arrive during it, and the power fails when one of those is
 * acknowledged. A sync covers only what was written before it began. A group commit that reads the
 * length of its log after the sync acknowledges more.
 */
import { counted } from '../../../../checkers/claims/shown.ts';
import { evidenceOf } from '../../../core/faults/evidence.ts';
import type { Entry } from '../../../core/history/entry.ts';
import { usesEnv } from '../../../core/model/roles.ts';
import { traitsOf } from '../../../core/model/runtime-traits.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { DiskReading } from '../../../core/seams/host-faults.ts';
import type { StepControls } from '../../controls.ts';
import { defineStep } from '../../define-step.ts';
import type { TrafficWindow } from '../../traffic.ts';

/** The later writes must arrive within one sync, and the crash within half of the next. */
const syncMs = 300;
const laterWrites = 3;
/** Longer than the common interval of a server that syncs on a timer. */
const waitSecondsMax = 1.5;
const attemptsMax = 6;
const pollMs = 2;

export const writeDuringSync = defineStep({
  name: 'write-during-sync',
  manual: {
    what: 'The power fails after the nodes have acknowledged [a write that arrived during a sync](docs/reference/disks.md#syncs-and-file-features)',
    page: 'docs/reference/disks.md#syncs-and-file-features',
  },
  target: 'all',
  group: 'disks',
  condition: 'writes arrive during a sync, and the power fails when one is acknowledged',
  faults: ['slow-disk', 'power-loss'].map((family) => ({ family, target: 'all' })),
  appliesTo: (_, { plan, resolved }) =>
    !traitsOf(plan.runtime).isVirtual && !usesEnv(resolved.system),
  async run({ controls, role }) {
    const { order, scope } = await controls.membersOf(role);
    const aim = { target: 'all', ...scope, order } as const;
    await controls.faults.start('slow-disk', { ...aim, syncMs, overlaps: true });
    controls.load.surge();
    controls.crashWrites.beforeCrash('all');
    let outcome = await overlapWrites(controls, role);
    for (let attempt = 1; attempt < attemptsMax && outcome === 'late'; attempt++)
      outcome = await overlapWrites(controls, role);
    const crashes = outcome !== 'no-sync';
    if (crashes) await controls.faults.start('power-loss', { ...aim, state: 'data-lost' });
    controls.driver.isHeld = false;
    controls.load.usual();
    const healed = await controls.faults.heal('slow-disk');
    if (crashes) await controls.faults.stop('power-loss');
    report(controls, role, outcome, healed);
  },
});

type Outcome = 'acknowledged' | 'unacknowledged' | 'late' | 'no-sync';

/** Leaves the load held, because a further write would start a sync that covers the others. */
async function overlapWrites(controls: StepControls, { nodes }: RoleNodes): Promise<Outcome> {
  const { traffic, environment } = controls;
  const syncsStarted = async (): Promise<number> => {
    const hits = await Promise.all(nodes.map((node) => environment.diskHitsOf(node)));
    return sum(hits.map(({ slow }) => slow));
  };
  await controls.load.hold();
  const syncsBefore = await syncsStarted();
  await sendWrites(controls, 1, waitSecondsMax);
  const isSyncing = async (): Promise<boolean> => (await syncsStarted()) > syncsBefore;
  if (!(await controls.waitFor(isSyncing, waitSecondsMax, 5 * pollMs))) return 'no-sync';
  const later = await sendWrites(controls, laterWrites, syncMs / 2000);
  if (later.writesAt.size === 0) return 'late';
  const isAccepted = (): boolean => later.acceptedWritesAt.size > 0;
  const isOver = (): boolean => isAccepted() || !traffic.hasOpenWrites;
  await controls.lastUntil(isOver, environment.operationTimeoutSeconds, pollMs);
  return isAccepted() ? 'acknowledged' : 'unacknowledged';
}

/** Lets the load run until it has sent this many writes. */
async function sendWrites(
  controls: StepControls,
  count: number,
  secondsMax: number,
): Promise<TrafficWindow> {
  const { driver, traffic, environment } = controls;
  const window = traffic.fromNow();
  // A poll would come too late: a surge occupies every client within milliseconds.
  const holdIfSent = (): void => {
    driver.isHeld = sum(window.writesAt.values()) >= count;
  };
  environment.listeners.add(holdIfSent);
  driver.isHeld = false;
  try {
    await controls.lastUntil(() => driver.isHeld, secondsMax, pollMs);
  } finally {
    environment.listeners.delete(holdIfSent);
  }
  driver.isHeld = true;
  return window;
}

function report(controls: StepControls, role: RoleNodes, outcome: Outcome, healed: Entry): void {
  const { after } = evidenceOf(healed.value) as { after?: Record<string, DiskReading> };
  const overlaps = role.nodes.flatMap((node) => after?.[node]?.overlap ?? []);
  const whyNot = overlaps.find((each) => each.whyNot !== undefined)?.whyNot;
  if (outcome === 'no-sync') controls.notReached('no node synced after a write');
  else if (whyNot !== undefined) controls.miss(`no write can finish during a sync: ${whyNot}`);
  else if (outcome === 'late') controls.notReached('no client sent a write during a sync');
  else if (outcome === 'unacknowledged')
    controls.notReached('no write that arrived during a slow sync was acknowledged');
  else {
    const changes = counted(sum(overlaps.map((each) => each.changes)), 'change');
    const syncs = counted(sum(overlaps.map((each) => each.syncs)), 'sync');
    controls.observe(`the nodes made ${changes} to their files during ${syncs}`);
  }
}

const sum = (counts: Iterable<number>): number => [...counts].reduce((a, b) => a + b, 0);
