/** The steps of a service. Some also serve a cluster whose roles call each other. */
import type { StepTable } from './description.ts';

export const serviceSteps: StepTable = {
  page: 'docs/guides/sweep.md#steps',
  steps: [
    {
      ids: ['restart:ROLE'],
      what: 'The instances of ROLE are restarted gracefully, one at a time',
      page: 'docs/reference/faults.md#a-deployment',
    },
    {
      ids: ['kill:ROLE'],
      what: 'All instances of ROLE get SIGKILL, or its leader does if they elect one',
    },
    { ids: ['pause:ROLE'], what: 'One instance of ROLE freezes for 6 s' },
    {
      ids: ['outage:ROLE'],
      what: 'ROLE refuses connections for 30 s, which outlasts the retries of most drivers. In a service, it begins while that is idle',
    },
    {
      ids: ['lost-reply:CALLER:CALLEE'],
      what: 'CALLEE executes the requests of CALLER, but some replies are lost, especially those to commits',
      page: 'docs/reference/faults.md#lost-replies',
    },
    {
      ids: ['error-reply:CALLER:CALLEE'],
      what: 'CALLER gets [errors](docs/reference/faults.md#injected-errors) from CALLEE, such as a deadlock or HTTP 503',
      page: 'docs/reference/faults.md#injected-errors',
    },
    {
      ids: ['slow:CALLER:CALLEE'],
      what: 'A round trip from CALLER to CALLEE takes about a second',
    },
    {
      ids: ['reset:CALLER:CALLEE'],
      what: 'Connections from CALLER to CALLEE break in the middle of a message',
    },
    {
      ids: ['lag:REPLICA'],
      what: 'The [replica](docs/guides/databases.md#replicas) REPLICA applies no change of its primary for 3 s',
    },
    {
      ids: ['lease:CALLER:CALLEE'],
      what: 'CALLER owns a Redis lock in CALLEE, and stalls until it expires and another request takes it. If the lock lasts over 15 s, the step runs only if you name it',
      page: 'docs/reference/faults.md#expired-leases',
    },
    {
      ids: ['duplicate'],
      what: 'Clients send [`idempotent` actions](docs/guides/actions.md#sending-an-action-twice) twice',
    },
    { ids: ['give-up'], what: 'Dependencies are slow, and clients hang up after 200 ms' },
  ],
};
