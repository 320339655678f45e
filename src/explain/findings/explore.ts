/** The findings of `dsp explore`, and its reasons for leaving a request untested. */
import type { FindingGroup } from './description.ts';

export const raceFindings: FindingGroup = {
  source: 'a race in dsp explore',
  effect: 'graded',
  next: 'Read the interleaving below the finding. A row lock, a single `UPDATE` or a unique constraint usually closes such a race.',
  page: 'docs/guides/explore.md#results',
  types: {
    'lost-update': {
      what: "Two requests succeeded, but one's update of a value was lost",
      whyWarning: 'Work is still on record that may correct it.',
    },
    'lost-write': {
      what: 'An acknowledged change is missing after a race, as if its request had been refused',
      whyWarning:
        'The lost edit was to a row that the other request deleted, or work is still on record that may supply it.',
    },
    'reverted-update': {
      what: 'One request wrote back the old value of a column that the other had changed',
      whyWarning: 'Work is still on record that may correct it.',
    },
    'wrong-value': {
      what: 'A value is one that neither serial order gives, or a total disagrees with its rows',
      whyWarning: 'Work is still on record that may correct it.',
    },
    'both-accepted': {
      what: 'Both requests succeeded, although in a serial run the second is refused',
      whyWarning:
        'Nothing was granted twice: the rows are those of one success, or the second is marked as an exception.',
    },
    'write-skew': 'Both requests changed rows, although in a serial run the second has no effect',
    'destroyed-rows': 'The race deleted rows that both serial orders keep',
    'duplicate-rows': {
      what: 'Both requests added rows, where a serial run leaves fewer',
      whyWarning:
        'Two sets were merged without a repeated row, or `effects` allows the repetition.',
    },
    'leftover-rows': {
      what: 'The race left rows that neither serial order leaves',
      whyWarning: 'Work is still on record that may correct it.',
    },
    'duplicate-value':
      'Two new rows got the same value, such as a number, which differs in a serial run',
    'stale-callback': {
      what: 'Of two callbacks, the older event won because it arrived last',
      next: "Compare the events' versions or times before you apply one.",
      whyWarning: 'Work is still on record that may correct it.',
    },
    'broken-afterwards': 'The race left rows that make each later request of some kind fail',
    'not-serializable': {
      what: 'The rows end as in neither serial order, but dsp cannot tell whether that is harmful',
      whyWarning: 'Only the values of new rows differ, as in a log of two overlapping changes.',
    },
    'loser-left-changes': {
      what: 'A request failed in the race, but left changes',
      whyWarning:
        'The request never makes those changes undisturbed, so they may be its record of the conflict.',
    },
    'wrong-read': {
      what: 'A request returned what no serial run gives',
      whyWarning: 'A read that overlaps a change may see half of it, and the next read is right.',
    },
    'race-error': {
      what: 'A request gets a server error only in the race',
      effect: 'warning',
      next: 'Catch the conflict, and retry or refuse the request.',
      whyWarning: 'The client is told of the failure, and the data is intact.',
    },
  },
};

export const failureFindings: FindingGroup = {
  source: 'a trial in dsp explore',
  effect: 'graded',
  next: 'Read the statements below the finding. If the difference is by design, declare that in `effects`.',
  page: 'docs/guides/explore.md#results',
  types: {
    'broken-check': {
      what: "One of the workload's `invariants` or `once` checks fails after the trial",
      whyWarning: 'Work is still on record that may correct it.',
    },
    assertion: 'An assertion in an action fails in the trial',
    'applied-twice':
      'A request took effect twice, usually because the service repeated a statement whose reply was lost',
    'acknowledged-but-partial': {
      what: 'A request succeeded without some of its changes, or with different ones',
      whyWarning:
        'The service has recorded the failure, work is still on record, or only a timestamp is missing.',
    },
    'stale-read': {
      what: 'A read returns an earlier state, although the rows are right',
      whyWarning:
        'The cache entry expires by itself, or no client was told that the change had succeeded.',
    },
    'repeated-call': {
      what: 'A call to another service was made more often than in an undisturbed run',
      next: 'Send an idempotency key with the call, or declare in `effects` that it may be repeated.',
      whyWarning:
        'The responses show that the receiver recognised the repetition, or it is a mail, which no sender can deliver exactly once.',
    },
    'undone-call': {
      what: 'The service deleted an object that it had stored elsewhere, but kept the rows that refer to it',
      whyWarning: 'Work is still on record that may correct it.',
    },
    'unrecorded-call': {
      what: 'Another service accepted a call without an idempotency key, but the request stored nothing',
      whyWarning:
        'The restarted service made another call to that role, which may have undone the first.',
    },
    'lost-work': {
      what: 'The background work of a request never happens after the failure',
      whyWarning:
        "The client's retry completes it, only a timestamp is missing, or the request was a read.",
    },
    'stuck-work': {
      what: 'The background work of a request stays in an intermediate state',
      whyWarning: 'Only a timestamp is missing, or the request was a read.',
    },
    'unfinished-work': {
      what: 'The background work of a request had not reached its usual state when the trial ended',
      whyWarning: 'The work is still on record, so it is late and not lost.',
    },
    'job-differs': {
      what: 'A request succeeded, and its job ends differently than usual',
      effect: 'warning',
      whyWarning: "Only the job's own row differs, as in its count of attempts.",
    },
    partial: {
      what: 'A request got an error and left part of its change, and a retry does not complete it',
      whyWarning:
        'The service has recorded the failure, a timer reads the rows, or they only record an attempt.',
    },
    'refused-but-applied': {
      what: 'A request was refused, but took effect',
      next: 'Make the request safe to repeat, because its client will.',
      whyWarning:
        'A second request gets the same status, so it may mean that the work is done already.',
    },
    'incidental-change': {
      what: 'The trial differs only in bookkeeping, such as sessions or `updated_at`',
      effect: 'warning',
      next: 'Add the line for `explore.ignore` that the finding prints.',
      whyWarning: 'Frameworks write this data by themselves, and no client was promised it.',
    },
    crash: {
      what: 'A process of the service exited. Outside any trial, it is reported as `unexpected-exit`',
      next: "Read the service's log in `dsp open`.",
      whyWarning: "The role's `restart` policy declares that such an exit is acceptable.",
    },
    'open-transaction': {
      what: 'A request left a transaction open',
      effect: 'liveness',
      next: 'Roll back before the connection returns to its pool.',
    },
    hang: {
      what: 'A request got no response in the trial',
      next: 'Look for a missing timeout, or an error path that sends no response.',
    },
    'not-restarted': {
      what: 'The service did not come back when dsp restarted it',
      effect: 'liveness',
      next: 'Read its log in `dsp open`.',
    },
    'no-recovery': {
      what: 'After the trial, the request never worked again',
      next: 'Look for a broken connection that stays in its pool, or a lock that is not released.',
    },
  },
};

