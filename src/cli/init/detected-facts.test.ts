import { describe, expect, test } from 'vitest';
import { dockerfileFindings } from './dockerfile.ts';
import { packageFindings } from './package-json.ts';
import { sourceFindings } from './source-file.ts';

describe('package.json', () => {
  const found = (manifest: object) =>
    packageFindings(JSON.stringify(manifest), (file) => file === 'lib/server.js');

  test('gives the name, the command and its port', () => {
    expect(found({ name: 'kv', scripts: { start: 'node server.js --port 9000' } })).toEqual({
      name: { value: 'kv', from: 'package.json' },
      command: {
        value: ['node', 'server.js', '--port', '9000'],
        from: 'package.json (start)',
      },
      ports: { value: [9000], from: 'package.json (start)' },
    });
  });

  test.each([
    'PORT=80 node server.js',
    'node server.js "$HOME"',
    'tsc && node server.js',
    'node server.js > log',
  ])('a script that only a shell understands is left to npm: %s', (start) => {
    expect(found({ scripts: { start } }).command?.value).toEqual([
      'npm',
      'run',
      '--silent',
      'start',
    ]);
  });

  test('falls back to the main file without a start script', () => {
    expect(found({ main: 'lib/server.js' }).command).toEqual({
      value: ['node', 'lib/server.js'],
      from: 'package.json (main)',
    });
    expect(found({ main: 'index.js' })).toEqual({});
  });

  test('falls back to a common entry file name without either', () => {
    const exists = (file: string): boolean => ['index.ts', 'server.mjs', 'util.js'].includes(file);
    expect(packageFindings('{"main":"index.js"}', exists).command).toEqual({
      value: ['node', 'server.mjs'],
      from: 'its name',
    });
  });

  test.each(['', 'no JSON', '[]', '7', '{"name":7,"scripts":{"start":null}}'])(
    'says nothing where it is %j',
    (text) => {
      expect(packageFindings(text, () => false)).toEqual({});
    },
  );
});

describe('the program of a Node.js server', () => {
  const found = (text: string) => sourceFindings(text, 'server.js');

  test.each([
    'app.listen(3000)',
    "server.listen(3000, '127.0.0.1')",
    "await app.listen({ host: 'x', port: 3000 })",
    'const port = process.env.PORT || 3000;',
    "const port = Number(process.env['PORT'] ?? '3000');",
    'const { PORT = 3000 } = process.env;',
    '// const port = 80;\nconst port = 3000;',
  ])('says its port: %s', (text) => {
    expect(found(text)).toEqual({ ports: { value: [3000], from: 'server.js' } });
  });

  test.each(['', 'listen(port)', 'const report = 3000', 'listen(99999)'])('or not: %j', (text) => {
    expect(found(text)).toEqual({});
  });
});

describe('Dockerfile', () => {
  const found = (...lines: string[]) => dockerfileFindings(lines.join('\n'), 'kv');

  test('gives the ports, without duplicates, and the data folder', () => {
    expect(
      found('FROM node:26', 'EXPOSE 8080 8081/tcp \\', '  8080', 'expose 9', 'VOLUME ["/data"]'),
    ).toEqual({
      image: { value: 'kv', from: 'the Dockerfile: docker build -t kv .' },
      ports: { value: [8080, 8081, 9], from: 'Dockerfile (EXPOSE)' },
      dataFolder: { value: '/data', from: 'Dockerfile (VOLUME)' },
    });
  });

  test('ignores ports that are invalid, not TCP, or a variable', () => {
    expect(found('EXPOSE $PORT 53/udp 70000', '# EXPOSE 8080')).not.toHaveProperty('ports');
  });
});
