// Selects the service that the variable SERVICE names.

import { catalog } from './services/catalog.ts';
import { checkout } from './services/checkout.ts';
import { clinic } from './services/clinic.ts';
import { drive } from './services/drive.ts';
import { helpdesk } from './services/helpdesk.ts';
import { loyalty } from './services/loyalty.ts';
import { metering } from './services/metering.ts';
import { payroll } from './services/payroll.ts';
import { shipping } from './services/shipping.ts';
import { wallet } from './services/wallet.ts';
import type { Service } from './shared/service.ts';

const services: Record<string, Service> = {
  catalog,
  checkout,
  clinic,
  drive,
  helpdesk,
  loyalty,
  metering,
  payroll,
  shipping,
  wallet,
};

export const serviceName = process.env.SERVICE ?? 'checkout';
export const service = findService(serviceName);

function findService(name: string): Service {
  const found = services[name];
  if (!found) throw new Error(`SERVICE must be one of ${Object.keys(services).join(', ')}`);
  return found;
}
