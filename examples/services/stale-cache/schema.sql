CREATE TABLE posts (
  id int PRIMARY KEY,
  version int NOT NULL DEFAULT 0 -- Only the fix uses it.
);
CREATE TABLE comments (id int PRIMARY KEY, post int NOT NULL REFERENCES posts);
CREATE INDEX ON comments (post);

INSERT INTO posts (id) SELECT generate_series(1, 200);
