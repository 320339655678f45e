import { describe, expect, test } from 'vitest';
import { mappedEvents } from './mapped.fixture.ts';
import { zookeeper } from './zookeeper.ts';

const versions = [
  {
    version: '3.5',
    election: 'New election. My id =  1, proposed zxid=0x300000007',
    proposal: (sender: number, leader: number, epoch: string) =>
      `Notification: 2 (message format version), ${leader} (n.leader), 0x300000007 (n.zxid), 0x63 (n.round), LOOKING (n.state), ${sender} (n.sid), 0x${epoch} (n.peerEPoch), LOOKING (my state)0 (n.config version)`,
    supporters: '[ [1, 3],[1, 3] ]',
  },
  {
    version: '3.9',
    election: 'New election. My id = 1, proposed zxid=0x300000007',
    proposal: (sender: number, leader: number, epoch: string) =>
      `Notification: my state:LOOKING; n.sid:${sender}, n.state:LOOKING, n.leader:${leader}, n.round:0x63, n.peerEpoch:0x${epoch}, n.zxid:0x300000007, message format version:0x2, n.config version:0x0`,
    supporters: '[[1, 3]]',
  },
];

const eventsOf = (...lines: string[]): string[] =>
  mappedEvents(zookeeper, lines).filter((report) => report !== '1 is n1');

describe.each(versions)('ZooKeeper $version', ({ election, proposal, supporters }) => {
  test('a server leads an epoch only once a quorum has acknowledged it', () => {
    const quorum = `Have quorum of supporters, sids: ${supporters}; starting up and setting last processed zxid: 0x1a00000000`;
    expect(mappedEvents(zookeeper, [election, 'LEADING'])).toEqual(['1 is n1']);
    expect(eventsOf(election, 'LEADING', quorum, election)).toEqual([
      'generation-entered 26',
      'vote-received 26 1',
      'vote-received 26 3',
      'leader-elected 26',
      'leader-stepped-down 26 began a new election',
    ]);
  });

  test('only its own proposal shows its epoch, and not the one that it started with', () => {
    const start = [election, proposal(1, 1, '3'), election, proposal(1, 1, '3')];
    expect(eventsOf(...start, proposal(1, 2, 'a'), proposal(2, 1, 'a'))).toEqual([]);
    expect(eventsOf(...start, proposal(1, 1, '8000000000000000'))).toEqual([]);
    expect(eventsOf(...start, proposal(1, 1, 'a'))).toEqual(['generation-entered 10']);
  });

  test('a late notification does not take the epoch back, but a stored epoch does', () => {
    const joined = [election, 'Set the current epoch to 5'];
    expect(eventsOf(...joined, proposal(1, 1, '3'))).toEqual(['generation-entered 5']);
    expect(eventsOf(...joined, 'Set the current epoch to 4')).toContain('generation-entered 4');
  });
});
