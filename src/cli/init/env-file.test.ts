import { expect, test } from 'vitest';
import { projectFolder } from '../../compose/project/folder.fixture.ts';
import { portInEnvFiles } from './env-file.ts';

const read = (text: string) => portInEnvFiles(projectFolder({ '.env': text }));

test.each([
  'PORT=4000',
  '\uFEFFPORT=4000\r\nHOST=a\r\n',
  '  export PORT = "4000" # the API',
  "PORT='4000';",
  'PORT: 4000',
  'set PORT=4000 // ours',
  'port=4000#ours',
  'PORT=:4000',
  'PORT=3000\n# PORT=5000\nDB_PORT=5432\nPORT=4000',
  'PORT=${PORT:-4000}',
  'APP_PORT=4000\nPORT=${APP_PORT}',
  'what is this\nNAME="open\nPORT=4000\nOTHER="a"',
  'PORT=4000\nKEY="a\nPORT=1\n"',
])('%j sets the port', (text) => {
  expect(read(text)).toEqual({ port: { value: 4000, from: '.env (PORT)' } });
});

test.each(['', 'PORT=\n4000', '#PORT=4000', 'DB_PORT=4000'])('%j sets none', (text) => {
  expect(read(text)).toEqual({});
});

test.each(['PORT=http', 'PORT=70000', 'PORT=4,000', 'PORT=$OTHER'])('%j is a problem', (text) => {
  expect(read(text)).toEqual({
    problem: { from: '.env', value: expect.stringMatching(/^PORT is not/) },
  });
});

test('a sample stands in for a file without a port', () => {
  const folder = projectFolder({ '.env': 'A=1', '.env.example': 'PORT=4000' });
  expect(portInEnvFiles(folder).port).toEqual({ value: 4000, from: '.env.example (PORT)' });
});
