/** Finds where test code gets the application's address, and how dsp can supply it. */
import { parsePortNumber } from '../detected-facts.ts';

export interface TestAddress {
  /** The environment variable that the tests read. */
  readonly variable?: string;
  /** Its value for the shell, in terms of `$BASE_URL`. */
  readonly value?: string;
  /** The local port that the tests use whatever dsp sets. */
  readonly port?: number | undefined;
  /** The code does not show where the tests get their address. */
  readonly isUnknown?: true;
}

const localUrl = /\bhttp:\/\/(?:localhost|127\.0\.0\.1|0\.0\.0\.0):(\d+)/g;

/** Mail catchers, search engines and other servers that tests use beside the application. */
const otherPorts = new Set([1080, 4444, 4566, 7700, 8025, 9200, 9222]);

/** The port of the first local URL. dsp cannot count on permission to listen below 1024. */
export const localPortIn = (code: string): number | undefined =>
  Array.from(code.matchAll(localUrl), ([, port]) => parsePortNumber(port!) ?? 0).find(
    (port) => port >= 1024 && !otherPorts.has(port),
  );

/** `$BASE_URL` with the path of the first URL in `usual`, such as the `/api` of a default. */
export function baseUrlLike(usual: string): string {
  const path = /https?:\/\/[^/\s'"`]+((?:\/[\w.~-]*)*)/.exec(usual)?.[1] ?? '';
  return `"$BASE_URL${path}"`;
}

/**
 * The ways to read a variable in JavaScript, Python, Go, Java and the shell. The name is captured,
 * and then the rest of the statement, which may have a default.
 */
const variableRead =
  /(?:\benv\.|\benv(?:iron)?\[["']|(?:env\w*|environ\.get)\(\s*["']|\$\{?)([A-Z][A-Z\d_]*)(?=(.*(?:\n\s*(?:\?\?|\|\||["']http).*)?))/gi;

const addressName =
  /(^|_)(BASE|API|APP|SERVER|SERVICE|BACKEND|SITE|TARGET|TEST|E2E|WEB)_?(URL|URI|ENDPOINT)$/;
const otherServer =
  /DATABASE|(^|_)(DB|PG|S3|AWS|ES)_|POSTGRES|MYSQL|MONGO|REDIS|AMQP|KAFKA|MAIL|SMTP|ELASTIC|MINIO|STRIPE|GITHUB|OPENAI|OLLAMA|OIDC|OAUTH|KEYCLOAK|LDAP|PROXY|WEBHOOK|SELENIUM/;

/** The variables that the code reads and does not set, each with the rest of its statement. */
const variablesReadIn = (code: string): (readonly [name: string, rest: string])[] =>
  Array.from(code.matchAll(variableRead), ([, name = '', rest = '']) => [name, rest] as const)
    .filter(([name]) => name === name.toUpperCase() && !otherServer.test(name))
    .filter(([name]) => !isSetIn(code, name));

/** A shell's `NAME=${NAME:-default}` does not count, because it keeps a given value. */
const isSetIn = (code: string, name: string): boolean =>
  new RegExp(
    String.raw`(?:[sS]etenv|stubEnv)\(["']${name}["']|(?:\benv\.${name}|["']${name}["']\]) *=[^=]|^(?:export )?${name}=(?!.*\$\{?${name}\b)`,
    'm',
  ).test(code);

/** A variable for the whole URL. Its name or its local default must show that it is one. */
export function urlVariableIn(code: string): TestAddress | undefined {
  const candidates = variablesReadIn(code).filter(
    ([name, rest]) =>
      addressName.test(name) ||
      /^["'\]) ]*(,|\?\?|\|\||or|:-)\s*["'`]?http:\/\/(localhost|127\.)/.test(rest),
  );
  // A script may read the variable several times, and only one of them has the default.
  const [variable] = candidates.find(([name]) => name === 'BASE_URL') ?? candidates[0] ?? [];
  if (variable === undefined) return undefined;
  const defaults = candidates.filter(([name]) => name === variable).map(([, rest]) => rest);
  return { variable, value: baseUrlLike(defaults.join('\n')) };
}

/** A variable for the port of a URL that the code puts together. */
function portVariableIn(code: string, envCode: string): TestAddress | undefined {
  if (!/http:\/\/[^\s/]*:(\$?\{[^}]*port|["'] *\+)/i.test(code)) return undefined;
  const [variable, rest = ''] = variablesReadIn(code).find(([name]) => name.endsWith('PORT')) ?? [];
  if (variable === undefined) return undefined;
  // Some loaders let an env file override the variable, so its port is the safest.
  const inEnvFile = new RegExp(`^${variable}=["']?(\\d+)`, 'm').exec(envCode)?.[1];
  const port = parsePortNumber(inEnvFile ?? /^\W*(\d{4,5})\b/.exec(rest)?.[1] ?? '');
  return { variable, value: port === undefined ? '"${BASE_URL##*:}"' : String(port), port };
}

/** Undefined if the code names no local address. `envCode` is the content of the env files. */
export function addressIn(code: string, envCode: string): TestAddress | undefined {
  const port = localPortIn(code);
  return (
    urlVariableIn(code) ??
    portVariableIn(code, envCode) ??
    (port === undefined ? undefined : { port })
  );
}

/** The assignment to put before a command; undefined if what dsp sets is enough. */
export const assignmentFor = ({ variable, value }: TestAddress): string | undefined =>
  variable === undefined || (variable === 'BASE_URL' && value === '"$BASE_URL"')
    ? undefined
    : `${variable}=${value}`;
