/**
 * `node scripts/record-json-fields.ts GROUP FOLDER…` adds the JSON fields of a released version's
 * runs to those that `test/e2e/released-fields.test.ts` requires. It never removes one.
 */
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import {
  jsonFieldsIn,
  releasedFieldsFolder,
  releasedFieldsOf,
} from '../test/support/json-fields.ts';

const notRequired: readonly RegExp[] = [
  // Written only if the host stalls, which a test cannot arrange reliably.
  /\(phase host-late\)/,
  // Filled only after a retry has failed. The list itself is always there.
  /\.references\.later\[\]/,
  // It was wrong advice for a violation: the suggested line hides the bug.
  /\(lost-update\)\.details\.ignoreLine/,
];

const [group, ...folders] = process.argv.slice(2);
if (group === undefined || folders.length === 0)
  throw new Error('usage: node scripts/record-json-fields.ts GROUP FOLDER…');

// A field is listed once, so that the slow groups need only runs for what is special to them.
const groups = readdirSync(releasedFieldsFolder).map((file) => basename(file, '.txt'));
const listed = new Set(groups.flatMap(releasedFieldsOf));
const required = [...jsonFieldsIn(folders)].filter(
  (field) => !notRequired.some((pattern) => pattern.test(field)),
);
const added = new Set(required).difference(listed);

const path = join(releasedFieldsFolder, `${group}.txt`);
const earlier = existsSync(path) ? releasedFieldsOf(group) : [];
if (added.size > 0) writeFileSync(path, `${[...earlier, ...added].toSorted().join('\n')}\n`);
process.stdout.write(`${group}: ${added.size} fields added\n`);
