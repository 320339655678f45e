/**
 * The relay as a program. Reads calls from standard input, one JSON line each, and writes their
 * answers in the same order; ends with its input.
 */
import { createInterface } from 'node:readline';
import { messageOf } from '../../core/errors.ts';
import { createRelay, type RelayCall } from './relay.ts';

const relay = createRelay();
for await (const line of createInterface(process.stdin)) {
  const answer = await relay.call(JSON.parse(line) as RelayCall).then(
    (result) => ({ result }),
    (error: unknown) => ({ error: messageOf(error) }),
  );
  process.stdout.write(`${JSON.stringify(answer)}\n`);
}
process.exit();
