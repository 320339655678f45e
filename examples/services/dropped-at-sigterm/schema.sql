CREATE TABLE tasks (
  invoice int PRIMARY KEY,
  customer int NOT NULL,
  claimed_until timestamptz NOT NULL DEFAULT '-infinity'
);
CREATE TABLE invoices (id int PRIMARY KEY, document text NOT NULL);
