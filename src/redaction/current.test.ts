import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../core/host/scratch-folder.ts';
import { addEnvironment } from './current.ts';
import { Redactor } from './redactor.ts';

test.each(['utf8', 'utf16le'] as const)(
  'redacts a secret of a .env that Windows saved in %s',
  (encoding) => {
    using folder = scratchFolder();
    const secret = 'k7Qw2zLp9Xv4Rt';
    writeFileSync(join(folder.path, '.env'), `\uFEFFDB_PASSWORD=${secret}\r\n`, encoding);
    const redactor = new Redactor();
    expect(redactor.text(`got ${secret}`)).toContain(secret);
    addEnvironment([folder.path], redactor);
    expect(redactor.text(`got ${secret}`)).not.toContain(secret);
  },
);
