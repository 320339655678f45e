CREATE TABLE products (id int PRIMARY KEY, name text NOT NULL, stock int NOT NULL DEFAULT 0);
CREATE TABLE movements (id serial PRIMARY KEY, product_id int NOT NULL REFERENCES products, quantity int NOT NULL);

INSERT INTO products (id, name) VALUES (1, 'chair'), (2, 'desk'), (3, 'lamp'), (4, 'rug'), (5, 'shelf');
