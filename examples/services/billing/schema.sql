CREATE TABLE customers (id int PRIMARY KEY, owed_cents bigint NOT NULL DEFAULT 0);
CREATE TABLE invoices (id uuid PRIMARY KEY, customer_id int NOT NULL REFERENCES customers, order_id bigint NOT NULL, cents int NOT NULL);

INSERT INTO customers (id) SELECT generate_series(1, 5);
