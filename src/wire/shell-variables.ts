/**
 * Filters the shell's environment for a program that is written for a container but runs as a
 * process. It keeps the variables that locate tools, such as `PATH` and `VIRTUAL_ENV`. It drops
 * connection settings and credentials, which lead to the user's real services and which a container
 * would not get.
 */
import type { Variables } from '../core/host/confinement.ts';
import { databaseAddresses, productIn } from './database-addresses.ts';

export const withoutConnections = (shell: Variables): Variables =>
  Object.fromEntries(
    Object.entries(shell).filter(([name, value = '']) => !isConnectionSetting(name, value)),
  );

/**
 * Whether the variable may lead to a real service. Its name mentions a database, a cloud service,
 * an address or a credential, or its value has a URL with a user, or a database's address.
 */
export const isConnectionSetting = (name: string, value: string): boolean =>
  !locatesTools.test(name) &&
  (productIn(name) !== undefined ||
    [serviceNames, addressNames, credentialNames].some((names) => names.test(name)) ||
    /:\/\/[^\s/@]+@/.test(value) ||
    databaseAddresses(name, value).length > 0);

/** Exceptions: names that mention a product, but only hold the path of an installation. */
const locatesTools = /^(ORACLE|KAFKA)_HOME$|^PRISMA_\w+_(BINARY|LIBRARY)$/;
const serviceNames =
  /^(PG|MYSQL|REDIS|MONGO|ETCD|KUBE|CONNECTIONSTRINGS|(AWS|AZURE|ARM|GOOGLE|GCP|GCLOUD|CLOUDSDK|CLOUDFLARE|S3|VAULT|SMTP|MAIL|STRIPE|TWILIO|SENTRY)_)/i;
const addressNames = /_(URL|URI|DSN|HOST|ENDPOINT|PROXY|CONNECTION_?STRING)S?$/i;
const credentialNames = /PASSW|SECRET|CREDENTIAL|(TOKEN|APIKEY|_KEY|_PASS|_PWD|_AUTH)(_|$)/i;
