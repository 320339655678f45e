CREATE TABLE orders (id int PRIMARY KEY, product int NOT NULL);
CREATE TABLE shipments (order_id int PRIMARY KEY REFERENCES orders);

-- Only the fix uses it.
CREATE TABLE outbox (order_id int PRIMARY KEY);
