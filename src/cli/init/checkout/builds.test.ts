import { readFileSync, rmSync } from 'node:fs';
import { relative } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readProject } from '../../../compose/project/project.ts';
import { folderWith, fullHost } from '../folder.fixture.ts';
import { init } from '../init.ts';

type Files = Readonly<Record<string, string>>;

const Dockerfile = 'FROM node:26\nCOPY . .\nCMD ["node", "server.js"]\n';
const code = { 'package.json': '{"scripts":{"start":"node server.js"}}', 'server.js': '' };

/** Runs `init` in a folder `shop`, and reads back each build as "service context file target". */
function initialized(images: Files, files: Files, composeFile = 'compose.yml') {
  const services = Object.entries(images).map(
    ([name, image], index) =>
      `  ${name}: { image: '${image}', ports: ['${3000 + index}'], depends_on: [db] }\n`,
  );
  const compose = `services:\n  db: { image: postgres }\n${services.join('')}`;
  const { folder, holder } = folderWith({ ...code, [composeFile]: compose, ...files }, 'shop');
  onTestFinished(() => rmSync(holder, { recursive: true }));
  const dspPackage = new URL('../../../../', import.meta.url);
  const { written, rows } = init(folder, undefined, [], dspPackage, { host: fullHost });
  const builds = readProject([composeFile, ...written.slice(1)], folder).services.flatMap(
    ({ name, build }) =>
      build
        ? [name, relative(folder, build.context) || '.', build.dockerfile, build.target]
            .join(' ')
            .trim()
        : [],
  );
  return { builds, config: readFileSync(written[0]!, 'utf8'), printed: rows.flat().join(' | ') };
}

test.each(['acme/shop', 'ghcr.io/acme/shop-server:latest', 'shop/server:${TAG:-2.1}'])(
  'builds the checkout for every service that runs %s',
  (image) => {
    const images = { web: image, worker: image, search: 'acme/shop-search', pay: 'acme/shopify' };
    const { builds, config, printed } = initialized(images, { Dockerfile });
    expect(builds).toEqual(['web . Dockerfile', 'worker . Dockerfile']);
    expect(config).toContain("compose: ['compose.yml', 'compose.dsp.yaml']");
    expect(config).toContain("runtime: 'docker'");
    expect(printed).toContain('built from Dockerfile, instead of');
    expect(printed).not.toMatch(/warning|only copies/);
  },
);

test('knows the project by its Git remote, but not by that of a submodule', () => {
  const config =
    '[remote "origin"]\n\turl = git@host:acme/till.git\n[submodule "a"]\n\turl = ../pay\n';
  const { builds } = initialized(
    { web: 'acme/till', pay: 'acme/pay' },
    { Dockerfile, '.git/config': config },
  );
  expect(builds).toEqual(['web . Dockerfile']);
});

test('gives each image of a monorepo its Dockerfile, and the context that has its files', () => {
  const files = {
    'api/Dockerfile': Dockerfile.replace('COPY .', 'COPY api/main.js'),
    'api/main.js': '',
    'web/Dockerfile': Dockerfile.replace('COPY .', 'COPY page.js'),
    'web/page.js': '',
  };
  const { builds } = initialized({ api: 'shop-api', web: 'shop-web' }, files, 'docker/compose.yml');
  expect(builds).toEqual(['api . api/Dockerfile', 'web web Dockerfile']);
});

test("prefers the default variant and the image's stage, and names the other variant", () => {
  const staged = `${Dockerfile.replace('26', '26 AS shop')}FROM shop AS debug\n`;
  const files = { 'docker/alpine.Dockerfile': staged, 'docker/default.Dockerfile': staged };
  const { builds, printed } = initialized({ web: 'acme/shop' }, files);
  expect(builds).toEqual(['web . docker/default.Dockerfile shop']);
  expect(printed).toContain('FILL IN: or docker/alpine.Dockerfile');
});

test('builds the stage of the server, not that of a tool after it', () => {
  const stages = `${Dockerfile.replace('26', '26 AS all')}EXPOSE 3000\n${Dockerfile.replace('26', '26 AS cli')}`;
  const { builds, printed } = initialized({ web: 'acme/shop' }, { Dockerfile: stages });
  expect(builds).toEqual(['web . Dockerfile all']);
  expect(printed).toContain('FILL IN: or target cli');
});

test('asks for a binary that the Dockerfile only copies', () => {
  const { printed } = initialized(
    { web: 'acme/shop' },
    { Dockerfile: 'FROM alpine\nCOPY shop .\n' },
  );
  expect(printed).toContain('next | build shop |');
});

test.each<Files>([
  {},
  { 'Dockerfile.dev': Dockerfile },
  { Dockerfile: 'FROM acme/shop:latest\nCOPY . /plugins\n' },
  { Dockerfile: 'FROM alpine\nADD https://example.com/shop.tgz /\nCOPY start.sh /\n' },
])('says that the checkout is not tested with %j', (files) => {
  const { builds, config, printed } = initialized({ web: 'acme/shop' }, files);
  expect(builds).toEqual([]);
  expect(printed).toContain('this checkout is not tested | web runs the image acme/shop');
  expect(config).toMatch(/FILL IN.*not this checkout/);
});
