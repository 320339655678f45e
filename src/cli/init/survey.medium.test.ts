import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folderWith } from './folder.fixture.ts';
import { init } from './init.ts';
import { surveyProject } from './survey.ts';

function saved(file: string, content: string | Buffer): string {
  const { folder, holder } = folderWith({});
  onTestFinished(() => rmSync(holder, { recursive: true }));
  writeFileSync(join(folder, file), content);
  return folder;
}

const compose = 'services:\n  kv:\n    image: acme/kv\n    expose: [7000]\n';
const manifest = '{\n  "scripts": {\n    "start": "kv --peer http://a --port 7000"\n  }\n}\n';

test.each<[string, (text: string) => string | Buffer]>([
  ['CRLF', (text) => text.replaceAll('\n', '\r\n')],
  ['a BOM', (text) => `\uFEFF${text}`],
  ['UTF-16', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['tabs', (text) => text.replaceAll('  ', '\t')],
  ['comments', (text) => (text === compose ? `# ours\n${text}` : `// "ours\n${text}/* end */`)],
  ['trailing commas', (text) => text.replace(/7000"?/, '$&,')],
  ['capitals', (text) => text.replaceAll(/services|expose|start/g, (key) => key.toUpperCase())],
])('files saved with %s say the same', (_, change) => {
  for (const [file, text] of Object.entries({ 'compose.yml': compose, 'package.json': manifest })) {
    const surveyed = surveyProject(saved(file, change(text)), []);
    expect(surveyed.parseErrors).toEqual([]);
    expect(surveyed.compose?.roles[0]?.port ?? surveyed.findings.ports?.value[0]).toBe(7000);
    // The two trees differ in their temporary folders.
    expect(surveyed).toEqual({ ...surveyProject(saved(file, text), []), tree: surveyed.tree });
  }
});

test.each([
  ['compose.yml', `${compose}   ports: [\n`, /line 5/],
  ['compose.yml', 'services:\n  kv: *none\n', /alias/],
  ['package.json', '{"name": ', /JSON/],
])('a broken %s is named with its mistake', (file, text, reason) => {
  const { rows } = init(saved(file, text), undefined, [], new URL('../../../', import.meta.url));
  expect(rows[0]).toEqual(['broken', `${file}, left out`, expect.stringMatching(reason)]);
});
