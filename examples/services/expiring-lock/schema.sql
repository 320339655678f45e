CREATE TABLE carts (
  id int PRIMARY KEY,
  items int[] NOT NULL DEFAULT '{}',
  total int NOT NULL DEFAULT 0,
  fence int NOT NULL DEFAULT 0 -- Only the fix changes it.
);

INSERT INTO carts (id) SELECT generate_series(1, 5);
