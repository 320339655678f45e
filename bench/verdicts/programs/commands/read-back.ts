/** An ordinary test, which fails whenever the node is down. It asserts without an SDK. */
import { appendFileSync } from 'node:fs';
import { add, countLost } from './calls.ts';

await add();
const message = 'acknowledged elements are listed';
const condition = (await countLost()) === 0;
const assertion = { hit: true, must_hit: true, assert_type: 'always', display_type: 'Always' };
appendFileSync(
  `${process.env['ANTITHESIS_OUTPUT_DIR']}/sdk.jsonl`,
  `${JSON.stringify({ antithesis_assert: { ...assertion, id: message, message, condition } })}\n`,
);
