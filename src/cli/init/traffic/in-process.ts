/** Recognises tests that bring their own instance of the application, so dsp cannot record them. */

/** Test clients that call the application's handlers directly. */
const testClients: readonly (readonly [name: string, file: RegExp, code: RegExp])[] = [
  ['inject', /\.[cm]?[jt]s$/, /\b(app|server|fastify)\.(inject|request)\(/],
  ['TestClient', /\.py$/, /\bTestClient\(|\.test_client\(|\bA?[AW]SGITransport\(|Client\(\s*app=/],
  ["Django's test client", /\.py$/, /\bself\.client\.(get|post|put|patch)\(|\bAPIClient\(/],
  ['MockMvc', /\.(java|kt)$/, /MockMvc\b/],
  ['httptest', /\.go$/, /\bhttptest\.NewRecorder\(/],
  [
    "Rails' request tests",
    /\.rb$/,
    /type: :(request|controller)|IntegrationTest\b|Rack::Test|^\s*(post|patch|put) ["':\w]/m,
  ],
  [
    "the framework's test client",
    /\.php$/,
    /\$this->(post|put|patch)(As)?\(|->(post|put|patch)Json\(|::createClient\(/,
  ],
  ['ConnTest', /\.exs$/, /\bConn(Case|Test)\b/],
  ['WebApplicationFactory', /\.cs$/, /\bWebApplicationFactory\b/],
  ["the framework's test client", /\.rs$/, /\.oneshot\(|\btest::init_service\(|\brocket::local\b/],
];

const startsServer =
  /\.listen\(|\bcreateServer\(|\bcreateTestingModule\(|\b(spawn|fork)\(|\bhttptest\.New(TLS)?Server\(|\bListenAndServe\(|\bLiveServer|\blive_server\b|\buvicorn\.(run|Server)\(|\bPopen\(|@(SpringBoot|Quarkus\w*|Micronaut)Test\b|\bLocalServerPort\b|[tT]estcontainers|\bspawn_app\(/;

/** An import of the application's entry file, from outside the folder of the tests. */
const importsApplication = /["'](\.\.\/)+(src\/)?(app|server|main)(\.[cm]?[jt]s)?["']/;

/** supertest and chai-http take either a URL or the application. */
function callsApplicationObject(code: string): boolean {
  if (!/["'](supertest|chai-http)["']/.test(code)) return false;
  const target = /\b(?:request|supertest|agent)\(\s*([^()\s]+)/.exec(code)?.[1] ?? '';
  const definition = /^\w+$/.test(target)
    ? (new RegExp(String.raw`\b${target}\s*=(.*)`).exec(code)?.[1] ?? '')
    : '';
  return target !== '' && !/url|uri|host|http:|endpoint/i.test(target + definition);
}

/** The name of the test client with which the code calls the application in its own process. */
export const testClientIn = (file: string, code: string): string | undefined =>
  callsApplicationObject(code)
    ? 'supertest'
    : testClients.find(([, name, pattern]) => name.test(file) && pattern.test(code))?.[0];

/** Why the code's requests would not pass through dsp; undefined if nothing shows that. */
export function inProcessReason(file: string, code: string): string | undefined {
  const client = testClientIn(file, code);
  if (client !== undefined) return `calls the application in process (${client})`;
  return startsServer.test(code) || importsApplication.test(code)
    ? 'starts its own server'
    : undefined;
}
