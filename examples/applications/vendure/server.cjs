const vendure = require('@vendure/core');

const settleAtOnce = {
  code: vendure.dummyPaymentHandler.code,
  arguments: [{ name: 'automaticSettle', value: 'true' }],
};

/** Adds the least that a checkout needs. A restarted server finds it already there. */
async function populate(app) {
  const { rawConnection } = app.get(vendure.TransactionalConnection);
  if (await rawConnection.getRepository(vendure.PaymentMethod).exists()) return;
  await app.get(vendure.Populator).populateInitialData({
    defaultLanguage: 'en',
    defaultZone: 'Home',
    countries: [{ code: 'IE', name: 'Ireland', zone: 'Home' }],
    taxRates: [{ name: 'Exempt', percentage: 0 }],
    shippingMethods: [{ name: 'Pickup', price: 0 }],
    paymentMethods: [{ name: 'cash', handler: settleAtOnce }],
    collections: [],
  });
}

void vendure.bootstrap(
  {
    apiOptions: { port: 3000 },
    dbConnectionOptions: { type: 'postgres', url: process.env.DATABASE_URL, synchronize: true },
    paymentOptions: { paymentMethodHandlers: [vendure.dummyPaymentHandler] },
  },
  // The port opens afterwards, so no request meets an empty shop.
  { onBeforeAppListen: async (app) => populate(await app.init()) },
);