export const untestedFindings: FindingGroup = {
  source: 'the coverage of dsp explore',
  effect: 'unknown',
  next: 'Look for caches and timers that make the same request behave differently.',
  page: 'docs/guides/explore.md#what-was-tested',
  types: {
    unstable: {
      what: 'Two undisturbed runs of a request end differently',
      next: 'Add the column to `explore.ignore`, or turn off caches inside the service.',
    },
    'not-fired': 'The service did not send the statement that dsp meant to fail or hold',
    'not-repeated': 'A violation did not repeat on restarted instances',
    unreached: 'An action no longer gets as far as the request under test',
    'never-succeeds': {
      what: 'A request fails even undisturbed',
      next: 'Create the data that it needs in `prepare`, or raise your rate limits.',
    },
    unsettled: {
      what: 'The work that follows a response did not settle',
      whyWarning: 'The work is still on record, so it is late and not lost.',
      next: 'Check `explore.settled`, or raise `--operation-timeout-ms`.',
    },
    'background-work': {
      what: 'The work that follows a response never ends',
      next: 'Say when it is done, with `explore.settled`.',
    },
    'unread-link': {
      what: 'dsp cannot decode a connection that the request uses',
      next: 'Turn off its TLS or compression.',
      page: 'docs/reference/wire.md#what-is-not-read',
    },
    'unseen-statements': {
      what: 'A request changes rows, but dsp saw no statement that it could hold or fail',
      next: 'Make the service connect through the address that dsp gives it.',
    },
    'not-compared': {
      what: 'A request changes only Redis, or data that also changes while the service is idle',
      next: 'Add an action that reads its effect, or stop the job that changes the data.',
    },
    'unused-databases': {
      what: 'The service uses no database that dsp started',
      next: 'Make it connect through the address that dsp gives it.',
    },
    'not-restored': {
      what: 'dsp cannot track and restore the data of a database',
      next: "Give its role an `adminUrl` with a superuser's name and password.",
    },
    'schema-changed': {
      what: 'The schema changed during the exploration',
      next: 'Finish migrations beforehand, in a job or in `setUp`.',
    },
    'workload-failed': {
      what: 'An action or hook of the workload threw',
      next: 'Fix the error that the finding quotes.',
    },
    'not-replayed': {
      what: 'The recorded traffic could not be sent to its end',
      next: 'Fix the failure that the finding quotes, or record the traffic again.',
      page: 'docs/guides/traffic.md',
    },
    'out-of-time': {
      what: 'The time limit ended the exploration',
      next: 'Raise `--time-limit`, or use `--depth first`.',
    },
    'not-begun': {
      what: "The time limit came before a request's turn",
      next: 'Raise `--time-limit`, or use `--depth first`.',
    },
    'trials-left': {
      what: 'Some planned trials did not run',
      next: 'Fix the causes that other findings give, or raise `--time-limit`.',
    },
    interrupted: {
      what: 'The exploration was interrupted',
      next: 'Run it again.',
    },
    'no-end': {
      what: 'The history lacks the end of the exploration',
      next: 'Run it again.',
    },
    'damaged-mark': {
      what: 'The record of the exploration is damaged',
      next: 'Run it again.',
    },
    'check-left-out': {
      what: 'A check was left out, because it fails without any request or depends on state that is not restored',
      effect: 'warning',
      next: 'Make it hold after `setUp`, and read only the databases.',
      whyWarning: 'It is a gap in the test, and shows no harm.',
    },
    'read-left-out': {
      what: 'A read was not compared, because it depends on state that is not restored',
      effect: 'note',
      next: 'Turn off caches inside the service.',
    },
    'values-left-out': {
      what: 'Some columns were not compared, because they vary between serial runs',
      effect: 'note',
      next: 'If their values matter, check them in an invariant.',
    },
    'tables-left-out': {
      what: 'Some tables were not compared, because they change while the service is idle',
      effect: 'note',
      next: 'Stop the job that changes them, if they matter.',
    },
  },
};
