// One of several workers sends the reminders. They elect it with the npm package etcd3.
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Etcd3 } from 'etcd3';

const leaseSeconds = 5;
const client = new Etcd3({
  hosts: 'http://etcd:2379',
  defaultCallOptions: ({ isStream }) => (isStream ? {} : { deadline: Date.now() + 1000 }),
});
const election = client.election('reminders', leaseSeconds);

/** The package reports a lost lease only after twice its time, when another worker has long led. */
async function stillLeads(candidate) {
  if (process.env.CONFIRM !== 'on') return true;
  return (await election.leader().catch(() => undefined)) === candidate;
}

async function campaignOnce() {
  const candidate = randomUUID();
  const campaign = election.campaign(candidate);
  const lost = new AbortController();
  campaign.on('error', () => lost.abort());
  const isElected = await campaign.wait().then(Boolean, () => false);
  if (isElected) {
    console.log('elected');
    for (; !lost.signal.aborted; await sleep(500))
      if (await stillLeads(candidate)) console.log('sending reminders');
    console.log('no longer the leader');
  }
  await campaign.resign().catch(() => {});
}

createServer((_request, response) => response.end('{}')).listen(8080, process.env.HOST);
for (; ; await sleep(500)) await campaignOnce();
