/** The flags of `dsp campaign --queue`, `dsp test --queue` and `dsp worker`. */
import { Flags } from '@oclif/core';

const flag = (helpValue: string, summary: string) =>
  Flags.string({ helpValue, summary, helpGroup: 'QUEUE' });

const serverFlags = {
  queue: flag(
    'redis://HOST:6379',
    'the Redis or Valkey that hands runs to workers; rediss:// for TLS; the password may be in DSP_QUEUE_PASSWORD [DSP_QUEUE]',
  ),
  'queue-ca': flag('ca.pem', "the certificate of the private CA that signed the server's"),
  'queue-cert': flag('client.pem', 'the certificate of this client, if the server requires one'),
  'queue-key': flag('client.key', 'the key of that certificate'),
};

export const coordinatorFlags = {
  ...serverFlags,
  'idle-seconds': flag('600', 'give up after this long without a worker or the server [600]'),
  'lost-seconds': flag('30', 'give the runs of a worker that is silent this long to others [30]'),
};

export const workerFlags = {
  ...serverFlags,
  'idle-seconds': flag('120', 'end after this long without a campaign or the server [never]'),
};
