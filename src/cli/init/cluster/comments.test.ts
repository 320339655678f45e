import { expect, test } from 'vitest';
import { catalogue } from '../../../core/products/catalogue.ts';
import type { Product } from '../../../core/products/product.ts';
import { withoutComments } from './comments.ts';

const { nats, redis, postgresql } = catalogue;

test.for<[string, Product | undefined, string, string]>([
  ['nats.conf', nats, '// a: 1\nb: 2 // c: 3\n# d: 4\ne { // f\n', 'b: 2 \ne { \n'],
  ['postgresql.conf', postgresql, '#fsync = off\nport = 1\t# fsync = off\n', 'port = 1\t\n'],
  ['redis.conf', redis, '  # cluster-enabled yes\nport 1\n', 'port 1\n'],
  ['my.cnf', undefined, ';wsrep_on=ON\nport=1 # wsrep_on=ON\n', 'port=1 \n'],
  ['server.properties', undefined, '! a=1\n# b=2\nc=3\n', 'c=3\n'],
  ['config.xml', undefined, '<a><!-- <b>\n1</b> --></a>\n', '<a></a>\n'],
  ['server.hcl', undefined, '/* a = 1\nb = 2 */\nc = 3 // d\n', 'c = 3 \n'],
  ['patroni.yml.tmpl', nats, 'a: b // c # d: 1\n', 'a: b // c \n'],
  ['start.sh', redis, '#!/bin/sh\nrun # --fast\n', 'run \n'],
])('the comments of %s are removed', ([name, product, text, expected]) => {
  expect(withoutComments(text, [name], product)).toBe(expected);
});

test.for<[string, Product | undefined, string]>([
  ['nats.conf', nats, 'routes: [nats://n1:6222]\npassword: "a // b # c"\n'],
  ['redis.conf', redis, 'requirepass #secret\n'],
  ['server.properties', undefined, 'password=a #b\n'],
  ['my.cnf', undefined, 'wsrep_provider_options="a=1; b=2"\n'],
  ['start.sh', undefined, "echo $# ${name#a} 'b # c'\n"],
])('what only looks like a comment in %s stays', ([name, product, text]) => {
  expect(withoutComments(text, [name], product)).toBe(text);
});

test("a file has the syntax of the server's name for it", () => {
  expect(withoutComments('a: 1 // b', ['nats.conf', 'server.cfg'], nats)).toBe('a: 1 ');
  expect(withoutComments('a=1 ; b', ['settings', 'server.ini'])).toBe('a=1 ');
});
