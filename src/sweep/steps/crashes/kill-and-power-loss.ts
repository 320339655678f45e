/**
 * A kill leaves unsynced data in the operating system's cache. The next process reads it, and may
 * take it for durable. A power loss then removes what that process has built on, or has served.
 */
import { isRead, operationKindOf } from '../../../../checkers/availability/kinds.ts';
import { counted } from '../../../../checkers/claims/shown.ts';
import { crashPointName } from '../../../core/faults/crash-point.ts';
import { evidenceOf } from '../../../core/faults/evidence.ts';
import { isClient, type Entry, type Key } from '../../../core/history/entry.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import { runRound } from '../../audit/round.ts';
import type { StepControls } from '../../controls.ts';
import { defineStep } from '../../define-step.ts';
import { beforeMainSync } from '../points/main-sync.ts';
import { writeFreshKeys } from '../points/occasions.ts';
import { crashRole, wholeRoleCrash } from './whole-role.ts';

const faults = ['kill', 'power-loss'].map((family) => ({ family, target: 'all' }));
const keysMax = 32;

export const killAndPowerLoss = defineStep({
  ...wholeRoleCrash,
  name: 'kill+power-loss',
  manual: {
    what: 'The nodes are killed before a sync, restart and accept a few writes, and then lose power. This finds a recovery that treats cached data as durable',
  },
  condition: 'the power fails soon after the recovery from a kill',
  faults,
  optionalFaults: ['crash-point'],
  async run({ controls, role }) {
    await controls.faults.stop(await killBeforeSync(controls, role));
    if (!(await controls.host.checkpoint('recovery'))) return;
    await writeFreshKeys(controls);
    controls.observe('the clients worked between the kill and the power loss');
    await crashRole(controls, role, 'power-loss');
  },
});

/** No write comes between the crashes, because its sync would save the data in the cache too. */
export const killReadAndPowerLoss = defineStep({
  ...wholeRoleCrash,
  name: 'kill+read+power-loss',
  manual: {
    what: 'The nodes are killed before a sync, clients read the interrupted writes, and the power fails before any further write. It needs `--depth all`',
    page: 'docs/reference/disks.md#steps-at-points',
  },
  condition: 'interrupted writes are read between a kill and a power loss',
  faults,
  optionalFaults: ['crash-point'],
  whyNot(_role, { resolved: { sweep, workload } }) {
    if (workload.readOf === undefined) return `the workload ${workload.name} has no read for that`;
    if (sweep?.depth === 'all' || sweep?.only !== undefined) return undefined;
    return {
      cause: 'depth',
      why: 'it finds only the loss of a write that was read but never acknowledged; try --depth all',
    };
  },
  async run({ controls, role }) {
    const { environment, driver, timings } = controls;
    const interrupted = new Set<Key>();
    const note = (entry: Entry): void => {
      const { process, type, key } = entry;
      if (!isClient(process) || key === undefined || isRead(operationKindOf(entry))) return;
      if (type === 'info' && interrupted.size < keysMax) interrupted.add(key);
    };
    environment.listeners.add(note);
    const family = await killBeforeSync(controls, role);
    driver.isHeld = true;
    await controls.faults.stop(family);
    await controls
      .until('the nodes had settled', () => environment.areSettled(), timings.recoverySecondsMax())
      .finally(() => environment.listeners.delete(note));
    const keys = [...interrupted];
    const nodes = role.nodes.filter(
      (node) => role.servesClients && !environment.withoutClients.includes(node),
    );
    const operationOf = environment.workload.readOf!;
    // The first round may only find that its connections have ended.
    const round = { keys, nodes, threadsPerNode: 1, operationOf };
    await runRound(controls, round);
    const served = (await runRound(controls, round)).filter(
      ({ completion }) => completion.type === 'ok',
    );
    if (served.length === 0) controls.notReached('no interrupted write could be read');
    else controls.observe(`${counted(served.length, 'read')} came between the crashes`);
    controls.record.keys.push(...keys);
    await crashRole(controls, role, 'power-loss');
  },
});

/** Kills the role, if possible before its most frequent sync. Returns the nemesis to stop. */
async function killBeforeSync(controls: StepControls, { nodes }: RoleNodes): Promise<string> {
  const all = { target: 'all', order: nodes } as const;
  const point = await beforeMainSync(controls.environment, nodes);
  await writeFreshKeys(controls);
  if (point !== undefined) {
    const at = crashPointName(point);
    const { value } = await controls.faults.attempt('crash-point', { ...all, at, crash: 'kill' });
    if (evidenceOf(value).reachedBy !== undefined) return 'crash-point';
    await controls.faults.stop('crash-point');
  }
  await controls.faults.start('kill', all);
  return 'kill';
}
