/** Thanks the customer for each order, if it can. */
import { createTransport } from 'nodemailer';
import { type Order, orderAndAnnounce, serveOrders } from '../orders.ts';

const transport = createTransport('smtp://mail:1025');

const thank = ({ ref, customer }: Order): Promise<unknown> =>
  transport.sendMail({
    from: 'shop@example.com',
    to: `customer${customer}@example.com`,
    subject: `Thanks for ${ref}`,
    text: 'We will tell you when it ships.',
  });

serveOrders((order) => orderAndAnnounce(order, () => thank(order)));
