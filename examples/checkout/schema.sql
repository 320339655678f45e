CREATE UNLOGGED TABLE charges (id uuid PRIMARY KEY, order_id int NOT NULL, cents int NOT NULL);
