import { mkdtempSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { clusterSpec, type SpecChanges } from '../../test/support/cluster-spec.ts';
import { nodeIds, type NodeId } from '../core/model/ids.ts';
import { directHealthChecks, type HealthChecks } from './health.ts';
import { launchedNodes, nodeFolder, type NodeDisks } from './nodes.ts';
import { openStage, type Stage, type StagedNode } from './nodes.fixture.ts';

const [n1, n2, n3] = nodeIds(3) as [NodeId, NodeId, NodeId];
const never = new AbortController().signal;

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-test-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const nodesOn = (
  { launch, system }: Stage,
  changes: SpecChanges = {},
  others: Partial<HealthChecks & NodeDisks> = {},
) => {
  const spec = clusterSpec({ system, runFolder: folder, ...changes });
  return launchedNodes(
    spec,
    launch,
    { ...directHealthChecks(spec), ...others },
    {
      emptyDisk: async () => true,
      ...others,
    },
  );
};

const noSpace = 'cannot append: No space left on device';

function exitWith(staged: StagedNode, how: string, line: string): void {
  mkdirSync(nodeFolder(folder, staged.node), { recursive: true });
  writeFileSync(join(nodeFolder(folder, staged.node), 'stderr.log'), `${line}\n`, { flag: 'a' });
  staged.end(how);
}

/** Lets all pending promises settle. */
const turnOfEvents = () => new Promise((resolve) => setImmediate(resolve));

/** Blocks launches of the given nodes, or of all, until it is opened. */
function closedDoor(...waiting: readonly NodeId[]) {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  return {
    cue: async (node: NodeId) => (waiting.includes(node) ? promise : true),
    open: () => resolve(true),
  };
}

describe('starting all nodes', () => {
  test('resolves when every node responds, and not before', async () => {
    const stage = openStage(async (node) => node !== n2);
    await using nodes = nodesOn(stage);
    let ready = false;
    const starting = nodes.startAll(never).then(() => (ready = true));
    await vi.waitUntil(() => stage.launched.length === 3);
    await turnOfEvents();
    expect(ready).toBe(false);
    stage.launched.find(({ node }) => node === n2)!.responds = true;
    await starting;
    expect(await Promise.all(nodes.ids.map((node) => nodes.state(node)))).toEqual(
      Array(3).fill('running'),
    );
  });

  test('fails with the error line of a node that dies, and disposal kills the others', async () => {
    const stage = openStage(async (node) => node !== n2);
    mkdirSync(nodeFolder(folder, n2), { recursive: true });
    {
      await using nodes = nodesOn(stage);
      const starting = nodes.startAll(never);
      await vi.waitUntil(() => stage.launched.length === 3);
      // After most other errors, a member is started again.
      writeFileSync(join(nodeFolder(folder, n2), 'stderr.log'), 'already in use\n');
      stage.launched.find(({ node }) => node === n2)!.end('exit code 3');
      await expect(starting).rejects.toMatchObject({
        code: 'environment',
        message: 'node n2 exited during startup: exit code 3, after logging "already in use"',
      });
      expect(stage.alive()).toEqual([n1, n3]);
    }
    expect(stage.alive()).toEqual([]);
  });

  test('does not wait for a response from a server that has exited', async () => {
    const stage = openStage();
    const status = () => new Promise<never>(() => {});
    await using nodes = nodesOn(stage, {}, { status });
    const starting = nodes.startAll(never);
    await vi.waitUntil(() => stage.launched.length === 3);
    stage.launched[0]!.end('SIGSEGV');
    await expect(starting).rejects.toThrow(/exited during startup: SIGSEGV/);
  });

  test('checks `canBeSetUp` before the set-up, and the status afterwards', async () => {
    const stage = openStage(async () => false);
    await using nodes = nodesOn(stage, {}, { canBeSetUp: async () => 'yes' });
    await nodes.startAll(never);
    expect(await nodes.status(n1)).toBeUndefined();
    stage.launched.find(({ node }) => node === n1)!.responds = true;
    expect(await nodes.status(n1)).toMatchObject({ node: n1 });
  });

  test('fails when a node cannot be launched, and disposal kills those that could', async () => {
    const stage = openStage(async (node) => {
      if (node === n3) throw new Error('no image');
      return true;
    });
    {
      await using nodes = nodesOn(stage);
      await expect(nodes.startAll(never)).rejects.toThrow('no image');
      expect(stage.alive()).toEqual([n1, n2]);
    }
    expect(stage.alive()).toEqual([]);
  });

  test('fails when a node does not respond in time', async () => {
    await using nodes = nodesOn(
      openStage(async () => false),
      { readyTimeoutMs: 1 },
    );
    await expect(nodes.startAll(never)).rejects.toMatchObject({
      code: 'environment',
      message: expect.stringMatching(
        /^node n\d did not respond within 1 ms of its start: no response$/,
      ) as string,
    });
  });

  test('ends with the reason of its signal', async () => {
    await using nodes = nodesOn(openStage(async () => false));
    const reason = new Error('enough');
    await expect(nodes.startAll(AbortSignal.abort(reason))).rejects.toBe(reason);
  });
});

describe('disposal', () => {
  test('kills a node whose launch was under way', async () => {
    const door = closedDoor(n2);
    const stage = openStage(door.cue);
    const nodes = nodesOn(stage);
    const starting = nodes.startAll(never);
    await turnOfEvents();
    const disposing = nodes[Symbol.asyncDispose]();
    door.open();
    await Promise.all([disposing, starting.catch(() => {})]);
    expect(stage.launched.map(({ node }) => node).toSorted()).toEqual([n1, n2, n3]);
    expect(stage.alive()).toEqual([]);
  });

  test('prevents later launches', async () => {
    const stage = openStage();
    const nodes = nodesOn(stage);
    await nodes.startAll(never);
    await nodes[Symbol.asyncDispose]();
    await expect(nodes.restart(n1)).rejects.toMatchObject({ code: 'harness' });
    await expect(nodes.startAll(never)).rejects.toMatchObject({ code: 'harness' });
    expect(stage.launched).toHaveLength(3);
  });

  test('kills all other nodes before it reports one that could not be killed', async () => {
    const stage = openStage();
    const nodes = nodesOn(stage);
    await nodes.startAll(never);
    stage.launched[0]!.kill = () => Promise.reject(new Error('not permitted'));
    await expect(nodes[Symbol.asyncDispose]()).rejects.toThrow('not permitted');
    expect(stage.alive()).toEqual([stage.launched[0]!.node]);
  });
});

describe('the exit of a node', () => {
  test('is reported with its status if it is unexpected', async () => {
    const stage = openStage();
    await using nodes = nodesOn(stage);
    const reported: unknown[] = [];
    await nodes.startAll(never);
    nodes.onUnexpectedExit((node, how) => reported.push([node, how]));
    stage.launched.find(({ node }) => node === n2)!.end('exit code 3');
    await turnOfEvents();
    expect(reported).toEqual([[n2, 'exit code 3']]);
    expect(await nodes.state(n2)).toBe('dead');
    expect(await nodes.status(n2)).toBeUndefined();
  });

  test('is also reported to a listener that is added later', async () => {
    const stage = openStage();
    await using nodes = nodesOn(stage);
    const reported: unknown[] = [];
    await nodes.startAll(never);
    stage.launched.find(({ node }) => node === n2)!.end('SIGSEGV');
    await turnOfEvents();
    nodes.onUnexpectedExit((node, how) => reported.push([node, how]));
    expect(reported).toEqual([[n2, 'SIGSEGV']]);
  });

  test('is not reported after a kill, a restart or disposal', async () => {
    const stage = openStage();
    const reported: unknown[] = [];
    {
      await using nodes = nodesOn(stage);
      await nodes.startAll(never);
      nodes.onUnexpectedExit((node, how) => reported.push([node, how]));
      await nodes.kill(n1);
      await nodes.restart(n2);
    }
    await turnOfEvents();
    expect(stage.alive()).toEqual([]);
    expect(reported).toEqual([]);
  });

  test('is not reported if its disk caused it, and its restart resolves when it exits again', async () => {
    const stage = openStage();
    await using nodes = nodesOn(
      stage,
      {},
      { diskCauses: (node) => (node === n1 ? ['damage'] : []) },
    );
    const reported: NodeId[] = [];
    await nodes.startAll(never);
    nodes.onUnexpectedExit((node) => reported.push(node));
    for (const each of stage.launched) each.end('exit code 65');
    await turnOfEvents();
    expect(reported.toSorted()).toEqual([n2, n3]);
    const restarting = nodes.restart(n1);
    await vi.waitUntil(() => stage.launched.length === 4);
    stage.launched.at(-1)!.end('exit code 65');
    await restarting;
    expect(await nodes.state(n1)).toBe('dead');
  });

  test('is not reported if its disk was full at its start', async () => {
    let door = closedDoor();
    const stage = openStage((node) => door.cue(node));
    await using nodes = nodesOn(stage);
    await nodes.startAll(never);
    const reported: NodeId[] = [];
    nodes.onUnexpectedExit((node) => reported.push(node));
    door = closedDoor(n1, n2);
    const restarting = [n1, n2].map((node) => nodes.restart(node).catch(() => {}));
    await turnOfEvents();
    nodes.onDiskFreed(n1);
    door.open();
    await vi.waitUntil(() => stage.launched.length === 5);
    for (const each of stage.launched.slice(3)) exitWith(each, 'exit code 1', noSpace);
    await Promise.all(restarting);
    expect(reported).toEqual([n2]);
  });

  test('is reported despite a full disk unless it names the disk and is no memory fault', async () => {
    const stage = openStage();
    await using nodes = nodesOn(stage, {}, { diskCauses: () => ['full-disk'] });
    const reported: NodeId[] = [];
    await nodes.startAll(never);
    nodes.onUnexpectedExit((node) => reported.push(node));
    exitWith(stage.launched[0]!, 'exit code 1', noSpace);
    exitWith(stage.launched[1]!, 'SIGSEGV', noSpace);
    exitWith(stage.launched[2]!, 'exit code 1', 'lost the lease');
    await turnOfEvents();
    expect(reported).toEqual([n2, n3]);
  });

  test('needs no words about the disk if the node refuses to start on a full one', async () => {
    let responds = true;
    const stage = openStage(async () => responds);
    await using nodes = nodesOn(stage, {}, { diskCauses: () => ['full-disk'] });
    const reported: NodeId[] = [];
    await nodes.startAll(never);
    nodes.onUnexpectedExit((node) => reported.push(node));
    responds = false;
    const restarting = [n1, n2].map((node) => nodes.restart(node));
    await vi.waitUntil(() => stage.launched.length === 5);
    exitWith(stage.launched[3]!, 'exit code 1', 'the log cannot be repaired');
    exitWith(stage.launched[4]!, 'SIGSEGV', '');
    await Promise.all(restarting);
    expect(reported).toEqual([n2]);
  });

  test('is reported after the next start, even if it names a full disk', async () => {
    const stage = openStage();
    await using nodes = nodesOn(stage);
    const reported: NodeId[] = [];
    await nodes.startAll(never);
    nodes.onUnexpectedExit((node) => reported.push(node));
    nodes.onDiskFreed(n1);
    await nodes.restart(n1);
    exitWith(stage.launched.at(-1)!, 'exit code 1', noSpace);
    await turnOfEvents();
    expect(reported).toEqual([n1]);
  });

  test('is not held back if it is a segmentation fault of a removed member', async () => {
    const stage = openStage();
    await using nodes = nodesOn(stage);
    const reported: NodeId[] = [];
    await nodes.startAll(never);
    nodes.onUnexpectedExit((node) => reported.push(node));
    const releases = [n1, n2].map((node) => nodes.holdExits!(node, 'removal'));
    stage.launched[0]!.end('exit code 0');
    stage.launched[1]!.end('SIGSEGV');
    await turnOfEvents();
    for (const release of releases) release(true);
    expect(reported).toEqual([n2]);
  });
});

test('a node is not restarted until all work that needs it dead has finished', async () => {
  const stage = openStage();
  await using nodes = nodesOn(stage);
  await nodes.startAll(never);
  const door = closedDoor(n1);
  const acting = nodes.whileDead(n1, () => door.cue(n1));
  const restarting = nodes.restart(n1);
  await turnOfEvents();
  expect(stage.alive().toSorted()).toEqual([n2, n3]);
  door.open();
  await Promise.all([acting, restarting]);
  expect(stage.alive().toSorted()).toEqual([n1, n2, n3]);
});

describe('a restart', () => {
  test('resolves when the new node responds, and not before', async () => {
    let responds = true;
    const stage = openStage(async () => responds);
    await using nodes = nodesOn(stage);
    await nodes.startAll(never);
    responds = false;
    let ready = false;
    const restarting = nodes.restart(n1).then(() => (ready = true));
    await vi.waitUntil(() => stage.launched.length === 4);
    await turnOfEvents();
    expect(ready).toBe(false);
    expect(stage.alive().filter((node) => node === n1)).toHaveLength(1);
    stage.launched[3]!.responds = true;
    await restarting;
    expect(await nodes.status(n1)).toMatchObject({ node: n1, generation: 3 });
  });

  test('does not wait for a node that was paused in the meantime', async () => {
    let responds = true;
    const stage = openStage(async () => responds);
    await using nodes = nodesOn(stage);
    await nodes.startAll(never);
    responds = false;
    const restarting = nodes.restart(n1);
    await vi.waitUntil(() => stage.launched.length === 4);
    await nodes.pause(n1);
    await restarting;
    expect(await nodes.state(n1)).toBe('paused');
  });

  test('that is requested twice at once is one start, for which both callers wait', async () => {
    const stage = openStage();
    await using nodes = nodesOn(stage);
    await nodes.startAll(never);
    await nodes.kill(n1);
    await Promise.all([nodes.restart(n1), nodes.restart(n1)]);
    expect(stage.launched).toHaveLength(4);
    expect(stage.alive().toSorted()).toEqual([n1, n2, n3]);
  });

  test('that is requested after a kill is separate from one before the kill', async () => {
    const stage = openStage();
    await using nodes = nodesOn(stage);
    await nodes.startAll(never);
    await nodes.kill(n1);
    await Promise.allSettled([nodes.restart(n1), nodes.kill(n1), nodes.restart(n1)]);
    expect(stage.launched).toHaveLength(5);
    expect(await nodes.state(n1)).toBe('running');
  });

  test('of a node that runs already is a new start', async () => {
    const stage = openStage();
    await using nodes = nodesOn(stage);
    await nodes.startAll(never);
    await nodes.restart(n1);
    await nodes.restart(n1);
    expect(stage.launched).toHaveLength(5);
    expect(stage.alive().toSorted()).toEqual([n1, n2, n3]);
  });

  test('is undone by a kill that comes while the node is being launched', async () => {
    let door = closedDoor();
    const stage = openStage((node) => door.cue(node));
    await using nodes = nodesOn(stage);
    await nodes.startAll(never);
    door = closedDoor(n1);
    const restarting = nodes.restart(n1).catch(() => {});
    await turnOfEvents();
    const killing = nodes.kill(n1);
    door.open();
    await Promise.all([killing, restarting]);
    expect(stage.launched).toHaveLength(4);
    expect(await nodes.state(n1)).toBe('dead');
  });
});

test('a pause lasts until the node is resumed; the node does not respond meanwhile', async () => {
  await using nodes = nodesOn(openStage());
  await nodes.startAll(never);
  await nodes.pause(n1);
  expect([await nodes.state(n1), await nodes.status(n1)]).toEqual(['paused', undefined]);
  await nodes.resume(n1);
  expect([await nodes.state(n1), (await nodes.status(n1))?.node]).toEqual(['running', n1]);
});

test('a node that is paused during its restart has started up only when it responds', async () => {
  let responds = true;
  const stage = openStage(async () => responds);
  const restarted: NodeId[] = [];
  await using nodes = nodesOn(stage, {}, { onRestarted: (node) => void restarted.push(node) });
  await nodes.startAll(never);
  responds = false;
  const restarting = nodes.restart(n1);
  await nodes.pause(n1);
  await restarting;
  expect(restarted).toEqual([]);
  await nodes.resume(n1);
  stage.launched.at(-1)!.responds = true;
  await Promise.all([nodes.status(n1), nodes.status(n1)]);
  expect(restarted).toEqual([n1]);
});
